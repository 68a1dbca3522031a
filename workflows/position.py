"""Keeps a plan's viewflow process in line with the data. Each step tells from the data whether it is complete.

To move forward, the waiting steps that are complete are finished. To move back, the process is deleted and started
again, and it stops at the first incomplete step.
"""

from collections.abc import Collection, Iterable, Iterator

from django.db.models import prefetch_related_objects
from viewflow.workflow import PROCESS, STATUS, flow
from viewflow.workflow.models import Process, Task

from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Assessment, Plan, PlanStep, StepHold
from evaluation.cycle.plan.states import IN_FORCE, PlanState
from evaluation.cycle.plan.steps import EVERYBODY, has_other_steps, write_steps
from evaluation.cycle.plan.todos import plan_reminders
from evaluation.cycle.rectification.matters.todos import bears_on_matters, refresh_matters
from evaluation.cycle.result.own_steps.todos import bears_on_own_steps, refresh_own_steps
from workflows.definitions import flow_of, outlasting_steps, steps_in
from workflows.deployment import deploy_newcomers
from workflows.graph import nodes_before, runs_in_rounds
from workflows.nodes import FlowStep
from workflows.processes import cycle_of, forget_cycles, running_cycle
from workflows.scope import Scope, round_of, rounds

WAITING = (STATUS.NEW, STATUS.STARTED)


@todos.kept_current()
def follow(
    plan_id: int, by: Membership | None = None, groups: Collection[int | None] = (), *, check_newcomers: bool = True
) -> bool:
    """Move the plan's process forward or back to match the data, and write its to-dos. Return whether it moved.

    If `groups` is given, only the rounds of those groups are checked. Pass `check_newcomers` if deputies may have been
    added to the plan. The process is locked before the data is read, so if the last two reports are accepted at the
    same time, one transaction sees both.
    """
    if (process := cycle_of(Plan(pk=plan_id), lock=True)) is None:
        return False
    plan = process.seed = _with_side_work_refreshed(plan_id)
    if plan.state not in IN_FORCE:
        return _stop(plan, process)
    position = _Position(process, {EVERYBODY, *filter(None, groups)} if any(groups) else None)
    has_ended = plan.state == PlanState.FINISHED and process.finished
    if has_ended and _asks_after_its_end(plan):
        position.write_todos()
    if has_ended or position.is_in_automatic_step:
        return False
    prefetch_related_objects([plan], "steps")
    if check_newcomers and plan.state == PlanState.RUNNING and deploy_newcomers(plan):
        # opening the newcomers' reports may have moved the process, so read it again
        return follow(plan_id, by, groups, check_newcomers=False)
    if process.status == PROCESS.CANCELED or has_other_steps(plan) or position.must_move_back():
        start_anew(plan)
    elif position.advance(by):
        todos.refresh(Plan, [plan.pk])
    else:
        position.write_todos()
        return False
    return True


def _with_side_work_refreshed(plan_id: int) -> Plan:
    """Read the plan, and write the to-dos of own steps and public matters. They do not depend on the process."""
    plans = Plan.objects.annotate(bears_on_own_steps=bears_on_own_steps(), bears_on_matters=bears_on_matters())
    plan = plans.get(pk=plan_id)
    refresh_own_steps(plan)
    refresh_matters(plan)
    return plan


def _asks_after_its_end(plan: Plan) -> bool:
    return plan.state in IN_FORCE and bool(outlasting_steps(flow_of(plan)))


def _stop(plan: Plan, process: Process) -> bool:
    """Cancel the process of a plan that was cancelled or is a draft again. Return whether it was running."""
    runs = process.finished is None
    if runs:
        flow_of(plan).instance.cancel(process)
        todos.refresh(Assessment, plan.assessments.values_list("pk", flat=True))
        todos.refresh(Plan, [plan.pk])
    return runs


@todos.kept_current()
def start_anew(plan: Plan) -> None:
    """Replace the plan's process with a new one, which advances by itself to the first incomplete step."""
    cycle_of(plan, lock=True)
    plan = _with_side_work_refreshed(plan.pk)
    forget_cycles(plan)
    StepHold.objects.filter(step__plan=plan).delete()
    if has_changed := has_other_steps(plan):
        write_steps(plan)
    holds = StepHold.objects.bulk_create(  # each hold is released when the process reaches its step
        StepHold(step=step, round=number)
        for step in PlanStep.objects.filter(plan=plan, is_strict=True)
        for number in _rounds_of(flow_of(plan).instance.node(step.name), plan)
    )
    if holds or has_changed:
        todos.refresh(Assessment, plan.assessments.values_list("pk", flat=True))
    flow_of(plan).start.run(_process_seed=plan)
    todos.refresh(Plan, [plan.pk])


def _rounds_of(step: FlowStep, plan: Plan) -> list[int]:
    return rounds(plan) if runs_in_rounds(step) else [EVERYBODY]


def waiting(process: Process) -> list[Task]:
    """Return the tasks of the steps at which the process is waiting."""
    return list(_Position(process).tasks)


class _Position:
    """The steps at which a locked process is waiting. Only the `touched` rounds are checked; None means all."""

    def __init__(self, process: Process, touched: set[int] | None = None) -> None:
        self.process, self.plan, self.touched = process, process.seed, touched
        tasks = list(Task.objects.filter(process=process, status__in=WAITING).order_by("pk"))
        self.tasks = [task for task in tasks if isinstance(task.flow_task, FlowStep)]
        # An automatic step, such as opening reports, runs actions that call `follow` again. This flag detects that.
        self.is_in_automatic_step = any(isinstance(task.flow_task, flow.Function) for task in tasks)
        self._unfinished = {task.flow_task.name for task in tasks}
        self._scopes: dict[int, Scope] = {}

    def _is_touched(self, number: int) -> bool:
        return self.touched is None or number in self.touched

    def _scope(self, number: int) -> Scope:
        return self._scopes.setdefault(number, Scope(self.plan, number or None))

    def _is_open(self, step: FlowStep, number: int) -> bool:
        return step.is_in(self._scope(number)) and not step.is_over(self._scope(number))

    def _has_passed(self, step: FlowStep, number: int) -> bool:
        """Return whether this round has no waiting task at the step or before it."""
        return not any(
            task.flow_task.name in {step.name, *nodes_before(step)}
            and (round_of(task) == number or not (runs_in_rounds(step) and runs_in_rounds(task.flow_task)))
            for task in self.tasks
        )

    def must_move_back(self) -> bool:
        """Return whether the process must move back, because a round is gone or a passed step is incomplete again.

        That happens when an action is undone or a deputy is added.
        """
        present = rounds(self.plan)
        touched = list(filter(self._is_touched, present))
        return any(runs_in_rounds(task.flow_task) and round_of(task) not in present for task in self.tasks) or any(
            self._has_passed(step, number) and self._is_open(step, number)
            for step in steps_in(self.process.flow_class)
            for number in (touched if runs_in_rounds(step) else [EVERYBODY])
        )

    def advance(self, by: Membership | None) -> bool:
        """Finish the waiting steps that are complete, and any complete ones after them.

        Return whether there were any.
        """
        asked = [task for task in self.tasks if self._is_touched(round_of(task))]
        over = [task for task in asked if not self._is_open(task.flow_task, round_of(task))]
        for task in over:
            with task.activation() as activation:
                activation.advance(by.user_id if by else None)
        return bool(over)

    def todos(self) -> Iterator[Todo]:
        """Yield the to-dos of the waiting steps, of those that may be done `beside` them, and of outlasting ones."""
        names, year = {task.flow_task.name for task in self.tasks}, self._scope(EVERYBODY)
        for task in self.tasks:
            if self._is_touched(round_of(task)) and not task.flow_task.is_recorded:
                yield from task.flow_task.todos(self._scope(round_of(task)))
        for step in steps_in(self.process.flow_class):
            all_have_come = step.is_recorded and step.name in names and not names & nodes_before(step)
            if all_have_come or (names and names <= step.beside and self._is_open(step, EVERYBODY)):
                yield from step.todos(year)
        for step in outlasting_steps(self.process.flow_class):
            has_its_turn = self._unfinished & nodes_before(step) <= step.beside
            if has_its_turn and step.stage not in self.plan.on_paper and step.is_in(year):
                yield from step.todos(year)

    def write_todos(self) -> None:
        stored = Todo.objects.filter(subject_type="plan.plan", subject_id=self.plan.pk).order_by()
        todos.store(self.todos(), (todo for todo in stored if self._is_touched(FlowStep.round_asked(todo))))


def _of_plans(plans: Iterable[Plan]) -> Iterator[Todo]:
    for plan in plans:
        process = cycle_of(plan, lock=True) if _asks_after_its_end(plan) else running_cycle(plan, lock=True)
        if process:
            prefetch_related_objects([process.seed], "schedule")
            yield from _Position(process).todos()


# Actions lock the plan before the process. Locking the plan here, after the process, could deadlock.
todos.derive(Plan, todos.Subject(Plan.objects.all, _of_plans, lock=False, reminders=plan_reminders))
