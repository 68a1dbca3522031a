"""Helpers that clean up after a mistaken entry is deleted or corrected. The audit log keeps the original event."""

from collections.abc import Iterable
from datetime import date, datetime, time
from functools import partial
from typing import Any

from django.db import transaction
from django.utils import timezone

from evaluation.base.core.models import Notice


def delete_files(rows: Iterable[Any], field: str = "file") -> None:
    """Delete the rows now, and their files in `field` after the transaction commits."""
    for row in rows:
        row.delete()
        transaction.on_commit(partial(getattr(row, field).delete, save=False))


def delete_notices(congress_id: int, code: str) -> None:
    """Delete the notices that link to a page of the row with this code."""
    Notice.objects.filter(congress=congress_id, link__contains=f"/{code}/").delete()


def moved_to(moment: datetime, day: date) -> datetime:
    """Return a time on `day`: `moment` if it is on that day already, otherwise noon, but never later than now."""
    if timezone.localdate(moment) == day:
        return moment
    return min(timezone.now(), timezone.make_aware(datetime.combine(day, time(12))))
