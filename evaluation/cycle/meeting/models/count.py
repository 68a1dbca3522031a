"""What a meeting keeps of a count by hand, and of decisions about a vote. `result.tally` writes these rows."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment


def way_of(times_typed: int) -> str:
    return (_("Counted by hand"), _("Each ballot typed once"), _("Each ballot typed twice"))[times_typed]


class Fault(models.TextChoices):
    """What was wrong with the entry that another replaces. Papers speak of all but the first."""

    TYPING = "typing", gettext_lazy("Only the typing; nobody was given the wrong figures")
    GIVEN_OUT = "given_out", gettext_lazy("The typing, and wrong figures were told, shown in the hall or sent out")
    SHEET = "sheet", gettext_lazy("The signed sheet itself")


class RecordedTally(models.Model):
    """One entry of a signed tally sheet. Its figures never change: a correction is a new row that names this one."""

    meeting = models.ForeignKey("meeting.Meeting", models.PROTECT, related_name="tallies")
    corrects = models.OneToOneField("self", models.PROTECT, null=True, blank=True, related_name="correction")
    reason = models.CharField(max_length=200, blank=True)  # of the correction
    fault = models.CharField(max_length=10, choices=Fault, blank=True, default="", db_default="")  # empty: not stated
    due = models.PositiveIntegerField()
    present = models.PositiveIntegerField()
    issued = models.PositiveIntegerField()
    returned = models.PositiveIntegerField()
    invalid = models.PositiveIntegerField()  # ballots that are invalid as a whole
    # who signed the sheet; several names are joined by 、
    tellers = models.CharField(max_length=80, blank=True)
    scrutineers = models.CharField(max_length=80)
    chief = models.CharField(max_length=30, blank=True)
    announced_at_meeting = models.BooleanField(default=False)
    notified_on = models.DateField(null=True, blank=True)  # the day on which all deputies were told
    # 1 or 2: the figures are the sums of the ballots, which were typed so often and not kept; 0: copied from the sheet
    times_typed = models.PositiveSmallIntegerField(default=0, db_default=0)
    voided_poll = models.CharField(max_length=40, blank=True)  # code of a vote that had been opened in the product
    # it then counts nowhere, and the next entry corrects it for this reason
    withdrawn_because = models.CharField(max_length=200, blank=True, default="", db_default="")
    # of a withdrawn entry, whose results are gone: its figures had been given out
    given_out = models.BooleanField(default=False, db_default=False)
    recorded_at = models.DateTimeField(auto_now_add=True)
    recorded_by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["meeting"], condition=Q(corrects=None), name="tally_first_entry_once"),
            models.CheckConstraint(condition=Q(corrects=None) | ~Q(reason=""), name="tally_correction_has_reason"),
            models.CheckConstraint(
                condition=Q(
                    invalid__lte=F("returned"),
                    returned__lte=F("issued"),
                    issued__lte=F("present"),
                    present__lte=F("due"),
                ),
                name="tally_totals_in_order",
            ),
        ]

    def __str__(self) -> str:
        return str(self.meeting)

    @property
    def way(self) -> str:
        """The way of counting, as pages name it."""
        return way_of(self.times_typed)

    @property
    def is_correction(self) -> bool:
        """Whether papers speak of it. An entry that puts a slip of the typing right is none."""
        return self.corrects_id is not None and self.fault != Fault.TYPING

    @property
    def valid(self) -> int:
        return self.returned - self.invalid


class RecordedRow(models.Model):
    """One deputy's row of the sheet, as it was typed."""

    tally = models.ForeignKey(RecordedTally, models.PROTECT, related_name="rows", db_index=False)
    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="+")
    order = models.PositiveSmallIntegerField()
    counts = models.JSONField()  # by grade, in the order of the plan's scale
    abstained = models.PositiveIntegerField()
    invalid = models.PositiveIntegerField()
    # instead of `counts`, for criteria: {"lines": [[votes by grade, abstained, invalid], …]}; for scores: the fields
    # of `voting.count.outcomes.ScoreCount`
    figures = models.JSONField(null=True, blank=True)
    recused = models.BooleanField(default=False)  # the deputy is a voter too, and leaves this row blank
    recused_absent = models.BooleanField(default=False)

    class Meta:
        ordering = ["order"]
        constraints = [models.UniqueConstraint(fields=["tally", "assessment"], name="recordedrow_once")]

    def __str__(self) -> str:
        return f"{self.order}. {self.assessment}"


class Decision(models.Model):
    """What the officers decided about one shortfall of a vote. The latest about it counts."""

    meeting = models.ForeignKey("meeting.Meeting", models.CASCADE, related_name="decisions")
    key = models.CharField(max_length=80)
    shortfall = models.JSONField()  # `documents.statements.shortfalls.Shortfall`, as it was then
    repeats = models.BooleanField()  # else the count goes on as it is
    officers = models.CharField(max_length=80)
    reason = models.CharField(max_length=200)
    recorded_at = models.DateTimeField(auto_now_add=True)
    recorded_by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]
        constraints = [models.CheckConstraint(condition=~Q(reason="") & ~Q(officers=""), name="decision_has_reason")]

    def __str__(self) -> str:
        return self.reason
