"""Entering points by hand, and bringing in a ledger that was kept elsewhere."""

from collections.abc import Iterable, Sequence
from datetime import date
from decimal import Decimal

from django.utils import timezone

from evaluation.base.core import jobs, todos
from evaluation.base.core.recording import check_event_day
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.outcomes.points.errors import LedgerBusy, NoSuchItem, NoTable
from evaluation.outcomes.points.ledger.entering import (
    AT_ONCE,
    LedgerRow,
    Replaced,
    enter_rows,
    meaning_of,
    records_of,
    set_replaced,
)
from evaluation.outcomes.points.ledger.posting import count_year, counts_quickly, lock_ledger
from evaluation.outcomes.points.models import LedgerImport
from evaluation.outcomes.points.queries import table_of
from evaluation.outcomes.points.transitions import ENTER, IMPORT_LEDGER
from evaluation.work.duty.errors import DayAhead
from evaluation.work.duty.models import Month, Record
from evaluation.work.duty.records.adding import month_of
from evaluation.work.duty.records.mandates import mandate_on
from evaluation.work.duty.states import RecordState


@action(ENTER)
def enter_points(
    *,
    mandate: Mandate,
    line: str,
    day: date,
    by: Membership,
    quantity: Decimal = Decimal(1),
    role: str = "",
    title: str = "",
) -> Logged[Record]:
    """Enter one item of the table (`line` is its code), once. Raises DayAhead, NoTable, NoSuchItem."""
    congress = mandate.deputy.congress
    check_event_day(day, ahead=DayAhead)
    if (table := table_of(congress, day.year)) is None:
        raise NoTable(year=day.year)
    rules = table.rules
    if (item := next((item for item in rules.lines if item.code == line and not item.granted), None)) is None:
        raise NoSuchItem(year=day.year)
    row = LedgerRow(
        mandate_on(mandate, day).pk, day.isoformat(), *meaning_of(rules, item, role), str(quantity),
        clean_text(title, 120) or item.title,
    )  # fmt: skip
    record, made = Record.objects.get_or_create(
        **row.columns, source=None, state=RecordState.VERIFIED,
        defaults={"congress": congress, "month": month_of(congress, day)},
    )  # fmt: skip
    count_again(congress, [day.year], f"entered:{record.pk}")
    return Logged(record, {"kind": record.kind} if made else None, record)


@action(IMPORT_LEDGER)
def import_ledger(
    *,
    congress: Congress,
    rows: Sequence[LedgerRow],
    by: Membership,
    replaces: Replaced | None = None,
    years: Iterable[int] = (),
) -> Logged[LedgerImport]:
    """Take in all rows or none. A long ledger is left to a job, which shows its progress. Raises LedgerBusy.

    A corrected ledger `replaces` earlier records, which are of these `years`.
    """
    if congress.ledger_imports.filter(counts_since=None, undone_at=None).exists():
        raise LedgerBusy
    years = sorted({*years, *(int(row.day[:4]) for row in rows)})
    imported = LedgerImport.objects.create(congress=congress, rows=list(rows), years=years, replaces=replaces, by=by)
    if len(rows) + _size_of(replaces) <= AT_ONCE:
        enter_rows(imported)
        count_again(congress, years, imported.source)
    else:
        jobs.enqueue(
            kind="points.import", key=f"points:{imported.source}", congress_id=congress.pk, of=len(rows),
            facts={"import": imported.pk},
        )  # fmt: skip
    return Logged(imported, {"rows": len(rows)} | ({"replaced": _size_of(replaces)} if replaces else {}))


def _size_of(replaced: Replaced | None) -> int:
    return sum(map(len, replaced["withdrawn"].values())) + len(replaced["rescored"]) if replaced else 0


def withdraw_ledger(imported: LedgerImport, by: Membership) -> None:
    """Withdraw its records and bring back those that it replaced. The next count posts the counter-entries."""
    IMPORT_LEDGER.lock(by, imported.congress)
    lock_ledger(imported.congress)
    if LedgerImport.objects.filter(pk=imported.pk, counts_since__isnull=False, undone_at=None).exists():
        set_replaced(imported.replaces, undo=True)
    LedgerImport.objects.filter(pk=imported.pk).update(undone_at=timezone.now(), rows=[])
    disputed = set(records_of(imported).filter(state=RecordState.DISPUTED).values_list("month", flat=True))
    withdrawn = records_of(imported).update(state=RecordState.WITHDRAWN)
    todos.refresh(Month, list(disputed))
    is_long = withdrawn + _size_of(imported.replaces) > AT_ONCE
    count_again(imported.congress, imported.years, f"{imported.source}undone", later=is_long)


def count_again(congress: Congress, years: Iterable[int], key: str, *, later: bool = False) -> None:
    for year in years:
        if not later and counts_quickly(congress, year):
            count_year(congress, year)
        else:
            facts = {"year": year, "congress": congress.pk}
            jobs.enqueue(kind="points.count", key=f"points:{key}:{year}", congress_id=congress.pk, facts=facts)
