"""A form as an Excel sheet: a title, lines of text and ruled tables, to be printed on A4 or filled in."""

import io
import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import UTC, date, datetime
from itertools import pairwise
from typing import Any

from documents.characters import printable
from documents.tables import Value, set_up_printing

_PAGE_WIDTH = 104  # in digits of the cells' type
_LINE_HEIGHT, _ROW_HEIGHT, _TITLE_HEIGHT = 15, 27, 42  # points
_PAGE_HEIGHT = 800  # points, before the page is scaled to the width of A4
_CREATED = datetime(2000, 1, 1, tzinfo=UTC)  # so that the same form gives the same bytes
_CELL = {"border": 1, "align": "center"}
_STYLES: dict[str, dict[str, object]] = {
    "title": {"font_name": "黑体", "font_size": 16, "align": "center"},
    "caption": {"font_name": "黑体", "font_size": 11},
    "line": {},
    "heading": {**_CELL, "bold": True},
    "cell": _CELL,
    "day": {**_CELL, "num_format": "yyyy-mm-dd", "text_wrap": False, "shrink": True},
}


@dataclass(frozen=True, slots=True)
class RuledTable:
    """Its columns are spread over the width of the page."""

    caption: str
    heading: Sequence[str]
    rows: Sequence[Sequence[Value]]


Part = RuledTable | Sequence[str]  # a table, or a line whose texts stand side by side


def form_as_xlsx(
    name: str, title: str, parts: Sequence[Part], weights: Sequence[float], *, whole_tables: bool = False
) -> bytes:
    """`weights` are the relative widths of the columns; no part has more columns than these.

    `whole_tables`: a table that does not fit the rest of its page begins the next.
    """
    from xlsxwriter import Workbook  # noqa: PLC0415 - slow to import, and most processes write no table

    out = io.BytesIO()
    with Workbook(out, {"in_memory": True}) as book:
        book.set_properties({"created": _CREATED})
        page = _Page(book, name, [_PAGE_WIDTH * weight / sum(weights) for weight in weights])
        page.write([title], "title", _TITLE_HEIGHT)
        for part in parts:
            page.begin_part()
            if isinstance(part, RuledTable):
                if part.caption:
                    page.write([part.caption], "caption")
                page.write(part.heading, "heading")
                for row in part.rows:
                    page.write(row, "cell")
            else:
                page.write(part, "line")
        if whole_tables:
            page.break_between_parts()
    return out.getvalue()


class _Page:
    def __init__(self, book: Any, name: str, widths: Sequence[float]) -> None:
        plain = {"font_name": "宋体", "font_size": 10, "valign": "vcenter", "text_wrap": True}
        self._styles = {key: book.add_format(plain | style) for key, style in _STYLES.items()}
        self._sheet, self._widths, self._row = book.add_worksheet(name), widths, 0
        self._heights: list[int] = []
        self._starts: list[int] = []
        set_up_printing(self._sheet)
        for column, width in enumerate(widths):
            self._sheet.set_column(column, column, width)

    def begin_part(self) -> None:
        self._starts.append(self._row)

    def break_between_parts(self) -> None:
        """The first part stays under the title."""
        breaks = [0]
        for start, end in pairwise([*self._starts[1:], self._row]):
            if sum(self._heights[breaks[-1] : end]) > _PAGE_HEIGHT:
                breaks.append(start)
        self._sheet.set_h_pagebreaks(breaks[1:])

    def write(self, values: Sequence[Value], style: str, height: int = _ROW_HEIGHT) -> None:
        """One row. Excel does not fit the height of merged cells to their text, so it is set here."""
        edges = [math.ceil(len(self._widths) * place / len(values)) for place in range(len(values) + 1)]
        for value, (first, end) in zip(values, pairwise(edges), strict=True):
            self._write_cell(first, end - 1, value, self._styles["day" if isinstance(value, date) else style])
            if isinstance(value, str):
                digits = sum(1 if sign.isascii() else 2 for sign in value) * (1.6 if style == "title" else 1)
                lines = int(digits // (sum(self._widths[first:end]) + 1)) + 1
                height = max(height, lines * _LINE_HEIGHT + 4)
        self._sheet.set_row(self._row, height)
        self._heights.append(height)
        self._row += 1

    def _write_cell(self, first: int, last: int, value: Value, style: object) -> None:
        """A text is never a formula, a link or markup."""
        if last > first:
            self._sheet.merge_range(self._row, first, self._row, last, "", style)
        if isinstance(value, date):
            self._sheet.write_datetime(self._row, first, value, style)
        elif isinstance(value, int | float):
            self._sheet.write_number(self._row, first, value, style)
        elif text := printable(value or ""):
            self._sheet.write_string(self._row, first, text, style)
        else:
            self._sheet.write_blank(self._row, first, None, style)
