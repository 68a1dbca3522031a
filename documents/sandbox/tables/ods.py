"""Spreadsheets of LibreOffice.

calamine does not fit: it reports neither hidden nor struck rows.
"""

from datetime import date, datetime

from documents.sandbox.tables.events import Attributes, Walker, local_names
from documents.sandbox.tables.grid import MOST_COLUMNS, Book, Grid, as_per_cent

_CELLS = frozenset(["table-cell", "covered-table-cell"])
_BLANKS = {"s": " ", "tab": " ", "line-break": "\n"}


class OdsReader(Walker):
    """Walks content.xml. Repeated empty rows and cells are counted, not made."""

    def __init__(self, book: Book) -> None:
        self._book = book
        self._grid: Grid | None = None
        self._style, self._struck, self._unseen = "", set[str](), set[str]()
        self._row = self._column = self._comments = 0
        self._of_row: Attributes = {}
        self._cell: Attributes | None = None
        self._values: list[tuple[int, object]] = []
        self._pieces: list[str] = []

    def start(self, tag: str, attributes: Attributes) -> None:
        given = local_names(attributes)
        if tag == "table":
            self._grid = self._book.add(given.get("name", ""), visible=given.get("style-name") not in self._unseen)
            self._row = 0
        elif tag == "table-row":
            self._of_row, self._column, self._values = given, 0, []
        elif tag in _CELLS:
            self._cell, self._pieces = given, []
        elif tag == "annotation":
            self._comments += 1
        elif self._cell is None:
            self._note_style(tag, given)
        elif tag in _BLANKS or (tag == "p" and self._pieces):
            self.text(_BLANKS.get(tag, "\n"))
        if self._grid and self._cell is not None and given.get("style-name") in self._struck:
            self._grid.struck.add(self._row)

    def _note_style(self, tag: str, given: Attributes) -> None:
        if tag == "style":
            self._style = given.get("name", "")
        elif given.get("text-line-through-style", "none") != "none":
            self._struck.add(self._style)
        elif tag == "table-properties" and given.get("display") == "false":
            self._unseen.add(self._style)

    def text(self, text: str) -> None:
        if self._cell is not None and not self._comments:
            self._pieces.append(text)

    def end(self, tag: str) -> None:
        if tag == "annotation":
            self._comments -= 1
        elif tag in _CELLS and self._cell is not None and self._grid:
            self._end_cell(self._cell, self._grid)
        elif tag == "table-row" and self._grid:
            repeated = int(self._of_row.get("number-rows-repeated", 1))
            for row in range(self._row, self._row + repeated) if self._values else ():
                for column, value in self._values:
                    self._grid.put(row, column, value)
                if self._of_row.get("visibility", "visible") != "visible":
                    self._grid.hidden.add(row)
            self._row += repeated

    def _end_cell(self, cell: Attributes, grid: Grid) -> None:
        repeated, value = int(cell.get("number-columns-repeated", 1)), _value(cell, "".join(self._pieces).strip())
        if value != "":
            self._values += [(self._column + more, value) for more in range(min(repeated, MOST_COLUMNS))]
            if (down := int(cell.get("number-rows-spanned", 1))) > 1:
                grid.merged.append((self._row, self._column, self._row + down - 1))
        self._column += repeated
        self._cell = None


def _value(cell: Attributes, text: str) -> object:
    kind = cell.get("value-type")
    if kind in {"float", "percentage", "currency"} and "value" in cell:
        return as_per_cent(float(cell["value"])) if kind == "percentage" else float(cell["value"])
    if kind == "date" and (day := cell.get("date-value", "")):
        return datetime.fromisoformat(day) if "T" in day else date.fromisoformat(day)
    return cell.get("boolean-value") == "true" if kind == "boolean" else text
