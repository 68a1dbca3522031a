"""A slow fixture runs once; for the tests that follow, only its SQL is sent again. Django takes far longer to write
a statement than SQLite takes to run it.

    @pytest.fixture
    @replayed
    def certified(hall): ...

Each test still has rows and objects of its own. This suits a fixture that depends on nothing but the database and the
time, and leaves nothing but rows, keys of votes and its result. On PostgreSQL it always runs.
"""

import pickle
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial, wraps
from pathlib import Path
from typing import Any, ParamSpec, TypeVar, cast

from django.conf import settings
from django.db import connection, transaction

from voting import key_folder

P = ParamSpec("P")
R = TypeVar("R")


@dataclass(frozen=True)
class Recording:
    writes: list[tuple[str, Any, bool]]
    rows: object  # afterwards
    keys: dict[str, bytes]
    result: bytes
    ended: float

    def replay(self) -> None:
        with transaction.atomic(), connection.cursor() as cursor:
            for sql, values, many in self.writes:
                (cursor.executemany if many else cursor.execute)(sql, values)
        for name, content in self.keys.items():
            key_folder.keep(name, content)
        assert _all_rows() == self.rows, "this fixture cannot be replayed"


def replayed(fixture: Callable[P, R]) -> Callable[P, R]:
    recordings: dict[object, Recording] = {}

    @wraps(fixture)
    def run(*args: P.args, **kwargs: P.kwargs) -> R:
        if connection.vendor != "sqlite":
            return fixture(*args, **kwargs)
        situation = _all_rows(), time.time() // 60  # no test gets rows that are more than a minute old
        if situation in recordings and recordings[situation].ended <= time.time():  # or from its future
            recordings[situation].replay()
        else:
            recordings[situation] = _record(partial(fixture, *args, **kwargs))
        return cast("R", pickle.loads(recordings[situation].result))  # noqa: S301 - our own

    return run


def _record(fixture: Callable[[], object]) -> Recording:
    keys_before = _key_files()
    writes = [  # new rows get the same numbers again
        ("DELETE FROM sqlite_sequence", [], False),
        ("INSERT INTO sqlite_sequence VALUES (%s, %s)", _ask("SELECT * FROM sqlite_sequence"), True),
    ]

    def note(execute: Callable[..., object], sql: str, values: Any, many: bool, context: object) -> object:  # noqa: FBT001
        result = execute(sql, values, many, context)
        if sql.lstrip().startswith(("INSERT", "UPDATE", "DELETE")):
            writes.append((sql, values, many))
        return result

    with connection.execute_wrapper(note):
        result = pickle.dumps(fixture())
    keys = {file.stem: file.read_bytes() for file in _key_files() - keys_before}
    return Recording(writes, _all_rows(), keys, result, time.time())


def _key_files() -> set[Path]:
    return set(Path(settings.DATA_DIR).glob("keys/*.json"))


def _all_rows() -> tuple[object, ...]:
    tables = _ask("SELECT name FROM pragma_table_list WHERE type = 'table' AND name NOT LIKE 'sqlite%' ORDER BY name")
    return tuple(tuple(_ask(f'SELECT * FROM "{table}"')) for (table,) in tables)  # noqa: S608 - our own names


def _ask(sql: str) -> list[Any]:
    connection.ensure_connection()
    return list(connection.connection.execute(sql))
