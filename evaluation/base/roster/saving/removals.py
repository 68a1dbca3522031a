"""What a replacement deleted or reset, kept as JSON so that it can be put back."""

import json
from collections.abc import Iterator
from typing import Any

from django.apps import apps
from django.core import serializers
from django.db import IntegrityError, connection, transaction
from django.db.models import Model, QuerySet
from django.db.models.deletion import Collector

from evaluation.base.roster.errors import ImportBuiltOn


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
