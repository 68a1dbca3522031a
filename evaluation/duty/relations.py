"""How a person stands to activities and records. Each relation is a Q over the rows that it is asked of."""

from django.db.models import Q

from evaluation.core.transitions import NOBODY, Relation, through
from evaluation.duty.models import Decision
from evaluation.duty.states import RecordState
from evaluation.roster.models import Membership
from evaluation.roster.queries import deputies_behind
from evaluation.roster.relations import staff
from evaluation.roster.states import Role

planner = staff(Role.ORGANISER, Role.GROUP_LEADER, congress="pk")


def holder(by: Membership) -> Q:
    """Who holds an activity: the office, or the leader of the group whose own it is."""
    if by.role == Role.GROUP_LEADER:
        return Q(group=by.group_id or 0)
    return staff(Role.ORGANISER)(by)


def of_activity(relation: Relation) -> Relation:
    """The same relation to what belongs to an activity."""
    return lambda by: through("activity", relation(by))


def own(by: Membership) -> Q:
    """What is the deputy's own, in that role."""
    return Q(mandate__deputy=by.deputy_id) if by.role == Role.DEPUTY and by.deputy_id else NOBODY


def oneself(by: Membership) -> Q:
    """The same human being, in whatever role and through whatever account."""
    return Q(mandate__deputy__in=deputies_behind(by.user))


def adder(by: Membership) -> Q:
    """Who may put something on a deputy's record: the deputy, and the office for everybody."""
    if by.role == Role.DEPUTY and by.deputy_id:
        return Q(deputy=by.deputy_id)
    return staff(Role.ORGANISER, congress="deputy__congress")(by)


def checker(by: Membership) -> Q:
    """Who checks first what a deputy added: the leader of the group, or the office."""
    if by.role == Role.GROUP_LEADER:
        return Q(mandate__group=by.group_id or 0)
    return rechecker(by)


rechecker = staff(Role.ORGANISER, congress="mandate__deputy__congress")


def decided_before(by: Membership) -> Q:
    """What this person has decided about once, if the office has anybody else who can look at it again."""
    others = Membership.objects.filter(congress=by.congress_id, role=Role.ORGANISER, ended_at=None)
    if not others.exclude(user=by.user_id).exists():
        return NOBODY
    decided = Decision.objects.filter(by__user=by.user_id).exclude(state_after=RecordState.DISPUTED)
    return Q(pk__in=decided.values("record"))
