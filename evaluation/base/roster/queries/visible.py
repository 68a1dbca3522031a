"""What a membership may see of the roster."""

from django.db.models import BooleanField, ExpressionWrapper, Q, QuerySet

from evaluation.base.roster.models import (
    Congress,
    Deputy,
    DeputyGroup,
    Mandate,
    Membership,
    StandingMember,
    User,
    VoterRep,
)
from evaluation.base.roster.queries.people import deputies_behind_within_query
from evaluation.base.roster.states import Role

# -- What a membership may see of the roster. Nobody holds an object that they may not touch.
#
# The office and the presidium see their whole congress, a leader and a collector their group, a deputy himself, a
# teller nobody. A superior congress sees of its subordinates that they exist; their progress and published results
# are the business of the stages that have them (`congresses_visible_to` says whose).


SEES_WHOLE_CONGRESS = frozenset({Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM})
GROUP = frozenset({Role.GROUP_LEADER, Role.COLLECTOR})
# roles that see the progress of subordinate congresses
OVERSIGHT = frozenset({Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM})
LEVELS_BELOW = 3  # province → city → county → town


def congresses_visible_to(by: Membership) -> QuerySet[Congress]:
    """The user's congress. Office and presidium also see subordinates (progress and published results only)."""
    if by.ended_at is None and by.role in OVERSIGHT:
        return with_subordinates(by.congress_id)
    return Congress.objects.filter(pk=by.congress_id)


def with_subordinates(congress_id: int) -> QuerySet[Congress]:
    seen = Q(pk=congress_id)
    for depth in range(1, LEVELS_BELOW + 1):
        seen |= Q(**{"__".join(["parent"] * depth): congress_id})
    return Congress.objects.filter(seen, withdrawn_at=None)


def deputies_visible_to(by: Membership) -> QuerySet[Deputy]:
    here = Deputy.objects.filter(congress_id=by.congress_id)
    if by.ended_at is None and by.role in SEES_WHOLE_CONGRESS:
        return here
    if by.ended_at is None and by.role in GROUP:
        return here.filter(pk__in=mandates_visible_to(by).values("deputy"))
    himself = by.ended_at is None and by.role == Role.DEPUTY and by.deputy_id
    return here.filter(pk=himself) if himself else here.none()


def reads_personal_data(by: Membership) -> bool:
    """Whether `by` gets more than name, post and mandate of the visible deputies: contact, party, reasons for leave."""
    return by.role in {*SEES_WHOLE_CONGRESS, Role.GROUP_LEADER, Role.DEPUTY}


def mandates_visible_to(by: Membership) -> QuerySet[Mandate]:
    return Mandate.objects.filter(of_visible_mandates(by, ""))


def of_visible_mandates(by: Membership, path: str = "mandate__") -> Q:
    """Filter by mandates visible to `by`. Uses a join, since a list of ten thousand IDs would be slow."""
    here = Q(**{f"{path}term__congress": by.congress_id})
    if by.ended_at is None and by.role in SEES_WHOLE_CONGRESS:
        return here
    if by.ended_at is None and by.role in GROUP and by.group_id is not None:
        return here & Q(**{f"{path}group": by.group_id})
    himself = by.ended_at is None and by.role == Role.DEPUTY and by.deputy_id
    return here & Q(**{f"{path}deputy": himself}) if himself else Q(pk__in=[])


def groups_visible_to(by: Membership) -> QuerySet[DeputyGroup]:
    here = DeputyGroup.objects.filter(congress_id=by.congress_id)
    if by.ended_at is None and by.role in SEES_WHOLE_CONGRESS:
        return here
    return here.filter(pk=by.group_id) if by.ended_at is None and by.group_id else here.none()


def voter_reps_visible_to(by: Membership, *, pool: bool = False) -> QuerySet[VoterRep]:
    """Those chosen to take part; with `pool`, everybody they were or can be chosen from."""
    here = VoterRep.objects.filter(congress_id=by.congress_id)
    if not pool:
        here = here.filter(is_active=True)
    if by.ended_at is None and by.role in SEES_WHOLE_CONGRESS:
        return here
    leads = by.ended_at is None and by.role == Role.GROUP_LEADER and by.group_id is not None
    return here.filter(group_id=by.group_id) if leads else here.none()


def standing_members_visible_to(by: Membership, *, pool: bool = False) -> QuerySet[StandingMember]:
    """Those on the committee's list; with `pool`, those who were taken off it too."""
    here = StandingMember.objects.filter(congress_id=by.congress_id)
    if not pool:
        here = here.filter(is_active=True)
    return here if by.ended_at is None and by.role in SEES_WHOLE_CONGRESS else here.none()


def users_visible_to(by: Membership) -> QuerySet[User]:
    """The people with a role in the congress, past ones too; for those who give roles and print cards."""
    if by.ended_at is not None or by.role not in (Role.ADMINISTRATOR, Role.ORGANISER, Role.SYSTEM):
        return User.objects.none()
    here = User.objects.filter(memberships__congress_id=by.congress_id).exclude(memberships__role=Role.SYSTEM)
    return here.distinct()


# -- Who reads the results that came in a file: the office's list of earlier reports, or a lower office's return.


def result_is_readable(reader: Membership) -> ExpressionWrapper[Q]:
    """Return whether a reader may see a result that came in a file, for `annotate` or `filter` on rows with a mandate.

    The office, the presidium and the group's leader may. A file does not say whether the deputy was told, so nobody
    reads their own.
    """
    readable = Q(mandate__deputy__congress=reader.congress_id)
    if reader.role == Role.GROUP_LEADER and reader.group_id:
        readable &= Q(mandate__group=reader.group_id)
    elif reader.role not in {Role.ORGANISER, Role.PRESIDIUM, Role.SYSTEM}:
        readable &= Q(pk=None)
    return ExpressionWrapper(
        readable & ~Q(mandate__deputy__in=deputies_behind_within_query(reader.user)), BooleanField()
    )
