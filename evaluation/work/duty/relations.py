"""Permission relations for activities and records. Each returns a Q matching the rows related to a member."""

from django.db.models import Exists, OuterRef, Q, Subquery

from evaluation.base.core.transitions import NOBODY, Relation, through
from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.relations import staff, while_in_office
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Decision
from evaluation.work.duty.states import RecordState

planner = staff(Role.ORGANISER, Role.GROUP_LEADER, congress="pk")


def holder(by: Membership) -> Q:
    """Match activities the member manages: all for the office, their group's own for a leader."""
    if by.role == Role.GROUP_LEADER:
        return Q(group=by.group_id or 0)
    return staff(Role.ORGANISER)(by)


def deputy_of_congress(by: Membership) -> Q:
    """Match the activities of a deputy's congress, while the deputy has a mandate to attend with."""
    return Q(congress=by.congress_id) & while_in_office(by) if by.role == Role.DEPUTY else NOBODY


def of_activity(relation: Relation) -> Relation:
    """Apply an activity relation to rows with an `activity` foreign key."""
    return lambda by: through("activity", relation(by))


def own(by: Membership) -> Q:
    """Match the member's own rows, in the deputy role only."""
    return Q(mandate__deputy=by.deputy_id) if by.role == Role.DEPUTY and by.deputy_id else NOBODY


def oneself(by: Membership) -> Q:
    """Match rows about the same person, across all their roles and accounts."""
    return Q(mandate__deputy__in=deputies_behind(by.user))


def adder(by: Membership) -> Q:
    """Match mandates the member can add records to: a deputy's own, or any for the office."""
    if by.role == Role.DEPUTY and by.deputy_id:
        return Q(deputy=by.deputy_id)
    return staff(Role.ORGANISER, congress="deputy__congress")(by)


def checker(by: Membership) -> Q:
    """Match records the member can give the first check: a leader's group's, or any for the office."""
    if by.role == Role.GROUP_LEADER:
        return Q(mandate__group=by.group_id or 0)
    return rechecker(by)


rechecker = staff(Role.ORGANISER, congress="mandate__deputy__congress")


def decided_before(by: Membership) -> Q:
    """Match records this user has already decided, unless the office has no one else to review them."""
    others = Membership.objects.filter(congress=by.congress_id, role=Role.ORGANISER, ended_at=None)
    if not others.exclude(user=by.user_id).exists():
        return NOBODY
    decided = Decision.objects.filter(by__user=by.user_id).exclude(state_after=RecordState.DISPUTED)
    return Q(pk__in=decided.values("record"))


def _latest_decision(**lookups: object) -> Q:
    """Match records whose latest decision is like this, unless their source has withdrawn them since."""
    latest = Decision.objects.filter(record=OuterRef(OuterRef("pk"))).order_by("-pk").values("pk")[:1]
    decision = Decision.objects.filter(pk=Subquery(latest), **lookups)
    stands = Q(Exists(decision)) & ~Q(state=RecordState.WITHDRAWN)
    return stands | Q(Exists(decision.filter(state_after=RecordState.WITHDRAWN)))


def decision_taker(by: Membership) -> Q:
    """Whoever made the latest decision, and the office for any but a deputy's own word or one about oneself."""
    if by.role == Role.ORGANISER:
        return rechecker(by) & ~oneself(by) & _latest_decision(by__role__in=[Role.ORGANISER, Role.GROUP_LEADER])
    if by.role == Role.GROUP_LEADER:
        return checker(by) & _latest_decision(by=by.pk)
    return own(by) & _latest_decision(by=by.pk) if by.role == Role.DEPUTY else NOBODY
