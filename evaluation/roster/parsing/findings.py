"""Errors and warnings about a table, with their locations. Messages are in `evaluation.roster.wording`."""

from dataclasses import dataclass, field
from enum import Enum
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from evaluation.roster.parsing.rows import Line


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


class Findings:
    """Collects findings while a table is read."""

    def __init__(self) -> None:
        self.all: list[Finding] = []
        self.lines: dict[int, Line] = {}  # every line about a person, to be corrected in the preview

    def error(self, code: str, row: int, column: str = "", **facts: str | int) -> None:
        self.all.append(Finding(Severity.ERROR, code, row, column, facts))

    def warn(self, code: str, row: int, column: str = "", **facts: str | int) -> None:
        found = Finding(Severity.WARNING, code, row, column, facts)
        if found not in self.all:  # each sheet may say the same of the whole table
            self.all.append(found)
