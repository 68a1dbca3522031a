"""Derives the office's to-do for each own step. It is one for the whole step, and so names nobody.

No step of a flow waits for it, and only the office sees it. That is why its period is not the plan's.
"""

from collections.abc import Iterator, Sequence

from django.db.models import Exists, OuterRef, Q, QuerySet
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Reminders, Subject, TodoKind, Who
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps.declaring import order_of, own_steps_of
from evaluation.cycle.plan.stages import known_stages
from evaluation.cycle.plan.states import IN_FORCE, SEALED, Concerns, Stage
from evaluation.cycle.plan.steps import done_on
from evaluation.cycle.plan.todos import period_of, plan_reminders
from evaluation.cycle.result.own_steps.parts import open_parts
from evaluation.cycle.result.own_steps.transitions import RECORD_STEP

RECORD = TodoKind("own_step.record", _("Record a step of the plan"), "own_step", (RECORD_STEP.name,))
_PERIOD = "steps of "


def bears_on_own_steps() -> Exists:
    """Return an annotation for plans: whether the plan, or the year that it is part of, has own steps."""
    return Exists(OwnStep.objects.filter(Q(plan=OuterRef("pk")) | Q(plan=OuterRef("part_of"))))


def refresh_own_steps(plan: Plan) -> None:
    """Refresh the to-dos of those own steps. The plan may have that annotation, under the function's name."""
    if getattr(plan, "bears_on_own_steps", True):
        steps = OwnStep.objects.filter(plan__in=[plan.pk, plan.part_of_id or plan.pk])
        todos.refresh(OwnStep, steps.values_list("pk", flat=True))


def _read(steps: QuerySet[OwnStep]) -> QuerySet[OwnStep]:
    return steps.filter(plan__state__in=IN_FORCE).select_related("plan")


def _rule(steps: Sequence[OwnStep]) -> Iterator[Todo]:
    """Ask for a step with open parts once its turn has come, or one of them has a last day."""
    for step in steps:
        parts = open_parts(step)
        due_on = min((part.due_on for part in parts if part.due_on), default=None)
        if parts and (due_on or _has_its_turn(step)):
            period = _PERIOD + period_of(step.plan)
            yield RECORD.ask(Who(Role.ORGANISER), step, congress_id=step.plan.congress_id, period=period, due_on=due_on)


def _has_its_turn(step: OwnStep) -> bool:
    """Return whether work is on record in this step, in the plan's stage before it, or in any later stage."""
    plan = step.plan
    if plan.state in SEALED or step.concerns == Concerns.POOR or step.records.exists():
        return True
    days = (
        plan.steps.filter(is_taken=True, is_listed=True).annotate(day=done_on(plan.process)).values_list("stage", "day")
    )
    listed = dict(days)
    worked_on = {Stage.DEPLOYMENT, *plan.on_paper, *(stage for stage, day in days if day)}
    order = order_of(plan, own_steps_of(plan))
    earlier = [key for key in order[: order.index(step.key)] if key in listed]
    stages = list(known_stages(plan.process))
    return not earlier or not worked_on.isdisjoint(stages[stages.index(earlier[-1]) :])


def _label(code: str, name: str, year: int) -> tuple[str, str]:
    return code, gettext("%(name)s (%(year)s)") % {"name": name, "year": year}


def _reminders(period: str) -> Reminders:
    return plan_reminders(period.removeprefix(_PERIOD))


# They are refreshed while the plan or its process is locked. Locking a step after the process could deadlock.
todos.derive(
    OwnStep,
    Subject(
        OwnStep.objects.all,
        _rule,
        _read,
        lock=False,
        shown=("code", "name", "plan__year"),
        label=_label,
        reminders=_reminders,
    ),
)
