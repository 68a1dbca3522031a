"""The way back into an account for whoever can open the data folder. No page leads here."""

from django.db import transaction
from django.db.models import QuerySet

from evaluation.administration.account import second_factor
from evaluation.administration.account.limits import unlock
from evaluation.base.core.audit import log_event
from evaluation.base.roster.accounts.credentials import give_initial_password, initial_password
from evaluation.base.roster.models import Congress, Membership, User
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.states import Role


def administrators() -> QuerySet[Membership]:
    serving = Membership.objects.filter(role=Role.ADMINISTRATOR, ended_at=None, user__is_active=True)
    return serving.select_related("user", "congress").order_by("congress", "pk")


@transaction.atomic
def recover_account(user: User, *, removes_second_factor: bool = False) -> str:
    """Unlock the account, end its sign-ins and return its new initial password. Each of its congresses logs this."""
    password = initial_password()
    give_initial_password(user, password)
    unlock(user)
    user.sessions.all().delete()
    if removes_second_factor:
        second_factor.stop(user)
    for congress in Congress.objects.filter(pk__in=user.memberships.values("congress")):
        log_event(system_membership(congress), "account.recover", user, second_factor=removes_second_factor)
    return password
