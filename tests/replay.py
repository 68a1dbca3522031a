"""A slow fixture runs once; for the tests that follow, only its SQL is sent again. Django takes far longer to write
a statement than a database takes to run it.

    @pytest.fixture
    @replayed
    def certified(hall): ...

Each test still has rows and objects of its own. This suits a fixture that depends on nothing but the database and the
time, and leaves nothing but rows, keys of votes and its result.
"""

import pickle
import time
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from functools import cache, partial, wraps
from pathlib import Path
from types import SimpleNamespace
from typing import Any, cast
from unittest.mock import patch

import psycopg
from django.conf import settings
from django.db import connection, transaction

from evaluation.cycle.meeting.views import wall
from voting.actions.cast_ballot import _cached_polls
from voting.keys import folder as key_folder
from voting.views.booth import _cached_pages

Write = tuple[str, Any, bool]  # the statement, its values, and whether these are many rows
WRITING = ("INSERT", "UPDATE", "DELETE", "WITH")


@dataclass
class Recording:
    writes: list[Write]
    rows: object  # afterwards
    keys: dict[str, bytes]
    result: bytes
    ended: float
    is_proved: bool = False

    def replay(self) -> None:
        with transaction.atomic(), connection.cursor() as cursor:
            for sql, values, many in self.writes:
                if sql.startswith("COPY"):
                    with cursor.copy(sql) as copy:
                        for row in values:
                            copy.write_row(row)
                else:
                    (cursor.executemany if many else cursor.execute)(sql, values)
        for name, content in self.keys.items():
            key_folder.store(name, content)
        assert self.is_proved or _all_rows() == self.rows, "this fixture cannot be replayed"
        self.is_proved = True  # the same statements on the same rows do the same again
        # an earlier test went on from here in its own way, under the same codes
        wall._written.cache_clear()
        _cached_polls.clear()
        _cached_pages.clear()


_recordings: dict[Hashable, Recording] = {}


def replayed[**P, R](fixture: Callable[P, R]) -> Callable[P, R]:
    @wraps(fixture)
    def run(*args: P.args, **kwargs: P.kwargs) -> R:
        return run_or_replay(fixture, partial(fixture, *args, **kwargs))

    return run


def run_or_replay[R](name: Hashable, work: Callable[[], R]) -> R:
    """`name` tells this work from any other on the same rows."""
    minute = time.time() // 60  # no test gets rows that are more than a minute old
    situation = name, _all_rows(), minute, connection.in_atomic_block  # in which nothing happens "on commit"
    if situation in _recordings and _recordings[situation].ended <= time.time():  # nor rows from its future
        _recordings[situation].replay()
    else:
        _recordings[situation] = _record(work)
    return cast("R", pickle.loads(_recordings[situation].result))  # noqa: S301 - our own


def _record(fixture: Callable[[], object]) -> Recording:
    keys_before, writes = _key_files(), _same_numbers()

    def note(execute: Callable[..., object], sql: str, values: Any, many: bool, context: object) -> object:  # noqa: FBT001
        result = execute(sql, values, many, context)
        if sql.lstrip().startswith(WRITING):
            writes.append((sql, values, many))
        return result

    plain_copy = psycopg.Cursor.copy

    @contextmanager
    def note_copy(cursor: psycopg.Cursor[Any], sql: Any) -> Iterator[SimpleNamespace]:
        rows: list[Any] = []
        yield SimpleNamespace(write_row=rows.append)
        with plain_copy(cursor, sql) as copy:
            for row in rows:
                copy.write_row(row)
        writes.append((sql, rows, True))

    with connection.execute_wrapper(note), patch.object(psycopg.Cursor, "copy", note_copy):  # Django sees no COPY
        result = pickle.dumps(fixture())
    keys = {file.stem: file.read_bytes() for file in _key_files() - keys_before}
    return Recording(writes, _all_rows(), keys, result, time.time())


def _same_numbers() -> list[Write]:
    """After these statements new rows get the numbers that they would get now."""
    if connection.vendor == "postgresql":
        now = _ask(
            "SELECT quote_ident(sequencename), coalesce(last_value, start_value), last_value IS NOT NULL"
            " FROM pg_sequences WHERE schemaname = current_schema"
        )
        setting = "SELECT setval(a, b, c) FROM unnest(%s::text[], %s::bigint[], %s::boolean[]) AS _ (a, b, c)"
        return [(setting, [list(column) for column in zip(*now, strict=True)], False)]
    now = _ask("SELECT * FROM sqlite_sequence")
    return [("DELETE FROM sqlite_sequence", [], False), ("INSERT INTO sqlite_sequence VALUES (%s, %s)", now, True)]


def _key_files() -> set[Path]:
    return set(Path(settings.DATA_DIR).glob("keys/*.json"))


def _all_rows() -> Hashable:
    filled = sorted(table for (table,) in _ask(_which_are_filled()))
    return tuple((table, *_ask(f'SELECT * FROM "{table}" ORDER BY 1')) for table in filled)  # noqa: S608 - our own names


@cache
def _which_are_filled() -> str:
    """Most tables are empty: one statement asks them all."""
    tables = connection.introspection.django_table_names(only_existing=True)
    return " UNION ALL ".join(f"SELECT '{one}' WHERE EXISTS (SELECT 1 FROM \"{one}\")" for one in tables)  # noqa: S608 - our own names


def _ask(sql: str) -> list[Any]:
    connection.ensure_connection()
    return list(connection.connection.execute(sql))
