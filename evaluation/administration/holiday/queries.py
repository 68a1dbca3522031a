"""Which years can be entered, and what was planned for a day that has become a holiday."""

from django.db.models import QuerySet
from django.utils import timezone

from evaluation.base.core.calendar import FIRST_ENTERED_YEAR, is_day_off
from evaluation.work.duty.models import Activity
from evaluation.work.duty.states import ActivityState


def open_years() -> list[int]:
    year = timezone.localdate().year
    return [open_year for open_year in (year, year + 1) if open_year >= FIRST_ENTERED_YEAR]


def receptions_on_holidays(activities: QuerySet[Activity]) -> list[Activity]:
    """The coming reception days among these that fall on a holiday. An ordinary weekend is none."""
    coming = activities.filter(reception__isnull=False, state=ActivityState.PLANNED, begins_at__gte=timezone.now())
    return [
        activity
        for activity in coming.select_related("reception__station")
        if is_day_off(timezone.localdate(activity.begins_at))
    ]
