"""The columns of a ledger that an office keeps in Excel: 姓名, 日期, 项目, 数量, 角色. Pure."""

import re
from collections.abc import Iterable
from dataclasses import dataclass, field
from decimal import Decimal
from functools import cache
from typing import TYPE_CHECKING, cast

from evaluation.base.table_reader.cells import NOTHING, squeezed
from evaluation.base.table_reader.days import read_first_date
from evaluation.base.table_reader.findings import Finding, Severity
from evaluation.base.table_reader.layouts import POSTS, Column, Layout, read_number
from evaluation.base.table_reader.records import ListReader, Reading, Record
from evaluation.outcomes.points.counting import WORTHLESS, Entry
from evaluation.outcomes.points.ledger.titles import PERIOD, TIMES, subjects_in
from evaluation.outcomes.points.rules import Table
from evaluation.outcomes.points.schemes import line_for, presets
from evaluation.work.duty.kinds import ACTIVITY_WORDS, DutyKind

if TYPE_CHECKING:
    from datetime import date

MOST = 1_000_000  # of anything in one row
COUNTED = r"(?<![第\d.一二三四五六七八九十])(\d{1,3}|[一二两三四五六七八九十]{1,3})[条件]"  # 收集群众意见3条
_NOT_TAKING_PART = "[未缺假迟写]|早退|发言|报告|心得|建议|议案|意见|授课|主讲|列席.*人[代民]"
_SAME_ROLE = {"联名": "附议", "联名人": "附议", "附议人": "附议", "领衔人": "领衔"}


@dataclass(frozen=True, slots=True)
class Ledger:
    """Entries per person, in spreadsheet order. Must not be used if there are `findings`, which are the errors."""

    people: dict[str, list[Entry]] = field(default_factory=dict)
    findings: list[Finding] = field(default_factory=list)
    warnings: list[Finding] = field(default_factory=list)


def ledger_layout(table: Table | None = None) -> Layout:
    """Items and roles are checked against the table of points; without one they are taken as written."""
    of_deputies = table is None or table.subject == "deputy"
    names = ("姓名", "代表姓名", "代表") if of_deputies else ("名称", "姓名", "小组", "代表小组", "村居", "村")
    roles = _roles([table] if table else presets().values())

    @cache
    def item(text: str) -> str | None:
        names = (text, _item_alone(text))
        return next((name for name in names if table is None or line_for(table, name)), None)

    columns = (
        Column("name", names, like=r"代表姓名$", read=squeezed),
        Column(
            "day",
            ("日期", "时间"),
            like=r"^(?!出生|填|录入|审核|登记).*(?:日期|时间)$",
            read=read_first_date,
            wrong="day_unreadable",
            yearless=True,
            needed=True,
        ),
        Column(
            "item",
            ("项目", "履职项目", "积分项目"),
            like=r"^(?:履职|积分|活动)?(?:项目|事项|类别|类型)(?:名称)?$",
            read=lambda value: item(squeezed(value)),
            wrong="item_unknown",
            gist=_item_alone,
            needed=True,
            choices=tuple(line.title for line in table.lines) if table else (),
        ),
        Column(
            "quantity",
            ("数量", "次数", "件数"),
            like=r"(?:数量|次数|件数|条数)$",
            read=_quantity,
            wrong="quantity_unreadable",
            empty=Decimal(1),
            suspect=_quantity,
            keeps_dashes=True,
        ),
        Column(
            "role",
            ("角色", "等级"),
            like=r"角色|领衔.?(?:附议|联名)",
            read=squeezed,
            empty="",
            choices=tuple(sorted(roles)),
            suspect=lambda text: _SAME_ROLE.get(str(text), text) in roles,
        ),
    )
    return Layout(
        "ledger",
        columns,
        people=of_deputies,
        passed_over=rf"{POSTS}|^(?:[积得]分|分[值数])$",
        complete=lambda reader: _complete(reader, table),
    )


def _item_alone(text: str) -> str:
    """Of 上半年参加调研共3次: 参加调研."""
    return re.sub(rf"^(?:{PERIOD})|\(?(?:共计?|[合累]计)?(?:{COUNTED}|{TIMES})\)?$", "", text) or text


def _roles(tables: Iterable[Table]) -> set[str]:
    return {role for table in tables for line in table.lines for role in (line.role, *line.by_role) if role} | {
        *WORTHLESS
    }


def _complete(reader: ListReader, table: Table | None) -> None:
    """Where an item's points depend on the role, a role that the table does not know is a question."""
    asked: dict[str, set[str]] = {}
    for record in reader.records if table else ():
        item, role = str(record.values["item"] or ""), str(record.values["role"] or "")
        if table is None or not item or not role or role in NOTHING:
            continue
        if item not in asked:
            lines = [line for other in ("", *_roles([table])) if (line := line_for(table, item, other))]
            asked[item] = {each for line in lines for each in (line.role, *line.by_role) if each}
        if asked[item] and role not in {*asked[item], *WORTHLESS}:
            record.values["role"] = reader.answer("role", role) or (
                _SAME_ROLE.get(role) if _SAME_ROLE.get(role) in asked[item] else None
            )
            if record.values["role"] is None:
                reader.ask(record.row, "role", reader.header.word("role"), role)
    for record in reader.records if table else ():
        _count_from_words(reader, record, cast("Table", table))
    for finding in (each for each in reader.findings.all if table and each.code == "item_unknown"):
        finding.facts["proposed"] = _likely_item(cast("Table", table), str(finding.facts["value"]))
    rows = {str(record.values["name"]): record.row for record in reader.records}
    for name, row in rows.items():
        if (bare := name.partition("（")[0]) != name and bare in rows:
            reader.findings.warn("name_variant", row, reader.header.word("name"), name=name, other=bare, field="name")


def _likely_item(table: Table, written: str) -> str:
    """Only where the words say that somebody took part in one kind of activity, or made a suggestion."""
    if re.match("提[出交](?:代表)?建议[《“:：]", written):
        return line.title if (line := table.counting(DutyKind.SUGGESTION)) else ""
    kinds = _kinds_in(written)
    lines = [table.counting(kind) for kind in kinds if not re.search(_NOT_TAKING_PART, written)]
    return lines[0].title if lines and lines[0] and lines.count(lines[0]) == len(lines) else ""


def _kinds_in(written: str) -> list[DutyKind]:
    return [kind for kind, words in ACTIVITY_WORDS.items() if re.search(words, written)]


def _count_from_words(reader: ListReader, record: Record, table: Table) -> None:
    """Without a quantity, a row takes the number that its words give, or the number of its titles."""
    cells = reader.line_of(record).cells
    if squeezed(cells.get("quantity")) or not record.values["item"]:
        return
    item, note = squeezed(cells.get("item")), squeezed(cells.get("note"))
    pieces, titles = _counts(COUNTED, note) or _counts(COUNTED, item), len(subjects_in(note))
    times = _counts(TIMES, note) or ([] if "次" not in item or table.named(item) else _counts(TIMES, item))
    if not (pieces or times or titles > 1) or not (line := line_for(table, str(record.values["item"]))):
        return
    count: Decimal | int = titles * line.is_signed
    if pieces and line.unit == "item":  # 收集意见5条，解决3条 are not eight
        are_parts = len(re.findall(f"(?:建议|议案){COUNTED}", note or item)) == len(pieces)
        count = sum(pieces) if are_parts and line.is_signed else pieces[0] * (len(set(pieces)) == 1)
    elif times and (line.unit == "time" or "全年" in item + note or (line.unit == "item" and _names_occasions(note))):
        count = sum(times)
    record.values["quantity"] = Decimal(count) or record.values["quantity"]


def _names_occasions(note: str) -> bool:
    """For an item that is counted by the piece, 走访3次 is three, as three rows would be. 协调3次 is one matter."""
    return "次" not in note or bool(
        re.search(rf"^[共计]*{TIMES}|{PERIOD}|收集|{'|'.join(ACTIVITY_WORDS.values())}", note)
    )


def _counts(pattern: str, words: str) -> list[Decimal]:
    """Of 共3次 or 3次，其中…, only the total. 视察、调研各1次 has two."""
    words = re.split(r"其中|(?<=[次条件])[(（]", words, maxsplit=1)[0]
    found = re.findall(f"[共计]{pattern}", words) or re.findall(pattern, words)
    each = len(_kinds_in(words)) if len(found) == 1 and re.search(f"各{pattern}", words) else 1
    return [count for text in found * (each or 1) if (count := _quantity(text))]


def ledger_of(reading: Reading, table: Table) -> Ledger:
    """The entries under a table, which may be another than the one that the file was read by."""
    people: dict[str, list[Entry]] = {}
    errors, line_of = reading.errors, cache(lambda item, role: line_for(table, item, role))
    for record in reading.records if not errors else ():
        values, role = record.values, str(record.values["role"])
        if (line := line_of(values["item"], role)) is None:
            return Ledger(
                {},
                [
                    Finding(
                        Severity.ERROR, "item_unknown", record.row, reading.word("item"), {"value": str(values["item"])}
                    )
                ],
            )
        entry = Entry(
            line.code, cast("date", values["day"]), cast("Decimal", values["quantity"]), role, f"row:{record.row:07}"
        )
        people.setdefault(str(values["name"]), []).append(entry)
    return Ledger(people, errors, reading.warnings)


def _quantity(value: object) -> Decimal | None:
    """3, or “3次”."""
    quantity = read_number(value, "次件条天个篇户人项份场期起")
    return quantity if quantity is not None and 0 < quantity < MOST else None
