"""Working days in mainland China, and reminder times. Never reads the clock.

Holidays come from the State Council's annual notices, via chinesecalendar (2004 onwards). For a year that the package
does not cover, only weekends are days off; pages can use `is_known` to warn about this.
"""

from collections.abc import Iterable
from datetime import date, datetime, time, timedelta
from functools import cache, lru_cache
from zoneinfo import ZoneInfo

import chinese_calendar

SHANGHAI = ZoneInfo("Asia/Shanghai")
MORNING = time(9)  # when reminders are due
SATURDAY = 5


@cache
def is_known(year: int) -> bool:
    """Whether the public holidays of this year are known."""
    try:
        chinese_calendar.is_workday(date(year, 7, 1))
    except NotImplementedError:
        return False
    return True


@lru_cache(maxsize=4096)  # the library looks through all its holidays for every day
def is_working_day(day: date) -> bool:
    """Whether offices work on this day, allowing for moved holidays (调休). In an unknown year: Mon-Fri."""
    if is_known(day.year):
        return bool(chinese_calendar.is_workday(day))
    return day.weekday() < SATURDAY


@lru_cache(maxsize=4096)  # lists repeat the same few dates
def working_days_from(day: date, count: int) -> date:
    """The working day that lies `count` working days after `day` (before it when negative).

    Zero gives the day itself when it is a working day, else the next one.
    """
    step = timedelta(days=-1 if count < 0 else 1)
    left = abs(count)
    while left or not is_working_day(day):
        day += step
        if left and is_working_day(day):
            left -= 1
    return day


def working_days_between(first: date, last: date) -> int:
    """Count working days after `first`, up to and including `last`; negative if `last` is earlier."""
    if last < first:
        return -working_days_between(last, first)
    return sum(is_working_day(first + timedelta(days=n)) for n in range(1, (last - first).days + 1))


def morning(day: date) -> datetime:
    """Nine o'clock of that day in Shanghai."""
    return datetime.combine(day, MORNING, SHANGHAI)


def moments(due_on: date, *, before: Iterable[int], after: Iterable[int]) -> list[datetime]:
    """Sorted reminder times: the due date, plus the given offsets in working days before and after it."""
    days = {working_days_from(due_on, -count) for count in before}
    days |= {due_on}
    days |= {working_days_from(due_on, count) for count in after}
    return [morning(day) for day in sorted(days)]


def latest(due: Iterable[datetime], now: datetime) -> datetime | None:
    """The last of these moments that is not after `now`."""
    return max((moment for moment in due if moment <= now), default=None)


def holiday_on(day: date) -> "chinese_calendar.Holiday | None":
    """The public holiday on this day, if any. `value` is its English name, `chinese` its Chinese name."""
    off, name = chinese_calendar.get_holiday_detail(day) if is_known(day.year) else (False, None)
    return chinese_calendar.Holiday(name) if off and name else None
