"""The parsing pipeline, from a file to rows and findings."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from itertools import pairwise
from typing import cast

from evaluation.roster.parsing.cells import level_in_title, squeezed, term_in_title, text_of
from evaluation.roster.parsing.deputies import read_deputies
from evaluation.roster.parsing.findings import Finding, Findings, Severity
from evaluation.roster.parsing.headers import FIELDS, Header, Kind, Names, find_header, kind_of, unread_columns
from evaluation.roster.parsing.lines import Body
from evaluation.roster.parsing.repeats import once
from evaluation.roster.parsing.rows import SHEET, AnyRow, AttendanceRow, DeputyRow, Line, VoterRow
from evaluation.roster.parsing.sheets import MOST_COLUMNS, Cells, Sheet, open_sheets
from evaluation.roster.parsing.voters import read_attendance, read_voters


@dataclass(frozen=True, slots=True)
class ParsedTable:
    """What a file says. `kind` is None when it cannot be told; with an error, `rows` must not be saved.

    `lines` are the cells behind the people, for corrections; `headings` the columns letter by letter.
    """

    kind: Kind | None
    rows: tuple[AnyRow, ...]
    findings: tuple[Finding, ...]
    lines: Mapping[int, Line] = field(default_factory=dict)
    headings: Mapping[str, str] = field(default_factory=dict)
    term: int | None = None  # as the title names it
    sheets: Mapping[int, str] = field(default_factory=dict)  # the first row of each list → the name of its sheet

    def cell(self, key: str) -> str:
        """What the table, or somebody in the preview, says in the cell “cell:12:phone”."""
        _cell, row, its_field = key.split(":")
        line = self.lines.get(int(row))
        return text_of(line.cells.get(its_field)) if line else ""

    @property
    def errors(self) -> list[Finding]:
        return [finding for finding in self.findings if finding.severity is Severity.ERROR]

    @property
    def warnings(self) -> list[Finding]:
        return [finding for finding in self.findings if finding.severity is Severity.WARNING]

    def deputies(self) -> tuple[DeputyRow, ...]:
        return cast("tuple[DeputyRow, ...]", self.rows if self.kind == "deputies" else ())

    def voters(self) -> tuple[VoterRow, ...]:
        return cast("tuple[VoterRow, ...]", self.rows if self.kind == "voters" else ())

    def attendance(self) -> tuple[AttendanceRow, ...]:
        return cast("tuple[AttendanceRow, ...]", self.rows if self.kind == "attendance" else ())


@dataclass(frozen=True, slots=True)
class ReadOptions:
    """How a file is to be read.

    `kind` overrules what the header says; `level` is that of mandates when the table names none; `columns`: what this
    office calls its columns; `answers`: what was said in the preview, corrected cells among it; `name`: of the file.
    """

    kind: Kind | None = None
    level: str = ""
    columns: Names = field(default_factory=dict)
    answers: Mapping[str, str] = field(default_factory=dict)
    name: str = ""

    @property
    def typed(self) -> dict[int, dict[str, str]]:
        """Corrected cells: row → field → text."""
        found: dict[int, dict[str, str]] = {}
        for key, text in self.answers.items():
            if key.startswith("cell:"):
                _cell, row, its_field = key.split(":")
                found.setdefault(int(row), {})[its_field] = text
        return found

    @property
    def apart(self) -> set[int]:
        """Rows that the user marked as a different person from an earlier namesake."""
        return {int(key[7:]) for key, answer in self.answers.items() if key.startswith("person:") and answer == "0"}


def read_table(data: bytes, wanted: ReadOptions | None = None) -> ParsedTable:
    """Read a file. Raises UnreadableFile for what is no table at all."""
    wanted, findings = wanted or ReadOptions(), Findings()
    sheets, names = open_sheets(data), {**FIELDS, **wanted.columns}
    parts = list(_parts(sheets, names, wanted, findings))
    if not parts:
        findings.error("no_header", 0)
        return ParsedTable(wanted.kind, (), tuple(findings.all[-1:]))
    headers = [header for _cells, header in parts]
    kind = wanted.kind or next(filter(None, map(kind_of, headers)), None)
    if kind is None:
        findings.error("kind_unknown", headers[0].row)
        return ParsedTable(None, (), tuple(findings.all))
    rows: list[AnyRow] = []
    for cells, header in parts:
        if wanted.kind or kind_of(header) in (kind, None):
            unread_columns(kind, cells, header, findings, names)
            rows += _people(kind, cells, header, findings, wanted)
        else:
            findings.warn("sheet_unread", 0, sheet=header.titles[0])
    words = {field: word for header in reversed(headers) for field, word in header.columns.values()}
    rows = _numbered(once(rows, words, findings, wanted.apart))
    if not rows and not any(finding.severity is Severity.ERROR for finding in findings.all):
        findings.error("no_people", 0)
    return ParsedTable(
        kind,
        tuple(rows),
        tuple(sorted(findings.all, key=lambda finding: finding.row)),
        lines=findings.lines,
        headings={word: text for header in headers for word, text in zip(header.words, header.texts, strict=True)},
        term=headers[0].titled(term_in_title),
        sheets={header.first_row: header.titles[0] for header in headers},
    )


def _parts(
    sheets: list[Sheet], names: Names, wanted: ReadOptions, findings: Findings
) -> Iterator[tuple[Cells, Header]]:
    """Every list of people in the file. Groups may have separate sheets; long lists may run side by side."""
    number = 0
    for sheet in sheets:
        header = find_header(sheet.cells, names)
        titles = (squeezed(sheet.name), wanted.name)
        if header is None and any(text_of(cell) for line in sheet.cells for cell in line):
            findings.warn("sheet_unread", 0, sheet=sheet.name)
        for cells in _side_by_side(sheet.cells, header) if header else ():
            if part := find_header(cells, names):
                title = header.title if header else ""
                yield (
                    cells,
                    replace(part, title=title, titles=titles, first_row=number * SHEET, hidden=sheet.hidden),
                )
            number += 1


def _side_by_side(cells: Cells, header: Header) -> Iterator[Cells]:
    """序号 姓名 电话 | 序号 姓名 电话 are two lists. A heading across both is that of both."""
    first = next(filter(None, header.words))
    starts = [place for place, word in enumerate(header.words) if word == first]
    if len(starts) < 2 or len(starts) != header.words.count(header.word("name")):  # noqa: PLR2004 - two lists
        yield cells
        return
    for start, end in pairwise([*starts, MOST_COLUMNS]):
        yield [line if len(list(filter(text_of, line))) == 1 else line[start:end] for line in cells]


def _numbered(rows: list[AnyRow]) -> list[AnyRow]:
    """A committee is listed in the order of the table."""
    places = enumerate(rows, start=1)
    return [replace(row, order=place) if isinstance(row, AttendanceRow) else row for place, row in places]


def _people(kind: Kind, cells: Cells, header: Header, findings: Findings, wanted: ReadOptions) -> Sequence[AnyRow]:
    body = Body(cells, header, findings, wanted.typed)
    if hidden := [line.row for line in body.lines if line.row % SHEET in header.hidden]:
        rows = "、".join(str(row % SHEET) for row in hidden)
        findings.warn("rows_hidden", hidden[0], rows=rows, leave=" ".join(f"cell:{row}:name" for row in hidden))
    if kind == "voters":
        return read_voters(body, header, findings)
    if kind == "attendance":
        return read_attendance(body, header, findings)
    named = header.titled(level_in_title)
    level = wanted.answers.get("level") or named or wanted.level
    if "level" not in wanted.answers and level and any("level" not in line.cells for line in body.lines):
        if named is None:
            findings.warn("level_unsaid", 0, level=level)
        elif wanted.level and named != wanted.level:
            findings.warn("level_elsewhere", 0, level=level, home=wanted.level)
    return read_deputies(body.lines, header, findings, level)
