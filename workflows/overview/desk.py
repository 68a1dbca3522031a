"""Works out the organiser's next tasks in an annual plan (the “desk”), and the links for each of its stages."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from functools import cache
from typing import Any, cast

from django.db.models import Count, Exists, Min, OuterRef, Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from evaluation.base.core.models import Todo
from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.archive.todos import corrections_of
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import NOT_OVER, MeetingState, VotingBy
from evaluation.cycle.meeting.transitions import CHANGE
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.processes import stages_of
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import SEALED, PlanState, Stage
from evaluation.cycle.plan.steps import steps_of
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.rectification.todos import APPROVE
from evaluation.cycle.report.todos import REVISE
from evaluation.cycle.result.follow_up.queries import publishable
from evaluation.cycle.result.todos import ACKNOWLEDGE, GIVE_RESULT
from evaluation.outcomes.appraisal.commending.overtaken import CHECK_THE_CHOICE, has_overtaken_choice
from evaluation.outcomes.appraisal.commending.papers import choice_of
from workflows.definitions import flow_of, steps_in
from workflows.flows.desk_pages import COMMEND, COUNT, PACK, PROGRESS, PUBLICATION, UPWARD
from workflows.graph import nodes_in_order
from workflows.kinds import PRIVATE
from workflows.nodes import AFTER_SEALING, DECIDE, DeskPage
from workflows.overview.inbox import asked_for, lines
from workflows.overview.year import Year

# -- Tasks: the office's open to-dos, grouped by the pages that the flow names for them.


Turn = tuple[int, ...]  # a sort key for the order of the work
# The task's title if this kind of to-do is the only one left on its page.
_ALONE = {APPROVE.name: APPROVE.title, ACKNOWLEDGE.name: gettext_lazy("Record whether anybody objects")}


@dataclass(frozen=True, slots=True)
class Task:
    """A task for the office, which may stand for many to-dos that are done on the same page."""

    title: str
    url: str
    turn: Turn
    due_on: date | None
    about: str = ""


def has_desk(who: Membership, plan: Plan) -> bool:
    return who.role == Role.ORGANISER and plan.is_year and plan.congress_id == who.congress_id


def desks_of(who: Membership, plans: Iterable[Plan]) -> list[Desk]:
    """Return a desk for each annual plan of this organiser's office among `plans`, in at most one query."""
    years = [plan for plan in plans if has_desk(who, plan)]
    kinds = list(_open_kinds(who, years)) if years else []
    return [Desk(plan, who, [row for row in kinds if row.period == period_of(plan)]) for plan in years]


class Desk:
    """An organiser's open work in one annual plan. `open_kinds` holds the plan's rows from `_open_kinds`."""

    def __init__(self, plan: Plan, who: Membership, open_kinds: Sequence[Any]) -> None:
        self.plan, self.who, self.open_kinds = plan, who, open_kinds
        self._places = _places(flow_of(plan))

    def turn_of(self, kind: str) -> Turn:
        """Return the kind's sort key. A revision that the process no longer waits for comes after the sealing."""
        turn = self._places[kind][0] if kind in self._places else ()
        if kind == REVISE.name and not self._waits_for(kind):
            return (AFTER_SEALING, *turn[1:])
        return turn

    def _waits_for(self, kind: str) -> bool:
        """Return whether the process waits at a step that asks for this kind. See `steps_with_days`."""
        return any(getattr(step, "waits", True) for step in steps_of(self.plan) if kind in step.asks)

    def page_of(self, kind: str) -> DeskPage | None:
        return self._places[kind][1] if kind in self._places else None

    @cached_property
    def tasks(self) -> list[Task]:
        """Return one task for each page on which the office has something to do, in the order of the work."""
        by_page = defaultdict(list)
        for row in self.open_kinds:
            if row.own and (page := self.page_of(row.kind)):
                by_page[page].append(row)
        tasks = [
            *(self._task(page, rows) for page, rows in by_page.items()),
            *self._publication(),
            *self._overtaken_choice(),
        ]
        return sorted(tasks, key=lambda task: task.turn)

    def _publication(self) -> Iterator[Task]:
        """Yield the task of publishing results, if any can be published.

        It sorts after the tasks of giving feedback.
        """
        if rules_of(self.plan).published_later and publishable().filter(assessment__plan=self.plan).exists():
            delay, step, _rank = self.turn_of(GIVE_RESULT.name)
            yield Task(str(PUBLICATION.title), PUBLICATION.url(self.plan), (delay, step, 2), None)

    def _overtaken_choice(self) -> Iterator[Task]:
        """Yield the task of checking the outstanding deputies. It comes before any paper that names them."""
        commends = any(step.stage == Stage.COMMENDATION for step in steps_of(self.plan))
        if commends and has_overtaken_choice(self.plan):
            yield Task(str(CHECK_THE_CHOICE), COMMEND.url(self.plan), (), None)

    @cached_property
    def next(self) -> Task | None:
        """Return the next task. Corrections to what was sent or sealed come last in a running plan, otherwise first."""
        if self.plan.state == PlanState.RUNNING:
            return self._in_turn() or self._correction()
        return self._correction() or self._in_turn()

    @property
    def later(self) -> list[Task]:
        """Return the tasks other than the next one."""
        return [task for task in self.tasks if not self.next or task.url != self.next.url]

    def _correction(self) -> Task | None:
        """Return the first correction to make. A sent report comes first, so that its correction gets sealed too."""
        todos = Todo.objects.filter(asked_for(self.who), corrections_of(self.plan)).order_by("kind", "pk")
        return next((Task(line.title, line.url, (), None, line.about) for line in lines(todos[:1])), None)

    def _first_task(self) -> Task:
        """Return the first task, but put overdue measures before a report to the higher level that is not due yet."""
        first, today = self.tasks[0], timezone.localdate()
        if first.url != UPWARD.url(self.plan) or (first.due_on or today) <= today:
            return first
        overdue = (task for task in self.tasks if (task.due_on or today) < today)
        return next((task for task in overdue if task.url == PROGRESS.url(self.plan)), first)

    def _in_turn(self) -> Task | None:
        """Return the first of `tasks`, or a to-do about one deputy, such as an objection, if that comes earlier."""
        first = self._first_task() if self.tasks else None
        exceptions = [row.kind for row in self.open_kinds if row.asked and not self.page_of(row.kind)]
        kind = min(exceptions, key=self.turn_of, default=None)
        if kind is None or (first and first.turn < self.turn_of(kind)):
            return first
        todos = Todo.objects.filter(asked_for(self.who), period=period_of(self.plan), kind=kind)
        for line in lines(todos.order_by("due_on", "pk")[:1]):
            return Task(line.title, line.url, self.turn_of(kind), line.todo.due_on, line.about)
        return first

    @cached_property
    def meetings(self) -> list[Meeting]:
        """Return the plan's meetings that this organiser may manage, the earliest first, without cancelled ones."""
        led = Meeting.objects.filter(*(condition.holds for condition in CHANGE.people(self.who)), plan=self.plan)
        meetings = list(led.exclude(state=MeetingState.CANCELLED).select_related("group").order_by("starts_at", "pk"))
        for meeting in meetings:
            meeting.plan = self.plan
        return meetings

    def _task(self, page: DeskPage, rows: list[Any]) -> Task:
        turn = min(self.turn_of(row.kind) for row in rows)
        due_on = min((row.first_due for row in rows if row.first_due), default=None)
        if meeting := self._meeting_before(page):
            title = _("Hold the meeting") if page is COUNT else str(page.title)
            whose = (meeting.group_label or meeting.title) if meeting.group else ""
            return Task(title, meeting_url(meeting), turn, due_on, whose)
        kinds = {row.kind for row in rows}
        alone = _ALONE.get(kinds.pop()) if len(kinds) == 1 else None
        return Task(str(alone or page.title), page.url(self.plan), turn, due_on)

    def _meeting_before(self, page: DeskPage) -> Meeting | None:
        """Return the meeting whose own page the task should open instead of `page`, or None.

        That is a meeting that is still being prepared, is yet to be held, or does not vote on paper.
        """
        if page is PACK:
            return next((meeting for meeting in self.meetings if meeting.state == MeetingState.PREPARING), None)
        first = (
            next((meeting for meeting in self.meetings if meeting.state in NOT_OVER), None) if page is COUNT else None
        )
        if first and first.voting_by == VotingBy.PAPER and timezone.localdate(first.starts_at) <= timezone.localdate():
            return None
        return first


def meeting_url(meeting: Meeting) -> str:
    return reverse("single_meeting" if meeting.has_one_page else "meeting", args=[meeting.code])


@cache
def _places(definition: Any) -> dict[str, tuple[Turn, DeskPage | None]]:
    """Return, for each kind of to-do, its sort key and the page where it is done for all deputies, if any."""
    places: dict[str, tuple[Turn, DeskPage | None]] = {}
    for number, step in enumerate(steps_in(definition), 1):
        for kind in filter(None, (*(step.asks or (step.kind,)), step.paper_kind)):
            page = next((page for page in step.desk if kind in page.answers or not page.answers), None)
            places.setdefault(kind.name, ((page.delay, number, 0) if page else (0, number, 1), page))
            if page is COUNT:
                places.setdefault(DECIDE.name, ((0, number, 1), None))
    return places


def _open_kinds(who: Membership, plans: list[Plan]) -> QuerySet[Todo, Any]:
    """Return a row for each plan and kind of open to-do.

    `asked` counts the to-dos assigned to `who`. `own` also counts those of deputies without an account, which the
    office does for them. `first_due` is the earliest due date among `own`.
    """
    # A deputy's role never lapses, so `ended_at` is the only check needed.
    accounts = Membership.objects.filter(role=Role.DEPUTY, deputy=OuterRef("deputy"), ended_at=None)
    asked = asked_for(who)
    own = asked | cast("Q", Q(deputy__isnull=False) & ~Exists(accounts))
    todos = Todo.objects.filter(period__in=[period_of(plan) for plan in plans]).exclude(kind__in=PRIVATE).order_by()
    by_kind = todos.values("period", "kind").annotate(
        asked=Count("pk", filter=asked), own=Count("pk", filter=own), first_due=Min("due_on", filter=own)
    )
    return by_kind.values_list("period", "kind", "asked", "own", "first_due", named=True)


# -- The pages and papers that the flow names for the stages, on the organiser's page of a year.


Link = tuple[str, str]  # text, URL


@dataclass(frozen=True, slots=True)
class StageLinks:
    pages: list[Link]
    papers: list[Link]


def stage_links(year: Year, desk: Desk) -> StageLinks:
    """Return the pages and papers of the stages that can be opened now.

    Pages that the menu or one of the desk's tasks leads to are left out.
    """
    plan, figures = year.plan, _figures(year, desk)

    def links(pages: Iterable[DeskPage]) -> list[Link]:
        return [(str(page.title), page.url(plan)) for page in pages if page.opens(figures)]

    in_menu = {stage.menu.page for stage in stages_of(plan)}
    pages = [page for page in _declared(year, "desk") if page.name not in in_menu]
    publication = [PUBLICATION] if rules_of(plan).published_later else []
    of_tasks = {task.url for task in (desk.next, *desk.tasks) if task}
    further = [(title, url) for title, url in links((*pages, *publication)) if url not in of_tasks]
    return StageLinks(further, links(_declared(year, "papers")))


def _declared(year: Year, attribute: str) -> list[DeskPage]:
    """Return what the steps of the plan's stages declare under this name, in their order, each once."""
    steps = (node for node in nodes_in_order(flow_of(year.plan)) if getattr(node, "stage", "") in year.listed)
    return list(dict.fromkeys(page for step in steps for page in getattr(step, attribute)))


def _figures(year: Year, desk: Desk) -> dict[str, int]:
    """Return `Year.counts` together with the flags that `DeskPage.opens` can test."""
    plan, counts = year.plan, year.counts
    runs = plan.state == PlanState.RUNNING
    is_counted = counts["graded"] > 0 and (counts["graded"] == counts["rated"] or year.is_passed(Stage.MEETING))
    facts = {
        "always": True,
        "runs": runs,
        "in_force": plan.state != PlanState.CANCELLED,
        "issued_here": bool(plan.published_at) and Stage.DEPLOYMENT not in plan.on_paper,
        "to_count": runs and not is_counted,
        "met_twice": sum(meeting.state == MeetingState.CLOSED and not meeting.adds_to_id for meeting in desk.meetings)
        > 1,
        "to_report": plan.state != PlanState.CANCELLED and is_counted and not counts["reported_upward"],
        "to_seal": runs and is_counted,
        "sealed": plan.state in SEALED,
        "commended": is_counted and Stage.COMMENDATION in year.listed and choice_of(plan) is not None,
    }
    return Counter({**counts, **facts})
