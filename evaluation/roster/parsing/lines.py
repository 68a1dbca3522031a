"""Classifies the rows around the header as people, headings or notes."""

import re
from collections.abc import Iterator, Mapping

from evaluation.roster.parsing.cells import DITTO, NOTHING, squeezed, text_of
from evaluation.roster.parsing.entitlement import meanings
from evaluation.roster.parsing.findings import Findings
from evaluation.roster.parsing.headers import Header
from evaluation.roster.parsing.headings import Headings
from evaluation.roster.parsing.rows import Line
from evaluation.roster.parsing.sheets import Cells

# prefixes of rows that are not people: 制表单位：　　填报日期：
FORM_WORDS = ("制表", "填表", "填报", "审核", "复核", "负责人", "联系人", "单位(盖章)")
_COUNTED = r"(?::?共?\d*[人名]?)?"
_TOTAL = re.compile(rf"(?:本[组页表]|.{{0,12}}[组团村])?(?:小计|合计|总计|共计|总数){_COUNTED}|其中:?.*|共\d+[人名]")
_PEOPLE = re.compile(r"共?\d+[人名]")
NOTE_WORDS = ("注:", "说明", "备注", "注意", "※")
SILENT = frozenset({"number", "name", "phone", "birth_month", "sex", "identity"})  # never say who votes
WRITTEN_ONCE = ("group", "level", "township", "constituency")  # in a text joined cells are blank but for the first
Typed = Mapping[int, dict[str, str]]  # row → field → what a person typed in the preview


class Body:
    """The people of a table, each with the headings above, and the notes. Data without a name is an error."""

    def __init__(self, cells: Cells, header: Header, findings: Findings, typed: Typed) -> None:
        self.lines: list[Line] = []
        self.notes: list[str] = []
        self._headings = Headings(header)
        self._header, self._findings, self._typed = header, findings, typed
        above = [texts for values in cells[: header.line] if (texts := _texts(values))]
        for place, texts in enumerate(above):
            if not self._headings.enter(texts, numbered=True) and place:  # the first line names the table
                self.notes += texts
        for row, values in enumerate(cells[header.line + 1 :], start=header.row + 1):
            if (texts := _texts(values)) and not NOTHING.issuperset(texts):
                self._read(row, values, texts)
        for field in WRITTEN_ONCE:
            self._fill_down(field)
        self._tell_october_from_january()

    def _read(self, row: int, values: list[object], texts: list[str]) -> None:
        typed = self._typed.get(row, {})
        if not typed and self._is_about_nobody(texts):
            return
        written = {**self._known(values), **typed}
        line = Line(row, {**self._headings.facts, **written}, tuple(self._cell_texts(values)), self._headings.sections)
        name = squeezed(line.cells.get("name"))
        if name:
            if name != self._header.word("name") and not _PEOPLE.fullmatch(
                name
            ):  # else the next page's header, or a sum
                self.lines.append(line)
        elif "name" not in typed and set(written) - {"number"}:  # clearing the name drops the row
            self._findings.error("name_missing", row, self._header.word("name"), field="name")
            self._findings.lines[row] = line

    def _is_about_nobody(self, texts: list[str]) -> bool:
        """A note, a heading, a total or a place for a signature."""
        if texts[0].startswith(NOTE_WORDS):
            self.notes.append("".join(texts))
            return True
        if self._headings.enter(texts) or texts[0].startswith(FORM_WORDS) or any(map(_TOTAL.fullmatch, texts)):
            return True
        if len(texts) == 1 and meanings(texts[0]):
            self.notes += texts
            return True
        return False

    def _known(self, values: list[object]) -> dict[str, object]:
        known: dict[str, object] = {}
        for at, (field, _word) in self._header.columns.items():
            text = squeezed(values[at]) if at < len(values) else ""
            if text in DITTO:
                known[field] = self.lines[-1].cells.get(field) if self.lines else None
            elif text and text not in NOTHING:
                known[field] = values[at]
        return known

    def _fill_down(self, field: str) -> None:
        """Each group named once, beside the first of its members, is the group of those below as well."""
        named = [text_of(line.cells[field]) for line in self.lines if field in line.cells]
        once = len(set(named)) == len(named) < len(self.lines) / 2
        if not named or not once or field not in self.lines[0].cells:
            return
        last: object = None
        for line in self.lines:
            last = line.cells.setdefault(field, last)
        self._findings.warn("filled_down", self._header.row, self._header.word(field))

    def _tell_october_from_january(self) -> None:
        """Numbers lose trailing zeros: 1973.1 is October if the column also has 1973.05, otherwise ambiguous."""
        months = {line.row: text_of(line.cells.get("birth_month")) for line in self.lines}
        column = " ".join(months.values())
        if re.search(r"\d{4}\.10\b", column):  # text cells keep trailing zeros
            return
        for line in self.lines:
            if not isinstance(line.cells.get("birth_month"), float) or not re.fullmatch(r"\d{4}\.1", months[line.row]):
                continue
            if re.search(r"\d{4}\.0\d", column):
                line.cells["birth_month"] = f"{months[line.row]}0"
            else:
                facts = {"value": months[line.row], "field": "birth_month"}
                self._findings.warn("month_unclear", line.row, self._header.word("birth_month"), **facts)
                line.cells["birth_month"] = None

    def _cell_texts(self, values: list[object]) -> Iterator[tuple[str, str]]:
        """Each cell with words, whether its column is known or not; of a name only the mark in brackets."""
        for at, text in enumerate(map(squeezed, values)):
            field, _word = self._header.columns.get(at, ("", ""))
            mark = re.search(r"\((.+)\)$", text) if field == "name" else None
            if text and (mark or field not in SILENT):
                yield (
                    (self._header.words[at] if at < len(self._header.words) else "") or f"第{at + 1}列",
                    mark[1] if mark else text,
                )


def _texts(values: list[object]) -> list[str]:
    return list(dict.fromkeys(text for value in values if (text := squeezed(value))))
