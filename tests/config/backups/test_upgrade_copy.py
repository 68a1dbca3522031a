"""An upgrade of a laptop makes one of its copies, and falls back on it."""

import shutil
from contextlib import closing
from datetime import timedelta
from types import SimpleNamespace

import environ
import pytest
import time_machine
from django.core.management import CommandError
from django.db.backends.sqlite3.base import DatabaseWrapper
from django.db.utils import ConnectionHandler
from django.utils import timezone

from config import upgrading
from config.backups import copies, integrity, retention
from config.backups import file as backup
from config.options.databases import database


@pytest.fixture
def laptop(settings, tmp_path, monkeypatch, django_db_blocker):
    """A database of some earlier release, with one office and one stored file."""
    monkeypatch.delenv("DATABASE_URL", raising=False)
    settings.DATA_DIR, settings.MEDIA_ROOT = tmp_path, tmp_path / "files"
    (tmp_path / "files").mkdir()
    (tmp_path / "files" / "plan.docx").write_text("plan")
    connection = DatabaseWrapper(ConnectionHandler({"default": database(environ.Env(), tmp_path)}).settings["default"])
    for module in (copies, backup, integrity):
        monkeypatch.setattr(module, "connection", connection)
    monkeypatch.setattr(copies, "referenced_files", set)
    with django_db_blocker.unblock(), closing(connection):
        connection.cursor().executescript(
            "CREATE TABLE django_migrations (app, name); INSERT INTO django_migrations VALUES ('a', 1);"
            "CREATE TABLE roster_congress (n); INSERT INTO roster_congress VALUES (1); CREATE TABLE voting_poll (state)"
        )
        yield connection


def run(laptop, sql):
    return laptop.cursor().execute(sql).fetchall()


def upgrade(laptop, error=None):
    with upgrading.copy_kept(laptop) as copy:
        if error:
            run(laptop, "DELETE FROM django_migrations")
            raise error
    return copy


def kept():
    return [copy.database for copy in copies.kept_copies()]


@pytest.fixture
def true_copy(laptop, tmp_path):
    """Of an upgrade that was killed after one step."""
    with upgrading.copy_kept(laptop) as copy:
        mark = tmp_path / "copies" / upgrading.UNFINISHED
        left = mark.read_bytes()
    mark.write_bytes(left)
    run(laptop, "INSERT INTO django_migrations VALUES ('a', 2)")
    return copy


def test_an_interrupted_upgrade_goes_on_with_its_first_copy(laptop, true_copy):
    assert upgrade(laptop) == true_copy
    assert kept() == [true_copy]
    assert upgrade(laptop) != true_copy, "the next upgrade has its own"


def test_a_resumed_upgrade_that_fails_names_the_true_copy_and_loses_nothing(laptop, true_copy):
    for _ in range(2):
        with pytest.raises(CommandError, match=true_copy.parent.name):
            upgrade(laptop, ValueError())
        assert run(laptop, "SELECT count(*) FROM django_migrations") == [(2,)]


def test_whoever_went_back_and_worked_on_gets_a_new_copy(laptop, true_copy):
    run(laptop, "DELETE FROM django_migrations WHERE name = 2")
    assert upgrade(laptop) != true_copy


def test_ctrl_c_puts_the_copy_back_and_pushes_out_no_other(laptop):
    made = []
    for day in range(retention.DAYS + 1):
        with time_machine.travel(timezone.now() + timedelta(days=day)):
            made.append(upgrade(laptop))
    with pytest.raises(KeyboardInterrupt):
        upgrade(laptop, KeyboardInterrupt())
    assert run(laptop, "SELECT name FROM django_migrations") == [(1,)]
    assert kept() == made[1:]


@pytest.mark.parametrize("change", ["INSERT INTO voting_poll VALUES ('open')", "DELETE FROM roster_congress"])
def test_a_copy_with_an_open_vote_or_no_office_ends_with_the_upgrade(laptop, change):
    run(laptop, change)
    assert not upgrade(laptop).exists()


def test_on_a_nearly_full_disk_only_the_database_is_copied(laptop, tmp_path, monkeypatch):
    monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=2**20))
    assert upgrade(laptop).exists()
    assert not list(tmp_path.glob("copies/files/*"))
    (unpacked := tmp_path / "unpacked").mkdir()
    copies.unpack(copies.latest_good_copy(), unpacked)
    assert (unpacked / "files" / "plan.docx").read_text() == "plan"


def test_without_a_copy_nothing_is_migrated(laptop, tmp_path):
    (tmp_path / "copies").touch()
    with pytest.raises(CommandError, match="could not be copied"), upgrading.copy_kept(laptop):
        pytest.fail("it went on")
