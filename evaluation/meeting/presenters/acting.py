"""Who may act at a meeting and what each may do: officers of the vote, and accounts that lead or help."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.meeting.models import Meeting
from evaluation.meeting.transitions import DO_STEP, accounts_for
from evaluation.roster.states import Role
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
    watching = _("With a PIN: opens, ends, closes and certifies the vote, together with a second one")
    may = {
        Office.HOST: _("With a PIN: opens, ends, closes and voids the vote, together with a scrutineer"),
        Office.CHIEF: watching + _("; decides where two typed paper ballots differ; voids the vote"),
        Office.SCRUTINEER: watching,
        Office.TELLER: _("With a PIN: types in the paper ballots"),
    }
    for officer in poll.officers.all() if poll else ():
        yield Acting(officer.name, officer.get_role_display(), may[Office(officer.role)])


def _accounts(meeting: Meeting) -> Iterator[Acting]:
    may = {
        True: _("With their own account: leads the meeting, enrols, prints slips; opens and counts nothing"),
        False: _("With their own account: sign-in, slips, clock, minutes, steps; in the vote only once enrolled here"),
    }
    for account in accounts_for(DO_STEP, meeting):
        yield Acting(account.user.name, account.get_role_display(), may[account.role != Role.TELLER])
