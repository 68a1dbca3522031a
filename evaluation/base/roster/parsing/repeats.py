"""People listed more than once: an identical repeat is left out, one that contradicts itself stops the table.

Whether namesakes are one person or two is asked later, when the table is compared with the roster.
"""

from collections import defaultdict
from collections.abc import Container, Iterable, Mapping
from dataclasses import asdict

from evaluation.base.roster.parsing.identity import likeness, marks_of, two_mandates
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.rows import SHEET, AnyRow, in_order

# facts without a column of their own
WORDS = {"votes": "出席/列席", "reported": "已述职年度", "ended_on": "终止时间", "end_reason": "终止原因"}
WORDS |= {"group": "小组", "group_role": "小组职务", "level": "代表层级", "leave_reason": "请假", "leave_until": "请假"}
WORDS |= {"sex": "性别", "birth_month": "出生年月", "started_on": "当选日期", "re_elected": "是否连任"}
PLACE = ("row", "entitlement")


def once[R: AnyRow](
    rows: Iterable[R],
    words: Mapping[str, str],
    findings: Findings,
    apart: Container[int] = (),
) -> list[R]:
    """The rows without repeats, in their order.

    `words`: what the table calls a field; `apart`: rows of which somebody said that they are about somebody else.
    """
    by_name: dict[str, list[R]] = defaultdict(list)
    for row in rows:
        known = () if row.row in apart else by_name[row.name]
        if not any(_repeats(first, row, words, findings) for first in known):
            by_name[row.name].append(row)
    return sorted((row for listed in by_name.values() for row in listed), key=lambda row: in_order(row.row))


def _repeats[R: AnyRow](first: R, row: R, words: Mapping[str, str], findings: Findings) -> bool:
    differing = _differing(first, row)
    if not differing:
        findings.warn("repeat_identical", row.row, words.get("name", ""), name=row.name, first=first.row % SHEET)
        return True
    if likeness(marks_of(first), marks_of(row)) != "same" or two_mandates(first, row):
        return False
    columns = [words.get(name) or WORDS.get(name, name) for name in differing]
    facts: dict[str, str | int] = {
        "name": row.name,
        "first": first.row % SHEET,
        "columns": "、".join(columns),
        "other": first.row,
    }
    findings.error("repeat_conflicting", row.row, columns[0], **facts)
    return True


def _differing[R: AnyRow](one: R, other: R) -> list[str]:
    left, right = asdict(one), asdict(other)
    return [name for name in left if name not in PLACE and left[name] != right[name]]
