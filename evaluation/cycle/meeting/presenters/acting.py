"""Who may act at a meeting and what each may do: officers of the vote, and accounts that lead or help."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.transitions import DO_STEP, accounts_for
from voting.models import Poll
from voting.states import Role as Office


@dataclass(frozen=True, slots=True)
class Acting:
    """One person: in which office or role, and what that allows."""

    name: str
    office: str
    may: str


def acting_at(meeting: Meeting, poll: Poll | None) -> list[Acting]:
    """First whom the hall agreed to, then the accounts."""
    return [*_officers(poll), *_accounts(meeting)]


def _officers(poll: Poll | None) -> Iterator[Acting]:
    watching = _("With a PIN and a second scrutineer: opens and ends voting, opens the box and certifies the count")
    may = {
        Office.HOST: _("With a PIN and a scrutineer: opens and ends voting, opens the box and can void the round"),
        Office.CHIEF: watching + _("; resolves differences between paper ballot entries; can void the round"),
        Office.SCRUTINEER: watching,
        Office.TELLER: _("With a PIN: enters paper ballots"),
    }
    for officer in poll.officers.all() if poll else ():
        yield Acting(officer.name, officer.get_role_display(), may[Office(officer.role)])


def _accounts(meeting: Meeting) -> Iterator[Acting]:
    may = {
        True: _(
            "With their own account: runs the meeting, enrols people and prints slips; cannot open the box or count"
        ),
        False: _(
            "With their own account: check-in, slips, timer, minutes and steps; must be enrolled here to scrutinise "
            "or count"
        ),
    }
    for account in accounts_for(DO_STEP, meeting):
        yield Acting(account.user.name, account.get_role_display(), may[account.role != Role.TELLER])
