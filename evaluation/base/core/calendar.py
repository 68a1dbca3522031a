"""Working days in mainland China, and reminder times. Never reads the clock.

A year's days off and worked weekends (调休) are announced by the State Council. They are those that an
administrator entered, or else those of the notices that the library holidays has.
In any other year only weekends and the statutory days are days off; pages use `is_known` to warn about this.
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
    """A public holiday. Its Chinese name is part of the name that the library gives its days."""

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
    """The days of one year's notice. Those around New Year may lie in the December before."""

    year: int
    days_off: frozenset[date] = frozenset()
    worked: frozenset[date] = frozenset()
    entered_on: date = date.min


Entries = tuple[Arrangement, ...]  # oldest first; a later one replaces an earlier one of its year


def _entries() -> Entries:
    return ENTERED_HOLIDAYS.answer()


@cache
def statutory_days(year: int) -> Mapping[date, Holiday]:
    """The days that the law itself names (全国年节及纪念日放假办法), without any that is given in lieu or bridged."""
    named = holidays.country_holidays("CN", years=year, observed=False, language="zh_CN")
    return {
        day: holiday
        for day, name in sorted(named.items())
        for holiday in Holiday
        if holiday.chinese in name.replace("农历除夕", "春节")
    }


@cache
def _shipped(year: int) -> Arrangement | None:
    """The library has worked weekends only from a notice. Without one, its days in lieu are guesses."""
    named = holidays.country_holidays("CN", years=year)
    worked = frozenset(day for day in named.weekend_workdays if day.year == year)  # it lists some of other years
    days_off = set(named)
    for holiday, step in product(list(days_off), (-ONE_DAY, ONE_DAY)):  # it leaves out the weekends that adjoin them
        day = holiday + step
        while day.weekday() >= SATURDAY and day not in named.weekend_workdays:
            days_off.add(day)
            day += step
    return Arrangement(year, frozenset(days_off), worked) if worked else None


def _arrangement(year: int, entries: Entries) -> Arrangement | None:
    return next((entry for entry in reversed(entries) if entry.year == year), None) or _shipped(year)


def arrangement_of(year: int) -> Arrangement | None:
    """The entered or shipped days of a year."""
    return _arrangement(year, _entries())


def is_known(year: int) -> bool:
    """Whether the announced days off and worked weekends of this year are known."""
    return bool(_shipped(year) or arrangement_of(year))


def missing_year(today: date) -> int | None:
    """The year to enter now, if any. The notice for the next one is usually out by December."""
    years = [today.year, today.year + 1] if today.month == DECEMBER else [today.year]
    return next((year for year in years if not is_known(year)), None)


def _is_worked(day: date, entries: Entries) -> bool | None:
    """What the law or a notice says of this day; None for an ordinary weekday or weekend."""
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
    """Whether offices work on this day, allowing for moved holidays (调休)."""
    return _works(day, _entries())


def is_day_off(day: date) -> bool:
    """Whether this day is part of a holiday. An ordinary weekend is not."""
    return _is_worked(day, _entries()) is False


def working_days_from(day: date, count: int) -> date:
    """The working day that lies `count` working days after `day` (before it when negative).

    Zero gives the day itself when it is a working day, else the next one.
    """
    return _counted(day, count, _entries())


@lru_cache(maxsize=4096)  # lists repeat the same few dates
def _counted(day: date, count: int, entries: Entries) -> date:
    step = timedelta(days=-1 if count < 0 else 1)
    left = abs(count)
    while left or not _works(day, entries):
        day += step
        if left and _works(day, entries):
            left -= 1
    return day


def last_day_as_told(day: date, told_on: date) -> date:
    """The first working day from `day` on. Days entered since somebody was told it never bring it forward."""
    entries = _entries()
    earlier = sum(entry.entered_on < told_on for entry in entries)
    return max(_counted(day, 0, entries[:count]) for count in range(earlier, len(entries) + 1))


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


def holiday_on(day: date) -> Holiday | None:
    """The public holiday on this day, if any."""
    if not is_day_off(day):
        return None
    if holiday := statutory_days(day.year).get(day):
        return holiday
    # A bridge day is named after the statutory days that it joins; of two holidays, after the one listed first.
    joined = set()
    for step in (-ONE_DAY, ONE_DAY):
        near = day
        while not is_working_day(near):
            joined.add(statutory_days(near.year).get(near))
            near += step
    return next((holiday for holiday in Holiday if holiday in joined), None)
