"""Classifies the rows around the header as people, headings, totals or notes, and accounts for each."""

import re
from collections.abc import Iterator, Mapping

from documents.spelling import NO_NAMES, Spellings
from evaluation.base.table_reader.births import settle_months
from evaluation.base.table_reader.cells import DITTO, NOTHING, squeezed, text_of, with_marks
from evaluation.base.table_reader.entitlement import meanings
from evaluation.base.table_reader.findings import Findings, SkippedRow
from evaluation.base.table_reader.headers import Header, word_of
from evaluation.base.table_reader.headings import Headings, heading_and_rest, leaders_in
from evaluation.base.table_reader.names import BETWEEN_CHOICES, looks_like_name, names_in
from evaluation.base.table_reader.rows import FURTHER_NAME, SHEET, Line
from evaluation.base.table_reader.sheets import Cells

# prefixes of rows that are not people: 制表单位：　　填报日期：
FORM_WORDS = ("制表", "填表", "填报", "审核", "复核", "负责人", "联系人", "单位(盖章)", "记录人", "经办人", "统计人")
_COUNTED = r"(?::?共?\d*[人名条次件]?)?"
_SUM = re.compile(rf"(?:本[组页表]|.{{0,12}}[组团村镇乡道县区市])?(?:小计|合计|总计|共计|总数){_COUNTED}")
_TOTAL = re.compile(
    rf"{_SUM.pattern}|其中:?.*|\(?共?\d+[人名]\)?|\(共\d+[人名].*\)|平均分?|[应实]到.*\d.*|(?i:total):?"
)
_CLOSING = re.compile(
    r"[\W_]*(?:以下空白|以下无内容|以下无正文|此页无正文|此行空白|下无|空白|完)[\W_]*|第\d+页.*|[\W_]{3,}"
)
_LABEL = re.compile(r"(?:主持人?|记录|日期|时间|地点|签字|盖章|电话|联系电话|报送单位|单位):.*|20\d\d年\d+月\d+日")
NOTE_WORDS = ("注:", "说明", "备注", "注意", "※", "图例", "符号")
SILENT = frozenset({"number", "name", "phone", "birth_month", "sex", "identity"})  # never say who votes
PERSONAL = SILENT - {"number", "name"}  # cannot be shared by several names
WRITTEN_ONCE = ("group", "level", "township", "constituency")  # in a text joined cells are blank but for the first
LABEL_CELLS = 2  # a label and its value; a row with more is data
NAMELESS = "value:nameless:"  # the question whom the rows without a name are about, and its answers
NOBODY, NAME_ABOVE = "不针对任何人", "同上一行"
Typed = Mapping[int, dict[str, str]]  # row → field → what a person typed in the preview


class Body:
    """The people of a table, each with the headings above, and the notes. Data without a name is an error.

    Without `people`, the column "name" holds something else, such as a code, and is taken as it is.
    A row without a name takes the `carried` fields that it lacks from the row above it.
    Where rows `may_be_nameless`, it is about nobody instead, until the clerk gives it to the name above.
    """

    def __init__(
        self,
        cells: Cells,
        header: Header,
        findings: Findings,
        typed: Typed,
        *,
        people: bool = True,
        carried: tuple[str, ...] = (),
        may_be_nameless: bool = False,
        spellings: Spellings = NO_NAMES,
    ) -> None:
        self._carried, self._spellings = carried, spellings
        self._may_be_nameless, self._nameless_rows = may_be_nameless, 0
        self._name_above: object = None  # the whole cell, which may hold several names
        self._last: tuple[int, dict[str, object]] = (0, {})
        self._leaders: dict[int, dict[str, str]] = {}  # row → name → role
        self.lines: list[Line] = []
        self.notes: list[str] = []
        self.above: list[str] = []  # the lines above the header
        self._headings = Headings(header)
        self._header, self._findings, self._typed, self._people = header, findings, typed, people
        self._name_at, self._name_word = header.column_of("name"), header.word("name")
        self._read_above(cells[: header.line + (not header.words)])
        for row, values in enumerate(cells[header.line + 1 :], start=header.row + 1):
            if (texts := _texts(values)) and not NOTHING.issuperset(texts):
                if row not in typed and self._note_leaders(row, texts, self.lines):
                    self._skip(row, "note", texts)
                else:
                    self._read(row, values, texts)
        self._ask_about_nameless()
        self._give_roles()
        for field in WRITTEN_ONCE:
            self._fill_down(field)
        if "birth_month" in header.fields:
            settle_months(self.lines, header.word("birth_month"), findings)
        self._warn_about("rows_hidden", header.hidden)
        self._warn_about("rows_struck", header.struck)

    def _read_above(self, cells: Cells) -> None:
        for row, values in enumerate(cells, start=self._header.first_row + 1):
            if texts := _texts(values):
                if not self._headings.enter(texts, numbered=True) and self.above:  # the first line names the table
                    self.notes += texts
                self.above.append(" ".join(texts))
                self._skip(row, "title", texts)
                self._note_leaders(row, texts)

    def _note_leaders(self, row: int, texts: list[str], among: list[Line] | None = None) -> bool:
        """Whether the row is like 组长：柳承安, and names nobody who is not `among` these lines."""
        leaders = leaders_in(",".join(texts)) if self._people and "组长" in texts[0] else {}
        if not leaders or (among is not None and not leaders.keys() <= set(map(_bare_name, among))):
            return False
        self._leaders[row] = leaders
        return True

    def _give_roles(self) -> None:
        for row, leaders in self._leaders.items():
            for name, role in leaders.items():
                named = [line for line in self.lines if _bare_name(line) == name]
                if len(named) == 1:
                    named[0].cells.setdefault("group_role", role)
                else:
                    self._findings.warn("remark_unread", row, words=f"{role}：{name}")

    def _read(self, row: int, values: list[object], texts: list[str]) -> None:
        name = values[self._name_at] if self._name_at < len(values) else ""
        if len(texts) == 1 and self._people:
            heading, rest = heading_and_rest(str(next(value for value in values if squeezed(value))))
            if heading and all(map(looks_like_name, names_in(rest)[:1])) and self._headings.enter([heading]):
                self._add(row, {"name": rest}, [])  # 请假：石晚晴、霍知远
                return
        is_header = word_of(name) == self._name_word
        why = "header" if is_header else ""
        if not is_header and not self._is_awaited(values, texts, squeezed(name)):
            why = self._why_about_nobody(values, texts, squeezed(name))
        if why and row not in self._typed:
            self._skip(row, why, texts)
            if why != "header" and self._people and looks_like_name(text_of(name)) and ":" not in texts[0]:
                self._findings.warn("row_skipped", row, self._name_word, value=" ".join(texts)[:40])
            return
        written = self._known(row, values)
        if self._may_be_nameless:
            written = self._given_to_name_above(row, written, is_blank=not squeezed(name))
            self._name_above = self._typed.get(row, {}).get("name") or written.get("name")
        else:
            written = self._continued(row, written)
        self._add(row, written, values)

    def _given_to_name_above(self, row: int, written: dict[str, object], *, is_blank: bool) -> dict[str, object]:
        """Continue the last row with a name if the clerk has said so, for this row or for all. Else offer that."""
        named_row, named = self._last
        typed = self._typed.get(row, {})
        if written.get("name"):
            self._last = row, {**written, **typed}
        if not (is_blank and self._carried and named.get("name") and written.keys() - {"number"}):
            return written
        above = text_of(named["name"])
        self._nameless_rows += "name" not in typed
        if typed.get("name", above if self._findings.answers.get(NAMELESS) == NAME_ABOVE else None) == above:
            self._findings.continued[row] = named_row
            return {field: named[field] for field in self._carried if field in named and field not in typed} | written
        if "name" not in typed:
            self._findings.warn("row_nameless", row, self._name_word, field="name", suggested=above)
        return written

    def _ask_about_nameless(self) -> None:
        """The question does not hold up the import, and stays so that its answer can be changed."""
        if self._nameless_rows:
            choices, shown = f"{NOBODY}\n{NAME_ABOVE}", self._findings.answers.get(NAMELESS, NOBODY)
            self._findings.warn("rows_nameless", 0, self._name_word, question=NAMELESS, choices=choices, shown=shown)

    def _continued(self, row: int, written: dict[str, object]) -> dict[str, object]:
        if not self._carried:
            return written
        last_row, last = self._last
        if "name" not in written and written.keys() - {"number"} and last_row == row - 1 and last.get("name"):
            written = {field: last[field] for field in self._carried if field in last} | written
            if "name" not in self._typed.get(row, {}):
                self._findings.continued[row] = self._findings.continued.get(last_row, last_row)
                self._findings.warn("row_continued", row, self._name_word, name=text_of(last["name"]), field="name")
        self._last = row, {**written, **self._typed.get(row, {})}
        return written

    def _add(self, first_row: int, written: dict[str, object], values: list[object]) -> None:
        """One line for each name in the row."""
        names = self._names(written.get("name"))
        is_whole = len(names) <= 1 or bool(PERSONAL & written.keys())  # else a correction is of the first name alone
        if retyped := is_whole and "name" in self._typed.get(first_row, {}):
            names = self._names(self._typed[first_row]["name"]) or [""]
        if len(names) > 1 and PERSONAL & written.keys():
            self._findings.error("names_several", first_row, self._name_word, field="name")
            self._findings.lines[first_row] = Line(first_row, written)
            return
        if len(names) > 1 and self._header.words:
            self._findings.warn("names_split", first_row, self._name_word, names="、".join(map(squeezed, names)))
        for place, name in enumerate(names or [None]):
            row = first_row + place * FURTHER_NAME
            typed = self._typed.get(row, {})
            cells = {**self._headings.facts, **written, "name": name, **typed}
            cells["name"] = name if retyped and not place else cells["name"]
            line = Line(row, cells, tuple(self._cell_texts(values, name)), self._headings.sections)
            if squeezed(cells["name"]):
                self.lines.append(line)
            elif "name" in typed or not set(written) - {"number"}:  # clearing the name drops the row
                self._skip(row, "left_out" if "name" in typed else "no_name", _texts(values))
            elif self._may_be_nameless:
                self.lines.append(line)
            else:
                about = {} if self._people or "姓名" in self._name_word else {"word": self._name_word}
                self._findings.error("name_missing", row, self._name_word, field="name", **about)
                self._findings.lines[row] = line

    def _names(self, cell: object) -> list[object]:
        if not squeezed(cell):
            return []
        if isinstance(cell, str) and BETWEEN_CHOICES in cell:
            return [name for choice in cell.split(BETWEEN_CHOICES) for name in self._names(choice)]
        if not self._people or not isinstance(cell, str) or self._spellings.find(cell):
            return [cell]
        return list(names_in(cell)) or [cell]

    def _is_awaited(self, values: list[object], texts: list[str], name: str) -> bool:
        """Whether the row begins with a name that the reader waits for, and has more than that or its sum."""
        leads = name in self._findings.awaited and name == next((text for text in texts if not text.isdecimal()), "")
        return leads and len(texts) > 1 and not self._has_sum(values)

    def _why_about_nobody(self, values: list[object], texts: list[str], name: str) -> str:
        """Why the row is no person: a note, heading, total, signature or closing line. Empty if it is one.

        Beside a name, the words of other columns do not count: 负责人 may be a post, and 共12人 a remark.
        """
        at = next(place for place, value in enumerate(values) if squeezed(value))
        field = self._header.columns.get(at, ("", ""))[0]
        has_data = (
            sum(bool(squeezed(values[place])) for place in self._header.columns if place < len(values)) > LABEL_CELLS
        )
        is_label = field in {"name", "number"} or ":" in texts[0] or not (name or has_data)
        if is_label and texts[0].startswith(NOTE_WORDS):
            self.notes.append("".join(texts))
            return "note"
        if self._headings.enter(texts):
            return "heading"
        if name.startswith(FORM_WORDS) or (
            is_label and (texts[0].startswith(FORM_WORDS) or _LABEL.fullmatch(texts[0]))
        ):
            return "signature"
        if _TOTAL.fullmatch(name) or (is_label and _TOTAL.fullmatch(texts[0])) or self._has_sum(values):
            return "total"
        if len(texts) == 1 and meanings(texts[0]) and not any(map(looks_like_name, names_in(texts[0])[:1])):
            self.notes += texts
            return "note"
        return "closing" if _CLOSING.fullmatch(name or texts[0]) and not has_data else ""

    def _has_sum(self, values: list[object]) -> bool:
        """Whether a cell says 小计 and no more. After a name, “合计3次” is a remark."""
        has_name = self._name_at < len(values) and looks_like_name(text_of(values[self._name_at]))
        sums = (text for text in map(squeezed, values) if text.endswith("计") or not has_name)
        return any(map(_SUM.fullmatch, sums))

    def _skip(self, row: int, why: str, texts: list[str]) -> None:
        self._findings.skipped.append(SkippedRow(row, why, " ".join(texts)[:60]))

    def _known(self, row: int, values: list[object]) -> dict[str, object]:
        known: dict[str, object] = {}
        for at, (field, word) in self._header.columns.items():
            text = squeezed(values[at]) if at < len(values) else ""
            if text in DITTO or text == "同前":
                known[field] = self.lines[-1].cells.get(field) if self.lines else None
                if field == "name" and self._may_be_nameless:
                    known[field] = self._name_above
                if known[field] is None and field != "name" and field not in self._typed.get(row, {}):
                    self._findings.warn("ditto_alone", row, word, value=text, field=field)
            elif text and text not in NOTHING:
                known[field] = values[at]
        return known

    def take_groups_from(self, word: str) -> None:
        """Read a column that is not imported as the groups, which tell namesakes apart."""
        for line in self.lines:
            line.cells.update(("group", text) for column, text in line.cell_texts if column == word)
        self._fill_down("group", word)

    def _fill_down(self, field: str, word: str = "") -> None:
        """Each group named once, beside the first of its members, is the group of those below as well."""
        named = [text_of(line.cells[field]) for line in self.lines if field in line.cells]
        leads = 0 <= (self._header.words.index(word) if word else self._header.column_of(field)) < self._name_at
        once = len(set(named)) == len(named) < len(self.lines) and (leads or len(named) < len(self.lines) / 2)
        if not named or not once or field not in self.lines[0].cells:
            return
        last: object = None
        for line in self.lines:
            last = line.cells.setdefault(field, last)
        self._findings.warn("filled_down", self._header.row, word or self._header.word(field))

    def _warn_about(self, code: str, numbers: frozenset[int]) -> None:
        if rows := [line.row for line in self.lines if line.row % SHEET in numbers]:
            named = "、".join(dict.fromkeys(str(row % SHEET) for row in rows))
            self._findings.warn(code, rows[0], rows=named, leave=" ".join(f"cell:{row}:name" for row in rows))

    def _cell_texts(self, values: list[object], name: object) -> Iterator[tuple[str, str]]:
        """Each cell with words, whether its column is known or not; of a name only the mark in brackets."""
        for at, text in enumerate(map(squeezed, values)):
            field, _word = self._header.columns.get(at, ("", ""))
            mark = re.search(r"\((.+)\)$", squeezed(name)) if field == "name" else None
            if text and (mark or field not in SILENT):
                yield self._header.word_at(at), mark[1] if mark else text


def _bare_name(line: Line) -> str:
    return with_marks(squeezed(line.cells["name"]))[0]


def _texts(values: list[object]) -> list[str]:
    return list(dict.fromkeys(text for value in values if (text := squeezed(value))))
