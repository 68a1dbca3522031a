"""Parses attendance spreadsheets: a name column (姓名), plus columns saying who attended, was late or spoke.

If a sheet gives only names, everyone on it is treated as present.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from evaluation.duty.attendance_text import ABSENT, PRESENT, Mark, mark_in
from evaluation.roster.parsing.cells import read_name, squeezed
from evaluation.roster.parsing.headers import Header, find_header
from evaluation.roster.parsing.sheets import Cells, open_sheets

YES = frozenset(["是", "√", "✓", "✔", "☑", "有", "1", "y", "yes"])
NO = frozenset(["否", "×", "✕", "✗", "✘", "x", "无", "0", "n", "no"])
NOT_THERE = "未到"
SIGNED = re.compile(r"签到|签名|到会|出席|参会")  # columns in which an empty cell means absent
GUEST = re.compile(r"列席|旁听|工作人员|记者|来宾|嘉宾")
SAYS_NOTHING = {"number", "phone", "sex", "birth_month", "party", "employer_title", "title", "group", "constituency"}


@dataclass(slots=True)
class Listed:
    """A parsed spreadsheet: marks for recognised deputies, and (row, name) for unmatched names."""

    marks: dict[int, Mark] = field(default_factory=dict)
    unknown: list[tuple[int, str]] = field(default_factory=list)
    doubtful: list[tuple[int, str]] = field(default_factory=list)  # names shared by several deputies


def read_table(data: bytes, people: Mapping[str, Sequence[int]]) -> Listed | None:
    """`people` maps each name to its IDs. Returns None if no sheet has a name column. Raises UnreadableFile."""
    found = None
    for sheet in open_sheets(data):
        if header := find_header(sheet.cells):
            found = found or Listed()
            _read_sheet(sheet.cells, header, people, found)
    return found


def _read_sheet(cells: Cells, header: Header, people: Mapping[str, Sequence[int]], listed: Listed) -> None:
    lines = list(_lines(cells, header))
    signs = any(signed for _row, _name, _words, signed in lines)
    for row, name, words, signed in lines:
        mark = mark_in(words) or Mark(PRESENT if signed or not signs else ABSENT)
        known = people.get(name, ())
        if len(known) == 1:
            listed.marks[known[0]] = mark
        elif known:
            listed.doubtful.append((row, name))
        elif not GUEST.search(words):
            listed.unknown.append((row, name))


def _lines(cells: Cells, header: Header) -> Iterator[tuple[int, str, str, bool]]:
    """Yield (row number, name, text of the other cells, whether a signature column is filled in)."""
    place = header.column_of("name")
    for number, line in enumerate(cells[header.line + 1 :], header.line + 2):
        name = read_name(line[place]) if place < len(line) else None
        if not name:
            continue
        words, signed = [], False
        for at, cell in enumerate(line):
            field_name, _word = header.columns.get(at, ("", ""))
            heading = header.words[at] if at < len(header.words) else ""
            text = squeezed(cell)
            if at == place or not text or field_name in SAYS_NOTHING:
                continue
            words.append(heading if text.lower() in YES else _denied(heading) if text.lower() in NO else text)
            signed |= bool(SIGNED.search(heading)) and text.lower() not in NO
        if any(mark and mark.excused for mark in map(mark_in, words)):  # leave explains the “no”
            words = [word for word in words if word != NOT_THERE]
        yield number, name, " ".join(words), signed


def _denied(heading: str) -> str:
    """A “no” under 出席 means absent. Under 请假, 迟到 or 缺席 it adds nothing."""
    mark = mark_in(heading)
    return NOT_THERE if mark and mark.presence == PRESENT else ""
