"""What a superior sees of the congresses below it: progress and what was published, never drafts or opinions."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Case, CharField, Count, FilteredRelation, OuterRef, Q, QuerySet, Subquery, When
from django.db.models import Value as Text
from django.db.models.expressions import Combinable
from django.db.models.functions import Cast, Coalesce, Concat
from django.utils import timezone

from evaluation.core.models import Todo
from evaluation.core.tables import number_of
from evaluation.plan.models import Assessment
from evaluation.plan.queries import plans_seen_by
from evaluation.plan.states import Participation
from evaluation.result.states import ResultState
from evaluation.roster.models import Congress, Membership
from evaluation.roster.states import Level, Role
from workflows.kinds import kinds

ABOVE = frozenset({Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM})


@dataclass(frozen=True, slots=True)
class Subordinate:
    """One congress with the latest plan that it published, if there is one."""

    congress: Congress
    plan: Any  # with the figures of `_progress` and `_results`

    @property
    def stage(self) -> str:
        """Where the year stands: the stage of what is due first."""
        return str(kinds()[self.plan.stage_now][1].label) if self.plan and self.plan.stage_now else ""


def subordinate_congresses(who: Membership) -> QuerySet[Congress]:
    """The congresses directly below that of the reader."""
    return Congress.objects.filter(parent=who.congress_id).order_by("code")


def progress_of_subordinates(who: Membership, *, with_results: bool = True) -> list[Subordinate]:
    """All of them with their latest plans, in one query."""
    if who.congress.level == Level.TOWN:
        return []
    latest = plans_seen_by(who).filter(congress=OuterRef("pk")).order_by("-year", "-pk").values("pk")[:1]
    joined = FilteredRelation("plans", condition=Q(plans__pk=Subquery(latest)))
    figures = _progress() | (_results() if with_results else {})
    congresses = subordinate_congresses(who).annotate(plan=joined).select_related("plan")  # type: ignore[misc]  # just joined
    found = congresses.annotate(**{f"plan_{name}": figure for name, figure in figures.items()})
    lines = [Subordinate(one, getattr(one, "plan", None)) for one in found]
    for line in lines:
        for name in figures if line.plan else ():
            setattr(line.plan, name, getattr(line.congress, f"plan_{name}"))
    return lines


def _deputies(*conditions: Q) -> Coalesce:
    return number_of(Assessment.objects.filter(*conditions, participation=Participation.ACTIVE), "plan", "plan__pk")


def _progress() -> dict[str, Combinable]:
    waiting = Todo.objects.filter(period=Concat(Text("plan:"), Cast(OuterRef("plan__pk"), CharField())))
    late = waiting.filter(due_on__lt=timezone.localdate()).order_by().values("period")
    return {
        "deputies": _deputies(),
        "accepted": _deputies(Q(report__state="accepted")),
        "late": Subquery(late.annotate(found=Count("*")).values("found")),
        "stage_now": Subquery(waiting.order_by("due_on", "pk").values("kind")[:1]),
    }


def _results() -> dict[str, Combinable]:
    counted = Q(result__isnull=False)
    announced = _deputies(counted, ~Q(result__state=ResultState.GRADED))
    published = Case(When(plan__parameters__announce__value="on_the_spot", then=announced), default=0)
    return {"counted": _deputies(counted), "published": published}
