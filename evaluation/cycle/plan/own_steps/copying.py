"""Gives a new plan the own steps of the plan that it is made from."""

from evaluation.base.cases.deadlines import months_after
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps.actions import StepTerms


def copy_own_steps(model: Plan, draft: Plan) -> None:
    """Replace the draft's own steps with those of `model`. Their dates move by the years between the two plans."""
    draft.own_steps.all().delete()
    for step in model.own_steps.all():
        due_on = step.due_on and months_after(step.due_on, 12 * (draft.year - model.year))
        columns = StepTerms.of(step).as_columns() | {"due_on": due_on}
        OwnStep.objects.create(plan=draft, number=step.number, source=step.source, **columns)
