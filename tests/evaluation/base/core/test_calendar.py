from datetime import date, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from evaluation.base.core.calendar import (
    SHANGHAI,
    Holiday,
    holiday_on,
    is_day_off,
    is_known,
    is_working_day,
    latest,
    moments,
    morning,
    statutory_days,
    working_days_between,
    working_days_from,
)

DAYS = st.dates(date(2004, 2, 1), date(2040, 11, 30))


@pytest.mark.parametrize(
    ("day", "works"),
    [
        (date(2019, 11, 20), True),  # a Wednesday: the day on which drafts are due in the preset town.toml
        (date(2019, 10, 1), False),
        (date(2019, 10, 12), True),  # a Saturday worked for the National Day
        (date(2019, 10, 13), False),
        (date(2011, 12, 31), True),  # a Saturday worked for the New Year that it adjoins
        (date(2026, 10, 1), False),
        (date(2027, 1, 1), False),
        (date(2027, 1, 31), True),  # a Sunday, by the notice that the library holidays cites
        (date(2027, 2, 12), False),
        (date(2030, 10, 1), False),  # a Tuesday of a year that nobody has announced
        (date(2030, 10, 4), True),  # no bridge day is guessed
        (date(2030, 2, 6), True),  # nor one in lieu of the Spring Festival's Saturday and Sunday
        (date(2030, 10, 5), False),
    ],
)
def test_offices_work_on_the_days_that_the_state_council_named(day: date, *, works: bool) -> None:
    assert is_working_day(day) is works


def test_a_year_that_is_not_announced_says_so() -> None:
    assert (is_known(2019), is_known(2026), is_known(2039)) == (True, True, False)


def test_from_2025_there_are_thirteen_statutory_days_with_new_years_eve_and_2_may() -> None:
    assert [len(statutory_days(year)) for year in (2024, 2025, 2029)] == [11, 13, 13]
    assert {date(2029, 2, 12), date(2029, 5, 2), date(2029, 9, 22)} <= set(statutory_days(2029))


@pytest.mark.parametrize(("year", "count"), [(2024, 251), (2025, 248), (2026, 248)])
def test_a_year_has_the_working_days_of_its_notice(year: int, count: int) -> None:
    assert working_days_between(date(year - 1, 12, 31), date(year, 12, 31)) == count


@pytest.mark.parametrize(
    ("day", "holiday"),
    [
        (date(2025, 1, 28), Holiday.SPRING_FESTIVAL),  # its eve
        (date(2025, 10, 6), Holiday.MID_AUTUMN),
        (date(2025, 10, 8), Holiday.NATIONAL_DAY),  # a bridge day that joins both
        (date(2022, 12, 31), Holiday.NEW_YEAR),
        (date(2025, 10, 12), None),  # an ordinary Sunday
    ],
)
def test_a_day_off_is_named_after_its_holiday(day: date, holiday: Holiday | None) -> None:
    assert holiday_on(day) is holiday


def test_working_days_are_counted_across_a_holiday() -> None:
    before_holiday = date(2019, 9, 30)
    assert working_days_from(before_holiday, 1) == date(2019, 10, 8)
    assert working_days_from(date(2019, 10, 8), -1) == before_holiday
    assert working_days_from(date(2019, 10, 3), 0) == date(2019, 10, 8)
    assert working_days_between(before_holiday, date(2019, 10, 8)) == 1
    assert working_days_between(date(2019, 10, 8), before_holiday) == -1


@given(DAYS, st.integers(-30, 30).filter(bool))
def test_the_day_found_works_and_lies_as_far_as_asked(day: date, count: int) -> None:
    found = working_days_from(day, count)
    assert is_working_day(found)
    if is_working_day(day):
        assert working_days_between(day, found) == count


@given(DAYS, st.lists(st.integers(1, 10)), st.lists(st.integers(1, 10)))
def test_reminders_ascend_and_hold_the_day_itself(day: date, before: list[int], after: list[int]) -> None:
    found = moments(day, before=before, after=after)
    assert found == sorted(set(found))
    assert morning(day) in found


def test_reminders_come_in_the_morning_of_shanghai() -> None:
    assert moments(date(2019, 11, 20), before=(3,), after=(1,)) == [
        datetime(2019, 11, 15, 9, tzinfo=SHANGHAI),
        datetime(2019, 11, 20, 9, tzinfo=SHANGHAI),
        datetime(2019, 11, 21, 9, tzinfo=SHANGHAI),
    ]


def test_the_latest_moment_is_the_one_shown() -> None:
    when = moments(date(2019, 11, 20), before=(3,), after=(1,))
    assert latest(when, when[0]) == when[0]
    assert latest(when, datetime(2019, 11, 20, 23, tzinfo=SHANGHAI)) == when[1]
    assert latest(when, datetime(2019, 11, 1, tzinfo=SHANGHAI)) is None


def test_a_weekend_that_adjoins_a_holiday_is_part_of_it_unless_it_is_worked() -> None:
    adjoining = [date(2027, 1, 2), date(2027, 1, 3), date(2027, 2, 13), date(2027, 4, 3), date(2027, 4, 4)]
    assert [day for day in adjoining if not is_day_off(day)] == []
    assert [day for day in (date(2027, 1, 9), date(2027, 1, 31), date(2027, 2, 14)) if is_day_off(day)] == []
