"""What the site says of itself, to programs and to people."""

import shutil
from collections.abc import Callable
from datetime import timedelta
from pathlib import Path
from typing import NamedTuple
from unittest.mock import patch

import pytest
import time_machine
from django.core import mail
from django.db import OperationalError, connection
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from pytest_django import Settings

from evaluation.base.core.models import Job, LastRun, Notice
from evaluation.base.roster.models import Membership, User
from tests.people import People
from workflows import health
from workflows.jobs import sweeper
from workflows.jobs.run import run_due
from workflows.jobs.runners.notices import check_health_every_hour
from workflows.jobs.sweeper import sweep

pytestmark = pytest.mark.django_db


class Usage(NamedTuple):
    free: int


def ask(path: str, **headers: str) -> tuple[int, str]:
    answer = Client().get(path, HTTP_HOST="10.0.0.7:8000", **headers)  # type: ignore[arg-type]
    return answer.status_code, answer.content.decode()


def test_a_program_that_watches_needs_neither_name_nor_encryption(settings: Settings) -> None:
    settings.ALLOWED_HOSTS, settings.SECURE_SSL_REDIRECT = ["npc.example.org"], True
    assert ask("/healthz") == (200, "ok\n")
    assert ask("/readyz") == (200, "ready\n")


def test_a_machine_that_cannot_answer_pages_says_so(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: Usage(1024))
    assert ask("/readyz") == (503, "the disk is full\n")

    def gone() -> None:
        raise OperationalError

    monkeypatch.setattr(connection, "cursor", gone)
    assert ask("/readyz")[0] == 503
    assert ask("/healthz")[0] == 200, "this program runs all the same"


def test_figures_are_for_the_machine_itself() -> None:
    Job.objects.create(kind="papers.make", key="one", state=Job.State.FAILED, finished_at=timezone.now())
    Job.objects.create(kind="log.seal", key="old", state=Job.State.FAILED, finished_at=timezone.now() - timedelta(2))
    status, told = ask("/metrics")
    assert status == 200
    assert "duty_jobs_failed 1" in told
    assert ask("/metrics", REMOTE_ADDR="192.168.1.5")[0] == 404
    assert ask("/metrics", HTTP_X_FORWARDED_FOR="192.168.1.5")[0] == 404


def test_who_looks_after_the_program_reads_it_in_sentences(
    people: People,
    signed_in: Callable[[Membership], Client],
    settings: Settings,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    settings.DATA_DIR = tmp_path
    monkeypatch.setattr(health, "STARTED", 0)
    browser = signed_in(people.administrator)
    assert "已停止处理" in browser.get("/").content.decode()
    assert "已停止处理" not in signed_in(people.deputy).get("/").content.decode()

    sweep(lambda _job: None)
    page = browser.get(reverse("health")).content.decode()
    assert "提醒、文书和时限正常处理" in page
    assert "没有失败的后台任务" in page
    assert "尚未备份" in page
    health.backed_up()
    settings.DATA_DIR = tmp_path.parent  # as on another machine
    page = browser.get(reverse("health")).content.decode()
    assert "尚未备份" not in page
    assert "已停止处理" not in page

    LastRun.objects.update(at=timezone.now() - timedelta(hours=1))
    assert "已停止处理" in browser.get(reverse("health")).content.decode()


def test_the_administrator_is_notified_of_each_problem_once_a_day(
    people: People, settings: Settings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    settings.DATA_DIR, settings.MAIL_LEAVES = tmp_path, True
    User.objects.update(email="office@example.org")
    morning = timezone.localtime().replace(hour=8, minute=1) + timedelta(days=1)
    assert check_health_every_hour in sweeper._functions
    monkeypatch.setattr(sweeper, "_functions", [health.record_sweep, check_health_every_hour])
    monkeypatch.setattr(health, "missing_year", lambda _today: None)  # depends on the day of the run
    monkeypatch.setattr(health, "STARTED", (morning + timedelta(hours=1)).timestamp())

    def notified_after(hours: int) -> list[str]:
        with time_machine.travel(morning + timedelta(hours=hours)):
            sweep(lambda _jobs: None)
            run_due()
        return [notice.about.split(":")[1] for notice in Notice.objects.filter(user=people.administrator.user)]

    assert notified_after(0) == notified_after(1) == [], "only just started"
    assert notified_after(2) == notified_after(3) == ["backup"]
    assert "尚未备份" in mail.outbox[0].body
    Job.objects.create(kind="papers.make", key="one", state=Job.State.FAILED, finished_at=morning)
    assert notified_after(4) == ["failures", "backup"]
    assert notified_after(25) == ["backup", "failures", "backup"]
    assert not Notice.objects.exclude(user__memberships__role=people.administrator.role)


def test_server_errors_are_counted_without_the_database(settings: Settings, tmp_path: Path) -> None:
    settings.DATA_DIR = tmp_path
    browser = Client(raise_request_exception=False)
    assert browser.get("/v/ABCDEF/").status_code == 404
    assert "duty_server_errors_total 0\nduty_database_up 1\n" in ask("/metrics")[1]
    with patch.object(connection, "cursor", side_effect=OperationalError):
        assert {browser.get("/v/ABCDEF/").status_code, browser.get("/sign-in/").status_code, ask("/readyz")[0]} == {503}
        assert "duty_server_errors_total 2\nduty_database_up 0\n" in ask("/metrics")[1]
        assert (tmp_path / "server-errors").read_text() == "..", "nothing about who asked for what"
        settings.DATA_DIR = tmp_path / "lost"
        assert browser.get("/sign-in/").status_code == 503


def test_a_new_web_worker_does_not_hide_a_dead_beat(settings: Settings, monkeypatch: pytest.MonkeyPatch) -> None:
    LastRun.objects.create(name="sweep", at=timezone.now() - timedelta(hours=1))
    monkeypatch.setattr(health, "STARTED", timezone.now().timestamp())
    assert "duty_seconds_since_sweep 36" in ask("/metrics")[1]
    assert "sweep" in [sign.name for sign in health.health_checks() if sign.well], "a laptop that was just switched on"
    settings.BEHIND_PROXY = True
    assert "sweep" in [sign.name for sign in health.health_checks() if not sign.well]


def test_a_key_holder_that_is_down_is_named_and_counted(settings: Settings) -> None:
    settings.KEY_HOLDERS = ["127.0.0.1:1"]
    [sign] = (sign for sign in health.slow_checks() if sign.name == "keys")
    assert not sign.well
    assert "127.0.0.1:1" in str(sign.words)
    assert "duty_key_holders_down 1\n" in ask("/metrics")[1]
