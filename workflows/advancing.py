"""After each action: the to-dos of its subject are written anew, and the year's process goes on where it may.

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
from evaluation.meeting.departures import place_kept
from evaluation.meeting.models import AgendaItem, Meeting
from evaluation.opinion.errors import CollectionPast
from evaluation.plan.errors import RoundVoted
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.queries import rules_of
from evaluation.plan.todos import plan_reminders
from evaluation.result.models import Objection
from evaluation.roster.models import Membership
from evaluation.roster.queries import system_membership
from workflows import deployment
from workflows.conditions import READY
from workflows.flows import CycleFlow
from workflows.nodes import Step
from workflows.processes import running_cycle
from workflows.scope import Scope, number_in, scope_of

Rounds = dict[int, int | None]  # assessment → its group
WAITING = (STATUS.NEW, STATUS.STARTED)
# actions after which more than their own subject has other to-dos
WHOLE_PLAN = frozenset({"plan.amend_plan", "plan.cancel_plan", "plan.record_paper_stages", "archive.seal_bundle"})
WHOLE_MEETING = frozenset({"result.make_results", "result.announce_results"})
# actions that may end a step of the process, or change whom it asks
ROUND = frozenset(action for node in CycleFlow.instance.nodes() if isinstance(node, Step) for action in node.after)
LIST = frozenset(
    f"plan.{name}"
    for name in ("defer_assessment", "withdraw_assessment", "replace_assessment", "rejoin_round", "name_reviewer")
)
# actions that undo what the process may have passed
BACK = frozenset(
    {"opinion.reopen_collection", "plan.rejoin_round", "report.return_report", "report.take_back_submission"}
)
BEFORE_THE_VOTE = frozenset({"drafting", "review", "opinions", "ready", "meeting"})


def on_event(by: Membership, action: str, targets: Sequence[Model]) -> None:
    """Called after each event, with all that it is about."""
    for target in targets:
        model = target._meta.model  # noqa: SLF001 - `request.user` is a lazy object of another type
        if todos.has_todos(model) and not isinstance(target, Plan | Assessment):  # theirs follow below
            todos.refresh(model, [target.pk])
    for plan, found in _subjects(action, targets).items():
        if action == "plan.publish_plan":
            CycleFlow.start.run(_process_seed=plan)
        if action in {"plan.rejoin_round", "plan.replace_assessment"}:
            found |= _come_in(action, targets[0])  # noqa: PLW2901
        changed = todos.refresh(Assessment, found) if found else False
        if action == "plan.cancel_plan" and (process := running_cycle(plan)):
            CycleFlow.instance.cancel(process)
        if action in {"plan.record_paper_stages", "plan.remove_assessment", "result.correct_tally"}:  # forwards or back
            start_anew(plan)
        if action in BACK:
            _go_back(plan, action, targets[0])
        moved = (changed or action in ROUND) and advance(plan, by, set(found.values()))
        if moved or action in WHOLE_PLAN | ROUND | LIST | {"plan.publish_plan", "opinion.reopen_collection"}:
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
                found[target.plan] |= dict(of_meeting) if action in WHOLE_MEETING else {}
            case Assessment():
                found[target.plan][target.pk] = target.group_id
            case Objection():
                found[target.result.assessment.plan][target.result.assessment_id] = target.result.assessment.group_id
            case _ if isinstance(assessment := getattr(target, "assessment", None), Assessment):
                found[assessment.plan][assessment.pk] = assessment.group_id
    return found


def _come_in(action: str, target: Model) -> Rounds:
    """A deputy takes part again, or in the place of another: a report is opened. Raises RoundVoted."""
    if not isinstance(target, Assessment):
        return {}
    coming = target if action == "plan.rejoin_round" else target.replaced_by or target
    if action == "plan.rejoin_round" and place_kept(target) is None:
        places = AgendaItem.objects.filter(assessment__plan=target.plan_id, meeting__practice_of=None)
        if rules_of(target.plan).evaluators == "voters":
            places = places.filter(assessment__group=target.group_id)
        if places.exclude(meeting__poll_code="", meeting__tallies=None).exists():
            raise RoundVoted(name=target.subject.name)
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
    here = [task for task in tasks if rounds is None or number_in(task.token.token) in rounds]
    return [task for task in here if isinstance(task.flow_task, Step)]


def _is_over(task: Task) -> bool:
    return bool(task.flow_task.is_over(scope_of(task.flow_task.activation_class(task))))


def start_anew(plan: Plan) -> None:
    """Cancel the year's process and begin again: each step asks the rows first, so it stops where the work is."""
    if (process := running_cycle(plan, lock=True)) is not None:
        CycleFlow.instance.cancel(process)
    CycleFlow.start.run(_process_seed=plan)
    todos.refresh(Plan, [plan.pk])


def _go_back(plan: Plan, action: str, target: Model) -> None:
    """Something earlier came undone: the round waits for it again, until its vote. Raises CollectionPast."""
    about = target if isinstance(target, Assessment) else getattr(target, "assessment", None)
    if about is None:
        return
    process = running_cycle(plan)
    here = 0 if rules_of(plan).evaluators == "committee" else about.group_id or 0
    tasks = Task.objects.filter(process=process, status__in=WAITING) if process else ()
    names = {task.flow_task.name for task in tasks if number_in(task.token.token) == here}
    met = AgendaItem.with_left.filter(assessment=about, meeting__practice_of=None, meeting__state__in=READY).exists()
    if action == "opinion.reopen_collection" and (met or (process and not names & BEFORE_THE_VOTE)):
        raise CollectionPast(name=about.subject.name)
    if names & {"heard", "ready", "meeting"} and not met:
        start_anew(plan)


def _of_plans(plans: Iterable[Plan]) -> list[Todo]:
    """What the waiting steps of the year, and those beside them, ask for once for a round."""
    asked: list[Todo] = []
    for process in filter(None, (running_cycle(plan, lock=True) for plan in plans)):
        tasks = waiting(process)
        for task in tasks:
            asked += task.flow_task.todos(scope_of(task.flow_task.activation_class(task)))
        names, year = {task.flow_task.name for task in tasks}, Scope(process.seed)
        for step in CycleFlow.instance.nodes():
            if isinstance(step, Step) and names and names <= step.beside and not step.is_over(year):
                asked += step.todos(year)
    return asked


# the plan itself is locked first by its own actions: to lock it here, last, would close a circle
todos.derive(Plan, Subject(Plan.objects.all, _of_plans, lock=False, reminders=plan_reminders))
