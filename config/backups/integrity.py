"""SQLite's own check of a database. It needs no model, so a start can run it before the apps are loaded."""

import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager

from django.db import DatabaseError, connection

from config.backups.errors import DatabaseDamaged
from evaluation.base.core.installation import damage


def check_integrity(schema: str = "main") -> None:
    """Check a SQLite database on Django's connection, which has the functions that constraints use.

    Raises DatabaseDamaged.
    """
    with refusing_damage(), connection.cursor() as cursor:
        verdict = str(cursor.execute(f"PRAGMA {schema}.integrity_check(1)").fetchall()[0][0])
    if verdict != "ok":
        raise _damaged(verdict)


@contextmanager
def refusing_damage() -> Iterator[None]:
    try:
        yield
    except (DatabaseError, sqlite3.DatabaseError) as error:
        if not damage.is_damage(error):
            raise
        raise _damaged(str(error)) from error


def _damaged(detail: str) -> DatabaseDamaged:
    damage.mark(detail)
    return DatabaseDamaged(detail=detail)
