"""Adding a vote to a meeting: that of a further hall or group of voters, or a run-off. Each is an ordinary meeting."""

from collections.abc import Sequence

from django.utils import timezone

from evaluation.core.transitions import Logged, action
from evaluation.meeting.actions.attendees import invite_attendees
from evaluation.meeting.actions.practice import expected_again
from evaluation.meeting.actions.prepare import make_ready, missing_for
from evaluation.meeting.errors import NothingToAdd
from evaluation.meeting.invitees import Invitee
from evaluation.meeting.joint_count import group_counts, open_ties
from evaluation.meeting.models import NUMBERED, AgendaItem, Attendee, Meeting
from evaluation.meeting.queries import attendance_of, rated_on
from evaluation.meeting.states import VotingBy
from evaluation.meeting.transitions import ADD_VOTE
from evaluation.roster.models import Membership

LONGEST_TITLE = 120


@action(ADD_VOTE)
def add_vote(
    *, meeting: Meeting, by: Membership, group: str = "", voters: int = 0, voting_by: str = VotingBy.PAPER
) -> Logged[Meeting]:
    """The meeting of this group of the plan, with so many voters; without a group, the run-off for an open tie.

    Raises NothingToAdd.
    """
    if meeting.adds_to_id:
        raise NothingToAdd
    added = _group(meeting, group, voters, voting_by, by) if group else _run_off(meeting, by)
    if not missing_for(added):
        added = make_ready(meeting=added, by=by)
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
    tied = list(rated_on(first).filter(assessment__code__in=tie.codes))
    kept = {name: getattr(first, name) for name in ("voting_by", "voters_expected", "host_name", "electorate")}
    added = _meeting(first, "再次投票", tied, run_off_seats=tie.seats, starts_at=timezone.now(), **kept)
    Attendee.objects.bulk_create(expected_again(person, added) for person in first.attendees.all())
    if not attendance_of(added).due:  # only its tally was entered
        added.voting_by = VotingBy.PAPER
        _expect(added, attendance_of(first).due, by)
    return added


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
