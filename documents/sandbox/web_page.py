"""Reads the visible text of a web page, also of one packed in a single file (.mht). Nothing is fetched.

Python's parsers read the page; this module adds hidden text, list numbers and the rows of tables.
"""

import email
import re
from dataclasses import dataclass
from html.parser import HTMLParser
from typing import Final

from documents.decoding import decode
from documents.sandbox import FileError
from documents.sandbox.content import Collector, Content
from documents.sandbox.numbering import BULLET
from documents.sandbox.numerals import numeral

BLOCKS: Final = frozenset((
    "p", "div", "li", "ul", "ol", "dl", "dt", "dd", "table", "caption", "tr", "td", "th", "h1", "h2", "h3", "h4", "h5",
    "h6", "pre", "blockquote", "center", "section", "article", "header", "footer", "nav", "main", "hr", "body",
    "address", "figure", "figcaption", "form",
))  # fmt: skip
EMPTY: Final = frozenset(("br", "hr", "img", "meta", "link", "input", "col", "base", "area", "wbr", "embed", "source"))
UNSEEN: Final = frozenset(("script", "style", "title", "xml", "template", "select", "rt", "rp", "noscript", "svg"))
CLOSES: Final = {"p": ("p",), "li": ("li",), "td": ("td", "th"), "th": ("td", "th"), "tr": ("tr",)}
"""Elements whose end tag may be left out: the next of their kind ends them."""
DEEPEST: Final = 500
LONGEST_CELL: Final = 8
"""In paragraphs. A row with a longer cell lays out the page, and is no row of a table."""
LIST_STYLES: Final = {"a": "lowerLetter", "A": "upperLetter", "i": "lowerRoman", "I": "upperRoman"}
HIDDEN: Final = re.compile(r"display\s*:\s*none|mso-hide\s*:\s*all", re.IGNORECASE)
EDGE: Final = re.compile(r"mso-element\s*:\s*(header|footer)\b", re.IGNORECASE)
COMMENT: Final = re.compile(r"mso-element\s*:\s*comment|mso-special-character\s*:\s*comment", re.IGNORECASE)
WRAPPED_CHINESE: Final = re.compile(r"(?<=[\u3001-\u9fff\uff00-\uffef])\r?\n(?=[\u3001-\u9fff\uff00-\uffef])")
UNCOUNTED: Final = "uncounted"


def read_web_page(data: bytes) -> Content:
    """Raises FileError."""
    page = decode(data)  # pages often declare the wrong one of UTF-8 and GB2312
    if page is None:
        raise FileError("reading.damaged")
    reader = _Reader()
    # Word's marks around list numbers and pictures; older versions of Python raise on unknown ones
    reader.feed(re.sub(r"<!\[[^<>]{0,200}\]>", "", page).replace("<![", "&lt;!["))
    reader.close()
    reader.end_block()
    return reader.out.content()


def read_web_archive(data: bytes) -> Content:
    """The first page of the archive; the others are its headers and frames. Raises FileError."""
    for part in email.message_from_bytes(data.lstrip(b"\xef\xbb\xbf \t\r\n")).walk():
        if part.get_content_type() == "text/html" and isinstance(page := part.get_payload(decode=True), bytes):
            return read_web_page(page)
    raise FileError("reading.not_a_document")


@dataclass(slots=True)
class _Open:
    """`special`: the kind of text inside, where it is not counted. `start`: the first paragraph inside."""

    tag: str
    special: str
    keeps_lines: bool
    start: int
    next_number: int = 1
    style: str = ""
    is_layout: bool = False


class _Reader(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.out = Collector()
        self.open = [_Open("", "", keeps_lines=False, start=0)]
        self.label = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = {name: value or "" for name, value in attrs}
        self._close(CLOSES.get(tag, ()), within=("table", "ol", "ul"))
        parent = self.open[-1]
        if (tag in BLOCKS or tag == "br") and not parent.special:
            self.end_block()
        if tag in EMPTY or len(self.open) > DEEPEST:
            return
        special = parent.special or _special(tag, given)
        element = _Open(tag, special, parent.keeps_lines or tag == "pre", len(self.out.paragraphs))
        if tag == "ol":
            element.next_number = _number(given.get("start", ""), 1)
            element.style = LIST_STYLES.get(given.get("type", ""), "decimal")
        if tag == "li" and not special and not re.search(r"list-style[\w-]*\s*:\s*none", given.get("style", "")):
            number = _number(given.get("value", ""), parent.next_number)
            parent.next_number = number + 1
            self.label = f"{numeral(number, parent.style)}. " if parent.style else f"{BULLET} "
        self.open.append(element)

    def handle_endtag(self, tag: str) -> None:
        self._close((tag,), within=() if tag == "table" else ("table",))

    def handle_data(self, data: str) -> None:
        element = self.open[-1]
        if element.special:
            if element.special != UNCOUNTED:
                self.out.add_special(element.special, data)
        elif element.keeps_lines:
            first, *others = re.split("\r\n|\r|\n", data)
            self.out.line.append(first)
            for line in others:
                self.end_block()
                self.out.line.append(line)
        else:
            self.out.line.append(WRAPPED_CHINESE.sub("", data))

    def end_block(self) -> None:
        text = re.sub("[ \t\r\n\xa0]+", " ", "".join(self.out.line)).strip(" ")
        self.out.line = []
        if text:
            self.out.paragraphs.append(self.label + text)
            self.label = ""

    def _close(self, tags: tuple[str, ...], *, within: tuple[str, ...]) -> None:
        """End the innermost open element of these, and all inside it. The search stops at one of `within`."""
        for depth in range(len(self.open) - 1, 0, -1) if tags else ():
            if self.open[depth].tag in tags:
                while len(self.open) > depth:
                    self._end(self.open.pop())
                return
            if self.open[depth].tag in within:
                return

    def _end(self, element: _Open) -> None:
        if element.tag not in BLOCKS or element.special:
            return
        self.end_block()
        if element.tag == "li":
            self.label = ""
        elif element.tag in ("td", "th") and element.start == len(self.out.paragraphs):
            self.out.end_paragraph()
        elif element.tag == "tr" and not element.is_layout:
            self.out.end_row(element.start)
        if element.tag in ("td", "th") and len(self.out.paragraphs) - element.start > LONGEST_CELL:
            self.open[-1].is_layout = True


def _special(tag: str, given: dict[str, str]) -> str:
    style = given.get("style", "")
    if tag in UNSEEN or COMMENT.search(style) or given.get("class") == "msocomanchor":
        return UNCOUNTED
    if tag == "del":
        return "deleted_text"
    if EDGE.search(style):
        return "headers"
    return "hidden_text" if "hidden" in given or HIDDEN.search(style) else ""


def _number(digits: str, otherwise: int) -> int:
    return int(digits) if re.fullmatch("[0-9]{1,9}", digits) else otherwise
