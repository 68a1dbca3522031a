"""What the ORM does not offer: fast bulk inserts, overwriting deleted rows on the disk, and SQLite's checkpoints."""

import logging
from contextlib import closing
from itertools import islice
from pathlib import Path
from typing import TYPE_CHECKING, Any

import psycopg
from django.conf import settings
from django.db import OperationalError, connection

from documents.portable import locked
from voting.models import Credential, Poll
from voting.models.ballot import Ballot, Envelope, Remark, SignedBook
from voting.models.paper import PaperEntry
from voting.states import State

if TYPE_CHECKING:
    from collections.abc import Iterable

    from django.db.backends.utils import CursorWrapper
    from django.db.models import Model

BATCH_SIZE = 2_000  # rows
LOCK_TIMEOUT = "3s"  # VACUUM FULL gives up on tables that a dump uses: while it waits, no ballot could be stored
LONGEST_LOG = 4 * 1024 * 1024  # bytes; about where SQLite itself would make a checkpoint
READERS_WAIT = 100  # milliseconds that a routine checkpoint waits for readers; ballots wait with it
SCRUBBED = tuple(model._meta.db_table for model in (Envelope, Credential, PaperEntry, Ballot, Remark, SignedBook))  # noqa: SLF001
logger = logging.getLogger(__name__)


def insert_rows(model: type[Model], columns: tuple[str, ...], rows: Iterable[tuple[Any, ...]]) -> None:
    """Insert in the given order without an object for each row: a large vote has 150,000 ballots."""
    table, names = model._meta.db_table, ", ".join(columns)  # noqa: SLF001 - Django documents it
    with connection.cursor() as cursor:
        if isinstance(connection.connection, psycopg.Connection):
            with cursor.copy(f"COPY {table} ({names}) FROM STDIN") as copy:
                for row in rows:
                    copy.write_row(row)
            return
        sql = f"INSERT INTO {table} ({names}) VALUES ({', '.join(['%s'] * len(columns))})"  # noqa: S608 - our names
        remaining = iter(rows)
        while batch := list(islice(remaining, BATCH_SIZE)):
            cursor.executemany(sql, batch)


def enable_secure_delete() -> None:
    """SQLite: this connection overwrites every row that it deletes with zeros."""
    if connection.vendor == "sqlite":
        with connection.cursor() as cursor:
            cursor.execute("PRAGMA secure_delete = ON")


def scrub(*, at_night: bool = False) -> None:
    """Remove the remains of deleted rows: rewrite the tables (PostgreSQL) or empty the write-ahead log (SQLite).

    A second safeguard: what remains is sealed to a key that no longer exists. Does nothing inside a transaction. A
    table that is in use is left for the next call: counting, every later vote and every night call it again.
    Rewriting locks out all halls, so while another box is sealed the rows are only freed for reuse.
    """
    if connection.in_atomic_block:
        return
    with connection.cursor() as cursor:
        if connection.vendor == "sqlite":
            _checkpoint(cursor)
        elif not at_night and Poll.objects.filter(state__in=(State.TRIAL, State.OPEN, State.ENDED)).exists():
            cursor.execute(f"VACUUM (SKIP_LOCKED, TRUNCATE false, INDEX_CLEANUP false) {', '.join(SCRUBBED)}")
        elif settings.DIRECT_DATABASE:  # a pooler may give each statement another connection
            _rewrite_directly()
        else:
            _rewrite_all(cursor)


def shorten_log() -> None:
    """SQLite: empty the write-ahead log once it is long. The sweeper calls it, and long work that runs without one."""
    if connection.vendor != "sqlite" or connection.in_atomic_block:
        return
    log = Path(f"{connection.settings_dict['NAME']}-wal")
    with connection.cursor() as cursor:
        if log.exists() and log.stat().st_size >= LONGEST_LOG:
            _checkpoint(cursor, wait=READERS_WAIT)


def _checkpoint(cursor: CursorWrapper, *, wait: int = 0) -> None:
    """The only checkpoint beside other connections, made so that it cannot meet SQLite's WAL-reset fault.

    Before 3.51.3, commits can be lost if a writer resets the log just as a checkpoint begins. TRUNCATE keeps writers
    out, but goes on without its lock when it has waited too long. A writer resets only a log that is copied whole,
    so a page is written first, and no other checkpoint can copy that page meanwhile.
    """
    (usual,) = cursor.execute("PRAGMA busy_timeout").fetchone()
    try:
        with Path(f"{connection.settings_dict['NAME']}-checkpoint").open("ab") as file, locked(file):
            (version,) = cursor.execute("PRAGMA user_version").fetchone()
            cursor.execute(f"PRAGMA user_version = {version}")
            cursor.execute(f"PRAGMA busy_timeout = {wait or usual}")
            cursor.execute("PRAGMA wal_checkpoint(TRUNCATE)")
    except (OperationalError, OSError) as error:  # a long write, or a full disk
        logger.warning("the write-ahead log is emptied another time: %s", error)
    finally:
        cursor.execute(f"PRAGMA busy_timeout = {usual}")


def _rewrite_directly() -> None:
    direct = connection.copy()
    direct.settings_dict.update(settings.DIRECT_DATABASE)
    try:
        with closing(direct), direct.cursor() as cursor:
            _rewrite_all(cursor)
    except OperationalError:  # the vote itself works through the pooler, and must be counted all the same
        logger.exception("DATABASE_DIRECT_URL failed: the tables of votes are rewritten another time")


def _rewrite_all(cursor: CursorWrapper) -> None:
    cursor.execute("SELECT set_config('lock_timeout', %s, false)", [LOCK_TIMEOUT])
    try:
        for table in SCRUBBED:
            _rewrite(cursor, table)
    finally:
        cursor.execute("RESET lock_timeout")


def _rewrite(cursor: CursorWrapper, table: str) -> None:
    try:
        cursor.execute(f"VACUUM (FULL) {table}")
    except OperationalError as error:
        if not isinstance(error.__cause__, psycopg.errors.LockNotAvailable):
            raise
        logger.warning("%s is in use and is rewritten another time", table)
