"""Unpacks a stored folder and runs a program on it, as an office would."""

import os
import subprocess
import sys
import tarfile

import pytest

from tests.once import OF_A_SERVER, ROOT
from tests.upgrade.stored import PACKED, RELEASES

DATABASES = ["sqlite", pytest.param("postgresql", marks=pytest.mark.services)]


def unpack(release, folder, into):
    with tarfile.open(RELEASES / release / f"{folder}{PACKED}") as packed:
        packed.extraction_filter = getattr(tarfile, "data_filter", None)  # Debian 12's Python has none
        packed.extractall(into)  # noqa: S202 - our own file


def installation(scratch, server=None):
    """The environment of the data in `scratch`. With a server, its rows are loaded into a new database there."""
    data = scratch / "data"
    (data / "static").mkdir(parents=True)
    environment = {name: value for name, value in os.environ.items() if name not in {*OF_A_SERVER, "SECRET_KEY"}}
    environment |= {
        "DATA_DIR": str(data),
        "DJANGO_SETTINGS_MODULE": "tests.upgrade.settings",
        "CELERY_BROKER_URL": "memory://localhost",
        "PATH": str(scratch),  # a laptop without LibreOffice: each PDF would take seconds
    }
    if server:
        psql = [server.program("psql"), "-qX", "-v", "ON_ERROR_STOP=1", "-o", os.devnull]
        subprocess.run([*psql, "-c", f'CREATE DATABASE "{scratch.name}"', server.url()], check=True)
        if (scratch / "postgresql.sql").exists():
            subprocess.run([*psql, "-1", "-f", scratch / "postgresql.sql", server.url(scratch.name)], check=True)
            (data / "db.sqlite3").unlink()
        environment["DATABASE_URL"] = server.url(scratch.name)
        for program in ("pg_dump", "pg_restore"):
            (scratch / program).symlink_to(server.program(program))
    return environment


def run(environment, module, *arguments):
    command = [sys.executable, "-m", module, *map(str, arguments)]
    done = subprocess.run(command, cwd=ROOT, env=environment, capture_output=True, text=True, check=False)
    # a sweep logs what fails in it and goes on
    if done.returncode or "Traceback" in done.stdout + done.stderr:
        pytest.fail((done.stdout + done.stderr)[-6000:], pytrace=False)
