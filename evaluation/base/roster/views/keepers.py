"""Who looks after the installation, in whichever role they are working: on a laptop one clerk has them all."""

from collections.abc import Iterable

from evaluation.base.roster.accounts.keepers import backup_keeper
from evaluation.base.roster.middleware import BY_LINK
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.transitions import CREATE_CONGRESS
from evaluation.base.roster.views.set_up import sits_at_this_computer


def backup_keeper_of(request: MemberRequest, among: Iterable[Membership] | None = None) -> Membership | None:
    """Nobody who came by a card."""
    if BY_LINK in request.session:
        return None
    roles = request.memberships if among is None else among
    return backup_keeper(roles, at_this_computer=sits_at_this_computer(request))


def administrator_of(request: MemberRequest) -> Membership | None:
    return next((by for by in (request.membership, *request.memberships) if CREATE_CONGRESS.role_may(by)), None)
