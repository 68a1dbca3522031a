"""A monthly calendar of activities."""

from calendar import Calendar
from contextlib import suppress
from dataclasses import dataclass
from datetime import date, timedelta

from django.db.models import QuerySet
from django.utils import timezone
from django.utils.dateparse import parse_date

from evaluation.base.core.calendar import is_working_day
from evaluation.work.duty.models import Activity
from evaluation.work.duty.states import ActivityState

YEARS = range(1954, 2200)  # from the first congresses to well beyond any plan


def _first_of(month: str) -> date | None:
    with suppress(ValueError):  # such as month 13
        day = parse_date(f"{month}-01")
        return day if day and day.year in YEARS else None
    return None


@dataclass(frozen=True, slots=True)
class Day:
    day: date
    inside: bool  # false for padding days from adjacent months
    works: bool
    is_today: bool
    activities: list[Activity]


class MonthPage:
    """`month` has the form “2027-01”. An invalid value selects the current month."""

    def __init__(self, seen: QuerySet[Activity], month: str) -> None:
        self.today = timezone.localdate()
        self.first = _first_of(month) or self.today.replace(day=1)
        self.seen = seen.exclude(state=ActivityState.CANCELLED)

    @property
    def before(self) -> date:
        return (self.first - timedelta(days=1)).replace(day=1)

    @property
    def after(self) -> date:
        return (self.first + timedelta(days=31)).replace(day=1)

    def weeks(self) -> list[list[Day]]:
        found = Calendar().monthdatescalendar(self.first.year, self.first.month)
        here = list(self.seen.filter(begins_at__date__lte=found[-1][-1], ends_at__date__gte=found[0][0]))
        return [[self._day(day, here) for day in week] for week in found]

    def _day(self, day: date, here: list[Activity]) -> Day:
        on = [one for one in here if timezone.localdate(one.begins_at) <= day <= timezone.localdate(one.ends_at)]
        return Day(day, day.month == self.first.month, is_working_day(day), day == self.today, on)
