"""The speaking clock tells the truth whatever browsers do."""

from collections.abc import Callable
from datetime import UTC, datetime, timedelta

import pytest
import time_machine

from evaluation.cycle.meeting.actions.run_sheet import do_step, pause_clock, start_clock, stop_clock
from evaluation.cycle.meeting.errors import ClockBusy, ClockWrong, WrongState
from evaluation.cycle.meeting.states import ClockState
from tests.evaluation.cycle.meeting.hall import Hall

Make = Callable[..., Hall]
NINE = datetime(2026, 11, 26, 1, 0, tzinfo=UTC)


@pytest.mark.slow
def test_pauses_do_not_count_and_overrun_does(hall: Make) -> None:
    here = hall("county")
    with time_machine.travel(NINE, tick=False) as clock:
        here.to_speeches()
        start_clock(agenda_item=here.place(), by=here.by)
        clock.shift(timedelta(minutes=4))
        assert pause_clock(agenda_item=here.place(), by=here.by).used_seconds == 240
        clock.shift(timedelta(minutes=30))
        start_clock(agenda_item=here.place(), by=here.people.teller)
        clock.shift(timedelta(minutes=7, seconds=5))
        done = stop_clock(agenda_item=here.place(), by=here.by)
    assert (done.used_seconds, done.clock, done.running_since) == (665, ClockState.DONE, None)


@pytest.mark.slow
def test_one_clock_runs_at_a_time(hall: Make) -> None:
    here = hall().to_speeches()
    start_clock(agenda_item=here.place(1), by=here.by)
    with pytest.raises(ClockBusy) as refused:
        start_clock(agenda_item=here.place(2), by=here.by)
    assert "唐小溪" in str(refused.value)


@pytest.mark.slow
def test_pressing_twice_is_reported_and_changes_nothing(hall: Make) -> None:
    here = hall().to_speeches()
    with pytest.raises(ClockWrong):
        pause_clock(agenda_item=here.place(), by=here.by)
    start_clock(agenda_item=here.place(), by=here.by)
    with pytest.raises(ClockWrong):
        start_clock(agenda_item=here.place(), by=here.by)


@pytest.mark.slow
def test_a_clock_stopped_by_mistake_goes_on(hall: Make) -> None:
    here = hall()
    with time_machine.travel(NINE, tick=False) as clock:
        here.to_speeches()
        start_clock(agenda_item=here.place(), by=here.by)
        clock.shift(60)
        stop_clock(agenda_item=here.place(), by=here.by)
        start_clock(agenda_item=here.place(), by=here.by)
        clock.shift(30)
        assert stop_clock(agenda_item=here.place(), by=here.by).used_seconds == 90


@pytest.mark.slow
def test_a_forgotten_clock_ends_with_the_step(hall: Make) -> None:
    here = hall()
    with time_machine.travel(NINE, tick=False) as clock:
        here.to_speeches()
        start_clock(agenda_item=here.place(), by=here.by)
        clock.shift(75)
        do_step(meeting=here.meeting, step="report:1", by=here.by)
    assert (here.place().clock, here.place().used_seconds) == (ClockState.DONE, 75)


def test_no_clock_before_the_meeting(hall: Make) -> None:
    here = hall().prepare()
    with pytest.raises(WrongState):
        start_clock(agenda_item=here.place(), by=here.by)
