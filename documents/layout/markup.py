"""Parses the wording of a paper: plain text in which the beginning of a line gives its style.

@official            the page, a key of `page.PAGES`; the first line
# title              ## subtitle          > 主送机关          = centred
一、…  #1 …          heading of the first level       （一）…  #2 …   of the second
~ signature          ~~ date              + 附件：…           ! 附件1 (on a new page)
- small note         ^ what the host does (主持提示)
: 出席：…            a list of people in a 纪要
& a paragraph of the text that stays on the page of what follows it
-- a new page         == the end of a cover, which has no page number
[table 8 20 20]      column widths in parts; then rows, cells divided by ¦, then [end]
[head] a ¦ b         a heading row, repeated on every page
[row 20] a ¦ <b      a row at least 20 mm high; < left-aligned, 3× covers three columns, // new line,
                     ** heading type, = a bar as long as its blanks
[row 20 keep] a ¦ b  a row that stays on the page of what follows it
anything else        a paragraph of the text; an empty line is an empty line
"""

import re
from dataclasses import dataclass, field

_PREFIXES = {
    "##": "Subtitle", "#1": "Heading1", "#2": "Heading2", "%": "FormTitle", "#": "Title9704",
    ">": "Addressee", "=": "Centered",
    "~~": "Date9704", "~": "Signature9704", "+": "Attachment", "!": "AttachmentMark", "--": "Break", "==": "Cover",
    "``": "Digest", "->": "NoteRight", "-": "Note", "[card]": "NameCard", "[plate]": "NamePlate", "^": "Stage",
    ":": "Attendance",
}  # fmt: skip
_HEADINGS = (
    (re.compile(r"[一二三四五六七八九十]+、"), "Heading1"),
    (re.compile(r"（[一二三四五六七八九十]+）"), "Heading2"),
)
_MARKER = re.compile(r"\{\{[#?^/][^{}|]*\}\}")
_MAX_HEADING = 40


@dataclass(frozen=True, slots=True)
class Paragraph:
    """One paragraph; `style` is the id of a style in `styles.STYLES`, or one that `word_file` sets by itself."""

    style: str
    text: str
    keep: bool = False


@dataclass(frozen=True, slots=True)
class Cell:
    lines: tuple[str, ...]
    style: str
    span: int = 1


@dataclass(frozen=True, slots=True)
class Row:
    """One row. `height`: minimum in millimetres; 0: the default."""

    cells: tuple[Cell, ...]
    head: bool = False
    height: float = 0
    keep: bool = False


@dataclass(slots=True)
class Table:
    """One table. `widths`: shares of the text width, in any unit."""

    widths: tuple[float, ...]
    size: str = ""  # small, large or empty
    ruled: bool = True
    rows: list[Row] = field(default_factory=list)


Block = Paragraph | Table


@dataclass(slots=True)
class Wording:
    page: str
    blocks: list[Block]


def parse(text: str) -> Wording:
    """The first line of a wording names the page (`@official`)."""
    lines = text.rstrip("\n").split("\n")
    page = lines[0].removeprefix("@")
    blocks: list[Block] = []
    table: Table | None = None
    for line in lines[1:]:
        if line.startswith(("[table ", "[lines ")):
            table = _table(line)
            blocks.append(table)
        elif line == "[end]":
            table = None
        elif table is not None:
            table.rows.append(_row(line))
        else:
            blocks.append(_paragraph(line))
    return Wording(page, blocks)


def _table(line: str) -> Table:
    words = line.strip("[]").split()
    size = words.pop() if words[-1].isalpha() else ""
    return Table(tuple(float(word) for word in words[1:]), size, ruled=words[0] == "table")


def _paragraph(line: str) -> Paragraph:
    if _MARKER.fullmatch(line):
        return Paragraph("Marker", line)
    prefix, _, rest = line.partition(" ")
    if prefix == "&":
        return Paragraph("Body", rest, keep=True)
    if prefix in _PREFIXES:
        return Paragraph(_PREFIXES[prefix], rest)
    short = len(line) <= _MAX_HEADING
    style = next((name for pattern, name in _HEADINGS if short and pattern.match(line)), "Body")
    return Paragraph(style, line)


def _row(line: str) -> Row:
    kind, _, rest = line.partition("] ")
    words = kind.removeprefix("[").split()
    head, keep = words[0] == "head", words[-1] == "keep"
    words = words[:-1] if keep else words
    height = float(words[1]) if len(words) > 1 else 0
    return Row(tuple(_cell(cell.strip(), head=head) for cell in rest.split("¦")), head, height, keep)


def _cell(text: str, *, head: bool) -> Cell:
    span = 1
    if found := re.match(r"(\d+)×", text):
        span, text = int(found[1]), text[found.end() :]
    style = "CellHead" if head else "Cell"
    if text.startswith("<"):
        style, text = "CellLeft", text[1:]
    elif text.startswith("="):
        style, text = "CellBar", text[1:]
    elif "**" in text:  # also behind the mark of a list that begins in this cell
        style, text = "CellHead", text.replace("**", "", 1)
    return Cell(tuple(part.strip() for part in text.split("//")), style, span)
