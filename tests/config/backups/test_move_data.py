"""Data moves into another database, or into a backup and back, whole and provably, or not at all."""

import io
import os
import re
import sqlite3
import subprocess
import sys
import tarfile
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import psycopg
import pyrage
import pytest
from django.core.management import CommandError, call_command

from tests.once import with_tables
from tests.throwaway import Postgres

pytestmark = [pytest.mark.slow, pytest.mark.first]
ROOT = Path(__file__).resolve().parents[3]

LIVED_IN = """
import django; django.setup()
from django.contrib.contenttypes.models import ContentType
from evaluation.base.core.audit import log_event
from evaluation.base.roster.models import Congress, Deputy, Membership, User
town = Congress.objects.create(code="qinghe", name="青禾镇人大", level="town")
user = User.objects.create_user("miao", password="Qinghe-2026-rain", name="苗青", email="miao@example.org")
by = Membership.objects.create(user=user, congress=town, role="organiser")
for number in range(1203):  # more than two statements' worth
    Deputy.objects.create(congress=town, name=f"代表{number}", birth_month="1973-01")
log_event(by, "roster.found", town, note="建")
Deputy.objects.create(congress=town, name="述职人").memberships.add(by)
ContentType.objects.filter(model="deputy").update(model="deputy")
"""
LOOK = """
import django; django.setup()
from evaluation.base.roster.models import Deputy, User
user = User.objects.get()
print(Deputy.objects.count(), user.name, user.check_password("Qinghe-2026-rain"), user.date_joined.timestamp(),
      user.memberships.get().deputy.name == "述职人")
"""
COUNT = "SELECT count(*) FROM roster_deputy"
GO_ON = """
Deputy.objects.create(congress=Deputy.objects.first().congress, name="新代表")  # the keys go on where they stopped
"""
AGAIN = """
from django.core.management import execute_from_command_line
execute_from_command_line()
"""


def python(data: Path, *arguments: str, url: str = "", typed: str = "") -> subprocess.CompletedProcess[str]:
    environment = os.environ | {
        "DATA_DIR": str(data),
        "DJANGO_SETTINGS_MODULE": "config.settings",
        "CELERY_BROKER_URL": "memory://",
    }
    environment.pop("SECRET_KEY", None)
    environment.pop("DATABASE_URL", None)
    if url:
        environment["DATABASE_URL"] = url
    line = [sys.executable, *arguments]
    return subprocess.run(line, env=environment, cwd=ROOT, check=False, capture_output=True, text=True, input=typed)


def comes_back(data: Path, other: Path, url: str = "", other_url: str = "") -> None:
    """The restore drill: a backup is made, holds no key of a vote, and opens in an empty place."""
    saved = python(data, "manage.py", "back_up", "--new-key", str(data.parent), url=url)
    assert saved.returncode == 0, saved.stderr
    (key,), (file,) = re.findall(r"AGE-SECRET-KEY-\w+", saved.stdout), data.parent.glob("duty-*.age")
    plain = pyrage.decrypt(file.read_bytes(), [pyrage.x25519.Identity.from_str(key)])
    with tarfile.open(fileobj=io.BytesIO(plain)) as archive:
        assert not [name for name in archive.getnames() if "box" in name]

    if url and url == other_url:
        with psycopg.connect(url, autocommit=True) as database:
            database.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public")
    restored = python(other, "manage.py", "restore", str(file), url=other_url, typed=key)
    assert restored.returncode == 0, restored.stderr
    assert (other / "files" / "papers" / "plan.docx").read_text() == "a paper"
    assert (other / "secret.key").read_text() == (data / "secret.key").read_text()


@pytest.fixture(scope="module")
def laptop(tmp_path_factory: pytest.TempPathFactory) -> Path:
    folder = with_tables(tmp_path_factory, tmp_path_factory.mktemp("laptop"))
    made = python(folder, "-c", LIVED_IN + LOOK)
    assert made.returncode == 0, made.stderr
    (folder / "seen").write_text(made.stdout)
    (folder / "keys").mkdir(mode=0o700)
    (folder / "keys" / "box").write_text("a key")
    (folder / "keys" / "box").chmod(0o600)
    (folder / "files" / "papers").mkdir(parents=True)
    (folder / "files" / "papers" / "plan.docx").write_text("a paper")
    return folder


@pytest.fixture
def target() -> Iterator[str]:
    with Postgres(durable=False) as server:
        yield server.url()


@pytest.mark.once
def test_a_laptop_comes_back_from_its_backup(laptop: Path, tmp_path: Path) -> None:
    comes_back(laptop, tmp_path)
    with closing(sqlite3.connect(tmp_path / "db.sqlite3")) as database, database:
        assert database.execute(COUNT).fetchone() == (1204,)
    database.close()


@pytest.mark.services
def test_everything_arrives_and_goes_on_and_comes_back_from_a_backup(laptop: Path, target: str, tmp_path: Path) -> None:
    city = tmp_path / "city"
    moved = python(city, "manage.py", "move_data", "--from", str(laptop), url=target)
    assert moved.returncode == 0, moved.stderr
    assert "Counts and digests agree." in moved.stdout

    before = (laptop / "seen").read_text()
    after = python(city, "-c", LOOK + GO_ON + AGAIN, "move_data", "--skip-checks", "--from", str(laptop), url=target)
    assert after.stdout == before, after.stderr
    assert before.startswith("1204 苗青 True")
    assert after.returncode != 0
    assert "already holds data" in after.stderr
    assert (city / "keys" / "box").stat().st_mode & 0o777 == 0o600
    assert (city / "secret.key").read_text() == (laptop / "secret.key").read_text()

    with psycopg.connect(target.replace("postgres:", "postgresql:"), autocommit=True) as server:
        server.execute("CREATE DATABASE anew")
    anew = target.rpartition("/")[0] + "/anew"
    assert python(tmp_path / "anew", "manage.py", "migrate", url=anew).returncode == 0  # as `duty install` does
    comes_back(city, tmp_path / "anew", target, anew)
    with psycopg.connect(anew.replace("postgres:", "postgresql:")) as server:
        assert server.execute(COUNT).fetchone() == (1205,)


def test_a_wrong_folder_is_refused(tmp_path: Path) -> None:
    with pytest.raises(CommandError, match="There is no"):
        call_command("move_data", "--from", str(tmp_path))
