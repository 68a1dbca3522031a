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
    """An uploaded file, stored unchanged. It holds returns of one or more offices, or an enclosure (活动总结)."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    name = models.CharField(max_length=120)
    data = models.BinaryField()
    year = models.PositiveSmallIntegerField()  # the year for which it was uploaded
    made_at = models.DateTimeField(auto_now_add=True)
    # For an enclosure: the lower office whose return it accompanies.
    kept_for = models.ForeignKey(Congress, models.CASCADE, null=True, blank=True, related_name="+")
    # These are used during the preview: who uploaded the file, their answers, and why a zip could not be opened.
    waits_for = models.ForeignKey(Membership, models.CASCADE, null=True, blank=True, related_name="+")
    answers = models.JSONField(default=dict, blank=True)
    refusal = models.TextField(blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name


class OfficeReturn(models.Model):
    """A lower office's return for a year (述职评议情况统计表). It never changes: a later return replaces it."""

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="returns_received")
    sender = models.ForeignKey(Congress, models.PROTECT, related_name="returns_sent")
    year = models.PositiveSmallIntegerField()
    contents_json = models.JSONField()  # see `contents`
    way = models.CharField(max_length=10, choices=ReturnWay)
    file = models.ForeignKey(ReturnFile, models.SET_NULL, null=True, blank=True, related_name="returns")
    received_on = models.DateField()
    # 填报日期, or else the date that the clerk entered for the file
    filled_on = models.DateField(null=True, blank=True)
    reasons = models.JSONField(
        default=dict, db_default={}, blank=True
    )  # the key of a `checks.Conflict` → why it was accepted
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    made_at = models.DateTimeField(auto_now_add=True)
    replaced_at = models.DateTimeField(null=True, blank=True)  # null for the current return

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
        """Return the reported figures, under the sender's current name."""
        return Contents.from_json(self.contents_json).renamed(self.sender.name)

    @property
    def accepted(self) -> list[str]:
        """Return the inconsistent figures that the clerk accepted, each with the reason given."""
        return with_reasons(self.contents, self.reasons)


class ReturnedDeputy(models.Model):
    """The clerk's answer to which deputy a named row of a return refers to."""

    office_return = models.ForeignKey(OfficeReturn, models.CASCADE, related_name="deputies")
    position = models.PositiveIntegerField()  # the row's index in `contents.named`
    # Null means that the person is not a deputy of the receiving congress.
    mandate = models.ForeignKey(Mandate, models.CASCADE, null=True, blank=True, related_name="returned_results")

    class Meta:
        ordering = ["office_return", "position"]
        constraints = [models.UniqueConstraint(fields=["office_return", "position"], name="returned_row_once")]

    def __str__(self) -> str:
        return self.office_return.contents.named[self.position].name


class UnsentDownloads(models.Model):
    """The clerk's statement that a year's downloaded returns were never sent. They then do not count as disclosed."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="+")
    year = models.PositiveSmallIntegerField()
    papers = models.JSONField(default=list, blank=True)  # the keys of the filed downloads that the statement covers
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return date_format(timezone.localtime(self.made_at), "DATETIME_FORMAT")


class SentTrace(models.Model):
    """A record of which results left a congress in a return that it downloaded or released. See `county.traces`."""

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
    """The deadline for the lower offices' returns for a year."""

    congress = models.ForeignKey(Congress, models.CASCADE, related_name="returns_due")
    year = models.PositiveSmallIntegerField()
    due_on = models.DateField()

    class Meta:
        ordering = ["year"]
        constraints = [models.UniqueConstraint(fields=["congress", "year"], name="returns_due_once")]

    def __str__(self) -> str:
        return str(self.due_on)
