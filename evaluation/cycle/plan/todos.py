"""To-dos about this year's deputies. Each stage registers a rule. Most end with the year or the deputy's part."""

from collections import defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from operator import attrgetter

from django.db.models import Exists, OuterRef, Q, QuerySet, prefetch_related_objects

from documents.registry import dotted_path
from evaluation.base.core import todos
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Reminders, Subject, TodoKind, Who
from evaluation.base.roster.accounts.lapsing import lapsed_among
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.hooks import TODO_RULES
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import held_stages, is_held, is_optional, steps_of
from evaluation.cycle.plan.subjects import subject_name

StageRule = Callable[[Sequence[Assessment]], Iterable[Todo]]
_waived: dict[str, set[str]] = defaultdict(set)  # kind → the stages that settle it when done on paper


@dataclass(frozen=True, slots=True)
class TodoRule:
    """A stage's rule, with the arguments that `about_deputies` was given for it."""

    derive: StageRule
    joins: Sequence[str]
    without: Sequence[str]
    lasting: bool


def about_deputies(*joins: str, without: Sequence[str] = (), lasting: bool = False) -> Callable[[StageRule], StageRule]:
    """Register a stage's rule and the related rows it reads. `without` names long text fields to skip.

    A `lasting` rule also gets the deputies of sealed and finished years, and those who left the round.
    """

    def register(rule: StageRule) -> StageRule:
        TODO_RULES[dotted_path(rule)] = TodoRule(rule, joins, without, lasting)
        return rule

    return register


def waived_on_paper(stage: Stage, *kinds: TodoKind) -> None:
    """Nobody is asked for these in a plan whose `stage` was done on paper."""
    for kind in kinds:
        _waived[kind.name].add(stage)


def _rows() -> QuerySet[Assessment]:
    return Assessment.objects.select_related("mandate__deputy", "reviewer")


def _read(rows: QuerySet[Assessment]) -> QuerySet[Assessment]:
    asked = rows.exclude(plan__state__in=[PlanState.DRAFT, PlanState.CANCELLED])
    joins = [join for rule in TODO_RULES.values() for join in rule.joins]
    left_out = [field for rule in TODO_RULES.values() for field in rule.without]
    return asked.select_related("plan", "mandate__term", *joins).defer(*left_out)


def _rule(asked: Sequence[Assessment]) -> Iterable[Todo]:
    on_paper = {about.pk: about.plan.on_paper.keys() for about in asked}
    wanted = [todo for todo in _of_all_stages(asked) if not on_paper[todo.subject_id] & _waived.get(todo.kind, set())]
    named = {todo.member_id for todo in wanted}
    lapsed = lapsed_among(about.reviewer for about in asked if about.reviewer_id in named)
    for todo in (todo for todo in wanted if todo.member_id in lapsed):
        todo.role, todo.group_id, todo.member_id = Role.ORGANISER, None, None
    return wanted


def _of_all_stages(asked: Sequence[Assessment]) -> Iterable[Todo]:
    plans: dict[int, Plan] = {}
    for one in asked:  # share one plan instance: loading the schedule for 400 copies is slow
        one.plan = plans.setdefault(one.plan_id, one.plan)
    prefetch_related_objects(list(plans.values()), "schedule", "steps")
    active = [about for about in asked if about.participation == Participation.ACTIVE]
    running = [about for about in active if about.plan.state == PlanState.RUNNING]
    subjects, held = {about.pk: about for about in asked}, held_stages(plans.values())
    stages = {pk: _stages_by_kind(plan) for pk, plan in plans.items()}

    def is_due(todo: Todo, *, lasting: bool) -> bool:
        """A step must ask for it and have its turn; what outlasts its plan needs no step, and can outlast a seat."""
        about = subjects[todo.subject_id]
        if not lasting and todo.role == Role.DEPUTY and about.subject.has_left():
            return False
        asking = stages[about.plan_id].get(todo.kind)
        return any(not is_held(about, stage, held) for stage in asking) if asking else lasting

    todos: list[Todo] = []
    for rule in sorted(TODO_RULES.values(), key=attrgetter("lasting")):
        if rows := asked if rule.lasting else running:
            todos += [todo for todo in rule.derive(rows) if is_due(todo, lasting=rule.lasting)]
    return todos


def _stages_by_kind(plan: Plan) -> dict[str, set[str]]:
    stages = defaultdict(set)
    for step in steps_of(plan):
        for kind in step.asks:
            stages[kind].add(step.stage)
    return stages


def period_of(plan: Plan) -> str:
    return f"plan:{plan.pk}"


def plan_reminders(period: str) -> Reminders:
    rules = rules_of(Plan.objects.get(pk=period.removeprefix("plan:")))
    return Reminders(rules.remind_before, rules.remind_after)


SHOWN = ("code", subject_name())
todos.derive(Assessment, Subject(_rows, _rule, _read, shown=SHOWN, reminders=plan_reminders))


def last_day(assessment: Assessment, *stages: Stage) -> date | None:
    """The last day of the first of these stages that the plan has. An optional one borrows no other's day."""
    days = schedule_of(assessment.plan)
    stages = stages[:1] if len(stages) > 1 and is_optional(assessment.plan, stages[0]) else stages
    return next((days[stage][1] for stage in stages if stage in days), None)


def ask_deputy(kind: TodoKind, about: Assessment, due_on: date | None, expires_on: date | None = None) -> Todo:
    """Ask the deputy, whether or not they can sign in yet, or a unit that can; for anybody else, the office."""
    if about.department_id and about.subject.accounts.filter(ended_at=None).exists():
        return _ask(kind, Who(Role.DEPARTMENT, department_id=about.department_id), about, due_on, expires_on)
    if about.subject.deputy_id is None:
        return _ask(kind, Who(Role.ORGANISER), about, due_on, expires_on)
    return _ask(kind, Who(Role.DEPUTY, about.group_id, deputy_id=about.subject.deputy_id), about, due_on, expires_on)


def subject_is_late() -> Q:
    """Select the assessments whose deputy or unit is late with something that is theirs to do.

    Those are the kinds of to-do that the office can only record. What waits for a reviewer makes no deputy late.
    """
    own = [name for name, kind in todos.KINDS.items() if kind.to_record]
    return Q(Exists(todos.late().filter(subject_type="plan.assessment", subject_id=OuterRef("pk"), kind__in=own)))


def ask_reviewer(kind: TodoKind, about: Assessment, due_on: date | None) -> Todo:
    return _ask(kind, reviewer_of(about), about, due_on, None)


def ask_office(kind: TodoKind, about: Assessment, due_on: date | None) -> Todo:
    return _ask(kind, Who(Role.ORGANISER), about, due_on, None)


def reviewer_of(about: Assessment, lapsed: Collection[int] = ()) -> Who:
    """Who is asked to review, inform, answer and sign off: the person named for the deputy, else the office."""
    named = about.reviewer
    if named is None or named.ended_at is not None or named.pk in lapsed:
        return Who(Role.ORGANISER)
    return Who(named.role, named.group_id or about.group_id, member_id=named.pk)


def _ask(kind: TodoKind, who: Who, about: Assessment, due_on: date | None, expires_on: date | None) -> Todo:
    plan = about.plan
    return kind.ask(
        who, about, congress_id=plan.congress_id, period=period_of(plan), due_on=due_on, expires_on=expires_on
    )


def on_account_event(by: Membership, action: str, **_kwargs: object) -> None:
    """Audit listener. The to-dos of a unit go to its first account, and back to the office after its last."""
    if action in {"roster.add_departments", "roster.end_role", "roster.erase_user"}:
        of_units = Assessment.objects.filter(plan__congress=by.congress_id, department__isnull=False)
        todos.refresh(Assessment, list(of_units.values_list("pk", flat=True)))
