"""Locates the header, maps its columns to fields and detects the kind of table."""

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, fields
from itertools import islice, zip_longest
from typing import Literal

from evaluation.base.table_reader.cells import role_in, squeezed
from evaluation.base.table_reader.entitlement import meanings, names_voting
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.remarks import Remark, as_remark, remark_of
from evaluation.base.table_reader.rows import PERSONAL_COLUMNS, AttendanceRow, DeputyRow, VoterRow
from evaluation.base.table_reader.sheets import Cells

Kind = Literal["deputies", "voters", "attendance"]
KINDS: tuple[Kind, ...] = ("deputies", "voters", "attendance")
_TITLE_YEAR = r"(?<![\d—–~至-])20\d\d(?!\d|年\d+月|[./\-]\d\d?(?!\d)|年?[—–~至-])"
SEARCHED_LINES = 30
MOST_NAMED = 5  # remarks that are not understood

# what offices write above a column → our field; blanks and remarks in brackets do not matter
WORDS: dict[str, tuple[str, ...]] = {
    "number": ("序号", "编号", "号"),
    "name": ("姓名", "代表姓名", "选民代表姓名", "名字"),
    **{name: column.words for name, column in PERSONAL_COLUMNS.items()},
    "group": ("代表小组", "所属小组", "小组", "所在小组", "代表团小组"),
    "group_role": ("小组职务",),
    "constituency": ("选区", "所在选区", "原选区", "选举单位"),
    "level": ("代表层级", "层级", "代表级别"),
    "re_elected": ("是否连任", "连任", "连任情况"),
    "reported": ("已述职年度", "述职年度", "已述职年份"),
    "started_on": ("任职起始日期", "当选日期", "当选时间", "当选年月", "补选日期", "补选时间", "任期开始时间"),
    "ended_on": ("代表资格终止时间", "终止时间", "离任时间", "辞职时间"),
    "trade": ("身份", "行业", "身份职业"),
    "village": ("村社区", "村", "社区", "所在村", "村居", "所属村社区", "住址"),
    "remark": ("备注", "说明", "附注", "备考", "变动情况", "述职情况"),
}
# other words for the same, for columns that no word above names
LIKE = (
    ("name", re.compile(r"^(?:人大|选民)?(?:代表|委员|人员|成员|组员)的?姓名$")),
    ("birth_month", re.compile(r"出生|生日")),
    ("phone", re.compile(r"手机|移动电话|联系(?:电话|方式)")),
    ("phone", re.compile(r"电话")),
    ("party", re.compile(r"政治面[貌目]|党派")),
    ("employer_title", re.compile(r"单位.{0,4}职务|(?:工作|所在|现)单位")),
    ("group", re.compile(r"^(?!.*(?:职务|组长|人数|活动|党)).*(?:小组|组别|分组|所[在属]组)")),  # 参加哪个小组
    ("group", re.compile(r"代表团$")),
    ("constituency", re.compile(r"选区")),
    ("level", re.compile(r"代表(?:层级|级别|层次)")),
    ("started_on", re.compile(r"^(?!.*[首初]次).*(?:[当补增]选.{0,4}|任代表|任期开始|任期起始)(?:日期|时间|年月)$")),
    ("reported", re.compile(r"^(?:已|曾).*述职.*年")),
)
_JOINERS = re.compile(r"[及和与]")  # 单位及职务, 单位和职务 and 单位职务 are the same column
FIELDS = {_JOINERS.sub("", word): name for name, words in WORDS.items() for word in words}
Names = Mapping[str, str]
Like = Sequence[tuple[str, re.Pattern[str]]]
# columns that only one kind of table has
DISTINCTIVE: dict[str, Kind] = {
    "level": "deputies",
    "party": "deputies",
    "re_elected": "deputies",
    "group_role": "deputies",
    "reported": "deputies",
    "constituency": "deputies",
    "employer_title": "deputies",
    "township": "deputies",
    "category": "deputies",
    "trade": "voters",
    "village": "voters",
}
_POSTS = {"number", "title", "employer_title"}  # either column may hold the post
TAKEN_OVER: dict[Kind, set[str]] = {
    "deputies": _POSTS | {"identity"} | {field.name for field in fields(DeputyRow)},
    # here a remark may say who votes
    "voters": _POSTS | {"identity", "remark"} | {field.name for field in fields(VoterRow)},
    "attendance": _POSTS | {"remark"} | {field.name for field in fields(AttendanceRow)},
}
_DEPUTIES = re.compile(r"(?<!选民)代表(?!小组|组|人)")  # 代表名册, 代表团
_REMARKS = re.compile(r"[(（【\[].*?[)）】\]]|[*＊:：/、]")


_PLACE_KEY = re.compile(r"第(\d{1,3})列")  # of a column without a heading


class Chosen(str):
    """A field that somebody chose for a column. That column gets it, even where another has the field's usual word."""

    __slots__ = ()


@dataclass(frozen=True, slots=True)
class Header:
    """`line` counts from 0; `columns` maps a place in the line to (field, word of the header).

    `titles` are other words about the table: the names of its sheet and its file. `first_row` is 0 on the first sheet.
    `hidden`, `struck`: lines that Excel does not show, or shows struck out. A list of names alone has no `words`.
    """

    line: int
    columns: dict[int, tuple[str, str]]
    title: str  # everything above the header, in one string
    words: tuple[str, ...] = ()  # of every column, known or not
    texts: tuple[str, ...] = ()  # the header cells, verbatim
    titles: tuple[str, ...] = ()
    first_row: int = 0
    hidden: frozenset[int] = frozenset()
    struck: frozenset[int] = frozenset()

    @property
    def row(self) -> int:
        return self.first_row + self.line + 1

    def titled[T](self, find: Callable[[str], T | None]) -> T | None:
        """What the title says, else the name of the sheet, else that of the file."""
        return next((found for text in (self.title, *self.titles) if (found := find(text)) is not None), None)

    @property
    def years(self) -> set[int]:
        """Return the years that the title and the sheet's name are about: not those of a day or a span."""
        return {int(year) for year in re.findall(_TITLE_YEAR, " ".join((self.title, *self.titles[:1])))}

    @property
    def fields(self) -> set[str]:
        return {name for name, _word in self.columns.values()}

    def column_of(self, field: str) -> int:
        """The index of a field's column, or -1 if there is none."""
        return next((index for index, (name, _word) in self.columns.items() if name == field), -1)

    def word_at(self, place: int) -> str:
        """The header of a column, or its number if it has none."""
        known = self.words[place] if place < len(self.words) else self.columns.get(place, ("", ""))[1]
        return known or f"第{place + 1}列"

    def word(self, field: str) -> str:
        """The header of a field's column; empty if there is none."""
        return next((word for name, word in self.columns.values() if name == field), "")


def find_header(cells: Cells, names: Names = FIELDS, like: Like = LIKE) -> Header | None:
    """The first line with a column for names and another that is known, else the first with a column for names.

    In a header of two lines (基本情况 above 性别, 出生年月) the lower word counts. `names`: word of a column → field;
    `like`: patterns for other words.
    """
    alone = None
    for line, values in islice(((line, values) for line, values in enumerate(cells) if values), SEARCHED_LINES):
        keyed = _with_chosen_keys(values, names) if sum(map(bool, values)) > 1 else values
        if "name" not in {name for name, _word in _columns(keyed, names, like).values()}:
            continue
        words, last = _with_words_above(values, cells[line - 1] if line else [], names, like), line
        while last + 1 < len(cells) and _continues_header(cells[last + 1], words, names, like):
            last += 1
            words = [lower if squeezed(lower) else upper for lower, upper in zip_longest(cells[last], words)]
        title = " ".join(squeezed(cell) for row in cells[:line] for cell in row if cell is not None)
        keyed = _with_chosen_keys(words, names)
        texts = ["" if word is None else str(word).strip() for word, _key in zip_longest(words, keyed)]
        header = Header(last, _columns(keyed, names, like), title, tuple(map(word_of, keyed)), tuple(texts))
        if len(header.columns) > 1:
            return header
        alone = alone or (header if "name" in header.fields else None)
    return alone


def column_keys(words: Sequence[object]) -> list[str]:
    """Return what answers call each column: its plain word, 日期#2 for the second 日期, and 第3列 without a heading."""
    seen: Counter[str] = Counter()
    keys = []
    for place, word in enumerate(words):
        plain = re.sub(r"(?<=.)#\d+$", "", plain_word(word)) or f"第{place + 1}列"
        seen[plain] += 1
        keys.append(plain if seen[plain] == 1 else f"{plain}#{seen[plain]}")
    return keys


def chosen_fields(answers: Mapping[str, str]) -> dict[str, str]:
    """Return what the answers say of columns: key → field, which is empty for a column that is not to be read."""
    return {key.removeprefix("column:"): Chosen(field) for key, field in answers.items() if key.startswith("column:")}


def is_known_by_place(key: str) -> bool:
    """Return whether this is the key of a column without a heading. What it means holds for one file only."""
    return bool(_PLACE_KEY.fullmatch(key))


def _with_chosen_keys(words: list[object], names: Names) -> list[object]:
    """Head each column with its key, if it has no heading of its own and somebody has said what it means."""
    chosen = [key for key, field in names.items() if isinstance(field, Chosen)]
    if not chosen:
        return words
    width = max((int(place[1]) for key in chosen if (place := _PLACE_KEY.fullmatch(key))), default=0)
    padded = [*words, *[""] * (width - len(words))]
    pairs = zip(padded, column_keys(padded), strict=True)
    return [key if key in chosen and key != plain_word(word) else word for word, key in pairs]


def _with_words_above(values: list[object], above: list[object], names: Names, like: Like) -> list[object]:
    """A column whose heading reaches over both lines of the header has its word in the upper one."""
    is_title = sum(bool(squeezed(upper)) for upper in above) == 1  # which is no column, whatever words it has
    pairs = zip_longest(values, above)
    return [
        value if squeezed(value) or not _columns([upper], names, () if is_title else like) else upper
        for value, upper in pairs
    ]


def _continues_header(values: list[object], words: list[object], names: Names, like: Like) -> bool:
    """Whether this row is a second header row rather than a person."""
    name = next((place for place, (field, _word) in _columns(words, names, like).items() if field == "name"), None)
    if name is None:
        return False
    beside = squeezed(values[name]) if name < len(values) else ""
    others = [value for value, upper in zip_longest(values, words) if squeezed(value) not in {"", squeezed(upper)}]
    if beside:
        return beside == squeezed(words[name]) and bool(others)
    is_heading = len(others) == 1 and values.index(others[0]) <= name  # 出席, above those who came
    return (
        not is_heading
        and any(plain_word(value) in names for value in others)
        and not any(squeezed(value).isdecimal() for value in others)
    )


def word_of(value: object) -> str:
    """The word of a header without blanks and remarks in brackets."""
    return _REMARKS.sub("", squeezed(value)) or squeezed(value)


def plain_word(value: object) -> str:
    """The word by which a column is looked up: 单位及职务 and 单位和职务 are one."""
    return _JOINERS.sub("", word_of(value))


def fields_of(kind: Kind) -> dict[str, str]:
    """What a column of such a table may hold: field → its usual word."""
    return {field: words[0] for field, words in WORDS.items() if field in TAKEN_OVER[kind] and field != "number"}


def meanings_of(kind: Kind | None) -> dict[str, str]:
    """Return what a column of a roster can be said to hold: its fields, or a remark."""
    return fields_of(kind or "deputies") | {"remark": WORDS["remark"][0]}


def _columns(values: list[object], names: Names, patterns: Like) -> dict[int, tuple[str, str]]:
    """Map each field to one column, trying what somebody chose, then exact header matches, then patterns."""
    words = {place: word for place, value in enumerate(values) if (word := word_of(value))}
    usual = [(names.get(plain_word(word), ""), place) for place, word in words.items()]
    usual.sort(key=lambda match: not isinstance(match[0], Chosen))
    like = [(field, at) for field, form in patterns for at, word in words.items() if form.search(word)]
    found: dict[str, int] = {}
    for field, place in [*usual, *((field, at) for field, at in like if plain_word(words[at]) not in names)]:
        if field and field not in found and place not in found.values():
            found[field] = place
    return {place: (str(field), words[place]) for field, place in sorted(found.items(), key=lambda item: item[1])}


def account_for_columns(
    kind: Kind, cells: Cells, header: Header, findings: Findings, names: Names
) -> dict[int, str | None]:
    """Return what each column of a roster is read as, and warn of those that are neither imported nor say who votes."""
    read_as: dict[int, str | None] = {}
    skipped = {each.row for each in findings.skipped}
    lines = [line for row, line in enumerate(cells[header.line + 1 :], header.row + 1) if row not in skipped]
    for place in range(max([len(header.words), *map(len, lines)]) if header.words else 0):
        field, _word = header.columns.get(place, ("", ""))
        word, has_word = header.word_at(place), any(header.words[place : place + 1])
        below = [text for line in lines if place < len(line) and (text := squeezed(line[place]))]
        if not has_word and all(text.isdecimal() and len(text) <= len("9999") for text in below):  # empty, or serials
            continue
        if names.get(plain_word(word)) == "":  # somebody said that it is not to be read
            read_as[place] = ""
            continue
        unread = below if field not in TAKEN_OVER[kind] else []
        if kind == "deputies" and field in ("", "remark"):
            remarks = {text: as_remark(word, text) for text in below}
            unread = [text for text in below if not role_in(text) and remark_of([remarks[text]]) == Remark()]
        elif names_voting(word) or any(meanings(text) for text in below):
            unread = []
        used = field if field in TAKEN_OVER[kind] else "remark" if len(unread) < len(below) else ""
        read_as[place] = "" if used == "number" else used or (None if unread else "")
        if unread and len(unread) < len(below):
            findings.warn("remark_unread", header.row, word, words="；".join(list(dict.fromkeys(unread))[:MOST_NAMED]))
        elif unread:
            findings.warn("column_unread", header.row, word, word=word)
    return read_as


def kind_of(header: Header) -> Kind | None:
    """The kind of table as its header and title say; None when they say too little."""
    votes = {kind: sum(DISTINCTIVE.get(name) == kind for name in header.fields) for kind in KINDS}
    names = "".join((header.title, *header.titles, *header.words))
    if (
        "constituency" in header.fields
        and not _DEPUTIES.search(names)
        and ("选民" in names or "trade" in header.fields)
    ):
        votes["deputies"] -= 1  # voters have a constituency too
        votes["voters"] += 1
    if any(names_voting(word) for word in header.words):
        votes["attendance"] += 2
    if "选民代表" in header.title:
        votes["voters"] += 2
    if "应到" in header.title or "组成人员" in header.title:
        votes["attendance"] += 2
    if "title" in header.fields and "remark" in header.fields:
        votes["attendance"] += 2
    if "人大代表" in header.title and "应到" not in header.title:
        votes["deputies"] += 1
    if not any(votes.values()):  # a list of names and telephones: its sheet or file may say what it is
        votes |= {
            "voters": "选民代表" in names,
            "attendance": "应到" in names,
            "deputies": _DEPUTIES.search(names) is not None,
        }
    if not any(votes.values()) and {"group", "birth_month"} <= header.fields:
        return "deputies"
    best = max(KINDS, key=lambda kind: votes[kind])
    return best if votes[best] else None
