"""A plan that was published too early becomes a draft again."""

from django.db.models import ProtectedError, Q

from evaluation.base.core.transitions import Logged, action
from evaluation.base.core.undoing.reversals import given_reason
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.remove_assessment import clear_assessment, entries_about
from evaluation.cycle.plan.errors import InUse
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import Participation
from evaluation.cycle.plan.transitions import UNPUBLISH

# later stages are reached by their relations only
WORKED_ON = (
    Q(letters__number__isnull=False, letters__withdrawn_because=""),
    Q(joined__isnull=False),
    Q(upward_report__isnull=False),
    Q(posters__isnull=False, posters__closed_at=None),
    Q(assessments__review_steps__isnull=False),
    Q(assessments__report__draft__gt=""),
    Q(assessments__participation__in=set(Participation) - {Participation.ACTIVE}),
)


@action(UNPUBLISH)
def unpublish_plan(*, plan: Plan, reason: str, by: Membership) -> Logged[Plan]:
    """Possible while nothing has been done under the plan. Raises ReasonMissing, InUse."""
    why, listed, this = given_reason(reason), list(plan.assessments.all()), Plan.objects.filter(pk=plan.pk)
    if any(this.filter(rows).exists() for rows in WORKED_ON) or any(any(entries_about(about)) for about in listed):
        raise InUse
    try:
        for about in listed:
            clear_assessment(about)
    except ProtectedError:
        raise InUse from None
    plan.assessments.update(reports_in=None)
    plan.steps.all().delete()
    plan.published_at = plan.published_by = None
    plan.frozen_digest, plan.left_off, plan.left_off_reason, plan.on_paper = "", "", "", {}
    plan.lock_version += 1
    plan.save()
    return Logged(plan, {"reason": why})
