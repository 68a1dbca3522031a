"""The columns of a ledger that is to be kept, and of a list of opening balances. Pure."""

import re
from collections.abc import Callable
from contextlib import suppress
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial

from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import NOTHING, squeezed, text_of
from evaluation.base.table_reader.days import in_year, read_first_date
from evaluation.base.table_reader.headers import plain_word
from evaluation.base.table_reader.layouts import POSTS, Column, Layout, read_number
from evaluation.base.table_reader.namesakes import WHEREABOUTS
from evaluation.base.table_reader.records import ListReader, Record, read_records
from evaluation.base.table_reader.sheets import UnreadableFile
from evaluation.base.table_reader.upper_headings import with_upper_headings
from evaluation.outcomes.points.importing.periods import end_of_period, period_in
from evaluation.outcomes.points.rules import Table
from evaluation.outcomes.points.trial.ledger_file import ledger_layout

MOST_POINTS = 10_000
MOST_SLIPS = 3
_CHECK, _SCORE = r"(?:核定|审定|审核|初审|初核|复核|复审|认定|核实|最终|实得?)后?", r"(?:得分|积分|分[值数]?)"
_CHECKED = _CHECK + _SCORE
_SUM = r"(?:期初|累计|合计|总计|现有|年度|全年|履职|总)+"
_CHECKED_SUM = rf"{_SUM}{_SCORE}?{_CHECK}{_SCORE}?|{_CHECK}{_SUM}{_SCORE}?"
_ANY_CHECKED = rf"{_CHECKED_SUM}|{_CHECK}{_SCORE}?"
NAME = Column("name", ("姓名", "代表姓名", "代表"), like=r"代表姓名$")


def _points(value: object) -> Decimal | None:
    """To the hundredth at most: 1.030 could be a thousand and thirty."""
    points = read_number(value, "分")
    if points is None or abs(points) >= MOST_POINTS or re.search(r"\.\d{3}", str(points)):
        return None
    return points


def _of_year(year: object) -> str:
    """Return a pattern for the heading of a year's total: 2025年, 2025年度积分."""
    return rf"{year}(?:年度?)?(?:{_ANY_CHECKED}|(?:{_SUM})?{_SCORE}|[合总]计)?"


def _take_balance(reader: ListReader, year: int = 0) -> None:
    """Take the year's own total, else the one that somebody chose, else the checked one.

    Another total to the right of one that is not certain is a question.
    """
    header, findings = reader.header, reader.findings
    said = {word: reader.answers.get(f"column:{plain_word(word)}") for word in header.words}
    any_total = rf"{_ANY_CHECKED}|(?:{_SUM})?{_SCORE}|[合总]计"
    patterns = (_CHECKED_SUM, _ANY_CHECKED, any_total, _of_year(year), _of_year(r"20\d\d"))
    checked_sums, checked, totals, of_year, dated = (
        [at for at, word in enumerate(header.words) if re.fullmatch(pattern, word) and said[word] in {None, "points"}]
        for pattern in patterns
    )
    chosen = [at for at, word in enumerate(header.words) if said[word] == "points"]
    if of_year and (dated != of_year or not checked):
        told = [at for at in chosen if at in dated]
        chosen = told or [at for at in of_year if re.search(_CHECK, header.words[at])] or of_year
        totals = [*totals, *dated, header.column_of("points")]
    place = (chosen or checked_sums or checked or [header.column_of("points")])[-1]
    word, others = header.words[place], [at for at in totals if at != place]
    if header.words.count(word) > 1:
        reason = _("Several columns are headed “%s”. In the file, give the total a heading of its own, such as 总分.")
        findings.error("refused", header.row, word, reason=reason % word)
        return
    for at in others:
        other = header.words[at]
        if at > place and not chosen and other in reader.unknown:
            findings.error("column_unclear", header.row, other, word=other, values="、".join(reader.unknown[other][:3]))
        else:
            reader.unknown.pop(other, None)
            reader.fields[other] = ""
    if others or checked:
        findings.warn("refused", 0, reason=_("Each deputy's total is taken from the column “%s”.") % word)
    reader.unknown.pop(word, None)
    reader.fields[word] = "points"
    _take_points_from(reader, place, _points)


BALANCES = Layout(
    "balances",
    (
        NAME,
        Column(
            "points",
            ("期初积分", "积分", "得分", "总分"),
            like=rf"^(?:{_SUM}{_SCORE}|{_ANY_CHECKED})$",
            read=_points,
            wrong="points_unreadable",
            needed=True,
            suspect=_points,
        ),
    ),
    unique=("name",),
    rearrange=partial(with_upper_headings, names=NAME.words, partial=rf"(?:{_CHECK}|自评|申报){_SCORE}?"),
    complete=_take_balance,
)


def balances_layout(year: int) -> Layout:
    """Return the layout of a year's totals, which may stand in a column headed by that year."""
    name, points = BALANCES.columns
    columns = name, replace(points, like=rf"{points.like}|^{_of_year(year)}$")
    return replace(BALANCES, columns=columns, complete=partial(_take_balance, year=year), year=year)


def year_of_totals(data: bytes) -> int | None:
    """Return the year that a list of totals names in its title, if it names just one."""
    years: set[int] = set()
    with suppress(UnreadableFile):  # the importer says why
        read_records(data, replace(BALANCES, complete=lambda reader: years.update(reader.header.years)))
    return years.pop() if len(years) == 1 else None


def kept_ledger_layout(table: Table, year: int) -> Layout:
    """As a ledger that is tried, with each row's description and own points. “2月16日” is a day of `year`."""

    def day(value: object) -> date | None:
        return read_first_date(in_year(value, year) or value) or end_of_period(value, year)

    tried = ledger_layout(table)
    changes = {
        "day": {"read": day, "in_words": period_in},
        "item": {"choices": tuple(line.title for line in table.lines if not line.granted)},
    }
    columns = [replace(column, **changes.get(column.field, {})) for column in tried.columns]  # type: ignore[arg-type]
    columns += [
        Column("note", ("说明", "备注", "摘要", "具体内容"), empty=""),
        Column(
            "points",
            ("得分", "核定分", "积分", "分值", "分数", "计分"),
            like=rf"^{_CHECKED}$",
            read=_checked_points,
            wrong="points_unreadable",
        ),
        Column(
            "own",
            ("自评分",),
            like=r"^(?:代表)?(?:自评|申报|自报)(?:得分|积分|分[值数]?)?$",
            read=_points,
            wrong="points_unreadable",
        ),
        Column("verdict", ("审核意见",), like=r"^(?:审核|核定|复核)(?:意见|说明|情况)$|^不[予计].*原因$", empty=""),
        Column(
            "total",
            ("合计", "总分", "小计"),
            like=r"^(?:个人|累计|合计|年度|全年|总)+(?:积分|得分|分数|分|计)?$",
            read=_points,
            wrong="points_unreadable",
        ),
    ]

    def complete(reader: ListReader) -> None:
        _take_last_check(reader)
        _take_year_of_periods(reader)
        _take_description(reader)
        if tried.complete:
            tried.complete(reader)
        _take_subtotals(reader)
        _fold_continued(reader)

    passed_over = f"{POSTS}|{WHEREABOUTS}"
    return replace(tried, columns=columns, passed_over=passed_over, carried=("name",), complete=complete)


def _take_year_of_periods(reader: ListReader) -> None:
    years = reader.header.years
    for record in reader.records if len(years) == 1 else ():
        if last := end_of_period(reader.line_of(record).cells.get("day"), *years):
            record.values["day"] = last


def _take_description(reader: ListReader) -> None:
    """Beside a column of items, 履职内容 describes them. Alone it may be that column."""
    word = next((word for word in reader.unknown if word.endswith("内容")), "")
    if word and "note" not in reader.fields.values():
        del reader.unknown[word]
        reader.fields[word], place = "note", reader.header.words.index(word)
        for record in reader.records:
            text = text_of(reader.cell_at(record.row, place))
            reader.line_of(record).cells["note"] = record.values["note"] = "" if text in NOTHING else text


def _checked_points(value: object) -> Decimal | None:
    return Decimal(0) if re.fullmatch(r"不予?(?:计分?|认定|得分)", squeezed(value)) else _points(value)


def _take_last_check(reader: ListReader) -> None:
    """Of 分值, 初审分 and 核定分 side by side, the score is the checked one that stands last."""
    words, taken = reader.header.words, reader.header.column_of("points")
    checks = [
        at
        for at, word in enumerate(words)
        if re.fullmatch(_CHECKED, word) and reader.fields.get(word, "points") == "points"
    ]
    if not checks or f"column:{plain_word(words[taken])}" in reader.answers:
        return
    word = words[checks[-1]]
    for other in words:
        if re.fullmatch(_CHECKED, other) or other in reader.layout.by_key["points"].words:
            reader.unknown.pop(other, None)
            reader.fields[other] = "points" if other == word else ""
    _take_points_from(reader, checks[-1], _checked_points)


def _take_points_from(reader: ListReader, place: int, read: Callable[[object], Decimal | None]) -> None:
    """Read this column in place of the first that has points."""
    words, taken = reader.header.words, reader.header.column_of("points")
    if place == taken:
        return
    word = words[place]
    reader.findings.all[:] = [each for each in reader.findings.all if each.column != words[taken]]
    for record in reader.records:
        cell = reader.answers.get(f"cell:{record.row}:points", reader.cell_at(record.row, place))
        reader.line_of(record).cells["points"], record.values["points"] = cell, read(cell)
        if record.values["points"] is None and squeezed(cell) not in {"", *NOTHING}:
            reader.findings.error("points_unreadable", record.row, word, value=squeezed(cell)[:40], field="points")
        elif record.values["points"] is None and reader.layout.by_key["points"].needed:
            reader.findings.error("value_missing", record.row, word, field="points")


def _take_subtotals(reader: ListReader) -> None:
    """A row 小计 under the rows of one person is their total."""
    places = [at for at, word in enumerate(reader.header.words) if reader.fields.get(word) in {"points", "total"}]
    sums = {skipped.row for skipped in reader.findings.skipped if skipped.why == "total"}
    block: list[Record] = []
    for record in reader.records:
        block.append(record)
        if record.row + 1 in sums:
            stated = [points for at in places if (points := _points(reader.cell_at(record.row + 1, at))) is not None]
            if stated and len({each.values["name"] for each in block}) == 1:
                record.values["total"] = stated[-1]
            block = []


def _fold_continued(reader: ListReader) -> None:
    """A name only on each person's first row is a habit, and said once. A few such rows may be slips."""
    findings = reader.findings
    continued = [each for each in findings.all if each.code == "row_continued"]
    if len(continued) > MOST_SLIPS:
        findings.all[:] = [each for each in findings.all if each.code != "row_continued"]
        findings.warn("rows_continued", continued[0].row, continued[0].column, count=len(continued))
