"""Errors and warnings about a table, with their locations. Messages are in `evaluation.base.roster.wording`."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from enum import Enum
from typing import TYPE_CHECKING

from evaluation.base.table_reader.rows import FURTHER_NAME, SHEET, Line

if TYPE_CHECKING:
    from evaluation.base.table_reader.excerpts import Excerpt

UNDECIDED = "-"  # what a preview sends for a question that was left as it is


class Severity(Enum):
    """An error blocks the import; a warning only needs confirmation."""

    ERROR = "error"
    WARNING = "warning"


@dataclass(frozen=True, slots=True)
class Finding:
    """`row` names a line as `rows.SHEET` says (0: the whole table); `column` is the word of the header."""

    severity: Severity
    code: str
    row: int
    column: str = ""
    facts: dict[str, str | int] = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class SheetUse:
    """What became of a sheet with `rows` filled rows. `why` it was skipped: no_list, hidden, left_out and so on."""

    key: str
    name: str
    rows: int
    why: str


@dataclass(frozen=True, slots=True)
class ColumnUse:
    """What a column was read as: a field, nothing (empty), or None while nobody knows what it holds."""

    word: str
    field: str | None


@dataclass(frozen=True, slots=True)
class SkippedRow:
    """A filled row that gives no record. `why` is a key of `evaluation.base.roster.wording.SKIPPED`."""

    row: int
    why: str
    text: str


class Findings:
    """Collects findings while a table is read, and what became of its sheets, columns and rows."""

    def __init__(self) -> None:
        self.all: list[Finding] = []
        self.lines: dict[int, Line] = {}  # every line about a person, to be corrected in the preview
        self.sheets: list[SheetUse] = []
        self.awaited: set[str] = set()  # names, squeezed, that are no heading or note however they begin
        self.columns: list[ColumnUse] = []
        self.excerpts: list[Excerpt] = []
        self.skipped: list[SkippedRow] = []
        self.sheet_names: dict[int, str] = {}  # the first row of each list → the name of its sheet
        self.continued: dict[int, int] = {}  # a row without a name → the row above it that has the name
        self.placed: dict[str, str] = {}  # the field of a column that is read by its place → its heading
        self.assumed: set[tuple[int, str]] = set()  # row and field of values that the row itself does not state
        self.this_year = 0  # by which ages are judged; 0 where it is not known
        self.answers: dict[str, str] = {}  # among them what unknown values mean
        self._warned: set[tuple[object, ...]] = set()

    def sheet_of(self, row: int) -> str:
        """The name of a row's sheet, if the file has several with lists."""
        several = len(set(self.sheet_names.values())) > 1
        return self.sheet_names.get(row % FURTHER_NAME - row % SHEET, "") if several and row else ""

    def keep_only(self, findings: Iterable[Finding]) -> None:
        """A warning that is dropped can be given again."""
        self.all = list(findings)
        self._warned = {(each.code, each.row, each.column, *each.facts.items()) for each in self.all}

    def error(self, code: str, row: int, column: str = "", **facts: str | int) -> None:
        self.all.append(Finding(Severity.ERROR, code, row, column, facts))

    def warn(self, code: str, row: int, column: str = "", **facts: str | int) -> None:
        key = (code, row, column, *facts.items())
        if key not in self._warned:  # each sheet may say the same of the whole table
            self._warned.add(key)
            self.all.append(Finding(Severity.WARNING, code, row, column, facts))
