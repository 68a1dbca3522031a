"""Who told the deputies their results, as far as the record shows it."""

from django.db.models import Exists, OuterRef, Q

from evaluation.base.core.recording import recordings_of
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.office import staff_office_of
from evaluation.base.roster.states import GroupRole, Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parties import GROUP_LEADER, conflict_reach, leader_is_barred
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.transitions import FEED_BACK


def who_told(plan: Plan, planned: str) -> str:
    """Return the party that the plan names, but a group's leader only where there is one who can have done it.

    What a leader without an account did, the office enters as its own.
    """
    told = Result.objects.filter(assessment__plan=plan).exclude(notified_at=None)
    if GROUP_LEADER not in planned or not told.exists():
        return planned
    recorded = recordings_of(told).filter(action=FEED_BACK.name, member__role=Role.GROUP_LEADER)
    leaders = Mandate.objects.filter(
        group=OuterRef("assessment__group"), term=OuterRef("assessment__mandate__term"), group_role=GroupRole.LEADER
    )
    by_leader = Q(notified_by__role=Role.GROUP_LEADER) | Q(pk__in=recorded.values("target_id"))
    barred = plan.assessments.filter(leader_is_barred(conflict_reach(rules_of(plan)))).values("pk")
    by_leader |= Q(Exists(leaders), ~Q(assessment__in=barred), assessment__reviewer=None)
    of_leaders = told.filter(by_leader).count()
    parties = [GROUP_LEADER] * bool(of_leaders) + [staff_office_of(plan.congress)] * (of_leaders < told.count())
    return "、".join(parties)
