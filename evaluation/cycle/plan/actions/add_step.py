"""Taking a step that the plan's definition offers and does not demand."""

from django.db.models import Q, QuerySet

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.errors import NotItsTurn, StepInUse, StepNotOffered
from evaluation.cycle.plan.models import Plan, PlanStep
from evaluation.cycle.plan.states import PlanState, Stage
from evaluation.cycle.plan.transitions import ADD_STEP, DROP_STEP

AFTER_SEALING = (Stage.RECTIFICATION, Stage.REPORTING)  # whatever else there is changes what was sealed
WITH_THE_REVIEW = (Stage.ARCHIVE, Stage.REPORTING)  # a further rating has none of its own
# the plans in which a stage has left something on record; later stages are reached by their relations only
WORKED_ON: dict[str, tuple[Q, ...]] = {
    Stage.FEEDBACK: (
        Q(bundles__isnull=False),
        Q(assessments__result__objections__isnull=False),
        Q(letters__key__startswith="feedback_letter", letters__number__isnull=False, letters__withdrawn_because=""),
        Q(final_versions__kind="feedback_letter", final_versions__withdrawn_because=""),
    ),
    Stage.RECTIFICATION: (Q(assessments__items__isnull=False),),
    Stage.ARCHIVE: (Q(bundles__isnull=False),),
    Stage.REPORTING: (
        Q(upward_report__isnull=False),
        Q(letters__key="upward", letters__number__isnull=False, letters__withdrawn_because=""),
    ),
}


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


def is_worked_on(step: PlanStep) -> bool:
    return any(Plan.objects.filter(rows, pk=step.plan_id).exists() for rows in WORKED_ON.get(step.stage, ()))


@action(DROP_STEP)
def drop_step(*, plan: Plan, name: str, by: Membership) -> Logged[PlanStep]:
    """An optional step was taken by mistake: nobody is asked for it any more. Raises StepNotOffered, StepInUse."""
    step = PlanStep.objects.filter(plan=plan, name=name, is_optional=True).first()
    if step is None:
        raise StepNotOffered
    if not step.is_taken:
        return Logged(step, facts=None)
    if is_worked_on(step):
        raise StepInUse
    step.is_taken = False
    step.save(update_fields=["is_taken"])
    return Logged(step, {"step": name})
