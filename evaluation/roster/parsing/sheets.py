"""A file → sheets of cells: .xlsx, .xls, .ods, a table of a web page, and text in UTF-8, UTF-16 or GB18030."""

import csv
import io
import re
import zipfile
from dataclasses import dataclass, replace
from typing import TYPE_CHECKING

from python_calamine import (
    CalamineError,
    CalamineSheet,
    CalamineWorkbook,
    PasswordError,
    SheetTypeEnum,
    SheetVisibleEnum,
)

from evaluation.roster.parsing.markup import tables_in

if TYPE_CHECKING:
    from openpyxl import Workbook

LARGEST_FILE = 10 * 1024 * 1024  # bytes; a roster of 10,000 people is half a megabyte
LARGEST_UNPACKED = 32 * 1024 * 1024  # bytes: a zip bomb is refused before it is opened
MOST_LINES = 20_000
MOST_COLUMNS = 200

Cells = list[list[object]]


@dataclass(frozen=True, slots=True)
class Sheet:
    """`cells[0]` is line 1 of the table; `hidden` are the numbers of lines that Excel does not show."""

    name: str
    cells: Cells
    hidden: frozenset[int] = frozenset()


class UnreadableFile(Exception):  # noqa: N818 - the refusal is worded by the action
    """The file is no table. `reason` is one of: too_large, locked, not_a_table, empty."""

    def __init__(self, reason: str) -> None:
        super().__init__(reason)
        self.reason = reason


ZIP = b"PK"  # .xlsx, .ods
OLE = b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1"  # .xls, and encrypted .xlsx
_NO_VALUE = re.compile(rb'</f>(?:<v ?/>|<v></v>)?</c>|<c\b[^>]*\bt="e"')
_HIDDEN = re.compile(rb'<row\b(?=[^>]*\bhidden="(?:1|true)")[^>]*\br="(\d+)"')
ENCRYPTED = "EncryptedPackage".encode("utf-16-le")


def open_sheets(data: bytes) -> list[Sheet]:
    """The visible sheets of a file; its content says what it is, not its name. Raises UnreadableFile."""
    if len(data) > LARGEST_FILE:
        raise UnreadableFile("too_large")
    sheets = _workbook(data) if data.startswith((ZIP, OLE)) else _text(_decoded(data))
    if not any(cell not in (None, "") for sheet in sheets for line in sheet.cells for cell in line):
        raise UnreadableFile("empty")
    return sheets


def _workbook(data: bytes) -> list[Sheet]:
    if ENCRYPTED in data:
        raise UnreadableFile("locked")
    try:
        if data.startswith(ZIP):
            with zipfile.ZipFile(io.BytesIO(data)) as package:
                if sum(entry.file_size for entry in package.infolist()) > LARGEST_UNPACKED:
                    raise UnreadableFile("too_large")
        book = CalamineWorkbook.from_filelike(io.BytesIO(data))
        visible = [
            sheet.name
            for sheet in book.sheets_metadata
            if sheet.visible == SheetVisibleEnum.Visible and sheet.typ == SheetTypeEnum.WorkSheet
        ]
        sheets = [Sheet(name, _cells(book.get_sheet_by_name(name))) for name in visible]
    except PasswordError as error:
        raise UnreadableFile("locked") from error
    except (zipfile.BadZipFile, CalamineError, ValueError, OSError, EOFError) as error:
        raise UnreadableFile("not_a_table") from error
    return _with_details(data, sheets) if data.startswith(ZIP) else sheets


def _with_details(data: bytes, sheets: list[Sheet]) -> list[Sheet]:
    """What calamine does not tell of an .xlsx: formulas without a value or with an error, and hidden lines."""
    with zipfile.ZipFile(io.BytesIO(data)) as package:
        inside = {name: package.read(name) for name in package.namelist() if name.startswith("xl/worksheets/")}
    unsaved, hidden = (any(map(form.search, inside.values())) for form in (_NO_VALUE, _HIDDEN))
    if not unsaved and not hidden:
        return sheets
    from openpyxl import load_workbook  # noqa: PLC0415 - only for such files

    book = load_workbook(io.BytesIO(data), read_only=True)
    if unsaved:
        _show_unsaved_formulas(book, sheets)
    paths = {sheet.name: vars(book[sheet.name])["_worksheet_path"] for sheet in sheets}  # there is no public name
    return [replace(one, hidden=frozenset(map(int, _HIDDEN.findall(inside[paths[one.name]])))) for one in sheets]


def _show_unsaved_formulas(book: "Workbook", sheets: list[Sheet]) -> None:
    """Show formulas without a cached value as text, so they are not mistaken for empty cells."""
    for sheet in sheets:
        for row, line in enumerate(book[sheet.name].iter_rows(max_row=len(sheet.cells), max_col=MOST_COLUMNS)):
            for cell, at in zip(line, range(len(sheet.cells[row])), strict=False):
                if cell.data_type in "fe" and sheet.cells[row][at] in (None, ""):
                    sheet.cells[row][at] = str(cell.value)


def _cells(sheet: CalamineSheet) -> Cells:
    if sheet.end is None:
        return []
    if sheet.end[0] >= MOST_LINES:
        raise UnreadableFile("too_large")
    lines: Cells = [list(line[:MOST_COLUMNS]) for line in sheet.to_python(skip_empty_area=False)]
    for (top, left), (bottom, right) in sheet.merged_cell_ranges or ():
        if left == right < MOST_COLUMNS:  # a group's name written once beside all its members
            for line in lines[top + 1 : bottom + 1]:
                line[left] = lines[top][left]
    return lines


def _text(text: str) -> list[Sheet]:
    """Many an “.xls” of a government website is a web page, and so is a table pasted from Word."""
    if "\x00" in text:
        raise UnreadableFile("not_a_table")
    tables = tables_in(text) if text.lstrip().startswith("<") else [_csv(text)]
    if any(len(lines) > MOST_LINES for lines in tables):
        raise UnreadableFile("too_large")
    return [Sheet("", [[_as_number(cell) for cell in line] for line in lines]) for lines in tables or [[]]]


def _as_number(cell: object) -> object:
    """1973.1 in a text was a number in the table, and may have lost a nought."""
    return float(cell) if isinstance(cell, str) and re.fullmatch(r"\d{4}\.\d", cell) else cell


def _csv(text: str) -> Cells:
    text = text.replace("\r\n", "\n").replace("\r", "\n")
    try:
        lines: Cells = [list(line) for line in csv.reader(io.StringIO(text), delimiter=_delimiter(text))]
    except csv.Error as error:
        raise UnreadableFile("not_a_table") from error
    return lines


def _decoded(data: bytes) -> str:
    unicode_text = data.startswith((b"\xff\xfe", b"\xfe\xff"))  # what Excel calls it
    for encoding in ["utf-16"] if unicode_text else ["utf-8-sig", "gb18030"]:
        try:
            return data.decode(encoding)
        except UnicodeDecodeError:
            continue
    raise UnreadableFile("not_a_table")


def _delimiter(text: str) -> str:
    head = text[:4000]
    return max(",\t;", key=head.count)
