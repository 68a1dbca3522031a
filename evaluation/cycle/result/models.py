from django.db import models
from django.db.models.functions import Now
from django.utils import timezone
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from documents.grades import glossed
from evaluation.base.core.models import Recording
from evaluation.base.roster.models import DeputyGroup, Membership
from evaluation.cycle.meeting.count.standing_words import headline
from evaluation.cycle.meeting.count.standings import Standing
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.plan.models import Assessment, OwnStep, Plan
from evaluation.cycle.result.states import ResultState


class RemarkState(models.TextChoices):
    PASSED_ON = "passed_on", _("Shared with the deputy")
    QUARANTINED = "quarantined", _("Names someone: needs checking")
    WITHHELD = "withheld", _("Not shared with the deputy")
    UNREAD = "unread", _("Not read yet")
    REFERRED = "referred", pgettext_lazy("opinion", "Referred")


TO_BE_READ = (RemarkState.UNREAD, RemarkState.QUARANTINED)


class VoterRemark(models.Model):
    """A comment that a voter wrote on the ballot (票面意见). Neither a column nor the row order reveals the voter."""

    assessment = models.ForeignKey(Assessment, models.CASCADE, related_name="voter_remarks")
    text = models.CharField(max_length=300)  # the wording that is passed on
    # the voter's wording, if the office changed `text`
    original = models.CharField(max_length=300, blank=True, default="", db_default="")
    state = models.CharField(max_length=12, choices=RemarkState)
    state_reason = models.CharField(max_length=200, blank=True, default="", db_default="")
    is_problem = models.BooleanField(default=False)
    is_public = models.BooleanField(default=False, db_default=False)
    is_praise = models.BooleanField(null=True, blank=True)  # None if nobody has decided whether it is praise
    label = models.CharField(max_length=200, blank=True, default="", db_default="")  # its topic across the plan

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text[:30]

    @property
    def own_words(self) -> str:
        """Return the voter's original wording, which only the office may see."""
        return self.original or self.text


class Publication(models.Model):
    """A record that results were published after the meeting (会后公布)."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="publications")
    day = models.DateField()
    way = models.CharField(max_length=100)  # where or how they were published
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    entered_at = models.DateTimeField(auto_now_add=True)
    number = models.PositiveSmallIntegerField(default=1, db_default=1)  # the number of its bulletin within the plan
    # The primary keys of the assessments that were published. Unlike `results`, it keeps those corrected later.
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
    # A vote that was counted by hand has this recorded tally instead of `poll_code` and `book_digest`.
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
    base = models.PositiveIntegerField(default=0)  # the denominator of the percentages, in ballots or people
    signed_by = models.CharField(max_length=200, blank=True)  # who certified the count
    abstained = models.PositiveIntegerField(default=0)
    invalid_rows = models.PositiveIntegerField(default=0)
    grade = models.CharField(max_length=20, blank=True)  # empty when the plan has no grading rule
    rule_text = models.TextField(blank=True)  # the rule and its base in words, as applied
    warnings = models.TextField(blank=True)  # the plan's warnings for such a result; they trigger nothing
    standing_json = models.JSONField(null=True, blank=True)  # see `standing`
    # the polls and tallies behind it: `JointCount.sources`
    counts_used = models.TextField(blank=True, default="", db_default="")
    made_at = models.DateTimeField(auto_now_add=True)
    notified_at = models.DateTimeField(null=True, blank=True)  # when the deputy was told, at the meeting or afterwards
    # When the telling was entered, if that was later, or when the deputy was told of a correction. The time to object
    # runs from this moment.
    notified_entered_at = models.DateTimeField(null=True, blank=True)
    notified_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)
    # When figures were corrected that the deputy knew. The office then gives the corrected result, or waives that.
    corrected_at = models.DateTimeField(null=True, blank=True)
    correction_given_on = models.DateField(null=True, blank=True)
    correction_waiver = models.CharField(max_length=200, blank=True, default="", db_default="")  # the reason
    acknowledged_at = models.DateTimeField(null=True, blank=True)
    feedback_text = models.TextField(blank=True)  # 评议意见 in the feedback letter
    # why the office does without the second report that the plan provides for
    second_report_waiver = models.TextField(blank=True, default="", db_default="")
    publication = models.ForeignKey(Publication, models.PROTECT, null=True, blank=True, related_name="results")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.assessment} {self.grade}"

    @property
    def standing(self) -> Standing | None:
        """Return the subject's criteria, score, rank and seat, or None if the ballot has only one plain grade.

        With a standing, `grades` holds the votes that decide the result, if there are any.
        """
        return Standing.of(self.standing_json) if self.standing_json else None

    @property
    def summary(self) -> str:
        """Return the result in a few words, or "" if the plan reports only the votes and gives no grade."""
        return headline(standing) if (standing := self.standing) else glossed(self.grade)

    @property
    def is_last(self) -> bool:
        return bool(self.standing_json and self.standing_json["last"])


class Handover(models.Model):
    """A record that a feedback letter reached the deputy. Opinions passed on later go into a further letter."""

    result = models.ForeignKey(Result, models.CASCADE, related_name="handovers")
    day = models.DateField()
    told = models.JSONField(default=list)  # a list of `letters.Told`, in the wording of that day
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
    """A talk with the deputy about the result (约谈), or the decision to hold none. Read it by `talks_visible_to`."""

    result = models.ForeignKey(Result, models.PROTECT, related_name="talks")
    held = models.BooleanField(default=True)
    day = models.DateField()
    talked_by = models.CharField(max_length=120)  # who held the talk, or who decided against one
    summary = models.TextField()  # what was said, or why no talk was held
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    entered_at = models.DateTimeField(auto_now_add=True)
    recording = models.ForeignKey(Recording, models.PROTECT, null=True, blank=True, related_name="+")  # holds the scans

    class Meta:
        ordering = ["day", "pk"]

    def __str__(self) -> str:
        return f"{self.result.assessment} {self.day}"

    @property
    def assessment(self) -> Assessment:
        return self.result.assessment


class StepRecord(models.Model):
    """A record that an office's own step was done: for one deputy, for one group, or else for the office.

    Read it by `records_visible_to`. Its files are the scans of its recordings.
    """

    step = models.ForeignKey(OwnStep, models.PROTECT, related_name="records")
    assessment = models.ForeignKey(Assessment, models.PROTECT, null=True, blank=True, related_name="step_records")
    group = models.ForeignKey(DeputyGroup, models.PROTECT, null=True, blank=True, related_name="+")
    day = models.DateField()
    outcome = models.CharField(max_length=20, blank=True)
    note = models.TextField(blank=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    entered_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]
        constraints = [
            models.UniqueConstraint(fields=["step", "assessment"], name="step_record_of_deputy"),
            models.UniqueConstraint(fields=["step", "group"], name="step_record_of_group"),
            models.UniqueConstraint(
                fields=["step"], condition=models.Q(assessment=None, group=None), name="step_record_of_office"
            ),
            models.CheckConstraint(
                condition=models.Q(assessment=None) | models.Q(group=None), name="step_record_of_one"
            ),
        ]

    def __str__(self) -> str:
        return str(self.assessment or self.group or self.step)


class Withdrawn(models.TextChoices):
    MEETING = "meeting", _("The meeting was withdrawn")
    TALLY = "tally", _("The tally was withdrawn")
    COUNT = "count", _("The certified count was voided")


class Withdrawal(models.Model):
    """A record that a meeting or its count was withdrawn. The results are deleted, and `lines` keeps their text."""

    meeting = models.ForeignKey("meeting.Meeting", models.PROTECT, related_name="withdrawals")
    what = models.CharField(max_length=10, choices=Withdrawn)
    reason = models.CharField(max_length=300)
    lines = models.JSONField(default=list)  # pairs of an assessment's primary key (or 0) and a text in Chinese
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.meeting} {self.what}"
