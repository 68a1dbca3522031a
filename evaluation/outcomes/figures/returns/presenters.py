"""A return in the blank's own layout, for the preview and for the page of a stored return."""

from collections.abc import Sequence
from dataclasses import dataclass
from typing import NamedTuple

from documents.form_sheets import RuledTable
from documents.tables import Value
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.contents import Contents
from evaluation.outcomes.figures.returns.workbook import workbook_parts

_ALWAYS_ASKED = {column.words[0] for column in (*columns.OFFICE_FIGURES, *columns.LEVEL_FIGURES)}
_SERIAL, _TOTAL = "序号", "合计"


class ShownCell(NamedTuple):
    value: Value
    is_unknown: bool


@dataclass(frozen=True, slots=True)
class ShownPart:
    """One table of the blank. It has no rows if the office left it empty."""

    caption: str
    heading: Sequence[str]
    rows: list[list[ShownCell]]

    @property
    def has_unknown(self) -> bool:
        return any(cell.is_unknown for cells in self.rows for cell in cells)


def shown_parts(contents: Contents) -> list[ShownPart]:
    """Return the tables that the workbook of these contents would have."""
    tables = [part for part in workbook_parts(contents) if isinstance(part, RuledTable)]
    return [ShownPart(table.caption, table.heading, _filled_rows(table)) for table in tables]


def _filled_rows(table: RuledTable) -> list[list[ShownCell]]:
    rows = (_cells(table.heading, row) for row in table.rows)
    return [cells for cells in rows if any(cell.is_unknown or cell.value is not None for cell in cells)]


def _cells(heading: Sequence[str], row: Sequence[Value]) -> list[ShownCell]:
    """A result's figure is marked as unknown only beside others: a name alone, or a withheld total, lacks nothing."""
    cells = list(zip(heading, row, strict=True))
    has_figures = any(isinstance(value, int) for word, value in cells if word != _SERIAL)
    is_result = has_figures and _TOTAL not in row and columns.WITHHELD not in row
    return [
        ShownCell(value, value is None and (word in _ALWAYS_ASKED or (is_result and word != columns.DAY.words[0])))
        for word, value in cells
    ]
