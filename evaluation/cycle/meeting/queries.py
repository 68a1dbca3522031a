"""Queries about meetings; every list goes through `visible_to`."""

from collections.abc import Collection, Iterable, Mapping
from copy import copy
from dataclasses import replace
from datetime import date
from itertools import chain, combinations

from django.db.models import Exists, Q, QuerySet, prefetch_related_objects
from django.utils import timezone

from documents.spelling import comparable
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import DeputyGroup, Membership
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.errors import NamesakesOpen
from evaluation.cycle.meeting.models import (
    AgendaItem,
    Attendee,
    HostWords,
    Meeting,
    RecordedTally,
    Remark,
    StepDone,
    line_of,
)
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.requirements.attendance import Attendance, Person, count_people
from evaluation.cycle.meeting.requirements.own_rules import rules_at
from evaluation.cycle.meeting.requirements.quorum import fewest_by_law, fewest_by_rule, has_halls
from evaluation.cycle.meeting.states import ClockState, MeetingState, Presence, VotingBy
from evaluation.cycle.meeting.steps import RunSheetStep, shortened, steps_of, without_passed
from evaluation.cycle.meeting.tellers import open_to_teller
from evaluation.cycle.plan.models import SECOND_REPORTS, Assessment, Plan
from evaluation.cycle.plan.on_paper import has_reports_on_paper
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.states import Delivery, Participation
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.states import ReportState
from voting.count.counting import UNACCOUNTED
from voting.discrepancies import describe
from voting.models import Poll
from voting.queries.figures import early_discrepancies, present_by_ref, slips_cast
from voting.states import State

WHOLE_CONGRESS = frozenset({Role.ORGANISER, Role.PRESIDIUM, Role.ADMINISTRATOR, Role.SYSTEM})


def visible_to(member: Membership, *, practice: bool = False) -> QuerySet[Meeting]:
    """Meetings that this membership may look at: the whole congress's, the own group's, or where one reports.

    practice    also the copies on which meetings are practised
    """
    every = Meeting.with_practice if practice else Meeting.objects
    meetings = every.filter(plan__congress_id=member.congress_id).select_related("plan__congress", "group")
    is_usual = ~Q(plan__in=Plan.objects.filter(SECOND_REPORTS, congress=member.congress_id))
    if member.role == Role.ADMINISTRATOR:  # a second report tells of a result, which this role does not read
        return meetings.filter(is_usual)
    if member.role in WHOLE_CONGRESS:
        return meetings
    if member.role == Role.TELLER:
        return meetings.filter(open_to_teller(member))
    if member.role == Role.GROUP_LEADER:
        return meetings.filter(Q(group_id=member.group_id) | Q(is_usual, group=None))
    if member.role == Role.DEPUTY:
        return meetings.filter(deputies__assessment__mandate__deputy_id=member.deputy_id or 0).distinct()
    return meetings.none()


def agenda_of(meeting: Meeting) -> QuerySet[AgendaItem]:
    """The agenda in its order, with the deputies' names and groups."""
    items = meeting.deputies.select_related("assessment__mandate__deputy", "assessment__plan", "assessment__group")
    return items.order_by("order", "pk")


@once_per_page
def agenda_items(meeting: Meeting) -> list[AgendaItem]:
    return list(agenda_of(meeting))


@once_per_page
def rated_items(meeting: Meeting) -> list[AgendaItem]:
    """`rated_on`, without a query of its own where everybody on the agenda is rated."""
    return list(rated_on(meeting)) if rated_in(rules_of(meeting)) else agenda_items(meeting)


@once_per_page
def agenda_size(meeting: Meeting) -> int:
    return meeting.deputies.count()


def rated_in(rules: Rules, assessment: str = "") -> Q:
    """Selects the deputies who are voted on; `assessment` is the path to them, with its "__"."""
    return Q() if rules.written_on_ballot else ~Q(**{f"{assessment}delivery": Delivery.WRITTEN})


def count_unrated(meeting: Meeting) -> int:
    """Return how many on the agenda are not on the ballot."""
    return 0 if rules_of(meeting).written_on_ballot else agenda_of(meeting).count() - rated_on(meeting).count()


def rated_on(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Who is on the ballot: the agenda, without written reports where the plan does not rate them."""
    return agenda_of(meeting).filter(rated_in(rules_of(meeting), "assessment__"))


def seat_day(meeting: Meeting) -> date:
    """The day on which seats count for a meeting without a result yet. A single one on paper is held when it says."""
    day, today = timezone.localdate(meeting.starts_at), timezone.localdate()
    on_paper = meeting.voting_by not in {VotingBy.PHONE, VotingBy.BOTH}
    return day if day >= today or (on_paper and meeting.plan.is_single_meeting) else today


def without_accepted_report(meeting: Meeting) -> QuerySet[AgendaItem]:
    """Whoever on the agenda has no accepted report yet; nobody if reports were reviewed on paper."""
    accepted = DutyReport.objects.filter(state=ReportState.ACCEPTED).values("assessment_id")
    if has_reports_on_paper(meeting.plan):
        return agenda_of(meeting).none()
    return agenda_of(meeting).exclude(assessment__in=accepted).select_related("assessment__report")


def deputies_without_meeting(meeting: Meeting, day: date | None = None) -> QuerySet[Assessment]:
    """Who may stand on this agenda: taking part, of the meeting's group if it has one, and on no other agenda,
    unless that meeting is over and its vote was void. `day`: on which seats count, for a meeting already held.
    """
    fitting = Assessment.objects.filter(plan_id=meeting.plan_id, participation="active")
    fitting = fitting.filter(not_ended(day or seat_day(meeting), "mandate"))
    if meeting.group_id is not None:
        fitting = fitting.filter(group_id=meeting.group_id)
    if meeting.adds_to_id:  # a further group rates those of the first meeting, a run-off those who were tied
        listed = AgendaItem.objects.filter(meeting=meeting.pk if meeting.run_off_seats else meeting.adds_to_id)
        return fitting.filter(pk__in=listed.values("assessment_id")).select_related("mandate__deputy")
    void = Poll.objects.filter(state=State.VOID).values("code")
    in_vain = Q(meeting__state=MeetingState.CLOSED, meeting__poll_code__in=void)
    elsewhere = AgendaItem.objects.filter(meeting__plan=meeting.plan_id, meeting__practice_of=None)
    elsewhere = elsewhere.filter(meeting__adds_to=None).exclude(meeting=meeting).exclude(in_vain)
    return fitting.exclude(pk__in=elsewhere.values("assessment_id")).select_related("mandate__deputy")


def group_holding(plan: Plan, assessments: Iterable[Assessment]) -> DeputyGroup | None:
    """Whose meeting it is that hears these. Where voters evaluate, each group holds its own."""
    groups = {about.group for about in assessments}
    rules = Rules.of(plan.parameters)
    return groups.pop() if len(groups) == 1 and (rules.evaluators == "voters" or rules.held_by == "groups") else None


def rules_of(meeting: Meeting) -> Rules:
    return rules_at(meeting)


@once_per_page
def people_listed(meeting: Meeting) -> list[Attendee]:
    return list(meeting.attendees.all())


@once_per_page
def attendance_of(meeting: Meeting) -> Attendance:
    """The figures of the meeting. Once a vote is called, its list says who of the voters was here in time."""
    in_time = present_by_ref(meeting.poll_code)[meeting.poll_code]
    return _as_on_sheet(
        count_people(_counted(person, in_time) for person in people_listed(meeting) if not person.is_body),
        meeting,
        tally_of(meeting),
    )


def _as_on_sheet(figures: Attendance, meeting: Meeting, tally: RecordedTally | None) -> Attendance:
    """Where the vote was counted by hand, the signed sheet says who was due and present, with or without a list."""
    if tally is None:
        is_by_number = meeting.voting_by == VotingBy.PAPER and not meeting.poll_code  # some may be named meanwhile
        return replace(figures, due=max(figures.due, meeting.voters_expected)) if is_by_number else figures
    leave = min(figures.leave, tally.due - tally.present)
    return replace(figures, due=tally.due, present=tally.present, leave=leave, reporting=meeting.deputies.count())


def fewest_present(meeting: Meeting, due: int) -> int:
    """How many voters must be there, by law and by the office's own rules; 0 in one hall of several."""
    plan, rules = meeting.plan, rules_of(meeting)
    if has_halls(rules):
        return 0
    by_law = fewest_by_law(plan, rules, (meeting.adds_to or meeting).title, due)
    return max(by_law, fewest_by_rule(plan, rules, due, meeting.electorate))


def enough_present(meeting: Meeting, figures: Attendance) -> bool:
    return figures.present >= max(fewest_present(meeting, figures.due), 1)


def attendances_of(meetings: Collection[Meeting]) -> dict[Meeting, Attendance]:
    """The same for many, in three queries and one more for each recorded tally."""
    attendees: dict[int, list[Attendee]] = {meeting.pk: [] for meeting in meetings}
    for person in Attendee.objects.filter(meeting__in=attendees):
        attendees[person.meeting_id].append(person)
    in_time = present_by_ref(*(meeting.poll_code for meeting in meetings))
    tallies = {
        tally.meeting_id: tally for tally in RecordedTally.objects.filter(meeting__in=attendees, correction=None)
    }
    return {
        meeting: _as_on_sheet(
            count_people(_counted(person, in_time[meeting.poll_code]) for person in attendees[meeting.pk]),
            meeting,
            tallies.get(meeting.pk),
        )
        for meeting in meetings
    }


def voters_by_presence(meeting: Meeting) -> tuple[tuple[str, ...], tuple[str, ...], tuple[str, ...]]:
    """The names behind 实到, 请假 and 未到, which together are 应到."""
    in_time = present_by_ref(meeting.poll_code)[meeting.poll_code]
    names: tuple[list[str], list[str], list[str]] = ([], [], [])
    for attendee in meeting.attendees.filter(votes=True):
        person = _counted(attendee, in_time)
        names[0 if person.here else 1 if person.on_leave else 2].append(attendee.name)
    present, on_leave, absent = map(tuple, names)
    return present, on_leave, absent


def _counted(person: Attendee, in_time: Mapping[str, bool]) -> Person:
    here = person.presence == Presence.PRESENT
    return Person(
        votes=person.votes,
        reports=person.reports,
        staff=person.staff,
        here=in_time.get(person.ref, here) if person.votes else here,
        on_leave=person.presence == Presence.LEAVE,
    )


def unresolved_namesakes(meeting: Meeting) -> list[tuple[Attendee, Attendee]]:
    """Lines of one name of which nobody has said yet whether they are one person."""
    by_name: dict[str, list[Attendee]] = {}
    for person in people_listed(meeting):
        by_name.setdefault(comparable(person.plain_name), []).append(person)
    alike = [people for people in by_name.values() if len(people) > 1]
    known = ("others", "deputy", "member__other_deputies", "voter__other_deputies")
    prefetch_related_objects(list(chain.from_iterable(alike)), *known)
    pairs = chain.from_iterable(combinations(people, 2) for people in alike)
    return [(one, other) for one, other in pairs if not _known_apart(one, other)]


def namesakes_open(meeting: Meeting) -> NamesakesOpen | None:
    """Why no slips can be printed yet: somebody may stand on the list twice. Practice does not wait for the answer."""
    pair = None if meeting.practice else next(iter(unresolved_namesakes(meeting)), None)
    return NamesakesOpen(name=pair[0].plain_name) if pair else None


def _known_apart(one: Attendee, other: Attendee) -> bool:
    """Two lines of one list of the roster are two people; else somebody has to say so, here or in the roster."""
    lists = [(one.member_id, other.member_id), (one.voter_id, other.voter_id), (one.deputy_id, other.deputy_id)]
    lists.append((one.assessment_id, other.assessment_id))
    return (
        any(a and b for a, b in lists) or other in one.others.all() or _in_roster(one, other) or _in_roster(other, one)
    )


def _in_roster(listed: Attendee, deputy: Attendee) -> bool:
    line = listed.member or listed.voter
    return line is not None and deputy.deputy_id in {other.pk for other in line.other_deputies.all()}


def find_attendees(meeting: Meeting, typed: str) -> QuerySet[Attendee]:
    """People whose name, pinyin, initials or invitation code begins like, or contains, what was typed."""
    words = typed.strip().rstrip("/").rpartition("/")[2]  # a scanner types the whole address
    folded = comparable(words)
    if not folded:
        return meeting.attendees.all()
    fits = Q(name__mentions=words) | Q(initials__startswith=folded) | Q(pinyin__startswith=folded)
    return meeting.attendees.filter(fits | Q(code=words.upper()))


def steps_for(meeting: Meeting, orders: Iterable[int] | None = None) -> list[RunSheetStep]:
    """The run sheet of this meeting by its plan."""
    rules = rules_of(meeting)
    places = list(orders) if orders is not None else list(meeting.deputies.values_list("order", flat=True))
    every = steps_of(rules.sequence, places, rules.announce, leadership=rules.leadership_remarks)
    return without_passed(shortened(every) if is_short(meeting) else every, done_steps(meeting))


def is_absent(item: AgendaItem) -> bool:
    """Whether somebody who is to speak stands on the list and is not checked in."""
    line = None if item.written else line_of(item.assessment, item.meeting.attendees.all())
    return line is not None and line.presence != Presence.PRESENT


def left_out_of(meeting: Meeting) -> QuerySet[Assessment]:
    """Who was to report at a single meeting and takes no part in it after all."""
    left = meeting.plan.assessments.filter(participation=Participation.DEFERRED).select_related("mandate__deputy")
    return left.order_by("order", "pk") if meeting.plan.is_single_meeting and not meeting.adds_to_id else left.none()


def is_short(meeting: Meeting) -> bool:
    """Whether the meeting is led by the short run sheet: a single one, or a plan's that was set up on the one page."""
    if meeting.plan.is_single_meeting:
        return True
    real = meeting.practice_of or meeting
    return bool((real.adds_to or real).voting_by)


@once_per_page
def done_steps(meeting: Meeting) -> dict[str, StepDone]:
    """Steps that stand as done, by key."""
    return {done.step: done for done in meeting.steps_done.filter(undone_at=None).select_related("by__user")}


def open_step(meeting: Meeting) -> RunSheetStep | None:
    """The step that is due now; None when all are done."""
    done = set(meeting.steps_done.filter(undone_at=None).values_list("step", flat=True))
    return next((step for step in steps_for(meeting) if step.key not in done), None)


def speaking_item(meeting: Meeting) -> AgendaItem | None:
    """Whose clock runs or stands paused."""
    return agenda_of(meeting).filter(clock__in=[ClockState.RUNNING, ClockState.PAUSED]).first()


def remarks_at(meeting: Meeting) -> QuerySet[Remark]:
    """Everything asked and said at a meeting, in the order in which it was written down."""
    remarks = Remark.objects.filter(agenda_item__meeting=meeting).order_by("pk")
    return remarks.select_related("agenda_item__assessment__mandate__deputy", "by__user")


def typists_of(meeting: Meeting) -> str:
    """Who typed remarks on the day of a meeting that was led here. They are its minute-takers until one is named."""
    was_led = Exists(meeting.steps_done.filter(undone_at=None))
    typed = remarks_at(meeting).filter(was_led, at__date=timezone.localdate(meeting.starts_at))
    return "、".join(dict.fromkeys(typed.values_list("by__user__name", flat=True)))


def details_as_in_minutes(meeting: Meeting) -> list[tuple[str, str]]:
    """`labelled_details`, with the minute-taker whom the minutes of a meeting that has ended name."""
    if meeting.minute_taker or meeting.state != MeetingState.CLOSED:
        return meeting.labelled_details
    shown = copy(meeting)
    shown.minute_taker = typists_of(meeting)
    return shown.labelled_details


def host_words(congress_id: int) -> dict[str, str]:
    """The sentences that an office words itself, by kind of step."""
    return dict(HostWords.objects.filter(congress_id=congress_id).values_list("step", "text"))


@once_per_page
def poll_of(meeting: Meeting) -> Poll | None:
    """The vote of the present round; None before it is called."""
    return Poll.objects.filter(code=meeting.poll_code).first() if meeting.poll_code else None


def vote_prepared(meeting: Meeting) -> bool:
    """Whether a round stands that fixes the agenda; a void one does not."""
    return bool(meeting.poll_code) and not Poll.objects.filter(code=meeting.poll_code, state=State.VOID).exists()


def slips_printed(meeting: Meeting) -> bool:
    """Whether the list of those who vote is fixed: slips carry it into the hall."""
    poll = poll_of(meeting)
    return poll is not None and poll.state not in {State.PREPARED, State.VOID}


def cast_and_issued(poll: Poll | None) -> tuple[int, int]:
    """已投 and 发出 at this moment: pieces of paper, never a grade. In practice those of the trial."""
    if poll is None:
        return 0, 0
    return slips_cast(poll, trial=poll.state == State.TRIAL), poll.roll.filter(drawn=True).count()


def early_discrepancies_of(meeting: Meeting) -> list[str]:
    """What would make the open vote void, in sentences, while it can still be corrected.

    Remaining slips are not among them: checks.py makes them a condition of the count.
    """
    poll = poll_of(meeting)
    if poll is None or meeting.practice:
        return []
    found = early_discrepancies(poll)
    return describe((item for item in found if item.rule != UNACCOUNTED), early=True)
