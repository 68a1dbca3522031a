"""Lets other apps add duty records, for example for a suggestion or a report."""

from collections.abc import Iterable
from datetime import date
from typing import NamedTuple

from evaluation.base.roster.models import Congress, Mandate
from evaluation.work.duty.models import Month, Record
from evaluation.work.duty.records.mandates import mandate_on
from evaluation.work.duty.states import Origin, RecordState


def month_of(congress: Congress, day: date) -> Month:
    month, _made = Month.objects.get_or_create(congress=congress, first_day=day.replace(day=1))
    return month


def record(
    *, mandate: Mandate, kind: str, day: date, title: str, source: str, quantity: int = 1, part: str = ""
) -> Record:
    """Create or update an automatic record, which counts at once. `source` is a unique key like "suggestion:12"."""
    saved, _made = Record.objects.update_or_create(
        source=source,
        defaults={
            "mandate": mandate_on(mandate, day),
            "congress_id": mandate.deputy.congress_id,
            "day": day,
            "kind": kind,
            "month": month_of(mandate.deputy.congress, day),
            "title": title[:120],
            "quantity": quantity,
            "part": part,
            "origin": Origin.SYSTEM,
            "state": RecordState.VERIFIED,
        },
    )
    return saved


class Automatic(NamedTuple):
    """The arguments of `record`."""

    mandate: Mandate
    kind: str
    day: date
    title: str
    source: str
    part: str = ""


def record_many(new: Iterable[Automatic]) -> None:
    """`record` for many sources of one congress, with one query for each month. A struck record stays struck."""
    wanted = list(new)
    known = dict(Record.objects.filter(source__in=[entry.source for entry in wanted]).values_list("source", "state"))
    for entry in wanted:
        if known.get(entry.source) in {RecordState.VERIFIED, RecordState.WITHDRAWN}:
            record(**entry._asdict())
    days = {entry.day.replace(day=1) for entry in wanted}
    months = {day: month_of(wanted[0].mandate.deputy.congress, day) for day in days}
    Record.objects.bulk_create(
        Record(
            **entry._asdict() | {"title": entry.title[:120]},
            congress_id=entry.mandate.deputy.congress_id,
            month=months[entry.day.replace(day=1)],
            origin=Origin.SYSTEM,
            state=RecordState.VERIFIED,
        )
        for entry in wanted
        if entry.source not in known
    )


def take_back(sources: Iterable[str]) -> None:
    """Withdraw the records with these source keys, for example when a suggestion is withdrawn."""
    Record.objects.filter(source__in=list(sources)).update(state=RecordState.WITHDRAWN)


def retitle(sources: Iterable[str], title: str) -> None:
    """Rename the records with these source keys, for example when a suggestion becomes confidential."""
    Record.objects.filter(source__in=list(sources)).update(title=title[:120])
