from collections.abc import Iterable
from dataclasses import dataclass, fields
from functools import cache
from typing import Any

from django.db import models
from django.db.models import Exists, OuterRef, Q
from django.utils.functional import cached_property
from django.utils.text import capfirst
from django.utils.translation import gettext_lazy as _

from documents.names import unmarked
from documents.speaking import in_chinese
from documents.vocabulary import PEOPLE
from evaluation.base.core.codes import CodeField
from evaluation.base.roster.models import Congress, Deputy, DeputyGroup, Membership, StandingMember, VoterRep
from evaluation.cycle.meeting.states import (
    Capacity,
    Changed,
    ClockState,
    MeetingState,
    Presence,
    RemarkKind,
    SignInMethod,
    SpeechKind,
    VotingBy,
)
from evaluation.cycle.opinion.states import TO_BE_READ, Nature, OpinionState, nature_of
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parties import own_word_for_voters
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.plan.subjects import Subject, named_by_roster

NUMBERED = "号"
LONGEST_MARK = 20  # the most characters of a post that are used to tell namesakes apart


@dataclass(frozen=True, slots=True, kw_only=True)
class Details:
    """The optional details of a meeting that are not printed on its ballots.

    Each is also a field of `Meeting`, which supplies its label. Forms, actions, pages and copies of a meeting all
    follow this list: see docs/develop/add-a-detail.md.
    """

    host_name: str = ""
    minute_taker: str = ""
    commenting_leader: str = ""


DETAIL_NAMES = tuple(field.name for field in fields(Details))


def details_of(source: Meeting | Details) -> dict[str, Any]:
    return {name: getattr(source, name) for name in DETAIL_NAMES}


class RealMeetings(models.Manager["Meeting"]):
    """The default manager. It leaves out practice copies, so that lists, papers and processes never see them."""

    def get_queryset(self) -> models.QuerySet[Meeting]:
        return super().get_queryset().filter(practice_of=None)


class Meeting(models.Model):
    """One report and evaluation meeting (述职评议会); a plan has one or more, each with its own vote."""

    code = CodeField()
    plan = models.ForeignKey(Plan, models.PROTECT, related_name="meetings")
    group = models.ForeignKey(DeputyGroup, models.PROTECT, null=True, blank=True, related_name="meetings")
    title = models.CharField(_("Meeting name"), max_length=120)
    place = models.CharField(_("place"), max_length=120, blank=True)
    starts_at = models.DateTimeField(_("start time"))
    host_name = models.CharField(_("chair"), max_length=60, blank=True)
    minute_taker = models.CharField(_("minute-taker"), max_length=60, blank=True, default="", db_default="")
    commenting_leader = models.CharField(_("leader who comments"), max_length=60, blank=True, default="", db_default="")
    state = models.CharField(max_length=10, choices=MeetingState, default=MeetingState.PREPARING)
    hall_address = models.CharField(_("this computer's address in the hall"), max_length=200, blank=True)
    # The code of the current round's poll. The polls of earlier rounds stay in the `voting` app.
    poll_code = models.CharField(max_length=40, blank=True)
    # On a practice copy, this is the real meeting.
    practice_of = models.OneToOneField("self", models.CASCADE, null=True, blank=True, related_name="practice_run")
    # incremented by every action; the hall screen watches it for changes
    lock_version = models.PositiveIntegerField(default=0)
    # the page of results on the hall screen; 0 if none was chosen
    wall_page = models.PositiveSmallIntegerField(default=0)
    cancelled_reason = models.CharField(max_length=200, blank=True)
    # The number of registered voters in the constituency, if the plan requires a share of them. 0: not entered.
    electorate = models.PositiveIntegerField(default=0, db_default=0)
    # empty if not chosen
    voting_by = models.CharField(max_length=5, choices=VotingBy, blank=True, default="", db_default="")
    # The number of voters, if the office gave a number instead of names. A vote by phone uses its roll instead.
    voters_expected = models.PositiveIntegerField(default=0, db_default=0)
    # For a further hall, a further group of voters or a run-off: the main meeting, whose results include these votes.
    adds_to = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="additions", db_index=False)
    # the name of a weighted group of voters in the plan
    voter_group = models.CharField(max_length=20, blank=True, default="", db_default="")
    run_off_seats = models.PositiveSmallIntegerField(default=0, db_default=0)

    objects = RealMeetings()
    with_practice: models.Manager[Meeting] = models.Manager()

    class Meta:
        ordering = ["starts_at", "pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def practice(self) -> bool:
        return self.practice_of_id is not None

    @property
    def group_label(self) -> str:
        """Return the group's name, or "" for a constituency's meeting, because a group can have several of those."""
        return self.group.name if self.group and "选区" not in self.title else ""

    @property
    def labelled_details(self) -> list[tuple[str, str]]:
        columns: list[Any] = [self._meta.get_field(name) for name in DETAIL_NAMES]
        columns = [column for column in columns if column.name != "commenting_leader" or self.commenting_leader]
        return [(str(capfirst(column.verbose_name)), getattr(self, column.name)) for column in columns]

    @property
    def has_one_page(self) -> bool:
        """Return whether the office runs the meeting from the short page instead of the full run sheet.

        That is so for a single meeting, and for a meeting of a yearly plan that was set up on the short page.
        """
        is_set_up_there = (
            bool(self.voting_by and (self.adds_to or self).voting_by) and self.state != MeetingState.PREPARING
        )
        return not self.practice and (self.plan.is_single_meeting or is_set_up_there)

    @property
    def voting_capacity(self) -> Capacity:
        """Return the capacity in which people vote at this meeting, from the plan's rule `evaluators`."""
        evaluators = self.plan.parameters["evaluators"]["value"]
        return {"committee": Capacity.MEMBER, "voters": Capacity.VOTER}.get(evaluators) or Capacity(evaluators)

    @property
    def voters_called(self) -> str:
        """Return what the voters are called: by their weighted group, the office's own word, or their capacity."""
        return own_word_for_voters(self.plan.parameters, self.voter_group) or str(self.voting_capacity.label)


class StillOnAgenda(models.Manager["AgendaItem"]):
    """The default manager. It leaves out deputies who left the plan or lost their seat before the vote."""

    def get_queryset(self) -> models.QuerySet[AgendaItem]:
        return super().get_queryset().filter(left_at=None)


class AgendaItem(models.Model):
    """A subject's place on a meeting's agenda, with the state of the speaking clock.

    A subject is on a second agenda only if the first meeting's vote was void (`queries.deputies_without_meeting`).
    """

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="deputies", db_index=False)
    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="agenda_items")
    order = models.PositiveSmallIntegerField()
    clock = models.CharField(max_length=8, choices=ClockState, default=ClockState.WAITING)
    used_seconds = models.PositiveIntegerField(default=0)
    running_since = models.DateTimeField(null=True, blank=True)
    # The row of a deputy who leaves is kept. It holds the remarks made so far, and the place if the deputy returns.
    left_at = models.DateTimeField(null=True, blank=True)

    objects = StillOnAgenda()
    with_left: models.Manager[AgendaItem] = models.Manager()

    class Meta:
        ordering = ["order", "pk"]
        constraints = [models.UniqueConstraint(fields=["meeting", "assessment"], name="meetingdeputy_once_a_meeting")]

    def __str__(self) -> str:
        return f"{self.order}. {self.assessment}"

    @property
    def written(self) -> bool:
        return self.assessment.delivery == Delivery.WRITTEN

    @property
    def subject(self) -> Subject:
        return self.assessment.subject

    @property
    def deputy(self) -> Deputy | None:
        """Return the deputy, or None if the subject is not on the roster. Use `subject` to name any subject."""
        return self.subject.deputy


@cache  # the expression is slow to build, and every query of attendees needs it
def on_agenda() -> Exists:
    """Return a condition on attendees: the person is on the agenda of the same meeting."""
    agenda = AgendaItem.objects.filter(meeting=OuterRef("meeting"))
    as_deputy = named_by_roster("assessment__") & Q(assessment__mandate__deputy=OuterRef("deputy"))
    return Exists(agenda.filter(as_deputy | Q(assessment=OuterRef("assessment"))))


def stayed_away() -> Q:
    """Return a condition on attendees: the person was listed only in order to report, and did not take part.

    It holds when the meeting is over, and the person was neither present nor left on its agenda.
    """
    of_plan = Assessment.objects.filter(plan=OuterRef("meeting__plan"))
    as_deputy = named_by_roster("") & Q(mandate__deputy=OuterRef("deputy"))
    was_called = Exists(of_plan.filter(as_deputy | Q(pk=OuterRef("assessment"))))
    is_over = Q(meeting__state=MeetingState.CLOSED, votes=False, staff=False)
    return is_over & ~Q(presence=Presence.PRESENT) & Q(was_called) & ~Q(on_agenda())


class AttendeeManager(models.Manager["Attendee"]):
    """The default manager. It annotates each attendee with `reports`: whether the person is on the agenda."""

    def get_queryset(self) -> models.QuerySet[Attendee]:
        return super().get_queryset().annotate(reports=on_agenda())  # type: ignore[no-redef]  # declared there


class Attendee(models.Model):
    """A person on a meeting's list. A person with several roles, such as a member who also reports, has one row."""

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="attendees")
    name = models.CharField(_("name"), max_length=60)  # the name on this list; a namesake's includes a mark
    title = models.CharField(_("post"), max_length=120, blank=True)
    votes = models.BooleanField(_("Can vote"), default=False)
    staff = models.BooleanField(_("Staff"), default=False)
    # The row stands for a body of unnamed guests, which `name` describes (乡镇人大主席).
    is_body = models.BooleanField(default=False, db_default=False)
    # These link the attendee to the same person on the roster's lists, where that is known.
    member = models.ForeignKey(StandingMember, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    voter = models.ForeignKey(VoterRep, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    deputy = models.ForeignKey(Deputy, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    # This links an attendee who reports, but is not on the roster, to their assessment.
    assessment = models.ForeignKey(Assessment, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    others = models.ManyToManyField("self")  # namesakes who were confirmed to be different people
    presence = models.CharField(max_length=8, choices=Presence, default=Presence.EXPECTED)
    leave_reason = models.CharField(max_length=200, blank=True)
    signed_in_at = models.DateTimeField(null=True, blank=True)
    sign_in_method = models.CharField(max_length=5, choices=SignInMethod, blank=True)
    late = models.BooleanField(default=False)
    order = models.PositiveSmallIntegerField(default=0)
    initials = models.CharField(max_length=30, blank=True, editable=False)
    pinyin = models.CharField(max_length=120, blank=True, editable=False)
    code = CodeField()  # the code in the invitation's QR code

    reports: bool  # annotated by `AttendeeManager`

    objects = AttendeeManager()

    class Meta:
        ordering = ["order", "pk"]
        constraints = [
            *(
                models.UniqueConstraint(
                    fields=[who, "meeting"], condition=Q((f"{who}__isnull", False)), name=f"attendee_{who}_once"
                )
                for who in ("member", "voter", "deputy", "assessment")
            ),
            models.CheckConstraint(condition=~Q(votes=True, staff=True), name="attendee_staff_without_vote"),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def marks(self) -> tuple[str, ...]:
        """Return the person's name, then what can tell them from a namesake: post, month of birth and capacity."""
        person = self.member or self.voter or self.deputy or self.assessment
        born = getattr(self.voter or self.deputy, "birth_month", "")
        with in_chinese():
            return person.name if person else self.name, self.title[:LONGEST_MARK], born, self.capacity

    @property
    def plain_name(self) -> str:
        return unmarked(self.name)

    def is_subject_of(self, assessment: Assessment) -> bool:
        """Return whether this attendee is the subject of the assessment, by the same rule as `on_agenda`."""
        deputy = assessment.subject.roster_entry
        return self.deputy_id == deputy.pk if deputy else self.assessment_id == assessment.pk

    @property
    def is_numbered(self) -> bool:
        """Return whether this is an unnamed voter with only a number, such as 7号, which is never printed as a name."""
        return self.name.endswith(NUMBERED) and self.name.removesuffix(NUMBERED).isdecimal()

    @property
    def presence_label(self) -> str:
        """Return the attendance as text. After a meeting on paper, no sign-in means “not recorded”, not “absent”."""
        is_unknown = self.meeting.state == MeetingState.CLOSED and not self.meeting.poll_code
        return (
            str(_("Attendance not recorded"))
            if is_unknown and self.presence == Presence.EXPECTED
            else self.get_presence_display()
        )

    @property
    def ref(self) -> str:
        """Return the reference by which the poll's roll identifies this person."""
        return f"attendee:{self.pk}"

    @property
    def is_a_unit(self) -> bool:
        """Return whether the attendee is an organisation under review. It is not a person, so it cannot vote."""
        return self.assessment_id is not None and not self.votes and self.meeting.plan.subjects not in PEOPLE

    @property
    def capacity(self) -> str:
        """Return all the capacities in which the person attends, as text: voter, deputy or staff, or else guest."""
        capacities = [
            capacity
            for capacity, holds in (
                (self.meeting.voters_called, self.votes),
                (Capacity.DEPUTY.label, self.reports),
                (Capacity.STAFF.label, self.staff),
            )
            if holds
        ]
        return _(", ").join(map(str, capacities)) or str(Capacity.GUEST.label)


def line_of(assessment: Assessment, people: Iterable[Attendee]) -> Attendee | None:
    """Return the attendee who is the subject of the assessment, or None."""
    return next((person for person in people if person.is_subject_of(assessment)), None)


class Remark(models.Model):
    """A question or comment made at the meeting, typed by the minute-taker; it may become a rectification item."""

    agenda_item = models.ForeignKey(AgendaItem, models.PROTECT, related_name="remarks")
    kind = models.CharField(max_length=10, choices=RemarkKind)
    text = models.TextField()
    raised_by = models.CharField(_("raised by"), max_length=60, blank=True)
    answer = models.TextField(blank=True)
    is_problem = models.BooleanField(default=False)
    is_public = models.BooleanField(default=False, db_default=False)
    is_praise = models.BooleanField(default=False, db_default=False)
    label = models.CharField(max_length=200, blank=True, default="", db_default="")  # its topic across the plan
    # The minutes always show `text`. The next fields decide what the feedback letter and rectification get.
    # set if the office passes the remark on in other words
    wording = models.TextField(blank=True, default="", db_default="")
    state = models.CharField(max_length=12, choices=OpinionState, default=OpinionState.KEPT, db_default="kept")
    state_reason = models.CharField(max_length=200, blank=True, default="", db_default="")
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.text[:30]

    @cached_property
    def meeting(self) -> Meeting:
        return self.agenda_item.meeting

    @property
    def nature(self) -> Nature:
        return nature_of(self, is_undecided=self.state in TO_BE_READ)


class Speech(models.Model):
    """A speech to the whole meeting. Either the speaker or the main points may be blank, but not both."""

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="speeches")
    kind = models.CharField(max_length=14, choices=SpeechKind)
    speaker = models.CharField(max_length=60, blank=True)
    text = models.TextField(blank=True)

    class Meta:
        ordering = ["pk"]
        constraints = [models.CheckConstraint(condition=~models.Q(speaker="", text=""), name="speech_not_empty")]

    def __str__(self) -> str:
        return self.speaker or self.text[:30]


class StepDone(models.Model):
    """A completed step of the run sheet, with the facts at that moment. The row is kept if the step is undone."""

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="steps_done")
    step = models.CharField(max_length=40)
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    facts = models.JSONField(default=dict)
    undone_at = models.DateTimeField(null=True, blank=True)
    undone_by = models.ForeignKey(Membership, models.PROTECT, null=True, blank=True, related_name="+", db_index=False)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return self.step


class MeetingChange(models.Model):
    """A change to a meeting that may outdate printed papers. Pages show it until somebody has dealt with it."""

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="changes")
    what = models.CharField(max_length=12, choices=Changed)
    before = models.TextField(blank=True)
    after = models.TextField(blank=True)
    # For a corrected name: the old spelling was used at the meeting or on its ballots, so later papers note the change.
    noted = models.BooleanField(default=False)
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    settled_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.before} → {self.after}"


class HostWords(models.Model):
    """An office's own sentence for the chair to say at one kind of step, in place of the default."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="host_words")
    step = models.CharField(max_length=16)
    text = models.CharField(max_length=500)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["congress", "step"], name="one_wording_a_step")]

    def __str__(self) -> str:
        return f"{self.step}: {self.text}"
