"""A wrong clock does no lasting harm: far ahead or set back, it holds scheduled work until it is confirmed."""

from collections.abc import Callable
from datetime import timedelta

import pytest
import time_machine
from celery import Celery
from django.conf import settings
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.audit import log_event
from evaluation.base.core.installation import clock
from evaluation.base.core.models import AuditEvent, Job, LastRun, Notice
from evaluation.base.roster.models import Membership
from tests.people import People
from workflows import health
from workflows.jobs import claim, sweeper
from workflows.jobs.run import run_due
from workflows.sleep_watch import SleepWatch

DAY = timedelta(days=1)
SignedIn = Callable[[Membership], Client]


@pytest.mark.parametrize("jump", [-DAY, DAY])
def test_sweeps_go_on_after_the_clock_jumps(jump: timedelta, monkeypatch: pytest.MonkeyPatch) -> None:
    app = Celery(broker="memory://", set_as_current=False, fixups=[])
    app.conf.update(beat_schedule={"sweep": {"task": "jobs.sweep", "schedule": 15}}, result_expires=None)
    kind, sent = app.subclass_with_self(settings.CELERY_BEAT_SCHEDULER), []
    monkeypatch.setattr(kind, "apply_entry", lambda *_args, **_more: sent.append(1))
    with time_machine.travel(timezone.now(), tick=False) as computer:
        scheduler = kind(app)
        scheduler.tick()
        computer.shift(jump)
        for _second in range(62):
            assert scheduler.tick() <= 15
            computer.shift(1)
    assert len(sent) in {4, 5}


@pytest.mark.django_db
def test_jobs_that_were_due_stay_due_and_planned_ones_keep_their_time(monkeypatch: pytest.MonkeyPatch) -> None:
    before = timezone.now() + DAY
    LastRun.objects.create(name="sweep", at=before)
    Job.objects.create(kind="x", key="due", due_at=before)
    Job.objects.create(kind="x", key="again", due_at=before + timedelta(minutes=10), attempts=2)
    Job.objects.create(kind="x", key="planned", due_at=before + timedelta(minutes=10))
    monkeypatch.setattr(health, "STARTED", before.timestamp())
    assert "sweep" in [sign.name for sign in health.health_checks() if not sign.well]
    monkeypatch.setattr(sweeper, "_functions", [health.record_sweep])
    sweeper.sweep(lambda _jobs: None)
    clock.believe_date()
    assert {job.key for job in claim.due()} == {"due", "again"}
    assert "sweep" in [sign.name for sign in health.health_checks() if sign.well]


def sweep_and_work() -> None:
    sweeper.sweep(lambda _jobs: None)
    run_due()


@pytest.fixture
def notice(people: People) -> Notice:
    """A site that has just run, with a notice that is kept for six months."""
    sweep_and_work()
    return Notice.objects.create(congress=people.town, user=people.insider.user, about="kept", text="x")


@pytest.mark.slow
@pytest.mark.django_db
def test_a_clock_far_ahead_purges_nothing_and_correcting_it_ends_the_wait(
    notice: Notice, people: People, signed_in: SignedIn
) -> None:
    planned = set(Job.objects.values_list("key", "state", "due_at"))
    with time_machine.travel(timezone.now() + 365 * DAY):
        sweep_and_work()
        sweep_and_work()
        assert "确认今天的日期" in signed_in(people.insider).get("/").text, "and no password has expired"
        assert "确认今天的日期" not in signed_in(people.deputy).get("/").text
        assert "date" in [sign.name for sign in health.slow_checks() if not sign.well]
    sweep_and_work()
    assert set(Job.objects.values_list("key", "state", "due_at")) >= planned, "tomorrow's reminders stay tomorrow's"
    assert Notice.objects.filter(pk=notice.pk).exists()
    assert "确认今天的日期" not in signed_in(people.insider).get("/").text


@pytest.mark.slow
@pytest.mark.django_db
def test_one_click_confirms_the_day_that_was_shown(notice: Notice, people: People, signed_in: SignedIn) -> None:
    shown = timezone.localdate()
    with time_machine.travel(timezone.now() + 365 * DAY):
        sweep_and_work()
        clerk = signed_in(people.insider)
        clerk.post(reverse("confirm_date"), {"day": shown})
        assert clock.is_date_in_doubt()
        clerk.post(reverse("confirm_date"), {"day": timezone.localdate()})
        assert "delays" in [sign.name for sign in health.slow_checks() if sign.well]
        sweep_and_work()
    assert not Notice.objects.filter(pk=notice.pk).exists()
    assert AuditEvent.objects.filter(action="clock.confirm_date").count() == 1


@pytest.mark.django_db
@pytest.mark.parametrize(("days", "due"), [(29, {"planned", "asked for"}), (31, {"asked for"})])
def test_only_what_people_ask_for_runs_while_the_date_is_in_doubt(
    days: int, due: set[str], monkeypatch, people
) -> None:
    monkeypatch.setattr(sweeper, "_functions", [health.record_sweep])
    LastRun.objects.create(name="sweep", at=timezone.now())  # all that earlier releases recorded
    Job.objects.create(kind="x", key="planned", due_at=timezone.now() + DAY)
    with time_machine.travel(timezone.now() + days * DAY):
        sweeper.sweep(lambda _jobs: None)
        sweeper.sweep(lambda _jobs: None)
        Job.objects.create(kind="x", key="asked for", congress=people.town)
        assert {job.key for job in claim.due()} == due


@pytest.mark.slow
@pytest.mark.django_db
def test_a_clock_that_goes_back_is_shown_and_the_log_is_still_sealed(people: People, signed_in: SignedIn) -> None:
    today = timezone.now()
    for days in (20, 0):
        with time_machine.travel(today + days * DAY):
            sweep_and_work()
            log_event(people.insider, "account.export", people.insider.user)
    with time_machine.travel(today + DAY):
        sweep_and_work()
        last = AuditEvent.objects.filter(congress=people.town).latest("pk")
        clerk = signed_in(people.insider)
        assert "往回调" in clerk.get("/").text
        assert "往回调" not in clerk.post(reverse("confirm_date"), {"day": timezone.localdate()}, follow=True).text
        sweep_and_work()
        assert people.town.log_seals.last().last_event == last.pk


@pytest.mark.slow
@pytest.mark.django_db
def test_the_daily_work_of_a_day_that_comes_twice_is_done_again(people: People) -> None:
    today = timezone.now()
    for days in (2, 3, 1):
        with time_machine.travel(today + days * DAY):
            sweep_and_work()
    with time_machine.travel(today + DAY):
        clock.believe_date()
        log_event(people.insider, "account.export", people.insider.user)
    with time_machine.travel(today + 2 * DAY):
        sweep_and_work()
    assert people.town.log_seals.last().last_event == AuditEvent.objects.filter(congress=people.town).latest("pk").pk


@pytest.mark.slow
@pytest.mark.django_db
@pytest.mark.parametrize(
    ("days", "confirmed"), [((-6200, 365), None), ((365, -6200, 730), None), ((-6200, 365), -6200), ((-40, 365), -40)]
)
def test_no_sequence_of_jumps_purges_anything_under_a_date_that_nobody_confirmed(
    notice: Notice, days, confirmed
) -> None:
    today = timezone.now()
    for jump in days:
        with time_machine.travel(today + jump * DAY):
            if jump == confirmed:
                clock.believe_date()
            sweep_and_work()
            assert clock.is_date_in_doubt() == (jump != confirmed)
    assert Notice.objects.filter(pk=notice.pk).exists()
    assert clock.is_date_in_doubt() == (confirmed is not None), "the true date is believed by itself"


@pytest.mark.django_db
def test_a_clock_that_the_last_release_followed_backwards_is_in_doubt() -> None:
    LastRun.objects.create(name="believed", at=timezone.now())
    LastRun.objects.create(name="set_back", at=timezone.now() + 6200 * DAY)
    assert clock.follow_clock().is_behind
    clock.believe_date()
    assert not clock.is_date_in_doubt()


@pytest.mark.django_db
def test_waking_from_sleep_raises_no_alarm(monkeypatch: pytest.MonkeyPatch) -> None:
    def alarms() -> set[str]:
        signs = (*health.health_checks(), *health.slow_checks())
        return {sign.name for sign in signs if not sign.well} & {"sweep", "delays"}

    monkeypatch.setattr(sweeper, "_functions", [health.record_sweep])
    monkeypatch.setattr(health, "STARTED", 0)
    monkeypatch.setattr(health, "SLEEP", watch := SleepWatch())
    Job.objects.create(kind="x", key="at night", due_at=timezone.now() + DAY / 4)
    with time_machine.travel(timezone.now(), tick=False) as computer:
        watch.tick()
        sweeper.sweep(lambda _jobs: None)
        computer.shift(DAY / 2)
        assert alarms() == set(), "before the first sweep"
        sweeper.sweep(lambda _jobs: None)
        assert alarms() == set(), "while it catches up"
        for _tick in range(40):
            computer.shift(30)
            watch.tick()
        assert alarms() == {"sweep", "delays"}, "awake, and nothing happens"


@pytest.mark.django_db
def test_work_that_a_server_two_minutes_ahead_has_done_stays_done() -> None:
    ahead = timezone.now() + timedelta(minutes=2)
    LastRun.objects.update_or_create(name="sweep", defaults={"at": ahead})
    Job.objects.create(kind="log.seal", key="today", state=Job.State.DONE, finished_at=ahead)
    sweeper.sweep(lambda _job: None)
    assert Job.objects.filter(key="today", state=Job.State.DONE).exists()
