"""Reads the cells of one line."""

import re
from collections.abc import Callable

from evaluation.base.table_reader import cells
from evaluation.base.table_reader.births import is_plausible
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import Header
from evaluation.base.table_reader.names import person_in, why_no_name
from evaluation.base.table_reader.rows import PERSONAL_COLUMNS, Line

LONGEST = {name: column.longest for name, column in PERSONAL_COLUMNS.items()} | {"trade": 40}  # letters; others 60
# the closed lists, whose unknown values are asked about once
CHOICES = {
    "sex": ("男", "女"),
    "group_role": ("组长", "副组长", "组员"),
    "re_elected": ("是", "否"),
    "level": ("省级", "市级", "区级", "县级", "乡镇级"),
}


def value_question(field: str, text: str) -> str:
    return f"value:{field}:{cells.squeezed(text)[:60]}"


class Reader:
    """What is wrong goes to the findings, with its column."""

    def __init__(self, line: Line, header: Header, findings: Findings) -> None:
        self.line = line
        self.header = header
        self.findings = findings
        findings.lines[line.row] = line

    @property
    def name_as_written(self) -> str:
        return cells.text_of(self.line.cells.get("name"))

    def name(self) -> tuple[str, list[str]] | None:
        """The name, including any mark that distinguishes namesakes, and all its bracketed annotations."""
        person = person_in(self.name_as_written)
        if person is None:
            self._unreadable("name", why_no_name(self.name_as_written))
        return (person[0], list(person[1])) if person else None

    def text(self, field: str) -> str:
        text = cells.text_of(self.line.cells.get(field))
        if cells.is_formula(text):
            self.findings.warn("formula_unsaved", self.line.row, self.header.word(field), value=text[:40], field=field)
            return ""
        longest = LONGEST.get(field, 60)
        if len(text) > longest:
            self.findings.error("too_long", self.line.row, self.header.word(field), longest=longest, field=field)
        return text

    def closed[V](self, field: str, table: dict[str, V], default: V) -> V:
        """A value of a closed list; anything else is an error."""
        return self.parsed(field, lambda value: table.get(cells.squeezed(value)), default)

    def parsed[V](self, field: str, parse: Callable[[object], V | None], default: V) -> V:
        if not self.text(field):
            return default
        value = parse(self.line.cells[field])
        if value is None and (answer := self.findings.answers.get(value_question(field, self.text(field)))):
            value = parse(answer)
        if value is None:
            self._unreadable(field)
            return default
        return value

    def typed[V](self, field: str, parse: Callable[[object], V | None], noted: V) -> V:
        """The value from a remark (`noted`), unless a column or the user overrides or clears it."""
        given = self.parsed(field, parse, noted)
        taken_back = field in self.line.cells and not self.text(field)
        return type(noted)() if taken_back else given

    def phone(self) -> str:
        column = self.header.word("phone")
        written = self.text("phone")
        phone, plausible = cells.read_phone(self.line.cells.get("phone")) if written else ("", False)
        if "E+" in phone:  # Excel showed 1.39E+10 and saved that
            self.findings.warn("phone_lost", self.line.row, column, value=phone, field="phone")
            return ""
        if not written and self.line.cells.get("phone"):  # a formula, already reported
            return ""
        if not phone and column:
            self.findings.warn("phone_missing", self.line.row, column, name=self.name_as_written, field="phone")
        elif phone and not plausible:
            self.findings.warn("phone_odd", self.line.row, column, value=phone, field="phone")
        elif phone and len(re.sub(r"\D", "", written)) >= len(phone) + len("8888888"):
            self.findings.warn("phone_several", self.line.row, column, value=phone, field="phone")
        return phone

    def sex_and_birth(self, marks: list[str]) -> tuple[str, str]:
        """From their columns, else from the brackets behind the name or the citizen's number."""
        sex, month = cells.by_identity_number(self.line.cells.get("identity"))
        beside = next((cells.SEXES[mark] for mark in marks if mark in cells.SEXES), "")
        sex = self.closed("sex", cells.SEXES, beside or sex)
        if not sex and cells.is_rounded(self.line.cells.get("identity")):
            self.findings.warn("identity_rounded", self.line.row, self.header.word("identity"), field="sex")
        if cells.is_only_year(self.line.cells.get("birth_month")):
            facts = {"value": self.text("birth_month"), "field": "birth_month"}
            self.findings.warn("month_missing", self.line.row, self.header.word("birth_month"), **facts)
            return sex, month
        month = self.parsed("birth_month", cells.read_month, month)
        if month and not is_plausible(month, self.findings.this_year):
            column = self.header.word("birth_month") or self.header.word("identity")
            self.findings.warn("birth_implausible", self.line.row, column, value=month, field="birth_month")
            return sex, ""
        return sex, month

    def _unreadable(self, field: str, code: str = "unreadable") -> None:
        value = cells.text_of(self.line.cells[field])[:40]
        self.findings.error(code, self.line.row, self.header.word(field), value=value, field=field)
