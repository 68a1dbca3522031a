"""Adding a vote to a meeting: that of a further hall or group of voters, or a run-off. Each is an ordinary meeting."""

from collections.abc import Sequence
from datetime import datetime

from django.utils import timezone

from documents.statements.run_offs import run_off_name
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting import steps
from evaluation.cycle.meeting.actions.attendees import invite_attendees
from evaluation.cycle.meeting.actions.practice import expected_again
from evaluation.cycle.meeting.actions.prepare import make_ready, missing_for
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.count.joint import group_counts, open_ties, run_offs_of
from evaluation.cycle.meeting.errors import NothingToAdd, ResultNotRead
from evaluation.cycle.meeting.models import DETAIL_NAMES, NUMBERED, AgendaItem, Attendee, Meeting
from evaluation.cycle.meeting.queries import attendance_of, open_step, poll_of, rated_on
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.meeting.run_sheet.checks import unmet
from evaluation.cycle.meeting.run_sheet.run_offs import WITHIN, awaits_announcement
from evaluation.cycle.meeting.states import MeetingState, VotingBy
from evaluation.cycle.meeting.transitions import ADD_VOTE
from voting.actions.enrol_officer import carry_officers
from voting.models import Poll

LONGEST_TITLE = 120
AT_THE_DESK = ("presence", "leave_reason", "signed_in_at", "late")
TAKEN_OVER = frozenset({steps.SIGN_IN, steps.QUORUM, steps.SCRUTINEERS})


@action(ADD_VOTE)
def add_vote(
    *,
    meeting: Meeting,
    by: Membership,
    group: str = "",
    voters: int = 0,
    voting_by: str = VotingBy.PAPER,
    within: bool = False,
) -> Logged[Meeting]:
    """The meeting of this group of the plan, with so many voters; without a group, the run-off for an open tie.

    within  a run-off takes over attendance and officers, if the meeting is still under way
    Raises NothingToAdd, ResultNotRead.
    """
    if meeting.adds_to_id:
        raise NothingToAdd
    added = _group(meeting, group, voters, voting_by, by) if group else _run_off(meeting, by)
    if not missing_for(added):
        added = make_ready(meeting=added, by=by)
        if within and not group and meeting.state == MeetingState.UNDER_WAY and (poll := poll_of(meeting)):
            _go_on(meeting, poll, added, by)
    return Logged(added, {"meeting": added.code})


def _group(first: Meeting, group: str, voters: int, voting_by: str, by: Membership) -> Meeting:
    lacking = [count.group.name for count in group_counts(first) if count.meeting is None]
    rated = list(rated_on(first))
    if group not in lacking or not rated:
        raise NothingToAdd
    added = _meeting(first, group, rated, voter_group=group, voting_by=voting_by, starts_at=first.starts_at)
    _expect(added, voters, by)
    return added


def _run_off(first: Meeting, by: Membership) -> Meeting:
    """The same people vote again, in the same way."""
    tie = next(iter(open_ties(first)), None)
    if tie is None:
        raise NothingToAdd
    if awaits_announcement(first):
        raise ResultNotRead
    tied = list(rated_on(first).filter(assessment__code__in=tie.codes))
    kept = {name: getattr(first, name) for name in ("voting_by", "voters_expected", *DETAIL_NAMES, "electorate")}
    name = run_off_name(len(run_offs_of(first)) + 1)
    added = _meeting(first, name, tied, run_off_seats=tie.seats, starts_at=_run_off_time(first), **kept)
    Attendee.objects.bulk_create(expected_again(person, added) for person in first.attendees.all())
    if not attendance_of(added).due:  # only its tally was entered
        added.voting_by = VotingBy.PAPER
        _expect(added, attendance_of(first).due, by)
    return added


def _run_off_time(first: Meeting) -> datetime:
    """Now, but never before the first vote. On paper and entered on a later day, it has that vote's time."""
    is_on_paper = first.voting_by == VotingBy.PAPER or tally_of(first) is not None
    is_earlier = timezone.localdate(first.starts_at) < timezone.localdate()
    is_entered_later = is_on_paper and is_earlier and first.state == MeetingState.CLOSED
    return first.starts_at if is_entered_later else max(first.starts_at, timezone.now())


def _go_on(first: Meeting, poll: Poll, added: Meeting, by: Membership) -> None:
    """What the hall has done once is not done again. It stops at a step that no longer holds, such as the quorum."""
    pairs = list(zip(first.attendees.all(), added.attendees.all(), strict=True))
    for person, again in pairs:
        for name in AT_THE_DESK:
            setattr(again, name, getattr(person, name))
    Attendee.objects.bulk_update([again for _person, again in pairs], AT_THE_DESK)
    refs = {person.ref: again.ref for person, again in pairs}
    carry_officers(poll=call_vote(meeting=added, by=by), by=organiser(by), earlier=poll, refs=refs)
    added.refresh_from_db()
    while (due := open_step(added)) and due.kind in TAKEN_OVER and not unmet(added, due):
        do_step(meeting=added, step=due.key, facts={WITHIN: first.code}, by=by)
    added.refresh_from_db()
    Meeting.objects.filter(pk=first.pk).update(wall_page=0)


def _meeting(first: Meeting, name: str, agenda: Sequence[AgendaItem], **facts: object) -> Meeting:
    ending = f"（{name}）"
    added = Meeting.objects.create(
        **{field: getattr(first, field) for field in ("plan", "group", "place", "hall_address")},
        title=first.title[: LONGEST_TITLE - len(ending)] + ending,
        adds_to=first,
        **facts,
    )
    AgendaItem.objects.bulk_create(
        AgendaItem(meeting=added, assessment=item.assessment, order=order) for order, item in enumerate(agenda, start=1)
    )
    return added


def _expect(added: Meeting, voters: int, by: Membership) -> None:
    """A vote by phone needs a line for each voter."""
    added.voters_expected = voters
    added.save(update_fields=["voters_expected", "voting_by"])
    if added.voting_by != VotingBy.PAPER:
        lines = [Invitee(f"{number}{NUMBERED}", votes=True) for number in range(1, voters + 1)]
        invite_attendees(meeting=added, people=lines, by=by)
