"""The one command that serves everything: starts, keeps alive, stops, keeps the data."""

import os
import signal
import socket
import sqlite3
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations.recorder import MigrationRecorder
from pytest_django import Settings

from config.management.commands import serve
from config.management.commands.prepare_site import (
    Command,
    _may_take_demo_data,
    refuse_data_of_a_trial_version,
)
from config.serving.markers import running_address
from config.serving.programs import Web
from config.serving.supervisor import Process, Supervisor
from evaluation.base.roster.models import Congress
from tests.once import with_tables
from tests.throwaway import answers, children, free_port

pytestmark = [pytest.mark.slow, pytest.mark.first]
ROOT = Path(__file__).resolve().parents[3]
WITHIN = 240  # seconds; a slow machine starts slowly


class Site:
    def __init__(self, data: Path, port: int, program: Sequence[str] = ("manage.py",), **more: str) -> None:
        self.port = port
        environment = os.environ | {"DATA_DIR": str(data), "PORT": str(port), "DEMO": "no", "LC_ALL": "C.UTF-8"}
        environment |= {"DJANGO_SETTINGS_MODULE": "config.settings", **more}
        for name in ("DATABASE_URL", "CELERY_BROKER_URL"):
            environment.pop(name, None)
        self.process = subprocess.Popen(
            [sys.executable, *program, "serve"],
            env=environment,
            cwd=ROOT,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.said = ""

    def wait_until_it_serves(self) -> None:
        deadline = time.monotonic() + WITHIN
        while not serves(self.port):
            assert self.process.poll() is None, self.rest()
            assert time.monotonic() < deadline
            time.sleep(0.1)

    def rest(self) -> str:
        """Wait for its end; everything that it said."""
        self.said += self.process.communicate(timeout=WITHIN)[0]
        return self.said

    def children(self) -> list[int]:
        return sorted(children(self.process.pid))


@pytest.fixture
def data(tmp_path: Path) -> Path:
    """No folder yet, as at the first start."""
    return tmp_path / "var"


@pytest.fixture
def used_data(data: Path, tmp_path_factory: pytest.TempPathFactory) -> Path:
    return with_tables(tmp_path_factory, data)


@pytest.fixture
def sites() -> Iterator[list[Site]]:
    started: list[Site] = []
    yield started
    for site in started:
        if site.process.poll() is None:
            site.process.kill()
        if site.process.stdout:
            site.process.stdout.close()
        site.process.wait()


def serves(port: int) -> bool:
    """Whether a page comes."""
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/set-up/", timeout=30) as answer:
            return bool(answer.status == 200)
    except OSError:
        return False


def wait_until(comes_true: Callable[[], object]) -> None:
    deadline = time.monotonic() + WITHIN
    while not comes_true():
        assert time.monotonic() < deadline
        time.sleep(0.25)


def alive(pid: int) -> bool:
    try:
        os.kill(pid, 0)
    except ProcessLookupError:
        return False
    return True


def mapped(pid: int) -> str:
    """Names the compiled libraries that it has loaded."""
    return Path(f"/proc/{pid}/maps").read_text()


def test_serves_alone_and_stops_at_ctrl_c(data: Path, sites: list[Site], settings: Settings) -> None:
    site = Site(data, free_port())
    sites.append(site)
    site.wait_until_it_serves()
    family = site.children()
    assert len(family) == 3  # web, worker, beat
    wait_until(lambda: any("nacl" in mapped(pid) for pid in family))
    assert "nacl" not in mapped(site.process.pid), "the process that only watches has loaded the apps"

    settings.DATA_DIR = data
    with pytest.raises(CommandError, match="Another copy already runs"):
        call_command("serve", port=free_port())

    wait_until(lambda: running_address(data))  # it greets once it has seen the port answer, which may be after us
    site.process.send_signal(signal.SIGINT)
    assert f"http://127.0.0.1:{site.port}" in site.rest()
    assert site.process.returncode == 0
    assert not [pid for pid in family if alive(pid)]
    assert not answers(site.port)


def test_keeps_the_data_opens_to_phones_and_restarts_who_crashes(used_data: Path, sites: list[Site]) -> None:
    rows = sqlite3.connect(used_data / "db.sqlite3", isolation_level=None)
    rows.execute("INSERT INTO auth_group (name) VALUES ('青禾')")
    (used_data / "open-to-phones").touch()
    site = Site(used_data, free_port(), PHONE_HOST="127.0.0.2")
    sites.append(site)
    wait_until(lambda: answers(site.port, "127.0.0.2"))
    assert not answers(site.port)
    assert rows.execute("SELECT name FROM auth_group").fetchall() == [("青禾",)]
    rows.close()

    wait_until(lambda: len(site.children()) == 3)
    former = set(site.children())
    (used_data / "open-to-phones").unlink()
    wait_until(lambda: not answers(site.port, "127.0.0.2") and answers(site.port))
    # the worker and the beat are replaced after the web server, which answers by then
    wait_until(lambda: len(now := set(site.children())) == 3 and not now & former)

    family = site.children()
    os.kill(family[0], signal.SIGKILL)
    wait_until(lambda: len(site.children()) == 3 and family[0] not in site.children())
    site.wait_until_it_serves()

    # should the parent itself be killed, its children end too
    orphans = site.children()
    site.process.kill()
    wait_until(lambda: not any(alive(pid) for pid in orphans))


def test_a_port_that_is_taken_for_phones_leaves_the_site_on_this_computer(used_data: Path, sites: list[Site]) -> None:
    marker, port = used_data / "open-to-phones", free_port()
    with socket.create_server(("127.0.0.2", port)):
        marker.touch()  # left from the last meeting
        site = Site(used_data, port, PHONE_HOST="127.0.0.2")
        sites.append(site)
        site.wait_until_it_serves()
        assert not marker.exists()
        marker.touch()  # the button
        wait_until(lambda: not marker.exists())
        site.wait_until_it_serves()
        assert f"127.0.0.2:{port}" in (used_data / "phones-refused").read_text()
    marker.touch()
    wait_until(lambda: not (used_data / "phones-refused").exists() and answers(port, "127.0.0.2"))
    site.process.send_signal(signal.SIGINT)
    assert site.rest().count("Only this computer can open the site") == 2
    assert "Traceback" not in site.said


@pytest.mark.django_db
def test_made_up_people_are_never_mixed_with_a_real_office(settings: Settings, tmp_path: Path) -> None:
    settings.DATA_DIR = tmp_path
    office = Congress.objects.create(code="real", name="实有人大", level="town")
    assert not _may_take_demo_data()
    office.delete()
    assert _may_take_demo_data()
    Congress.objects.create(code="made-up", name="演示人大", level="town")
    assert _may_take_demo_data()  # begun with them: the next start goes on


def test_missing_holidays_are_not_printed_at_the_start(settings, time_machine, capsys, db):
    settings.SILENCED_SYSTEM_CHECKS = []
    time_machine.move_to("2099-12-30")
    call_command("check")
    assert "config.W009" in capsys.readouterr().err
    Command().check()
    assert "config.W009" not in capsys.readouterr().err


def test_a_taken_port_is_refused_before_anything_happens(settings: Settings, tmp_path: Path) -> None:
    """The database is closed to this test: it would fail if the command went there."""
    settings.DATA_DIR = tmp_path
    with socket.create_server(("127.0.0.1", 0)) as taken, pytest.raises(CommandError, match="Choose another port"):
        call_command("serve", host="127.0.0.1", port=taken.getsockname()[1])


def test_phones_are_served_on_every_address_unless_one_is_named(monkeypatch):
    monkeypatch.delenv("PHONE_HOST", raising=False)
    assert serve.listening(Web(), opened=True).host in serve.ANYWHERE
    monkeypatch.setenv("PHONE_HOST", "127.0.0.2")
    assert [serve.listening(Web(), opened).host for opened in (False, True)] == ["127.0.0.1", "127.0.0.2"]


@pytest.mark.parametrize(
    ("engine", "unix", "expected"),
    [("sqlite3", True, ("1", "16")), ("postgresql", True, ("4", "4")), ("postgresql", False, ("1", "16"))],
)
def test_a_laptop_and_windows_have_one_worker_with_all_threads(monkeypatch, settings, engine, unix, expected):
    monkeypatch.setitem(settings.DATABASES["default"], "ENGINE", engine)
    monkeypatch.setattr("config.serving.programs.UNIX", unix)
    monkeypatch.setattr(os, "cpu_count", lambda: 8)
    line = serve.processes_of(Web())[0].command
    assert tuple(line[line.index(flag) + 1] for flag in ("--workers", "--blocking-threads")) == expected


@pytest.mark.parametrize("name", ["install-on-one-computer.md", "install-on-one-computer.zh-CN.md"])
def test_the_guide_says_where_the_first_office_is_created(name: str) -> None:
    guide = (ROOT / "docs" / "operate" / name).read_text(encoding="utf-8")
    assert "`DATA_DIR=…`" in guide
    assert "`DATABASE_URL=…`" in guide


@pytest.mark.django_db
def test_data_of_a_trial_version_is_refused_with_what_to_do(monkeypatch: pytest.MonkeyPatch) -> None:
    refuse_data_of_a_trial_version()
    monkeypatch.setattr(MigrationRecorder, "applied_migrations", lambda _self: {("archive", "0002_kit"): None})
    with pytest.raises(CommandError, match="DATA_DIR=folder"):
        refuse_data_of_a_trial_version()


@pytest.mark.django_db
def test_a_trial_version_is_known_by_its_columns_too() -> None:
    with connection.cursor() as cursor:
        cursor.execute("ALTER TABLE cases_step DROP COLUMN due_on")
    with pytest.raises(CommandError, match="trial version"):
        refuse_data_of_a_trial_version()


def test_the_worker_takes_over_from_the_demonstration_and_the_site_stays():
    web = Web()
    assert [process.name for process in serve.processes_of(web, filling=True)] == ["web", serve.FILLER]
    waits, said = [sys.executable, "-c", "import time; time.sleep(60)"], []
    site, filler = Process("web", waits), Process(serve.FILLER, [sys.executable, "-c", ""])
    supervisor = Supervisor([site, filler], dict(os.environ), said.append)
    try:
        for process in supervisor.processes:
            process.start(supervisor.environment)
        before = site.popen.pid
        supervisor.exchange(serve.FILLER, [Process("worker", waits)])
        assert {process.name: process.popen.poll() for process in supervisor.processes} == {"web": None, "worker": None}
        assert (site.popen.pid, said) == (before, [])
    finally:
        supervisor.stop()


def test_a_site_that_is_started_for_the_network_forgets_the_button(used_data, sites):
    (marker := used_data / "open-to-phones").touch()
    sites.append(site := Site(used_data, free_port(), HOST="127.0.0.2", PHONE_HOST="127.0.0.2"))
    wait_until(lambda: answers(site.port, "127.0.0.2"))
    assert not marker.exists()
