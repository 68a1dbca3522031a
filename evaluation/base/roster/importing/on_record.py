"""An import changes only what its file says: the stored values fill in the rest of each row. Pure.

A column that the file lacks says nothing. Neither does an empty cell, unless the file replaces an earlier import.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.records import Reading, Record

_ABOUT_EMPTY_CELLS = {"value_missing", "value_blank"}


class OnRecord(NamedTuple):
    """A row of the file that is about something stored.

    `values` are the stored ones by field, as the file would have given them. Not even a replacement removes those of
    the `lasting` fields.
    """

    record: Record
    values: Mapping[str, object]
    lasting: Collection[str] = ()


def completed(reading: Reading, row: OnRecord) -> Record:
    """Return the record with the stored value in each field about which the file says nothing."""
    kept = {field: row.values[field] for field in _unsaid(reading, row)}
    return replace(row.record, values=row.record.values | kept)


def fill_in(reading: Reading, rows: Sequence[OnRecord]) -> None:
    """Complete the records in place, and drop the errors about the empty cells that now have a value."""
    findings, filled = reading.findings, set()
    for row in rows:
        for field in list(_unsaid(reading, row)):
            row.record.values[field] = row.values[field]
            filled.add((row.record.row, field))
    findings.keep_only(
        finding
        for finding in findings.all
        if finding.code not in _ABOUT_EMPTY_CELLS or (finding.row, finding.facts.get("field")) not in filled
    )


def identifying_only(layout: Layout) -> Layout:
    """Return the layout for a list about stored rows, which needs only the columns that identify them."""
    identifying = {*layout.unique, layout.content}
    columns = [replace(column, needed=column.needed and column.field in identifying) for column in layout.columns]
    return replace(layout, columns=columns, one_of=layout.one_of or tuple(column.field for column in columns[1:]))


def demand_needed(reading: Reading) -> None:
    """Add an error for each needed value that a row lacks. `fill_in` drops those of the rows that are on record."""
    faulty = {(error.row, error.facts.get("field")) for error in reading.errors}
    needed = [column.field for column in reading.layout.columns[1:] if column.needed]
    for record in reading.records:
        for field in needed:
            if record.values[field] is None and (record.row, field) not in faulty:
                reading.findings.error("value_missing", record.row, reading.word(field), field=field)


def _unsaid(reading: Reading, row: OnRecord) -> Iterator[str]:
    record = row.record
    removable = record.columns - {*row.lasting} if reading.replacing else frozenset()
    removable -= {column.field for column in reading.layout.columns if column.needed}
    for field, stored in row.values.items():
        if stored not in (None, "", ()) and field not in removable and not reading.says(record, field):
            yield field
