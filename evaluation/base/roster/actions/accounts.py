"""Actions on accounts: their passwords, roles and sign-in cards."""

from datetime import datetime

from django.utils import timezone
from django.utils.translation import gettext

from evaluation.base.core.actions import atomic_action
from evaluation.base.core.audit import log_event
from evaluation.base.core.codes import public_code
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.credentials import digest_of, give_initial_password, new_secret
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.errors import (
    LastAdministrator,
    NameTaken,
    NotAllowed,
    RoleHeld,
    RoleIncomplete,
    RoleWithoutSeat,
)
from evaluation.base.roster.models import (
    Congress,
    Deputy,
    DeputyGroup,
    Membership,
    NameCorrection,
    PersonalLink,
    User,
    VoterRep,
)
from evaluation.base.roster.queries.people import NEVER_BY_LINK
from evaluation.base.roster.relations import roles_reserved_from
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import (
    CREATE_USER,
    END_ROLE,
    ERASE_USER,
    GRANT_ROLE,
    MAKE_LINK,
    RESET_PASSWORD,
    REVOKE_LINK,
    SET_USER_ACTIVE,
)

# -- Who may do what: roles given and ended.


@action(GRANT_ROLE)
def grant_role(
    *,
    congress: Congress,
    user: User,
    role: Role,
    by: Membership,
    group: DeputyGroup | None = None,
    deputy: Deputy | None = None,
    voter_rep: VoterRep | None = None,
) -> Logged[Membership]:
    """Give a user a role in a congress.

    A leader leads one group, a deputy stands on the roster; both of this congress. Raises NotAllowed (only the
    administrator makes administrators, organisers and auditors), RoleIncomplete, RoleHeld, RoleWithoutSeat.
    """
    if role in roles_reserved_from(by):
        raise NotAllowed(role=by.get_role_display())
    _complete(congress, role, group, deputy, voter_rep)
    held = Membership.objects.filter(user=user, congress=congress, role=role, group=group, deputy=deputy, ended_at=None)
    if held.exists():
        raise RoleHeld(name=user.name)
    membership = Membership.objects.create(
        user=user, congress=congress, role=role, group=group, deputy=deputy, voter_rep=voter_rep
    )
    if not in_force().filter(pk=membership.pk).exists():
        raise RoleWithoutSeat(name=user.name)
    return Logged(membership, {"role": role, "user": user.pk}, membership)


@action(END_ROLE)
def end_role(*, membership: Membership, by: Membership) -> Logged[Membership]:
    """End a role; what was done in it stays on record. Raises LastAdministrator."""
    others = Membership.objects.filter(
        congress_id=membership.congress_id, role=Role.ADMINISTRATOR, ended_at=None, user__is_active=True
    ).exclude(pk=membership.pk)
    if membership.role == Role.ADMINISTRATOR and not others.exists():
        raise LastAdministrator
    if membership.ended_at is not None:
        return Logged(membership, facts=None)
    membership.ended_at = timezone.now()
    membership.save(update_fields=["ended_at"])
    return Logged(membership, {"role": membership.role, "user": membership.user_id})


def _complete(
    congress: Congress, role: Role, group: DeputyGroup | None, deputy: Deputy | None, voter_rep: VoterRep | None
) -> None:
    missing = (role == Role.GROUP_LEADER and group is None) or (role == Role.DEPUTY and deputy is None)
    missing |= role == Role.DEPARTMENT  # given with the department: `add_departments`
    foreign = any(thing is not None and thing.congress_id != congress.pk for thing in (group, deputy, voter_rep))
    if missing or foreign:
        raise RoleIncomplete(role=Role(role).label)


# -- Accounts of people who sign in.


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


ERASED = "erased-"  # begins the username of an erased account


@action(ERASE_USER)
def erase_user(*, user: User, by: Membership) -> Logged[User]:
    """Anonymise a closed account. Its actions remain on record under its ID.

    A deputy's entry on the roster is part of the office's records and stays, too.
    """
    erase_identity(user)
    return Logged(user)


def erase_identity(user: User) -> None:
    """Erase what names an account's holder. A restore repeats this for accounts that were erased after its backup."""
    user.username, user.name, user.phone, user.email = f"{ERASED}{user.pk}", gettext("Erased account"), "", ""
    user.set_unusable_password()
    user.former_passwords = []
    user.save()
    user.notices.all().delete()
    user.personal_links.all().delete()
    blank = {"name": user.name, "pinyin": "", "initials": "", "trade": "", "village": "", "sex": "", "birth_month": ""}
    NameCorrection.objects.filter(voter__memberships__user=user, deputy=None).delete()
    VoterRep.objects.filter(memberships__user=user, deputy=None).update(phone="", strokes="", is_active=False, **blank)


REFUSED = 5  # number of previous passwords that cannot be reused


@atomic_action
def change_password(*, user: User, password: str, by: Membership) -> User:
    """Change one's own password. The caller has asked for the present one and checked the rules."""
    if by.user_id != user.pk:
        raise NotAllowed(role=by.get_role_display())
    user.former_passwords = [user.password, *user.former_passwords][:REFUSED]
    user.set_password(password)
    user.must_change_password = False
    user.password_changed_at = timezone.now()
    user.save(update_fields=["password", "former_passwords", "must_change_password", "password_changed_at"])
    log_event(by, "roster.change_password", user)
    return user


# -- Personal links: printed sign-in cards for people who would not remember a password.

HELPER = "helper-"  # begins the username of an account that was made for a card at a meeting


@action(MAKE_LINK)
def make_personal_link(
    *, congress: Congress, user: User, expires_at: datetime, by: Membership
) -> Logged[tuple[PersonalLink, str]]:
    """Make a link, valid until `expires_at`, and revoke those made before for the same person here.

    Returns the link and its secret, which is shown on the card and kept nowhere. Raises NotAllowed for somebody
    without a role here and for office accounts.
    """
    roles = set(Membership.objects.filter(user=user, ended_at=None).values_list("congress_id", "role"))
    here = {role for congress_id, role in roles if congress_id == congress.pk}
    if not here or any(role in NEVER_BY_LINK for _congress, role in roles):
        raise NotAllowed(role=by.get_role_display())
    PersonalLink.objects.filter(user=user, congress=congress, revoked_at=None).update(revoked_at=timezone.now())
    secret = new_secret()
    link = PersonalLink.objects.create(
        user=user, congress=congress, digest=digest_of(secret), made_by=by.user, expires_at=expires_at
    )
    return Logged((link, secret), {"user": user.pk}, link)


@atomic_action
def make_helper_card(
    *, congress: Congress, name: str, expires_at: datetime, by: Membership
) -> tuple[PersonalLink, str]:
    """Make a teller's card for whoever helps on another device, with an account that has no other role or password.

    Somebody of that name who has helped before keeps the account, and their earlier card ends.
    """
    helpers = User.objects.filter(username__startswith=HELPER, is_active=True, memberships__congress=congress)
    user = helpers.filter(name=name).first() or User.objects.create_user(f"{HELPER}{public_code().lower()}", name=name)
    if not user.memberships.filter(congress=congress, role=Role.TELLER, ended_at=None).exists():
        grant_role(congress=congress, user=user, role=Role.TELLER, by=by)
    return make_personal_link(congress=congress, user=user, expires_at=expires_at, by=by)


@action(REVOKE_LINK)
def revoke_personal_link(*, link: PersonalLink, by: Membership) -> Logged[PersonalLink]:
    """Revoke the link of a lost card. Idempotent."""
    if link.revoked_at is not None:
        return Logged(link, facts=None)
    link.revoked_at = timezone.now()
    link.save(update_fields=["revoked_at"])
    return Logged(link, {"user": link.user_id})


@atomic_action
def enter_by_link(*, link: PersonalLink, by: Membership) -> PersonalLink:
    """Log a sign-in by link. The link stays valid. Raises NotAllowed for another user's link."""
    if link.user_id != by.user_id or link.congress_id != by.congress_id:
        raise NotAllowed(role=by.get_role_display())
    log_event(by, "roster.enter_by_link", link)
    return link
