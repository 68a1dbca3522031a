"""Reads the rows of one table of a return, and checks each row and each 合计."""

import re
from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import DASHES, NONE_WORDS, NOTHING, read_level, squeezed, text_of
from evaluation.base.table_reader.days import read_date
from evaluation.base.table_reader.findings import Finding, Findings, Severity
from evaluation.base.table_reader.headers import plain_word
from evaluation.base.table_reader.layouts import Layout
from evaluation.base.table_reader.lines import NOTE_WORDS
from evaluation.base.table_reader.lists import Lists, SheetList
from evaluation.base.table_reader.records import Record
from evaluation.base.table_reader.rows import SHEET
from evaluation.base.table_reader.sheets import Cells, Sheet
from evaluation.cycle.result.sheets.columns import PASSED, UNCLEAR, cells_below, counted_places, field_at, read_columns
from evaluation.cycle.result.sheets.grade_order import GRADE, best_first, out_of_order
from evaluation.cycle.result.sheets.questions import UNKNOWN, ask
from evaluation.cycle.result.sheets.totals_header import count_column, prepared, read_count, roles_in
from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.contents import Counts
from evaluation.outcomes.figures.returns.reading.absent import words_of_absence
from evaluation.outcomes.figures.returns.reading.merged import counted_once
from evaluation.outcomes.figures.returns.reading.offices import Offices
from evaluation.outcomes.figures.returns.reading.parts import Block, Part

VOTES = "votes"  # the answer that a column holds the votes for a grade
_UNKNOWN_WORDS = NOTHING - DASHES - NONE_WORDS
_DETAILS = ("level", "delivery", "day")  # a return is still good if one of these is not understood
_ADDED_UP = {
    column.field for column in (*columns.OFFICE_FIGURES, *columns.LEVEL_FIGURES, *columns.OF_ONE_LEVEL, columns.UNNAMED)
}
_OF_NAMED_ROW = {columns.RAISED.field, columns.SOLVED.field}


@dataclass(frozen=True, slots=True)
class Row:
    """`values` has the fields of the table's layout that are filled in. `office` is what its own column says.

    `dashes`: the field and the heading of each figure that is a dash. Somebody must say whether that is 0.
    """

    row: int
    table: int  # the row of its header
    is_named: bool
    part: Part
    office: str
    votes: Counts
    values: Mapping[str, object]
    dashes: tuple[tuple[str, str], ...] = ()

    def figure(self, field: str) -> int | None:
        value = self.values.get(field)
        return value if isinstance(value, int) and not isinstance(value, bool) else None

    def text(self, field: str) -> str:
        return str(self.values.get(field, ""))

    @property
    def level_remarked(self) -> str | None:
        """Of a remark that says no more than 县代表."""
        remark = self.text("remark")
        return read_level(remark) if re.fullmatch("(?:乡镇|.)级?(?:人大)?(?:代表)?", remark) else None


class Tables:
    """Reads the tables of one file. `about`: the row of a header or a 合计 → the rows that it concerns."""

    def __init__(self, offices: Offices, findings: Findings, year: int | None) -> None:
        self._offices, self._findings, self._year = offices, findings, year
        self.rows: list[Row] = []
        self.about: dict[int, Sequence[Row]] = {}
        self.lines_read: set[int] = set()  # the rows and each 合计

    def read(self, block: Block, sheet: Sheet, first_row: int) -> int:
        """Returns how many lists stand side by side."""
        layout, findings = block.layout, self._findings
        cells = prepared(block.cells, ()) if layout is columns.NAMED_LIST else _with_names(block)
        words = {plain_word(cell) for line in cells for cell in line if isinstance(cell, str)}
        names = {word: word for word in words if GRADE.fullmatch(word)} | layout.names(findings.answers)
        lists = Lists([replace(sheet, cells=cells, visible=True)], names, layout.like, answers={}).all
        if not lists:
            findings.error("columns_missing", first_row + min(block.parts), columns=columns.NAME.words[0])
        for listed in lists:
            year = block.parts[min(block.parts)].year or self._year or ""
            header = replace(listed.header, first_row=first_row + listed.header.first_row, title=str(year))
            findings.sheet_names[header.first_row] = sheet.name
            own_sheet = sheet if header.first_row == first_row else Sheet("", [])
            self._read_list(replace(listed, header=header), block, own_sheet)
            self._restore_excerpt(block, own_sheet.cells[header.line] if own_sheet.cells else [])
        return len(lists)

    def _restore_excerpt(self, block: Block, headings: Sequence[object]) -> None:
        """Give the excerpt of the list that was just read the file's own headings, and take the column `LINE` out.

        A table of our own blank needs no excerpt, unless it has a column that is unclear or was changed.
        """
        excerpt, findings = self._findings.excerpts.pop(), self._findings
        written = dict(enumerate(map(text_of, headings)))
        own = tuple(
            replace(
                column,
                heading=written.get(column.place) or column.heading,
                field=VOTES if column.field and column.field not in block.layout.by_key else column.field,
            )
            for column in excerpt.columns
            if block.layout is columns.NAMED_LIST or column.field != "name"
        )
        is_doubtful = any(column.field is None or f"column:{column.key}" in findings.answers for column in own)
        if is_doubtful or not any(part.format for part in block.parts.values()):
            findings.excerpts.append(replace(excerpt, columns=own))

    def _ask_for_days(self, since: int, records: Sequence[Record], year: str) -> None:
        """Ask which day a number such as 1.2 stands for. The preview of returns has no cells to correct."""
        findings, by_row = self._findings, {record.row: record for record in records}
        for unclear in [finding for finding in findings.all[since:] if finding.code == "day_unclear"]:
            findings.all.remove(unclear)
            number = str(unclear.facts["value"])
            choices = [f"{number.replace('.', '月')}{nought}日" for nought in ("", "0")]
            reason = _("Excel drops a last nought. Which day is “%s”?") % number
            topic, at = f"{unclear.row}_{number}", (unclear.row, unclear.column)
            if (day := ask(findings, "day", topic, choices, at=at, reason=reason)) and unclear.row in by_row:
                by_row[unclear.row].values[str(unclear.facts["field"])] = read_date(f"{year}年{day}")

    def _read_list(self, listed: SheetList, block: Block, sheet: Sheet) -> None:
        """`sheet` has the merged cells; it is empty for a list that stands beside another."""
        findings, layout, header = self._findings, block.layout, listed.header
        before, skipped = len(findings.all), len(findings.skipped)
        roles = self._roles(listed, layout, has_our_layout=any(part.format for part in block.parts.values()))
        records = read_columns(listed, roles, layout, count_column, findings)
        self._ask_for_days(before, records, header.title)
        details = {field_at(place) for place, role in roles.items() if role in _DETAILS}
        findings.all[before:] = [_lenient(finding, details) for finding in findings.all[before:]]
        grades = {roles[place]: place for place in counted_places(roles, layout)}
        scale = (out_of_order(list(grades)) and best_first(list(grades))) or tuple(grades)
        is_named = layout is columns.NAMED_LIST
        added_up = _OF_NAMED_ROW if is_named else {*_ADDED_UP, *grades, "abstained"}
        figures = {place: role for place, role in roles.items() if role in {*added_up, *grades, "abstained"}}
        rows: list[Row] = []
        for record in records:
            values = _by_role(record, roles)
            line = listed.cells[record.row % SHEET - 1]
            dashes = _read_placeholders(values, line, figures, grades)
            if any(grade in values for grade in grades):
                self._refuse_unknown_votes(record.row, line, grades)
            if "level" not in values and (level := read_level(findings.lines[record.row].cells.get("level"))):
                values["level"] = level  # from a heading
            part = block.parts[record.row % SHEET]
            above = rows[-1].office if rows and rows[-1].part is part else ""  # as of merged cells, in a text file
            office = self._offices.in_cell(str(values["office"])) if "office" in values else above
            dashed = tuple((roles[place], header.word_at(place)) for place in dashes)
            rows.append(Row(record.row, header.row, is_named, part, office, (), values, dashed))
        once = {place: role for place, role in figures.items() if role in added_up}
        rows = [replace(row, votes=_votes(row, scale)) for row in counted_once(rows, once, header, sheet, findings)]
        self.lines_read |= {row.row for row in rows}
        is_any_heard = any(map(_was_heard, rows))
        rows = [row for row in rows if not self._is_absent(row, listed, among_heard=is_any_heard)]
        self.about[header.row] = rows
        self.rows += rows
        sums = (each for each in findings.skipped[skipped:] if each.why == "total")
        totals = [each.row for each in sums if re.search("[合总小共]计", each.text)]
        self._check_totals(listed, roles, grades, totals)
        self.lines_read |= {*totals}
        self._name_unread_columns(listed, roles, rows)

    def _is_absent(self, row: Row, listed: SheetList, *, among_heard: bool) -> bool:
        if not row.is_named or row.votes or GRADE.fullmatch(row.text("grade")):
            return False
        remark, can_ask = "" if row.level_remarked else row.text("remark"), bool(self._offices.levels)
        is_moved = can_ask and "day" in row.values and re.search("延期|暂缓", remark)  # from that day, or to it
        if not is_moved and (words := words_of_absence(listed.header.words, listed.cells[row.row % SHEET - 1])):
            reason = _("%(name)s is marked “%(words)s”, and is not counted as having reported.")
            self._findings.warn("refused", row.row, reason=reason % {"name": row.text("name"), "words": words[:40]})
            return True
        if not can_ask or re.search(f"^[^年拟待]*(?:书面|口头|已补?述|^已?完成)[^年]*$|{columns.WITHHELD}", remark):
            return False
        planned = next(
            (word for word in listed.header.words if re.match("(?:计划|拟|预[计定]).*(?:时间|日期)", word)), ""
        )
        if isinstance(day := row.values.get("day"), date) and day > (row.part.filled_on or timezone.localdate()):
            who = f"{row.text('name')} {day.month}月{day.day}日"
            reason = _("“%s” is later than the list was made. Did this deputy report this year?") % who
        elif remark and not re.search(r"\d", row.text("grade")) and (_was_heard(row) or not among_heard):
            who, reason = remark, _("Rows marked “%s” have no result. Did these deputies report this year?") % remark
        elif among_heard and not _was_heard(row) and (remark or not row.part.format):
            who = f"{row.text('name')} {remark}".strip()
            reason = _("“%s” has neither votes nor a day. Did this deputy report this year?") % who
        elif planned and not day:
            who, reason = planned, _("Some rows give only “%s”. Did these deputies report this year?") % planned
        else:
            return False
        return ask(self._findings, "heard", who, ("已述职", "未述职"), at=(row.row, ""), reason=reason) == "未述职"

    def _refuse_unknown_votes(self, row: int, line: Sequence[object], grades: Mapping[str, int]) -> None:
        """Beside other votes, 不详 would count as 0 and change the shares."""
        for grade, place in grades.items():
            if place < len(line) and (text := squeezed(line[place])) in _UNKNOWN_WORDS:
                self._findings.error("count_unreadable", row, grade, value=text)

    def _name_unread_columns(self, listed: SheetList, roles: Mapping[int, str], rows: Sequence[Row]) -> None:
        """Other importers pass over shares and posts in silence. A return has no place for invalid votes either."""
        header = listed.header
        lines = [listed.cells[row.row % SHEET - 1] for row in rows]
        for place, role in roles.items():
            if role in {PASSED, "invalid"} and place != header.column_of("number"):
                texts = {squeezed(line[place]) for line in lines if place < len(line)}
                if texts - {"", "0", *NOTHING}:
                    self._findings.warn("column_unread", header.row, header.word_at(place), word=header.word_at(place))

    def _roles(self, listed: SheetList, layout: Layout, *, has_our_layout: bool) -> dict[int, str]:
        """What each column holds, by its place."""
        findings, header = self._findings, listed.header
        roles = roles_in(listed, layout, UNKNOWN, findings, beside=layout)
        opinions = [place for place, role in roles.items() if role == "other" and "意见" in header.word_at(place)]
        roles = {place: PASSED if role == "other" else role for place, role in roles.items()}
        places = {role: place for place, role in roles.items()}
        roles |= self._roles_beyond_headings(listed, places, has_our_layout=has_our_layout)
        counted = counted_places(roles, layout)
        usual = [place for place in counted if GRADE.fullmatch(roles[place])]
        has_grades = (
            VOTES in (findings.answers.get(f"column:{plain_word(word)}") for word in header.words)
            or (has_our_layout and "abstained" in places)
            or bool(usual)
            or (layout is columns.NAMED_LIST and len(counted) > 1)
        )
        for place, role in roles.items():
            if not has_grades and (place in counted or role == UNCLEAR):
                roles[place] = self._role_of_figures(listed, place, layout)
            elif place in counted and [roles[other] for other in counted].count(role) > 1:
                reason = _("Each grade must have one column, and the best grade must come first.")
                findings.error("refused", header.row, header.word_at(place), reason=reason)
                break
        if has_grades and not has_our_layout and len(usual) < len(counted):
            grades = "、".join(roles[place] for place in counted)
            findings.warn("refused", header.row, reason=_("Read as grades, best first: %s") % grades)
        if self._offices.levels and columns.SOLVED.field in places and columns.RAISED.field not in places:
            roles |= dict.fromkeys(opinions, UNCLEAR)  # beside solved problems, they may be those that were raised
        return roles

    def _roles_beyond_headings(
        self, listed: SheetList, places: Mapping[str, int], *, has_our_layout: bool
    ) -> dict[int, str]:
        """Return the roles that follow from an answer, from a place in our blank, or from the cells of a column."""
        header, roles = listed.header, {}
        for place, word in enumerate(header.words):
            first = places.get("present", places.get("unnamed", place))
            is_ours = has_our_layout and first < place < places.get("abstained", 0)
            answer = self._findings.answers.get(f"column:{plain_word(word)}")
            if word and (answer == VOTES or (is_ours and answer is None)):
                roles[place] = text_of(header.texts[place]) if is_ours else word
            elif answer is not None:
                continue
            elif "office" not in places and self._holds_offices(listed, place):
                roles[place] = "office"
            elif "level" not in places and re.search("类别|身份", word) and _holds_levels(listed, place):
                roles[place] = "level"
        return roles

    def _role_of_figures(self, listed: SheetList, place: int, layout: Layout) -> str:
        """Return the role of an unrecognised column of numbers. In a table of totals, somebody must name it."""
        row, word = listed.header.row, listed.header.word_at(place)
        if word and layout is columns.FIGURES_LIST and self._offices.levels:
            return UNCLEAR
        self._findings.warn("column_unread", row, word, word=word)
        return PASSED

    def _holds_offices(self, listed: SheetList, place: int) -> bool:
        """单位 may as well be where a deputy works."""
        if not re.fullmatch(r"(?:所[在属])?单位(?:名称)?|名称|代表团", listed.header.word_at(place)):
            return False
        texts = [text for cell in cells_below(listed, place) if not (text := squeezed(cell)).endswith("计")]
        return 2 * sum(self._offices.could_send(self._offices.in_cell(text)) for text in texts) > len(texts)

    def _check_totals(
        self, listed: SheetList, roles: Mapping[int, str], grades: Mapping[str, int], totals: Sequence[int]
    ) -> None:
        header = listed.header
        rows = self.about[header.row]
        added = {place: role for place, role in roles.items() if role in {*grades, *_ADDED_UP, "abstained", "invalid"}}
        for number, total in enumerate(totals):
            line = listed.cells[total - header.first_row - 1]
            read = {place: _any_count(line[place]) for place in added if place < len(line)}
            stated = {place: figure for place, figure in read.items() if figure is not None}
            start, end = totals[number - 1] if number else 0, totals[number + 1] if total != totals[-1] else None
            since = [row for row in rows if start < row.row < total]
            self.about[total] = since or rows
            sums = self._summed_by(since, rows, (total, end))
            if any(all(_sum(summed, added[place]) == stated[place] for place in stated) for summed in sums):
                continue
            for place, figure in stated.items():
                if (ours := _sum(since or rows, added[place])) != figure:
                    reason = _(
                        "The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet."
                    )
                    reason %= {"added": ours, "stated": figure}
                    self._findings.error("refused", total, header.word_at(place), reason=reason)

    def _summed_by(
        self, since: list[Row], rows: Sequence[Row], between: tuple[int, int | None]
    ) -> Iterator[Sequence[Row]]:
        """What a row of totals may stand for: the rows above it, its table, the rows below it, the sheet's pages."""
        total, end = between
        yield since or rows
        yield rows
        yield [row for row in rows if total < row.row and (end is None or row.row < end)] or rows
        if rows:
            on_sheet = [
                row for row in self.rows if row.row // SHEET == total // SHEET and row.is_named == rows[0].is_named
            ]
            yield on_sheet
            yield [row for row in on_sheet if row.part is rows[-1].part]


def _was_heard(row: Row) -> bool:
    return bool(row.votes) or any(map(row.values.get, ("day", "delivery", "orally", "in_writing", "grade")))


def _holds_levels(listed: SheetList, place: int) -> bool:
    """代表类别 may as well be a deputy's trade."""
    cells = cells_below(listed, place)
    return bool(cells) and all(map(read_level, cells))


def _any_count(cell: object) -> int | None:
    figure = columns.read_figure(cell)
    return read_count(cell) if figure is None else figure


def _read_placeholders(
    values: dict[str, object], line: Sequence[object], figures: Mapping[int, str], grades: Collection[str]
) -> list[int]:
    """Put 0 for each word for none, which the reader of all tables takes for an empty cell, and return the dashes.

    Among votes both are like an empty cell, and a row without votes has no abstentions to ask about.
    """
    has_votes = any(grade in values for grade in grades)
    dashes = []
    for place, role in figures.items():
        if place >= len(line) or role in {*values, *grades} or (role in {"abstained", "unnamed"} and not has_votes):
            continue
        if (text := squeezed(line[place])) in NONE_WORDS:
            values[role] = 0
        elif text in DASHES:
            dashes.append(place)
    return dashes


def _votes(row: Row, scale: Sequence[str]) -> Counts:
    """A deputy with nothing but noughts was not voted on."""
    counts = [row.figure(grade) or 0 for grade in scale]
    return tuple(zip(scale, counts, strict=True)) if any(counts) or row.figure("abstained") else ()


def _sum(rows: Sequence[Row], role: str) -> int:
    return sum(row.figure(role) or 0 for row in rows)


def _by_role(record: Record, roles: Mapping[int, str]) -> dict[str, object]:
    values: dict[str, object] = {"name": record.values["name"]}
    for place, role in roles.items():
        value = record.values.get(field_at(place))
        if role == "abstained" and isinstance(value, int):  # 弃权 and 空白 may each have a column
            values[role] = value + (read_count(values.get(role)) or 0)
        elif value is not None:
            values.setdefault(role, value)
    return values


def _lenient(finding: Finding, details: set[str]) -> Finding:
    if finding.severity is Severity.ERROR and finding.facts.get("field") in details:
        return Finding(
            Severity.WARNING, "remark_unread", finding.row, finding.column, {"words": finding.facts["value"]}
        )
    return finding


def _with_names(block: Block) -> Cells:
    """A table of figures with the column `LINE`, and without the lines in which nothing is filled in."""
    first = min(block.parts)
    lines = block.cells[first - 1 :]
    width = max(map(len, lines))
    is_text = re.compile(rf"{columns.OFFICE.like}|^(?:序号|{'|'.join(columns.LEVEL.words)}|年[度份])$|单位|名称")
    figures = [place for place, cell in enumerate(lines[0]) if not is_text.search(plain_word(cell))]
    named: Cells = [[] for _line in range(first - 1)]
    in_header = True
    for number, line in enumerate(lines, first):
        texts = [text for cell in line if (text := squeezed(cell))]
        has_grades = sum(bool(GRADE.fullmatch(plain_word(text))) for text in texts) > 1
        in_header = number == first or (in_header and (has_grades or _continues(line, lines[0])))
        is_filled = any(squeezed(line[place]) not in {"", *_UNKNOWN_WORDS} for place in figures if place < len(line))
        is_note = is_filled and texts[0].startswith(NOTE_WORDS) and not any(map(columns.read_figure, texts))
        if in_header or (is_filled and not is_note and not _is_sentence(texts)):
            named.append([*line, *[""] * (width - len(line)), columns.LINE.words[0] if in_header else f"第{number}行"])
        else:
            named.append([])
    return named


def _continues(line: Sequence[object], header: Sequence[object]) -> bool:
    """Whether it is the header's second line: words for figures, and no figure."""
    others = [plain_word(cell) for cell in line if cell != "" and cell not in header]
    known = columns.FIGURES_LIST.like
    has_figure = any(columns.read_figure(cell) is not None for cell in line if cell != "")
    return not has_figure and any(like.search(word) for word in others for key, like in known if key != "office")


def _is_sentence(texts: Sequence[str]) -> bool:
    return len(texts) == 1 and len(texts[0]) > len("一百二十人次") and columns.read_figure(texts[0]) is None
