"""A real worker is killed -9 in the middle of its work: nothing is lost, nothing is doubled.

Once on the set-up of a laptop (SQLite, the embedded broker), once on that of a city (PostgreSQL, Redis).
"""

import os
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing
from pathlib import Path

import pytest

from config.serving.supervisor import Process
from tests.once import with_tables
from tests.throwaway import Postgres, Redis

pytestmark = [pytest.mark.slow, pytest.mark.first, pytest.mark.gate]
ROOT = Path(__file__).resolve().parents[3]
JOBS = 12


class Installation:
    """One data folder with its database, broker, worker and beat."""

    def __init__(self, folder: Path, **environment: str) -> None:
        self.folder = folder
        self.environment = os.environ | {
            "DJANGO_SETTINGS_MODULE": "config.settings",
            "DATA_DIR": str(folder),
            "JOB_LEASE_SECONDS": "3",
            "SWEEP_SECONDS": "0.5",
            "PYTHONPATH": os.pathsep.join([str(ROOT), os.environ["PYTHONPATH"]]),
        }
        for name in ("DATABASE_URL", "CELERY_BROKER_URL"):
            self.environment.pop(name, None)
        self.environment |= environment
        celery = [sys.executable, "-m", "celery", "--quiet", "--skip-checks", "-A", "tests.workflows.labour"]
        self.worker = Process(
            "worker", [*celery, "worker", "-P", "threads", "-Q", "sweep,jobs,bulk,outgoing", "-l", "ERROR"]
        )
        self.beat = Process(
            "beat", [sys.executable, "-m", "celery", "--quiet", "-A", "config.beat", "beat", "-l", "ERROR"]
        )

    def python(self, *arguments: str) -> str:
        """Run a command of the installation; return what it prints."""
        line = [sys.executable, *arguments]
        return subprocess.run(line, env=self.environment, cwd=ROOT, check=True, capture_output=True, text=True).stdout

    def states(self) -> dict[str, str]:
        """State of each job by key."""
        return {key: state for key, state in self._rows("key, state", "core_job") if key.startswith("labour.")}

    def effects(self) -> Counter[str]:
        """How often each job took effect."""
        return Counter(name for (name,) in self._rows("name", "roster_congress"))

    def _rows(self, columns: str, table: str) -> list[tuple[str, ...]]:
        if url := self.environment.get("DATABASE_URL"):
            import psycopg  # noqa: PLC0415 - only where the server is

            with psycopg.connect(url.replace("postgres://", "postgresql://")) as session:
                return session.execute(f"SELECT {columns} FROM {table}").fetchall()  # noqa: S608 - constants
        import sqlite3  # noqa: PLC0415

        with closing(sqlite3.connect(self.folder / "db.sqlite3", timeout=20)) as session, session:
            return session.execute(f"SELECT {columns} FROM {table}").fetchall()  # noqa: S608 - constants

    def hold(self) -> None:
        (self.folder / "hold").touch()

    def send(self, number: int, only: str = "") -> None:
        self.python("-m", "tests.workflows.labour", str(number), only)

    def sent(self, key: str) -> int:
        """How often this job left the house."""
        file = self.folder / f"sent-{key}"
        return file.read_text().count("sent") if file.exists() else 0

    def all_ended(self, number: int) -> bool:
        states = self.states()
        return len(states) == number and not {"waiting", "claimed"} & set(states.values())

    def kill_worker_and_start_another(self) -> None:
        assert self.worker.popen is not None
        self.worker.popen.kill()
        self.worker.popen.wait()
        (self.folder / "hold").unlink()
        self.worker.start(self.environment)

    def stop(self) -> None:
        for process in (self.worker, self.beat):
            if process.popen is not None:
                process.popen.kill()
                process.popen.wait()


def wait_for(what: Callable[[], bool], seconds: float = 90) -> None:
    deadline = time.monotonic() + seconds
    while not what():
        assert time.monotonic() < deadline, "it did not happen in time"
        time.sleep(0.25)  # each look opens the database anew


@pytest.fixture(
    params=[pytest.param("laptop", marks=pytest.mark.once), pytest.param("city", marks=pytest.mark.services)]
)
def installation(
    request: pytest.FixtureRequest, tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> Iterator[Installation]:
    with ExitStack() as servers:
        environment = {}
        if request.param == "city":
            postgres = servers.enter_context(Postgres(durable=False))
            environment["DATABASE_URL"] = postgres.url()
            environment["CELERY_BROKER_URL"] = servers.enter_context(Redis()).url()
        made = Installation(tmp_path, **environment)
        if environment:
            made.python("manage.py", "migrate", "-v", "0", "--skip-checks")
        else:
            with_tables(tmp_path_factory, tmp_path)
        servers.callback(made.stop)
        yield made


def test_nothing_is_lost_and_nothing_doubled(installation: Installation) -> None:
    installation.hold()
    installation.worker.start(installation.environment)
    installation.beat.start(installation.environment)
    installation.send(JOBS)
    # SQLite lets one job write at a time, so the first short one may hold the others back
    wait_for(lambda: any(installation.folder.glob("inside-*")))
    installation.kill_worker_and_start_another()
    wait_for(lambda: installation.all_ended(JOBS))

    states, effects = installation.states(), installation.effects()
    inside = {key for key in states if "outside" not in key}
    assert {key: states[key] for key in inside} == dict.fromkeys(inside, "done")
    assert effects == Counter(inside)
    for key in set(states) - inside:
        # killed on its way out: once or not at all, and that is a question for a person
        assert (states[key], installation.sent(key)) in {("done", 1), ("uncertain", 1), ("uncertain", 0)}

    # and for certain in the middle of sending
    installation.hold()
    installation.send(1, only="labour.outside")
    wait_for((installation.folder / "inside-labour.outside-last").exists)
    installation.kill_worker_and_start_another()
    wait_for(lambda: installation.all_ended(JOBS + 1))
    assert installation.states()["labour.outside-last"] == "uncertain"
    assert installation.sent("labour.outside-last") == 1
