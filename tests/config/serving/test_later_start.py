"""A later start leaves out `prepare_site`, unless something has changed for which it runs."""

import shutil
import signal
import sqlite3
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pytest

from config.serving import readiness
from config.serving.markers import running_address
from tests.config.serving.test_first_start import run
from tests.config.serving.test_serve import WITHIN, Site, wait_until
from tests.once import with_tables
from tests.throwaway import free_port

AS_SERVE = {"RUN_BY_SERVE": "yes"}
OFFICE = ("qinghe", "青禾镇人民代表大会", "--level=town", "--term=5", "--since=2021-12-20", "--administrator=heqing")
MANIFEST = "static/staticfiles.json"


@pytest.fixture(scope="module")
def office(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """Its folder, as a start has left it."""
    data = with_tables(tmp_path_factory, tmp_path_factory.mktemp("office") / "data")
    data.chmod(0o700)
    for command in (("create_congress", *OFFICE), ("prepare_site", f"--answer={data.parent / 'answer'}")):
        done = run(data, "manage.py", *command, **AS_SERVE)
        assert done.returncode == 0, done.stderr
    shutil.copytree(data, data.parent / "kept")
    return data


@pytest.fixture
def data(office: Path) -> Path:
    """The same folder for each test, since its path is among the settings."""
    shutil.rmtree(office)
    return shutil.copytree(office.parent / "kept", office)


def is_ready(data: Path, **settings: str) -> bool:
    done = run(data, "-m", "config.serving.readiness", **AS_SERVE, **settings)
    assert done.stderr == ""
    return not done.returncode


def ask(data: Path, query: str) -> list[tuple[object, ...]]:
    with closing(sqlite3.connect(data / "db.sqlite3")) as database, database:
        return database.execute(query).fetchall()


def spoil(data: Path) -> None:
    """A table that the start does not read."""
    [(page,)] = ask(data, "SELECT rootpage FROM sqlite_master WHERE name = 'auth_group'")
    [(size,)] = ask(data, "PRAGMA page_size")
    with (data / "db.sqlite3").open("rb+") as file:
        file.seek((page - 1) * size)
        file.write(b"\xff" * size)


CHANGES: dict[str, Callable[[Path], object]] = {
    "missing migration": lambda data: ask(data, "DELETE FROM django_migrations WHERE app = 'axes'"),
    "newer database": lambda data: ask(data, "INSERT INTO django_migrations VALUES (9999, 'plan', '9999_new', '')"),
    "another database": lambda data: ask(data, "UPDATE django_migrations SET applied = '2026-01-01 00:00:00'"),
    "no office": lambda data: ask(data, "DELETE FROM roster_congress"),
    "damaged database": spoil,
    "marked as damaged": lambda data: (data / "database-damaged").touch(),
    "lost key": lambda data: (data / "secret.key").unlink(),
    "no static folder": lambda data: shutil.rmtree(data / "static"),
    "lost static file": lambda data: (data / "static/config/ui.css").unlink(),
    "unfinished demonstration": lambda data: (data / "demonstration-unfinished.json").touch(),
    "spoilt note": lambda data: (data / readiness.PREPARED).write_bytes(b"\xff"),
}


@pytest.mark.slow
@pytest.mark.parametrize("change", CHANGES)
def test_a_change_of_the_data_needs_a_preparation(data: Path, change: str) -> None:
    assert is_ready(data)
    CHANGES[change](data)
    assert not is_ready(data)


@pytest.mark.slow
def test_work_needs_no_preparation_and_a_changed_setting_does(data: Path) -> None:
    ask(data, "INSERT INTO auth_group (name) VALUES ('青禾')")
    assert is_ready(data, SSH_CONNECTION="no setting")
    assert not is_ready(data, IDLE_MINUTES="20")


@pytest.mark.slow
def test_an_empty_or_missing_database_is_not_touched(data: Path) -> None:
    (file := data / "db.sqlite3").write_bytes(b"")
    assert (is_ready(data), file.read_bytes()) == (False, b"")
    file.unlink()
    assert (is_ready(data), file.exists()) == (False, False)


@pytest.mark.slow
def test_a_warning_about_the_configuration_comes_at_every_start(data: Path) -> None:
    data.chmod(0o755)
    done = run(data, "-m", "config.serving.readiness", **AS_SERVE)
    assert (done.returncode, "config.W003" in done.stderr) == (0, True)


@pytest.mark.slow
def test_a_start_that_skips_the_checks_leaves_them_to_the_next(data: Path) -> None:
    (data / readiness.PREPARED).unlink()
    done = run(data, "manage.py", "prepare_site", f"--answer={data.parent / 'answer'}", "--skip-checks", **AS_SERVE)
    assert (done.returncode, is_ready(data)) == (0, False)


def test_the_program_is_another_after_a_change_to_a_file_or_a_library(
    monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    for folder in (*readiness.OURS, "libraries", "own/app_of_an_office", "voting/__pycache__"):
        (tmp_path / folder).mkdir(parents=True)
    monkeypatch.setattr(readiness, "ROOT", tmp_path)
    monkeypatch.setattr(readiness, "LIBRARIES", tmp_path / "libraries")
    monkeypatch.setattr(readiness, "settings", type("Settings", (), {"INSTALLED_APPS": ["app_of_an_office"]}))
    monkeypatch.syspath_prepend(tmp_path / "own")

    def differs_after(name: str, text: str = "") -> bool:
        before = readiness.program_state()
        (tmp_path / name).write_text(text)
        return readiness.program_state() != before

    assert differs_after("documents/new.css")
    assert differs_after("documents/new.css", "changed")
    assert differs_after("own/app_of_an_office/models.py")
    assert differs_after("libraries/django-99.0.dist-info")
    assert not differs_after("voting/__pycache__/models.pyc")


@contextmanager
def served(data: Path, port: int) -> Iterator[Site]:
    site = Site(data, port, SWEEP_SECONDS="0.5")
    try:
        wait_until(lambda: running_address(data) or site.process.poll() is not None)
        assert site.process.poll() is None, site.rest()
        yield site
    finally:
        site.process.send_signal(signal.SIGINT)
        site.rest()


@pytest.mark.slow
def test_a_later_start_collects_nothing_and_does_its_chores_and_sweeps(data: Path) -> None:
    with served(data, port := free_port()) as first:
        pass
    collected = (data / MANIFEST).stat().st_mtime_ns
    remains = [data / "working-killed.lock", data / "queue/messages/1.unread.msg"]
    for file in remains:
        file.touch()
    ask(data, "DELETE FROM core_lastrun")
    with served(data, port) as later:
        with urllib.request.urlopen(f"http://127.0.0.1:{port}/sign-in/", timeout=WITHIN) as page:
            assert page.status == 200
        assert [file for file in remains if file.exists()] == []
        wait_until(lambda: ask(data, "SELECT 1 FROM core_lastrun WHERE name = 'sweep'"))
    assert (data / MANIFEST).stat().st_mtime_ns == collected
    for site in (first, later):
        assert (f"  http://127.0.0.1:{port}\n" in site.said, "Stopped. The data is kept." in site.said) == (True, True)
        assert "Traceback" not in site.said

    (data / "demonstration").write_text("of this release")
    assert "holds the demonstration" in Site(data, port).rest()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("modules", "unused"),
    [
        ("config.management.commands.serve, config.settings, config.web_server", {"celery", "kombu"}),
        ("config.serving.readiness", {"celery", "viewflow"}),
        ("config.worker", {"celery.bin"}),
        ("config.wsgi", {"cryptography", "docx", "requests", "workflows.rehearsal.play"}),
    ],
)
def test_a_process_loads_no_library_before_it_needs_it(tmp_path: Path, modules: str, unused: set[str]) -> None:
    loaded = run(tmp_path, "-c", f"import sys, {modules}; print(*sys.modules)").stdout.split()
    assert ("config" in loaded, unused.intersection(loaded)) == (True, set())
