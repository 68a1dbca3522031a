"""What the evaluation of 10,000 deputies leaves in the database.

    python -m tests.bench.year_size [postgresql]

Plays the whole year of a town with 45 of 135 deputies (minutes). A copy of each table is then filled with the rows of
as many such towns as make a city, and measured: indexes and half-empty pages count, the room of deleted rows does not.
"""

import os
import sqlite3
import sys
import tempfile
from collections import Counter
from contextlib import ExitStack, closing
from datetime import timedelta
from math import ceil
from pathlib import Path
from typing import Any

import time_machine
from django.apps import apps
from django.db import connection, models

from tests.bench.pages import set_up
from tests.throwaway import Postgres

A_GROUP, CITY, LIMIT_MB = 45, 10_000, 100
LATER = timedelta(days=220)  # seven months
OF_THE_OFFICE = ("auth_", "django_", "roster_")  # there without any evaluation


def in_each_town(field: models.Field[Any, Any], towns: int) -> str:
    """SQL for the value of a column in the copy for `town`: as long as the original, but with keys of its own."""
    column = f'"{field.column}"'
    if isinstance(field, models.CharField) and (field.unique or vars(field)["db_index"]):
        return f"rpad(md5({column} || '/' || town), length({column}), '-')"
    is_key = field.primary_key or field.attname.endswith("_id")
    return f"{column} * {towns} + town" if is_key else column


def bytes_of(model: type[models.Model], towns: int) -> int:
    """Of its table, if so many towns had written the same rows by turns."""
    table, fields = model._meta.db_table, model._meta.local_fields
    columns = ", ".join(f'"{field.column}"' for field in fields)
    rows = f"""
        WITH RECURSIVE towns(town) AS (SELECT 1 UNION SELECT town + 1 FROM towns WHERE town < {towns})
        SELECT {", ".join(in_each_town(field, towns) for field in fields)} FROM {table}, towns
        ORDER BY {table}."{model._meta.pk.column}", town
    """  # noqa: S608 - our own names
    with connection.cursor() as cursor:
        if connection.vendor == "postgresql":
            cursor.execute(f"DROP TABLE IF EXISTS city; CREATE TEMPORARY TABLE city (LIKE {table} INCLUDING INDEXES)")
            cursor.execute(f"INSERT INTO city ({columns}) {rows}")
            return int(cursor.execute("SELECT pg_total_relation_size('city')").fetchone()[0])
        cursor.execute("SELECT sql FROM sqlite_master WHERE tbl_name = %s AND type IN ('table', 'index')", [table])
        with closing(sqlite3.connect(":memory:")) as city:
            city.executescript("PRAGMA ignore_check_constraints = ON;" + ";".join(sql for (sql,) in cursor if sql))
            marks = ", ".join("?" * len(fields))
            city.executemany(f"INSERT INTO {table} ({columns}) VALUES ({marks})", cursor.execute(rows))  # noqa: S608
            return int(city.execute("SELECT sum(pgsize) FROM dbstat").fetchone()[0])


def report(title: str, deputies: int) -> float:
    """Print and return the megabytes of a city, if the database holds the year of so many deputies."""
    sizes = Counter[str]()
    for model in apps.get_models(include_auto_created=True):
        table = model._meta.db_table
        if not table.startswith(OF_THE_OFFICE) and not model._meta.proxy and model._base_manager.exists():
            sizes[table] = bytes_of(model, ceil(CITY / deputies))
    largest = ", ".join(f"{table} {size / 1e6:.1f}" for table, size in sizes.most_common(8))
    sys.stdout.write(f"{connection.vendor}, {title}: {sizes.total() / 1e6:.1f} MB for {CITY} deputies ({largest})\n")
    return sizes.total() / 1e6


def main() -> int:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        os.environ |= {"EMAIL_URL": "dummymail://", "EMAIL_FROM": "duty@npc.example.org"}
        os.environ.pop("DATABASE_URL", None)  # it measures a database of its own
        set_up(folder, stack.enter_context(Postgres(durable=False)).url() if "postgresql" in sys.argv else "")
        from evaluation.administration.log.sealing import seal_log  # noqa: PLC0415 - after django.setup()
        from workflows.jobs.runners.pruning import delete_what_is_over  # noqa: PLC0415
        from workflows.rehearsal import names  # noqa: PLC0415
        from workflows.rehearsal.year import play_year  # noqa: PLC0415

        names.DEPUTIES_A_GROUP = A_GROUP
        plan = play_year(
            "town",
            year=2026,
            seed=1,
            out=folder,
            tables=(None, None),
            password="Qingfeng-2026-yu",
            on_progress=lambda *_progress: None,
        ).plan
        for paper in plan.papers.all():  # a server keeps a PDF beside each
            paper.pk = None
            paper.save()
        deputies, ended = plan.assessments.count(), plan.upward_report.at
        report("after the year", deputies)
        with time_machine.travel(ended + timedelta(days=1)):
            seal_log(plan.congress)  # as every night
        with time_machine.travel(ended + LATER):
            delete_what_is_over()
        kept = report(f"{LATER.days} days later (limit: {LIMIT_MB})", deputies)
    return 0 if kept <= LIMIT_MB else 1


if __name__ == "__main__":
    raise SystemExit(main())
