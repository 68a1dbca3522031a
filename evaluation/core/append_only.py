"""Rows that are written once: the database itself refuses to change or delete them. First migrations call `protect`."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from django.db import connection, transaction


def protect(table: str) -> Callable[[Any, Any], None]:
    """For RunPython: from then on nobody who uses the product changes a row of this table."""

    def run(_apps: Any, schema_editor: Any) -> None:
        for statement in statements(table, schema_editor.connection.vendor):
            schema_editor.execute(statement)

    return run


def statements(table: str, vendor: str) -> list[str]:
    why = f"rows of {table} are never changed"
    if vendor != "postgresql":
        refuse = f"BEGIN SELECT RAISE(ABORT, '{why}'); END"
        return [f"CREATE TRIGGER {table}_no_{e.lower()} BEFORE {e} ON {table} {refuse}" for e in ("UPDATE", "DELETE")]
    return [
        f"CREATE FUNCTION {table}_kept() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION '{why}'; END $$",
        f"CREATE TRIGGER {table}_kept BEFORE UPDATE OR DELETE ON {table} FOR EACH ROW EXECUTE FUNCTION {table}_kept()",
    ]


@contextmanager
def unprotected(table: str) -> Iterator[None]:
    """For commands that move old rows elsewhere: within it they can be deleted. Nothing else may use it."""
    made = statements(table, connection.vendor)
    with transaction.atomic(), connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(f"DROP FUNCTION IF EXISTS {table}_kept CASCADE")
        else:
            for statement in made:
                cursor.execute(f"DROP TRIGGER IF EXISTS {statement.split()[2]}")
        yield
        for statement in made:
            cursor.execute(statement)
