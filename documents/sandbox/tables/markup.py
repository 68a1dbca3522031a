"""Web pages, and the XML of Excel and Word 2003. Many an “.xls” is one, and so is a table pasted from Word.

Python's parsers read the page; this module adds merged cells, and hidden and struck rows.
"""

import email
import re
from html.parser import HTMLParser

from documents.decoding import decode
from documents.sandbox.tables.flow import Cell, Flow
from documents.sandbox.tables.grid import MOST_COLUMNS

_AS_HTML = {"row": "tr", "cell": "td", "th": "td", "w:tbl": "table", "w:tr": "tr", "w:tc": "td", "w:p": "p"}
_LINES = frozenset(["br", "p", "div", "li", "h1", "h2", "h3", "h4", "h5", "h6", "caption", "section", "dd", "dt"])
_ROW = re.compile(r"<(?:tr|row|w:tr)(?=[\s>])", re.IGNORECASE)
_WORDS = re.compile(r">\s{0,80}[^<&\s]")
_UNSEEN = frozenset(
    [
        "script",
        "style",
        "title",
        "xml",
        "comment",
        "documentproperties",
        "o:documentproperties",
        "worksheetoptions",
        "excelworkbook",
        "officedocumentsettings",
        "w:bindata",
        "select",
    ]
)


def pages_in(data: bytes) -> list[str]:
    """The pages of a single-file web page (.mht)."""
    parts = (part for part in email.message_from_bytes(data).walk() if part.get_content_type() == "text/html")
    bodies = (part.get_payload(decode=True) for part in parts)
    return [decode(body) or "" for body in bodies if isinstance(body, bytes)]


def filled_rows(text: str) -> int:
    """A quick count, without parsing."""
    return sum(_WORDS.search(row) is not None for row in _ROW.split(text)[1:])


def read_markup(text: str, flow: Flow) -> None:
    reader = _Reader(flow)
    reader.feed(re.sub(r"<!\[(?!CDATA\[)[^<>]*>?", "", text))  # Word's <![if …]>
    reader.close()


class _Reader(HTMLParser):
    def __init__(self, flow: Flow) -> None:
        super().__init__()
        self._flow = flow
        self._unseen = self._sheet = ""

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        tag, given = _AS_HTML.get(tag, tag), {name: value or "" for name, value in attrs}
        numbers = {name: int(value) for name, value in given.items() if re.fullmatch(r"[0-9]{1,6}", value)}
        style = given.get("style", "").replace(" ", "").lower()
        if tag in _UNSEEN:
            self._unseen = self._unseen or tag
        elif tag == "worksheet":
            self._sheet = given.get("ss:name", "")
        elif tag == "table":
            self._flow.begin_table(self._sheet)
        elif tag == "tr":
            self._flow.begin_row()
            self._flow.row.hidden = "display:none" in style or given.get("ss:hidden") == "1"
        elif tag == "td":
            across = numbers.get("colspan") or numbers.get("ss:mergeacross", 0) + 1
            down = numbers.get("rowspan") or numbers.get("ss:mergedown", 0) + 1
            self._flow.begin_cell(Cell([], across, down, column=min(numbers.get("ss:index", 1) - 1, MOST_COLUMNS)))
        elif tag in _LINES:
            self._flow.write("\n")
        if tag in {"s", "strike", "del"} or "line-through" in style:
            self._flow.row.struck = True

    def handle_endtag(self, tag: str) -> None:
        tag = _AS_HTML.get(tag, tag)
        if tag == self._unseen:
            self._unseen = ""
        elif tag in {"td", "tr"}:
            self._flow.end_cell()
        elif tag == "table":
            self._flow.end_table()
        elif tag in _LINES - {"br"} and not self._flow.cell.pieces:
            self._flow.write("\n")

    def handle_data(self, data: str) -> None:
        if not self._unseen:
            self._flow.write(re.sub(r"[ \t\r\n]+", " ", data))
