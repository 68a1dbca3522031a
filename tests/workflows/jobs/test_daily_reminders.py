"""One daily job reminds people of the deadlines of any subject, whatever failed before."""

from datetime import date, datetime

import pytest
import time_machine

from evaluation.base.core.calendar import SHANGHAI
from evaluation.base.core.models import Job, Notice, Todo
from evaluation.base.roster.models import Membership
from evaluation.work.station.actions.concerns import hear
from evaluation.work.suggestion.actions.raisers import submit
from tests.factories import hand_over, make_department, make_station, make_suggestion
from tests.people import People
from workflows.jobs.run import run_due
from workflows.jobs.runners.reminders import remind_every_morning


def at(month: int, day: int, hour: int = 9) -> time_machine.travel:
    return time_machine.travel(datetime(2026, month, day, hour, 30, tzinfo=SHANGHAI), tick=False)


def reminded(who: Membership, month: int, day: int, hour: int = 9) -> int:
    """How many notices a sweep and the workers bring at that time."""
    before = Notice.objects.filter(user=who.user_id).count()
    with at(month, day, hour):
        remind_every_morning()
        run_due()
    return Notice.objects.filter(user=who.user_id).count() - before


@pytest.fixture
def roads(people: People) -> Membership:
    """A department that must reply by 2 June."""
    with at(3, 2):
        roads = make_department(people.insider)
        suggestion = submit(suggestion=make_suggestion(people.deputy), by=people.deputy)
        hand_over(suggestion, people.insider, roads)
        remind_every_morning()
    return roads


@pytest.mark.slow
def test_a_department_is_reminded_before_and_after_the_last_day(roads: Membership) -> None:
    days = {(3, 3): 0, (5, 19): 1, (5, 20): 0, (5, 28): 1, (6, 2): 1, (6, 3): 1}
    assert {day: reminded(roads, *day) for day in days} == days


@pytest.mark.slow
def test_after_downtime_only_the_latest_reminder_is_sent_and_the_same_morning_follows(roads: Membership) -> None:
    assert [reminded(roads, 6, 2, hour) for hour in (7, 9)] == [1, 1]


def test_reminders_go_on_after_a_job_has_failed_for_good(roads: Membership) -> None:
    Job.objects.update(state=Job.State.FAILED)
    assert [reminded(roads, 6, day) for day in (1, 2)] == [0, 1]


def test_a_broken_to_do_stops_no_other_reminder_and_repeats_none(roads: Membership) -> None:
    broken = Todo.objects.get()
    broken.pk, broken.key, broken.subject_id, broken.due_on = None, "broken", 0, date(2026, 6, 1)
    broken.save()
    assert [reminded(roads, 6, 2, hour) for hour in (9, 10)] == [1, 0]
    failing = Job.objects.get(kind="reminders.send")
    assert (failing.state, failing.attempts) == (Job.State.WAITING, 2)


def test_a_deputy_is_reminded_of_a_voters_message(people: People) -> None:
    with at(3, 2):  # to be sorted by 5 March
        station = make_station(people.insider, people.deputy_mandate)
        hear(station=station, by=people.insider, text="柳湾村路灯坏了三盏。", to=people.deputy_mandate)
        remind_every_morning()
    assert [reminded(people.deputy, 3, day) for day in (3, 4, 5, 6)] == [0, 1, 1, 1]
