"""The columns of an office's list of earlier reports: a row for each report, or columns for each year. Pure."""

import re
from dataclasses import replace
from datetime import date
from typing import NamedTuple
from zlib import crc32

from evaluation.base.table_reader.cells import NOTHING, in_digits, squeezed
from evaluation.base.table_reader.days import in_year, may_lack_nought, read_first_date
from evaluation.base.table_reader.findings import Findings, SkippedRow
from evaluation.base.table_reader.headers import FIELDS, SEARCHED_LINES, plain_word
from evaluation.base.table_reader.layouts import POSTS, Column, Layout, read_number, read_text, read_yes
from evaluation.base.table_reader.namesakes import WHEREABOUTS
from evaluation.base.table_reader.records import ListReader, Record
from evaluation.base.table_reader.rows import PERSONAL_COLUMNS
from evaluation.base.table_reader.sheets import Cells
from evaluation.outcomes.appraisal.sheets.year_columns import YEAR_OF_HEADING, years_side_by_side

REPORTED, NOT_REPORTED, DONE, OPEN = "已述职", "未述职", "已完成", "未完成"
MOST_VOTERS = 100_000
PROGRESS = "（原表整改情况："  # follows an open problem, before the list's words on its state
_GRADE = r"(?:非常|基本|比较|较|很|不太?|未)?(?:满意|称职|合格|通过|好)|优秀?|良好?|一般|中|较?差"
_NO_REPORT = (
    r"[尚暂]?未(?:述职?|安排|参加|评议?|当选|任职)|不述职|[待拟]述职|(?:延期|暂缓)(?:述职)?|请假|缺席"
    r"|已?(?:离任|辞职|调离)"
)
_PROBLEM = r"^(?!.*(?:情况|数|是否)).*(?:问题|不足)$|^整改事项$"
_STATE = r"^(?:问题)?(?:整改|落实|完成)+(?:情况|状态|结果|进展)$|^是否.*(?:整改|完成|销号)"
_ONLY_OPEN = r"(?:尚?未|没有|正在|继续|持续)?(?:整改|完成|办结|销号|解决|落实|进行|办理|推进)*中?"
_OPINIONS = r"(?:选民|群众|评议|主要)*(?:提出?的?)?(?:意见[和及与、]?建议|意见|建议)"
_ABOUT_PERSON = {*PERSONAL_COLUMNS, "group", "group_role", "constituency", "level", "re_elected", "started_on"}


class Votes(NamedTuple):
    grade: str
    number: int

    def __str__(self) -> str:
        return f"{self.grade}{self.number}"


def _year(value: object) -> int | None:
    """Read 2025, 2025年度, a month or a day. 0 stands for a word such as 未述职."""
    text = in_digits(squeezed(value))
    if re.fullmatch(_NO_REPORT, squeezed(value)):
        return 0
    if year := re.fullmatch(r"(20\d\d)(?:年度?|[年./-](?:0?[1-9]|1[0-2])月?份?|年[上下]半年)?", text):
        return int(year[1])
    day = read_first_date(value)
    return day.year if day else None


def _count(value: object) -> int | None:
    count = read_number(value, "票人名张")
    return int(count) if count is not None and count == int(count) and 0 <= count < MOST_VOTERS else None


def _grade(value: object) -> str | None:
    """Read a grade or a score. A tick or a day says only that there was a report."""
    text = squeezed(value)
    is_ticked = read_yes("0" if text == "0分" else value, "(?:书面|口头)?述职|完成")
    if re.fullmatch(_GRADE, text):
        return text
    if is_ticked is False or re.fullmatch(_NO_REPORT, text):
        return NOT_REPORTED
    if is_ticked or _year(value) or read_first_date(in_year(value, 2024) or ""):
        return REPORTED
    if graded := re.fullmatch(rf"(?:已述职?|√)[,，(（:：]?({_GRADE})[)）]?", text):
        return graded[1]
    return text if re.fullmatch(r"[A-E][等级]?|\d{1,3}(?:\.\d\d?)?[分%]?", text) else None


def _state(value: object) -> str | None:
    text = squeezed(value).rstrip("。")
    if re.search(r"未|没有|正在|部分|继续|持续|[改行理进]中$", text) or read_yes(text) is False:
        return OPEN
    is_done = re.fullmatch(r"(?:已经?)?(?:全部)?(?:整改)?(?:完成|完毕|到位|办结|销号|解决|落实)(?:整改)?|已整改", text)
    return DONE if is_done or read_yes(text) else None


def _with_progress(problem: str, state: object) -> str:
    """Return an open problem with the list's words on its state, where they say more than that it is open."""
    text = squeezed(state).rstrip("。")
    if re.fullmatch(_ONLY_OPEN, text) or read_yes(text) is False:
        return problem
    return f"{problem.rstrip('。')}{PROGRESS}{read_text(state)}）"


def _vote_cells(reader: ListReader, record: Record) -> dict[str, str]:
    """Return the filled cells of the votes by their headings, as corrected in the preview.

    Words that were only rubbed out still stand in a row without votes: they may be all that tells of an absence.
    """
    line, cells, cleared = reader.line_of(record), {}, {}
    for word, written in line.cell_texts:
        if reader.fields.get(word) == "votes" and written not in NOTHING:
            reader.findings.placed[_votes_field(word)] = word
            cells[word] = squeezed(line.cells.setdefault(_votes_field(word), written))
            if not cells[word] and _count(written) is None:
                cleared[word] = written
    filled = {word: text for word, text in cells.items() if text and text not in NOTHING}
    return filled if filled or record.values["grade"] else cleared


def _votes_field(word: str) -> str:
    """Return the name under which a column of votes is corrected. Its place may differ from sheet to sheet."""
    return f"votes_{crc32(word.encode())}"


def field_of_grade(grade: str) -> str:
    """Return the field under which the stored votes for a grade complete a row."""
    return f"votes for {grade}"


def _grade_of_heading(word: str) -> str:
    return re.sub(r"[(（].*|得?票数?$|人数$", "", word)[:20]


def _votes(reader: ListReader, record: Record) -> tuple[Votes, ...]:
    """Read the votes. Words in a row without a figure or a grade, such as 缺席, are left to `_has_reported`."""
    votes, cells = [], _vote_cells(reader, record)
    is_counted = any(map(_count, cells.values()))
    for word, text in cells.items():
        if (count := _count(text)) is not None:
            votes.append(Votes(_grade_of_heading(word), count))
        elif is_counted or record.values["grade"] not in {"", NOT_REPORTED}:
            reader.findings.error("count_unreadable", record.row, word, value=text[:40], field=_votes_field(word))
    refuse_excess(reader.findings, record, sum(each.number for each in votes), reader.header.word("voters"))
    return tuple(votes)


def refuse_excess(findings: Findings, record: Record, cast: int, word: str) -> None:
    """Give the row an error if it has more votes than voters. `word` heads the column of the voters."""
    if isinstance(voters := record.values["voters"], int) and cast > voters:
        findings.error("votes_exceed", record.row, word, votes=cast, voters=voters, field="voters")


def _settle_day(reader: ListReader, record: Record) -> None:
    """Make a date of the day's cell, and take the year from it where no other cell has one."""
    values, cells, word = record.values, reader.line_of(record).cells, reader.header.word("day")
    cell, year = values["day"], values["year"]
    values["day"] = None
    if not year and "year" not in reader.header.fields and len(years := reader.header.years) == 1:
        (year,) = years
    if cell is None:
        if values["grade"] == REPORTED and (day := read_first_date(cells.get("grade"))) and day.year == year:
            values["day"] = day
    elif day := read_first_date(cell) or (read_first_date(in_year(cell, year) or "") if year else None):
        values["day"] = day
    elif _year(cell) is None and not (year and in_year(cell, year)):
        reader.findings.error("day_unreadable", record.row, word, value=squeezed(cell)[:40], field="day")
    elif "月" in (text := squeezed(cell)) or re.search(r"\d[./-]\d", text):
        reader.findings.warn("day_not_kept", 0, word, value=text[:40])
    if values["year"] is None and not squeezed(cells.get("year")):
        of_day = values["day"].year if isinstance(values["day"], date) else _year(cell)
        values["year"] = year if of_day is None else of_day


def _rearrange(cells: Cells) -> Cells:
    cells = years_side_by_side(cells, no_year=NOT_REPORTED)
    return [*map(_with_problem_column, cells[:SEARCHED_LINES]), *cells[SEARCHED_LINES:]]


def _with_problem_column(line: list[object]) -> list[object]:
    """Opinions are the problems where a heading has their state, and no other column for them."""
    words = [plain_word(cell) for cell in line]
    if not any(re.search(_STATE, word) for word in words) or any(re.search(_PROBLEM, word) for word in words):
        return line
    return [
        f"{word}中的问题" if re.fullmatch(_OPINIONS, word) else cell for word, cell in zip(words, line, strict=True)
    ]


def _note_constituency(reader: ListReader, record: Record) -> None:
    """Keep it for a deputy who is not on the roster."""
    for word, text in reader.line_of(record).cell_texts:
        if re.fullmatch(WHEREABOUTS, word) and "选区" in word and text not in NOTHING:
            record.values["constituency"] = text[:60]


def _is_unread(reader: ListReader, record: Record, word: str, text: str) -> bool:
    """Return whether a cell holds words that nothing has read. Figures above nought and a roster's details are none."""
    if text in NOTHING or read_number(text, "%分人"):
        return False
    match reader.fields.get(word) or "":
        case "name":  # its mark in brackets
            return record.values["name"] not in reader.layout.printed
        case "day":
            cell = reader.line_of(record).cells.get("day")
            is_day = record.values["day"] or may_lack_nought(cell) or _year(in_year(cell, 2024) or cell)
            return bool(cell) and not is_day
        case "problem" | "state":
            return bool(re.fullmatch(_NO_REPORT, text)) or NOT_REPORTED in text
        case "":
            return not (FIELDS.get(plain_word(word)) in _ABOUT_PERSON or re.search(f"{POSTS}|{WHEREABOUTS}", word))
    return False


def _unread_texts(reader: ListReader, record: Record) -> dict[str, str]:
    """Return a row's unread texts by their headings. One that stands above the row counts, unless it names a group."""
    line = reader.line_of(record)
    texts = {word: text for word, text in _vote_cells(reader, record).items() if _count(text) is None}
    texts |= {word: text for word, text in line.cell_texts if _is_unread(reader, record, word, text)}
    if above := [heading for heading in line.sections if heading not in line.cells.values()]:
        texts["是否述职"] = above[-1]
    return texts


def _has_reported(reader: ListReader, record: Record) -> bool | None:
    """Return whether a row without a result stands for a report. None: the office is asked.

    It is asked beside any unread text, and where the row gives nothing but a name.
    """
    cells, remarks = reader.line_of(record).cells, _unread_texts(reader, record)
    if any(squeezed(cells.get(key)) for key in ("grade", "reported")):
        return True
    if not remarks and any(squeezed(cells.get(key)) for key in ("year", "day", "voters", "problem")):
        return True
    text = "；".join(dict.fromkeys(remarks.values()))
    if answer := _grade(reader.answer("reported", text) or ""):
        return answer != NOT_REPORTED
    if word := next((word for word in remarks if reader.fields.get(word) == "votes"), ""):  # a figure may be typed
        asked = {"question": f"value:reported:{text[:60]}", "choices": f"{REPORTED}\n{NOT_REPORTED}"}
        reader.findings.error("value_unknown", record.row, word, value=text[:60], field=_votes_field(word), **asked)
    else:
        reader.ask(record.row, "reported", "、".join(remarks) or "是否述职", text)
    return None


def _settle_problem(reader: ListReader, record: Record) -> None:
    """Give an open problem the list's words on its state. Words that stand in for a problem are not the row's own."""
    values, state = record.values, reader.line_of(record).cells.get("state")
    if not values["problem"]:
        reader.findings.assumed.add((record.row, "problem"))
    elif not squeezed(state):
        reader.findings.warn("problem_stays_open", record.row, reader.header.word("problem"))
    if values["state"] == OPEN:
        values["problem"] = _with_progress(str(values["problem"] or "表中未写明具体问题"), state)


def _complete(reader: ListReader) -> None:
    """Read what depends on several cells, and leave out the rows of those who did not report."""
    reports = []
    grades = frozenset(field_of_grade(_grade_of_heading(word)) for word, key in reader.fields.items() if key == "votes")
    for record in reader.records:
        values, cells = record.values, reader.line_of(record).cells
        _settle_day(reader, record)
        values["votes"] = counted = _votes(reader, record)
        _note_constituency(reader, record)
        has_year = any(squeezed(cells.get(key)) for key in ("year", "day")) or values["year"]
        is_rated = any(votes.number for votes in counted) or values["grade"] not in {"", NOT_REPORTED}
        has_result = is_rated or values["problem"]
        is_denied = NOT_REPORTED in {values["grade"], values["reported"]}
        has_no_report = is_denied or 0 in {values["year"], _year(cells.get("day"))}
        if has_year and not (is_rated or has_no_report):
            if (has_reported := _has_reported(reader, record)) is None:
                continue
            has_no_report = not has_reported
        if has_no_report and has_result:
            reader.findings.error("report_denied", record.row, reader.header.word("name"))
        elif has_no_report or (not has_year and not has_result and reader.header.fields & {"year", "day"}):
            reader.findings.skipped.append(SkippedRow(record.row, "no_report", str(values["name"] or "")))
            continue
        elif not has_year:
            reader.findings.error("value_missing", record.row, reader.header.word("year") or "年度", field="year")
        _settle_problem(reader, record)
        if values["grade"] == REPORTED:
            values["grade"] = ""
        values["occasion"] = values["day"] or ""  # the rows without a day are one report
        reports.append(replace(record, columns=grades))
    reader.records = reports


REPORTS = Layout(
    "reported",
    (
        Column("name", ("姓名", "代表姓名", "代表", "述职代表", "述职人"), like=r"代表姓名$|^被评议"),
        Column(
            "year",
            ("年度", "年份", YEAR_OF_HEADING),
            like=r"^已?(?:述职|评议|所属)*年[度份]$",
            read=_year,
            wrong="year_unreadable",
        ),
        Column(
            "day",
            ("述职日期", "日期", "时间"),
            like=r"^(?:述职|评议|测评|会议)+(?:日期|时间)$",
            read=lambda cell: cell,
            wrong="day_unreadable",
        ),
        Column(
            "voters",
            ("参评人数",),
            like=r"^(?:参[评会加]|到会|实到|投票|测评|选民|评议)+(?:代表)?人?数$|^发出票数?$",
            read=_count,
            wrong="count_unreadable",
        ),
        Column("votes", ("各等次票数",), like=rf"^(?:{_GRADE}|弃权|无效)(?:得?票数?|人数)?(?:[(（].*)?$", shared=True),
        Column(
            "grade",
            ("评议结果", "等次", "结果", "得分"),
            like=r"^(?:述职|评议|测评|评定|评价|综合|满意度)+(?:结果|等次|等级|情况|结论)?$",
            read=_grade,
            empty="",
            longest=20,
            suspect=lambda text: re.fullmatch(_GRADE, str(text)),
            choices=("满意", "基本满意", "不满意", "优秀", "称职", "基本称职", "不称职", REPORTED, NOT_REPORTED),
        ),
        Column(
            "reported",
            ("是否述职",),
            like=r"^是否已?述职$",
            read=_grade,
            choices=(REPORTED, NOT_REPORTED),
        ),
        Column(
            "problem",
            ("存在问题", "问题"),
            like=_PROBLEM,
            read=read_text,
            empty="",
            longest=2000,
        ),
        Column(
            "state",
            ("整改情况",),
            read=_state,
            choices=(DONE, OPEN),
            like=_STATE,
        ),
    ),
    one_of=("year", "day", "grade", "votes"),
    unique=("name", "year", "occasion"),
    passed_over=f"{POSTS}|{WHEREABOUTS}|率$",
    rearrange=_rearrange,
    complete=_complete,
)
