"""The stored record behind each row of a ledger, which fills in what the row does not say."""

from collections import defaultdict
from collections.abc import Callable, Iterator
from datetime import date
from decimal import Decimal

from evaluation.base.roster.importing.on_record import OnRecord
from evaluation.base.table_reader.records import Reading, Record
from evaluation.outcomes.points.importing.corrections import stored_rows
from evaluation.outcomes.points.ledger.entering import LedgerRow, Meaning
from evaluation.outcomes.points.ledger.titles import unmarked
from evaluation.outcomes.points.rules import Line
from evaluation.work.duty.records.mandates import MandatesByName

MeaningOf = Callable[[str, str], tuple[Line, Meaning]]  # of an item and a role


def rows_on_record(
    reading: Reading, congress_id: int, people: MandatesByName, meaning_of: MeaningOf
) -> Iterator[OnRecord]:
    """Pair rows with the records of the same deputy, day and item that they do not contradict.

    In a corrected ledger, the rows that are left over take the records that are left over.
    """
    dated = [(record, day) for record in reading.records if isinstance(day := record.values["day"], date)]
    if not dated:
        return
    stored: dict[tuple[int, str], list[LedgerRow]] = defaultdict(list)
    for each in stored_rows(congress_id, (), {day.year for _record, day in dated}, balances=False):
        stored[each.row.mandate, each.row.day].append(each.row)
    waiting = [
        (record, stored.get((mandate.pk, day.isoformat()), []))
        for record, day in dated
        if stored and record.values["item"]
        for mandate in people.serving(str(record.values["name"]), day)[:1]
    ]
    paired = set()
    for may_differ in (False, True) if reading.replacing else (False,):
        for record, rows in waiting:
            alike = (row for row in rows if record.row not in paired and _is_same_item(record, row, meaning_of))
            if row := next((row for row in alike if may_differ or _agrees(reading, record, row)), None):
                rows.remove(row)
                paired.add(record.row)
                yield OnRecord(record, _values(reading, record, row))


def _is_same_item(record: Record, row: LedgerRow, meaning_of: MeaningOf) -> bool:
    _line, meaning = meaning_of(str(record.values["item"]), str(record.values["role"] or row.role))
    return (meaning.kind, meaning.item) == (row.kind, row.item)


def _agrees(reading: Reading, record: Record, row: LedgerRow) -> bool:
    stored = {"quantity": Decimal(row.quantity), "role": row.role, "note": unmarked(row.title)}
    return all(record.values[field] == value for field, value in stored.items() if reading.says(record, field))


def _values(reading: Reading, record: Record, row: LedgerRow) -> dict[str, object]:
    """Return the record as a ledger's cells. A title that names the item itself came from that column."""
    is_titled_by_item = reading.layout.by_key["item"].read(row.title) and "note" not in record.columns
    return {
        "quantity": Decimal(row.quantity),
        "role": row.role,
        "note": "" if is_titled_by_item and reading.replacing else unmarked(row.title),
        "points": Decimal(0) if row.refused else Decimal(row.checked) if row.checked else None,
        "own": Decimal(row.own) if row.own else None,
        "verdict": row.why,
    }
