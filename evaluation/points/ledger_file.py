"""Reads a ledger that an office keeps in Excel: 姓名, 日期, 项目, 数量, 角色. Pure."""

import re
from collections.abc import Mapping
from dataclasses import dataclass, field
from datetime import date
from decimal import Decimal, InvalidOperation

from evaluation.points.counting import Entry
from evaluation.points.rules import Table
from evaluation.points.schemes import line_for
from evaluation.roster.parsing.cells import read_day, squeezed
from evaluation.roster.parsing.findings import Finding, Findings
from evaluation.roster.parsing.plain import PlainLine, read_plain

WORDS: dict[str, str] = {
    "姓名": "name",
    "日期": "day",
    "项目": "item",
    "数量": "quantity",
    "角色": "role",
    "代表姓名": "name",
    "时间": "day",
    "履职项目": "item",
    "次数": "quantity",
    "件数": "quantity",
    "等级": "role",
}
OF_GROUPS: Mapping[str, str] = {
    **WORDS,
    "名称": "name",
    "小组": "name",
    "代表小组": "name",
    "村居": "name",
    "村": "name",
}
_UNTIL = re.compile(r"(?<=日)[-—–~至到].*$")  # 2022年3月27日—30日: counted on the first day


@dataclass(frozen=True, slots=True)
class Ledger:
    """Entries per person, in spreadsheet order. Must not be used if there are findings."""

    people: dict[str, list[Entry]] = field(default_factory=dict)
    findings: list[Finding] = field(default_factory=list)


def read_ledger(data: bytes, table: Table) -> Ledger:
    """Read every sheet with the required columns. Raises UnreadableFile if the file is not a spreadsheet."""
    findings, people = Findings(), dict[str, list[Entry]]()
    words = WORDS if table.subject == "deputy" else OF_GROUPS
    for line in read_plain(data, words, {"day", "item"}, findings):
        people.setdefault(line.name, []).append(_entry(line, table))
    return Ledger(people, sorted(findings.all, key=lambda finding: finding.row))


def _entry(line: PlainLine, table: Table) -> Entry:
    """Parse a row. An unreadable cell gets a placeholder and adds a finding, which invalidates the ledger."""
    role = squeezed(line.cell("role"))
    item = line.read("item", lambda value: line_for(table, squeezed(value), role), "item_unknown")
    return Entry(
        line=item.code if item else "",
        day=line.read("day", read_whole_day, "day_unreadable") or date.min,
        quantity=line.read("quantity", _quantity, "quantity_unreadable") or Decimal(1),
        role=role,
        key=f"row:{line.row:07}",
    )


def read_whole_day(value: object) -> date | None:
    day = read_day(_UNTIL.sub("", squeezed(value))) or ""
    return date.fromisoformat(day) if day.count("-") > 1 else None


def _quantity(value: object) -> Decimal | None:
    """Parse a quantity: blank is 1, “3次” is 3."""
    text = re.sub(r"[次件条天个]$", "", squeezed(value))
    try:
        quantity = Decimal(text or 1)
    except InvalidOperation:
        return None
    return quantity if quantity.is_finite() and quantity > 0 else None
