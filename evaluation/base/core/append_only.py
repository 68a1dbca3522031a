"""Append-only tables: database triggers reject updates and deletes. Initial migrations call `protect`."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from django.db import connection, transaction


def protect(table: str) -> Callable[[Any, Any], None]:
    """Return a RunPython function that makes the table append-only."""

    def run(_apps: Any, schema_editor: Any) -> None:
        for statement in statements(table, schema_editor.connection.vendor):
            schema_editor.execute(statement)

    return run


def statements(table: str, vendor: str) -> list[str]:
    why = f"rows of {table} are never changed"
    if vendor != "postgresql":
        refuse = f"BEGIN SELECT RAISE(ABORT, '{why}'); END"
        return [
            f"CREATE TRIGGER {table}_no_{event.lower()} BEFORE {event} ON {table} {refuse}"
            for event in ("UPDATE", "DELETE")
        ]
    return [
        f"CREATE FUNCTION {table}_kept() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE EXCEPTION '{why}'; END $$",
        f"CREATE TRIGGER {table}_kept BEFORE UPDATE OR DELETE ON {table} FOR EACH ROW EXECUTE FUNCTION {table}_kept()",
    ]


@contextmanager
def unprotected(table: str) -> Iterator[None]:
    """Drop the table's triggers for the duration of the block.

    Use this only to move old rows elsewhere, or to delete unsealed rows about something that was entered by mistake.
    """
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
