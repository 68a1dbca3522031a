from django.db import models
from django.db.models.functions import Now
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from documents.grades import glossed
from evaluation.base.core.models import Recording
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.count.standing_words import headline
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.result.states import ResultState


class RemarkState(models.TextChoices):
    PASSED_ON = "passed_on", _("Shared with the deputy")
    QUARANTINED = "quarantined", _("Names someone: needs checking")
    WITHHELD = "withheld", _("Not shared with the deputy")
    UNREAD = "unread", _("Not read yet")
    REFERRED = "referred", pgettext_lazy("opinion", "Referred")


TO_BE_READ = (RemarkState.UNREAD, RemarkState.QUARANTINED)


class VoterRemark(models.Model):
    """A sentence that a voter wrote on the ballot (票面意见). No column, nor the row order, reveals the voter."""

    assessment = models.ForeignKey(Assessment, models.CASCADE, related_name="voter_remarks")
    text = models.CharField(max_length=300)  # as it is passed on
    original = models.CharField(max_length=300, blank=True, default="", db_default="")  # if the office changed `text`
    state = models.CharField(max_length=12, choices=RemarkState)
    state_reason = models.CharField(max_length=200, blank=True, default="", db_default="")
    is_problem = models.BooleanField(default=False)
    is_praise = models.BooleanField(null=True, blank=True)  # None: nobody has said that it is praise, or none

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text[:30]

    @property
    def own_words(self) -> str:
        """For the office alone."""
        return self.original or self.text


class Publication(models.Model):
    """Results were published after the meeting (会后公布)."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="publications")
    day = models.DateField()
    way = models.CharField(max_length=100)  # where or how
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    entered_at = models.DateTimeField(auto_now_add=True)
    number = models.PositiveSmallIntegerField(default=1, db_default=1)  # of its bulletin, among those of the plan
    # the keys of those whose results it gave; `results` loses one that is corrected afterwards
    assessments = models.JSONField(default=list, db_default=[])

    class Meta:
        ordering = ["day", "pk"]

    def __str__(self) -> str:
        return f"{self.day} {self.way}"

    @property
    def bulletin_key(self) -> str:
        """Return the key of its bulletin among the plan's papers."""
        return "bulletin" if self.number == 1 else f"bulletin-{self.number}"


class Result(models.Model):
    """The result (测评结果) of one assessment, made from the certified tally by the plan's grading rule."""

    assessment = models.OneToOneField(Assessment, models.PROTECT, related_name="result")
    state = models.CharField(max_length=12, choices=ResultState, default=ResultState.GRADED)
    poll_code = models.CharField(max_length=40)  # the poll whose certified tally this is
    book_digest = models.CharField(max_length=64)
    # instead of both: the entry of a signed sheet, where the vote was counted by hand
    tally = models.ForeignKey(RecordedTally, models.PROTECT, null=True, blank=True, related_name="results")
    round_number = models.PositiveSmallIntegerField(default=1)
    due = models.PositiveIntegerField()
    present = models.PositiveIntegerField()
    issued = models.PositiveIntegerField()
    returned = models.PositiveIntegerField()
    valid = models.PositiveIntegerField()
    invalid = models.PositiveIntegerField()
    by_paper = models.PositiveIntegerField(default=0)
    by_phone = models.PositiveIntegerField(default=0)
    base = models.PositiveIntegerField(default=0)  # what the percentages are a share of, in ballots or people
    signed_by = models.CharField(max_length=200, blank=True)  # who certified the count
    abstained = models.PositiveIntegerField(default=0)
    invalid_rows = models.PositiveIntegerField(default=0)
    grade = models.CharField(max_length=20, blank=True)  # empty when the plan has no grading rule
    rule_text = models.TextField(blank=True)  # the rule and its base in words, as applied
    warnings = models.TextField(blank=True)  # what the plan says beside such votes; nothing follows by itself
    standing_json = models.JSONField(null=True, blank=True)  # see `standing`
    counts_used = models.TextField(blank=True, default="", db_default="")  # `JointCount.sources`
    made_at = models.DateTimeField(auto_now_add=True)
    notified_at = models.DateTimeField(null=True, blank=True)  # announced or fed back
    # when that was entered, if later; or when the deputy was told of a correction. The time to object runs from it
    notified_entered_at = models.DateTimeField(null=True, blank=True)
    notified_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)
    acknowledged_at = models.DateTimeField(null=True, blank=True)
    feedback_text = models.TextField(blank=True)  # 评议意见 in the feedback letter
    publication = models.ForeignKey(Publication, models.PROTECT, null=True, blank=True, related_name="results")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.assessment} {self.grade}"

    @property
    def standing(self) -> Standing | None:
        """Criteria, score, rank and seat; None for one plain grade. `grades` are then the votes that decide, if any."""
        return Standing.of(self.standing_json) if self.standing_json else None

    @property
    def summary(self) -> str:
        """The result in a few words; empty where only the votes for plain grades are reported."""
        return headline(standing) if (standing := self.standing) else glossed(self.grade)

    @property
    def is_last(self) -> bool:
        return bool(self.standing_json and self.standing_json["last"])


class Handover(models.Model):
    """A feedback letter reached the deputy. What is passed on afterwards goes into a further one."""

    result = models.ForeignKey(Result, models.CASCADE, related_name="handovers")
    day = models.DateField()
    told = models.JSONField(default=list)  # each a `letters.Told`, as it read on that day
    asks_for_plan = models.BooleanField(default=False)
    facts = models.JSONField(default=dict, db_default={})  # see `papers.handed_over`
    entered_at = models.DateTimeField(default=timezone.now, db_default=Now())

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.result.assessment} {self.day}"


class GradeCount(models.Model):
    """How many ballots gave one grade to one deputy."""

    result = models.ForeignKey(Result, models.CASCADE, related_name="grades", db_index=False)
    order = models.PositiveSmallIntegerField()
    grade = models.CharField(max_length=20)
    count = models.PositiveIntegerField()

    class Meta:
        ordering = ["order"]
        constraints = [models.UniqueConstraint(fields=["result", "order"], name="gradecount_once")]

    def __str__(self) -> str:
        return f"{self.grade} {self.count}"


class Objection(models.Model):
    """A deputy's objection (异议) to a result, and the answer to it."""

    result = models.ForeignKey(Result, models.PROTECT, related_name="objections")
    text = models.TextField()
    raised_at = models.DateTimeField(auto_now_add=True)
    raised_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    answer = models.TextField(blank=True)
    answered_at = models.DateTimeField(null=True, blank=True)
    answered_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")
    withdrawn_answers = models.JSONField(default=list, db_default=[])  # each with `answer`, `reason` and `at` (ISO)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text[:30]


class Talk(models.Model):
    """A talk with the deputy about the result (约谈), or the decision to hold none. Read through `talks_visible_to`."""

    result = models.ForeignKey(Result, models.PROTECT, related_name="talks")
    held = models.BooleanField(default=True)
    day = models.DateField()
    talked_by = models.CharField(max_length=120)  # or who decided
    summary = models.TextField()  # or the reason
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    entered_at = models.DateTimeField(auto_now_add=True)
    recording = models.ForeignKey(Recording, models.PROTECT, null=True, blank=True, related_name="+")  # has the scans

    class Meta:
        ordering = ["day", "pk"]

    def __str__(self) -> str:
        return f"{self.result.assessment} {self.day}"

    @property
    def assessment(self) -> Assessment:
        return self.result.assessment


class Withdrawn(models.TextChoices):
    MEETING = "meeting", _("The meeting was withdrawn")
    TALLY = "tally", _("The tally was withdrawn")
    COUNT = "count", _("The certified count was voided")


class Withdrawal(models.Model):
    """A meeting or its count was withdrawn. Its results have left their tables, so they count nowhere; see `lines`."""

    meeting = models.ForeignKey("meeting.Meeting", models.PROTECT, related_name="withdrawals")
    what = models.CharField(max_length=10, choices=Withdrawn)
    reason = models.CharField(max_length=300)
    lines = models.JSONField(default=list)  # what stood on record: [assessment's key or 0, words in Chinese]
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.meeting} {self.what}"
