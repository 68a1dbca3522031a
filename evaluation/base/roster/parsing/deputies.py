"""Lines of a roster of deputies."""

import re
from dataclasses import replace

from evaluation.base.roster.parsing.reader import Reader, value_question
from evaluation.base.table_reader import cells
from evaluation.base.table_reader.days import read_date
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import Header
from evaluation.base.table_reader.layouts import read_yes
from evaluation.base.table_reader.remarks import as_remark, remark_of
from evaluation.base.table_reader.rows import DETAIL_NAMES, DeputyRow, Line

YES: dict[str, bool | None] = {"是": True, "连任": True, "√": True, "否": False, "新任": False, "不是": False}
YES |= {"新当选": False, "新": False, "×": False}


def read_deputies(
    lines: list[Line], header: Header, findings: Findings, level: str, own_city: str = ""
) -> list[DeputyRow]:
    """The deputies in the order of the table. `level` is theirs where no column says another.

    A line that lists several levels gives a row for each.
    """
    rows = []
    for line in lines:
        reader = Reader(line, header, findings)
        if row := _row(reader, level, own_city):
            rows += [replace(row, level=listed) for listed in _listed_levels(reader, own_city)] or [row]
    return rows


def _listed_levels(reader: Reader, own_city: str) -> list[str]:
    """None where 市 is among them and may mean either city."""
    levels = cells.listed_levels(reader.line.cells.get("level"))
    return [] if own_city and "city" in levels else levels


def _re_elected(value: object) -> bool | None:
    return YES.get(cells.squeezed(value), read_yes(value, "连任"))


def _day_or_month(value: object) -> str | None:
    day = read_date(value)
    return day.isoformat() if day else cells.read_day(value)


def _level(reader: Reader, usual: str, own_city: str) -> str:
    """In a county-level city a bare 市 may mean that city or the one above it. The office says so once."""
    text = cells.squeezed(reader.line.cells.get("level"))
    if listed := _listed_levels(reader, own_city):
        return listed[0]
    if "县级市" in text or (own_city and own_city in text):
        return "county"
    if not own_city or cells.read_level(text) != "city" or re.search(r"[^\W\d本]{2}市|自治州", text):
        return reader.parsed("level", cells.read_level, usual)
    if answer := cells.read_level(reader.findings.answers.get(value_question("level", text))):
        return answer
    column = reader.header.word("level") or "代表层级"
    reader.findings.error("level_unclear", reader.line.row, column, value=text, field="level")
    return "city"


def _plain_details(reader: Reader) -> dict[str, str]:
    """The details that are taken as they are written."""
    texts = {name: reader.text(name) for name in DETAIL_NAMES if name not in {"sex", "birth_month", "phone"}}
    return texts | {"employer_title": texts["employer_title"] or reader.text("title")}


def _row(reader: Reader, level: str, own_city: str) -> DeputyRow | None:
    named = reader.name()
    if named is None:
        return None
    name, marks = named
    level = _level(reader, level, own_city)
    if not level:
        reader.findings.error("level_missing", reader.line.row)
    known = {word for field, word in reader.header.columns.values() if field != "remark"}
    remark = remark_of(as_remark(column, text) for column, text in reader.line.cell_texts if column not in known)
    ended_on = reader.typed("ended_on", _day_or_month, remark.ended_on)
    if remark.end_reason and not ended_on and "ended_on" not in reader.line.cells:
        about = {"name": name, "words": remark.end_reason, "field": "ended_on"}
        reader.findings.warn("end_undated", reader.line.row, reader.header.word("remark"), **about)
    started_on = reader.typed("started_on", _day_or_month, cells.read_day(remark.started_on) or "")
    if remark.start_words and not started_on and "started_on" not in reader.line.cells:
        about = {"name": name, "words": remark.start_words, "field": "started_on"}
        reader.findings.warn("start_undated", reader.line.row, reader.header.word("remark"), **about)
    sex, birth_month = reader.sex_and_birth(marks)
    leave = str(reader.typed("leave_reason", str, remark.leave_reason))
    roles = [*marks, *(text for _column, text in reader.line.cell_texts)]  # a leader is often named in a remark
    return DeputyRow(
        row=reader.line.row,
        name=name,
        level=level,
        sex=sex,
        birth_month=birth_month,
        **_plain_details(reader),
        phone=reader.phone(),
        group=reader.text("group"),
        group_role=reader.closed("group_role", cells.GROUP_ROLES, "")
        or next(filter(None, map(cells.role_in, roles)), ""),
        constituency=reader.text("constituency"),
        re_elected=reader.parsed("re_elected", _re_elected, remark.re_elected),
        reported=reader.typed("reported", cells.read_years, remark.reported),
        started_on=started_on,
        ended_on=ended_on,
        end_reason=remark.end_reason if ended_on else "",
        leave_reason=leave,
        leave_until=remark.leave_until if leave else "",
    )
