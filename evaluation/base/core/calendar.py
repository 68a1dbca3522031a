"""Calculates working days in mainland China, and reminder times. It never reads the clock.

The State Council announces each year's days off and working weekends (调休). An administrator can enter them; otherwise
they come from the `holidays` library. In a year that neither source covers, only weekends and statutory holidays are
days off. Pages use `is_known` to warn about such a year.
"""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from enum import Enum
from functools import cache, lru_cache
from itertools import product
from zoneinfo import ZoneInfo

import holidays

from evaluation.base.core.hooks import ENTERED_HOLIDAYS

SHANGHAI = ZoneInfo("Asia/Shanghai")
MORNING = time(9)  # when reminders are due
SATURDAY = 5
DECEMBER = 12
ONE_DAY = timedelta(days=1)
FIRST_ENTERED_YEAR = 2027


class Holiday(Enum):
    """A public holiday. Its Chinese name is a substring of the name that the `holidays` library gives its days."""

    NEW_YEAR = "New Year's Day", "元旦"
    SPRING_FESTIVAL = "Spring Festival", "春节"
    TOMB_SWEEPING = "Tomb-sweeping Day", "清明"
    LABOUR_DAY = "Labour Day", "劳动节"
    DRAGON_BOAT = "Dragon Boat Festival", "端午"
    NATIONAL_DAY = "National Day", "国庆节"
    MID_AUTUMN = "Mid-autumn Festival", "中秋"
    VICTORY_2015 = "Anti-Fascist 70th Day", "中国人民抗日战争暨世界反法西斯战争胜利70周年纪念日"

    def __init__(self, english: str, chinese: str) -> None:
        self.english = english
        self.chinese = chinese


@dataclass(frozen=True, slots=True)
class Arrangement:
    """The days off and working weekends announced for one year. Those for New Year may be in the previous December."""

    year: int
    days_off: frozenset[date] = frozenset()
    worked: frozenset[date] = frozenset()
    entered_on: date = date.min


Entries = tuple[Arrangement, ...]  # oldest first; a later entry replaces an earlier one for the same year


def _entries() -> Entries:
    return ENTERED_HOLIDAYS.answer()


@cache
def statutory_days(year: int) -> Mapping[date, Holiday]:
    """Return the holidays named in the law (全国年节及纪念日放假办法), without days in lieu or bridge days."""
    named = holidays.country_holidays("CN", years=year, observed=False, language="zh_CN")
    return {
        day: holiday
        for day, name in sorted(named.items())
        for holiday in Holiday
        if holiday.chinese in name.replace("农历除夕", "春节")
    }


@cache
def _from_library(year: int) -> Arrangement | None:
    """Return the year's arrangement from the `holidays` library, or None if the library lacks the announcement.

    The library lists working weekends only for announced years. For other years its days in lieu are guesses.
    """
    named = holidays.country_holidays("CN", years=year)
    worked = frozenset(day for day in named.weekend_workdays if day.year == year)  # the library also lists other years
    days_off = set(named)
    # The library omits the weekends next to a holiday, so add them.
    for holiday, step in product(list(days_off), (-ONE_DAY, ONE_DAY)):
        day = holiday + step
        while day.weekday() >= SATURDAY and day not in named.weekend_workdays:
            days_off.add(day)
            day += step
    return Arrangement(year, frozenset(days_off), worked) if worked else None


def _arrangement(year: int, entries: Entries) -> Arrangement | None:
    return next((entry for entry in reversed(entries) if entry.year == year), None) or _from_library(year)


def arrangement_of(year: int) -> Arrangement | None:
    """Return the year's days off and working weekends: those entered by hand, or else those from the library."""
    return _arrangement(year, _entries())


def is_known(year: int) -> bool:
    """Return whether the announced days off and working weekends of this year are known."""
    return bool(_from_library(year) or arrangement_of(year))


def missing_year(today: date) -> int | None:
    """Return the year whose holidays should be entered now, if any. From December on, next year counts too."""
    years = [today.year, today.year + 1] if today.month == DECEMBER else [today.year]
    return next((year for year in years if not is_known(year)), None)


def _is_worked(day: date, entries: Entries) -> bool | None:
    """Return whether the law or an announcement makes this a working day, or None if neither mentions the day."""
    if day in statutory_days(day.year):
        return False
    for year in (day.year + 1, day.year) if day.month == DECEMBER else (day.year,):
        days = _arrangement(year, entries)
        if days and (day in days.worked or day in days.days_off):
            return day in days.worked
    return None


@lru_cache(maxsize=4096)  # lists ask about the same days again and again
def _works(day: date, entries: Entries) -> bool:
    is_worked = _is_worked(day, entries)
    return day.weekday() < SATURDAY if is_worked is None else is_worked


def is_working_day(day: date) -> bool:
    """Return whether offices work on this day, allowing for moved holidays (调休)."""
    return _works(day, _entries())


def is_day_off(day: date) -> bool:
    """Return whether this day is part of a holiday. An ordinary weekend is not."""
    return _is_worked(day, _entries()) is False


def working_days_from(day: date, count: int) -> date:
    """Return the working day that is `count` working days after `day`, or before it if `count` is negative.

    A count of zero gives `day` itself if it is a working day, and otherwise the next working day.
    """
    return _add_working_days(day, count, _entries())


@lru_cache(maxsize=4096)  # lists repeat the same few dates
def _add_working_days(day: date, count: int, entries: Entries) -> date:
    step = timedelta(days=-1 if count < 0 else 1)
    left = abs(count)
    while left or not _works(day, entries):
        day += step
        if left and _works(day, entries):
            left -= 1
    return day


def last_day_as_told(day: date, told_on: date) -> date:
    """Return a deadline that was announced on `told_on`: the first working day on or after `day`.

    Holidays that were entered after the announcement can postpone the deadline, but never bring it forward.
    """
    entries = _entries()
    earlier = sum(entry.entered_on < told_on for entry in entries)
    return max(_add_working_days(day, 0, entries[:count]) for count in range(earlier, len(entries) + 1))


def working_days_between(first: date, last: date) -> int:
    """Count working days after `first`, up to and including `last`; negative if `last` is earlier."""
    if last < first:
        return -working_days_between(last, first)
    return sum(is_working_day(first + timedelta(days=n)) for n in range(1, (last - first).days + 1))


def morning(day: date) -> datetime:
    """Return 09:00 on that day, Shanghai time."""
    return datetime.combine(day, MORNING, SHANGHAI)


def moments(due_on: date, *, before: Iterable[int], after: Iterable[int]) -> list[datetime]:
    """Return the sorted reminder times: on the due date, and the given numbers of working days before and after it."""
    days = {working_days_from(due_on, -count) for count in before}
    days |= {due_on}
    days |= {working_days_from(due_on, count) for count in after}
    return [morning(day) for day in sorted(days)]


def latest(due: Iterable[datetime], now: datetime) -> datetime | None:
    """Return the last of these times that is not after `now`, or None."""
    return max((moment for moment in due if moment <= now), default=None)


def holiday_on(day: date) -> Holiday | None:
    """Return the public holiday that this day belongs to, or None."""
    if not is_day_off(day):
        return None
    if holiday := statutory_days(day.year).get(day):
        return holiday
    # A bridge day belongs to the statutory holiday that it adjoins. Between two, the one listed first wins.
    joined = set()
    for step in (-ONE_DAY, ONE_DAY):
        near = day
        while not is_working_day(near):
            joined.add(statutory_days(near.year).get(near))
            near += step
    return next((holiday for holiday in Holiday if holiday in joined), None)
