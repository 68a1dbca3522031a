"""Who counts and watches the count, as papers name them."""

from collections.abc import Iterable

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.proceedings.spelling import officer_names
from evaluation.cycle.meeting.recorded import OFFICES
from evaluation.cycle.meeting.states import VotingBy
from voting.models import Poll
from voting.states import Role

USUAL = {Role.CHIEF: 1, Role.SCRUTINEER: 2, Role.TELLER: 2}  # places to sign before anybody is elected
SCRUTINY = (Role.SCRUTINEER, Role.CHIEF)


def officers_of(poll: Poll | None) -> dict[str, list[str]]:
    names: dict[str, list[str]] = {}
    meeting = Meeting.with_practice.filter(poll_code=poll.code).first() if poll else None
    for role, name in officer_names(meeting) if meeting else ():
        names.setdefault(role, []).append(name)
    return names


def signers(poll: Poll | None, roles: Iterable[Role] = (Role.TELLER, *SCRUTINY)) -> tuple[str, ...]:
    """A place to sign for each officer of the vote."""
    named = officers_of(poll)
    return tuple(OFFICES[role] for role in roles for _ in range(len(named.get(role, ())) if named else USUAL[role]))


def blank_signers(meeting: Meeting, poll: Poll | None) -> tuple[str, ...]:
    """On an empty sheet. A single meeting takes two scrutineers, and tellers only for paper."""
    if not meeting.plan.is_single_meeting or officers_of(poll):
        return signers(poll)
    tellers = 0 if meeting.voting_by == VotingBy.PHONE else USUAL[Role.TELLER]
    return tuple(OFFICES[role] for role in (*[Role.TELLER] * tellers, *SCRUTINY))
