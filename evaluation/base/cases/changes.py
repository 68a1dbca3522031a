"""What a step changed, kept with it so that it can be taken back.

The rows that a step may touch are read before and after it, and the difference is stored in `Step.changes`.
"""

from collections.abc import Sequence
from datetime import date
from typing import Any, NamedTuple

from django.apps import apps
from django.db import IntegrityError, transaction
from django.db.models import QuerySet

from evaluation.base.cases.errors import StepBuiltOn

Values = dict[str, Any]
Snapshot = dict[tuple[str, int], Values]  # by the model's label and the row's key
GUARDS = ("state", "lock_version")  # kept even if unchanged: a step is taken back only from where it left the case


class Change(NamedTuple):
    model: str
    pk: int
    before: Values | None  # None: the step made the row
    after: Values | None  # None: the step deleted it


def snapshot_of(touched: Sequence[QuerySet[Any]]) -> Snapshot:
    snapshot = {}
    for rows in touched:
        meta = rows.model._meta  # noqa: SLF001 - Django documents it
        for values in rows.order_by("pk").values():
            stored = {name: value.isoformat() if isinstance(value, date) else value for name, value in values.items()}
            snapshot[meta.label_lower, values[meta.pk.attname]] = stored
    return snapshot


def changes_between(before: Snapshot, after: Snapshot) -> list[Change]:
    """The first row of `before` is the case itself."""
    changes = [Change(*key, None, {}) for key in after if key not in before]
    case = next(iter(before))
    for key, old in before.items():
        if key not in after:
            changes.append(Change(*key, old, None))
        elif names := [name for name in old if old[name] != after[key][name] or (key == case and name in GUARDS)]:
            changes.append(Change(*key, *({name: row[name] for name in names} for row in (old, after[key]))))
    return changes


def revert(changes: Sequence[Change]) -> None:
    """Put the rows back as they were. Raises StepBuiltOn if one has changed since, or others depend on it."""
    made = [change for change in reversed(changes) if change.before is None]
    try:
        with transaction.atomic():
            for change in (*made, *(change for change in changes if change.before is not None)):
                _revert(change)
    except IntegrityError:  # its number has been given to another, or a row that it referred to is gone
        raise StepBuiltOn from None


def _revert(change: Change) -> None:
    model = apps.get_model(change.model)
    row = model.objects.filter(pk=change.pk)
    if change.before is None:
        deleted, _by_model = row.delete()
        if deleted > 1:
            raise StepBuiltOn
    elif change.after is None:
        model.objects.bulk_create([model(**change.before)])
    elif not row.filter(**change.after).update(**change.before):
        raise StepBuiltOn
