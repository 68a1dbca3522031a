from functools import cached_property

from django.db import models
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.outcomes.figures.returns.checks import with_reasons
from evaluation.outcomes.figures.returns.contents import Contents


class ReturnWay(models.TextChoices):
    FILE = "file", _("Sent as a file")
    TYPED = "typed", _("Given by telephone")
    RELEASED = "released", _("Released on this site")


class ReturnFile(models.Model):
    """A file as it arrived. It may hold the returns of several offices, or be kept with one, as a 活动总结 is."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    name = models.CharField(max_length=120)
    data = models.BinaryField()
    year = models.PositiveSmallIntegerField()  # for which it was uploaded
    made_at = models.DateTimeField(auto_now_add=True)
    # of a file that is no return: the office with whose returns of that year it is kept
    kept_for = models.ForeignKey(Congress, models.CASCADE, null=True, blank=True, related_name="+")
    # while it is in a preview: whose, what they answered, and why a zip could not be opened
    waits_for = models.ForeignKey(Membership, models.CASCADE, null=True, blank=True, related_name="+")
    answers = models.JSONField(default=dict, blank=True)
    refusal = models.TextField(blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name


class OfficeReturn(models.Model):
    """What a lower office reported for a year (述职评议情况统计表). It never changes: a later one replaces it."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="returns_received")
    sender = models.ForeignKey(Congress, models.PROTECT, related_name="returns_sent")
    year = models.PositiveSmallIntegerField()
    contents_json = models.JSONField()  # see `contents`
    way = models.CharField(max_length=10, choices=ReturnWay)
    file = models.ForeignKey(ReturnFile, models.SET_NULL, null=True, blank=True, related_name="returns")
    received_on = models.DateField()
    filled_on = models.DateField(null=True, blank=True)  # 填报日期; else the day that the clerk gave for a file
    reasons = models.JSONField(
        default=dict, db_default={}, blank=True
    )  # the key of a `checks.Conflict` → why it was accepted
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    made_at = models.DateTimeField(auto_now_add=True)
    replaced_at = models.DateTimeField(null=True, blank=True)  # empty: this one counts

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(
                fields=["congress", "sender", "year"], condition=models.Q(replaced_at=None), name="one_return_counts"
            )
        ]

    def __str__(self) -> str:
        return f"{self.contents.office} {self.year}"

    @cached_property
    def contents(self) -> Contents:
        """Return what was reported, under the name that the sender has now."""
        return Contents.from_json(self.contents_json).renamed(self.sender.name)

    @property
    def accepted(self) -> list[str]:
        """The figures that cannot be right as they stand, each with its reason."""
        return with_reasons(self.contents, self.reasons)


class ReturnedDeputy(models.Model):
    """The clerk's answer to who a named row of a return is."""

    office_return = models.ForeignKey(OfficeReturn, models.CASCADE, related_name="deputies")
    position = models.PositiveIntegerField()  # in `contents.named`
    # empty: none of the receiving congress's deputies
    mandate = models.ForeignKey(Mandate, models.CASCADE, null=True, blank=True, related_name="returned_results")

    class Meta:
        ordering = ["office_return", "position"]
        constraints = [models.UniqueConstraint(fields=["office_return", "position"], name="returned_row_once")]

    def __str__(self) -> str:
        return self.office_return.contents.named[self.position].name


class UnsentDownloads(models.Model):
    """The clerk's word that a year's downloads so far were not passed on. They then hold no result back."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    year = models.PositiveSmallIntegerField()
    papers = models.JSONField(default=list, blank=True)  # the keys of the filed downloads that were set aside
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return date_format(timezone.localtime(self.made_at), "DATETIME_FORMAT")


class SentTrace(models.Model):
    """Which results left a congress in its own return, downloaded or released. See `county.traces`."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    year = models.PositiveSmallIntegerField()
    trace = models.JSONField()
    unsent = models.ForeignKey(
        UnsentDownloads, models.SET_NULL, null=True, blank=True, related_name="traces", db_index=False
    )

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.year)


class ReturnsDue(models.Model):
    """The day by which the lower offices send their returns for a year."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="returns_due")
    year = models.PositiveSmallIntegerField()
    due_on = models.DateField()

    class Meta:
        ordering = ["year"]
        constraints = [models.UniqueConstraint(fields=["congress", "year"], name="returns_due_once")]

    def __str__(self) -> str:
        return str(self.due_on)
