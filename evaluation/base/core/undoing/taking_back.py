"""What goes with an entry that is deleted or corrected because it was made by mistake. The audit log keeps it."""

from collections.abc import Iterable
from datetime import date, datetime, time
from functools import partial
from typing import Any

from django.db import transaction
from django.utils import timezone

from evaluation.base.core.models import Notice


def delete_files(rows: Iterable[Any], field: str = "file") -> None:
    """Delete rows that have a file in `field`, and the files once it is certain that the rows are gone."""
    for row in rows:
        row.delete()
        transaction.on_commit(partial(getattr(row, field).delete, save=False))


def delete_notices(congress_id: int, code: str) -> None:
    """The notifications that lead to a page of the deleted row with this code."""
    Notice.objects.filter(congress=congress_id, link__contains=f"/{code}/").delete()


def moved_to(moment: datetime, day: date) -> datetime:
    """Unchanged if it is on that day already; else noon of the day, or now if that is earlier."""
    if timezone.localdate(moment) == day:
        return moment
    return min(timezone.now(), timezone.make_aware(datetime.combine(day, time(12))))
