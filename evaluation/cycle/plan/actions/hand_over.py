from evaluation.base.core.audit import log_events
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.actions import end_role, grant_role
from evaluation.base.roster.models import Membership, User
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.plan.transitions import HAND_OVER


@action(HAND_OVER)
def hand_over(*, membership: Membership, successor: User, by: Membership) -> Logged[Membership]:
    """Give a colleague's role, with all that is to be done in it, to `successor`; the colleague's role ends.

    Deputies whom the successor may not review go to the office. Raises what giving and ending a role raise.
    """
    held = successor.memberships.filter(
        congress=membership.congress_id, role=membership.role, group=membership.group_id, ended_at=None
    )
    new = held.first() or _successors_role(membership, successor, by)
    plans = Plan.objects.filter(assessments__reviewer=membership, state__in=[PlanState.DRAFT, PlanState.RUNNING])
    for plan in plans.distinct().order_by("pk"):
        reviewing = Reviewing(plan)
        reviewed = list(plan.assessments.filter(reviewer=membership))
        for about in reviewed:
            about.reviewer = new if reviewing.fits(new, about) else None
        Assessment.objects.bulk_update(reviewed, ["reviewer"])
        log_events(by, "plan.name_reviewer", reviewed, before=membership.pk, after=new.pk)
    end_role(membership=membership, by=by)
    return Logged(new, {"before": membership.pk}, about=new)


def _successors_role(membership: Membership, successor: User, by: Membership) -> Membership:
    here = successor.memberships.filter(congress=membership.congress_id, ended_at=None)
    on_roster = here.exclude(deputy=None).select_related("deputy").first()
    return grant_role(
        congress=membership.congress,
        user=successor,
        role=Role(membership.role),
        group=membership.group,
        deputy=on_roster.deputy if on_roster else None,
        by=by,
    )
