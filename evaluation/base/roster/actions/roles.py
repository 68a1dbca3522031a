"""Who may do what: roles given and ended."""

from django.utils import timezone

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.lapsing import in_force
from evaluation.base.roster.errors import LastAdministrator, NotAllowed, RoleHeld, RoleIncomplete, RoleWithoutSeat
from evaluation.base.roster.models import Congress, Deputy, DeputyGroup, Membership, User, VoterRep
from evaluation.base.roster.relations import roles_reserved_from
from evaluation.base.roster.states import Role
from evaluation.base.roster.transitions import END_ROLE, GRANT_ROLE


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
