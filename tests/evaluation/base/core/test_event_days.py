"""One check judges the day of an event."""

from datetime import date

import pytest
import time_machine

from evaluation.base.core.errors import DayInFuture, DayTooEarly
from evaluation.base.core.recording import check_event_day, event_day_error


@pytest.fixture(autouse=True)
def _just_after_midnight():
    with time_machine.travel("2027-01-01T00:07:00+08:00"):
        yield


@pytest.mark.parametrize(
    ("day", "words"),
    [
        ("1999-12-31", "过早"),
        ("2000-01-01", ""),
        ("2000-01-02", ""),
        ("2026-12-31", ""),
        ("2027-01-01", ""),
        ("2027-01-02", "还未到"),
    ],
)
def test_a_day_lies_in_this_century_and_not_after_today(day, words):
    error = event_day_error(date.fromisoformat(day))
    assert words in error
    assert bool(error) == bool(words)


def test_a_day_is_not_before_what_it_follows():
    first = date(2026, 12, 31)
    with pytest.raises(DayTooEarly, match="会议"):
        check_event_day(date(2026, 12, 30), first, "这是会议的日期。")
    check_event_day(first, first)
    check_event_day(date(2027, 1, 1), first)
    with pytest.raises(DayInFuture):
        check_event_day(date(2027, 1, 2), first)
