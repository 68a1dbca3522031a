"""Remembers outside the database which accounts were erased, so that a restore on this computer erases them again."""

from django.db import transaction

from config.backups import notes
from evaluation.base.core.audit import log_event
from evaluation.base.roster.actions.accounts import ERASED, erase_identity
from evaluation.base.roster.models import Membership, User
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import ERASE_USER

NOTE = "erased-accounts"


def _mark_of(user: User) -> str:
    """Return what tells an account from one of another office with the same number. It names nobody."""
    return f"{user.pk} {user.date_joined.timestamp()}"


def remember_erased() -> None:
    erased = (user for user in User.objects.filter(username__startswith=ERASED) if _is_erased(user))
    notes.write(NOTE, "\n".join(sorted({*notes.read(NOTE).splitlines(), *map(_mark_of, erased)})))


def _is_erased(user: User) -> bool:
    return user.username == f"{ERASED}{user.pk}"


@transaction.atomic
def erase_again() -> None:
    """Erase the accounts that a restore has brought back. An only administrator stays, or nobody could sign in."""
    marks = set(notes.read(NOTE).splitlines())
    for user in User.objects.order_by("pk") if marks else ():
        if _mark_of(user) in marks and not _is_erased(user) and not _is_only_administrator(user):
            user.is_active = False
            erase_identity(user)
            if home := user.memberships.order_by("pk").first():
                log_event(system_membership(home.congress), ERASE_USER.name, user)


def _is_only_administrator(user: User) -> bool:
    administrators = Membership.objects.filter(role=Role.ADMINISTRATOR, ended_at=None, user__is_active=True)
    others = administrators.exclude(user=user).values("congress")
    return administrators.filter(user=user).exclude(congress__in=others).exists()
