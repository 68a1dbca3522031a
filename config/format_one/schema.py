"""The two ends: how format 1 is recognised and read, and how format 2 is made and filled."""

import json
from collections.abc import Collection
from datetime import UTC, datetime
from typing import Any

from django.core.management.color import no_style
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.loader import MigrationLoader
from django.db.migrations.operations import RunPython, RunSQL
from django.db.migrations.recorder import MigrationRecorder
from django.db.migrations.state import ProjectState

from config.format_one.rows import Row, Tables

FORMAT_ONE = {
    "archive": ("0001_initial", "0002_kit", "0003_written_on"),
    "ground": ("0001_initial", "0002_initial", "0003_notices"),
    "meeting": ("0001_initial", "0002_a_deputy_once_a_meeting", "0003_host_words"),
    "opinion": ("0001_initial", "0002_closings"),
    "plan": ("0001_initial", "0002_left_off"),
    "rectification": ("0001_initial", "0002_closings"),
    "report": ("0001_initial",),
    "result": ("0001_initial",),
    "roster": ("0001_initial",),
    "voting": ("0001_initial", "0002_signed_figures", "0003_names_as_long_as_the_rosters"),
    "workflows": ("0001_initial",),
}
OWN_APPS = (
    "account", "appraisal", "archive", "cases", "core", "duty", "library", "log", "meeting", "opinion", "plan",
    "points", "public", "rectification", "report", "result", "roster", "station", "suggestion", "voting", "workflows",
)  # fmt: skip
FORMAT_TWO = frozenset((app, "0001_initial") for app in OWN_APPS)
LIBRARIES = (
    ("auth", "0012_alter_user_first_name_max_length"),
    ("axes", "0010_accessattemptexpiration"),
    ("contenttypes", "0002_remove_content_type_name"),
    ("otp_static", "0003_add_timestamps"),
    ("otp_totp", "0003_add_timestamps"),
    ("viewflow", "0015_task_scheduled"),
)
# other tables of the same database are none of ours
PREFIXES = (*(f"{app}_" for app in (*FORMAT_ONE, "auth", "axes", "viewflow")), "django_content_type", "django_session")
JSON_COLUMNS = {"facts", "parameters", "before", "after", "covered", "missing", "rules", "tags"}
JSON_OF_THE_ENGINE = "data"  # elsewhere a column of this name holds bytes


def is_format_one(applied: Collection[tuple[str, str]]) -> bool:
    """By the migrations that the database has noted."""
    ours = {(app, name) for app, name in applied if app in FORMAT_ONE or app in OWN_APPS}
    return ours == {(app, name) for app, names in FORMAT_ONE.items() for name in names}


def table_names(connection: BaseDatabaseWrapper) -> list[str]:
    return [table for table in connection.introspection.table_names() if table.startswith(PREFIXES)]


def read(connection: BaseDatabaseWrapper, table: str) -> list[Row]:
    """The rows in the order of their keys, with the same Python values from either database."""
    with connection.cursor() as cursor:
        cursor.execute(f"SELECT * FROM {connection.ops.quote_name(table)}")  # noqa: S608 - the database's own name
        columns = [column[0] for column in cursor.description]
        rows = [dict(zip(columns, row, strict=True)) for row in cursor.fetchall()]
    encoded = {JSON_OF_THE_ENGINE} if table.startswith("viewflow_") else JSON_COLUMNS
    for row in rows:
        for column, value in row.items():
            if column in encoded and isinstance(value, str):
                row[column] = json.loads(value)
            elif isinstance(value, datetime) and value.tzinfo is None:
                row[column] = value.replace(tzinfo=UTC)
    return sorted(rows, key=lambda row: row["id"]) if "id" in columns else rows


def replace_tables(connection: BaseDatabaseWrapper, old: Collection[str], new: Tables) -> None:
    """Drop the `old` tables, make those of format 2 and fill them. The caller holds the transaction."""
    loader, recorder = MigrationLoader(None), MigrationRecorder(connection)
    ends = [*sorted(FORMAT_TWO), *LIBRARIES]
    state = loader.project_state(ends)
    passed = dict.fromkeys(key for end in ends for key in loader.graph.forwards_plan(end))
    _make_tables(connection, old, loader, state)
    models = {_meta(m).db_table: m for m in state.apps.get_models(include_auto_created=True) if not _meta(m).proxy}
    for table, rows in new.items():
        _insert(connection, models[table], rows)
    with connection.cursor() as cursor:
        for statement in connection.ops.sequence_reset_sql(no_style(), [models[table] for table in new]):
            cursor.execute(statement)
    connection.check_constraints()
    recorder.migration_qs.filter(app__in={*FORMAT_ONE, "sessions", *(app for app, _name in LIBRARIES)}).delete()
    for key in passed:
        for app, name in (*loader.graph.nodes[key].replaces, key):
            recorder.record_applied(app, name)


def _make_tables(
    connection: BaseDatabaseWrapper, old: Collection[str], loader: MigrationLoader, state: ProjectState
) -> None:
    with connection.schema_editor() as editor:
        for table in old:
            editor.execute(editor.sql_delete_table % {"table": editor.quote_name(table)})
        for model in state.apps.get_models():
            if _meta(model).managed and not _meta(model).proxy:
                editor.create_model(model)
    with connection.schema_editor() as editor:  # indexes and triggers that no model states
        for app, name in sorted(FORMAT_TWO):
            for operation in loader.graph.nodes[app, name].operations:
                if isinstance(operation, RunSQL | RunPython):
                    operation.database_forwards(app, editor, state, state)


def _meta(model: Any) -> Any:
    return model._meta  # noqa: SLF001 - Django documents it


def _insert(connection: BaseDatabaseWrapper, model: Any, rows: list[Row]) -> None:
    """A column that a row lacks gets its default. Raises ValueError for a value that would be dropped."""
    fields = [field for field in _meta(model).local_concrete_fields if field.column]
    columns, table, quote = [field.column for field in fields], _meta(model).db_table, connection.ops.quote_name
    if homeless := {column for row in rows for column in row} - set(columns):
        raise ValueError(f"format 2 has no place for {table}.{min(homeless)}")
    names, places = ", ".join(map(quote, columns)), ", ".join(["%s"] * len(columns))
    values = [[_stored(connection, field, row) for field in fields] for row in rows]
    with connection.cursor() as cursor:
        cursor.executemany(f"INSERT INTO {quote(table)} ({names}) VALUES ({places})", values)  # noqa: S608 - our own names


def _stored(connection: BaseDatabaseWrapper, field: Any, row: Row) -> Any:
    value = row[field.column] if field.column in row else field.get_default()
    if isinstance(value, str) and type(field).__module__.startswith("viewflow."):
        return value  # the engine's fields want today's flows in place of their names
    return field.get_db_prep_save(value, connection)
