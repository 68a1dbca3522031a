"""A clock that is set back stops no scheduled work."""

from datetime import timedelta

import pytest
import time_machine
from celery import Celery
from django.conf import settings
from django.utils import timezone

from evaluation.base.core.models import Job, LastRun
from workflows import health
from workflows.jobs import claim, sweeper

DAY = timedelta(days=1)


@pytest.mark.parametrize("jump", [-DAY, DAY])
def test_sweeps_go_on_after_the_clock_jumps(jump: timedelta, monkeypatch: pytest.MonkeyPatch) -> None:
    app = Celery(broker="memory://", set_as_current=False, fixups=[])
    app.conf.update(beat_schedule={"sweep": {"task": "jobs.sweep", "schedule": 15}}, result_expires=None)
    kind, sent = app.subclass_with_self(settings.CELERY_BEAT_SCHEDULER), []
    monkeypatch.setattr(kind, "apply_entry", lambda *_args, **_more: sent.append(1))
    with time_machine.travel(timezone.now(), tick=False) as clock:
        scheduler = kind(app)
        scheduler.tick()
        clock.shift(jump)
        for _second in range(62):
            assert scheduler.tick() <= 15
            clock.shift(1)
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
    assert {job.key for job in claim.due()} == {"due", "again"}
    assert "sweep" in [sign.name for sign in health.health_checks() if sign.well]
