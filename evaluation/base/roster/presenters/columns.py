"""The table of every preview: what was read, under the file's own headings, each with a choice of what it means."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from evaluation.base.roster.wording import row_label
from evaluation.base.table_reader.cells import text_of
from evaluation.base.table_reader.excerpts import Excerpt, FileColumn
from evaluation.base.table_reader.findings import UNDECIDED, Findings, Severity

FEW_ROWS = 3  # of a preview that also shows its rows in another way
ValuesRead = Mapping[int, Mapping[str, str]]  # row of the file → field → what was read there, in words


@dataclass(slots=True)
class ShownColumn:
    """A heading with its choice. A value that stands in no single column of the file has no `question`.

    `choices` are (answer, label). The first is the present meaning, and choosing it answers nothing.
    """

    heading: str
    field: str | None
    place: int | None = None
    question: str = ""
    choices: Sequence[tuple[str, str]] = ()

    @property
    def is_unrecognised(self) -> bool:
        return self.field is None


@dataclass(frozen=True, slots=True)
class ShownTable:
    """`rows` are the row's number with a text for each column. `more` counts the rows that are not shown."""

    columns: list[ShownColumn]
    rows: list[tuple[int | str, list[str]]]
    more: int


class ColumnTables:
    """A table for each set of headings in a file.

    `meanings` returns what the columns of a list can be said to hold: field → its usual word. `further` are fields
    that get a column of their own if no single column of the file has them. `prefix` begins each question.
    """

    def __init__(
        self,
        findings: Findings,
        meanings: Callable[[Excerpt, FileColumn], Mapping[str, str]],
        *,
        values: ValuesRead | None = None,
        further: Mapping[str, str] | None = None,
        most_rows: int = FEW_ROWS,
        prefix: str = "",
    ) -> None:
        self._findings, self._meanings, self._prefix = findings, meanings, prefix
        self._values, self._further, self._most_rows = values or {}, further or {}, most_rows
        self._skipped = {each.row for each in findings.skipped if each.why != "waiting"} - self._values.keys()
        self._is_all_read = bool(values) and not any(each.severity is Severity.ERROR for each in findings.all)
        alike: dict[tuple[FileColumn, ...], list[Excerpt]] = {}
        for excerpt in findings.excerpts:
            alike.setdefault(excerpt.columns, []).append(excerpt)
        self.tables = [self._table(excerpts) for excerpts in alike.values()]

    @property
    def columns(self) -> list[ShownColumn]:
        """Return the columns that have a choice."""
        return [column for table in self.tables for column in table.columns if column.question]

    @property
    def unrecognised(self) -> list[str]:
        """Return the headings of the columns that nobody has named yet."""
        return list(dict.fromkeys(column.heading for column in self.columns if column.is_unrecognised))

    def _table(self, excerpts: Sequence[Excerpt]) -> ShownTable:
        """Columns that are not imported come last and stay empty, so that they push nothing out of sight."""
        every_row = {row: cells for excerpt in excerpts for row, cells in excerpt.rows.items()}
        # While there are errors, rows that gave no values yet are shown as the file has them.
        kept = [row for row in every_row if (row in self._values if self._is_all_read else row not in self._skipped)]
        shown = kept[: self._most_rows]
        own = [self._column(excerpts[0], column) for column in excerpts[0].columns]
        fields = [column.field for column in own]
        single = {key for key in fields if key and fields.count(key) == 1}
        columns = [
            *(column for column in own if column.field != ""),
            *self._further_columns(shown, single),
            *(column for column in own if column.field == ""),
        ]
        rows = [
            (row_label(row, self._findings), [self._text(row, every_row[row], column, single) for column in columns])
            for row in shown
        ]
        beyond_excerpts = sum(excerpt.row_count for excerpt in excerpts) - len(every_row)
        return ShownTable(columns, rows, len(kept) - len(shown) + beyond_excerpts)

    def _column(self, excerpt: Excerpt, column: FileColumn) -> ShownColumn:
        if not column.key:
            return ShownColumn(column.heading, column.field, column.place)
        labels = {"": _("Not imported"), **self._meanings(excerpt, column)}
        present = _("Not recognised") if column.field is None else labels.pop(column.field, column.field)
        question = f"{self._prefix}column:{column.key[:60]}"
        return ShownColumn(
            column.heading, column.field, column.place, question, [(UNDECIDED, present), *labels.items()]
        )

    def _further_columns(self, rows: Iterable[int], single: set[str]) -> list[ShownColumn]:
        filled = {key for row in rows for key, text in self._values.get(row, {}).items() if text}
        return [ShownColumn(word, key) for key, word in self._further.items() if key in filled and key not in single]

    def _text(self, row: int, cells: Sequence[object], column: ShownColumn, single: set[str]) -> str:
        """Return what was read in a cell, or what the file has there if the cell has no value of its own."""
        if column.field == "":
            return ""
        values, key = self._values.get(row, {}), column.field or ""
        if column.place is None or (key in single and key in values):
            return values.get(key, "")
        return text_of(cells[column.place]) if column.place < len(cells) else ""
