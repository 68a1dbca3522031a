"""Compares the roster before and after an import, and puts it back."""

import json
from collections.abc import Mapping
from typing import Any

from django.apps import apps
from django.core.serializers.json import DjangoJSONEncoder
from django.db.models import ForeignObjectRel, Model, QuerySet
from django.utils.translation import gettext as _

from evaluation.base.roster.errors import ImportInUse
from evaluation.base.roster.models import (
    Congress,
    Constituency,
    Deputy,
    DeputyGroup,
    KnownRepeat,
    Mandate,
    PriorReport,
    RosterImport,
    StandingMember,
    VoterRep,
)

Rows = dict[str, dict[str, dict[str, Any]]]  # model → number → field → value
# in the order in which rows refer to each other: the last ones are deleted first
TABLES: tuple[tuple[type[Model], str], ...] = (
    (DeputyGroup, "congress"),
    (Constituency, "congress"),
    (Deputy, "congress"),
    (Mandate, "deputy__congress"),
    (PriorReport, "mandate__deputy__congress"),
    (VoterRep, "congress"),
    (StandingMember, "congress"),
    (KnownRepeat, "congress"),
)
COUNTER = "lock_version"  # never restored, so that concurrent manual edits detect the change


def rows_of(congress: Congress) -> Rows:
    """Every row that an import may touch, as JSON holds it."""
    found = {
        model.__name__: {str(row["id"]): row for row in QuerySet(model).filter(**{path: congress}).values()}
        for model, path in TABLES
    }
    rows: Rows = json.loads(json.dumps(found, cls=DjangoJSONEncoder))
    return rows


def difference(before: Rows, after: Rows) -> dict[str, dict[str, Any]]:
    """`created` and `changed`, as `RosterImport` keeps them."""
    created = {name: [number for number in rows if number not in before[name]] for name, rows in after.items()}
    changed = {
        name: {
            number: fields
            for number, row in rows.items()
            if number in before[name] and (fields := _fields(before[name][number], row))
        }
        for name, rows in after.items()
    }
    return {"created": created, "changed": changed}


def _fields(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, list[Any]]:
    return {name: [before[name], after[name]] for name in after if before[name] != after[name] and name != COUNTER}


def revert(done: RosterImport) -> None:
    """Delete what the import created and restore what it changed. Raises ImportInUse if either is not as it left it."""
    now = rows_of(done.congress)
    if PriorReport.objects.filter(pk__in=done.created["PriorReport"], is_listed=True).exists():
        raise ImportInUse
    for name, rows in done.changed.items():
        for number, fields in rows.items():
            row = now[name].get(number, {})
            if any(row.get(field) != after for field, (_before, after) in fields.items()):
                raise ImportInUse(why=_("Details that this import changed have since been changed again."))
            values = {field: before for field, (before, _after) in fields.items()}
            if COUNTER in row:
                values[COUNTER] = row[COUNTER] + 1
            QuerySet(apps.get_model("roster", name)).filter(pk=number).update(**values)
    for model, _path in reversed(TABLES):
        created: QuerySet[Model] = QuerySet(model).filter(pk__in=done.created[model.__name__])
        relations = model._meta.get_fields(include_hidden=True)  # noqa: SLF001 - Django documents it
        if any(isinstance(one, ForeignObjectRel) and _refers(one, created) for one in relations):
            raise ImportInUse
        created.delete()


def _refers(relation: ForeignObjectRel, rows: QuerySet[Any]) -> bool:
    """Whether a row in another table references one of these."""
    return relation.field.model._base_manager.filter(**{f"{relation.field.name}__in": rows}).exists()  # noqa: SLF001
