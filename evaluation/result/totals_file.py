"""Reads tables of totals: a row for each name, and a column for each grade, best first.

The grades are whatever the header says, so each list of a file gets a layout of its own.
"""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from itertools import zip_longest

from django.utils.translation import gettext as _

from evaluation.roster.parsing.cells import squeezed, text_of
from evaluation.roster.parsing.findings import Findings
from evaluation.roster.parsing.headers import plain_word
from evaluation.roster.parsing.layouts import NUMBERING, Column, Layout, read_number
from evaluation.roster.parsing.lists import Lists, SheetList
from evaluation.roster.parsing.names import looks_like_name, person_in
from evaluation.roster.parsing.records import ListReader, Reading, Record, drop_repeats
from evaluation.roster.parsing.rows import SHEET
from evaluation.roster.parsing.sheets import Cells, Sheet

_VOTES = r"(?:得?票数?|人数)"
_GRADE = re.compile(
    rf"(?:非常|很|比?较|基本|不太?)?(?:满意|称职|合格|赞成|同意|好|差){_VOTES}?|(?:优秀?|良好?|中|一般|反对){_VOTES}?"
)
_NO_GRADE = re.compile(
    r"[率%‰]|比例|比重|占比|百分|等次|等级|结果|结论|评价|意见|备注|说明|名次|排名|排序|[得总均]分|分数|签[名字]"
    r"|单位|部门|职务|小组|组别|代表团|选区|性别|年龄|出生|电话|手机|日期|时间|年度|类别|[编证]号|应到|实到|有效"
)
_ABOUT_BALLOTS = re.compile(r"总?[监计唱]票[人员].*|(?:应到|实到|发出|收回).*")
_STATED = re.compile(r"(发出|收回)(?:[选测评表决]*票)?数?[:共]?(\d+)")
_SHARE = re.compile(r"(?<=\d)(?:票|[\s/(（])[\s/(（,，占]{0,4}[\d.]{1,9}[%％][)）]?\s*$")
_VOID = re.compile(r"(?:无效票?|废票)数?[:共]?(\d+)")


def read_count(value: object) -> int | None:
    """12, 12票 or 12（40%）. Never a fraction, or less than nought."""
    number = read_number(_SHARE.sub("", value) if isinstance(value, str) else value, "票张人")
    return int(number) if number is not None and number >= 0 and number == int(number) else None


def _read_subject(value: object) -> str:
    """A person as the roster would have them; a department or a project as it is written."""
    text = text_of(value)
    person = person_in(text) if looks_like_name(text) else None
    return person[0] if person else text


def _count(field: str, words: tuple[str, ...], like: str = "") -> Column:
    return Column(field, words, like=like, read=read_count, wrong="count_unreadable")


SUBJECT = Column(
    "name",
    ("姓名", "代表姓名", "名称", "对象"),
    like=r"^(?:(?:述职|被?(?:测评|评议|评))(?:对象|人员?|代表|单位|部门|项目)?|(?:人大)?代表|项目|单位|部门)(?:姓名|名称)?$",
    read=_read_subject,
)
BESIDE_GRADES = (
    _count("abstained", ("弃权",), rf"^(?:弃权|空白|未填){_VOTES}?数?$"),
    _count("invalid", ("无效",), rf"^(?:无效|作?废){_VOTES}?数?$"),
    _count("issued", ("发出",), r"^发出"),
    _count("returned", ("收回",), r"^收回"),
    _count("total", ("合计",), rf"^(?:[合总小共]计{_VOTES}?|总票数|票数合计)$"),
)


@dataclass(frozen=True, slots=True)
class TotalsList:
    """One list of a file. A record has a value for each of the `grades`, and for the fields of `BESIDE_GRADES`.

    An empty cell is None. `issued`, `returned` and `void` are the ballots that the lines above the header state.
    """

    row: int
    grades: tuple[str, ...]
    records: list[Record]
    words: dict[str, str]  # field → its heading, for the columns that the list has
    issued: int | None
    returned: int | None
    void: int


def read_totals(sheets: Sequence[Sheet], findings: Findings, *, fewest_grades: int = 2) -> list[TotalsList]:
    """The lists that could be read. What is wrong with them, or with others, goes to `findings`."""
    sheets = [replace(sheet, cells=_plain(sheet.cells)) for sheet in sheets]
    known = Layout("totals", (SUBJECT, *BESIDE_GRADES))
    words = {plain_word(cell) for sheet in sheets for line in sheet.cells for cell in line if isinstance(cell, str)}
    names = known.names({}) | {word: word for word in words if _GRADE.fullmatch(word)}
    lists = Lists(sheets, names, known.like, answers={})
    taken = [each for each in lists.offered if len(_grade_columns(each)) >= fewest_grades]
    lists.account(taken, findings)
    if not taken:
        reason = _("No table of totals was found. It needs a column 姓名 and a column for each grade, best first.")
        findings.error("refused", lists.offered[0].header.row if lists.offered else 0, reason=reason)
    read = [_read_list(each, findings) for each in taken]
    if read and not any(each.records for each in read):
        findings.error("no_rows", 0)
    return read


def _plain(cells: Cells) -> Cells:
    """With one word above each column, and the tellers' lines below as notes. Rows keep their numbers."""
    lines: Cells = []
    is_below = False
    for line in cells:
        texts = [squeezed(cell) for cell in line]
        if is_below and _ABOUT_BALLOTS.fullmatch(next(filter(None, texts), "")) and not _has_grades(texts):
            lines.append([f"注：{' '.join(filter(None, texts))}"])
        elif lines and sum(re.fullmatch(_VOTES, text) is not None for text in texts) > 1:  # 满意 above 票数 and 比例
            pairs = zip_longest(texts, lines[-1], fillvalue="")
            lines[-1:] = [[], [upper if re.fullmatch(f"{_VOTES}?", str(lower)) else lower for lower, upper in pairs]]
        else:
            is_header = _has_grades(texts)
            lines.append(
                ["比例" if is_header and "%" in text else cell for cell, text in zip(line, texts, strict=True)]
            )
        is_below = is_below or _has_grades(texts)
    return lines


def _has_grades(texts: list[str]) -> bool:
    return sum(_GRADE.fullmatch(plain_word(text)) is not None for text in texts) > 1


def _grade_columns(listed: SheetList) -> dict[int, str]:
    """Place → grade: every column after the names that is not known as something else."""
    header = listed.header
    others = {"name", "number", *(column.field for column in BESIDE_GRADES)}
    return {
        place: re.sub(rf"(?<=.){_VOTES}$", "", word)
        for place, word in enumerate(header.words)
        if _GRADE.fullmatch(word)
        or (
            place > header.column_of("name")
            and word not in {"", *NUMBERING}
            and header.columns.get(place, ("", ""))[0] not in others
            and not _NO_GRADE.search(word)
            and not any(re.search(column.like, word) for column in BESIDE_GRADES)
            and any(read_count(line[place]) is not None for line in listed.cells[header.line + 1 :] if line[place:])
        )
    }


def _read_list(listed: SheetList, findings: Findings) -> TotalsList:
    header, grades = listed.header, _grade_columns(listed)
    columns = header.columns | {place: (grade, header.words[place]) for place, grade in grades.items()}
    counted = [_count(grade, (header.words[place],)) for place, grade in grades.items()]
    layout = Layout(
        "totals", (SUBJECT, *counted, *BESIDE_GRADES), people=False, unique=("name",), passed_over=_NO_GRADE.pattern
    )
    reader = ListReader(replace(listed, header=replace(header, columns=columns)), layout, {}, findings)
    reading = Reading(layout, reader.read(), findings)
    drop_repeats(reading)
    stated, void = {word: int(number) for word, number in _STATED.findall(header.title)}, _VOID.findall(header.title)
    read = TotalsList(
        header.row, tuple(grades.values()), reading.records, dict(columns.values()),
        stated.get("发出"), stated.get("收回"), int(void[-1]) if void else 0,
    )  # fmt: skip
    _check_order(read, findings)
    _check_sums(listed, read, grades, findings)
    return read


def _check_order(read: TotalsList, findings: Findings) -> None:
    for place, grade in enumerate(read.grades):
        later, bare = read.grades[place + 1 :], grade.removeprefix("基本")
        better = {bare, grade[1:], f"基本{grade[1:]}"} if grade.startswith(("不", "基本")) else {grade}
        if better & set(later):
            reason = _("Each grade must have one column, and the best grade must come first.")
            findings.error("refused", read.row, read.words[grade], reason=reason)
            return


def _check_sums(listed: SheetList, read: TotalsList, grades: dict[int, str], findings: Findings) -> None:
    """A last row 合计 is a check on the rows above it."""
    number, line = next(((number, line) for number, line in reversed(list(enumerate(listed.cells, 1))) if line))
    row = read.row - read.row % SHEET + number
    if any(each.row == row and each.why == "total" and re.search("[合总]计", each.text) for each in findings.skipped):
        for place, grade in grades.items():
            stated = read_count(line[place]) if place < len(line) else None
            added = sum(read_count(record.values[grade]) or 0 for record in read.records)
            if stated not in {None, added}:
                reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
                findings.warn("refused", row, read.words[grade], reason=reason % {"added": added, "stated": stated})
