"""Collects what a congress may see of the congresses below it: progress and published results.

Drafts and opinions are never included. A "single meeting" is a meeting that was set up without a yearly plan.
"""

from dataclasses import dataclass
from typing import Any

from django.db.models import Case, CharField, F, FilteredRelation, OuterRef, Q, QuerySet, Subquery, When
from django.db.models import Value as Text
from django.db.models.expressions import Combinable
from django.db.models.functions import Cast, Concat
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.base.core.tables import number_of
from evaluation.base.core.transitions import through
from evaluation.base.roster.lower_offices import WORKS_HERE
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.states import Level, Role
from evaluation.cycle.plan.models import SECOND_REPORTS, Assessment
from evaluation.cycle.plan.queries import plans_seen_by
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import IN_FORCE, NO_YEAR, Participation, PlanState, Process, SubjectKind
from evaluation.cycle.plan.todos import subject_is_late
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import standings
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import public_results
from workflows.kinds import PRIVATE, kinds

ABOVE = frozenset({Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM})


@dataclass(frozen=True, slots=True)
class Subordinate:
    """A lower congress with the figures of its latest published plan.

    If the congress held only single meetings, the year and figures are set, but the fields that describe a plan are
    None. If it has neither a plan nor a meeting, every field but `name` is None.
    """

    name: str
    code: str | None = None
    title: str | None = None
    year: int | None = None
    state: str | None = None
    deputies: int | None = None
    accepted: int | None = None
    late: int | None = None
    due_first: str | None = None  # the kind of the to-do that is due first
    counted: int | None = None
    published: int | None = None
    items_open: int | None = None
    items_overdue: int | None = None
    items_disputed: int | None = None

    @property
    def status(self) -> str:
        return str(PlanState(self.state).label) if self.state else ""

    @property
    def stage(self) -> str:
        return stage_title(kinds()[self.due_first][1]) if self.due_first else ""


def progress_of_subordinates(
    who: Membership, *, with_results: bool = True, year: int | None = None
) -> list[Subordinate]:
    """Return a row for each congress that is directly below the user's congress and uses this site, in one query.

    The figures are for `year`. Without `year`, they are for the year of each congress's latest plan. Single meetings
    count too, whether or not they were joined to a plan.
    """
    if who.congress.level == Level.TOWN:
        return []
    seen = plans_seen_by(who).filter(congress=OuterRef("pk"), subjects=SubjectKind.DEPUTY, state__in=IN_FORCE)
    seen = seen.filter(year=year) if year else seen
    latest = seen.order_by(Case(When(process__in=NO_YEAR, then=1), default=0), "-year", "-pk").values("pk")[:1]
    joined = FilteredRelation("plans", condition=Q(plans__pk=Subquery(latest)))
    below = Congress.objects.filter(WORKS_HERE, parent=who.congress_id, withdrawn_at=None)
    facts = {name: F(f"plan__{name}") for name in ("code", "title", "year", "state")} | _progress()
    facts |= _results() if with_results else {}
    rows = below.annotate(plan=joined).order_by("code").values_list("name", "plan__process", *facts.values())
    return [_subordinate(name, process, dict(zip(facts, values, strict=True))) for name, process, *values in rows]


def _subordinate(name: str, process: str | None, facts: dict[str, Any]) -> Subordinate:
    if process == Process.MEETING:  # a single meeting's title and state do not describe the year
        return Subordinate(name, **facts | dict.fromkeys(("code", "title", "state", "accepted", "due_first")))
    return Subordinate(name, **facts) if process else Subordinate(name)


def _in_year(rows: QuerySet[Any], plan: str) -> Combinable:
    """Return a subquery that counts the `rows` in all of the year's plans and single meetings about deputies.

    `plan` is the lookup path from a row to its plan.
    """
    of_year = {"year": OuterRef("plan__year"), "subjects": SubjectKind.DEPUTY, "state__in": IN_FORCE}
    return number_of(rows.filter(through(plan, Q(**of_year) & ~SECOND_REPORTS)), f"{plan}__congress")


def _deputies(*conditions: Q) -> Combinable:
    return _in_year(Assessment.objects.filter(*conditions, participation=Participation.ACTIVE), "plan")


def _progress() -> dict[str, Combinable]:
    waiting = Todo.objects.filter(period=Concat(Text("plan:"), Cast(OuterRef("plan__pk"), CharField())))
    waiting = waiting.exclude(kind__in=PRIVATE)
    return {
        "deputies": _deputies(),
        "accepted": _deputies(Q(report__state="accepted")),
        "late": _deputies(subject_is_late()),
        "due_first": Subquery(waiting.order_by("due_on", "pk").values("kind")[:1]),
    }


def _results() -> dict[str, Combinable]:
    shown = standings(timezone.localdate())
    public = Result.objects.filter(public_results(), assessment__participation=Participation.ACTIVE)
    return {
        "counted": _deputies(Q(result__isnull=False)),
        "published": _in_year(public, "assessment__plan"),
        **{
            f"items_{name}": _in_year(Item.objects.filter(shown[name]), "assessment__plan")
            for name in ("open", "overdue", "disputed")
        },
    }
