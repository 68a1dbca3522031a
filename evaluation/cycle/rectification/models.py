from datetime import date
from typing import Any

from django.db import models
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.text import Truncator
from django.utils.translation import gettext_lazy as _

from evaluation.base.cases.deadlines import Deadline
from evaluation.base.cases.models import Case, Step
from evaluation.base.core.models import Recording, Todo
from evaluation.base.core.todos import owed
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.models import Remark
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Closing, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.rectification.states import (
    DONE,
    MAINTAINED,
    PLAN_TODO,
    WITH_THE_DEPUTY,
    DisputeState,
    ItemSource,
    ItemState,
    MatterState,
    Outcome,
)
from evaluation.cycle.result.models import VoterRemark
from evaluation.work.suggestion.models import Suggestion


def measures_owed(assessment: Any) -> models.QuerySet[Todo]:
    """Return the dated to-do, if any, that asks for the measures of an assessment, given by key or `OuterRef`."""
    return owed().filter(subject_type="plan.assessment", subject_id=assessment, kind=PLAN_TODO)


class ListClosing(Closing):
    """A record that one deputy's rectification list was closed for the year."""

    # if so, the sealed bundle does not show the closing
    after_sealing = models.BooleanField(default=False, db_default=False)
    recording = models.ForeignKey(Recording, models.PROTECT, null=True, blank=True, related_name="+")


class Worded(models.Model):
    """The base for rows whose problem text may be copied from an opinion or a ballot comment, called the source.

    `problems/following.py` updates these fields when the source changes.
    """

    # the text was copied from the source, not typed by the office
    is_borrowed = models.BooleanField(default=False, db_default=False)
    # The source was withdrawn, or the copied text contains a masked name. A stale item waits for the office to deal
    # with it, and a stale decision is hidden.
    is_stale = models.BooleanField(default=False, db_default=False)
    # the digest of the source's text when it was last read
    source_digest = models.CharField(max_length=16, blank=True, default="", db_default="")

    class Meta:
        abstract = True


class Item(Case, Worded):
    """A rectification item: a problem and its measure, tracked until the work is done or dropped."""

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="items")
    source = models.CharField(_("source"), max_length=10, choices=ItemSource)
    # the item's origin: an opinion, a comment at the meeting (`remark`) or on a ballot (`written`)
    opinion = models.ForeignKey(Opinion, models.PROTECT, null=True, blank=True, related_name="items")
    remark = models.ForeignKey(Remark, models.PROTECT, null=True, blank=True, related_name="items")
    written = models.ForeignKey(VoterRemark, models.SET_NULL, null=True, blank=True, related_name="items")
    point = models.TextField(blank=True, default="", db_default="")  # or else a point quoted from a review's letter
    # The suggestion that was drafted from the item, if the deputy cannot solve the problem alone.
    taken_up_as = models.ForeignKey(Suggestion, models.PROTECT, null=True, blank=True, related_name="+")
    came_from = models.OneToOneField("self", models.PROTECT, null=True, blank=True, related_name="went_to")
    problem = models.TextField(_("problem"))
    measure = models.TextField(_("measure"), blank=True)
    responsible = models.CharField(_("responsible person"), max_length=60, blank=True)
    due_on = models.DateField(_("due"), null=True, blank=True)
    # Words in place of `due_on`, such as 长期坚持. An item that has them has no day, and so is never late.
    due_words = models.CharField(max_length=20, blank=True, default="", db_default="")
    # the deputy proposed the item, and it is not approved yet
    is_proposal = models.BooleanField(default=False, db_default=False)
    # The office added the item itself, so only its deadline needs approval. Unknown for items approved before 0.6.0.
    is_of_office = models.BooleanField(default=False, db_default=False)
    # A deadline that awaits approval. Until some deadline has been approved, `due_on` has the same value.
    proposed_due_on = models.DateField(null=True, blank=True)
    state = models.CharField(max_length=12, choices=ItemState, default=ItemState.OPEN)
    escalated_at = models.DateTimeField(null=True, blank=True)
    # The item was signed off, discontinued or carried over after sealing, so the bundle lists it as open.
    after_sealing = models.BooleanField(default=False, db_default=False)
    # Release 0.5.0 counted the item as finished once it had a measure. The office has yet to say whether it is.
    is_unconfirmed = models.BooleanField(default=False, db_default=False)
    lock_version = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["pk"]
        indexes = [
            models.Index(fields=["state", "due_on"], name="item_due"),
            models.Index(fields=["assessment"], condition=models.Q(escalated_at__isnull=False), name="item_escalated"),
            models.Index(fields=["assessment"], condition=models.Q(is_unconfirmed=True), name="item_unconfirmed"),
        ]

    def __str__(self) -> str:
        return self.title

    def save(self, *args: Any, **options: Any) -> None:
        if self._state.adding:
            self.congress_id, self.title = self.assessment.plan.congress_id, Truncator(self.problem).chars(60)
        super().save(*args, **options)

    @property
    def deadline(self) -> Deadline:
        """Return the deadline, which runs from the item's creation to `due_on`."""
        return Deadline(timezone.localdate(self.made_at), self.due_on)

    @property
    def due(self) -> date | str | None:
        """Return the deadline as documents print it: a day, or the words in its place."""
        return self.due_on or self.due_words or None

    @property
    def is_escalated(self) -> bool:
        """Return whether the item was escalated and still waits for the deputy."""
        return self.escalated_at is not None and self.state in WITH_THE_DEPUTY

    @property
    def approved_due_on(self) -> date | None:
        return None if self.due_on == self.proposed_due_on else self.due_on

    @property
    def awaits_approval(self) -> bool:
        return self.is_open and (self.is_proposal or self.proposed_due_on is not None)

    @cached_property
    def needs_sign_off(self) -> bool:
        """Return whether the plan requires finished work to be signed off. `queries.with_disputes` preloads it."""
        return rules_of(self.assessment.plan).sign_off

    @property
    def is_measured(self) -> bool:
        """Return whether the item has a measure and its plan requires no more. The item itself is still open."""
        return self.state == ItemState.UNDER_WAY and not self.needs_sign_off

    @property
    def is_open(self) -> bool:
        """Return whether the item is neither done nor dropped. `queries.OPEN` is the same test for a query."""
        return self.state not in DONE

    @property
    def is_outstanding(self) -> bool:
        """Return whether the item is open, or a voter's dispute about it awaits a ruling."""
        return self.is_open or self.awaits_ruling

    @property
    def has_typed_source(self) -> bool:
        """Return whether `source` was chosen by hand, because the item has no linked origin."""
        return not (self.opinion_id or self.remark_id or self.written_id or self.point or self.came_from_id)

    @property
    def holds_up_list(self) -> bool:
        """Return whether the item blocks closing the list: the plan requires more, or a dispute awaits a ruling."""
        return (self.is_open and not self.is_measured) or self.awaits_ruling

    @property
    def is_owed(self) -> bool:
        """Return whether the item's deadline is still running. It stops when the work is reported as done."""
        return self.state in WITH_THE_DEPUTY and not self.is_unconfirmed

    @cached_property
    def measure_due_on(self) -> date | None:
        """The last day for its deputy to plan measures. It costs no query on rows of `with_disputes`."""
        return measures_owed(self.assessment_id).values_list("due_on", flat=True).first()

    @property
    def owed_on(self) -> date | None:
        """Its own deadline or, while it has neither that nor a measure, the last day to plan one."""
        return self.due_on or (self.measure_due_on if self.state == ItemState.OPEN else None)

    def is_late_on(self, day: date) -> bool:
        return self.is_owed and self.owed_on is not None and self.owed_on < day

    @property
    def is_late(self) -> bool:
        return self.is_late_on(timezone.localdate())

    @property
    def state_label(self) -> str:
        """Return the state in words. Where nobody signs off, work that is done is not called signed off."""
        is_simply_done = self.state == ItemState.CLOSED and not self.needs_sign_off
        return str(_("Work done")) if is_simply_done else self.get_state_display()

    @cached_property
    def awaits_ruling(self) -> bool:
        """Return whether a voter's dispute awaits the office's ruling. `queries.with_disputes` preloads it."""
        return self.disputes.filter(state=DisputeState.WAITING).exists()

    @cached_property
    def is_disputed(self) -> bool:
        """Return whether the item is signed off although a voter maintains that it is not resolved."""
        return self.state == ItemState.CLOSED and self.disputes.filter(state__in=MAINTAINED).exists()


class StandingDecisions(models.Manager["Decision"]):
    def get_queryset(self) -> models.QuerySet[Decision]:
        return super().get_queryset().filter(is_stale=False)


class Decision(Worded):
    """The office's decision that a problem gets no item of its own. It links to its origin in the way `Item` does."""

    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="problem_decisions")
    opinion = models.ForeignKey(Opinion, models.PROTECT, null=True, blank=True, related_name="+")
    remark = models.ForeignKey(Remark, models.PROTECT, null=True, blank=True, related_name="+")
    written = models.ForeignKey(VoterRemark, models.SET_NULL, null=True, blank=True, related_name="+")
    point = models.TextField(blank=True)
    problem = models.TextField(_("problem"))
    outcome = models.CharField(max_length=12, choices=Outcome)
    part_of = models.ForeignKey(Item, models.CASCADE, null=True, blank=True, related_name="parts")
    reason = models.CharField(max_length=200, blank=True)
    shares_reason = models.BooleanField(default=False, db_default=False)  # if False, only the office sees the reason
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    decided_at = models.DateTimeField(auto_now_add=True)
    # the data of the item that this decision removed; see `actions.folding`
    folded = models.JSONField(null=True, blank=True)

    objects = StandingDecisions()
    stored = models.Manager()  # noqa: DJ012 - a manager too: with the stale ones

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.problem[:30]

    @property
    def shared_reason(self) -> str:
        """Return the reason for the deputy, the voter and the papers, or "" if the office did not share it."""
        return self.reason if self.shares_reason else ""


class Dispute(models.Model):
    """A voter's claim that an item is not resolved, and the office's ruling. Only the office sees `note`."""

    item = models.ForeignKey(Item, models.CASCADE, related_name="disputes")
    opinion = models.ForeignKey(Opinion, models.PROTECT, related_name="+")
    note = models.CharField(max_length=300, blank=True)
    state = models.CharField(max_length=12, choices=DisputeState, default=DisputeState.WAITING)
    # the reason for the ruling; the voter sees it, and the deputy does not
    reason = models.CharField(max_length=200, blank=True)
    passed_on = models.CharField(max_length=300, blank=True)  # the version of `note` that the deputy sees
    # the claim came before the sign-off, so it does not contest the sign-off
    before_sign_off = models.BooleanField(default=False, db_default=False)
    answered_on = models.DateField(null=True, blank=True)  # the day of the voter's answer; only the office sees it
    ruled_on = models.DateField(null=True, blank=True)
    reopening = models.ForeignKey(Step, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.item_id} {self.state}"


class Evidence(models.Model):
    """An uploaded file showing the action taken on an item, stored unchanged."""

    item = models.ForeignKey(Item, models.PROTECT, related_name="evidence")
    name = models.CharField(max_length=120)
    file = models.FileField(upload_to="evidence/%Y")
    sent_at = models.DateTimeField(auto_now_add=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.name

    @property
    def is_photo(self) -> bool:
        return self.name.lower().endswith((".jpg", ".jpeg", ".png"))


class PublicMatter(Case):
    """Something that voters raised and a unit must solve. Read it as a `matters.queries.Matter`, with its entries."""

    plan = models.ForeignKey(Plan, models.PROTECT, related_name="matters")
    topic = models.CharField(max_length=200, blank=True)
    # What the office typed. Where it typed nothing, the wording and the villages are those of the entries.
    own_wording = models.TextField(blank=True)
    own_villages = models.CharField(max_length=200, null=True, blank=True)  # noqa: DJ001 - "" names no village
    unit = models.CharField(max_length=60, blank=True)
    handed_on = models.DateField(null=True, blank=True)
    due_on = models.DateField(null=True, blank=True)
    reply = models.TextField(blank=True)  # the voter reads it
    replied_on = models.DateField(null=True, blank=True)
    done_on = models.DateField(null=True, blank=True)
    state = models.CharField(max_length=12, choices=MatterState, default=MatterState.WORDED)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def deadline(self) -> Deadline:
        return Deadline(self.handed_on, self.due_on)


class PlanOfMatters(Plan):
    """A plan as the subject of the to-do for its loose public entries. Its own to-dos belong to its process."""

    class Meta:
        proxy = True


class MatterEntry(models.Model):
    """The link from a public matter to one opinion, remark in the hall or comment on a ballot (`written`)."""

    matter = models.ForeignKey(PublicMatter, models.CASCADE, related_name="links")
    opinion = models.OneToOneField(Opinion, models.CASCADE, null=True, blank=True, related_name="matter_link")
    remark = models.OneToOneField(Remark, models.CASCADE, null=True, blank=True, related_name="matter_link")
    written = models.OneToOneField(VoterRemark, models.CASCADE, null=True, blank=True, related_name="matter_link")
    # It was joined to the matter when its unit had it already, so that unit's letter does not have its words.
    came_later = models.BooleanField(default=False, db_default=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.matter_id)
