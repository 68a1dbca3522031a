"""What an importer declares: its columns, and how their cells are read. `records.read_records` does the rest."""

import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import KW_ONLY, dataclass, field
from decimal import Decimal, InvalidOperation
from typing import TYPE_CHECKING

from documents.numerals import read_numeral
from documents.spelling import NO_NAMES, Spellings
from evaluation.base.table_reader.cells import squeezed, text_of
from evaluation.base.table_reader.headers import Like, chosen_fields, plain_word
from evaluation.base.table_reader.namesakes import Namesakes
from evaluation.base.table_reader.sheets import Cells

if TYPE_CHECKING:
    from evaluation.base.table_reader.records import ListReader

YES = frozenset(["是", "√", "✓", "✔", "☑", "✅", "∨", "v", "有", "1", "y", "yes", "true", "对", "是的"])
NO = frozenset(["否", "×", "✕", "✗", "✘", "☒", "❌", "╳", "x", "无", "0", "n", "no", "false", "不是", "没有"])
_NOT = r"[并尚从均暂]?[未没不无非](?:有|是|曾|能|属于?)?[作做]?"
NUMBERING = ("序号", "序", "行号", "No.")
POSTS = r"^(?:工作|所在)?单位(?:.?职务)?$|^职务$"  # beside a name in any list; nobody expects them to be saved


@dataclass(frozen=True, slots=True)
class Column:
    """One column of a kind of table.

    words     what offices write above it, the usual word first
    like      a pattern for other such words
    read      a cell → its value, or None if it is not understood; that is the finding `wrong`
    needed    the table must have the column, and each row a value in it
    empty     the value of an empty cell
    choices   for a closed list, the words offered when a value is not understood
    suspect   if the column is missing and an unknown one has only such cells, somebody is asked which it is
    repeats   several columns may be this one; the layout's `complete` reads them
    shared    as `repeats`, and the record has a value for them together
    joined    several columns may be this one, and their cells are one text
    apart     several columns may be this one, and each filled cell is a record
    in_title  a pattern that finds the value for all rows in the title or the sheet's name, if the column is missing
    for_all   if the column is missing, somebody is asked for one value for all rows
    yearless  a day such as 12月21日 is of the one year that the title or the sheet's name states
    keeps_dashes  “/” and “无” are not taken for an empty cell
    gist      the part of an unknown value that is asked about
    in_words  what a preview shows of a cell in place of its value, if anything
    """

    field: str
    words: tuple[str, ...]
    _: KW_ONLY
    like: str = ""
    read: Callable[[object], object] = text_of
    wrong: str = "unreadable"
    needed: bool = False
    empty: object = None
    choices: tuple[str, ...] = ()
    longest: int = 0
    suspect: Callable[[object], object] | None = None
    repeats: bool = False
    shared: bool = False
    joined: bool = False
    apart: bool = False
    in_title: str = ""
    for_all: bool = False
    yearless: bool = False
    keeps_dashes: bool = False
    gist: Callable[[str], str] = str
    in_words: Callable[[str], str] | None = None

    @property
    def holds_days(self) -> bool:
        return self.wrong == "day_unreadable"

    @property
    def may_recur(self) -> bool:
        return self.repeats or self.shared or self.joined or self.apart


@dataclass(frozen=True, slots=True)
class Layout:
    """A kind of table. Its first column says what a row is about: a person, unless `people` is false.

    content      a row in which this field is empty says nothing yet, and is skipped
    says_nothing whether a text in that field is as good as none
    begun_by     fields that show that such a row was meant to say something
    one_of       fields of which the table must have at least one
    unique       fields that no two rows may share
    passed_over  a pattern for columns that are known and not needed
    carried      keys that a row without a name takes from the row above it
    may_be_nameless  a row without a name is about nobody, and takes the `carried` keys only if the clerk says so
    rearrange    turns a sheet of another shape into lists, keeping the numbers of its rows
    complete     reads what depends on several cells, and changes the values of a list's records
    printed      the roster's names with marks
    spellings    the names on record: a name is read as it is spelt there, whatever signs that holds
    namesakes    what the roster knows of those who share a name
    year         the one year that is imported; of a file with sheets for several, the others are left
    """

    kind: str
    columns: Sequence[Column]
    _: KW_ONLY
    people: bool = True
    content: str = ""
    says_nothing: Callable[[str], bool] | None = None
    begun_by: tuple[str, ...] = ()
    one_of: tuple[str, ...] = ()
    unique: tuple[str, ...] = ()
    passed_over: str = POSTS
    carried: tuple[str, ...] = ()
    may_be_nameless: bool = False
    rearrange: Callable[[Cells], Cells] | None = None
    complete: Callable[[ListReader], None] | None = None
    printed: tuple[str, ...] = ()
    spellings: Spellings = NO_NAMES
    namesakes: Namesakes = field(default_factory=dict)
    year: int = 0

    def key_of(self, column: Column) -> str:
        """What headers, corrections and answers call a column. The first is always "name"."""
        return "name" if column is self.columns[0] else column.field

    @property
    def by_key(self) -> dict[str, Column]:
        return {self.key_of(column): column for column in self.columns}

    def names(self, answers: Mapping[str, str]) -> dict[str, str]:
        """Word of a column → key, with what somebody has matched by hand; empty for one that is not to be read."""
        words = dict.fromkeys(NUMBERING, "number")
        words |= {plain_word(word): key for key, column in self.by_key.items() for word in column.words}
        return words | {word: field for word, field in chosen_fields(answers).items() if field in {"", *self.by_key}}

    @property
    def like(self) -> Like:
        return [(key, re.compile(column.like)) for key, column in self.by_key.items() if column.like]


def read_text(value: object) -> str:
    """A text with its paragraphs."""
    return value.replace("\r\n", "\n").strip() if isinstance(value, str) else text_of(value)


def read_yes(value: object, about: str = "") -> bool | None:
    """是, √, Y, TRUE and their opposites. `about` is a pattern for what the column asks: 已发言, 没有发言."""
    text = squeezed(value).lower().rstrip("\ufe0f。.")
    if text in NO or re.fullmatch(rf"{_NOT}(?:{about})?过?", text):
        return False
    return True if text in YES or (text and re.fullmatch(rf"(?:已经?|有|是|属于)?(?:{about})?", text)) else None


def may_be_thousands(value: object) -> bool:
    """Whether a text such as 1.200 may as well mean 1200. A cell that holds a number has only one meaning."""
    return isinstance(value, str) and bool(re.fullmatch(r"[+−-]?[1-9][.,][0-9]{3}[^\d.,Ee]*", squeezed(value)))


def read_number(value: object, units: str = "") -> Decimal | None:
    """88, 88.5 or, with the unit 分, 88分 and 八十八分. 1,234 and 1.200 could be two numbers, and are not read."""
    if re.search(r"\d \d", text_of(value)) or may_be_thousands(value):  # two figures in one cell, or two readings
        return None
    text = f"{value:.10g}" if isinstance(value, float) else squeezed(value).rstrip(units).replace("−", "-")
    is_numeral = re.fullmatch(r"[零〇一二两三四五六七八九]|[二三四五六七八九]?十[一二三四五六七八九]?", text)
    if is_numeral and (number := read_numeral(text)) is not None:
        return Decimal(number)
    text = re.sub(r"^(-?\d+),(\d{1,2})$", r"\1.\2", text)
    try:
        return Decimal(text) if re.fullmatch(r"[+-]?[0-9.]{1,15}(?:[Ee][+-]?[0-9]{1,2})?", text) else None
    except InvalidOperation:
        return None
