"""A laptop's database: checkpoints without the WAL-reset fault, and checked backups."""

import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

import environ
import pytest
from django.db.backends.sqlite3.base import DatabaseWrapper
from django.db.utils import ConnectionHandler

from config.backups import file as backup
from config.backups import integrity
from config.options.databases import database
from documents.errors import Refusal
from voting import database as maintenance
from workflows import health
from workflows.jobs import sweeper

MEGABYTE = "INSERT INTO t VALUES (zeroblob(1024 * 1024))"


@pytest.fixture
def shipped(tmp_path, settings, monkeypatch, django_db_blocker):
    """A connection with the product's options, to a database of its own."""
    monkeypatch.delenv("DATABASE_URL", raising=False)
    settings.DATA_DIR = tmp_path
    connection = DatabaseWrapper(ConnectionHandler({"default": database(environ.Env(), tmp_path)}).settings["default"])
    for module in (maintenance, backup, integrity):
        monkeypatch.setattr(module, "connection", connection)
    with django_db_blocker.unblock(), closing(connection):
        connection.cursor().execute("CREATE TABLE t (n)")
        yield connection


def size(connection, ending=""):
    return Path(f"{connection.settings_dict['NAME']}{ending}").stat().st_size


def test_no_commit_starts_a_checkpoint_and_the_sweeper_empties_a_long_log(shipped):
    for _ in range(6):
        shipped.cursor().execute(MEGABYTE)
    assert size(shipped) < 1024**2
    assert maintenance.shorten_log in sweeper._functions
    maintenance.shorten_log()
    assert (size(shipped, "-wal"), size(shipped) > 6 * 1024**2) == (0, True)
    assert shipped.cursor().execute("PRAGMA busy_timeout").fetchone() == (20_000,)


def test_a_checkpoint_never_begins_on_a_log_that_a_writer_could_reset(shipped):
    """The fault needs a log that is copied whole. The wal-index holds its frames at byte 16, the copied ones at 96."""
    shipped.cursor().execute("PRAGMA wal_checkpoint(PASSIVE)")
    uncopied = []

    def look(execute, sql, *rest):
        if "wal_checkpoint" in sql:  # another process reads: closing the file here would drop SQLite's locks
            index = subprocess.check_output(["cat", f"{shipped.settings_dict['NAME']}-shm"])
            uncopied.append(int.from_bytes(index[16:20], sys.byteorder) - int.from_bytes(index[96:100], sys.byteorder))
        return execute(sql, *rest)

    with shipped.execute_wrapper(look):
        maintenance.scrub()
        maintenance.scrub()
    assert uncopied == [1, 1]
    assert size(shipped, "-wal") == 0


def test_a_reader_only_puts_off_the_checkpoint(shipped):
    with closing(sqlite3.connect(shipped.settings_dict["NAME"], isolation_level=None)) as reader:
        reader.execute("BEGIN").execute("SELECT * FROM t").fetchall()
        for _ in range(5):
            shipped.cursor().execute(MEGABYTE)
        maintenance.shorten_log()
        assert size(shipped, "-wal") > 0
    maintenance.shorten_log()
    assert size(shipped, "-wal") == 0


def test_a_damaged_database_is_not_saved_as_a_backup(shipped, tmp_path):
    cursor = shipped.cursor()
    cursor.execute("INSERT INTO t VALUES ('before')")
    cursor.execute("CREATE INDEX i ON t (n)")
    (tmp_path / "sound").mkdir()
    assert backup.save_database(tmp_path / "sound").exists()
    shipped.close()
    file = tmp_path / "db.sqlite3"
    file.write_bytes(file.read_bytes().replace(b"before", b"behind", 1))  # in the table, not in its index
    (tmp_path / "damaged").mkdir()
    with pytest.raises(Refusal) as refused:
        backup.save_database(tmp_path / "damaged")
    assert refused.value.code == "backup.database_damaged"


def test_system_status_names_the_versions(db, settings):
    (sign,) = (sign for sign in health.slow_checks() if sign.name == "versions")
    assert settings.RELEASE in sign.words
    assert f"SQLite {sqlite3.sqlite_version}" in sign.words or "PostgreSQL 1" in sign.words
