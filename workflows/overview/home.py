"""Builds the home page: the user's to-dos in all their roles, whom they are waiting for, and what comes next."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass, replace
from datetime import date
from functools import cache
from typing import Any

from django.db.models import Count, Exists, Expression, Min, OuterRef, Q, QuerySet, Value
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import ngettext, pgettext

from documents.vocabulary import DEPUTY, reword
from evaluation.base.core.models import Todo
from evaluation.base.core.pages.asks import Ask, Reply, asked_of
from evaluation.base.core.tables import number_of
from evaluation.base.roster.models import Congress, DeputyGroup, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.transitions import records_held_meetings
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import has_joined
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import NO_YEAR, PlanState, Stage
from evaluation.cycle.plan.subjects import subject_name
from evaluation.cycle.plan.todos import period_of
from evaluation.cycle.plan.transitions import CHOOSE, REMIND
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import OWED_ON, escalated_to, standings, unescalated
from evaluation.cycle.rectification.queries import visible_to as items_visible_to
from evaluation.cycle.result.follow_up.queries import publishable
from evaluation.cycle.result.follow_up.transitions import PUBLISH
from workflows.flows.desk_pages import PUBLICATION
from workflows.kinds import PRIVATE
from workflows.overview.chat_texts import REPORTS
from workflows.overview.desk import Desk, Turn, desks_of, has_desk
from workflows.overview.inbox import SOON, TodoRow, asked_for, collections_of, lines
from workflows.overview.own_turn import OwnTurn, own_turns
from workflows.overview.reminding import last_reminded
from workflows.overview.waiting import Waiting, handed_in_to, todos_seen_by, waiting_for
from workflows.overview.year import Year, period_of_plan, stages_asked, steps_with_days
from workflows.overview.year_charts import YearCharts

SHOWN = 7  # lines shown at first; the rest are collapsed
LISTED_PER_KIND = 20  # to-dos listed per kind; the rest are counted, and listed on request
ELSEWHERE = {Role.DEPARTMENT, Role.KEEPER}  # the work of these roles does not follow the annual plan
UNDER_WAY = ("now", "late")
# The fields of `Todo` that the page loads.
READ = ("id", "kind", "role", "subject_type", "subject_id", "period", "due_on", "group_id")


@dataclass(frozen=True, slots=True)
class TodoLine:
    """One to-do on the home page. If it stands for several people, `links` has a (name, URL) for each."""

    title: str
    url: str
    member: Membership
    about: str = ""
    due_on: date | None = None
    links: tuple[tuple[str, str], ...] = ()
    reply: Reply | None = None
    desk: Desk | None = None  # the desk of its annual plan, which defines `turn`
    turn: Turn = ()
    is_first: bool = False


class HomePage:
    """The content of the home page. `who` is the user's current membership, and `mine` are all their memberships."""

    def __init__(self, who: Membership, mine: Iterable[Membership], today: date, *, lists_all: bool = False) -> None:
        self.who, self.today, self.lists_all = who, today, lists_all
        self.mine = [who, *(membership for membership in mine if membership.pk != who.pk)]

    @cached_property
    def todos(self) -> list[TodoLine]:
        """Return the to-dos of all the user's roles by due date, with undated ones last and the current role first.

        The organiser's to-dos of one annual plan keep the order of the work among themselves, even after a late start.
        """
        all_lines = [
            line
            for membership in self.mine
            for line in (
                *self._escalated(membership),
                *self._overdue_items(membership),
                *self._collections(membership),
                *self._tasks(membership),
                *self._todos(membership),
                *self._asked(membership),
                *self._unpublished(membership),
            )
        ]
        all_lines.sort(key=lambda line: (not line.is_first, line.due_on or date.max))
        in_turn = {
            desk: iter(sorted((line for line in all_lines if line.desk is desk), key=lambda line: line.turn))
            for desk in self._desks.values()
        }
        return [next(in_turn[line.desk]) if line.desk else line for line in all_lines]

    @cached_property
    def _desks(self) -> dict[tuple[int, str], Desk]:
        """Return the user's desks, keyed by membership ID and the plan's period."""
        return {(who.pk, period_of(desk.plan)): desk for who in self.mine for desk in desks_of(who, self.plans)}

    @cached_property
    def _single(self) -> list[Any]:
        """Return the user's to-dos that are listed one by one, because no desk task covers them."""
        desks = ((row, self._desks.get((row.asked, row.period))) for row in self._own)
        return [row for row, desk in desks if not (desk and desk.page_of(row.kind))]

    @cached_property
    def _own(self) -> list[Any]:
        """Return the to-dos of all the user's roles, the earliest first, as named tuples: there may be hundreds."""
        per_role = (
            Todo.objects.order_by().filter(asked_for(membership)).annotate(asked=Value(membership.pk))
            for membership in self.mine
        )
        first, *rest = (todos.values_list("asked", "group__name", *READ, named=True) for todos in per_role)
        return sorted(first.union(*rest, all=True).order_by(), key=lambda row: (row.due_on or date.max, row.id))

    @cached_property
    def _listed(self) -> list[tuple[int, TodoRow]]:
        """Return the to-dos to list, each with the ID of the membership that it is assigned to."""
        rows = [row for row in self._single if row not in self.unlisted]
        todos = [Todo(**{name: getattr(row, name) for name in READ}) for row in rows]
        for todo, row in zip(todos, rows, strict=True):
            if row.group_id:
                todo.group = DeputyGroup(pk=row.group_id, name=row.group__name)
        deputies_only = not any(getattr(role, "has_other_subjects", False) for role in self.mine)
        shown = lines(todos, self.today, deputies_only=deputies_only)
        return [(row.asked, line) for row, line in zip(rows, shown, strict=True)]

    def single_todos_of(self, plan: Plan) -> list[TodoRow]:
        """Return the user's to-dos in this plan that no task of its desk covers, such as own steps and talks."""
        return [line for _asked, line in self._listed if line.todo.period == period_of(plan)]

    @cached_property
    def unlisted(self) -> set[Any]:
        """Return the to-dos that are counted but not listed: all after the first `LISTED_PER_KIND` of each kind."""
        by_kind = defaultdict(list)
        for todo in self._single:
            by_kind[todo.kind].append(todo)
        return set() if self.lists_all else {todo for alike in by_kind.values() for todo in alike[LISTED_PER_KIND:]}

    @cached_property
    def reminded(self) -> list[tuple[TodoRow, date]]:
        """Return the open to-dos of which the office has reminded the user by hand, each with the reminder's date."""
        if self.who.role == Role.ORGANISER or not self._listed:
            return []
        days = last_reminded([self.who.user_id])
        return [(line, days[line.todo.pk]) for _asked, line in self._listed if line.todo.pk in days]

    @cached_property
    def names_roles(self) -> bool:
        """Return whether to label to-dos with their role, which is needed if any belongs to another role."""
        return any(line.member != self.who for line in self.todos)

    @property
    def next(self) -> TodoLine | None:
        return self.todos[0] if self.todos else None

    @cached_property
    def lines(self) -> list[TodoLine]:
        """Return the to-dos after the first. Those with the same title and date about several people are merged."""
        merged: dict[object, TodoLine] = {}
        for line in self.todos[1:]:
            joins = line.member == self.who and line.about and not line.links
            key = (line.title, line.due_on) if joins else id(line)
            if first := merged.get(key):
                links = (*(first.links or ((first.about, first.url),)), (line.about, line.url))
                merged[key] = replace(first, about="", links=links)
            else:
                merged[key] = line
        return list(merged.values())

    @property
    def later(self) -> list[TodoLine]:
        return self.lines[: SHOWN - 1]

    @property
    def folded(self) -> list[TodoLine]:
        """Return the lines that are collapsed at first, to keep the page short."""
        return self.lines[SHOWN - 1 :]

    @cached_property
    def waiting(self) -> list[Waiting]:
        # In another role, the user's own report as a deputy counts among the outstanding ones.
        counts_reports = self.who.role != Role.DEPUTY
        as_deputy = {membership.pk for membership in self.mine if counts_reports and membership.role == Role.DEPUTY}
        own = {todo.id for todo in self._own if todo.kind not in REPORTS or todo.asked not in as_deputy}
        return waiting_for(self.who, (todo for todo in self._seen if todo.seen and todo.pk not in own), self.plans)

    @cached_property
    def _seen(self) -> list[Any]:
        return todos_seen_by(self.mine, self.plans)

    @cached_property
    def _open(self) -> list[Plan]:
        congresses = frozenset(membership.congress_id for membership in self.mine)
        return list(_plans(congresses=congresses, reminds=REMIND.flag(self.who), handed_in=handed_in_to(self.who)))

    @cached_property
    def plans(self) -> list[Plan]:
        """Return the plans under way, the earliest year first."""
        return [plan for plan in self._open if plan.state != PlanState.DRAFT]

    @property
    def draft(self) -> Plan | None:
        """Return the latest draft plan if the user may choose its deputies; otherwise None."""
        if not CHOOSE.role_may(self.who):
            return None
        own = (plan for plan in reversed(self._open) if plan.congress_id == self.who.congress_id)
        return next((plan for plan in own if plan.state == PlanState.DRAFT), None)

    @cached_property
    def years(self) -> list[Year]:
        """Return the annual plans under way in the current congress. Roles that have no part in them get none."""
        if self.who.role in ELSEWHERE:
            return []
        own = [plan for plan in self.plans if plan.congress_id == self.who.congress_id and plan.is_year]
        asked = stages_asked(own, self._seen)
        years = [Year(plan, self.who, asked[plan.pk]) for plan in own]
        return [year for year in years if year is years[-1] or asked[year.plan.pk] or not year.has_only_offers_left]

    @cached_property
    def turns(self) -> list[OwnTurn]:
        return own_turns(self.mine, self.plans)

    @cached_property
    def picture(self) -> YearCharts | None:
        """Return the year's charts for a member of the presidium who has no to-dos; otherwise None."""
        leads = self.who.role == Role.PRESIDIUM and not self.todos and self.years
        return YearCharts((self.unfinished_years or self.years)[0]) if leads else None

    @property
    def unfinished_years(self) -> list[Year]:
        """Return `years` without those that are finished or have only optional stages left."""
        return [year for year in self.years if year.plan.state != PlanState.FINISHED and not year.has_only_offers_left]

    @property
    def meeting_to_record(self) -> Plan | None:
        """Return a running plan whose meeting stage is not done, if the user may record a meeting held on paper."""
        if not records_held_meetings(self.who):
            return None
        running = (year for year in self.years if year.plan.state == PlanState.RUNNING)
        states = ((year.plan, stage["label"], stage["state"]) for year in running for stage in year.stages)
        return next(
            (plan for plan, label, state in states if label == stage_title(Stage.MEETING) and state != "done"), None
        )

    @property
    def upcoming(self) -> dict[str, object] | None:
        """Return the next stage that has not begun, or None if the user's own meeting is coming up."""
        if any(turn.starts_at for turn in self.turns):
            return None
        return next(
            (
                stage | {"label": self.of_year(year.plan.year, str(stage["label"]))}
                for year in self.years
                for stage in year.stages
                if stage["state"] == "next" and not stage["is_on_offer"]
            ),
            None,
        )

    def of_year(self, year: int | None, words: str = "") -> str:
        """Return the text, prefixed with its year if several years are under way."""
        named = pgettext("beside a to-do", "%(year)s") % {"year": year} if year and len(self.years) > 1 else ""
        return " · ".join(filter(None, (named, words)))

    @property
    def title(self) -> str:
        """Return the page's heading, which says how much there is to do."""
        count = len(self.todos) + len(self.unlisted)
        if not count:
            return self._title_without_todos()
        days = [line.due_on for line in self.todos if line.due_on]
        days += [todo.due_on for todo in self.unlisted if todo.due_on]
        every = ngettext("%d thing to do", "%d things to do", count) % count
        if today := sum(day <= self.today for day in days):
            return every + _(", %d due by today") % today
        if soon := sum(day <= self.today + SOON for day in days):
            return every + _(", %d due this week") % soon
        return every

    def _title_without_todos(self) -> str:
        """Return the heading for a user without to-dos: the year's progress, what others owe, or the current stages."""
        if self.picture:
            return str(self.picture.progress["title"])
        if self.waiting:
            count = sum(waiting.missing for waiting in self.waiting)
            return ngettext("%d to-do is waiting for others", "%d to-dos are waiting for others", count) % count
        under_way = [
            self.of_year(year.plan.year, str(stage["label"]))
            for year in self.years
            for stage in year.stages
            if stage["state"] in UNDER_WAY
        ]
        if under_way:
            return _("Under way: %(stages)s") % {"stages": pgettext("between counts", ", ").join(under_way)}
        return _("You have nothing to do right now")

    def _escalated(self, who: Membership) -> list[TodoLine]:
        if not any(vars(plan)["has_escalations"] for plan in self.plans):
            return []
        items = escalated_to(who).values_list("code", "problem", "due_on", subject_name("assessment__"))
        return [
            TodoLine(
                _("Follow up overdue rectification"),
                reverse("item", args=[code]),
                who,
                f"{name} · {problem}",
                due_on,
            )
            for code, problem, due_on, name in items
        ]

    def _overdue_items(self, who: Membership) -> list[TodoLine]:
        """Return one line for the organiser with the number of overdue items, as the list behind it has them.

        There is none if all of them are escalated, or none has a deadline of its own: those have other lines.
        """
        own = (vars(plan) for plan in self.plans if plan.congress_id == who.congress_id)
        if who.role != Role.ORGANISER or not any(plan["has_overdue_items"] or plan["has_escalations"] for plan in own):
            return []
        items = items_visible_to(who).filter(standings(self.today)["overdue"])
        count, first = items.aggregate(count=Count("pk"), first=Min(OWED_ON, filter=Q(escalated_at=None))).values()
        about = ngettext("%(count)s rectification item", "%(count)s rectification items", count) % {"count": count}
        page = reverse("list_items", query={"show": "overdue"})
        return [TodoLine(_("Follow up overdue rectification"), page, who, about, first)] if first else []

    def _collections(self, who: Membership) -> list[TodoLine]:
        page = reverse("add_opinion")
        return [
            TodoLine(
                _("Record people's opinions of the deputies"),
                page,
                who,
                self.of_year(collection.plan.year),
                collection.due_on,
                links=tuple((a.subject.name, f"{page}?assessment={a.pk}") for a in collection.about),
            )
            for collection in collections_of(who, self.today)
        ]

    def _unpublished(self, who: Membership) -> list[TodoLine]:
        """Return one line for each plan with results to publish, unless the plan's desk already has that task."""
        return [
            TodoLine(str(PUBLICATION.title), PUBLICATION.url(plan), who, plan.title)
            for plan in self.plans
            if vars(plan)["to_publish"] and plan.congress_id == who.congress_id and PUBLISH.role_may(who)
            if not has_desk(who, plan)
        ]

    def _asked(self, who: Membership) -> list[TodoLine]:
        return [
            TodoLine(ask.title, ask.url, who, ask.about, ask.due_on, reply=ask.reply, is_first=ask.is_first)
            for ask in self._asks[who.pk]
            if not ask.can_wait
        ]

    @cached_property
    def _asks(self) -> dict[int, list[Ask]]:
        """Return the prompts from other apps, by membership ID."""
        return {who.pk: asked_of(who) for who in self.mine}

    @property
    def can_wait(self) -> list[Ask]:
        return [ask for ask in self._asks[self.who.pk] if ask.can_wait]

    def _tasks(self, who: Membership) -> list[TodoLine]:
        return [
            TodoLine(
                task.title,
                task.url,
                who,
                self.of_year(desk.plan.year, task.about),
                task.due_on,
                desk=desk,
                turn=task.turn,
            )
            for desk in self._desks.values()
            if desk.who == who
            for task in desk.tasks
        ]

    def _todos(self, who: Membership) -> list[TodoLine]:
        years = {period_of(year.plan): year.plan.year for year in self.years}
        subjects = {period_of(plan): plan.subjects for plan in self.plans}
        return [
            TodoLine(
                reword(str(line.title), subjects.get(line.todo.period, DEPUTY)),
                line.url,
                who,
                self.of_year(years.get(line.todo.period), line.about),
                line.todo.due_on,
                desk=desk,
                turn=desk.turn_of(line.todo.kind) if desk else (),
            )
            for asked, line in self._listed
            if asked == who.pk
            for desk in [None if line.todo.kind in PRIVATE else self._desks.get((asked, line.todo.period))]
        ]


def _plans(*, congresses: frozenset[int], reminds: Expression, handed_in: Q) -> QuerySet[Plan]:
    """Return draft and active annual plans, and any other plan that still has to-dos or results to publish.

    Each is annotated with `reminds` (whether the user may send reminders), `handed_in` (how many of the reports
    that the user follows are in) and `has_overdue_items`.
    """
    late = unescalated(timezone.localdate()).filter(assessment__plan=OuterRef("pk"))
    plans = _open_plans().filter(congress__in=congresses).prefetch_related(steps_with_days())
    return plans.annotate(
        has_overdue_items=Exists(late),
        reminds=reminds,
        handed_in=number_of(Assessment.objects.filter(handed_in), "plan"),
    )


@cache  # caches the queryset, which is slow to build, and never its results
def _open_plans() -> QuerySet[Plan]:
    items = Item.objects.filter(assessment__plan=OuterRef("pk"), escalated_at__isnull=False)
    outlived = Todo.objects.filter(period=period_of_plan(OuterRef("pk")))
    own = Plan.objects.exclude(state__in=(PlanState.SENT_DOWN, PlanState.CANCELLED))
    own = own.annotate(to_publish=Exists(publishable().filter(assessment__plan=OuterRef("pk"))))
    is_open_year = ~Q(state=PlanState.FINISHED) & ~Q(process__in=NO_YEAR)
    plans = own.filter(is_open_year | Exists(outlived) | Q(to_publish=True)).order_by("year", "pk")
    return plans.annotate(
        has_escalations=Exists(items),
        has_subordinates=Exists(Congress.objects.filter(parent=OuterRef("congress"), withdrawn_at=None)),
        has_joined=has_joined(),
    )
