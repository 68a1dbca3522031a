"""The plan's part of the menu: which plan is the current one, a line for each of its stages, and the other plans."""

from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from datetime import date
from itertools import compress
from typing import Any

from django.db.models import Case, Exists, F, OuterRef, Q, When
from django.http import HttpRequest
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from config.ui.menu_items import MenuItem
from evaluation.base.core.models import Todo
from evaluation.base.core.pages.site_map import OVERVIEW, OWN_STEPS, PAPERS, OptionalArea, stage_paths
from evaluation.base.roster.accounts.audiences import LEADERS, MAKE_PAPERS
from evaluation.base.roster.models import Deputy, Membership
from evaluation.base.roster.queries.areas import holding_data, holds_data
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.own_steps.declaring import has_own_steps
from evaluation.cycle.plan.processes import stages_of
from evaluation.cycle.plan.queries import plans_seen_by
from evaluation.cycle.plan.stages import DefinedStage, MenuLine
from evaluation.cycle.plan.states import IN_FORCE, NO_YEAR, Concerns, PlanState, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.matters.todos import has_late_matter, shows_matters
from evaluation.cycle.review.middleware import code_in, is_behind
from workflows.overview.stage_progress import StageProgress, progress_of
from workflows.overview.year import period_of_plan

HAVE_A_PLAN = LEADERS | {Role.DEPUTY}
MOST_PLANS = 9  # the current plan and the latest others; the lists of all years have the rest


class PlanMenu:
    """The plans in the menu of one page. One query reads the plans, and a second the stages of the current one.

    `off` are the optional areas that the office has not switched on. The first query also asks which hold data.
    """

    def __init__(self, request: HttpRequest, who: Membership, path: str, off: Sequence[OptionalArea]) -> None:
        self.who, self.off = who, off
        is_of_a_plan = any(path.startswith(_paths([key])) for key in stage_paths)
        self.code = code_in(request) if is_of_a_plan else ""

    @cached_property
    def _plans(self) -> list[Any]:
        """Return the page's own plan, then the running years that have to-dos, then the latest others."""
        if self.who.role not in HAVE_A_PLAN:
            return []
        own = plans_seen_by(self.who).select_related(None).filter(congress=self.who.congress_id)
        has_the_vote = Exists(Meeting.with_practice.filter(plan=OuterRef("pk"), poll_code=self.code))
        is_here = is_behind(self.code) | Q(has_the_vote) if self.code else Q(pk=0)
        has_todos = Exists(Todo.objects.filter(period=period_of_plan(OuterRef("pk"))))
        is_at_work = Q(has_todos, state=PlanState.RUNNING) & ~Q(process__in=NO_YEAR)
        holding: dict[str, Any] = {f"holds_{area.name}": holds_data(area, self.who.congress) for area in self.off}
        marked = own.annotate(
            is_here=is_here,
            has_own_steps=has_own_steps(),
            shows_matters=shows_matters(),
            has_late_matter=has_late_matter(),
            year_at_work=Case(When(is_at_work, then="year")),
            has_roster=Exists(Deputy.objects.filter(congress=self.who.congress_id)),
            **holding,
        )
        shown = marked.filter(Q(is_here=True) | ~Q(state=PlanState.CANCELLED))
        return list(shown.order_by("-is_here", F("year_at_work").asc(nulls_last=True), "-year", "-pk")[:MOST_PLANS])

    @cached_property
    def current(self) -> Plan | None:
        """Return the page's own plan; else the earliest year at work, the latest published year, or the latest plan."""
        published = [plan for plan in self._plans if plan.state in IN_FORCE]
        own = [plan for plan in self._plans if plan.is_here]
        years = [plan for plan in published if plan.is_year]
        return next(iter(own or years or published or self._plans), None)

    @property
    def name(self) -> str:
        return _name_of(self._plan)

    @property
    def empty_areas(self) -> set[OptionalArea]:
        """Return those of the areas `off` that hold no data."""
        if not self._plans:
            return set(self.off) - holding_data(self.off, self.who.congress)
        return set(compress(self.off, (not getattr(self._plans[0], f"holds_{area.name}") for area in self.off)))

    @property
    def has_meetings_alone(self) -> bool:
        """Return whether the office holds single meetings only, and has neither a roster nor an optional area."""
        if not self._plans or self._plans[0].has_roster or self.who.congress.areas:
            return False
        return all(plan.is_single_meeting for plan in self._plans)

    def others(self) -> list[MenuItem]:
        """Return an item for each other plan, which leads to its first page."""
        page = "year_of" if self.who.role in LEADERS else "plan"
        return [
            MenuItem(_name_of(plan), reverse(page if plan.state in IN_FORCE else "plan", args=[plan.code]))
            for plan in self._plans
            if plan is not self.current and (self.who.role in LEADERS or plan.is_year)
        ]

    @property
    def _plan(self) -> Plan:
        assert self.current is not None  # noqa: S101 - the caller has asked for `current`
        return self.current

    @cached_property
    def stages(self) -> dict[str, StageProgress]:
        """Return the progress of the current plan's stages by key. A plan that is not in force has none."""
        return progress_of(self._plan, self.who) if self._plan.state in IN_FORCE else {}

    def lines(self, lists: Mapping[str, str]) -> list[MenuItem]:
        """Return the lines of the current plan. `lists` has the address of the reader's list for each stage."""
        plan = self._plan
        if not self.stages:
            return [MenuItem(_("Plan"), reverse("plan", args=[plan.code]), self._own(stage_paths), "doc")]
        sharing: dict[MenuLine, list[DefinedStage]] = {}
        for stage in stages_of(plan):
            if stage.key in self.stages and self._is_of_interest(stage):
                sharing.setdefault(stage.menu, []).append(stage)
        lines = [self._line(line, [stage.key for stage in stages], lists) for line, stages in sharing.items()]
        if self.who.role in LEADERS and not plan.is_single_meeting:
            overview = reverse("year_of", args=[plan.code])
            lines.insert(0, MenuItem(pgettext("menu", "Overview"), overview, self._own([OVERVIEW]), "overview"))
        lines += self._line_of_matters()
        if self.who.role in MAKE_PAPERS:
            lines.append(MenuItem(_("Documents"), reverse("list_papers", args=[plan.code]), self._own([PAPERS]), "doc"))
        lines = [line for line in lines if line.url]
        if lines:  # a page of the plan whose stage has no line, such as a result that was announced in the hall
            named = {path for line in lines for path in line.paths}
            lines[0].paths += tuple(path for path in self._own(stage_paths) if path not in named)
        return lines

    def _line_of_matters(self) -> list[MenuItem]:
        """Return the office's line for public matters, unless they are a tab of the plan's rectification."""
        plan: Any = self._plan
        if self.who.role != Role.ORGANISER or not plan.shows_matters or has_step(plan, Stage.RECTIFICATION):
            return []
        address, paths = reverse("matters_sheet", args=[plan.code]), self._own([], "/rectification/of-plan/-/matters/")
        note = _("Overdue") if plan.has_late_matter else ""
        return [MenuItem(_("Assigned matters"), address, paths, "flag", note=note)]

    def _is_of_interest(self, stage: DefinedStage) -> bool:
        """Return whether the reader gets a line for the stage. Of the office's own steps, deputies get only theirs."""
        return self.who.role in LEADERS or not stage.menu.code or stage.concerns == Concerns.DEPUTIES

    def _line(self, line: MenuLine, keys: list[str], lists: Mapping[str, str]) -> MenuItem:
        progress = StageProgress.of_several([self.stages[key] for key in keys])
        own_list = next((lists[key] for key in keys if key in lists), "")
        is_its_page = bool(line.code) and line.code == self.code
        paths = self._own([OWN_STEPS] if is_its_page else keys, *filter(None, [own_list]))
        if progress.open_measures:
            line = replace(line, page="progress_sheet")
        note = _note(progress, self._plan)
        return MenuItem(str(line.label), self._address(line, own_list), paths, state=progress.state, note=note)

    def _address(self, line: MenuLine, own_list: str) -> str:
        """Return the stage's page for the organiser. Others get the plan's page, their own list, or no address."""
        may_open = self.who.role == Role.ORGANISER or line.page in {"plan", "own_step"}
        address = line.url(self._plan) if may_open else own_list
        if line.code:
            return address
        # The code keeps this plan in the menu of a list that has all years.
        return f"{address}?plan={self._plan.code}" if address and self._plan.code not in address else address

    def _own(self, keys: Collection[str], *further: str) -> tuple[str, ...]:
        """Return these stages' paths and the further ones, or none if the page is about a row of another plan."""
        return () if self.code and not getattr(self._plan, "is_here", False) else (*_paths(keys), *further)


def _paths(keys: Collection[str]) -> tuple[str, ...]:
    return tuple(f"/{path}/" for key in keys for path in stage_paths.get(key, ()))


def _name_of(plan: Plan) -> str:
    if not plan.is_year:
        return plan.title
    name = _("Evaluation for %(year)s") % {"year": plan.year}
    return name if plan.state in IN_FORCE else f"{name} · {plan.get_state_display()}"


def _note(progress: StageProgress, plan: Plan) -> str:
    """Return how much of the stage is left; or else how it ended, or its day."""
    if progress.left and plan.is_about_deputies:
        return pgettext("menu, of people", "%(count)s left") % {"count": progress.left}
    if count := progress.left or progress.open_measures:
        return pgettext("menu", "%(count)s left") % {"count": count}
    return progress.note or (_short_day(progress.day) if progress.day else "")


def _short_day(day: date) -> str:
    """Return the day without its year, unless it lies more than half a year from today."""
    is_near = abs((day - timezone.localdate()).days) <= 183  # noqa: PLR2004 - half a year
    return date_format(day, "MONTH_DAY_FORMAT" if is_near else "YEAR_MONTH_FORMAT")
