"""The filled cells of one sheet, and the limits of a table."""

from collections.abc import Collection, Mapping
from datetime import date, time, timedelta
from typing import Final

from documents.sandbox import FileError
from documents.sandbox.limits import MEGABYTE

LARGEST_FILE: Final = 10 * MEGABYTE
LARGEST_UNPACKED: Final = 100 * MEGABYTE
MOST_ROWS: Final = 60_000  # filled rows of all sheets: a county's ledger of a year has 50,000
MOST_COLUMNS: Final = 200
MOST_CELLS: Final = 2_000_000
MOST_SHEETS: Final = 200
LAST_ROW: Final = 99_999
FAR: Final = 1_000  # empty rows above a lone cell that belongs to no table
MOST_STRAYS: Final = 20
UNSAVED: Final = "#="  # stands before a formula whose result the file lacks, which is read like an error of Excel's


def too_large(limit: str, most: int) -> FileError:
    """`limit` is one of: file, unpacked, rows, columns, cells, sheets, effort."""
    return FileError("too_large", limit=limit, most=most)


class Book:
    """The sheets of a file. Raises FileError as soon as they pass a limit."""

    def __init__(self, most_rows: int = MOST_ROWS) -> None:
        self.grids: list[Grid] = []
        self.most_rows = most_rows
        self._rows = self._cells = 0

    def add(self, name: str = "", *, visible: bool = True) -> Grid:
        if len(self.grids) >= MOST_SHEETS:
            raise too_large("sheets", MOST_SHEETS)
        self.grids.append(Grid(self, name, visible=visible))
        return self.grids[-1]

    def count(self, *, rows: int = 0, cells: int = 0) -> None:
        self._rows += rows
        self._cells += cells
        self.expect(self._rows, cells=self._cells)

    def expect(self, rows: int = 0, *, cells: int = 0) -> None:
        """Refuse before the work is done, where a quick count shows too many rows or cells."""
        if rows > self.most_rows:
            raise too_large("rows", self.most_rows)
        if cells > MOST_CELLS:
            raise too_large("cells", MOST_CELLS)


class Grid:
    """Rows and columns count from 0."""

    def __init__(self, book: Book, name: str, *, visible: bool) -> None:
        self.book, self.name, self.visible = book, name, visible
        self.rows: dict[int, dict[int, object]] = {}
        self.hidden: set[int] = set()
        self.struck: set[int] = set()
        self.merged: list[tuple[int, int, int]] = []  # top, left, bottom
        self.strays: list[tuple[int, int]] = []

    def put(self, row: int, column: int, value: object) -> None:
        if value is None or (isinstance(value, str) and not value.strip()) or min(row, column) < 0:
            return
        if row not in self.rows:
            self.book.count(rows=1)
            self.rows[row] = {}
        self.rows[row][column] = value

    def as_data(self) -> dict[str, object]:
        """What the process answers. Rows count from 1 here, as in Excel."""
        if any(MOST_COLUMNS in cells and MOST_COLUMNS - 1 in cells for cells in self.rows.values()):
            raise too_large("columns", MOST_COLUMNS)  # the table itself goes on; a lone cell out there is a stray
        for row, column in strays_among(self.rows):
            self.strays.append((row, column))
            del self.rows[row][column]
        self.rows = {row: cells for row, cells in self.rows.items() if cells}
        if max(self.rows, default=0) >= LAST_ROW:
            raise too_large("rows", self.book.most_rows)
        self._fill_merged()
        self.book.count(cells=sum(max(cells) + 1 for cells in self.rows.values()))
        return {
            "name": self.name,
            "visible": self.visible,
            "rows": [
                [row + 1, [_plain(cells.get(column, "")) for column in range(max(cells) + 1)]]
                for row, cells in sorted(self.rows.items())
            ],
            "hidden": [row + 1 for row in self.hidden & self.rows.keys()],
            "struck": [row + 1 for row in self.struck & self.rows.keys()],
            "merged": [[top + 1, left, bottom + 1] for top, left, bottom in self.merged if bottom > top],
            "strays": [_address(*place) for place in sorted(self.strays)[:MOST_STRAYS]],
        }

    def _fill_merged(self) -> None:
        """A group's name, written once beside all its members, is that of each."""
        last = max(self.rows, default=0)
        for top, left, bottom in self.merged:
            if (value := self.rows.get(top, {}).get(left)) is not None:
                below = range(top + 1, min(bottom, last) + 1)
                self.book.count(cells=len(below))
                for row in filter(self.rows.__contains__, below):
                    self.rows[row][left] = value


def strays_among(rows: Mapping[int, Collection[int]]) -> list[tuple[int, int]]:
    """The cells that belong to no table: beyond the last column that is read, or alone and far below the others."""
    strays = [(row, column) for row, columns in rows.items() for column in columns if column >= MOST_COLUMNS]
    order = sorted(rows)
    tail: list[int] = []
    for place in range(len(order) - 1, max(len(order) - 1 - MOST_STRAYS, 0), -1):
        row = order[place]
        if len(rows[row]) > 1 and row < LAST_ROW:
            break
        tail.append(row)
        if row - order[place - 1] > FAR:
            strays += [(far, column) for far in tail for column in rows[far] if column < MOST_COLUMNS]
            tail = []
    return strays


def as_per_cent(number: float) -> str:
    """As the cell shows it: 0.9 alone would pass for less than one point."""
    return f"{number * 100:.10g}%"


def _plain(value: object) -> object:
    if isinstance(value, date):
        return [value.isoformat()]
    return str(value) if isinstance(value, time | timedelta) else value


def _address(row: int, column: int) -> str:
    letters, column = "", column + 1
    while column:
        column, letter = divmod(column - 1, 26)
        letters = chr(ord("A") + letter) + letters
    return f"{letters}{row + 1}"
