"""What a superior sees of the congresses below it: progress and what was published, never drafts or opinions."""

from dataclasses import dataclass
from typing import Any

from django.db.models import Case, CharField, Count, OuterRef, QuerySet, Subquery, When
from django.db.models import Value as Text
from django.db.models.functions import Cast, Concat
from django.utils import timezone

from evaluation.core.models import Todo
from evaluation.core.tables import number_of
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.queries import plans_seen_by
from evaluation.plan.states import Participation
from evaluation.result.models import Result
from evaluation.result.states import ResultState
from evaluation.roster.models import Congress, Membership
from evaluation.roster.states import Level, Role
from workflows.kinds import kinds

ABOVE = frozenset({Role.ADMINISTRATOR, Role.ORGANISER, Role.PRESIDIUM})


@dataclass(frozen=True, slots=True)
class Subordinate:
    """One congress with the latest plan that it published, if there is one."""

    congress: Congress
    plan: Any  # with the figures that `_measured` adds

    @property
    def stage(self) -> str:
        """Where the year stands: the stage of what is due first."""
        return str(kinds()[self.plan.stage_now][1].label) if self.plan and self.plan.stage_now else ""


def subordinate_congresses(who: Membership) -> QuerySet[Congress]:
    """The congresses directly below that of the reader."""
    return Congress.objects.filter(parent=who.congress_id).order_by("code")


def progress_of_subordinates(who: Membership) -> list[Subordinate]:
    """All of them with their latest plans, in two queries."""
    if who.congress.level == Level.TOWN:
        return []
    latest = plans_seen_by(who).filter(congress=OuterRef("pk")).order_by("-year", "-pk").values("pk")[:1]
    congresses = list(subordinate_congresses(who).annotate(latest=Subquery(latest)))
    plans = _measured(Plan.objects.order_by()).in_bulk([one.latest for one in congresses if one.latest])
    return [Subordinate(one, plans.get(one.latest)) for one in congresses]


def _measured(plans: QuerySet[Plan]) -> QuerySet[Plan]:
    waiting = Todo.objects.filter(period=Concat(Text("plan:"), Cast(OuterRef("pk"), CharField())))
    late = waiting.filter(due_on__lt=timezone.localdate()).order_by().values("period")
    active = Assessment.objects.filter(participation=Participation.ACTIVE)
    results = Result.objects.filter(assessment__participation=Participation.ACTIVE)
    announced = number_of(results.exclude(state=ResultState.GRADED), "assessment__plan")
    return plans.annotate(
        deputies=number_of(active, "plan"),
        accepted=number_of(active.filter(report__state="accepted"), "plan"),
        counted=number_of(results, "assessment__plan"),
        published=Case(When(parameters__announce__value="on_the_spot", then=announced), default=0),
        late=Subquery(late.annotate(found=Count("pk")).values("found")),
        stage_now=Subquery(waiting.order_by("due_on", "pk").values("kind")[:1]),
    )
