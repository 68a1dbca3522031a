"""Workbooks of Excel and WPS since 2007.

calamine does not fit: it reports neither hidden nor struck rows. openpyxl is slower, and fails on some workbooks.
"""

import posixpath
import re
from collections.abc import Callable
from datetime import datetime, timedelta
from functools import lru_cache

from documents.sandbox.tables.events import Attributes, Walker, elements_of, is_on
from documents.sandbox.tables.grid import UNSAVED, Book, Grid, as_per_cent

_DATE_FORMATS = frozenset([*range(14, 23), *range(27, 37), 45, 47, *range(50, 59)])  # built in, the Chinese included
_NOT_A_PATTERN = re.compile(r'"[^"]*"|\[[^\]]*\]|[\\_*].|general|E[+-]', re.IGNORECASE)
_EMPTY = re.compile(rb"<c [^<>]*/>|<row [^<>]*(?:/>|></row>)")  # only formatted
_FILLED_ROW = re.compile(rb"<v>[^<]|<is>")
_ESCAPED = re.compile(r"_x([0-9A-Fa-f]{4})_")
_ADDRESS = re.compile(r"\$?([A-Za-z]{1,3})\$?(\d+)")
_LAST_DAY = 2_958_465  # 9999-12-31


def read_xlsx(part: Callable[[str], bytes], book: Book) -> None:
    """`part` unpacks a part of the package by its name."""
    relations = [each for tag, each in elements_of(part("xl/_rels/workbook.xml.rels")) if tag == "Relationship"]
    paths = {each["Id"]: posixpath.normpath(posixpath.join("/xl", each["Target"]))[1:] for each in relations}
    kinds = {each["Id"]: each.get("Type", "").rpartition("/")[2] for each in relations}
    by_kind = {kind: paths[key] for key, kind in kinds.items()}
    workbook = elements_of(part("xl/workbook.xml"))
    sheets = [
        (each, part(paths[each["id"]]))
        for tag, each in workbook
        if tag == "sheet" and kinds.get(each.get("id", "")) == "worksheet"
    ]
    book.expect(cells=sum(data.count(b"<v>") - data.count(b"<v></v>") + data.count(b"<is>") for _each, data in sheets))
    book.expect(sum(bool(_FILLED_ROW.search(row)) for _each, data in sheets for row in data.split(b"</row>")))
    from_1904 = any(each.get("date1904") in {"1", "true"} for _tag, each in workbook)
    styles = _Styles(part(by_kind.get("styles", "xl/styles.xml")), from_1904=from_1904)
    strings = _Strings()
    if shared := part(by_kind.get("sharedStrings", "xl/sharedStrings.xml")):
        strings.walk(shared)
    for each, data in sheets:
        grid = book.add(each.get("name", ""), visible=each.get("state", "visible") == "visible")
        _Cells(grid, strings.shared, styles).walk(_without_empty_cells(data))


def _without_empty_cells(data: bytes) -> bytes:
    """Row heights and borders may reach the last row. Without addresses, empty cells hold the others in place."""
    return data if re.search(rb"<(?:c|row)(?![^<>]*\br=)[ >/]", data) else _EMPTY.sub(b"", data)


class _Styles:
    """Which styles of cells show a date or a percentage, and which strike the text out."""

    def __init__(self, data: bytes, *, from_1904: bool) -> None:
        self.epoch = datetime(1904, 1, 1) if from_1904 else datetime(1899, 12, 30)  # noqa: DTZ001 - cells have no zone
        self.dates: set[str] = set()
        self.struck: set[str] = set()
        self.per_cent: set[str] = set()
        in_per_cent = {"9": True, "10": True}  # built in
        dated = {str(number): True for number in _DATE_FORMATS}
        fonts: list[bool] = []
        section, style = "", 0
        for tag, each in elements_of(data):
            if tag in {"numFmts", "fonts", "fills", "cellStyleXfs", "cellXfs", "cellStyles", "dxfs"}:
                section = tag
            elif (section, tag) == ("numFmts", "numFmt"):
                pattern = _NOT_A_PATTERN.sub("", each.get("formatCode", ""))
                dated[each.get("numFmtId", "")] = bool(re.search("[ymdh]", pattern, re.IGNORECASE))
                in_per_cent[each.get("numFmtId", "")] = "%" in pattern
            elif (section, tag) == ("fonts", "font"):
                fonts.append(False)
            elif (section, tag) == ("fonts", "strike") and fonts:
                fonts[-1] = is_on(each)
            elif (section, tag) == ("cellXfs", "xf"):
                if dated.get(each.get("numFmtId", "")):
                    self.dates.add(str(style))
                if in_per_cent.get(each.get("numFmtId", "")):
                    self.per_cent.add(str(style))
                if any(fonts[int(each.get("fontId", 0)) :][:1]):
                    self.struck.add(str(style))
                style += 1

    def number(self, text: str, style: str) -> object:
        number = float(text)
        if style in self.per_cent:
            return as_per_cent(number)
        if style not in self.dates or not 0 <= number <= _LAST_DAY - 1462:
            return number
        moment = self.epoch + timedelta(seconds=round(number * 86_400))
        return moment.time() if number < 1 else moment.date() if number.is_integer() else moment


class _Strings(Walker):
    """Texts, which may consist of runs. Their pronunciation guides are left out."""

    def __init__(self) -> None:
        self.shared: list[tuple[str, bool]] = []
        self.pieces: list[str] = []
        self.is_struck = self.collecting = self._in_guide = False

    def start(self, tag: str, attributes: Attributes) -> None:
        if tag in {"t", "v"}:
            self.collecting = not self._in_guide
        elif tag == "rPh":
            self._in_guide = True
        elif tag == "strike":
            self.is_struck |= is_on(attributes)

    def text(self, text: str) -> None:
        if self.collecting:
            self.pieces.append(text)

    def end(self, tag: str) -> None:
        self.collecting = False
        if tag == "rPh":
            self._in_guide = False
        elif tag == "si":
            self.shared.append(self.take())

    def take(self) -> tuple[str, bool]:
        text, struck = "".join(self.pieces), self.is_struck
        self.pieces, self.is_struck = [], False
        return _unescape(text) if "_x" in text else text, struck


def _unescape(text: str) -> str:
    """Each escape is one unit of UTF-16, so a rare character of a name takes two."""
    units = _ESCAPED.sub(lambda code: chr(int(code[1], 16)), text)
    return units.encode("utf-16-le", "surrogatepass").decode("utf-16-le", "replace")


class _Cells(_Strings):
    def __init__(self, grid: Grid, shared: list[tuple[str, bool]], styles: _Styles) -> None:
        super().__init__()
        self.grid, self.shared, self.styles = grid, shared, styles
        self._row = self._column = -1
        self._cell: Attributes = {}
        self._formula: str | None = None

    def start(self, tag: str, attributes: Attributes) -> None:
        if tag == "c":
            self._cell, self._formula, self.pieces = attributes, None, []
            letters = attributes.get("r", "").rstrip("0123456789")
            self._column = _column_of(letters) if letters else self._column + 1
        elif tag == "row":
            self._row, self._column = int(attributes.get("r", self._row + 2)) - 1, -1
            if attributes.get("hidden") in {"1", "true"} or attributes.get("ht") == "0":
                self.grid.hidden.add(self._row)
        elif tag == "f":
            self.collecting = True
        elif tag == "mergeCell" and len(corners := _ADDRESS.findall(attributes.get("ref", ""))) > 1:
            self.grid.merged.append((int(corners[0][1]) - 1, _column_of(corners[0][0]), int(corners[1][1]) - 1))
        else:
            super().start(tag, attributes)

    def end(self, tag: str) -> None:
        if tag == "c":
            self._end_cell()
        elif tag == "f":
            self._formula = self.take()[0]
        super().end(tag)

    def _end_cell(self) -> None:
        (text, struck), kind, style = self.take(), self._cell.get("t", "n"), self._cell.get("s", "0")
        value: object = text
        if not text:  # a formula whose result is an empty text was saved as "str"
            value = f"{UNSAVED}{self._formula}" if self._formula is not None and kind != "str" else None
        elif kind == "s":
            value, struck = self.shared[int(text)]
        elif kind == "b":
            value = text in {"1", "true"}
        elif kind == "n" and re.fullmatch(r"-?[\d.]+(?:[Ee][+-]?\d{1,2})?", text):
            value = self.styles.number(text, style)
        self.grid.put(self._row, self._column, value)
        if value and (struck or style in self.styles.struck):
            self.grid.struck.add(self._row)


@lru_cache(maxsize=1024)
def _column_of(letters: str) -> int:
    number = 0
    for letter in letters.upper()[:3]:
        number = number * 26 + ord(letter) - ord("A") + 1
    return number - 1
