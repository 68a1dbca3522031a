"""After any action a plan's process and to-dos are those that a fresh start would make."""

from django.db import transaction
from django.db.models import Model

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.cycle.plan.models import Assessment, Plan, StepHold
from evaluation.cycle.plan.states import IN_FORCE, PlanState
from evaluation.cycle.plan.steps import write_steps
from workflows.position import start_anew, waiting
from workflows.processes import running_cycle
from workflows.scope import round_of

WAYS_UP = ("plan", "assessment", "meeting", "result", "report", "item")


def plans_of(row):
    """The plan to which a row belongs, and those that wait for it."""
    if isinstance(row, Plan):
        return list(filter(None, (row.pk, row.part_of_id, row.copied_from_id)))
    above = (getattr(row, name, None) for name in WAYS_UP)
    return next((plans_of(one) for one in above if isinstance(one, Model)), [])


def position(plan_id):
    plan = Plan.objects.get(pk=plan_id)
    process = running_cycle(plan)
    asked = Todo.objects.filter(period=f"plan:{plan_id}", subject_type__in=["plan.plan", "plan.assessment"])
    return {
        "state": plan.state,
        "waiting": sorted((task.flow_task.name, round_of(task)) for task in waiting(process)) if process else [],
        "held": sorted(StepHold.objects.filter(step__plan=plan, step__is_taken=True).values_list("step", "round")),
        "asked": set(asked.values_list("key", *todos.WRITTEN)),
    }


def restart(plans):
    """Also brings rows that a factory made into the state in which actions would have left them."""
    for plan in Plan.objects.filter(pk__in=plans, state__in=set(IN_FORCE) - {PlanState.FINISHED}):
        write_steps(plan)
        todos.refresh(Assessment, plan.assessments.values_list("pk", flat=True))
        start_anew(plan)


def assert_restart_changes_nothing(plans, what=""):
    if not (plans := list(Plan.objects.filter(pk__in=plans).values_list("pk", flat=True))):
        return
    kept = [position(plan) for plan in plans]
    with transaction.atomic():
        restart(plans)
        anew = [position(plan) for plan in plans]
        transaction.set_rollback(True)
    differences = [
        f"{name}: {one[name] ^ other[name] if name == 'asked' else (one[name], other[name])}"
        for one, other in zip(kept, anew, strict=True)
        for name in one
        if one[name] != other[name]
    ]
    assert not differences, f"after {what} a restart changes {differences}"
