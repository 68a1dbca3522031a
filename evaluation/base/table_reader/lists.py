"""Finds the lists in a file: on several sheets, side by side, below each other, or as names without a header."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from itertools import islice, pairwise

from evaluation.base.table_reader.cells import squeezed, text_of
from evaluation.base.table_reader.findings import Findings, SheetUse
from evaluation.base.table_reader.groups import group_of_heading, place_of_heading
from evaluation.base.table_reader.headers import Header, Like, Names, find_header
from evaluation.base.table_reader.headings import heading_and_rest
from evaluation.base.table_reader.names import LONGEST, has_form_of_name, looks_like_name, names_in, without_serials
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import MOST_COLUMNS, Cells, Sheet

EXPLANATION = "类别说明"  # the sheet that our own templates add
MOST_LISTS = 50  # below each other on one sheet
_CONFIRMED = re.compile(r"(?:确认|^|。)((?:(?!确认)[^。])+?)(?:等?\d+[人名位](?:代表|同志)?|同志)?的?代表资格有效")
OTHER_HALL = "other_hall"  # a reader's own answer about a sheet, and why it is skipped
_OTHER_YEAR = "other_year"
_ENDING = re.compile(r"[^。]*(?:终止|罢免|辞去|辞职|无效)[^。]*")


@dataclass(frozen=True, slots=True)
class SheetList:
    """One list with its header. `sheet` is the place of its sheet in the file."""

    sheet: int
    cells: Cells
    header: Header


class Lists:
    """The lists of a file. The reader takes some; `account` then says what became of each sheet.

    `answers` may choose sheets: {"sheet:1": "no"}. With `names_alone`, a file without a header may be a list of names.
    With `year`, sheets that are headed by other years are left out, unless all are headed alike.
    """

    def __init__(
        self,
        sheets: Sequence[Sheet],
        names: Names,
        like: Like,
        *,
        answers: Mapping[str, str],
        file_name: str = "",
        names_alone: bool = False,
        year: int = 0,
    ) -> None:
        self._sheets, self._answers = sheets, answers
        on_sheets = [list(_lists_on(sheet.cells, names, like)) for sheet in sheets]
        if names_alone:
            alone = not any(lists for sheet, lists in zip(sheets, on_sheets, strict=True) if sheet.visible)
            for number, sheet in enumerate(sheets):
                if not on_sheets[number] and (alone or self.is_chosen(number)):
                    on_sheets[number] = list(_names_alone(sheet.cells))
        self.all: list[SheetList] = []
        first_row = 0
        for number, (sheet, lists) in enumerate(zip(sheets, on_sheets, strict=True)):
            for across, cells, header in lists:
                placed = replace(
                    header,
                    titles=(squeezed(sheet.name), file_name),
                    first_row=first_row + across * SHEET,
                    hidden=sheet.hidden,
                    struck=sheet.struck,
                )
                self.all.append(SheetList(number, cells, placed))
            first_row += SHEET * max((across + 1 for across, _cells, _header in lists), default=0)
        self._year, self.of_other_years = year, self._headed_otherwise(year) if year else set()

    def _headed_otherwise(self, year: int) -> set[int]:
        years: dict[int, frozenset[int]] = {}
        for each in self.all:
            if each.header.years and (self._sheets[each.sheet].visible or self.is_chosen(each.sheet)):
                years[each.sheet] = years.get(each.sheet, frozenset()) | each.header.years
        return {sheet for sheet in years if year not in years[sheet]} if len(set(years.values())) > 1 else set()

    @property
    def offered(self) -> list[SheetList]:
        """Those on sheets that are neither hidden nor left out."""
        return [each for each in self.all if not self._why_left_out(each.sheet)]

    def is_chosen(self, sheet: int) -> bool:
        """Whether somebody asked for this sheet to be read."""
        return self._answers.get(f"sheet:{sheet}") == "yes"

    def account(self, taken: Sequence[SheetList], findings: Findings) -> None:
        read = {each.sheet for each in taken}
        for number, sheet in enumerate(self._sheets):
            if not (rows := sum(map(bool, sheet.cells))):
                continue
            why = "" if number in read else self._why_left_out(number) or "no_list"
            name = sheet.name or text_of(next(cell for line in sheet.cells for cell in line if cell != ""))[:20]
            findings.sheets.append(SheetUse(f"sheet:{number}", name, rows, why))
            if taken and why in {"no_list", "hidden"} and not name.endswith(EXPLANATION):
                findings.warn("sheet_unread" if why == "no_list" else "sheet_hidden", 0, sheet=name)
            if not why and sheet.strays:
                findings.warn("cells_stray", 0, cells="、".join(sheet.strays))
        if others := "、".join(use.name for use in findings.sheets if use.why == _OTHER_YEAR):
            (findings.warn if taken else findings.error)("sheets_of_other_years", 0, year=self._year, sheets=others)
        for each in self.offered:
            if each.sheet in read and not any(each is other for other in taken):
                findings.warn("list_unread", each.header.row)
        for each in taken:
            findings.sheet_names[each.header.first_row] = each.header.titles[0]
            if not each.header.words:
                findings.warn("names_alone", 0)
                self._warn_of_endings(each, findings)

    def _warn_of_endings(self, listed: SheetList, findings: Findings) -> None:
        """Of an announcement only those confirmed are read, not those whose mandate ends."""
        lines = ["".join(map(text_of, line)) for line in self._sheets[listed.sheet].cells]
        for row, line in enumerate(lines if any(map(_confirmed_in, lines)) else (), listed.header.first_row + 1):
            for sentence in _ENDING.findall(line):
                findings.warn("remark_unread", row, words=sentence[:120])

    def _why_left_out(self, sheet: int) -> str:
        if sheet in self.of_other_years:
            return _OTHER_YEAR
        if (answer := self._answers.get(f"sheet:{sheet}")) in {"no", OTHER_HALL}:
            return "left_out" if answer == "no" else OTHER_HALL
        return "" if self._sheets[sheet].visible or self.is_chosen(sheet) else "hidden"


def _lists_on(cells: Cells, names: Names, like: Like) -> Iterator[tuple[int, Cells, Header]]:
    """Each with its place from the left."""
    for below, header in islice(_below_each_other(cells, names, like), MOST_LISTS):
        halves = list(_side_by_side(below, header))
        if not halves:
            yield 0, below, header
        for across, half in enumerate(halves):
            if own := find_header(half, names, like):
                yield across, half, replace(own, title=header.title)


def _below_each_other(cells: Cells, names: Names, like: Like) -> Iterator[tuple[Cells, Header]]:
    """A header with other columns begins another list. Its lines keep their numbers."""
    keys = {word for word, field in names.items() if field == "name"}
    for left in range(MOST_LISTS, 0, -1):
        header = find_header(cells, names, like)
        if header is None:
            return
        end = _next_header(cells, header, keys, names, like) if left > 1 else None
        yield cells[:end], header
        if end is None:
            return
        cells = [[] for _line in range(end)] + cells[end:]


def _next_header(cells: Cells, header: Header, keys: set[str], names: Names, like: Like) -> int | None:
    for line in range(header.line + 1, len(cells)):
        if keys.isdisjoint(squeezed(cell).partition("(")[0] for cell in cells[line]):
            continue
        other = find_header(cells[line : line + 2], names, like)
        if other and len(other.columns) > 1 and other.columns != header.columns:
            above = [text for text in map(squeezed, cells[line - 1]) if text]
            return line - 1 if len(above) == 1 and line - 1 > header.line and not looks_like_name(above[0]) else line
    return None


def _side_by_side(cells: Cells, header: Header) -> Iterator[Cells]:
    """序号 姓名 电话 | 序号 姓名 电话 are two lists. They share headings, and any column before both."""
    words = [squeezed(text) for text in header.texts]
    places = [place for place, word in enumerate(words) if word == words[header.column_of("name")]]
    if len(places) == 1:
        return
    before = 0
    while before < min(places[0], places[1] - places[0] - 1) and len({words[at - before - 1] for at in places}) == 1:
        before += 1
    starts = [place - before for place in places]
    for start, end in pairwise([*starts, MOST_COLUMNS]):
        yield [
            _heading(line, with_names=start == starts[0]) if _is_heading(line) else _half(line, starts[0], start, end)
            for line in cells
        ]


def _heading(line: list[object], *, with_names: bool) -> list[object]:
    """The names in 请假：石晚晴、霍知远 belong to the first list alone."""
    heading, rest = heading_and_rest(text_of(line[0]))
    return [heading] if heading and not with_names and all(map(looks_like_name, names_in(rest)[:1])) else line


def _confirmed_in(line: str) -> str:
    """The names in “确认柳承安、石晚晴（女）的代表资格有效”."""
    return "、".join(names for names in _CONFIRMED.findall(line) if _are_names(names_in(names)))


def _half(line: list[object], shared: int, start: int, end: int) -> list[object]:
    return [*line[:shared], *line[start:end]] if any(map(text_of, line[start:end])) else []


def _is_heading(line: list[object]) -> bool:
    """A lone text at the left edge, unless it is the left list's last name or number."""
    if sum(map(bool, map(text_of, line))) != 1 or not (text := squeezed(line[0])):
        return False
    return not text.isdecimal() and not (has_form_of_name(text) and len(text) <= LONGEST)


def _names_alone(cells: Cells) -> Iterator[tuple[int, Cells, Header]]:
    """Names under nothing but a title and headings, one or several to a line."""
    lines = [without_serials(",".join(str(cell) for cell in line if _is_words(cell))) for line in cells]
    confirmed = list(map(_confirmed_in, lines))
    if any(confirmed):
        first = next(place for place, names in enumerate(confirmed) if names)
        lines[first:] = [names or (line and f"注：{line}") for names, line in zip(confirmed, lines, strict=True)][
            first:
        ]
        title = " ".join(map(squeezed, lines[:first]))
        yield 0, [[line] if line else [] for line in lines], Header(first - 1, {0: ("name", "姓名")}, title)
        return
    pieces = [names_in(heading_and_rest(line)[1]) for line in lines]
    listing = [bool(names) and _are_names(names) for names in pieces]
    if not any(listing):
        return
    first = listing.index(True)
    others = [line for line, lists in zip(lines[first:], listing[first:], strict=True) if line and not lists]
    if sum(len(names_in(line)) > 1 and not heading_and_rest(line)[0] for line in others) > sum(listing) / 2:
        return  # a table whose header is missing or not known
    above = [place for place in range(first) if lines[place]]
    if above and (group_of_heading(heading := squeezed(lines[above[-1]])) or place_of_heading(heading)):
        first = above[-1] if len(above) > 1 else first
    title = " ".join(map(squeezed, lines[:first]))
    yield 0, [[line] if line else [] for line in lines], Header(first - 1, {0: ("name", "姓名")}, title)


def _is_words(cell: object) -> bool:
    """Not empty, and no serial number."""
    text = squeezed(cell)
    return bool(text) and not (text.isdecimal() and len(text) <= len("9999"))


def _are_names(names: Sequence[str]) -> bool:
    return all(map(has_form_of_name, names)) and sum(map(looks_like_name, names)) * 2 >= len(names)
