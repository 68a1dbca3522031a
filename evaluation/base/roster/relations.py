"""A user's relations to the roster. Each relation is a Q over the rows being checked."""

from django.db.models import Exists, OuterRef, Q, Subquery

from evaluation.base.core.transitions import NOBODY, Relation
from evaluation.base.roster.models import Mandate, Membership, User
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.states import GUARDED_ROLES, OFFICE_ROLES, Role


def staff(*roles: Role, congress: str = "congress") -> Relation:
    """Users with one of these roles in the row's congress, and the system, which runs scheduled actions.

    `congress`: where the row has it.
    """
    return lambda by: Q(**{congress: by.congress_id}) if by.role in {Role.SYSTEM, *roles} else NOBODY


def while_in_office(by: Membership) -> Q:
    """True of every row while the member has a running mandate."""
    return Q(Exists(Mandate.objects.filter(not_ended(), deputy=by.deputy_id)))


def office_or_leader(*, congress: str = "congress", group: str = "group") -> Relation:
    """The office, and the leader of the row's group."""
    office = staff(*OFFICE_ROLES, congress=congress)
    return lambda by: Q(**{group: by.group_id or 0}) if by.role == Role.GROUP_LEADER else office(by)


def administrator_of_user(by: Membership) -> Q:
    """Users who work only in this congress. Managing a shared account would give access to another congress."""
    if by.role not in {Role.ADMINISTRATOR, Role.SYSTEM}:
        return NOBODY
    here = Membership.objects.filter(congress=by.congress_id)
    elsewhere = Membership.objects.filter(ended_at=None).exclude(congress=by.congress_id)
    return Q(pk__in=here.values("user")) & ~Q(pk__in=elsewhere.values("user"))


def home_of_user(by: Membership) -> Q:
    """Users whose first membership is in this congress, so no other office can take over their account."""
    if by.role != Role.ADMINISTRATOR:
        return administrator_of_user(by)
    first = Membership.objects.filter(user=OuterRef("pk")).order_by("pk").values("congress")[:1]
    at_home = User.objects.annotate(home=Subquery(first)).filter(home=by.congress_id)
    return administrator_of_user(by) | Q(pk__in=at_home.values("pk"))


def roles_reserved_from(by: Membership) -> list[Role]:
    """The roles that `by` may neither grant nor end. Guarded roles need an administrator."""
    return [Role.SYSTEM] if by.role in {Role.SYSTEM, Role.ADMINISTRATOR} else [Role.SYSTEM, *GUARDED_ROLES]


def ender(by: Membership) -> Q:
    """The roles `by` may end."""
    may = by.role in {Role.SYSTEM, *OFFICE_ROLES}
    return Q(congress=by.congress_id) & ~Q(role__in=roles_reserved_from(by)) if may else NOBODY
