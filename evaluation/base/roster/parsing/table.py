"""The parsing pipeline, from a file to rows and findings."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import cast

from documents.spelling import NO_NAMES, Spellings
from evaluation.base.roster.parsing.deputies import read_deputies
from evaluation.base.roster.parsing.repeats import once
from evaluation.base.roster.parsing.voters import read_attendance, read_voters
from evaluation.base.table_reader.cells import NamedTerm, level_in_title, terms_by_level, terms_in_title, text_of
from evaluation.base.table_reader.excerpts import excerpt_of, guess_excerpt
from evaluation.base.table_reader.findings import Finding, Findings, Severity
from evaluation.base.table_reader.headers import (
    FIELDS,
    LIKE,
    Chosen,
    Header,
    Kind,
    Names,
    account_for_columns,
    chosen_fields,
    kind_of,
    plain_word,
)
from evaluation.base.table_reader.lines import Body
from evaluation.base.table_reader.lists import Lists, SheetList
from evaluation.base.table_reader.rows import AnyRow, AttendanceRow, DeputyRow, Line, VoterRow, in_order, typed_cells
from evaluation.base.table_reader.sheets import MOST_LINES, Cells, Sheet, open_file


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
    terms: Mapping[str, NamedTerm] = field(default_factory=dict)  # by level, as the titles name them
    sheets: Mapping[int, str] = field(default_factory=dict)  # the first row of each list → the name of its sheet
    account: Findings = field(default_factory=Findings, compare=False)  # what became of sheets, columns and rows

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
    this_year: int = 0  # by which ages are judged
    own_city: str = ""  # the county-level city that this is or lies in; its deputies are 市人大代表 too
    spellings: Spellings = NO_NAMES  # the deputies' names

    @property
    def names(self) -> Names:
        """Word of a column → field, with what the office has chosen for all its tables or for this one."""
        return FIELDS | {word: Chosen(field) for word, field in self.columns.items()} | chosen_fields(self.answers)

    @property
    def typed(self) -> dict[int, dict[str, str]]:
        """Corrected cells: row → field → text."""
        return typed_cells(self.answers)

    @property
    def apart(self) -> set[int]:
        """Rows that the user marked as a different person from an earlier namesake."""
        return {int(key[7:]) for key, answer in self.answers.items() if key.startswith("person:") and answer == "0"}


def read_table(data: bytes, wanted: ReadOptions | None = None) -> ParsedTable:
    """Read a file. Raises UnreadableFile for what is no table at all."""
    return table_of(open_file(data, MOST_LINES), wanted or ReadOptions())


def table_of(sheets: Sequence[Sheet], wanted: ReadOptions) -> ParsedTable:
    """The people on these sheets."""
    findings, names = Findings(), wanted.names
    findings.this_year, findings.answers = wanted.this_year, dict(wanted.answers)
    lists = Lists(sheets, names, LIKE, answers=wanted.answers, file_name=wanted.name, names_alone=True)
    kind = wanted.kind or next(filter(None, (kind_of(each.header) for each in lists.offered)), None)
    taken = _of_kind(lists, kind)
    lists.account(taken, findings)
    if kind is None or not any(each.header.words for each in taken):
        findings.excerpts += guess_excerpt(sheets, names, needs_known_word=bool(taken))
    if not taken:
        findings.error("no_header", 0)
        return ParsedTable(wanted.kind, (), tuple(findings.all[-1:]), account=findings)
    headers = [each.header for each in taken]
    if kind is None:
        findings.error("kind_unknown", headers[0].row)
        return ParsedTable(None, (), tuple(findings.all), account=findings)
    rows: list[AnyRow] = []
    for each in taken:
        rows += _people(kind, each.cells, each.header, findings, wanted)
        read_as = account_for_columns(kind, each.cells, each.header, findings, names)
        if each.header.words:
            own = range(each.header.row + 1, each.header.first_row + len(each.cells) + 1)
            listed = (row for row in findings.lines if row in own)
            findings.excerpts.append(excerpt_of(each.cells, each.header, sorted(listed), read_as))
    words = {field: word for header in reversed(headers) for field, word in header.columns.values()}
    rows = _numbered(once(rows, words, findings, wanted.apart))
    if not rows and not any(finding.severity is Severity.ERROR for finding in findings.all):
        findings.error("no_people", 0)
    named_terms = [term for header in headers for term in header.titled(terms_in_title) or ()]
    return ParsedTable(
        kind,
        tuple(rows),
        tuple(sorted(findings.all, key=lambda finding: in_order(finding.row))),
        lines=findings.lines,
        headings={word: text for header in headers for word, text in zip(header.words, header.texts, strict=True)},
        terms=terms_by_level(named_terms, {row.level for row in rows if isinstance(row, DeputyRow)}),
        sheets=findings.sheet_names,
        account=findings,
    )


def _of_kind(lists: Lists, kind: Kind | None) -> list[SheetList]:
    """The lists that are of this kind or do not say; all of them if none is, because somebody knew better."""
    offered = lists.offered
    if any(len(each.header.columns) > 1 for each in offered):  # names alone beside a full list are a helper sheet
        offered = [each for each in offered if len(each.header.columns) > 1 or lists.is_chosen(each.sheet)]
    fitting = [each for each in offered if kind_of(each.header) in (kind, None)]
    chosen = [each for each in offered if kind_of(each.header) in (kind, None) or lists.is_chosen(each.sheet)]
    return chosen if fitting else offered


def _numbered(rows: list[AnyRow]) -> list[AnyRow]:
    """A committee is listed in the order of the table."""
    places = enumerate(rows, start=1)
    return [replace(row, order=place) if isinstance(row, AttendanceRow) else row for place, row in places]


def _people(kind: Kind, cells: Cells, header: Header, findings: Findings, wanted: ReadOptions) -> Sequence[AnyRow]:
    body = Body(cells, header, findings, wanted.typed, spellings=wanted.spellings)
    names = wanted.names
    if declined := {word for word in header.words if names.get(plain_word(word)) == ""}:  # not even as remarks
        body.lines[:] = [
            replace(line, cell_texts=tuple(cell for cell in line.cell_texts if cell[0] not in declined))
            for line in body.lines
        ]
    if kind == "voters":
        return read_voters(body, header, findings)
    if kind == "attendance":
        return read_attendance(body, header, findings)
    named = header.titled(level_in_title)
    if named == "city" and wanted.own_city and header.titled(lambda title: wanted.own_city in title or None):
        named = "county"
    level = wanted.answers.get("level") or named or wanted.level
    is_unsaid = named is None and "level" not in wanted.answers
    if is_unsaid and level and any("level" not in line.cells for line in body.lines):
        findings.warn("level_unsaid", 0, level=level)
    return read_deputies(body.lines, header, findings, level, wanted.own_city)
