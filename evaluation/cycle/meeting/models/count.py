"""Models for votes counted by hand, and for the officers' decisions about a vote. `result.tally` writes them."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment


def way_of(times_typed: int) -> str:
    return (_("Counted by hand"), _("Each ballot typed once"), _("Each ballot typed twice"))[times_typed]


class Fault(models.TextChoices):
    """What was wrong with a recorded tally that was corrected. Papers mention every fault except `TYPING`."""

    TYPING = "typing", gettext_lazy("Only the typing; nobody was given the wrong figures")
    GIVEN_OUT = "given_out", gettext_lazy("The typing, and wrong figures were told, shown in the hall or sent out")
    SHEET = "sheet", gettext_lazy("The signed sheet itself")


class RecordedTally(models.Model):
    """A signed tally sheet, as the office entered it. Its figures never change: a correction is a new row."""

    meeting = models.ForeignKey("meeting.Meeting", models.PROTECT, related_name="tallies")
    corrects = models.OneToOneField("self", models.PROTECT, null=True, blank=True, related_name="correction")
    reason = models.CharField(max_length=200, blank=True)  # why the previous entry was corrected
    fault = models.CharField(max_length=10, choices=Fault, blank=True, default="", db_default="")  # empty if not stated
    due = models.PositiveIntegerField()
    present = models.PositiveIntegerField()
    issued = models.PositiveIntegerField()
    returned = models.PositiveIntegerField()
    invalid = models.PositiveIntegerField()  # ballots that are invalid as a whole
    # The people who signed the tally sheet. Several names are joined by 、.
    tellers = models.CharField(max_length=80, blank=True)
    scrutineers = models.CharField(max_length=80)
    chief = models.CharField(max_length=30, blank=True)
    announced_at_meeting = models.BooleanField(default=False)
    notified_on = models.DateField(null=True, blank=True)  # the day on which all deputies were told their results
    # 0: the totals were copied from the tally sheet. 1 or 2: each ballot was typed that often, and only the sums kept.
    times_typed = models.PositiveSmallIntegerField(default=0, db_default=0)
    # the code of the poll that this count replaces, if one was opened
    voided_poll = models.CharField(max_length=40, blank=True)
    # A withdrawn entry no longer counts. The next entry corrects it, and gives this as its reason.
    withdrawn_because = models.CharField(max_length=200, blank=True, default="", db_default="")
    # Whether a withdrawn entry's figures had been given out. It is stored here because its results are deleted.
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
        """Return the label for how the ballots were counted."""
        return way_of(self.times_typed)

    @property
    def is_correction(self) -> bool:
        """Return whether papers mention this entry as a correction. They do not if it only fixes a typing mistake."""
        return self.corrects_id is not None and self.fault != Fault.TYPING

    @property
    def valid(self) -> int:
        return self.returned - self.invalid


class RecordedRow(models.Model):
    """One subject's row of a tally sheet, as the office entered it."""

    tally = models.ForeignKey(RecordedTally, models.PROTECT, related_name="rows", db_index=False)
    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="+")
    order = models.PositiveSmallIntegerField()
    counts = models.JSONField()  # the votes for each grade, in the order of the plan's scale
    abstained = models.PositiveIntegerField()
    invalid = models.PositiveIntegerField()
    # Ballots with criteria or scores use this instead of `counts`. For criteria it holds {"lines": [[votes by grade,
    # abstained, invalid], …]}; for scores, the fields of `voting.count.outcomes.ScoreCount`.
    figures = models.JSONField(null=True, blank=True)
    recused = models.BooleanField(default=False)  # the deputy is a voter too, and leaves this row blank
    recused_absent = models.BooleanField(default=False)  # the recused deputy did not attend the meeting

    class Meta:
        ordering = ["order"]
        constraints = [models.UniqueConstraint(fields=["tally", "assessment"], name="recordedrow_once")]

    def __str__(self) -> str:
        return f"{self.order}. {self.assessment}"


class Decision(models.Model):
    """The officers' decision about one shortfall of a vote, such as a low turnout or a tie.

    If there are several decisions about the same shortfall, the latest one applies.
    """

    meeting = models.ForeignKey("meeting.Meeting", models.CASCADE, related_name="decisions")
    key = models.CharField(max_length=80)  # `Shortfall.key`, which identifies the shortfall
    shortfall = models.JSONField()  # a `documents.statements.shortfalls.Shortfall`, as it was at the decision
    repeats = models.BooleanField()  # True: the vote is repeated. False: the count stands.
    officers = models.CharField(max_length=80)
    reason = models.CharField(max_length=200)
    recorded_at = models.DateTimeField(auto_now_add=True)
    recorded_by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]
        constraints = [models.CheckConstraint(condition=~Q(reason="") & ~Q(officers=""), name="decision_has_reason")]

    def __str__(self) -> str:
        return self.reason
