"""Rebuilds a SQLite database from its rows. That repairs a damaged index without losing anything, not even a ballot."""

import logging
import sqlite3
from contextlib import closing, suppress
from pathlib import Path

from django.db import connection
from django.db.backends.sqlite3.base import DatabaseWrapper

from config.backups import notes
from config.backups.file import SQLITE
from config.backups.working import working_folder

logger = logging.getLogger(__name__)


def rebuild_database() -> bool:
    """Return whether all rows could be read and are now in a sound database. No program may be using it.

    If not, the database is left as it was.
    """
    file = Path(connection.settings_dict["NAME"])
    if not file.exists():
        return False
    connection.close()
    try:
        with working_folder() as folder, closing(_new_database(folder / SQLITE)) as wrapper:
            rebuilt = wrapper.connection
            _copy_rows(file, rebuilt)
            _check(rebuilt)
            with closing(sqlite3.connect(file)) as target:  # SQLite replaces it whole or not at all
                rebuilt.backup(target)
    except (sqlite3.Error, OSError, ValueError) as error:
        logger.warning("the database cannot be rebuilt from its rows: %s", error)
        return False
    notes.note_repair(SQLITE)
    return True


def _new_database(file: Path) -> DatabaseWrapper:
    """Open it as Django does, with the functions that constraints use."""
    wrapper = DatabaseWrapper({**connection.settings_dict, "NAME": file, "OPTIONS": {}}, "rebuilt")
    wrapper.ensure_connection()
    return wrapper


def _copy_rows(file: Path, rebuilt: sqlite3.Connection) -> None:
    rebuilt.execute("PRAGMA foreign_keys = OFF")
    rebuilt.execute("ATTACH ? AS damaged", [str(file)])
    rebuilt.execute("BEGIN")
    schema = rebuilt.execute(
        "SELECT type, name, sql FROM damaged.sqlite_master WHERE name NOT GLOB 'sqlite_*' ORDER BY rowid"
    ).fetchall()
    search_tables = dict(
        rebuilt.execute("SELECT name, type FROM pragma_table_list WHERE type IN ('virtual', 'shadow')").fetchall()
    )
    counts = {}
    for kind, table, sql in schema:
        if kind == "table" and table not in search_tables:
            rebuilt.execute(sql)
            counts[table] = _copy_table(rebuilt, table)
    rebuilt.execute("DELETE FROM main.sqlite_sequence")
    _copy_table(rebuilt, "sqlite_sequence")
    for kind, name, sql in schema:
        if kind != "table":
            rebuilt.execute(sql)
        elif search_tables.get(name) == "virtual":  # an index of full texts, which makes its shadow tables itself
            rebuilt.execute(sql)
            rebuilt.execute(f"""INSERT INTO main."{name}" ("{name}") VALUES ('rebuild')""")  # noqa: S608 - our names
    rebuilt.execute("COMMIT")
    for table, count in counts.items():  # only now: a transaction that has met damage cannot write any more
        _refuse_lost_rows(rebuilt, table, count)
    rebuilt.execute("DETACH damaged")


def _copy_table(rebuilt: sqlite3.Connection, table: str) -> int:
    """Copy a table's rows without reading its indexes, and return how many there are."""
    names = rebuilt.execute("SELECT name FROM pragma_table_info(?, 'main')", [table]).fetchall()
    columns = ", ".join(f'"{name}"' for (name,) in names)
    copying = f'INSERT INTO main."{table}" ({columns}) SELECT {columns} FROM damaged."{table}" NOT INDEXED'  # noqa: S608 - our names
    return rebuilt.execute(copying).rowcount


def _refuse_lost_rows(rebuilt: sqlite3.Connection, table: str, copied: int) -> None:
    """Raise ValueError if an index knows more rows than the table has: then the table is what is damaged."""
    for (index,) in rebuilt.execute("SELECT name FROM pragma_index_list(?, 'damaged')", [table]).fetchall():
        if _rows_in_index(rebuilt, table, index) > copied:
            message = f"{table} has lost rows"
            raise ValueError(message)


def _rows_in_index(rebuilt: sqlite3.Connection, table: str, index: str) -> int:
    with suppress(sqlite3.DatabaseError):  # it is the damaged one, or holds only some rows
        return int(rebuilt.execute(f'SELECT count(*) FROM damaged."{table}" INDEXED BY "{index}"').fetchone()[0])  # noqa: S608 - as above
    return 0


def _check(rebuilt: sqlite3.Connection) -> None:
    """Raises ValueError unless the rows are those of an office, and fit together."""
    is_sound = rebuilt.execute("PRAGMA integrity_check(1)").fetchall() == [("ok",)]
    has_office = rebuilt.execute("SELECT 1 FROM roster_congress").fetchall()
    if not (is_sound and has_office) or rebuilt.execute("PRAGMA foreign_key_check").fetchall():
        message = "the rows are incomplete"
        raise ValueError(message)
