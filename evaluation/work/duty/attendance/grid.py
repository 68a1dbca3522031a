"""A year's attendance on one sheet: deputies down the side, a column for each event. Pure."""

import re
from dataclasses import dataclass
from datetime import date
from functools import partial
from itertools import zip_longest

from evaluation.base.table_reader.cells import NOTHING, is_formula, squeezed, text_of
from evaluation.base.table_reader.days import in_year, may_lack_nought, read_date, year_in
from evaluation.base.table_reader.headers import FIELDS, SEARCHED_LINES, plain_word, word_of
from evaluation.base.table_reader.layouts import POSTS, Column, Layout, read_number, read_yes
from evaluation.base.table_reader.namesakes import WHEREABOUTS
from evaluation.base.table_reader.records import ListReader, Record
from evaluation.base.table_reader.rows import FURTHER_CELL, Line
from evaluation.base.table_reader.sheets import Cells
from evaluation.work.duty.attendance.sheet import ATTENDANCE, CHOICES
from evaluation.work.duty.attendance.text import ABSENT, PARTLY, PRESENT, Mark
from evaluation.work.duty.attendance.words import LEAVE, Entry, entry_in, legend_in
from evaluation.work.duty.kinds import ACTIVITY_WORDS, DutyKind

NOT_INVITED = "未邀请"
NAME = ATTENDANCE.columns[0]
WORDS = dict(zip((PRESENT, PARTLY, LEAVE, ABSENT), CHOICES, strict=True))
KINDS = ACTIVITY_WORDS
_SUMS = r"[次天]数|率$|^(?:应[到出参].*|请假|缺[席勤]|迟到|早退|备注|说明|签[名字]|[积得总]分|排名)$"
_NUMERAL = r"[\d一二三四五六七八九十]{1,3}"
_DAY = re.compile(
    rf"(?<![\d.])(?:(?P<year>20\d\d)[年./-])?(?P<month>{_NUMERAL})(?:月|(?<=\d)[./-](?=\d))(?P<day>{_NUMERAL})"
    rf"(?![\d?]|\d*[次月期届])[日号]?(?:[-—–~至到]+(?:(?P<last_month>{_NUMERAL})[月./])?(?P<last>{_NUMERAL})[日号]?)?"
)
_UNCLEAR_DAY = re.compile(r"\d+\.\d\?")  # as `_heading_text` writes it
_UNINVITED = re.compile(r"[未不](?:邀请|受邀|通知|安排|涉及|适用|需参加)")


@dataclass(frozen=True, slots=True)
class Event:
    """A column. `row` is the place under which its heading is corrected in the preview."""

    heading: str
    row: int
    title: str
    first: date | None
    last: date | None

    @property
    def kind(self) -> DutyKind | None:
        return next((kind for kind, words in KINDS.items() if re.search(words, self.title)), None)


@dataclass(frozen=True, slots=True)
class GridCell:
    """`entry` is None for somebody who was not invited."""

    event: Event
    entry: Entry | None
    is_blank: bool = False

    def __str__(self) -> str:
        return f"{self.event.title}：{WORDS[self.entry.presence] if self.entry else NOT_INVITED}"

    @property
    def mark(self) -> Mark | None:
        if self.entry is None:
            return None
        excused = {LEAVE: True, ABSENT: False if self.entry.unexcused else None}.get(self.entry.presence)
        return Mark(ABSENT if excused else self.entry.presence, excused=excused, spoke=self.entry.spoke)


def grid_layout(year: int) -> Layout:
    """A day without a year is of the year in the title, or else of `year`."""
    return Layout(
        "attendance-grid",
        (
            NAME,
            Column("marks", ("各次活动",), shared=True),
            Column(
                "came",
                ("出席次数", "合计", "总计"),
                read=partial(read_number, units="次"),
                like=r"^(?:实际?|累计|共)?(?:出席|参加|出勤|到会|到)(?:次数|合计)$|^实到$",
            ),
        ),
        unique=("name",),
        passed_over=f"{POSTS}|{WHEREABOUTS}|{_SUMS}",
        rearrange=_with_one_header_line,
        complete=partial(_complete, year=year, events={}),
    )


def _is_name_word(cell: object) -> bool:
    return word_of(cell) in NAME.words or bool(re.search(NAME.like, word_of(cell)))


def _entry(text: str) -> Entry | None:
    if entry := entry_in(text):
        return entry if entry.presence else Entry(PRESENT, spoke=True) if entry.spoke else None
    return None if text in NOTHING or (yes := read_yes(text)) is None else Entry(PRESENT if yes else ABSENT)


def _heading_text(cell: object) -> str:
    """Return a cell of the header as text. The number 1.2 may have been 1.20, so a question mark makes it no day."""
    return text_of(cell) + "?" * may_lack_nought(cell)


def _with_one_header_line(cells: Cells) -> Cells:
    """An event's name and its day often stand in two lines. Days lose their brackets, so that headings differ."""
    header = next((at for at, line in enumerate(cells[:SEARCHED_LINES]) if any(map(_is_name_word, line))), None)
    if header is None:
        return cells
    name_at = next(at for at, cell in enumerate(cells[header]) if _is_name_word(cell))

    def is_header(line: list[object]) -> bool:
        beside = squeezed(line[name_at]) if name_at < len(line) else ""
        others = {squeezed(cell) for cell in line[name_at + 1 :]} - {""}
        is_label = not beside or _is_name_word(beside) or re.search("日期|时间|活动", beside)
        return bool(is_label and others - {beside} and not any(_entry(text) for text in others if len(text) == 1))

    first = last = header
    if header and is_header(cells[header - 1]) and sum(bool(_DAY.match(squeezed(c))) for c in cells[header - 1]) > 1:
        first -= 1
    while last + 1 < len(cells) and last - header < len(("name", "day")) and is_header(cells[last + 1]):
        last += 1
    joined: list[object] = []
    for at, column in enumerate(zip_longest(*cells[first : last + 1])):
        texts = list(dict.fromkeys(filter(None, map(_heading_text, column))))
        own = [text for text in texts if not re.fullmatch(r".*(?:情况|名称|内容)|会议|活动", text)] or texts
        heading = text_of(cells[header][at]) if at == name_at else " ".join(own)
        joined.append(re.sub(r"[()（）]", " ", heading).strip() if _DAY.search(heading) else heading)
    return [*cells[:first], *([] for _line in range(first, last)), joined, *cells[last + 1 :]]


def _event(reader: ListReader, place: int, year: int) -> Event:
    heading = " ".join(reader.header.texts[place].split()) or reader.header.word_at(place)
    row = reader.header.row + (place + 1) * FURTHER_CELL
    typed = reader.answers.get(f"cell:{row}:day", "")
    reader.findings.lines[row] = Line(row, {"day": typed})
    undated_heading = _UNCLEAR_DAY.sub(" ", _DAY.sub(" ", heading))
    title, first, last = " ".join(undated_heading.split()).strip("-—:：、") or heading, None, None
    if written := _DAY.search(squeezed(typed) or heading):
        undated = _DAY.sub(" ", f"{reader.header.title} {reader.header.titles[0]}")  # 制表日期 may be of the next year
        its_year = written["year"] or year_in(re.sub(r"20\d\d年\d+月(?![-—至到])", " ", undated)) or year
        first = read_date(in_year(f"{written['month']}月{written['day']}日", its_year) or "")
        until = f"{written['last_month'] or written['month']}月{written['last'] or written['day']}日"
        last = read_date(in_year(until, its_year) or "")
    return Event(heading, row, title[:120], *((first, last) if first and last and first <= last else (None, None)))


def _complete(reader: ListReader, *, year: int, events: dict[tuple[str, int], Event]) -> None:
    """A column with marks, or headed by a day or a kind, is an event. Sheets share the events that they head alike."""
    columns: dict[int, Event] = {}
    legend = legend_in(" ".join([*reader.body.above, *reader.body.notes]))
    headings = ["".join(text.split()) for text in reader.header.texts]
    for place, word in enumerate(reader.header.words):
        is_free = word in reader.unknown and plain_word(word) not in FIELDS
        if is_free or reader.fields.get(word) == "marks":
            key = headings[place], headings[:place].count(headings[place])
            event = events.setdefault(key, _event(reader, place, year))
            has_marks = not is_free or any(text in legend or _entry(text) for text in reader.unknown[word])
            if event.first or event.kind or has_marks:
                columns[place] = event
    for place in columns:
        reader.unknown.pop(reader.header.words[place], None)
        reader.fields[reader.header.words[place]] = "marks"
    if not columns:
        sheet, usual = reader.header.titles[0], "姓名、3月5日人代会、5月12日视察"
        reader.findings.error("columns_lacking", reader.header.row, columns="各次活动", usual=usual, sheet=sheet)
    for record in reader.records:
        cells = (_cell(reader, record, place, event, legend) for place, event in columns.items())
        record.values["marks"] = tuple(filter(None, cells))


def _cell(reader: ListReader, record: Record, place: int, event: Event, legend: dict[str, Entry]) -> GridCell | None:
    """None for a cell that is not understood. What a blank or a dash means is asked once."""
    text = squeezed(reader.cell_at(record.row, place))
    if is_formula(text):
        reader.findings.error("formula_unsaved", record.row, event.heading, value=text[:40])
        return None
    for said in (text, reader.answer("presence", text) or ""):
        if _UNINVITED.fullmatch(said):
            return GridCell(event, None)
        if entry := legend.get(said) or _entry(said):
            return GridCell(event, entry, is_blank=not text)
    question, choices = f"value:presence:{text[:60]}", "\n".join((NOT_INVITED, *CHOICES))
    if text:
        reader.findings.error(
            "value_unknown", record.row, event.heading, value=text[:60], question=question, choices=choices
        )
    elif not any(finding.facts.get("question") == question for finding in reader.findings.all):
        reader.findings.error("blanks_unclear", 0, question=question, choices=choices)
    return None
