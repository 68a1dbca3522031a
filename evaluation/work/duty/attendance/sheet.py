"""The columns of an attendance list, and what the cells of a row say together. Pure.

Nobody is present by default, unless the list gives nothing but names and remarks.
"""

import re
from collections.abc import Iterator, Mapping

from documents.spelling import comparable
from evaluation.base.table_reader.cells import DITTO, NOTHING, squeezed, text_of, with_marks
from evaluation.base.table_reader.layouts import Column, Layout, read_yes
from evaluation.base.table_reader.records import ListReader, Record
from evaluation.work.duty.attendance.text import ABSENT, PARTLY, PRESENT, Mark
from evaluation.work.duty.attendance.words import (
    GUEST,
    LEAVE,
    Entry,
    entry_in,
    entry_of_heading,
    is_cause,
    legend_in,
    mentions,
)

CHOICES = ("出席", "迟到或早退", "请假", "缺席")
TICKED = {"leave": Entry(LEAVE), "absent": Entry(ABSENT), "late": Entry(PARTLY), "spoke": Entry(spoke=True)}
ABOUT = {"leave": "请?[病事公]?假", "absent": "缺[席勤]|旷会", "late": "(?:迟到|早退)+", "spoke": "发过?言"}
SAYS_PRESENCE = ("presence", "signed")
COLUMNS_THAT_SAY = {
    PRESENT: {"presence", "signed"},
    PARTLY: {"presence", "late"},
    LEAVE: {"presence", "leave"},
    ABSENT: {"presence", "absent"},
}
_TIME = re.compile(r".*\d{1,2}:\d\d(?::\d\d)?|\d{4}-\d\d-\d\d")


def _presence(value: object) -> str:
    """Parse one cell. `_complete` may override the result."""
    return (entry_in(squeezed(value)) or Entry()).presence


def _is_entry(value: object) -> bool:
    text = squeezed(value)
    return (
        mentions(text)
        or (len(text) == 1 and not text.isalnum())
        or (read_yes(text) is not None and not text.isdecimal())
    )


class _Rows:
    """Reads the rows of one list, which may explain its signs in a note and mark only some of its cells."""

    def __init__(self, reader: ListReader) -> None:
        self.reader = reader
        self.legend = legend_in(" ".join([*reader.body.above, *reader.body.notes, *reader.header.texts]))
        for word, texts in list(reader.unknown.items()):
            if all(entry_in(text) or text in self.legend for text in texts):  # only 出席 and 请假 stand under it
                reader.fields[word] = "presence"
                del reader.unknown[word]
        self.columns = {word: key for word, key in reader.fields.items() if key not in {"", "name", "number"}}
        self.marked = [word for word, key in self.columns.items() if key in SAYS_PRESENCE]
        self.is_unclear = not self.marked and any(map(_is_entry, (t for ts in reader.unknown.values() for t in ts)))
        titles = (*reversed(reader.body.above), reader.header.titles[0])
        self.titled = next(filter(None, map(entry_of_heading, titles)), None)
        self.is_doubtful = any(mentions(text, absence=True) for text in (*titles, *reader.body.notes))
        self._above: dict[str, str] = {}
        self.has_ticks = any(
            word in self.marked and self._is_signature(text, line.cells["name"], word)
            for line in reader.body.lines
            for word, text in line.cell_texts
        )

    def complete(self, record: Record) -> None:
        line = self.reader.line_of(record)
        cells = {word: text for word, text in line.cell_texts if word in self.columns}
        self._above = cells = {
            word: self._above.get(word, text) if text in DITTO else text for word, text in cells.items()
        }
        bare, notes = with_marks(text_of(line.cells["name"]))
        noted: list[Entry | None] = [entry for note in notes if (entry := entry_in(note))]
        causes = list(filter(is_cause, notes))
        if notes and record.values["name"] and len(noted) + len(causes) == len(notes):
            record.values["name"] = squeezed(bare)
        headings = [entry for section in line.sections[-1:] if (entry := entry_of_heading(section))]
        cells |= {
            word: squeezed(self.reader.answers[asked])
            for word, key in self.columns.items()
            if key in TICKED and (asked := f"cell:{record.row}:{key}") in self.reader.answers
        }
        spoke = [self._spoke(record, word, text) for word, text in cells.items() if self.columns[word] == "spoke"]
        if typed := self.reader.answers.get(f"cell:{record.row}:presence"):
            causes = []
            cells, noted, headings = {}, [self._entry(record, "presence", squeezed(typed), "")], []
        entries = [*noted, *self._entries(record, cells), *(TICKED["spoke"] for yes in spoke if yes)]
        if causes and not any(entry and entry.presence for entry in (*entries, *headings, self.titled)):
            entries.append(self._answered(record, "", causes[0]))
        is_open = None in entries
        understood = [entry for entry in entries if entry]
        record.values["presence"] = None if is_open else self._together(record, understood, headings, cells)
        record.values["spoke"] = None if None in spoke else any(entry.spoke for entry in understood)
        record.values["unexcused"] = record.values["presence"] == ABSENT and any(each.unexcused for each in understood)
        record.values["guest"] = any(map(GUEST.search, (*line.sections, *(text for _word, text in line.cell_texts))))

    def _entries(self, record: Record, cells: Mapping[str, str]) -> Iterator[Entry | None]:
        """None for a cell that is not understood."""
        for word, text in cells.items():
            key = self.columns[word]
            if key in TICKED:
                if key != "spoke" and text and text not in NOTHING:
                    yield self._ticked(record, key, text, word)
            elif key in SAYS_PRESENCE and (text not in NOTHING or text in self.legend):
                yield self._entry(record, key, text, word)
            elif key == "remark" and text not in NOTHING:
                if entry_in(text) or text in self.legend or mentions(text) or not (self.marked or self.titled):
                    yield self._entry(record, key, text, word)
                else:
                    self.reader.findings.warn("remark_unread", record.row, word, words=text[:40])

    def _ticked(self, record: Record, key: str, text: str, word: str) -> Entry | None:
        """A cell under 请假, 缺席 or 迟到."""
        yes = read_yes(text, ABOUT[key])
        if yes is False:
            return Entry(unexcused=key == "leave" and "假" in text)
        is_reason = (is_cause(text) and key != "late") or bool(re.search("[由因]", word))
        return TICKED[key] if yes or is_reason or text in {"△", "○", "●", "▲"} else self._entry(record, key, text, word)

    def _spoke(self, record: Record, word: str, text: str) -> bool | None:
        if not text or text in NOTHING:
            return False
        if times := re.fullmatch(r"(?:发言)?(\d{1,2})次?", text):
            return int(times[1]) > 0
        yes = read_yes(text, ABOUT["spoke"])
        if yes is None:
            yes = read_yes(self.reader.answer("spoke", text))
        if yes is None:
            self.reader.ask(record.row, "spoke", word, text)
        return yes

    def _entry(self, record: Record, key: str, text: str, word: str) -> Entry | None:
        entry = self.legend.get(text) or entry_in(text)
        if entry and (entry != Entry() or key not in SAYS_PRESENCE):  # 未迟到 does not say whether somebody came
            return entry
        if key in SAYS_PRESENCE and self._is_signature(text, record.values["name"], word):
            return Entry(PRESENT)
        if key in SAYS_PRESENCE and read_yes(text, "签[到名字]?") is False:
            return Entry(ABSENT)
        return self._answered(record, word, text)

    def _is_signature(self, text: str, name: object, word: str) -> bool:
        is_name = comparable(text) == comparable(text_of(name))
        is_signed = is_name or (self.columns.get(word) == "signed" and _TIME.fullmatch(text))
        return bool(read_yes(text) or is_signed)

    def _answered(self, record: Record, word: str, text: str) -> Entry | None:
        entry = entry_in(self.reader.answer("presence", text) or "")
        if entry is None:
            self.reader.ask(record.row, "presence", word or self.reader.header.word("name"), text)
        return entry

    def _together(
        self, record: Record, entries: list[Entry], headings: list[Entry], cells: Mapping[str, str]
    ) -> str | None:
        said = {entry.presence for entry in entries} - {""}
        above = {entry.presence for entry in headings or filter(None, [self.titled])}
        if not said or above - {PRESENT}:  # under 出席人员, a row may still say 请假
            said |= above
        halves = [word for word in self.marked if re.search("[上下]午", word)]
        if len(halves) > 1 and PRESENT in said and (len(said) > 1 or not all(map(cells.get, halves))):
            return PARTLY
        if PRESENT in said and PARTLY in said:
            said.remove(PRESENT)
        if LEAVE in said and not any(entry.unexcused for entry in entries):  # leave explains the absence
            said.discard(ABSENT)
        if len(said) > 1:
            words = "、".join(f"{word}:{text}" for word, text in cells.items())[:80]
            self.reader.findings.error(
                "marks_conflicting", record.row, next(iter(cells), ""), words=words, field="presence"
            )
            return None
        if said:
            return said.pop()
        self.reader.findings.assumed.add((record.row, "presence"))
        return PRESENT if any(entry.spoke for entry in entries) else self._unmarked(record)

    def _unmarked(self, record: Record) -> str | None:
        """An empty cell among ticks or signatures means absent. Among words it could mean anything."""
        if self.is_unclear:
            return None
        if self.has_ticks and all(self.columns.get(word) in SAYS_PRESENCE for word in self.marked):
            return ABSENT
        if self.marked or self.is_doubtful:
            return (self._answered(record, next(iter(self.marked), ""), "") or Entry()).presence or None
        self.reader.findings.warn("all_present", 0)
        return PRESENT


def _complete(reader: ListReader) -> None:
    rows = _Rows(reader)
    for record in reader.records:
        rows.complete(record)


ATTENDANCE = Layout(
    "attendance",
    (
        Column(
            "name",
            ("姓名", "代表姓名", "名字", "代表"),
            like=r"(?:代表|委员|人员|成员)的?姓名$|^(?:参会|与会)(?:人|代表)$",
        ),
        Column(
            "presence",
            ("出席情况", "考勤", "考勤情况", "出勤情况", "状态"),
            like=r"(?:出席|出勤|参会|到会|参加|签到|考勤|与会).*(?:情况|状态|结果|记录)",
            read=_presence,
            choices=CHOICES,
            suspect=_is_entry,
            shared=True,
        ),
        Column("leave", ("请假", "病假", "事假", "公假"), like=r"^(?:是否)?请假(?:情况|原因|事由)?$", repeats=True),
        Column(
            "absent", ("缺席", "缺勤", "未到", "旷会"), like=r"^(?:是否|无故)?(?:缺[席勤]|未[到出参].)$", repeats=True
        ),
        Column("late", ("迟到", "早退"), like=r"^(?:是否)?(?:迟到|早退)+$", repeats=True),
        Column(
            "spoke",
            ("发言",),
            like=r"^(?:是否)?发言(?:情况|次数|与否)?$",
            read=read_yes,
            choices=("是", "否"),
            repeats=True,
        ),
        Column(
            "signed",
            ("签到", "签名", "出席", "到会", "上午", "下午"),
            repeats=True,
            like=r"^(?:是否|本人|代表|[上下]午)?(?:签[到名字]|到[会场]|出[席勤]|参[会加]|实到)(?:与否|时间|栏|处)?$",
        ),
        Column("remark", ("备注", "说明"), repeats=True),
    ),
    unique=("name",),
    complete=_complete,
)


def mark_of(record: Record) -> Mark:
    """What is saved of a record without errors."""
    presence, spoke = str(record.values["presence"]), bool(record.values["spoke"])
    if presence == LEAVE:
        return Mark(ABSENT, excused=True, spoke=spoke)
    return Mark(presence, excused=False if record.values["unexcused"] else None, spoke=spoke)
