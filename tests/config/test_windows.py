"""The product without what only Linux has (`tests/windows`): simulated. `make windows` runs it under Wine."""

import os
import signal
import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
from django.core.signals import request_started

from documents import portable
from documents.conversion import libreoffice
from documents.portable import without_quick_edit
from tests.config.serving.test_serve import Site, wait_until
from tests.once import with_tables
from tests.throwaway import answers, free_port
from voting import workers

pytestmark = [pytest.mark.slow, pytest.mark.first]
ROOT = Path(__file__).resolve().parents[2]
WINDOWS = {"PYTHONPATH": str(ROOT / "tests" / "windows")}


def on_windows(code: str) -> str:
    """What it prints."""
    return subprocess.check_output([sys.executable, "-c", code], env=os.environ | WINDOWS, text=True).strip()


def test_the_windows_half_is_what_runs() -> None:
    assert on_windows("from documents import portable; print(portable.UNIX)") == "False"


def test_a_small_vote_runs_to_its_end() -> None:
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:xdist", "-p", "no:cacheprovider"]
    environment = {name: value for name, value in os.environ.items() if not name.startswith("PYTEST_")} | WINDOWS
    done = subprocess.run(
        [*command, "tests/voting/test_whole_vote.py"],
        cwd=ROOT,
        env=environment,
        capture_output=True,
        text=True,
        check=False,
    )
    assert done.returncode == 0, done.stdout


def test_the_site_starts_keeps_others_off_its_data_and_stops(
    tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    data = with_tables(tmp_path_factory, tmp_path / "var")
    site = Site(data, free_port(), **WINDOWS)
    try:
        site.wait_until_it_serves()
        assert (
            on_windows(f"from config.serving.programs import Path, is_used; print(is_used(Path('{data}')))") == "True"
        )
        site.process.send_signal(signal.SIGINT)
        assert "Stopped. The data is kept." in site.rest()
        wait_until(lambda: not answers(site.port))
    finally:
        site.process.kill()


def test_a_program_is_ended_by_its_job_also_after_its_first_process_has_gone(monkeypatch):
    """With a stand-in for pywin32."""
    jobs = MagicMock(JOB_OBJECT_LIMIT_KILL_ON_JOB_CLOSE=0x2000)
    jobs.QueryInformationJobObject.return_value = {"BasicLimitInformation": {"LimitFlags": 0}}
    for name, module in {"win32api": MagicMock(error=OSError), "win32con": MagicMock(), "win32job": jobs}.items():
        monkeypatch.setitem(sys.modules, name, module)
    monkeypatch.setattr(portable, "UNIX", False)
    process = portable.start_group(["true"])
    process.wait()
    job, _kind, limits = jobs.SetInformationJobObject.call_args.args
    assert limits["BasicLimitInformation"]["LimitFlags"] == 0x2000
    assert jobs.AssignProcessToJobObject.call_args.args[0] is job
    portable.ask_to_end(process)
    jobs.TerminateJobObject.assert_called_once_with(job, 1)


def test_the_mode_of_a_folder_says_nothing_on_windows(tmp_path, monkeypatch):
    tmp_path.chmod(0o777)
    assert portable.is_open_to_all(tmp_path)
    monkeypatch.setattr(portable, "UNIX", False)
    assert not portable.is_open_to_all(tmp_path)


@pytest.mark.parametrize("program", ["LibreOffice/program/soffice.exe", "libreoffice25.8/program/soffice"])
def test_libreoffice_is_found_where_its_installer_puts_it(tmp_path, monkeypatch, program):
    monkeypatch.setenv("PATH", str(tmp_path))
    monkeypatch.setenv("PROGRAMFILES", str(tmp_path))
    monkeypatch.setattr(libreoffice, "OPT", tmp_path)
    assert libreoffice.find_libreoffice() is None
    (tmp_path / program).parent.mkdir(parents=True)
    (tmp_path / program).touch()
    assert libreoffice.find_libreoffice() == str(tmp_path / program)


@pytest.mark.parametrize(
    ("requests", "waits"),
    [
        ([{"REQUEST_METHOD": "GET", "HTTP_ACCEPT": "*/*"}] * 3, 1),  # a wall
        ([{"REQUEST_METHOD": "POST"}, {"REQUEST_METHOD": "GET", "HTTP_ACCEPT": "text/html"}], 3),
        ([{"REQUEST_METHOD": "POST"}] * 100, 20),  # ten minutes
    ],
)
def test_the_only_worker_ends_when_nobody_works_or_after_ten_minutes(monkeypatch, requests, waits):
    coming, now, ended = iter(requests), [], []

    class Waiting(workers.Event):
        def wait(self, timeout=None):
            if timeout and (request := next(coming, None)):
                for receiver in request_started._live_receivers(None)[0]:
                    if receiver.__module__ == workers.__name__:
                        receiver(environ=request)
            now.extend([30] if timeout else [])
            return self.is_set()

    monkeypatch.setattr(workers, "UNIX", False)
    monkeypatch.setattr(workers, "_ending", workers.Event())
    monkeypatch.setattr(workers, "Event", Waiting)
    monkeypatch.setattr(workers, "monotonic", lambda: sum(now))
    monkeypatch.setattr(workers, "os", SimpleNamespace(getpid=os.getpid, kill=lambda pid, _how: ended.append(pid)))
    workers._replace_workers()
    assert (len(now), ended) == (waits, [os.getpid()])


def test_the_only_worker_finishes_what_it_is_answering(monkeypatch):
    happened = []

    def finish(_seconds):
        workers._answering.clear()
        happened.append("answered")

    monkeypatch.setattr(workers, "UNIX", False)
    monkeypatch.setattr(workers, "QUIET", 0)
    monkeypatch.setattr(workers, "_ending", workers.Event())
    monkeypatch.setattr(workers, "_answering", {1})
    monkeypatch.setattr(workers, "sleep", finish)
    monkeypatch.setattr(workers, "os", SimpleNamespace(getpid=os.getpid, kill=lambda *_how: happened.append("ended")))
    workers._replace_workers()
    assert happened == ["answered", "ended"]


def test_quick_edit_is_off_while_the_site_runs(monkeypatch):
    modes = [0x1F7]  # as a new console of Windows 10

    def read_mode(_console, mode):
        mode.contents.value = modes[-1]
        return 1

    kernel = SimpleNamespace(
        GetStdHandle=lambda _which: 3,
        GetConsoleMode=read_mode,
        SetConsoleMode=lambda _console, mode: modes.append(mode),
    )
    monkeypatch.setattr("ctypes.windll", SimpleNamespace(kernel32=kernel), raising=False)
    with without_quick_edit():
        assert modes[-1] == 0x1B7
    assert modes[-1] == 0x1F7
