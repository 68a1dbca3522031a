"""Reduces the export of 问卷星 or 腾讯问卷 to the day and the answers, before anything of it is stored. Pure."""

import re
from collections.abc import Iterator, Sequence

from documents import tables
from evaluation.base.table_reader.cells import DITTO, squeezed, text_of
from evaluation.base.table_reader.days import read_date
from evaluation.base.table_reader.headers import SEARCHED_LINES, plain_word, word_of
from evaluation.base.table_reader.layouts import NO, YES, read_text
from evaluation.base.table_reader.names import BETWEEN_CHOICES
from evaluation.base.table_reader.sheets import Cells, Sheet
from evaluation.cycle.opinion.survey.columns import DAY_WORDS, SURVEY, WHAT, WHOM

_ONLY_IN_EXPORTS = re.compile(r"提交答卷时间|(?:开始|结束)答题时间|答题时长|来自IP|.*您要对哪.*提意见.*")
# Whatever else a tool records about a voter has no question's number, and is dropped for that reason.
_RECORDED_BY_TOOL = re.compile(r"(?i)时间|时长|来源|IP|地理|位置|省份|城市|用户|open_?id|浏览器|系统|设备|^UA$|referr")
_PERSONAL = re.compile(r"(?i)昵称|姓名|称呼|电话|手机|联系方式|微信|QQ|邮箱|身份证|定位|地理位置")
_NUMBER = re.compile(r"(?:第|Q)?(\d+)\s*(?:[、.．题_]|(?=[(（]))")
_UNANSWERED = frozenset({"(空)", "(跳过)", "-2", "-3", *DITTO})  # the numbers stand for the words in a coded export
_LETTER = r"[A-Z]{1,2}[.．]"  # 腾讯问卷 writes one before each choice


def answers_in(sheets: Sequence[Sheet]) -> list[Sheet]:
    """Return the sheets that a survey tool exported, with only the day and the answers. Any other file gives none."""
    return [
        Sheet(sheet.name, _answers_on(sheet.cells, line))
        for sheet in sheets
        if sheet.visible and (line := _header_line(sheet.cells)) is not None
    ]


def as_file(sheets: Sequence[Sheet]) -> bytes:
    """Return the result of `answers_in` as an Excel file, in which each row has its former number."""
    texts = ((sheet.name, [[str(cell) for cell in line] for line in sheet.cells]) for sheet in sheets)
    return tables.to_xlsx(tables.Sheet(name or "答卷", lines[0], lines[1:]) for name, lines in texts)


def _header_line(cells: Cells) -> int | None:
    for line, values in enumerate(cells[:SEARCHED_LINES]):
        if any(_ONLY_IN_EXPORTS.fullmatch(squeezed(value)) for value in values) and sum(map(bool, values)) > 1:
            return line
    return None


def _answers_on(cells: Cells, header_line: int) -> Cells:
    headings = [text_of(value) for value in cells[header_line]]
    rows = [[*values, *[""] * (len(headings) - len(values))] for values in cells[header_line + 1 :]]
    words = [word_of(heading) for heading in headings]
    day = next((words.index(word) for word in DAY_WORDS if word in words), None)
    whom = _places_of_whom(headings)
    is_numbered = any(map(_NUMBER.match, headings))
    columns: list[list[object]] = []
    for place, heading in enumerate(headings):
        if place == day:
            columns.append([heading, *(_day(row[place]) for row in rows)])
        elif place in whom[:1]:
            question = heading if len(whom) == 1 else _question_and_choice(heading)[0]
            columns.append([question, *(_chosen({headings[at]: row[at] for at in whom}) for row in rows)])
        elif place not in whom and _is_kept(heading, among_numbered=is_numbered):
            columns.append([heading, *(_answer(row[place]) for row in rows)])
    if not whom:  # each answer is about nobody, unless the clerk points to another column
        columns.append([SURVEY.columns[0].words[0], *[""] * len(rows)])
    above: Cells = [[""] * len(columns) for _line in range(header_line)]
    return above + [list(line) for line in zip(*columns, strict=True)]


def _places_of_whom(headings: Sequence[str]) -> list[int]:
    """Return the columns of the question whom an answer is about. An export may have one for each choice."""
    for place, heading in enumerate(headings):
        if re.search(WHOM, word_of(heading)) or word_of(heading) in SURVEY.columns[0].words:
            number = _number_of(heading)
            return [at for at, other in enumerate(headings) if at == place or (number and _number_of(other) == number)]
    return []


def _number_of(heading: str) -> str:
    number = _NUMBER.match(heading)
    return number[1] if number else ""


def _is_kept(heading: str, *, among_numbered: bool) -> bool:
    """Return whether the column holds the serial, a column that the office added, or answers that name no voter."""
    word = word_of(heading)
    if word == "编号" or (plain_word(word) in SURVEY.names({}) and word not in DAY_WORDS):
        return True
    is_question = _NUMBER.match(heading) if among_numbered else word and not _RECORDED_BY_TOOL.search(word)
    return bool(is_question and (re.search(WHAT, word) or not _PERSONAL.search(word)))


def _day(cell: object) -> str:
    """Return the day without its time. One that is not understood stays as it is written, and is asked about."""
    day = read_date(cell)
    return day.isoformat() if day else re.sub(r"[\sT]*\d{1,2}:\d\d.*", "", text_of(cell))


def _answer(cell: object) -> str:
    return "" if squeezed(cell) in _UNANSWERED else read_text(cell)


def _chosen(cells: dict[str, object]) -> str:
    """Return the choices of one voter as one cell. `cells` are those of the question, by their headings."""
    return BETWEEN_CHOICES.join(filter(None, _choices(cells)))


def _choices(cells: dict[str, object]) -> Iterator[str]:
    for heading, cell in cells.items():
        written = _answer(cell)
        if len(cells) > 1 and written in YES | NO:
            written = _question_and_choice(heading)[1] if written in YES else ""
        for choice in re.split(rf"{BETWEEN_CHOICES}|[,，;；、\s]+(?={_LETTER})", written):
            yield re.sub(rf"^{_LETTER}", "", choice.strip())


def _question_and_choice(heading: str) -> tuple[str, str]:
    """Split the heading of one choice's column, such as “1、哪位代表？(柳承安)” or “1.哪位代表？:柳承安”."""
    parts = re.fullmatch(r"(.*?[?？]|.*?(?=[:：—(（]))(?:\s*[\[【]多选题[\]】])?[\s:：—_-]*(.*)", heading)
    question, choice = parts.groups() if parts else (heading, heading)
    return question, re.sub(r"^[(（](.*)[)）]$", r"\1", choice)
