"""One row of a score sheet: its ballot, its total, and what a remark says of it."""

import re
from collections.abc import Sequence
from dataclasses import replace
from fractions import Fraction
from typing import cast

from django.utils.translation import gettext as _

from evaluation.base.table_reader.cells import squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.lists import SheetList
from evaluation.base.table_reader.records import Record
from evaluation.cycle.result.sheets.columns import PASSED, field_at
from evaluation.cycle.result.sheets.notes import Note, has_figure, is_understood, meaning_of
from evaluation.cycle.result.sheets.questions import (
    ABSTAINED,
    COUNTED,
    INVALID,
    VOID,
    Expected,
    ask,
)
from evaluation.cycle.result.sheets.score_ballots import ScoredRow
from evaluation.cycle.result.sheets.score_header import (
    HALL_LINE,
    KNOWN,
    ScoreColumn,
)
from voting.count.scoring import decimal_text

_NO_REMARK = re.compile(r"职务|单位|电话|日期|时间|签[名字]|等[次级]|评委|[人员]$")
ROUNDING = Fraction(1, 20)  # of a weighed total that the office gives to one decimal


class RowReader:
    """A hall or a group that is written once holds for the rows below."""

    def __init__(
        self,
        listed: SheetList,
        roles: dict[int, str],
        criteria: list[ScoreColumn],
        notes: list[Note],
        expected: Expected,
        findings: Findings,
    ) -> None:
        self._header, self._expected, self._findings = listed.header, expected, findings
        self._criteria = [(criterion, field_at(criterion.place)) for criterion in criteria]
        self._fields = {role: [field_at(at) for at, own in roles.items() if own == role] for role in KNOWN.by_key}
        self._words = {field_at(place): listed.header.word_at(place) for place in roles}
        totals = [own for own in self._fields["total"] if not re.search("小计|加权|折", self._words[own])]
        self._total = totals[-1] if totals else ""
        passed = (listed.header.word_at(place) for place, role in roles.items() if role == PASSED)
        self._passed = set(passed)
        self._remarks = {word for word in self._passed if not _NO_REMARK.search(word)}
        self._halls = [note for note in notes[1:] if HALL_LINE.fullmatch(note.text)]
        self._above: dict[str, str] = {}
        self._is_weighed = any(criterion.weight != 1 for criterion in criteria)
        self._groups: set[str] = set()

    def read(self, record: Record) -> ScoredRow:
        """As on a paper ballot, an impossible or a missing score makes the row invalid."""
        figures, line = cast("dict[str, Fraction | None]", record.values), self._findings.lines[record.row]
        hall = next((note.text for note in reversed(self._halls) if note.row < record.row), "")
        parts = (self._carried(record, role) for role in ("hall", "team"))
        box = (str(self._header.row), hall, "".join(line.sections), *parts)
        scores = {criterion.name: figures[own] for criterion, own in self._criteria}
        row = ScoredRow(
            record.row,
            str(record.values["name"]),
            self._group(record),
            None,
            str(record.values[self._fields["ballot"][0]]),
            scores,
            box=box,
            stated=figures.get(self._total),
            remark=self._remark(record.row, line.cell_texts),
        )
        if row.remark or (row.stated is None and all(score is None for score in scores.values())):
            return row
        total = self._total_of(record.row, figures)
        if total is None:
            return replace(row, is_invalid=True)
        if row.stated is not None and abs(row.stated - total) > (ROUNDING if self._is_weighed else 0):
            reason = _("The figures add up to %(added)s, but the total says %(stated)s. Check them on the sheet.")
            about = {"added": decimal_text(total), "stated": decimal_text(abs(row.stated))}
            self._findings.warn("refused", record.row, self._words[self._total], reason=reason % about)
        return replace(row, total=total)

    def _total_of(self, row: int, figures: dict[str, Fraction | None]) -> Fraction | None:
        total = Fraction(0)
        for criterion, own in self._criteria:
            score, most = figures[own], criterion.maximum
            if score is None or score < 0 or (most is not None and score > most):
                reason = _("This score is missing, below 0 or above its maximum, so the row is counted as invalid.")
                self._findings.warn("refused", row, self._words[own], reason=reason, field=own)
                return None
            if self._expected.is_ballot and score.denominator != 1:
                reason = _("This ballot takes whole numbers only. Check the score on the ballot.")
                self._findings.error("refused", row, self._words[own], reason=reason, field=own)
            total += score * criterion.weight if self._is_weighed else score
        for own in self._fields["deduction"]:
            total = max(total - Fraction(abs(figures[own] or Fraction(0))), Fraction(0))
        return total

    def _carried(self, record: Record, role: str) -> str:
        text = "".join(squeezed(record.values[own]) for own in self._fields[role])
        self._above[role] = text or self._above.get(role, "")
        return self._above[role]

    def _group(self, record: Record) -> str:
        """A group may be left out only in a list that names each group once."""
        for own in self._fields["group"][:1]:
            if group := squeezed(record.values[own]):
                self._above["group"] = "" if group in self._groups else group
                self._groups.add(group)
                return group
            if not self._above.get("group"):
                self._findings.error("value_missing", record.row, self._words[own], field=own)
            else:
                self._findings.warn("filled_down", self._header.row, self._words[own])
        return self._above.get("group", "")

    def _remark(self, row: int, texts: Sequence[tuple[str, str]]) -> str:
        meanings = set()
        for word, text in texts:
            is_name = word == self._header.word("name")
            is_figure = (is_name or word in self._passed) and has_figure(word, text)
            if word in self._remarks or is_name or is_figure:
                meaning = None if is_figure else meaning_of(word, text)
                if is_figure or (meaning is None and word in self._remarks):
                    reason = _("It is not clear how the remark “%s” affects this ballot.") % text[:40]
                    choices = (COUNTED, VOID, INVALID, ABSTAINED)
                    meaning = ask(self._findings, "remark", text, choices, at=(row, word), reason=reason)
                elif meaning == COUNTED and re.match("备注|说明|状态", word) and not is_understood(word, text):
                    self._findings.warn("remark_unread", row, word, words=text[:40])
                meanings.add(meaning)
        return next((meaning for meaning in (VOID, INVALID, ABSTAINED) if meaning in meanings), "")
