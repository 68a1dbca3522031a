"""Dear things made once for all workers of a test run, not once a worker."""

import fcntl
import os
import shutil
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[1]
OF_A_SERVER = {"DATABASE_URL", "CELERY_BROKER_URL"}


def once(factory: pytest.TempPathFactory, name: str, make: Callable[[Path], object]) -> Path:
    """The folder `name`, filled by `make` in the first worker that asks; the others wait and find it ready."""
    base = factory.getbasetemp()
    shared = base.parent if "PYTEST_XDIST_WORKER" in os.environ else base
    folder, done = shared / name, shared / f"{name}.done"
    with (shared / f"{name}.lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)  # a worker that dies lets go, and the next one begins anew
        if not done.exists():
            folder.mkdir(exist_ok=True)
            make(folder)
            done.touch()
    return folder


def with_tables(factory: pytest.TempPathFactory, data: Path) -> Path:
    """Put an empty database with all its tables into the data folder: `migrate` takes two seconds each time."""

    def migrate(folder: Path) -> None:
        environment = {name: value for name, value in os.environ.items() if name not in OF_A_SERVER}
        environment |= {"DATA_DIR": str(folder), "DJANGO_SETTINGS_MODULE": "config.settings"}
        command = [sys.executable, "manage.py", "migrate", "-v", "0", "--skip-checks"]
        subprocess.run(command, cwd=ROOT, env=environment, check=True)

    data.mkdir(exist_ok=True)
    shutil.copy(once(factory, "with-tables", migrate) / "db.sqlite3", data)
    return data
