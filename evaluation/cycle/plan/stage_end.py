"""Until when cards and stations are proposed to stay open to phones."""

from datetime import date

from django.db.models import Min
from django.utils import timezone

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState


def end_of_stage(congress_id: int) -> date | None:
    """Return the next day on which a stage of one of the congress's running plans ends."""
    running = Plan.objects.filter(congress=congress_id, state=PlanState.RUNNING)
    ahead = running.filter(schedule__due_on__gte=timezone.localdate())
    last_day: date | None = ahead.aggregate(last_day=Min("schedule__due_on"))["last_day"]
    return last_day
