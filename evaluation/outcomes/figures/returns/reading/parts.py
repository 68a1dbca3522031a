"""Divides a sheet into its tables, and reads the lines around them: titles, headings and labels such as 填报单位."""

import re
import unicodedata
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from itertools import takewhile

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import HAN, NONE_WORDS, NOTHING, squeezed, text_of
from evaluation.base.table_reader.days import in_year, read_date, year_in
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.headers import plain_word
from evaluation.base.table_reader.layouts import Column, Layout
from evaluation.base.table_reader.lines import NOTE_WORDS
from evaluation.base.table_reader.names import has_form_of_name, is_bare_number, looks_like_name, names_in
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import Cells
from evaluation.cycle.result.sheets.grade_order import GRADE
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.reading.offices import Offices

_FIGURES = (*columns.OFFICE_FIGURES, *columns.LEVEL_FIGURES, *columns.OF_ONE_LEVEL, columns.UNNAMED)
_TITLE = re.compile(r"(?<!代)表|名单|情况|结果|述职|评议|测评")
_CAPTION = re.compile(r"(?:统计|汇总|情况|一览)表|^[一二三四]、.*(?:述职|评议|测评)")
_FIGURE_IN_TEXT = re.compile(rf"[{HAN}]:?\d+[场人名条件个项票户]")
_NUMBERED = re.compile(r"[一二三四五六七八九十]+、")
_PAPERWORK = re.compile(r"电话|手机|联系|日期|时间|期限|附[件表]|编号")
_OFFICE_LABEL = re.compile(rf"{columns.OFFICE.like}|^(?:填表)?单位(?:名称)?$")
_DAY = re.compile(r"(?<!\d)(?:20\d\d[年./-]\d\d?[月./-]|\d\d?月)\d\d?(?!\d)[日号]?")
_LAST_LATE_MONTH = 3  # default: a return that is dated up to March was filled in after its year
_BEFORE_LABEL = re.compile(
    r"(?=(?:(?:填[报表]|报送)(?:单位|日期|时间|期限|人)|联系(?:人|电话)|负责人|审核人)(?:\([^()]*\))?:)|[,;。]"
)


@dataclass(slots=True)
class Part:
    """A stretch of a file under one title or heading. `labels`: field → (row, text) of figures outside tables."""

    row: int  # where its office is stated, else where it begins
    office: str = ""
    titled: str = ""  # the office in the title, where a label names another
    year: str = ""
    year_row: int = 0
    sheet: str = ""
    format: int = 0
    missing: tuple[str, ...] = ()
    filled_on: date | None = None
    labels: dict[str, tuple[int, str]] = field(default_factory=dict)
    has_rows: bool = False


@dataclass(slots=True)
class Block:
    """One table. `cells` keep the numbers of their lines; `parts` gives each line's part by that number."""

    layout: Layout
    cells: Cells
    parts: dict[int, Part]


def row_in_words(row: int, findings: Findings) -> str:
    """With its sheet, if that has a name."""
    facts = {"sheet": findings.sheet_names.get(row - row % SHEET), "row": row % SHEET}
    return (_("sheet “%(sheet)s”, row %(row)s") if facts["sheet"] else _("row %(row)s")) % facts


def _column_for(word: str, among: Sequence[Column]) -> Column | None:
    """The column that this plain word heads."""
    return next((each for each in among if word in each.words or (each.like and re.search(each.like, word))), None)


def _layout_of(line: Sequence[object], chosen: Mapping[str, str]) -> Layout | None:
    """Return the layout of the table whose header this line is, if it is one. `chosen`: word of a column → field."""
    if any(columns.read_figure(cell) is not None for cell in line if cell != ""):
        return None
    words = {word for cell in line if (word := plain_word(cell))} - {*columns.DELIVERY.choices}
    if len(words) <= 1 or any(re.search(":.", squeezed(cell)) for cell in line[:1]):
        return None
    if "name" in map(chosen.get, words):
        return columns.NAMED_LIST
    chosen_figures = sum(chosen.get(word) in {column.field for column in _FIGURES} for word in words)
    words -= chosen.keys()
    grades = sum(bool(GRADE.fullmatch(word)) for word in words)
    known = [column for word in words if (column := _column_for(word, columns.NAMED_LIST.columns))]
    if words & {*columns.NAME.words} or (columns.NAME in known and len(known) + grades > 2):  # noqa: PLR2004 - 代表 may be a post
        return columns.NAMED_LIST
    figures = sum(_column_for(word, _FIGURES) is not None for word in words)
    has_office = any(_OFFICE_LABEL.search(word) or word in columns.LEVEL.words for word in words)
    return columns.FIGURES_LIST if chosen_figures or figures + has_office + (grades > 1) > 1 else None


def _with_counts_headed(cells: Cells, chosen: Mapping[str, str]) -> Cells:
    """Head a column such as 述职代表（人） as a count, 述职代表数, if it holds bare numbers and no name."""
    headed = list(cells)
    for number, line in enumerate(cells):
        if _layout_of(line, chosen) is not columns.NAMED_LIST:
            continue
        rows = list(takewhile(lambda below: not _layout_of(below, chosen), cells[number + 1 :]))
        for place, word in enumerate(map(plain_word, line)):
            if word in chosen or "姓名" in word or not _column_for(word, [columns.NAME]):
                continue
            filled = [row[place] for row in rows if place < len(row) and len(_texts(row)) > 1 and row[place] != ""]
            if any(map(is_bare_number, filled)) and not any(map(has_form_of_name, map(text_of, filled))):
                headed[number] = [*headed[number][:place], f"{word}数", *headed[number][place + 1 :]]
    return headed


class Parts:
    """Walks the sheets of one file in their order. `chosen` is what somebody said that its columns mean."""

    def __init__(self, offices: Offices, chosen: Mapping[str, str]) -> None:
        self._offices, self._chosen = offices, chosen
        self.all: list[Part] = []
        self.sentences: list[tuple[int, str]] = []  # (row, text): figures in running text are not read
        self.with_figures: dict[int, str] = {}  # row → text, of the lines that should be rows of a table

    def blocks_of(self, name: str, cells: Cells, first_row: int) -> list[Block]:
        """The tables of a Word file come as sheets without names, and go on under the same title."""
        if name or not self.all:
            self.all.append(Part(first_row + 1, sheet=name))
        blocks: list[Block] = []
        above: Cells = []
        last_header, is_closed = -1, False
        for number, line in enumerate(_with_counts_headed(cells, self._chosen), 1):
            if layout := _layout_of(line, self._chosen):
                if number != last_header + 1:
                    blocks.append(Block(layout, [[] for _line in range(number - 1)] if blocks else above, {}))
                elif layout is columns.NAMED_LIST:
                    blocks[-1].layout = layout
                last_header, is_closed = number, False
            is_said = bool(line) and not layout and self._take(line, first_row + number)
            if not (layout or is_said):
                self._note_figures(line, first_row + number)
            if blocks and blocks[-1].layout is columns.FIGURES_LIST:
                is_closed |= _begins_other_table(line, cells[number : number + 2])
            (blocks[-1].cells if blocks else above).append([] if is_said or is_closed else line)
            if blocks:
                blocks[-1].parts[number] = self.all[-1]
                self.all[-1].has_rows |= bool(line) and not layout and not is_said and len(_texts(line)) > 1
        return [table for block in blocks for table in _names_apart(block)]

    def _note_figures(self, line: Sequence[object], row: int) -> None:
        """A number at the start of a line may be a serial, as in the blank's empty rows."""
        texts = _texts(line)
        rest = texts[1:] if texts and texts[0].isdecimal() else texts
        has_figure = any(columns.read_figure(text) is not None for text in rest if text not in NONE_WORDS)
        if has_figure or (texts[1:] and any(map(_FIGURE_IN_TEXT.search, texts))):
            self.with_figures[row] = " ".join(texts)

    def _take(self, line: Sequence[object], row: int) -> bool:
        """Whether the line is a title, a heading or labels, and so no row of a table."""
        texts = _texts(line)
        is_note = not texts or squeezed(texts[0]).startswith(NOTE_WORDS)
        lead, labels = ("", []) if is_note else _labels_in(texts)
        if len(texts) == 1 and _is_own_note(squeezed(texts[0])):
            return False
        if len(texts) == 1 and _FIGURE_IN_TEXT.search(
            re.sub(r":\d+", "", texts[0]) if labels and not lead else texts[0]
        ):
            self.sentences.append((row, texts[0]))
        if is_note or _is_row(texts, [word for word, _value in labels]):
            return False
        if texts[1:] and not labels and _CAPTION.search(squeezed(texts[0])):  # beside a title, a day or a remark
            return self._take_title(squeezed(texts[0]), row)
        is_alone = len(texts) == 1 or (not any(map(columns.read_figure, texts)) and texts[0].startswith("附"))
        if lead and not (is_alone or (labels and _TITLE.search(lead) and lead == squeezed(texts[0]))):
            return False
        is_title = bool(lead) and self._take_title(lead, row)
        names_office = any(_OFFICE_LABEL.search(word) for word, _value in labels)
        for word, value in labels:
            day = _DAY.search(value) if names_office and not re.search("日期|时间|期限", word) else None
            self._take_label(word, value.replace(day[0], "") if day else value, row)
            if day:
                self._take_label(columns.DAY_LABEL, day[0], row)
        return is_title or bool(labels)

    def _take_title(self, text: str, row: int) -> bool:
        is_title = bool(_TITLE.search(text))
        office = self._offices.in_title(text)
        if not is_title and (not office or (office not in self._offices and len(text) <= len("李镇"))):
            if is_year := bool(re.fullmatch(r"\(?20\d\d年?度?\)?", text) and not self.all[-1].has_rows):
                self._date(year_in(text), row)
            return is_year
        if not is_title and looks_like_name(text):
            return False
        year = year_in(text) if is_title else ""
        if is_title and (office or year) and self.all[-1].has_rows and ("表" in text.replace("代表", "") or year):
            self._begin(row, keeps_office=not office)
        self._name(office, row)
        self._date(year, row)
        return True

    def _take_label(self, word: str, value: str, row: int) -> None:
        part = self.all[-1]
        if not value:
            return
        if _OFFICE_LABEL.search(word):
            if word != "单位" or self._offices.in_title(value):  # 单位：人
                self._name(self._offices.in_cell(value), row, is_label=True)
        elif word in columns.YEAR.words:
            self._date(year_in(value), row)
        elif word == columns.FORMAT_LABEL and (number := re.fullmatch(r"第(\d{1,4})版", value)):
            part.format = int(number[1])
        elif re.fullmatch("(?:填[报表]|报送)(?:日期|时间)", word):
            part.filled_on = read_date(value) or _day_without_year(value, part.year)
            if part.filled_on is None and re.search(r"\d(?!\d*年)", value):  # not the blank's 2026年　月　日
                self.sentences.append((row, f"{word}：{value}"))
        elif word == columns.MISSING_LABEL:
            part.missing = tuple(value.split("、"))
        else:
            self._take_figure(word, value, row)

    def _take_figure(self, word: str, value: str, row: int) -> None:
        """A figure with a label that is not known, or that comes again, is named as left out."""
        part = self.all[-1]
        if column := _column_for(word, (columns.PRESENT,) * ("参评" in word) + _FIGURES[:-1] + (columns.PRESENT,)):
            if (earlier := part.labels.get(column.field)) and earlier[1] != value:
                self.sentences.append((earlier[0], f"{column.words[0]}：{earlier[1]}"))
            part.labels[column.field] = row, value
        elif re.match(r"\d", value) and not _PAPERWORK.search(word):
            self.sentences.append((row, f"{word}：{value}"))

    def _date(self, year: str, row: int) -> None:
        if year:
            self.all[-1].year, self.all[-1].year_row = year, row

    def _begin(self, row: int, *, keeps_office: bool) -> None:
        last = self.all[-1]
        self.all.append(Part(row, last.office if keeps_office else "", year=last.year, sheet=last.sheet))

    def _name(self, office: str, row: int, *, is_label: bool = False) -> None:
        """Below a table, a name signs it if it has none yet. Otherwise it begins the next part."""
        part, could_send = self.all[-1], self._offices.could_send
        if not office or office == part.office or (could_send(part.office) and not could_send(office) and not is_label):
            return
        if part.has_rows and could_send(part.office):
            self._begin(row, keeps_office=False)
        elif is_label and could_send(part.office):
            part.titled = part.office
        self.all[-1].office, self.all[-1].row = office, row


def _names_apart(block: Block) -> list[Block]:
    """Divide a table whose rows are offices, each with its figures and a cell of names, into one of each kind."""
    first = min(block.parts)
    header, lines = block.cells[first - 1], block.cells[first:]
    words = [plain_word(cell) for cell in header]
    at = next((place for place, word in enumerate(words) if _column_for(word, [columns.NAME])), len(words))
    cells = [squeezed(line[at]) if at < min(len(line), len(words)) else "" for line in lines]
    names = [cell for cell in cells if cell and cell not in NOTHING and columns.read_figure(cell) is None]
    counts = any(_column_for(word, (columns.DEPUTIES, columns.REPORTED, *columns.OF_ONE_LEVEL)) for word in words)
    has_results = any(GRADE.fullmatch(word) or _column_for(word, [columns.GRADE_GIVEN]) for word in words)
    is_list = block.layout is columns.NAMED_LIST and names[1:] and not any(names_in(cell)[1:] for cell in names)
    if not (names and counts) or has_results or is_list:
        return [block]
    shared = {place for place, word in enumerate(words) if _OFFICE_LABEL.search(word) or word in columns.LEVEL.words}
    named = [header, *(line if cell in names else [] for line, cell in zip(lines, cells, strict=True))]
    named = [[cell if place in {at, *shared} else "" for place, cell in enumerate(line)] for line in named]
    figures = [["" if place == at else cell for place, cell in enumerate(line)] for line in (header, *lines)]
    above = block.cells[: first - 1]
    return [
        Block(columns.NAMED_LIST, above + named, block.parts),
        Block(columns.FIGURES_LIST, above + figures, block.parts),
    ]


def _is_own_note(text: str) -> bool:
    """Whether the workbook wrote it. Its figures are an example, or stand in the tables too."""
    return text == squeezed(columns.NOTE) or text.startswith(squeezed(columns.BASIS_LEAD))


def _day_without_year(text: str, year: str) -> date | None:
    """12.18 or 12月18日. Excel makes 12.1 of 12.10 too, so that is not read."""
    today = timezone.localdate()
    first = int(year or today.year - 1)
    this, following = (read_date(in_year(text, each) or "") for each in (first, first + 1))
    if this is None or re.fullmatch(r"\d+\.[123]", text):
        return None
    is_later = following and following <= today and (not year or following.month <= _LAST_LATE_MONTH)
    return following if is_later else this


def _begins_other_table(line: Sequence[object], below: Cells) -> bool:
    """五、建议办理情况 above a line of words does. What follows is no row of the table above, whatever its header."""
    if len(texts := _texts(line)) != 1 or not _NUMBERED.match(texts[0]):
        return False
    words = [text for text in next(filter(None, map(_texts, below)), ()) if text not in NOTHING]
    return len(words) > 1 and all(columns.read_figure(word) is None for word in words)


def _is_row(texts: Sequence[str], labels: Sequence[str]) -> bool:
    """Whether a line with labels is a row of figures all the same: one may begin with 满意：4人."""
    if not labels or any(_OFFICE_LABEL.search(word) or _PAPERWORK.search(word) for word in labels):
        return False
    figures = sum(columns.read_figure(text) is not None for text in texts)
    return figures > (0 if all(map(GRADE.fullmatch, labels)) and ":" in texts[0][:-1] else len(labels))


def _texts(line: Sequence[object]) -> list[str]:
    return [text for cell in line if (text := unicodedata.normalize("NFKC", text_of(cell)))]


def _labels_in(texts: Sequence[str]) -> tuple[str, list[tuple[str, str]]]:
    """What stands before the first label, and each label with its value: 填报单位：青禾镇, in one cell or in two."""
    lead = ""
    labels: list[tuple[str, str]] = []
    for token, is_label in _tokens(texts):
        if is_label:
            labels.append((plain_word(token), ""))
        elif labels:
            labels[-1] = labels[-1][0], labels[-1][1] + re.sub(r"\((?:加?盖)?公?章\)|_+", "", token)
        else:
            lead += token
    return lead, labels


def _tokens(texts: Sequence[str]) -> Iterator[tuple[str, bool]]:
    for text in texts:
        word = plain_word(text)
        is_known = _OFFICE_LABEL.search(word) or _column_for(word, (columns.YEAR, columns.PRESENT, *_FIGURES))
        if (
            is_known
            and ":" not in text
            and word not in {*columns.DELIVERY.choices, "乡镇", "镇", "乡", "县", "区", "街道"}
        ):
            yield text, True
            continue
        spaced = _BEFORE_LABEL.sub(" ", re.sub(r"\s+(?=[(:])", "", text))
        for token in re.sub(r":(?![^()]*\))", ": ", spaced).split():
            yield token, token.endswith(":")
