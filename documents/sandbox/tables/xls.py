"""Workbooks of Excel 97–2003 and WPS (.xls, .et). calamine reads the values; the records tell what it does not.

xlrd does not fit: it refuses an exported workbook that miscounts its texts, which calamine reads.
"""

import io
import struct
from collections.abc import Iterator
from dataclasses import dataclass, field

import olefile
from python_calamine import CalamineError, CalamineWorkbook, PasswordError, SheetTypeEnum, SheetVisibleEnum

from documents.sandbox import FileError
from documents.sandbox.tables.grid import Book, strays_among

# record types of [MS-XLS] 2.3
BOF, BOUND_SHEET, FONT, STYLE, ROW, DIMENSIONS, FORMULA, BOOL_OR_ERROR = 0x809, 0x85, 0x31, 0xE0, 0x208, 0x200, 6, 0x205
CODE_PAGE = 0x42
EXCEL_97 = b"\x00\x06"  # the version in a BOF record
CELLS = frozenset([FORMULA, BOOL_OR_ERROR, 0x203, 0x204, 0x27E, 0xBD, 0xD6, 0xFD])
IGNORED = b"\xff\x7f"  # a type that no reader knows
ERRORS = {0: "#NULL!", 7: "#DIV/0!", 15: "#VALUE!", 23: "#REF!", 29: "#NAME?", 36: "#NUM!"}
_MISSING_FONT = 4  # the numbers of fonts skip it


@dataclass(slots=True)
class _Details:
    cells: dict[int, dict[int, int]] = field(default_factory=dict)  # row → column → where its record begins
    hidden: set[int] = field(default_factory=set)
    struck: set[int] = field(default_factory=set)
    errors: dict[tuple[int, int], str] = field(default_factory=dict)
    strays: list[tuple[int, int]] = field(default_factory=list)


def is_word_file(data: bytes) -> bool:
    return bool(olefile.OleFileIO(io.BytesIO(data)).exists("WordDocument"))


def read_xls(data: bytes, book: Book) -> None:
    """Stray cells are taken out first, because calamine allocates the rectangle up to the farthest one."""
    file = io.BytesIO(data)
    compound = olefile.OleFileIO(file, write_mode=True)
    name = "Workbook" if compound.exists("Workbook") else "Book"
    stream = bytearray(compound.openstream(name).read())
    if any(kind == 0x2F for kind, _start, _body in _records(stream[:200])):  # noqa: PLR2004 - FilePass
        raise FileError("locked")
    details = _details(stream)
    book.expect(sum(len(sheet.cells) for sheet in details))
    for sheet in details:
        sheet.strays = strays_among(sheet.cells)
        for row, column in sheet.strays:
            start = sheet.cells[row][column]
            stream[start : start + 2] = IGNORED
    compound.write_stream(name, bytes(stream))
    read_by_calamine(file.getvalue(), book, details)


def read_by_calamine(data: bytes, book: Book, details: list[_Details] | None = None) -> None:
    try:
        workbook = CalamineWorkbook.from_filelike(io.BytesIO(data))
        for number, about in enumerate(workbook.sheets_metadata):
            if about.typ != SheetTypeEnum.WorkSheet:
                continue
            grid = book.add(about.name, visible=about.visible == SheetVisibleEnum.Visible)
            sheet = workbook.get_sheet_by_name(about.name)
            for row, values in enumerate(sheet.to_python(skip_empty_area=False) if sheet.end else ()):
                for column, value in enumerate(values):
                    grid.put(row, column, value)
            grid.merged = [(top, left, bottom) for (top, left), (bottom, _right) in sheet.merged_cell_ranges or ()]
            for known in (details or [])[number : number + 1]:
                grid.hidden, grid.struck, grid.strays = known.hidden, known.struck, known.strays
                for (row, column), error in known.errors.items():
                    grid.put(row, column, None if (row, column) in known.strays else error)
    except PasswordError as error:
        raise FileError("locked") from error
    except CalamineError as error:
        raise FileError("not_a_table") from error


def _details(stream: bytearray) -> list[_Details]:
    """For each sheet in the workbook's order."""
    sheets: dict[int, _Details] = {}
    fonts: list[bool] = []
    styles: list[bool] = []
    sheet = _Details()
    for kind, start, body in _records(stream):
        if kind == BOUND_SHEET:
            sheets[int.from_bytes(body[:4], "little")] = _Details()
        elif kind == BOF:
            sheet = sheets.get(start, sheet)
        elif kind == FONT:
            fonts += [False] * (len(fonts) == _MISSING_FONT) + [bool(body[2] & 0x08)]
        elif kind == STYLE:
            styles.append(any(fonts[int.from_bytes(body[:2], "little") :][:1]))
        elif kind == DIMENSIONS or (kind == CODE_PAGE and stream[4:6] == EXCEL_97):  # calamine would reserve all of it
            stream[start : start + 2] = IGNORED
        elif kind == ROW and body[12] & 0x20:
            sheet.hidden.add(int.from_bytes(body[:2], "little"))
        elif kind in CELLS:
            _note_cell(sheet, kind, start, body, styles)
    return list(sheets.values())


def _note_cell(sheet: _Details, kind: int, start: int, body: bytearray, styles: list[bool]) -> None:
    row, column, style = struct.unpack_from("<HHH", body)
    sheet.cells.setdefault(row, {})[column] = start
    if any(styles[style : style + 1]):
        sheet.struck.add(row)
    if kind == BOOL_OR_ERROR and body[7]:
        sheet.errors[row, column] = ERRORS.get(body[6], "#N/A")
    elif kind == FORMULA and body[6:7] + body[12:14] == b"\x02\xff\xff":
        sheet.errors[row, column] = ERRORS.get(body[8], "#N/A")


def _records(stream: bytearray) -> Iterator[tuple[int, int, bytearray]]:
    start = 0
    while start + 4 <= len(stream):
        kind, length = struct.unpack_from("<HH", stream, start)
        yield kind, start, stream[start + 4 : start + 4 + length]
        start += 4 + length
