"""Tables about people that other modules read: they name the columns, and read each cell themselves."""

from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, replace
from typing import TypeVar

from evaluation.roster.parsing.cells import read_name, text_of
from evaluation.roster.parsing.findings import Findings
from evaluation.roster.parsing.headers import Header, find_header
from evaluation.roster.parsing.lines import Body
from evaluation.roster.parsing.rows import SHEET, Line
from evaluation.roster.parsing.sheets import open_sheets

V = TypeVar("V")


@dataclass(frozen=True, slots=True)
class PlainLine:
    """One line about a person. What cannot be read becomes a finding."""

    line: Line
    header: Header
    findings: Findings

    @property
    def row(self) -> int:
        return self.line.row

    @property
    def name(self) -> str:
        return self.read("name", read_name, "unreadable") or ""

    def cell(self, field: str) -> object:
        return self.line.cells.get(field)

    def read(self, field: str, read: Callable[[object], V | None], wrong: str) -> V | None:
        written = self.cell(field)
        value = read(written)
        if value is None:
            self.findings.error(wrong, self.row, self.header.word(field), value=text_of(written)[:40])
        return value


def read_plain(
    data: bytes, words: Mapping[str, str], needed: Collection[str], findings: Findings
) -> Iterator[PlainLine]:
    """The lines of all sheets that have the needed columns; `words`: word of a column → field, `name` among them.

    Raises UnreadableFile for what is no table.
    """
    headers = [(sheet, find_header(sheet.cells, words)) for sheet in open_sheets(data)]
    read = [(sheet, header) for sheet, header in headers if header and {"name", *needed} <= header.fields]
    lines = 0
    for number, (sheet, header) in enumerate(read):
        placed = replace(header, first_row=number * SHEET)
        for line in Body(sheet.cells, placed, findings, {}).lines:
            lines += 1
            yield PlainLine(line, placed, findings)
    if not read:
        usual: dict[str, str] = {}
        for word, field in words.items():
            usual.setdefault(field, word)
        findings.error("columns_missing", 1, columns="、".join(usual.values()))
    elif not lines and not findings.all:
        findings.error("no_people", 1)
