"""What an import changed in some rows, kept as JSON so that it can be undone."""

from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal
from typing import Any, NamedTuple

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from evaluation.base.roster.errors import ImportBuiltOn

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
