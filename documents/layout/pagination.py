"""Where the pages of a filled standard template break.

A short paper that runs over by a few lines, or nearly does, is set tighter (GB/T 9704-2012, 7.3.5.5). That rests on
`measuring`. Its last lines are also tied together, which holds however a word processor breaks the lines.
"""

import re
from collections.abc import Iterator, Sequence
from math import ceil
from typing import NamedTuple

from documents.layout.contents import CHAPTER, with_page_numbers
from documents.layout.house_style import TIGHTEST
from documents.layout.measuring import Text, measure
from documents.layout.page import PITCH, Page
from documents.layout.tables import fit_table
from documents.layout.titles import shape_title

_SLACK = 440  # stays free on the last page; with the remainder of a page, about a line
_FEW_LINES = 5 * PITCH  # are taken back from a page of text
_LITTLE = 0.35  # of a page is taken back from a form, which is best on one sheet
_SCALES = (0.97, 0.94, 0.91, 0.88, 0.86)
_SHORT_PAPER = 2  # pages; a longer one keeps its 22 lines a page
_RULE = 10
_BESIDE_A_TABLE = 140
_LAST_LINES, _SHORT_PARAGRAPH, _LONG_PARAGRAPH = 3, 4, 8
_NO_TEXT = frozenset({"Signature9704", "Date9704", "Note", "NoteRight", "Digest"})
_TIED_TEXT = '<w:pStyle w:val="Body"/><w:keepNext/>'
_SIGNATURE = '<w:pStyle w:val="Signature9704"/>'
_UNSHAPED = frozenset({"Title9704", "FormTitle", "Subtitle"})
_PROPERTIES = re.compile(
    r"<w:pPr>(<w:pStyle [^>]*>)?(<w:keepNext/>)?(<w:keepLines/>)?(<w:pageBreakBefore/>)?(<w:widowControl/>)?"
)
_HEIGHT = re.compile(r'(?<=<w:trHeight w:val=")\d+')
_LINE = re.compile(r'(?<=w:line=")\d+')
_WORDS = re.compile(r"(<w:t(?: [^>]*)?>).*</w:t>", re.DOTALL)


class Piece(NamedTuple):
    """A paragraph of `lines` lines, or a row (`lines` is 0) whose text is `pitch` high.

    `extra`: the space around a paragraph, or the least height of a row. `weight`: its lines that say something.
    `head`: the height of the heading that a row brings to a new page.
    """

    xml: str
    lines: int
    pitch: int
    extra: int
    weight: int
    keeps: bool
    head: int = 0

    def line(self, scale: float) -> int:
        line = int(self.pitch * scale)
        return TIGHTEST if line < TIGHTEST <= self.pitch else line

    def height(self, scale: float) -> float:
        if not self.lines:  # rows have more air than lines
            return max(self.pitch, self.extra * scale * scale) + _RULE
        return self.lines * (self.pitch if scale == 1 else self.line(scale)) + self.extra


def fit_pages(document: str, page: Page, pitch: int, *, above: int = 0, below: int = 0) -> str:
    """The XML of a paper, fitted. `above` and `below`: what a letter's frame will take of its first and last page."""
    if "<w:pict" in document:  # name cards
        return document
    begin, end = document.index("<w:body>") + len("<w:body>"), document.rindex("<w:sectPr")
    parts = list(_parts(_pieces(document[begin:end], page.text_width, pitch, is_text=bool(page.grid))))
    fitted = [
        _fitted(part, page, above if number == 1 else 0, below if number == len(parts) else 0)
        for number, part in enumerate(parts, 1)
    ]
    if CHAPTER.search(document):
        fitted = [with_page_numbers(fitted, [_pages_of(part, page, pitch) for part in fitted])]
    return "".join((document[:begin], *fitted, document[end:]))


def _pages_of(part: str, page: Page, pitch: int) -> int:
    pieces = list(_pieces(part, page.text_width, pitch, is_text=bool(page.grid)))
    return _laid_out(pieces, page.height - page.top - page.bottom, 0, 0, 1)[0]


def _pieces(body: str, room: int, pitch: int, *, is_text: bool) -> Iterator[Piece]:
    for tables_before, stretch in enumerate(body.split("</w:tbl>")):
        text, tag, table = stretch.partition("<w:tbl>")
        *paragraphs, rest = text.split("</w:p>")
        if is_text and paragraphs and tables_before:
            paragraphs[0] = _set_off(paragraphs[0], "before", pitch)
        if is_text and paragraphs and tag:
            paragraphs[-1] = _set_off(paragraphs[-1], "after", pitch)
        for xml in paragraphs:
            yield _paragraph(xml, room, pitch)
        rows = fit_table(table) if tag else []
        head = sum(max(row.least, row.text) for row in rows if row.is_head)
        for number, row in enumerate(rows, 1):
            xml = (rest + tag if number == 1 else "") + row.xml + ("</w:tbl>" if number == len(rows) else "")
            yield Piece(
                xml, 0, row.text, row.least, row.is_filled, row.keeps or row.is_head, 0 if row.is_head else head
            )
        if not rows and (rest or tag):
            yield Piece(rest + (f"{tag}{table}</w:tbl>" if tag else ""), 0, 0, 0, 0, keeps=False)


def _set_off(xml: str, side: str, pitch: int) -> str:
    """With air between it and a table. An empty line is air enough."""
    text, air = measure(xml, pitch), f'<w:spacing w:{side}="{_BESIDE_A_TABLE}"'
    if f'w:{side}="' in xml or (not text.lines[0] and text.pitch > _BESIDE_A_TABLE):
        return xml
    if "<w:spacing " in xml:
        return xml.replace("<w:spacing", air, 1)
    return _PROPERTIES.sub(lambda old: f'{old[0]}{air} w:line="{text.pitch}" w:lineRule="exact"/>', xml, count=1)


def _paragraph(xml: str, room: int, pitch: int) -> Piece:
    text = measure(xml, pitch)
    if text.style in _UNSHAPED and len(text.lines) == 1 and text.widths[0] > room:
        xml = _shaped(xml, text, room)
        text = measure(xml, pitch)
    lines = text.count(room)
    weight = lines if text.lines[0] and text.style not in _NO_TEXT else 0
    return Piece(f"{xml}</w:p>", lines, text.pitch, text.around, weight, text.keeps)


def _shaped(xml: str, text: Text, room: int) -> str:
    """A centred heading in lines of about one length, so that no character stands alone."""
    (words,) = text.lines
    fitting = int(len(words) * room / text.widths[0]) - 1
    lines = shape_title(words, min(fitting, int(room / (440 if "Title" in text.style else 320)) - 1))
    if len(lines) == 1:
        length = ceil(len(words) / ceil(len(words) / fitting))
        lines = tuple(words[at : at + length] for at in range(0, len(words), length))
    escaped = (line.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;") for line in lines)
    broken = '</w:t><w:br/><w:t xml:space="preserve">'.join(escaped)
    return _WORDS.sub(lambda old: f"{old[1]}{broken}</w:t>", xml)


def _parts(pieces: Iterator[Piece]) -> Iterator[list[Piece]]:
    """A cover, the text and each attachment begin a page of their own."""
    part: list[Piece] = []
    for piece in pieces:
        if part and "<w:pageBreakBefore/>" in piece.xml:
            yield part
            part = []
        part.append(piece)
        if 'w:type="page"' in piece.xml or "<w:sectPr" in piece.xml:
            yield part
            part = []
    if part:
        yield part


def _fitted(part: list[Piece], page: Page, above: int, below: int) -> str:
    room = page.height - page.top - page.bottom
    total = above + below + _SLACK + sum([piece.height(1) for piece in part])
    part = _tied(part, room, has_foot=bool(below))
    scale = _scale(part, room, above, below, _FEW_LINES if page.grid else room * _LITTLE) if total > room else 1
    return "".join([piece.xml if scale == 1 else _tightened(piece, scale) for piece in part])


def _tied(part: list[Piece], room: int, *, has_foot: bool) -> list[Piece]:
    """Signatures, notes and empty rows stay with the last lines of text or the last filled rows, and with no more."""
    tied, weight, height, at = list(part), 0, 0.0, len(part) - 1
    wanted = _LAST_LINES - any(_SIGNATURE in piece.xml for piece in part[-3:])
    while at >= 0 and weight < wanted:
        piece = part[at]
        is_short = piece.lines <= _SHORT_PARAGRAPH
        height += piece.height(1) if is_short else 2 * piece.pitch
        if height > room * (0.5 if weight else 0.7) or (weight and piece.lines > _LONG_PARAGRAPH):
            break  # LibreOffice would begin a long paragraph on a new page
        keeps = has_foot or at < len(part) - 1
        tied[at] = piece._replace(xml=_keeping(piece.xml, with_next=keeps, whole=is_short), keeps=keeps)
        weight, at = weight + piece.weight, at - 1
    # the template ties all that may be missing above a signature, not knowing what will be printed
    while weight > 1 and at >= 0 and _TIED_TEXT in part[at].xml and not part[at].xml.endswith("：</w:t></w:r></w:p>"):
        tied[at] = part[at]._replace(xml=part[at].xml.replace("<w:keepNext/>", ""), keeps=False)
        at -= 1
    return tied


def _keeping(xml: str, *, with_next: bool, whole: bool) -> str:
    keep, lines, widows = "<w:keepNext/>" * with_next, "<w:keepLines/>" * whole, "<w:widowControl/>" * (not whole)
    return _PROPERTIES.sub(lambda old: f"<w:pPr>{old[1] or ''}{old[2] or keep}{lines}{old[4] or ''}{widows}", xml)


def _scale(part: Sequence[Piece], room: int, above: int, below: int, few: float) -> float:
    """The least tightening that saves a page with little on it; 1 where there is none."""
    below += _SLACK
    pages, _used = _laid_out(part, room, above, below, 1)
    if pages > _SHORT_PAPER + 1:
        return 1
    untied, used = _laid_out(part, room, above, below, 1, ties=False)
    if untied == pages and used > few + below:
        return 1
    if _laid_out(part, room, above, below, _SCALES[-1])[0] == pages:
        return 1
    return next((scale for scale in _SCALES if _laid_out(part, room, above, below, scale)[0] < pages), 1)


def _laid_out(
    part: Sequence[Piece], room: int, above: int, below: int, scale: float, *, ties: bool = True
) -> tuple[int, float]:
    """The number of pages, and how much of the last is used."""
    pages, used, chain = 1, float(above), 0.0
    for piece in part:
        height = piece.height(scale)
        if used + height <= room:
            used += height
        else:
            line = piece.line(scale)
            staying = int((room - used) // line) * line if piece.lines > 1 else 0
            chain = chain if ties and not staying and chain < used else 0
            pages, used = pages + 1, chain + piece.head + height - staying
            while used > room and piece.lines:
                pages, used = pages + 1, used - room // line * line
        chain = chain + height if piece.keeps else 0
    return (pages, used + below) if used + below <= room else (pages + 1, below + (chain if ties else 0))


def _tightened(piece: Piece, scale: float) -> str:
    if not piece.lines:
        return _HEIGHT.sub(lambda old: str(round(int(old[0]) * scale * scale)), piece.xml)
    line = str(piece.line(scale))
    if _LINE.search(piece.xml):
        return _LINE.sub(line, piece.xml, count=1)
    return _PROPERTIES.sub(lambda old: f'{old[0]}<w:spacing w:line="{line}" w:lineRule="exact"/>', piece.xml, count=1)
