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
from evaluation.cycle.opinion.states import OpinionState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parties import own_word_for_voters
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.plan.subjects import Subject, named_by_roster

NUMBERED = "号"
LONGEST_MARK = 20  # of the unit that tells namesakes apart


@dataclass(frozen=True, slots=True, kw_only=True)
class Details:
    """Optional texts about a meeting that no ballot carries. Each is also a column of `Meeting`, which gives its label.

    Forms, actions, pages and copies of a meeting all follow this list: see docs/develop/add-a-detail.md.
    """

    host_name: str = ""
    minute_taker: str = ""
    commenting_leader: str = ""


DETAIL_NAMES = tuple(field.name for field in fields(Details))


def details_of(source: "Meeting | Details") -> dict[str, Any]:
    return {name: getattr(source, name) for name in DETAIL_NAMES}


class RealMeetings(models.Manager["Meeting"]):
    """Lists, papers and processes know nothing of the copies on which meetings are practised."""

    def get_queryset(self) -> models.QuerySet["Meeting"]:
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
    # code of the voting poll of the present round; earlier rounds stay on the voting layer's record
    poll_code = models.CharField(max_length=40, blank=True)
    # this is the copy on which that meeting is practised
    practice_of = models.OneToOneField("self", models.CASCADE, null=True, blank=True, related_name="practice_run")
    lock_version = models.PositiveIntegerField(default=0)  # grows with every action: the wall asks only "has it grown?"
    wall_page = models.PositiveSmallIntegerField(default=0)  # of the results; 0: none has been turned to
    cancelled_reason = models.CharField(max_length=200, blank=True)
    # the constituency's registered voters, where the plan asks for a share of them; 0: not entered
    electorate = models.PositiveIntegerField(default=0, db_default=0)
    voting_by = models.CharField(max_length=5, choices=VotingBy, blank=True, default="", db_default="")  # "": not said
    # how many vote, where the office gave a number and no names; a vote by phone goes by its list
    voters_expected = models.PositiveIntegerField(default=0, db_default=0)
    # a further hall or group of voters, or a run-off: its votes go into the results of that meeting
    adds_to = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="additions", db_index=False)
    voter_group = models.CharField(max_length=20, blank=True, default="", db_default="")  # its name in the plan
    run_off_seats = models.PositiveSmallIntegerField(default=0, db_default=0)

    objects = RealMeetings()
    with_practice: models.Manager["Meeting"] = models.Manager()

    class Meta:
        ordering = ["starts_at", "pk"]

    def __str__(self) -> str:
        return self.title

    @property
    def practice(self) -> bool:
        return self.practice_of_id is not None

    @property
    def group_label(self) -> str:
        """The group by which it is known; empty for a constituency's meeting, of which a group can have several."""
        return self.group.name if self.group and "选区" not in self.title else ""

    @property
    def labelled_details(self) -> list[tuple[str, str]]:
        columns: list[Any] = [self._meta.get_field(name) for name in DETAIL_NAMES]
        columns = [column for column in columns if column.name != "commenting_leader" or self.commenting_leader]
        return [(str(capfirst(column.verbose_name)), getattr(self, column.name)) for column in columns]

    @property
    def has_one_page(self) -> bool:
        """Whether the office leads it from the short page: a single meeting, or a plan's that was set up there."""
        is_set_up_there = (
            bool(self.voting_by and (self.adds_to or self).voting_by) and self.state != MeetingState.PREPARING
        )
        return not self.practice and (self.plan.is_single_meeting or is_set_up_there)

    @property
    def voting_capacity(self) -> Capacity:
        """In what capacity people vote here: the plan names the electorate."""
        evaluators = self.plan.parameters["evaluators"]["value"]
        return {"committee": Capacity.MEMBER, "voters": Capacity.VOTER}.get(evaluators) or Capacity(evaluators)

    @property
    def voters_called(self) -> str:
        """That capacity in words: the office's own, or the name of the weighted group that votes here."""
        return own_word_for_voters(self.plan.parameters, self.voter_group) or str(self.voting_capacity.label)


class StillOnAgenda(models.Manager["AgendaItem"]):
    """Without the deputies who left the round or lost their seat before the vote."""

    def get_queryset(self) -> models.QuerySet["AgendaItem"]:
        return super().get_queryset().filter(left_at=None)


class AgendaItem(models.Model):
    """A deputy on the agenda of a meeting, with the speaking clock (seconds used so far, and since when it runs).

    On one agenda; on a second one only when the vote of the first meeting was void (queries.deputies_without_meeting).
    """

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="deputies", db_index=False)
    assessment = models.ForeignKey(Assessment, models.PROTECT, related_name="agenda_items")
    order = models.PositiveSmallIntegerField()
    clock = models.CharField(max_length=8, choices=ClockState, default=ClockState.WAITING)
    used_seconds = models.PositiveIntegerField(default=0)
    running_since = models.DateTimeField(null=True, blank=True)
    # the row stays: it keeps the place for a deputy who comes back, and what was said until then
    left_at = models.DateTimeField(null=True, blank=True)

    objects = StillOnAgenda()
    with_left: models.Manager["AgendaItem"] = models.Manager()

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
        """None for somebody on no roster; `subject` names everybody."""
        return self.subject.deputy


@cache  # slow to build, and every list of people needs it
def on_agenda() -> Exists:
    """Whether somebody on the list stands on the agenda of that very meeting."""
    agenda = AgendaItem.objects.filter(meeting=OuterRef("meeting"))
    as_deputy = named_by_roster("assessment__") & Q(assessment__mandate__deputy=OuterRef("deputy"))
    return Exists(agenda.filter(as_deputy | Q(assessment=OuterRef("assessment"))))


def stayed_away() -> Q:
    """Whether somebody is on the list of a meeting that is over only because they were to report at it."""
    of_plan = Assessment.objects.filter(plan=OuterRef("meeting__plan"))
    as_deputy = named_by_roster("") & Q(mandate__deputy=OuterRef("deputy"))
    was_called = Exists(of_plan.filter(as_deputy | Q(pk=OuterRef("assessment"))))
    is_over = Q(meeting__state=MeetingState.CLOSED, votes=False, staff=False)
    return is_over & ~Q(presence=Presence.PRESENT) & Q(was_called) & ~Q(on_agenda())


class AttendeeManager(models.Manager["Attendee"]):
    """Everybody comes with `reports`."""

    def get_queryset(self) -> models.QuerySet["Attendee"]:
        return super().get_queryset().annotate(reports=on_agenda())  # type: ignore[no-redef]  # declared there


class Attendee(models.Model):
    """One person on the list of a meeting, once, whatever the person is there: a member who reports is one row."""

    meeting = models.ForeignKey(Meeting, models.PROTECT, related_name="attendees")
    name = models.CharField(_("name"), max_length=60)  # as this list shows it: namesakes carry their unit
    title = models.CharField(_("post"), max_length=120, blank=True)
    votes = models.BooleanField(_("Can vote"), default=False)
    staff = models.BooleanField(_("Staff"), default=False)
    # guests whom nobody has named one by one: `name` says who they are (乡镇人大主席)
    is_body = models.BooleanField(default=False, db_default=False)
    # who this is on the lists of the roster, as far as somebody has said so
    member = models.ForeignKey(StandingMember, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    voter = models.ForeignKey(VoterRep, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    deputy = models.ForeignKey(Deputy, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    # who this is in the plan, for somebody who reports without being on the roster
    assessment = models.ForeignKey(Assessment, models.SET_NULL, null=True, blank=True, related_name="+", db_index=False)
    others = models.ManyToManyField("self")  # namesakes who are other people: somebody has said so
    presence = models.CharField(max_length=8, choices=Presence, default=Presence.EXPECTED)
    leave_reason = models.CharField(max_length=200, blank=True)
    signed_in_at = models.DateTimeField(null=True, blank=True)
    sign_in_method = models.CharField(max_length=5, choices=SignInMethod, blank=True)
    late = models.BooleanField(default=False)
    order = models.PositiveSmallIntegerField(default=0)
    initials = models.CharField(max_length=30, blank=True, editable=False)
    pinyin = models.CharField(max_length=120, blank=True, editable=False)
    code = CodeField()  # QR of the invitation

    reports: bool  # comes with every row that is read: see the manager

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
        """The name as the roster has it, or as it was typed, and what tells the person from a namesake."""
        line = self.member or self.voter or self.deputy or self.assessment
        born = getattr(self.voter or self.deputy, "birth_month", "")
        with in_chinese():
            return line.name if line else self.name, self.title[:LONGEST_MARK], born, self.capacity

    @property
    def plain_name(self) -> str:
        return unmarked(self.name)

    def is_subject_of(self, assessment: Assessment) -> bool:
        """`on_agenda` for one assessment."""
        deputy = assessment.subject.roster_entry
        return self.deputy_id == deputy.pk if deputy else self.assessment_id == assessment.pk

    @property
    def is_numbered(self) -> bool:
        """A line of the sign-in sheet, “7号”, for a voter whose name nobody gave. It is never printed as a name."""
        return self.name.endswith(NUMBERED) and self.name.removesuffix(NUMBERED).isdecimal()

    @property
    def presence_label(self) -> str:
        """After a meeting on paper, that nobody checked a person in does not mean that they stayed away."""
        is_unknown = self.meeting.state == MeetingState.CLOSED and not self.meeting.poll_code
        return (
            str(_("Attendance not recorded"))
            if is_unknown and self.presence == Presence.EXPECTED
            else self.get_presence_display()
        )

    @property
    def ref(self) -> str:
        """How the vote's own list refers to this person."""
        return f"attendee:{self.pk}"

    @property
    def is_a_unit(self) -> bool:
        """A unit that reports is no person, and cannot be given a vote."""
        return self.assessment_id is not None and not self.votes and self.meeting.plan.subjects not in PEOPLE

    @property
    def capacity(self) -> str:
        """In what capacity the person attends; a member who reports is both."""
        found = [
            capacity
            for capacity, holds in (
                (self.meeting.voters_called, self.votes),
                (Capacity.DEPUTY.label, self.reports),
                (Capacity.STAFF.label, self.staff),
            )
            if holds
        ]
        return _(", ").join(map(str, found)) or str(Capacity.GUEST.label)


def line_of(assessment: Assessment, people: Iterable[Attendee]) -> Attendee | None:
    """Who of these people is the subject of the assessment."""
    return next((person for person in people if person.is_subject_of(assessment)), None)


class Remark(models.Model):
    """A question or comment made at the meeting, typed by the minute-taker; it may become a rectification item."""

    agenda_item = models.ForeignKey(AgendaItem, models.PROTECT, related_name="remarks")
    kind = models.CharField(max_length=10, choices=RemarkKind)
    text = models.TextField()
    raised_by = models.CharField(_("raised by"), max_length=60, blank=True)
    answer = models.TextField(blank=True)
    is_problem = models.BooleanField(default=False)
    is_praise = models.BooleanField(default=False, db_default=False)
    # the minutes keep `text` whatever becomes of it; these say what the letter and rectification get
    wording = models.TextField(blank=True, default="", db_default="")  # if it is passed on in other words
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


class Speech(models.Model):
    """Who addressed the whole hall, and the main points. Either may be unknown, but not both."""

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
    """A step of the run sheet that was done, with what was true at that moment; undone steps stay on record."""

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
    """Something changed that papers may carry already. It is shown until somebody has dealt with it."""

    meeting = models.ForeignKey(Meeting, models.CASCADE, related_name="changes")
    what = models.CharField(max_length=12, choices=Changed)
    before = models.TextField(blank=True)
    after = models.TextField(blank=True)
    # of a name: the old spelling was used at the meeting or on its ballots, so later papers note the correction
    noted = models.BooleanField(default=False)
    at = models.DateTimeField(auto_now_add=True)
    by = models.ForeignKey(Membership, models.PROTECT, related_name="+", db_index=False)
    settled_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return f"{self.before} → {self.after}"


class HostWords(models.Model):
    """What the host of this office says at one kind of step, in place of the default sentence."""

    congress = models.ForeignKey(Congress, models.PROTECT, related_name="host_words")
    step = models.CharField(max_length=16)
    text = models.CharField(max_length=500)

    class Meta:
        constraints = [models.UniqueConstraint(fields=["congress", "step"], name="one_wording_a_step")]

    def __str__(self) -> str:
        return f"{self.step}: {self.text}"
