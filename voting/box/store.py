"""Stores sealed ballots: marks each slip as used if it was usable, and inserts its envelope.

PostgreSQL does it in one statement for any number of ballots, SQLite in one short transaction.
"""

import select
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

import psycopg
from django.db import connection, transaction
from django.db.models import Exists

from documents.portable import locked
from voting.models import Credential, Poll
from voting.models.ballot import Envelope
from voting.states import SlipStatus

if TYPE_CHECKING:
    import uuid
    from collections.abc import Iterator, Sequence

    from voting.box.batch_writer import SealedBallot

_SLIP, _ENVELOPE, _POLL = Credential._meta.db_table, Envelope._meta.db_table, Poll._meta.db_table  # noqa: SLF001
_USABLE, _SPENT = SlipStatus.USABLE.value, SlipStatus.SPENT.value

MARK_SLIP = f"""
UPDATE {_SLIP} SET status = {_SPENT} WHERE public_key = %s AND poll_id = %s AND status = {_USABLE}
  AND EXISTS (SELECT 1 FROM {_POLL} WHERE id = %s AND public_key = %s)"""  # noqa: S608 - our own table names
INSERT_ENVELOPE = f"INSERT INTO {_ENVELOPE} (id, poll_id, sealed) VALUES (%s, %s, %s)"  # noqa: S608 - our own names
FIND_POLL = f"SELECT state, frozen_sha256 || skipped, public_key FROM {_POLL} WHERE code = %s"  # noqa: S608 - our own names
# Slips are locked in the order of their keys, as in voting.box.contents.lock_slips: no deadlock.
# A slip that occurs twice is marked once and brings one envelope.
STORE_BALLOTS = f"""
WITH ballot AS (
  SELECT * FROM unnest(%s::varchar[], %s::bigint[], %s::varchar[], %s::uuid[], %s::varchar[])
    AS sent (slip, poll_id, box_key, id, sealed)),
usable AS (
  SELECT ballot.* FROM ballot
  JOIN {_SLIP} AS slip ON slip.public_key = ballot.slip AND slip.poll_id = ballot.poll_id
  JOIN {_POLL} AS vote ON vote.id = ballot.poll_id AND vote.public_key = ballot.box_key
  WHERE slip.status = {_USABLE} ORDER BY slip.public_key FOR UPDATE OF slip),
marked AS (
  UPDATE {_SLIP} AS slip SET status = {_SPENT} FROM usable WHERE slip.public_key = usable.slip
  RETURNING usable.id, usable.poll_id, usable.sealed)
INSERT INTO {_ENVELOPE} (id, poll_id, sealed) SELECT id, poll_id, decode(sealed, 'hex') FROM marked RETURNING id"""  # noqa: S608


def store_ballots(ballots: Sequence[SealedBallot]) -> set[uuid.UUID]:
    """Store all ballots whose slips are usable; returns the ids of the stored envelopes.

    They are committed on return, unless the caller is inside a transaction.
    """
    if connection.vendor != "postgresql":
        return _store_in_transaction(ballots)
    rows = ((b.slip, str(b.poll_id), b.box_key, b.envelope_id.hex, b.sealed.hex()) for b in ballots)
    # PostgreSQL's own notation of an array: psycopg would look at every element to find its type
    columns = [f"{{{','.join(column)}}}" for column in zip(*rows, strict=True)]
    return {envelope_id for (envelope_id,) in _execute(STORE_BALLOTS, columns)}


def find_poll(code: str) -> tuple[str, str, str] | None:
    """State, digest of the printed questions with those skipped, and key of the box: read for every phone."""
    return next(iter(_execute(FIND_POLL, [code])), None)


@dataclass(frozen=True, slots=True)
class KnownSlip:
    """`has_envelope`: the envelope that was asked about lies in the box."""

    poll_id: int
    status: SlipStatus
    has_envelope: bool


def find_slip(slip: str, envelope_id: uuid.UUID) -> KnownSlip | None:
    """The slip with this public key, of any vote. The same single query whatever is found."""
    stored = Exists(Envelope.objects.filter(pk=envelope_id))
    row = Credential.objects.filter(pk=slip).values_list("poll_id", "status", stored).first()
    return KnownSlip(row[0], SlipStatus(row[1]), row[2]) if row else None


def _execute(statement: str, values: list[str]) -> Sequence[Any]:
    """Prepared where possible: that saves the database a third of its work."""
    connection.ensure_connection()
    if not _can_prepare():
        with connection.cursor() as cursor:
            cursor.execute(statement, values)
            return cast("Sequence[Any]", cursor.fetchall())
    if _is_closed(connection.connection):
        connection.close()
        connection.connect()
    with connection.wrap_database_errors, psycopg.Cursor(connection.connection) as cursor:
        return cursor.execute(statement, values, prepare=True).fetchall()


def _can_prepare() -> bool:
    """Not inside a transaction, not while queries are logged or wrapped, not through a statement pooler (settings:
    DISABLE_SERVER_SIDE_CURSORS), not with another driver.
    """
    return (
        isinstance(connection.connection, psycopg.Connection)
        and not connection.in_atomic_block
        and not connection.execute_wrappers
        and not connection.queries_logged
        and not connection.settings_dict.get("DISABLE_SERVER_SIDE_CURSORS")
    )


def _is_closed(raw: psycopg.Connection[Any]) -> bool:
    """Whether the server closed this idle connection, as after a restart. Needs no round trip."""
    poller = select.poll()
    poller.register(raw.fileno(), select.POLLIN)
    return bool(poller.poll(0))


def _store_in_transaction(ballots: Sequence[SealedBallot]) -> set[uuid.UUID]:
    stored = set()
    with _file_lock(), transaction.atomic(), connection.cursor() as cursor:
        for ballot in ballots:
            cursor.execute(MARK_SLIP, (ballot.slip, ballot.poll_id, ballot.poll_id, ballot.box_key))
            if cursor.rowcount == 1:
                cursor.execute(INSERT_ENVELOPE, (ballot.envelope_id.hex, ballot.poll_id, ballot.sealed))
                stored.add(ballot.envelope_id)
    return stored


@contextmanager
def _file_lock() -> Iterator[None]:
    """Lock a file beside SQLite's, which wakes the next process at once; SQLite's own lock is polled with pauses.

    Not needed for a database in memory, nor inside a transaction, which holds the database's lock already.
    """
    database = Path(str(connection.settings_dict["NAME"]))
    if not database.is_absolute() or connection.in_atomic_block:
        yield
        return
    with database.with_name(database.name + "-lock").open("ab") as file, locked(file):
        yield
