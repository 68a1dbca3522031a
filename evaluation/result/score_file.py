"""Reads score sheets: a row for each ballot and subject, with 票号, 对象, perhaps 类别, then the criteria."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from fractions import Fraction
from typing import cast

from django.utils.translation import gettext as _

from evaluation.result.totals_file import SUBJECT
from evaluation.roster.parsing.cells import squeezed
from evaluation.roster.parsing.findings import Findings, Severity
from evaluation.roster.parsing.layouts import NUMBERING, Column, Layout, read_number
from evaluation.roster.parsing.lists import Lists, SheetList
from evaluation.roster.parsing.records import ListReader, Reading, Record, drop_repeats
from evaluation.roster.parsing.sheets import Sheet
from voting.scoring import decimal_text

_NO_CRITERION = r"^(?:备注|说明|名次|排名|等次|等级|平均分?|均分|签[名字]|日期|时间|职务|单位|电话|会场)$"
_MAXIMUM = re.compile(r"(?:满分:?|\((?:0[-~—–至])?)(\d+)分?\)?$")


def read_score(value: object) -> Fraction | None:
    number = read_number(value, "分")
    return None if number is None else Fraction(number)


def _read_ballot(value: object) -> str:
    """1 and 001 are one ballot."""
    return squeezed(value).lstrip("0") or "0"


BALLOT = Column(
    "ballot", ("票号",), like=r"^(?:选票|测评票|评分表|票)(?:编号|序号|号)$", read=_read_ballot, needed=True
)
GROUP = Column("group", ("类别",), like=r"^.{0,4}(?:类别|类型)$", read=squeezed, needed=True)
TOTAL = Column("total", ("总分", "合计", "总计", "总得分", "合计得分", "得分"), read=read_score)
_KNOWN = Layout("scores", (SUBJECT, BALLOT, GROUP, TOTAL))


@dataclass(frozen=True, slots=True)
class ScoredRow:
    """What one ballot gives one subject. Without a `total` it `is_invalid`, or else blank.

    `scores`: by the heading of each criterion, as they stand in the file.
    """

    row: int
    subject: str
    group: str
    total: Fraction | None
    ballot: str
    scores: dict[str, Fraction | None]
    is_invalid: bool = False


def has_score_sheet(sheets: Sequence[Sheet]) -> bool:
    return any(map(_is_score_sheet, _lists(sheets).offered))


def read_scores(sheets: Sequence[Sheet], findings: Findings) -> list[ScoredRow]:
    """The rows of all score sheets of a file, such as one for each hall. What is wrong goes to `findings`."""
    lists = _lists(sheets)
    taken = list(filter(_is_score_sheet, lists.offered))
    lists.account(taken, findings)
    for listed in taken[1:]:
        if _criterion_words(listed) != _criterion_words(taken[0]):
            reason = _("This table has other criteria than the first. Count it in a file of its own.")
            findings.error("refused", listed.header.row, reason=reason)
    rows = [row for listed in taken for row in _read_list(listed, findings)]
    if not rows and not any(finding.severity is Severity.ERROR for finding in findings.all):
        findings.error("no_rows", 0)
    return rows


def _lists(sheets: Sequence[Sheet]) -> Lists:
    return Lists(sheets, _KNOWN.names({}), _KNOWN.like, answers={})


def _is_score_sheet(listed: SheetList) -> bool:
    return "ballot" in listed.header.fields


def _criteria(listed: SheetList) -> list[int]:
    """The places of all columns with a number that are not known as something else; a lone 总分 is the criterion."""
    header = listed.header
    places = [
        place
        for place, word in enumerate(header.words)
        if word not in {"", *NUMBERING}
        and place not in header.columns
        and not re.search(_NO_CRITERION, word)
        and any(read_score(line[place]) is not None for line in listed.cells[header.line + 1 :] if line[place:])
    ]
    return places or [place for place, (field, _word) in header.columns.items() if field == "total"]


def _criterion_words(listed: SheetList) -> list[str]:
    return sorted(listed.header.words[place] for place in _criteria(listed))


def _read_list(listed: SheetList, findings: Findings) -> list[ScoredRow]:
    header, places = listed.header, _criteria(listed)
    if not places:
        findings.error("refused", header.row, reason=_("This score sheet has no column with scores."))
        return []
    columns = header.columns | {place: (f"score{place}", header.words[place]) for place in places}
    fields = {field for field, _word in columns.values()}
    scores = [Column(f"score{place}", (header.words[place],), read=read_score) for place in places]
    layout = Layout(
        "scores",
        (SUBJECT, BALLOT, *(column for column in (GROUP, TOTAL) if column.field in fields), *scores),
        people=False,
        unique=("name", "ballot", "group") if "group" in fields else ("name", "ballot"),
        passed_over=_NO_CRITERION,
    )
    reader = ListReader(replace(listed, header=replace(header, columns=columns)), layout, {}, findings)
    reading = Reading(layout, reader.read(), findings)
    drop_repeats(reading)
    stated = [_MAXIMUM.search(squeezed(header.texts[place])) for place in places]
    maxima = [(column, int(most[1]) if most else None) for column, most in zip(scores, stated, strict=True)]
    faulty = {finding.row for finding in reading.errors}
    return [_scored(record, maxima, reading) for record in reading.records if record.row not in faulty]


def _scored(record: Record, maxima: list[tuple[Column, int | None]], reading: Reading) -> ScoredRow:
    """As on a paper ballot, an impossible or a missing score makes the row invalid."""
    figures, findings = cast("dict[str, Fraction | None]", record.values), reading.findings
    name, group, ballot = (str(record.values.get(field, "")) for field in ("name", "group", "ballot"))
    scores = {column.words[0]: figures[column.field] for column, _most in maxima}
    row = ScoredRow(record.row, name, group, None, ballot, scores)
    if all(figures[column.field] is None for column, _most in maxima) and figures.get("total") is None:
        return row
    total = Fraction(0)
    for column, most in maxima:
        score = figures[column.field]
        if score is None or score < 0 or (most is not None and score > most):
            reason = _("This score is missing, below 0 or above its maximum, so the row is counted as invalid.")
            findings.warn("refused", record.row, column.words[0], reason=reason)
            return replace(row, is_invalid=True)
        total += score
    if (stated := figures.get("total")) is not None and stated != total:
        reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
        about = {"added": decimal_text(total), "stated": decimal_text(abs(stated))}
        findings.warn("refused", record.row, reading.word("total"), reason=reason % about)
    return replace(row, total=total)
