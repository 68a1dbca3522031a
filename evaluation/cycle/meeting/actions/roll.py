"""What the vote is told of its roll: who is here, and who has drawn a ballot; never which, nor whether on paper."""

from collections.abc import Collection

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.errors import VoteNotCalled
from evaluation.cycle.meeting.models import Attendee, Meeting
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.transitions import HAND_OUT_SLIPS, TAKE_BACK_SLIP
from voting.actions.update_roll import hand_out_ballots, update_roll
from voting.models import Poll
from voting.specs import Actor
from voting.states import BEFORE_CLOSING, Attendance, Role


def organiser(by: Membership) -> Actor:
    """The acting membership as the vote knows it."""
    return Actor(name=by.user.name or by.user.username, role=Role.ORGANISER, ref=f"membership:{by.pk}")


def has_drawn(meeting: Meeting) -> bool:
    """Whether anybody has drawn a ballot yet."""
    poll = poll_of(meeting)
    return poll is not None and poll.roll.filter(drawn=True).exists()


def mark_attendance(attendee: Attendee, attendance: Attendance, *, by: Membership) -> None:
    poll = poll_of(attendee.meeting)
    if poll is None or poll.state not in BEFORE_CLOSING:
        return  # the roll was closed with the box: who comes later attends and does not vote
    entry = poll.roll.filter(ref=attendee.ref).first()
    if entry is not None:  # a guest invited after printing is on the meeting's list only
        update_roll(poll=poll, by=organiser(by), entry_id=entry.pk, attendance=attendance)


@action(HAND_OUT_SLIPS)
def hand_out_slips(*, meeting: Meeting, by: Membership, people: Collection[Attendee] | None = None) -> Logged[int]:
    """Record that these people have drawn a ballot; None: everybody present who has none yet.

    Returns how many. Raises VoteNotCalled, and what the vote refuses.
    """
    poll = _called(meeting)
    waiting = poll.roll.filter(may_vote=True, attendance=Attendance.PRESENT, drawn=False)
    if people is not None:
        waiting = poll.roll.filter(ref__in=[person.ref for person in people])
    entries = list(waiting.values_list("pk", flat=True))
    count = hand_out_ballots(poll=poll, by=organiser(by), entry_ids=entries) if entries else 0
    return Logged(count, {"people": count})


@action(TAKE_BACK_SLIP)
def take_back_slip(*, attendee: Attendee, by: Membership) -> Logged[None]:
    """Correct a mistake at the desk: this person has drawn nothing after all."""
    poll = _called(attendee.meeting)
    entry = poll.roll.get(ref=attendee.ref)
    update_roll(poll=poll, by=organiser(by), entry_id=entry.pk, drawn=False)
    return Logged(None)


def _called(meeting: Meeting) -> Poll:
    poll = poll_of(meeting)
    if poll is None:
        raise VoteNotCalled
    return poll
