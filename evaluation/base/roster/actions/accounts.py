"""Accounts of people who sign in."""

from django.utils.translation import gettext

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.passwords import give_initial_password
from evaluation.base.roster.actions.roles import grant_role
from evaluation.base.roster.errors import NameTaken
from evaluation.base.roster.models import Congress, Deputy, DeputyGroup, Membership, NameCorrection, User, VoterRep
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import CREATE_USER, ERASE_USER, RESET_PASSWORD, SET_USER_ACTIVE


@action(CREATE_USER)
def create_user(
    *, congress: Congress, username: str, name: str, by: Membership, phone: str = "", password: str | None = None
) -> Logged[User]:
    """Create an account. Without `password` the user can sign in only by personal link.

    A given password is an initial one: it must be changed at the first sign-in. Raises NameTaken.
    """
    if User.objects.filter(username=username).exists():
        raise NameTaken(username=username)
    user = User.objects.create_user(
        username=username, password=password, name=name, phone=phone, must_change_password=password is not None
    )
    return Logged(user, {}, user)  # without the name: it can be erased, and the log cannot


@atomic_action
def create_member(
    *,
    congress: Congress,
    username: str,
    name: str,
    role: Role,
    password: str | None,
    by: Membership,
    phone: str = "",
    group: DeputyGroup | None = None,
    deputy: Deputy | None = None,
) -> tuple[User, Membership]:
    """An account with its first role, both or neither. Raises what `create_user` and `grant_role` raise."""
    user = create_user(congress=congress, username=username, name=name, phone=phone, password=password, by=by)
    return user, grant_role(user=user, congress=congress, role=role, group=group, deputy=deputy, by=by)


@action(RESET_PASSWORD)
def reset_password(*, user: User, password: str, by: Membership) -> Logged[User]:
    """Give a person of the congress a new initial password."""
    give_initial_password(user, password)
    return Logged(user)


@action(SET_USER_ACTIVE)
def set_user_active(*, user: User, active: bool, by: Membership) -> Logged[User]:
    """Close or reopen an account; accounts are never deleted, their actions stay on record."""
    user.is_active = active
    user.save(update_fields=["is_active"])
    return Logged(user, {"active": active})


@action(ERASE_USER)
def erase_user(*, user: User, by: Membership) -> Logged[User]:
    """Anonymise a closed account. Its actions remain on record under its ID.

    A deputy's entry on the roster is part of the office's records and stays, too.
    """
    user.username, user.name, user.phone, user.email = f"erased-{user.pk}", gettext("Erased account"), "", ""
    user.set_unusable_password()
    user.former_passwords = []
    user.save()
    user.notices.all().delete()
    user.personal_links.all().delete()
    blank = {"name": user.name, "pinyin": "", "initials": "", "trade": "", "village": "", "sex": "", "birth_month": ""}
    NameCorrection.objects.filter(voter__memberships__user=user, deputy=None).delete()
    VoterRep.objects.filter(memberships__user=user, deputy=None).update(phone="", strokes="", is_active=False, **blank)
    return Logged(user)
