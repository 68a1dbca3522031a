"""Copies all rows of one database into another and compares counts and digests."""

import hashlib
import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, time, timedelta
from decimal import Decimal
from itertools import islice
from types import SimpleNamespace
from typing import Any

from axes.models import AccessAttempt, AccessAttemptExpiration, AccessFailureLog
from django.apps import apps
from django.contrib.auth.models import Permission
from django.contrib.contenttypes.models import ContentType
from django.core.management.color import no_style
from django.db import connections
from django.db.models import Field, FileField, Model

from evaluation.administration.account.models import Session
from evaluation.base.core.models import Job, LastRun

AT_ONCE = 500  # rows in one statement
# Filled before any congress or account exists: by migrations, the sweep and visitors. The source's rows replace them.
REPLACEABLE: tuple[type[Model], ...] = (
    Permission,
    ContentType,
    Job,
    LastRun,
    Session,
    AccessAttempt,
    AccessAttemptExpiration,
    AccessFailureLog,
)


@dataclass(frozen=True)
class Sum:
    """What a table holds: how many rows, and a digest over them in the order of their keys."""

    rows: int
    digest: str


def tables() -> list[type[Model]]:
    """Every model with a table of its own, the invisible ones of many-to-many fields included."""
    return [
        model for model in apps.get_models(include_auto_created=True) if not _meta(model).proxy and _meta(model).managed
    ]


def _meta(model: type[Model]) -> Any:
    return model._meta  # noqa: SLF001 - Django documents it


def _fields(model: type[Model]) -> list[Field[Any, Any]]:
    # neither computed columns nor a composite key, which has no column of its own
    fields = _meta(model).local_concrete_fields
    return [field for field in fields if field.column and not getattr(field, "generated", False)]


def rows(model: type[Model], alias: str) -> Iterator[tuple[Any, ...]]:
    """The rows of one table in the order of its keys; of a child table its own columns only."""
    names = [field.attname for field in _fields(model)]
    every = model._base_manager.using(alias).order_by("pk").values_list(*names)  # noqa: SLF001 - Django documents it
    return every.iterator(chunk_size=AT_ONCE)


def checksum_of(model: type[Model], alias: str) -> Sum:
    """Count and digest of one table."""
    digest, count = hashlib.sha256(), 0
    for row in rows(model, alias):
        digest.update(json.dumps([_plain(value) for value in row], sort_keys=True, ensure_ascii=False).encode())
        count += 1
    return Sum(count, digest.hexdigest())


def _plain(value: Any) -> Any:
    """The same words for the same value, whichever database gave it."""
    if isinstance(value, bytes | memoryview | bytearray):
        return bytes(value).hex()
    if isinstance(value, datetime):
        return value.timestamp() if value.tzinfo else value.isoformat()
    if isinstance(value, date | time | timedelta | Decimal):
        return str(value)
    return value if isinstance(value, str | int | float | list | dict | None) else str(value)


def occupied_tables(alias: str) -> list[str]:
    """Names of the tables that hold rows which somebody made; before the first migration there are none."""
    there = set(connections[alias].introspection.table_names())
    return [
        _meta(model).db_table
        for model in tables()
        if model not in REPLACEABLE and _meta(model).db_table in there and model._base_manager.using(alias).exists()  # noqa: SLF001 - as above
    ]


def referenced_files() -> set[str]:
    """Names of all files that rows refer to. A database that is not migrated yet may lack some of the columns."""
    names: set[str] = set()
    for model in tables():
        for field in _fields(model):
            if isinstance(field, FileField) and field.column in _columns(_meta(model).db_table):
                names.update(filter(None, model._base_manager.order_by().values_list(field.name, flat=True)))  # noqa: SLF001 - as above
    return names


def _columns(table: str) -> list[str]:
    database = connections["default"]
    if table not in database.introspection.table_names():
        return []
    with database.cursor() as cursor:
        return [column.name for column in database.introspection.get_table_description(cursor, table)]


def copy_rows(source: str, target: str) -> int:
    """Copy every row, keys and times as they are, into an empty database; return how many.

    Call it inside a transaction of the target: foreign keys are checked at its end.
    """
    for model in REPLACEABLE:
        model._base_manager.using(target).all().delete()  # noqa: SLF001 - as above
    carried = sum(_carry_table(model, source, target) for model in tables())
    ContentType.objects.clear_cache()
    with connections[target].cursor() as cursor:
        for statement in connections[target].ops.sequence_reset_sql(no_style(), tables()):
            cursor.execute(statement)
    return carried


def _carry_table(model: type[Model], source: str, target: str) -> int:
    fields, carried, waiting = _fields(model), 0, rows(model, source)
    manager: Any = model._base_manager  # noqa: SLF001 - as above
    while portion := list(islice(waiting, AT_ONCE)):
        things = [SimpleNamespace(**{f.attname: v for f, v in zip(fields, row, strict=True)}) for row in portion]
        # raw: neither `auto_now` nor a default may touch what happened long ago
        manager._insert(things, fields=fields, using=target, raw=True)  # noqa: SLF001 - no public way writes raw rows at once
        carried += len(portion)
    return carried
