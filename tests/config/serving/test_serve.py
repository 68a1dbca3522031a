"""The one command that serves everything: starts, keeps alive, stops, keeps the data."""

import os
import signal
import socket
import sqlite3
import ssl
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing
from dataclasses import replace
from datetime import date
from http.client import HTTPConnection, HTTPSConnection
from pathlib import Path
from threading import Thread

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
from evaluation.base.core.installation import phone_access
from evaluation.base.core.installation.ports import https_port
from evaluation.base.core.installation.self_signing import make_hall_certificate
from evaluation.base.roster.models import Congress
from tests.once import with_tables
from tests.phone_access import LAPTOP, PHONE, open_phone_access
from tests.throwaway import answers, children, free_port
from tests.windows import clerk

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
        self._listener = Thread(target=self._listen, daemon=True)
        self._listener.start()

    def _listen(self):
        """Read the output as a terminal does: a pipe that nobody reads fills up and halts the program."""
        with self.process.stdout as output:
            for line in output:
                self.said += line

    def wait_until_it_serves(self) -> None:
        deadline = time.monotonic() + WITHIN
        while not serves(self.port):
            assert self.process.poll() is None, self.rest()
            assert time.monotonic() < deadline
            time.sleep(0.1)

    def rest(self) -> str:
        """Wait for its end; everything that it said."""
        self.process.wait(timeout=WITHIN)
        self._listener.join(WITHIN)
        assert not self._listener.is_alive(), "a program that it started still runs"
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
    wait_until(lambda: running_address(data))  # it greets once it has seen the port answer, which may be after us
    family = site.children()
    assert len(family) == 2  # web, worker
    wait_until(lambda: any("nacl" in mapped(pid) for pid in family))
    assert "nacl" not in mapped(site.process.pid), "the process that only watches has loaded the apps"

    settings.DATA_DIR = data
    with pytest.raises(CommandError, match="Another copy already runs"):
        call_command("serve", port=free_port())

    site.process.send_signal(signal.SIGINT)
    assert f"http://127.0.0.1:{site.port}" in site.rest()
    assert site.process.returncode == 0
    assert not [pid for pid in family if alive(pid)]
    assert not answers(site.port)


def test_keeps_the_data_and_restarts_who_crashes(used_data: Path, sites: list[Site]) -> None:
    rows = sqlite3.connect(used_data / "db.sqlite3", isolation_level=None)
    rows.execute("INSERT INTO auth_group (name) VALUES ('青禾')")
    site = Site(used_data, free_port())
    sites.append(site)
    site.wait_until_it_serves()
    assert rows.execute("SELECT name FROM auth_group").fetchall() == [("青禾",)]
    rows.close()

    wait_until(lambda: len(site.children()) == 2)
    family = site.children()
    os.kill(family[0], signal.SIGKILL)
    wait_until(lambda: len(site.children()) == 2 and family[0] not in site.children())
    site.wait_until_it_serves()

    # should the parent itself be killed, its children end too
    orphans = site.children()
    site.process.kill()
    wait_until(lambda: not any(alive(pid) for pid in orphans))


ON_THE_NETWORK = pytest.mark.allow_hosts(["127.0.0.1", LAPTOP])  # where the test's own site listens


def open_until_tomorrow(data: Path, settings: Settings) -> None:
    settings.DATA_DIR = data
    open_phone_access(days=1)


def asks(port: int, path: str, *, source: str = PHONE, https: bool = False) -> tuple[int, str | None]:
    """Return the status and the redirect that phone access answers to a device with this address."""
    options = {"context": ssl._create_unverified_context()} if https else {}  # noqa: S323 - nobody vouches for it
    connect = HTTPSConnection if https else HTTPConnection
    with closing(connect(LAPTOP, port, timeout=WITHIN, source_address=(source, 0), **options)) as device:
        device.request("GET", path)
        answer = device.getresponse()
        return answer.status, answer.getheader("Location")


@ON_THE_NETWORK
def test_phone_access_opens_and_closes_while_the_site_goes_on(used_data, sites, settings):
    (used_data / "open-to-phones").touch()  # as earlier releases left it
    sites.append(site := Site(used_data, port := free_port(), PHONE_HOST=LAPTOP))
    wait_until(lambda: running_address(used_data))
    family = site.children()
    time.sleep(2)
    assert not answers(port, LAPTOP)

    open_until_tomorrow(used_data, settings)
    wait_until(lambda: answers(port, LAPTOP))
    assert not answers(port, "127.0.0.4"), "it listens on the one network alone"
    assert asks(port, "/set-up/", source="127.0.0.1")[0] != 302
    assert not (used_data / "phone-has-connected").exists()
    assert [asks(port, path) for path in ("/help/", "/sign-in/")] == [(200, None), (302, "/enter/")]
    assert (used_data / "phone-has-connected").exists()

    wait_until(lambda: answers(https_port(port), LAPTOP))
    make_hall_certificate([LAPTOP])
    wait_until(lambda: not (used_data / "phone-has-connected").exists() and not answers(https_port(port), LAPTOP))
    wait_until(lambda: answers(port, LAPTOP))
    assert asks(port, "/help/", https=True) == (200, None)
    assert serves(port), "this computer stays on http"

    phone_access.keep_openings([replace(phone_access.openings()[0], last_day=date(2020, 1, 1))])
    wait_until(lambda: site.children() == family)
    assert not answers(port, LAPTOP)


@ON_THE_NETWORK
def test_phones_vote_and_their_access_closes_with_the_meeting(used_data, sites, monkeypatch):
    sites.append(site := Site(used_data, port := free_port(), PHONE_HOST=LAPTOP))
    site.wait_until_it_serves()
    office, cast, voters = clerk.Visitor(f"http://127.0.0.1:{port}"), clerk.cast, []
    clerk.set_up(office)

    def cast_by_phone(_voter, vote, slip):
        if not voters:
            office.sends("hall/open/")  # the run sheet offers it
            wait_until(lambda: answers(port, LAPTOP))
        voters.append(voter := clerk.Visitor(f"http://{LAPTOP}:{port}"))
        voter.session.get_adapter("http://").init_poolmanager(1, 1, source_address=(PHONE, 0))
        cast(voter, vote, slip)

    monkeypatch.setattr(clerk, "cast", cast_by_phone)
    _page, _read_out, book = clerk.hold_a_vote(office)
    assert (len(voters), bool(book)) == (clerk.VOTERS, True)
    wait_until(lambda: not answers(port, LAPTOP))
    assert not (used_data / "open-to-phones").exists()


@ON_THE_NETWORK
def test_cards_get_https_on_a_second_port_by_itself_and_voters_do_not_wait_for_it(used_data, sites, settings):
    port, refusal = free_port(), used_data / "phones-refused"
    open_until_tomorrow(used_data, settings)
    (certificate := used_data / "certificate-for-cards" / "hall.pem").parent.mkdir()
    certificate.write_bytes(bytes(range(256)))
    with socket.create_server((LAPTOP, https_port(port))):
        sites.append(site := Site(used_data, port, PHONE_HOST=LAPTOP))
        wait_until(lambda: refusal.exists() and answers(port, LAPTOP))
        assert asks(port, "/help/") == (200, None)
    wait_until(lambda: not refusal.exists() and answers(https_port(port), LAPTOP))
    assert asks(port, "/") == (200, None), "the page that leads to https"
    assert asks(https_port(port), "/", https=True) == (302, "/sign-in/?next=%2F")
    assert not (used_data / "hall.pem").exists()
    site.process.send_signal(signal.SIGINT)
    assert site.rest().count("cannot sign in by card") == 1
    assert not answers(https_port(port), LAPTOP)


def test_a_port_that_is_taken_for_phones_leaves_the_site_on_this_computer(used_data, sites, settings):
    port, refusal = free_port(), used_data / "phones-refused"
    open_until_tomorrow(used_data, settings)
    with socket.create_server((LAPTOP, port)):
        sites.append(site := Site(used_data, port, PHONE_HOST=LAPTOP))
        wait_until(refusal.exists)
        assert serves(port)
    wait_until(lambda: not refusal.exists() and answers(port, LAPTOP))
    site.process.send_signal(signal.SIGINT)
    assert site.rest().count("Only this computer can open the site") == 1
    assert "Traceback" not in site.said
    assert not answers(port, LAPTOP)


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


@ON_THE_NETWORK
def test_a_site_that_is_started_for_the_network_has_no_phone_access(used_data, sites, settings):
    open_until_tomorrow(used_data, settings)
    sites.append(site := Site(used_data, free_port(), HOST=LAPTOP))
    wait_until(lambda: running_address(used_data))
    assert asks(site.port, "/sign-in/") == (302, "/set-up/")
    assert (len(site.children()), (used_data / "phones-refused").exists()) == (2, False)
