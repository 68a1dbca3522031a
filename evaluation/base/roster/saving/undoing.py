"""Records what an import changed, and puts it back."""

import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from django.apps import apps
from django.core import serializers
from django.core.serializers.json import DjangoJSONEncoder
from django.db import IntegrityError, connection, transaction
from django.db.models import ForeignObjectRel, Model, QuerySet
from django.db.models.deletion import Collector
from django.utils.translation import gettext as _

from evaluation.base.roster.errors import ImportBuiltOn, ImportInUse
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

# -- What an import changed in some rows, kept as JSON so that it can be undone.


Snapshot = dict[str, list[object]]  # primary key → values


class LeftRow(NamedTuple):
    """The import that has a row, and its values before any import (None: there was no row) and after the last."""

    imported: int
    before: list[Any] | None
    after: list[Any]


def snapshot(rows: QuerySet[Any], fields: Sequence[str]) -> Snapshot:
    return {
        str(pk): [str(value) if isinstance(value, Decimal | date) else value for value in values]
        for pk, *values in rows.values_list("pk", *fields)
    }


def changes(before: Snapshot, after: Snapshot) -> dict[str, Any]:
    """Primary key → [before, after]; before is None for a new row."""
    return {pk: [before.get(pk), values] for pk, values in after.items() if before.get(pk) != values}


def changed_again(rows: QuerySet[Any], fields: Sequence[str], changed: dict[str, Any]) -> list[str]:
    """The primary keys of the rows that are no longer as the import left them."""
    now = snapshot(rows, fields)
    return [pk for pk, (_before, after) in changed.items() if now.get(pk) != after]


def check_unchanged(
    rows: QuerySet[Any], fields: Sequence[str], changed: dict[str, Any], also: Sequence[object] = ()
) -> None:
    """For rows that have a mandate. Raises ImportBuiltOn, naming a deputy whose row changed or is among `also`."""
    if keys := [*changed_again(rows, fields, changed), *also]:
        name = rows.filter(pk=keys[0]).values_list("mandate__deputy__name", flat=True).first()
        why = _("The entry for %(name)s has since been changed or objected to.") % {"name": name} if name else ""
        raise ImportBuiltOn(why=why)


def restore(rows: QuerySet[Any], fields: Sequence[str], changed: dict[str, Any]) -> None:
    """Take the changes back. Raises ImportBuiltOn if any of the rows has changed again."""
    if changed_again(rows, fields, changed):
        raise ImportBuiltOn
    rows.filter(pk__in=[pk for pk, (before, _after) in changed.items() if before is None]).delete()
    for pk, (before, _after) in changed.items():
        if before is not None:
            rows.filter(pk=pk).update(**dict(zip(fields, before, strict=True)))


def left_by(steps: Iterable[tuple[int, Iterable[str], dict[str, Any]]]) -> dict[str, LeftRow]:
    """Follow rows through imports: for each its owner, the keys of the rows that it removed, and its `changes`."""
    left: dict[str, LeftRow] = {}
    for owner, removed, changed in steps:
        for pk in removed:
            left.pop(pk, None)
        for pk, (before, after) in changed.items():
            earlier = left.get(pk)
            left[pk] = LeftRow(owner, earlier.before if earlier and earlier.after == before else before, after)
    return left


# -- What a replacement deleted or reset, kept as JSON so that it can be put back.


class Removal:
    """`facts` are the importer's own, for `ReplacingImporter.recount`."""

    def __init__(self) -> None:
        self.facts: dict[str, Any] = {}
        self._deleted: list[dict[str, Any]] = []
        self._updated: list[tuple[str, int, dict[str, Any], dict[str, Any]]] = []

    def delete(self, rows: QuerySet[Any]) -> None:
        """With all that depends on them. Uploaded files stay on the disk."""
        collector = Collector(using=rows.db)
        collector.collect(list(rows))
        whole: list[QuerySet[Any]] = [
            QuerySet(model).filter(pk__in=[row.pk for row in own]) for model, own in collector.data.items()
        ]
        for doomed in (*whole, *collector.fast_deletes):
            if not doomed.model._meta.auto_created:  # noqa: SLF001 - Django documents it
                self.keep(doomed)
        collector.delete()

    def keep(self, rows: QuerySet[Any]) -> None:
        """Keep a copy of whole rows, which `put_back` writes over whatever has become of them."""
        self._deleted += json.loads(serializers.serialize("json", rows.all()))

    def update(self, rows: QuerySet[Any], **values: object) -> None:
        label = rows.model._meta.label_lower  # noqa: SLF001 - Django documents it
        before = {row.pop("pk"): row for row in rows.values("pk", *values)}
        self._updated += [(label, pk, old, values) for pk, old in before.items()]
        QuerySet(rows.model).filter(pk__in=before).update(**values)

    def as_json(self) -> dict[str, Any] | None:
        """None if nothing was removed."""
        if not self._deleted and not self._updated:
            return None
        updated = json.loads(json.dumps(self._updated, default=str))
        return {"deleted": self._deleted, "updated": updated, "facts": self.facts}


def removed_keys(removed: dict[str, Any] | None, model: type[Model]) -> Iterator[str]:
    """The primary keys of a model's rows that were deleted or reset."""
    label = model._meta.label_lower  # noqa: SLF001 - Django documents it
    if removed:
        yield from (str(row["pk"]) for row in removed["deleted"] if row["model"] == label)
        yield from (str(pk) for name, pk, _before, _after in removed["updated"] if name == label)


def put_back(removed: dict[str, Any]) -> None:
    """Raises ImportBuiltOn if a row has changed since, its place is taken, or what it refers to is gone."""
    tables = {apps.get_model(row["model"])._meta.db_table for row in removed["deleted"]}  # noqa: SLF001 - documented
    try:
        with transaction.atomic():
            for row in serializers.deserialize("python", removed["deleted"], ignorenonexistent=True):
                row.save()
            connection.check_constraints(table_names=sorted(tables))
    except IntegrityError:
        raise ImportBuiltOn from None
    for label, pk, before, after in reversed(removed["updated"]):
        if not QuerySet(apps.get_model(label)).filter(pk=pk, **after).update(**before):
            raise ImportBuiltOn


# -- Compares the roster before and after an import, and puts it back.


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
            try:
                QuerySet(apps.get_model("roster", name)).filter(pk=number).update(**values)
            except IntegrityError:  # another group has taken the former name
                raise ImportInUse from None
    for model, _path in reversed(TABLES):
        created: QuerySet[Model] = QuerySet(model).filter(pk__in=done.created[model.__name__])
        relations = model._meta.get_fields(include_hidden=True)  # noqa: SLF001 - Django documents it
        if any(isinstance(one, ForeignObjectRel) and _refers(one, created) for one in relations):
            raise ImportInUse
        created.delete()


def _refers(relation: ForeignObjectRel, rows: QuerySet[Any]) -> bool:
    """Whether a row in another table references one of these."""
    return relation.field.model._base_manager.filter(**{f"{relation.field.name}__in": rows}).exists()  # noqa: SLF001
