"""The quick way to all tables and the long one lead to the same database."""

import os
import sqlite3
import subprocess
import sys
from collections.abc import Iterator
from contextlib import closing
from pathlib import Path

import pytest

from tests.once import OF_A_SERVER, ROOT, with_tables

# After each step Django makes the classes of all related models anew, which is nine tenths of its time. Here it makes
# those of the changed model only: were that too little, the tables would differ.
STEP_BY_STEP = """
import django
django.setup()
from django.core.management import call_command
from django.core.management.commands.migrate import Command
from django.db.migrations.state import ProjectState
def changed_only(state, app, name, delay=False):
    links = [(app, f"{name}_{field}") for field in state.models[app, name].fields]  # of many to many
    return {(app, name), *links}
ProjectState._find_reload_model = changed_only
call_command(Command(), verbosity=0)
"""
# An upgrade leaves these for the release before, which still runs meanwhile. A new installation needs none of them.
RETIRED_TABLES = ("roster_rosterimport", "roster_uploadedtable")
RETIRED_COLUMNS = {"opinion_opiniontopic": "listed_as"}


def made_of(data: Path) -> dict[str, set[str]]:
    """What each table, index and trigger says, in whatever order it says it."""
    with closing(sqlite3.connect(data / "db.sqlite3")) as database, database:
        found = database.execute("SELECT name, sql FROM sqlite_master WHERE sql IS NOT NULL").fetchall()
    return {name: set(_parts(sql.replace("bigint", "integer"))) for name, sql in found}


def _parts(sql: str) -> Iterator[str]:
    """Columns and constraints: what stands between the outer brackets and their commas."""
    depth, part = 0, ""
    for sign in sql:
        depth -= sign == ")"
        if (depth, sign) in {(0, "("), (0, ")"), (1, ",")}:
            yield part.strip()
            part = ""
        else:
            part += sign
        depth += sign == "("
    yield part.strip()


def without_retired(schema: dict[str, set[str]]) -> dict[str, set[str]]:
    """Leave out the retired tables, with their indexes, and the retired columns. Each must be there."""
    assert schema.keys() >= set(RETIRED_TABLES)
    kept = {name: parts for name, parts in schema.items() if not name.startswith(RETIRED_TABLES)}
    for table, column in RETIRED_COLUMNS.items():
        [definition] = [part for part in kept[table] if part.startswith(f'"{column}" ')]
        kept[table] = kept[table] - {definition}
    return kept


@pytest.mark.slow
def test_all_tables_at_once_are_those_that_the_migrations_make(
    tmp_path: Path, tmp_path_factory: pytest.TempPathFactory
) -> None:
    quick, long = with_tables(tmp_path_factory, tmp_path / "quick"), tmp_path / "long"
    long.mkdir()
    environment = {name: value for name, value in os.environ.items() if name not in OF_A_SERVER}
    environment |= {"DATA_DIR": str(long), "DJANGO_SETTINGS_MODULE": "config.settings"}
    subprocess.run([sys.executable, "-c", STEP_BY_STEP], cwd=ROOT, env=environment, check=True)
    at_once, by_steps = made_of(quick), made_of(long)
    assert at_once == without_retired(by_steps)
    assert {"points_entry_no_update", "workflows_process_seed"} <= at_once.keys()  # no model says these
