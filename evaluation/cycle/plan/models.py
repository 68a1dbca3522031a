from typing import ClassVar

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Department, DeputyGroup, Mandate, Membership, Term
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.base.roster.stroke_field import StrokesField
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import (
    NO_YEAR,
    Concerns,
    Delivery,
    Participation,
    PlanState,
    Process,
    Stage,
    SubjectKind,
)
from evaluation.cycle.plan.subjects import KINDS, Subject

# Selects the plans of second reports; see `Plan.is_second_report`.
SECOND_REPORTS = Q(process=Process.MEETING, subjects=SubjectKind.DEPUTY, copied_from__isnull=False)


class PlanQuerySet(models.QuerySet["Plan"]):
    def years(self) -> PlanQuerySet:
        """Return the yearly plans for deputies, without single meetings and reviews."""
        return self.exclude(process__in=NO_YEAR)

    def single_meetings(self) -> PlanQuerySet:
        return self.filter(process=Process.MEETING)


class Plan(models.Model):
    """The implementation plan (实施方案) of a yearly evaluation, a single meeting or a review.

    Every rule that varies between places is a parameter. `parameters` maps a key of `evaluation.cycle.plan.parameters`
    to {"value": …, "source": Source, "basis": text}. `Rules.of(plan.parameters)` returns the typed values.
    """

    code = CodeField()
    congress = models.ForeignKey(Congress, models.PROTECT, related_name="plans")
    term = models.ForeignKey(Term, models.PROTECT, related_name="plans", null=True, blank=True)
    year = models.PositiveSmallIntegerField(_("year"))
    title = models.CharField(_("title"), max_length=120)
    scheme = models.CharField(_("scheme"), max_length=30)  # the key of the preset that the plan was made from
    process = models.CharField(max_length=30, default="cycle", db_default="cycle")  # the name of its process definition
    subjects = models.CharField(max_length=12, default="deputy", db_default="deputy")  # a key of `SUBJECTS`
    parameters = models.JSONField(_("parameters"), default=dict)
    state = models.CharField(_("state"), max_length=10, choices=PlanState, default=PlanState.DRAFT)
    copied_from = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="copies")
    # For a single meeting: the yearly plan in which it counts. The meeting keeps its own rules, results and archive.
    part_of = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="joined")
    lock_version = models.PositiveIntegerField(default=0)  # optimistic lock, incremented on every save
    steps_done = models.JSONField(default=list)  # URL names of the pages that were saved or answered
    published_at = models.DateTimeField(null=True, blank=True)
    published_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+")
    frozen_digest = models.CharField(max_length=64, blank=True)  # SHA-256 of the content that was frozen at publication
    # The names of deputies who were due to report this year but were left off the published plan, and the reason.
    left_off = models.TextField(blank=True)
    left_off_reason = models.CharField(max_length=200, blank=True)
    on_paper = models.JSONField(default=dict, db_default={})  # stage → the day (ISO) on which it was done on paper
    # False for a year that was sealed while referred problems were left out of the figures: it counts as it did then.
    counts_referred = models.BooleanField(default=True, db_default=True)
    finished_at = models.DateTimeField(null=True, blank=True)
    cancelled_reason = models.TextField(blank=True)

    objects = PlanQuerySet.as_manager()

    class Meta:
        ordering = ["-year", "pk"]
        indexes = [models.Index(fields=["congress", "year"], name="plan_year")]

    def __str__(self) -> str:
        return self.title

    @property
    def is_single_meeting(self) -> bool:
        return self.process == Process.MEETING

    @property
    def is_review(self) -> bool:
        return self.process == Process.REVIEW

    @property
    def rates_again(self) -> bool:
        """Return whether this plan is a further rating of the review, or of the year, in `copied_from`."""
        return self.is_single_meeting and self.copied_from_id is not None

    @property
    def is_second_report(self) -> bool:
        """Return whether deputies report again here after a poor result. It belongs to the year in `copied_from`."""
        return self.rates_again and self.is_about_deputies

    @property
    def is_year(self) -> bool:
        """Return whether this is a yearly plan, and not a single meeting or a review."""
        return not self.is_single_meeting and not self.is_review

    @property
    def is_about_deputies(self) -> bool:
        return self.subjects == SubjectKind.DEPUTY

    def get_state_display(self) -> str:  # type: ignore[no-redef]  # Django adds its own only where there is none
        """Return the state's label. A sealed plan that owes no report upward is labelled simply “Sealed”."""
        if self.state == PlanState.SEALED and (
            self.is_single_meeting or not Rules.of(self.parameters).demands(Stage.REPORTING)
        ):
            return str(pgettext_lazy("a plan", "Sealed"))
        return str(PlanState(self.state).label)


class PlanStep(models.Model):
    """One step of a published plan, copied from its process definition. Read these rows through `plan.steps`."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="steps", db_index=False)
    name = models.CharField(max_length=40)  # the name of its node in the process definition
    order = models.PositiveSmallIntegerField()
    stage = models.CharField(max_length=40)  # the key of a `DefinedStage`
    waits_for = models.JSONField(default=dict)  # stage → the names of its steps that come before this one
    asks = models.JSONField(default=list)  # the kinds of to-do about single subjects that belong to this step
    # True: its stage's actions are refused until its turn. False: only its to-dos wait.
    is_strict = models.BooleanField()
    is_listed = models.BooleanField()  # its stage has dates, a place on the year's timeline and a menu entry
    is_optional = models.BooleanField()  # the office starts it with a button
    is_taken = models.BooleanField()  # false for an optional step until that button is pressed
    holds_sealing = models.BooleanField(default=True, db_default=True)  # false: it can be recorded after sealing

    class Meta:
        ordering = ["order"]
        constraints = [
            models.UniqueConstraint(fields=["plan", "name"], name="step_once"),
            models.CheckConstraint(condition=Q(is_taken=True) | Q(is_optional=True), name="step_taken"),
        ]

    def __str__(self) -> str:
        return self.name


class StepHold(models.Model):
    """A block on a strict step for one round. The process deletes the row when it reaches the step."""

    step = models.ForeignKey(PlanStep, models.CASCADE, related_name="holds", db_index=False)
    round = models.PositiveBigIntegerField()  # the primary key of a group of deputies, or 0 for everybody

    class Meta:
        constraints = [models.UniqueConstraint(fields=["step", "round"], name="hold_once")]

    def __str__(self) -> str:
        return f"{self.step} {self.round}"


class OwnStep(models.Model):
    """A step that an office added to its plan (自定环节). `own_steps.declaring` turns it into a `DefinedStage`.

    Its last day is `due_on`, or is counted from a stage by `months` or `days`, or there is none.
    """

    code = CodeField()
    plan = models.ForeignKey(Plan, models.CASCADE, related_name="own_steps", db_index=False)
    number = models.PositiveSmallIntegerField()  # within its plan; a copy of the plan keeps it
    name = models.CharField(max_length=20)
    after = models.CharField(max_length=40)  # the key of the stage that it follows, which may be another own step
    concerns = models.CharField(max_length=10, choices=Concerns)
    due_on = models.DateField(null=True, blank=True)
    counted_from = models.CharField(max_length=40, blank=True)  # the key of the meeting or of the feedback
    months = models.SmallIntegerField(default=0)  # negative: before that stage
    days = models.SmallIntegerField(default=0)
    outcomes = models.JSONField(default=list)  # the texts to choose from, the best first
    source = models.TextField(blank=True)  # the clause of the scheme that asks for it
    ended_on = models.DateField(null=True, blank=True)
    ended_because = models.CharField(max_length=200, blank=True)

    class Meta:
        ordering = ["number"]
        constraints = [
            models.UniqueConstraint(fields=["plan", "number"], name="own_step_once"),
            models.CheckConstraint(condition=Q(due_on=None) | Q(counted_from=""), name="own_step_one_deadline"),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def key(self) -> str:
        """Return its key among the stages of its plan."""
        return f"own_{self.number}"

    @property
    def paper_key(self) -> str:
        """Return the key of its table among the papers of its plan."""
        return f"step_table-{self.number}"

    @property
    def is_per_deputy(self) -> bool:
        return self.concerns in {Concerns.DEPUTIES, Concerns.POOR}


class ContentItem(models.Model):
    """One item that every report has to speak about (述职内容)."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="content_items")
    order = models.PositiveSmallIntegerField()
    text = models.CharField(max_length=200)

    class Meta:
        ordering = ["order"]
        constraints = [models.UniqueConstraint(fields=["plan", "order"], name="content_order")]

    def __str__(self) -> str:
        return self.text


class ScheduleEntry(models.Model):
    """The first day and the due date of a stage. Both days belong to the stage."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="schedule")
    stage = models.CharField(max_length=40)  # the key of a `DefinedStage`
    starts_on = models.DateField()
    due_on = models.DateField()

    class Meta:
        ordering = ["starts_on", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["plan", "stage"], name="schedule_once"),
            models.CheckConstraint(condition=models.Q(due_on__gte=models.F("starts_on")), name="schedule_order"),
        ]

    def __str__(self) -> str:
        return f"{self.stage} {self.starts_on} – {self.due_on}"


class SchemeText(models.Model):
    """The text of the scheme that an office uploaded or pasted, and from which its plan was drawn up."""

    plan = models.OneToOneField(Plan, models.CASCADE, related_name="scheme_text")
    text = models.TextField()  # the text after `recognition.clean`
    file_name = models.CharField(max_length=120, blank=True)  # empty if the text was pasted
    # the uploaded file, unchanged
    file = models.FileField(upload_to="schemes/%Y", blank=True, default="", db_default="")
    pasted = models.TextField(blank=True, default="", db_default="")  # the pasted text, unchanged
    # Whether this is the plan's own scheme, and not an earlier year's. None: not stated; see `schemes.of_record`.
    is_of_record = models.BooleanField(null=True)
    confirmed_at = models.DateTimeField(null=True, blank=True)  # when somebody compared the rules with the text

    def __str__(self) -> str:
        return self.file_name or str(self.plan)


class Approval(models.Model):
    """A body's approval of a draft. Valid only for the exact version that the body saw."""

    plan = models.ForeignKey(Plan, models.CASCADE, related_name="approvals")
    body = models.CharField(_("approved by"), max_length=120)  # 云岚县人大常委会主任会议
    number = models.PositiveSmallIntegerField(_("meeting number"), null=True, blank=True)
    decided_on = models.DateField(_("date"))
    draft = models.CharField(max_length=80)  # `queries.draft_fingerprint` of what was approved
    recorded_at = models.DateTimeField(auto_now_add=True)
    recorded_by = models.ForeignKey(Membership, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.meeting} {self.decided_on}"

    @property
    def meeting(self) -> str:
        """Return the approving meeting's name for papers, such as 云岚县人大常委会第12次主任会议."""
        if not self.number:
            return self.body
        kind = next((kind for kind in ("主任会议", "会议") if self.body.endswith(kind)), "")
        return f"{self.body.removesuffix(kind)}第{self.number}次{kind or '会议'}"


class Amendment(models.Model):
    """A change to a published plan, with the old and new values, the reason and the author."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="amendments")
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+")
    reason = models.TextField()
    before = models.JSONField()
    after = models.JSONField()

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.plan} {self.at:%Y-%m-%d}"


class Assessment(models.Model):
    """One subject, usually a deputy, in one plan. Reports, opinions, meetings, results and items all link to it.

    It belongs to the plan's congress, which need not be the congress that the deputy was elected to.
    """

    code = CodeField()
    plan = models.ForeignKey(Plan, models.PROTECT, related_name="assessments", db_index=False)
    kind = models.CharField(
        max_length=12, choices=SubjectKind, default=SubjectKind.DEPUTY, db_default=SubjectKind.DEPUTY
    )
    # The deputy's mandate. For a subject entered as a bare name, it is null until the name is tied to the roster.
    mandate = models.ForeignKey(
        Mandate, models.PROTECT, null=True, blank=True, related_name="assessments", db_index=False
    )
    # These fields describe a subject that is not taken from the roster. Read them through `subject`.
    name = models.CharField(_("name"), max_length=60, blank=True, default="", db_default="")
    post = models.CharField(_("post"), max_length=120, blank=True, default="", db_default="")
    pinyin = models.CharField(max_length=120, blank=True, editable=False, default="", db_default="")
    strokes = StrokesField()
    initials = models.CharField(max_length=30, blank=True, editable=False, default="", db_default="")
    # The department whose accounts write and answer for this subject.
    department = models.ForeignKey(
        Department, models.PROTECT, null=True, blank=True, related_name="assessments", db_index=False
    )
    # In a further rating: this subject's first assessment, in the review or the year.
    repeats = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="repeated", db_index=False)
    group = models.ForeignKey(DeputyGroup, models.PROTECT, null=True, blank=True, related_name="assessments")
    order = models.PositiveSmallIntegerField(_("order"), default=0)
    participation = models.CharField(
        _("participation"), max_length=10, choices=Participation, default=Participation.ACTIVE
    )
    participation_reason = models.CharField(_("reason"), max_length=200, blank=True)
    delivery = models.CharField(
        _("form of report"), max_length=10, choices=Delivery, default=Delivery.ORAL, db_default=Delivery.ORAL
    )
    delivery_reason = models.CharField(_("reason"), max_length=200, blank=True, default="", db_default="")
    replaced_by = models.OneToOneField("self", models.PROTECT, null=True, blank=True, related_name="replaces")
    # The person who reviews the report, tells the result and signs off. Nobody does this for themselves, so a group's
    # leader gets a substitute.
    reviewer = models.ForeignKey(
        Membership, models.PROTECT, null=True, blank=True, related_name="reviews", verbose_name=_("reviewer")
    )
    # The plan's year, which a constraint uses to allow one report a year. It is null in a draft or cancelled plan, in a
    # second report, and for a deputy who has left the plan.
    reports_in = models.PositiveSmallIntegerField(null=True, blank=True, editable=False)
    made_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["order", "pk"]
        constraints = [
            models.UniqueConstraint(fields=["plan", "mandate"], name="assessment_once"),
            models.UniqueConstraint(fields=["mandate", "reports_in"], name="assessment_once_a_year"),
            models.CheckConstraint(
                condition=models.Q(reports_in=None) | models.Q(participation=Participation.ACTIVE),
                name="assessment_reports",
            ),
            models.CheckConstraint(
                condition=Q(kind=SubjectKind.DEPUTY, mandate__isnull=False, name="", post="")
                | Q(kind=SubjectKind.NAME) & ~Q(name="")
                | Q(kind__in=["department", "official", "matter"], mandate=None) & ~Q(name=""),
                name="assessment_subject",
            ),
            models.UniqueConstraint(fields=["plan", "name"], condition=~Q(name=""), name="assessment_name_once"),
        ]
        indexes = [models.Index(fields=["plan", "participation"], name="assessment_participation")]

    def __str__(self) -> str:
        return self.subject.name

    @property
    def subject(self) -> Subject:
        return KINDS[self.kind](self)

    @property
    def ended_with_term(self) -> bool:
        return self.participation == Participation.WITHDRAWN and self.participation_reason in TERM_ENDED

    def get_participation_display(self) -> str:  # type: ignore[no-redef]  # Django lets a model override it
        """Return the participation's label. A term that ran out has its own, as the deputy may be re-elected."""
        label = _("Term ended before reporting") if self.ended_with_term else Participation(self.participation).label
        return str(label)


class Closing(models.Model):
    """The base for records that something about one subject was closed, and perhaps reopened.

    Each closing is a new row, so the history is kept. `turn` counts from 1 and is unique, so two people who press the
    button at the same time cannot both close it.
    """

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="%(class)ss", db_index=False)
    turn = models.PositiveSmallIntegerField()
    closed_at = models.DateTimeField()
    closed_by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    reopened_at = models.DateTimeField(null=True, blank=True)
    reopened_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)
    reason = models.CharField(max_length=200, blank=True)  # why it was reopened

    class Meta:
        abstract = True
        ordering: ClassVar = ["turn"]
        constraints: ClassVar = [
            models.UniqueConstraint(fields=["assessment", "turn"], name="%(class)s_turn"),
            models.CheckConstraint(
                condition=Q(reopened_at=None, reopened_by=None, reason="")
                | Q(reopened_at__isnull=False, reopened_by__isnull=False) & ~Q(reason=""),
                name="%(class)s_whole",
            ),
        ]

    def __str__(self) -> str:
        return f"{self.assessment} {self.turn}"
