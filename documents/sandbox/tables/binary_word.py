"""The tables of a .doc (Word 97 to 2003, and WPS), by Microsoft's specification [MS-DOC].

The converters do not fit: msdoc2docx runs some paragraphs together, and LibreOffice the cells of some tables.
Files that are not plain, such as those with a table in a table, are still converted.
"""

import io
import struct
from bisect import bisect_right
from collections.abc import Iterator
from dataclasses import dataclass, field
from itertools import groupby, pairwise

import olefile

from documents.sandbox import FileError
from documents.sandbox.tables.flow import Cell, Flow
from documents.sandbox.tables.grid import LARGEST_FILE
from documents.sandbox.tables.word import SYMBOLS

WORD_97 = 0xC0
_ENCRYPTED, _SECOND_TABLE_STREAM = 0x100, 0x200  # flags of the file
_TEXT_LENGTH, _CHARACTER_PAGES, _PARAGRAPH_PAGES, _PIECES = 0x4C, 0xFA, 0x102, 0x1A2  # places in its header
_ONE_BYTE_TEXT = 0x40000000
_PAGE = 512
_IN_TABLE, _ROW_END, _DEPTH, _CELLS, _KEPT_ELSEWHERE = 0x2416, 0x2417, 0x6649, 0xD608, 0x6646  # of paragraphs
_DELETED, _STRUCK, _SYMBOL = 0x0800, (0x0837, 0x2A53), 0x6A09  # of characters
_SIZES = (1, 1, 2, 4, 2, 2, 0, 3)  # of a property's value, by the top bits of its number; 0: it says so itself
_CELL_MARK, _FIELD, _RESULT, _FIELD_END = "\x07", "\x13", "\x14", "\x15"
_SIGNS = {"\r": "\n", "\x0b": "\n", "\x0c": "\n", "\t": "\t", "\x1e": "-"}
_SAME_EDGE = 60  # twips, a millimetre

Properties = dict[int, bytes]


@dataclass(slots=True)
class _Row:
    """`edges`: of its cells, from the left. A paragraph outside a table is a row without any."""

    cells: list[Cell] = field(default_factory=lambda: [Cell()])
    edges: tuple[int, ...] = ()
    struck: bool = False


def read_binary_word(data: bytes, flow: Flow) -> bool:
    """False, and nothing is read, if there is no table or the file is not understood. Raises FileError."""
    try:
        rows = list(_Document(olefile.OleFileIO(io.BytesIO(data))).rows())
    except struct.error, ValueError, LookupError, OSError:
        return False
    if not any(row.edges for row in rows):
        return False
    for is_table, run in groupby(rows, key=lambda row: bool(row.edges)):
        if is_table:
            _write_table(list(run), flow)
        else:
            flow.write("".join(f"{row.cells[0].text}\n" for row in run))
    flow.close()
    return True


def _write_table(rows: list[_Row], flow: Flow) -> None:
    """The format knows no columns. Where rows differ in their cells, those that begin at one edge are a column."""
    edges = sorted({edge for row in rows for edge in row.edges})
    columns = [edges[0], *(edge for before, edge in pairwise(edges) if edge - before > _SAME_EDGE)]
    is_even = len({len(row.cells) for row in rows}) == 1
    flow.begin_table()
    for row in rows:
        flow.begin_row()
        flow.row.struck = row.struck
        for cell, (left, right) in zip(row.cells, pairwise(row.edges), strict=True):
            if not is_even:
                cell.column = bisect_right(columns, left) - 1
                cell.across = bisect_right(columns, right) - 1 - cell.column
            flow.begin_cell(cell)
    flow.end_table()


class _Document:
    """Raises ValueError, and others, for what it does not understand."""

    def __init__(self, compound: olefile.OleFileIO) -> None:
        self._main: bytes = compound.openstream("WordDocument").read()
        version, flags = struct.unpack_from("<2xH6xH", self._main)
        if flags & _ENCRYPTED:
            raise FileError("locked")
        _expect(version >= WORD_97)
        self._tables: bytes = compound.openstream("1Table" if flags & _SECOND_TABLE_STREAM else "0Table").read()
        self._data: bytes = compound.openstream("Data").read() if compound.exists("Data") else b""

    def rows(self) -> Iterator[_Row]:
        paragraphs, row = self._formats(_PARAGRAPH_PAGES), _Row()
        for place, sign, is_struck in self._signs():
            if sign not in {"\r", _CELL_MARK}:
                row.cells[-1].pieces.append(sign if sign >= " " else _SIGNS.get(sign, ""))
                row.struck |= is_struck
                continue
            paragraph = paragraphs.at(place)
            _expect(int.from_bytes(paragraph.get(_DEPTH, b""), "little") <= 1)
            if _is_on(paragraph, _ROW_END):
                yield _ended(row, paragraph[_CELLS])
                row = _Row()
            elif sign == _CELL_MARK:
                row.cells.append(Cell())
            elif _is_on(paragraph, _IN_TABLE):
                row.cells[-1].pieces.append("\n")
            else:
                _expect(len(row.cells) == 1)
                yield row
                row = _Row()
        _expect(len(row.cells) == 1)

    def _signs(self) -> Iterator[tuple[int, str, bool]]:
        """What is shown, without codes of fields and tracked deletions: (place, sign, whether it is struck out)."""
        formats = self._formats(_CHARACTER_PAGES)
        in_code: list[bool] = []
        for place, sign in self._characters():
            if sign == _FIELD:
                in_code.append(True)
            elif sign in {_RESULT, _FIELD_END}:
                in_code[-1:] = [False] if sign == _RESULT else []
            elif sign == _CELL_MARK or not (True in in_code[-9:] or _is_on(formats.at(place), _DELETED)):
                character = formats.at(place)
                symbol = character.get(_SYMBOL, b"")[:1:-1].hex().upper()  # a tick or a cross in Wingdings
                symbol = f"{ord(sign):X}" if "\uf020" <= sign <= "\uf0ff" else symbol
                shown = SYMBOLS.get(symbol, "□") if symbol and sign >= " " else sign
                yield place, shown, any(_is_on(character, struck) for struck in _STRUCK)
        _expect(not in_code)

    def _characters(self) -> Iterator[tuple[int, str]]:
        """The body, each character with its place in the stream."""
        (length,), pieces = struct.unpack_from("<I", self._main, _TEXT_LENGTH), self._part(_PIECES)
        _expect(length <= LARGEST_FILE and pieces[0] != 1)  # 1: changes of a quick save
        count = (len(pieces) - 9) // 12
        for number, (first, last) in enumerate(pairwise(struct.unpack_from(f"<{count + 1}I", pieces, 5))):
            _expect(first <= last)
            (place,) = struct.unpack_from("<I", pieces, 11 + 4 * count + 8 * number)
            width, encoding = (1, "cp1252") if place & _ONE_BYTE_TEXT else (2, "utf-16-le")
            place = (place - _ONE_BYTE_TEXT) // 2 if width == 1 else place
            size = width * max(min(last, length) - first, 0)
            _expect(place + size <= len(self._main))
            for sign in self._main[place : place + size].decode(encoding):
                yield place, sign
                place += width * (1 + (sign > "\uffff"))

    def _part(self, listed_at: int) -> bytes:
        start, size = struct.unpack_from("<II", self._main, listed_at)
        return self._tables[start : start + size]

    def _formats(self, listed_at: int) -> _Formats:
        listing, formats = self._part(listed_at), _Formats()
        count = (len(listing) - 4) // 8
        for number in struct.unpack_from(f"<{count}I", listing, 4 * count + 4):
            page = self._main[number * _PAGE : (number + 1) * _PAGE]
            runs = page[_PAGE - 1]
            for run, start in enumerate(struct.unpack_from(f"<{runs}I", page)):
                of_paragraph = listed_at == _PARAGRAPH_PAGES
                at = 2 * page[4 * runs + 4 + run * (13 if of_paragraph else 1)]
                listed = self._of_paragraph(page[at:]) if at and of_paragraph else page[at + 1 :][: page[at]]
                formats.add(start, _properties(listed) if at else {})
        return formats

    def _of_paragraph(self, entry: bytes) -> bytes:
        listed = (entry[1 : 2 * entry[0]] if entry[0] else entry[2 : 2 + 2 * entry[1]])[2:]  # after its style
        if listed[:2] != _KEPT_ELSEWHERE.to_bytes(2, "little"):
            return listed
        (at,) = struct.unpack_from("<I", listed, 2)
        return self._data[at + 2 : at + 2 + struct.unpack_from("<H", self._data, at)[0]]


@dataclass(slots=True)
class _Formats:
    starts: list[int] = field(default_factory=list)
    properties: list[Properties] = field(default_factory=list)

    def add(self, start: int, properties: Properties) -> None:
        _expect(not self.starts or start >= self.starts[-1])
        self.starts.append(start)
        self.properties.append(properties)

    def at(self, place: int) -> Properties:
        return self.properties[bisect_right(self.starts, place) - 1]


def _properties(listed: bytes) -> Properties:
    properties, at = {}, 0
    while at + 2 < len(listed):
        (number,) = struct.unpack_from("<H", listed, at)
        size = _SIZES[number >> 13] or 1 + struct.unpack_from("<H" if number == _CELLS else "B", listed, at + 2)[0]
        properties[number] = listed[at + 2 : at + 2 + size]
        at += 2 + size
    return properties


def _ended(row: _Row, cells: bytes) -> _Row:
    """`cells`: their number, their edges, and twenty bytes about each. The number must be that of the text."""
    count = cells[2]
    _expect(not row.cells.pop().text and count == len(row.cells) > 0)
    row.edges = struct.unpack_from(f"<{count + 1}h", cells, 3)
    for cell, flags in zip(row.cells, cells[5 + 2 * count :: 20], strict=False):
        cell.continues = flags >> 5 & 3 == 1
    return row


def _is_on(properties: Properties, number: int) -> bool:
    return properties.get(number) in {b"\x01", b"\x81"}


def _expect(holds: bool) -> None:  # noqa: FBT001 - an assertion about the file
    if not holds:
        raise ValueError
