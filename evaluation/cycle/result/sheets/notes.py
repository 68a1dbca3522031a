"""What tellers write beside the figures: numbers of ballots in titles and notes, and remarks on single rows."""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass
from itertools import pairwise

from django.utils.translation import gettext as _

from documents.numerals import read_numeral
from evaluation.base.table_reader.cells import NOTHING, squeezed
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.layouts import read_yes
from evaluation.base.table_reader.lists import Lists, SheetList
from evaluation.base.table_reader.sheets import Cells, Sheet
from evaluation.cycle.result.sheets.grade_order import GRADE
from evaluation.cycle.result.sheets.questions import ABSTAINED, COUNTED, INVALID, VOID, ask

NOTE, _BETWEEN_CELLS = "注:", "|"
_LABELS = {
    "issued": "发出|发放|印发|分发|下发|发票|实发|共发",
    "returned": "收回|回收|收到|收票|实收|共收",
    "voted": "(?:参加|参与)(?:投票|测评|表决|评议)|参评|实投|投票人数|测评人数|总票数",
    "void": "无效|废票|作废",
    "valid": "有效",
    "other": "弃权|空白|应到|实到|应发|应参加|出席|到会|缺席|请假|列席|剩余|销毁|印制|未收回|未投票",
}
_FILLER = r"(?:[的了选票表数量总共计为合人张份:() ]|有效|无记名|民主|述职|测评|评议|表决|评分|代表|委员)"
_NUMBER = r"\d{1,7}(?![\d号.%年月])|[一二三四五六七八九十]{1,3}(?=[张份票人])"
_LABEL = "|".join(f"(?P<{kind}>{words})" for kind, words in _LABELS.items())
_STATED = re.compile(rf"(?:{_LABEL}){_FILLER}{{0,12}}?(?P<number>{_NUMBER})[张份票人]?")
_LABEL_ALONE = re.compile(rf"(?:{_LABEL}){_FILLER}{{0,12}}")
_BACKWARDS = re.compile(
    rf"(?<![^ ,;。中有(])(\d+)[张份](?:[选测评]*票)?[为是]?({'|'.join(_LABELS.values())})票?(?![票:]?\d)"
)
_LEFT_OVER = re.compile(r"(?<![每第\d])(\d{1,7})[张份]|(?:票|票数)[: 共]+(\d{1,7})(?![\d号])")
_AS_RETURNED, _UNRELATED = "是收回票数", "与计票无关"

_MEANINGS = {
    VOID: re.compile(r"(?:此|该|本|整张?)?票?[为系]?(?:废票?|已?作废票?|无效票)|(?:此|该|本|整张?)票无效"),
    INVALID: re.compile(r"(?:此|该|本)?[项行栏]?无效"),
    ABSTAINED: re.compile(r"弃权票?|空白票?|白票"),
    COUNTED: re.compile(r"有效票?|正常|已?[核复]?[核对审]+(?:无误)?|无误|是|√"),
}
_DOUBTFUL = re.compile(
    r"[废弃涂撤补缺漏错误疑改删剔减扣票]|无效|不[计算清予参]|未[填评投打交]|重[复填投]|回避|空白|取消|列席|代[填投]|[加满]分|[×✗✘]|(?i:void|invalid)"
)
REMARKS = re.compile(r"[备附批]注|^注$|备考|说明|状态|是否|复[核查点]|核[对实]|[更订]正|修改|^第\d+列$")
_FIGURE = r"\d|[二两三四五六七八九十零〇]|一[票张人分份个]|[为是]一"
_CORRECTION = re.compile(rf"(?:复[核查点]|核[对实]|[更订]正|[改应实][为是成]).*(?:{_FIGURE})")


@dataclass(frozen=True, slots=True)
class Note:
    """A line that is no row of figures."""

    row: int
    text: str


@dataclass(frozen=True, slots=True)
class StatedBallots:
    """`row`: where the ballots returned are stated."""

    issued: int | None = None
    returned: int | None = None
    void: int | None = None
    row: int = 0


def text_in(line: Sequence[object]) -> str:
    return " ".join(filter(None, map(squeezed, line))).replace(_BETWEEN_CELLS, " ")


def states_ballots(line: Sequence[object]) -> bool:
    """Whether the line begins with a sentence such as 收回31张, in one cell or in two."""
    first, *rest = text_in(line).split(" ")
    stated = _STATED.search(" ".join([first, *rest[:1]]))
    return bool(stated and stated.start() < len(first)) or bool(not rest and _LEFT_OVER.search(first))


def with_labels_joined(cells: Cells) -> Cells:
    """A line of labels (发出, 收回) above a line of numbers becomes one line."""
    lines = list(cells)
    for at, (upper, lower) in enumerate(pairwise(cells)):
        if upper and isinstance(upper[-1], str) and _LABEL_ALONE.fullmatch(squeezed(upper[-1])):
            labels, numbers = text_in(upper).split(), text_in(lower).split()
            are_numbers = len(labels) == len(numbers) and all(text.rstrip("张份票人").isdecimal() for text in numbers)
            if are_numbers and all(map(_LABEL_ALONE.fullmatch, labels)):
                lines[at : at + 2] = [[], [",".join(map("".join, zip(labels, numbers, strict=True)))]]
    return lines


def as_note(line: Sequence[object]) -> list[object]:
    return [NOTE + text_in(line).replace(" ", _BETWEEN_CELLS)]


def notes_of(listed: SheetList, rows: Iterable[int]) -> list[Note]:
    """The sheet's name, and all lines but the header and these rows."""
    header = listed.header
    read = {*rows, header.row}
    lines = enumerate(listed.cells, start=header.first_row + 1)
    notes = [Note(row, text_in(line)) for row, line in lines if line and row not in read]
    return [Note(header.row, header.titles[0]), *(note for note in notes if note.text != text_in(header.texts))]


def cover_notes(sheets: Sequence[Sheet], lists: Lists, findings: Findings) -> list[Note]:
    """The lines of the sheets that hold no list."""
    used = {listed.sheet for listed in lists.all}
    covers = (
        sheet
        for number, sheet in enumerate(sheets)
        if sheet.visible and number not in used and findings.answers.get(f"sheet:{number}") != "no"
    )
    return [Note(0, text_in(line)) for sheet in covers for line in sheet.cells if line]


def stated_ballots(notes: Sequence[Note], findings: Findings, cover: Sequence[Note] = ()) -> StatedBallots:
    """Those who voted, or the valid and void ballots together, stand for the ballots returned.

    What the notes do not state is taken from the `cover`.
    """
    figures: dict[str, dict[int, int]] = {kind: {} for kind in _LABELS}  # kind → number → row
    for lines in (notes, cover):
        open_kinds = {kind for kind, stated in figures.items() if not stated}
        for note in lines:
            for kind, number in _figures(note):
                if kind in open_kinds:
                    figures[kind].setdefault(number, note.row)
    for note in () if figures["returned"] else (*notes, *cover):
        for number in _unlabelled(note, findings):
            figures["returned"].setdefault(number, note.row)
    source = next((kind for kind in ("returned", "voted", "valid") if figures[kind]), "returned")
    issued, returned, void = (_settled(kind, figures[kind], findings) for kind in ("issued", source, "void"))
    if source == "valid" and returned is not None:
        returned += void or 0
    return StatedBallots(issued, returned, void, next(iter(figures[source].values()), 0))


def _label_first(text: str) -> str:
    return _BACKWARDS.sub(r"\2\1张", text)


def _figures(note: Note) -> Iterator[tuple[str, int]]:
    for stated in _STATED.finditer(_label_first(note.text)):
        kind = next(kind for kind in _LABELS if stated[kind])
        if (number := read_numeral(stated["number"])) is not None:
            yield ("valid" if kind == "returned" and "有效" in stated[0] else kind), number


def _unlabelled(note: Note, findings: Findings) -> Iterator[int]:
    """Other numbers of ballots, of which somebody said that they are those returned."""
    for left in _LEFT_OVER.finditer(_STATED.sub(",", _label_first(note.text))):
        reason = _("It is not clear which ballots “%(figure)s” counts in: %(text)s")
        reason %= {"figure": left[0], "text": note.text[:60]}
        choices = (_AS_RETURNED, _UNRELATED)
        if ask(findings, "figure", left[0], choices, at=(note.row, ""), reason=reason) == _AS_RETURNED:
            yield int(left[1] or left[2])


def _settled(kind: str, rows: dict[int, int], findings: Findings) -> int | None:
    if len(rows) <= 1:
        return next(iter(rows), None)
    numbers, label = list(map(str, rows)), _LABELS[kind].split("|")[0] if kind != "voted" else "参加投票"
    reason = _("The file gives several figures for “%(label)s”: %(numbers)s. Which holds for this whole table?")
    reason %= {"label": label, "numbers": "、".join(numbers)}
    choices, at = (*numbers, str(sum(rows)), _UNRELATED), (max(rows.values()), "")
    answer = ask(findings, "figure", label + "、".join(numbers), choices, at=at, reason=reason)
    return int(answer) if answer and answer.isdecimal() else None


def is_understood(word: str, text: str) -> bool:
    """Whether a remark is known, not merely free of doubtful words."""
    return bool(re.search("有效|无效|废", word)) or any(pattern.fullmatch(text) for pattern in _MEANINGS.values())


def gives_votes(text: str, grades: Sequence[str] = ()) -> bool:
    """Whether it says something like 满意为17 or 应为85, wherever it stands."""
    named = "|".join([GRADE.pattern, *map(re.escape, grades)])
    return bool(
        _CORRECTION.search(text) or re.search(rf"(?:{named})(?<!中)[应改实为是成有:]{{0,3}}\d++(?![.\d]*%)", text)
    )


def has_figure(word: str, text: str, grades: Sequence[str] = ()) -> bool:
    """Whether a cell beside the figures is a remark with a number or a grade."""
    if not REMARKS.search(word) or (re.fullmatch(r"第\d+列", word) and text.isdecimal()):
        return gives_votes(text, grades)
    if re.search("有效|无效|废", word) and read_yes(text) is not None:
        return False
    named = {*(grade[0] for grade in GRADE.finditer(text) if grade[0] != "中" or text == "中"), *grades}
    return bool(re.search(_FIGURE, text)) or any(grade in text for grade in named)


def meaning_of(word: str, text: str) -> str | None:
    """What a cell under this heading says of its ballot; COUNTED if nothing. None if it may say something."""
    if re.search("有效|无效|废", word) and (yes := read_yes(text)) is not None and text not in NOTHING:
        return COUNTED if yes == ("有效" in word) else INVALID
    bare = text.strip("()。")
    meaning = next((meaning for meaning, pattern in _MEANINGS.items() if pattern.fullmatch(bare)), None)
    return meaning or (None if _DOUBTFUL.search(text) else COUNTED)
