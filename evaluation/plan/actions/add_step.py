"""Taking a step that the plan's definition offers and does not demand."""

from django.db.models import QuerySet

from evaluation.core.transitions import Logged, action
from evaluation.plan.errors import NotItsTurn, StepNotOffered
from evaluation.plan.models import Plan, PlanStep
from evaluation.plan.states import PlanState, Stage
from evaluation.plan.transitions import ADD_STEP
from evaluation.roster.models import Membership

AFTER_SEALING = (Stage.RECTIFICATION, Stage.REPORTING)  # whatever else there is changes what was sealed
WITH_THE_REVIEW = (Stage.ARCHIVE, Stage.REPORTING)  # a further rating has none of its own


def offered_steps(plan: Plan) -> QuerySet[PlanStep]:
    """The optional steps that are still to be had, now or when their turn has come."""
    steps = PlanStep.objects.filter(plan=plan, is_taken=False)
    if plan.rates_again:
        steps = steps.exclude(stage__in=WITH_THE_REVIEW)
    return steps if plan.state == PlanState.RUNNING else steps.filter(stage__in=AFTER_SEALING)


@action(ADD_STEP)
def add_step(*, plan: Plan, name: str, by: Membership) -> Logged[PlanStep]:
    """From now on the plan has this step, with its to-dos, pages and papers. Asked again it changes nothing.

    Raises StepNotOffered, NotItsTurn.
    """
    if taken := PlanStep.objects.filter(plan=plan, name=name, is_optional=True, is_taken=True).first():
        return Logged(taken, facts=None)
    step = offered_steps(plan).filter(name=name).first()
    if step is None:
        raise StepNotOffered
    if step.holds.exists():
        raise NotItsTurn
    step.is_taken = True
    step.save(update_fields=["is_taken"])
    return Logged(step, {"step": name})
