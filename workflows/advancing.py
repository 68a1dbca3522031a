"""After each action: the to-dos of its subject are written anew, and the plan's process goes on where it may.

All in the action's own transaction. An action knows neither to-dos nor processes; `core.audit` tells of it here.
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from django.db.models import Model, prefetch_related_objects
from viewflow.workflow import STATUS
from viewflow.workflow.models import Process, Task

from evaluation.core import todos
from evaluation.core.models import Todo
from evaluation.core.todos import Subject
from evaluation.figures.returns.heard_below import settle_returned
from evaluation.meeting.hooks.earlier_stages import has_met
from evaluation.meeting.models import Meeting
from evaluation.plan.actions.join_year import release_unheard, settle_heard
from evaluation.plan.models import Assessment, Plan, PlanStep, StepHold
from evaluation.plan.states import PlanState, Stage
from evaluation.plan.steps import EVERYBODY, steps_of, write_steps
from evaluation.plan.todos import plan_reminders
from evaluation.result.models import Objection
from evaluation.roster.models import Congress, Membership
from evaluation.roster.queries import system_membership
from workflows import deployment
from workflows.definitions import actions_that_advance, flow_of, steps_in
from workflows.graph import nodes_before, runs_in_rounds
from workflows.nodes import Step
from workflows.processes import running_cycle
from workflows.scope import Scope, round_of, rounds, scope_of

Rounds = dict[int, int | None]  # assessment → its group
WAITING = (STATUS.NEW, STATUS.STARTED)
# actions after which more than their own subject has other to-dos
AMENDING = frozenset({"plan.amend_plan", "plan.revise_meeting_plan"})
OPTIONAL = frozenset({"plan.add_step", "plan.drop_step"})
WHOLE_PLAN = AMENDING | OPTIONAL | {"plan.cancel_plan", "plan.record_paper_stages", "archive.seal_bundle"}
# actions that take a plan or a meeting back, or bring it back
TAKING_BACK = frozenset({
    "plan.restore_plan", "meeting.delete_meeting", "meeting.withdraw_meeting", "meeting.restore_meeting",
    "meeting.resume_meeting", "result.withdraw_tally", "result.withdraw_void_count", "result.withdraw_announcement",
})  # fmt: skip
WHOLE_PLAN |= TAKING_BACK
WHOLE_MEETING = frozenset({"result.make_results", "result.announce_results"})
LIST = frozenset(
    f"plan.{name}"
    for name in ("defer_assessment", "withdraw_assessment", "replace_assessment", "rejoin_round", "name_reviewer")
)
# a tally that waits for a decision ends a meeting and makes no result. After `LIST` nobody may be left to wait for
WITHOUT_RESULT = frozenset({"result.record_tally", "result.decide_shortfalls"})
# actions after which the process may belong further on or further back
ANEW = OPTIONAL | frozenset(
    {
        "plan.add_assessment",
        "review.remove_step",
        "plan.record_paper_stages",
        "plan.remove_assessment",
        "result.correct_tally",
    }
)
ANEW |= TAKING_BACK | {"meeting.cancel_meeting", "result.withdraw_feedback", "archive.take_back_upward"}
ANEW_AFTER_SEALING = OPTIONAL | {"archive.take_back_upward"}
OF_A_FURTHER_RATING = frozenset(
    {*WHOLE_MEETING, *LIST, *ANEW, "plan.publish_plan", "plan.cancel_plan", "result.record_tally"}
    | {"result.feed_back", "result.take_back_feedback"}
)
# actions after which a lower office has returned other deputies of a plan's list
RETURNING = frozenset(
    {"plan.publish_plan"}
    | {f"figures.{name}" for name in ("store_return", "release_return", "withdraw_return", "confirm_deputies")}
)


def on_event(by: Membership, action: str, targets: Sequence[Model]) -> None:
    """Called after each event, with all that it is about."""
    for target in targets:
        model = target._meta.model  # noqa: SLF001 - `request.user` is a lazy object of another type
        if todos.has_todos(model) and not isinstance(target, Plan | Assessment):  # theirs follow below
            todos.refresh(model, [target.pk])
    for plan, subjects in _subjects(action, targets).items():
        if plan.state not in {PlanState.DRAFT, PlanState.SENT_DOWN}:
            _follow(plan, subjects, by, action, targets[0])
            if plan.rates_again and action in OF_A_FURTHER_RATING:
                _follow_review(plan, by, action)
            if plan.part_of_id:
                _follow_year(plan, action)
        elif action == "plan.unpublish_plan":
            _stop(plan)
    if action in RETURNING:
        _follow_returns(action, targets[0])


def _follow_returns(action: str, target: Model) -> None:
    """The year does not wait for deputies whom a lower office has heard."""
    congress = target.congress if isinstance(target, Plan) else target
    if not isinstance(congress, Congress):
        return
    receiver = congress.pk if action in {"plan.publish_plan", "figures.confirm_deputies"} else congress.parent_id
    for year, coming in settle_returned(receiver or 0).items():
        deployment.deploy_some(coming, system_membership(year.congress))
        todos.refresh(Assessment, year.assessments.values_list("pk", flat=True))
        start_anew(year)


def _follow_year(joined: Plan, action: str) -> None:
    """The year does not wait for deputies who have their result from a meeting that is joined to it."""
    year = Plan.objects.filter(pk=joined.part_of_id or 0, state=PlanState.RUNNING).first()
    is_settled = year and action == "result.make_results" and settle_heard(joined, year)
    if year and (release_unheard(year) or is_settled or action in {"plan.join_year", "plan.leave_year"}):
        todos.refresh(Assessment, year.assessments.values_list("pk", flat=True))
        start_anew(year)


def _stop(plan: Plan) -> None:
    if process := running_cycle(plan, lock=True):
        flow_of(plan).instance.cancel(process)
    todos.refresh(Assessment, plan.assessments.values_list("pk", flat=True))
    todos.refresh(Plan, [plan.pk])


def _follow_review(further: Plan, by: Membership, action: str) -> None:
    """The review waits for this single meeting, which rates some of its subjects again."""
    review = Plan.objects.get(pk=further.copied_from_id or 0)
    if review.state != PlanState.RUNNING:
        return
    todos.refresh(Assessment, review.assessments.values_list("pk", flat=True))
    if action in {"plan.publish_plan", "result.correct_tally", *TAKING_BACK}:  # it may have gone on to its archive
        start_anew(review)
    advance(review, by)
    todos.refresh(Plan, [review.pk])


def _follow(plan: Plan, subjects: Rounds, by: Membership, action: str, target: Model) -> None:
    definition = flow_of(plan)
    if action == "plan.publish_plan":
        _start(plan)
    if action in {"plan.rejoin_round", "plan.replace_assessment", "plan.add_assessment"}:
        subjects |= _come_in(action, target)
    has_other_steps = action in AMENDING and write_steps(plan)
    changed = todos.refresh(Assessment, subjects) if subjects else False
    if action == "plan.cancel_plan" and (process := running_cycle(plan)):
        definition.instance.cancel(process)
    undone = [step for step in steps_in(definition) if action in step.undone_by]
    may_go_back = plan.state == PlanState.RUNNING or action in ANEW_AFTER_SEALING
    if action == "meeting.delete_meeting":  # it had no result, so only a process that still runs has counted on it
        may_go_back = may_go_back and running_cycle(plan) is not None
    if (action in ANEW and may_go_back) or has_other_steps or (undone and _has_passed(plan, undone, target)):
        start_anew(plan)
    advances = action in actions_that_advance(definition) or action in LIST | WITHOUT_RESULT
    moved = (changed or advances) and advance(plan, by, set(subjects.values()))
    if moved or advances or undone or action in WHOLE_PLAN | LIST | {"plan.publish_plan"}:
        todos.refresh(Plan, [plan.pk])


def _subjects(action: str, targets: Sequence[Model]) -> dict[Plan, Rounds]:
    """Plan → the assessments whose to-dos the action may have changed, with their groups."""
    found: dict[Plan, Rounds] = defaultdict(dict)
    for target in targets:
        match target:
            case Plan():
                found[target] |= dict(target.assessments.values_list("pk", "group")) if action in WHOLE_PLAN else {}
            case Meeting():
                of_meeting = target.deputies.values_list("assessment", "assessment__group")
                found[target.plan] |= dict(of_meeting) if action in WHOLE_MEETING | TAKING_BACK else {}
            case Assessment():
                found[target.plan][target.pk] = target.group_id
            case Objection():
                found[target.result.assessment.plan][target.result.assessment_id] = target.result.assessment.group_id
            case _ if isinstance(assessment := getattr(target, "assessment", None), Assessment):
                found[assessment.plan][assessment.pk] = assessment.group_id
    return found


def _come_in(action: str, target: Model) -> Rounds:
    """A deputy takes part again, or in the place of another: a report is opened."""
    if not isinstance(target, Assessment):
        return {}
    coming = (target.replaced_by or target) if action == "plan.replace_assessment" else target
    deployment.deploy_some([coming], system_membership(target.plan.congress))
    return {coming.pk: coming.group_id}


def advance(plan: Plan, by: Membership | None = None, groups: Iterable[int | None] = ()) -> bool:
    """Ask each waiting step whether it is over, then the next ones; return whether anything moved.

    `groups`: only the rounds of these; without them every round of the year.
    The process is locked before the rows are read: of the last two reports accepted at once, one sees the other.
    """
    process = running_cycle(plan, lock=True)
    here = {0, *(group or 0 for group in groups)}
    moved = False
    while process and (over := [task for task in waiting(process, here if len(here) > 1 else None) if _is_over(task)]):
        for task in over:
            with task.activation() as activation:
                activation.go_on(by.user_id if by else None)
        moved = True
        process = running_cycle(plan)
    return moved


def waiting(process: Process, rounds: set[int] | None = None) -> list[Task]:
    """The steps that wait now, in these rounds; they share one plan, whose dates are read once."""
    prefetch_related_objects([process.seed], "schedule")
    tasks = list(Task.objects.filter(process=process, status__in=WAITING).order_by("pk"))
    for task in tasks:
        task.process = process
    here = [task for task in tasks if rounds is None or round_of(task) in rounds]
    return [task for task in here if isinstance(task.flow_task, Step)]


def _is_over(task: Task) -> bool:
    return bool(task.flow_task.is_over(scope_of(task.flow_task.activation_class(task))))


def _start(plan: Plan) -> None:
    """Hold back every strict step, and run: each is released when the process comes to it."""
    definition = flow_of(plan)
    holds = [
        StepHold(step=step, round=number)
        for step in PlanStep.objects.filter(plan=plan, is_strict=True)
        for number in (rounds(plan) if runs_in_rounds(definition.instance.node(step.name)) else [EVERYBODY])
    ]
    StepHold.objects.bulk_create(holds, ignore_conflicts=True)
    definition.start.run(_process_seed=plan)
    if holds:
        todos.refresh(Assessment, plan.assessments.values_list("pk", flat=True))


def start_anew(plan: Plan) -> None:
    """Cancel the plan's process and begin again: each step asks the rows first, so it stops where the work is."""
    if (process := running_cycle(plan, lock=True)) is not None:
        flow_of(plan).instance.cancel(process)
    StepHold.objects.filter(step__plan=plan).delete()
    _start(plan)
    todos.refresh(Plan, [plan.pk])


def _has_passed(plan: Plan, undone: Sequence[Step], target: Model) -> bool:
    """Whether the round has to wait again for one of these steps. It does not go back behind its meeting."""
    about = target if isinstance(target, Assessment) else getattr(target, "assessment", None)
    process = running_cycle(plan)
    if about is None or process is None:
        return False
    here = {task.flow_task.name for task in waiting(process, {EVERYBODY, about.group_id or EVERYBODY})}
    met = Assessment.objects.filter(has_met(), pk=about.pk).exists()
    may_return = {step.name for step in steps_of(plan) if not met or Stage.MEETING in step.waits_for}
    return any(step.name in may_return and not here & {step.name, *nodes_before(step)} for step in undone)


def _of_plans(plans: Iterable[Plan]) -> list[Todo]:
    """What the waiting steps of the year, and those beside them, ask for once for a round."""
    asked: list[Todo] = []
    for process in filter(None, (running_cycle(plan, lock=True) for plan in plans)):
        tasks = waiting(process)
        for task in tasks:
            asked += task.flow_task.todos(scope_of(task.flow_task.activation_class(task)))
        names, year = {task.flow_task.name for task in tasks}, Scope(process.seed)
        for step in steps_in(process.flow_class):
            if names and names <= step.beside and step.is_in(year) and not step.is_over(year):
                asked += step.todos(year)
    return asked


# the plan itself is locked first by its own actions: to lock it here, last, would close a circle
todos.derive(Plan, Subject(Plan.objects.all, _of_plans, lock=False, reminders=plan_reminders))
