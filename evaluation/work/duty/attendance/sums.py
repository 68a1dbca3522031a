"""Attendance totals, updated on every save so that pages need not aggregate millions of rows."""

from collections.abc import Collection
from typing import Any

from django.db.models import Count, Q, QuerySet, Sum
from django.utils import timezone

from evaluation.base.roster.models import Congress
from evaluation.work.duty.models import Activity, Attendance, DutyYear
from evaluation.work.duty.queries import IN_TOTALS, begun_in
from evaluation.work.duty.states import THERE, ActivityState, Answer, Presence

SUMS = {
    "invited": Count("pk", IN_TOTALS),
    "came": Count("pk", Q(presence__in=THERE)),
    "excused": Count("pk", Q(invited=True, presence=Presence.ABSENT, answer=Answer.EXCUSED)),
    "spoke": Count("pk", Q(spoke=True)),
    "half_days": Sum("activity__half_days", filter=Q(presence__in=THERE), default=0),
}


def sum_up(activity: Activity, mandates: Collection[int] | None = None) -> None:
    """Update the totals after an attendance change, optionally only for `mandates`."""
    activity.came = activity.attendances.filter(presence__in=THERE).count()
    activity.save(update_fields=["came"])
    if activity.state == ActivityState.HELD:
        people = activity.attendances.values("mandate") if mandates is None else mandates
        sum_up_years(activity.congress_id, timezone.localdate(activity.begins_at).year, people)


def sum_up_years(congress_id: int, year: int, mandates: Collection[int] | QuerySet[Attendance, Any]) -> None:
    """Recompute these deputies' yearly totals. The congress lock serialises concurrent updates."""
    list(Congress.objects.select_for_update(no_key=True).filter(pk=congress_id).values_list("pk"))
    held = Attendance.objects.filter(begun_in(year), mandate__in=mandates, activity__state=ActivityState.HELD)
    # Prefix the aliases: one named after a field would shadow it in later filters.
    aliases = {f"sum_{name}": sum_ for name, sum_ in SUMS.items()}
    sums: QuerySet[Attendance, Any] = held.order_by().values("mandate").annotate(**aliases)
    rows = [
        DutyYear(
            congress_id=congress_id, year=year, mandate_id=row["mandate"], **{name: row[f"sum_{name}"] for name in SUMS}
        )
        for row in sums
    ]
    unique = ["mandate", "year"]
    DutyYear.objects.bulk_create(rows, 1000, update_conflicts=True, unique_fields=unique, update_fields=list(SUMS))
