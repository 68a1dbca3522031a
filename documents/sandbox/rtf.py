"""Reads Rich Text (RTF 1.9.1) by the rules of `word_file`. Automatic numbers stand in the file as text.

striprtf does not fit: it puts hidden and deleted text into the report.
"""

import re
from dataclasses import dataclass, replace
from typing import Final

from documents.sandbox import FileError
from documents.sandbox.content import Collector, Content
from documents.sandbox.fields import Fields
from documents.sandbox.limits import MAX_XML_DEPTH
from documents.sandbox.numbering import BULLET, SELF_SPACING

TOKEN: Final = re.compile(
    rb"\\(?P<word>[a-zA-Z]{1,32})(?P<number>-?[0-9]{1,10})? ?|\\'(?P<byte>[0-9a-fA-F]{2})|\\(?P<sign>.)"
    rb"|(?P<brace>[{}])|(?P<text>[^\\{}\r\n]+)|[\r\n]+|\\",
    re.DOTALL,
)
BODY, SKIPPED, CODE, LABEL, FONTS = "body", "skipped", "code", "label", "fonts"
DESTINATIONS: Final = {
    **dict.fromkeys(("colortbl", "stylesheet", "info", "pict", "objdata", "nonshppict", "shprslt", "sp"), SKIPPED),
    **dict.fromkeys(("listtable", "listoverridetable", "revtbl", "xe", "tc", "nonesttables", "pn"), SKIPPED),
    **dict.fromkeys(("ftnsep", "ftnsepc", "aftnsep", "aftnsepc", "annotation", "template"), SKIPPED),
    **{edge + page: "headers" for edge in ("header", "footer") for page in ("", "l", "r", "f")},
    "footnote": "footnotes",
    "shptxt": "text_boxes",
    "fldinst": CODE,
    "fonttbl": FONTS,
    "listtext": LABEL,
    "pntext": LABEL,
}
COUNTED_APART: Final = ("text_boxes", "footnotes")
SIGNS: Final = {
    "tab": "\t", "line": "\n", "page": "\n", "emdash": "—", "endash": "–", "bullet": "•", "emspace": " ",
    "enspace": " ", "lquote": "‘", "rquote": "’", "ldblquote": "“", "rdblquote": "”", "~": "\xa0", "_": "-",
}  # fmt: skip
PARAGRAPH_ENDS: Final = ("par", "cell", "nestcell", "sect", "\n", "\r")
CODE_PAGES: Final = {0: 1252, 128: 932, 129: 949, 134: 936, 136: 950, 161: 1253, 204: 1251, 238: 1250}
"""By the character set of a font."""
ENCODINGS: Final = {936: "gb18030", 54936: "gb18030", 65001: "utf-8"} | {
    page: f"cp{page}" for page in (874, 932, 949, 950, *range(1250, 1259))
}


@dataclass(slots=True)
class Group:
    """What holds between a pair of braces. `substitutes`: the signs behind a Unicode character, for older programs."""

    destination: str = BODY
    font: int | None = None
    substitutes: int = 1
    is_hidden: bool = False
    is_deleted: bool = False


def read_rtf(data: bytes) -> Content:
    """Raises FileError."""
    return _Reader().read(data)


class _Reader:
    def __init__(self) -> None:
        self.out = Collector()
        self.group = Group()
        self.outer: list[Group] = []
        self.apart: dict[str, list[str]] = {CODE: [], LABEL: []}
        self.pending = bytearray()  # the two bytes of a Chinese character may come in two tokens
        self.code_page, self.default_font = 936, 0
        self.fonts: dict[int | None, int] = {}
        self.to_skip = self.row_start = 0
        self.is_optional = self.is_in_table = False

    def read(self, data: bytes) -> Content:
        position = 0
        while token := TOKEN.match(data, position):
            position = token.end()
            if token["word"] == b"bin":
                position += max(int(token["number"] or 0), 0)
            else:
                self._token(token)
            if not self.outer:
                return self._content()
        raise FileError("reading.damaged")  # cut off before its last brace

    def _token(self, token: re.Match[bytes]) -> None:
        if token["byte"] or token["text"] or token["sign"] in (b"\\", b"{", b"}"):
            signs = bytes.fromhex(token["byte"].decode()) if token["byte"] else token["text"] or token["sign"]
            if self.group.destination != SKIPPED:
                self.pending += signs[self.to_skip :]
            self.to_skip = max(self.to_skip - len(signs), 0)
        elif token.lastgroup:
            self._flush()
            self.to_skip = 0
            if token["brace"]:
                self._open() if token["brace"] == b"{" else self._close()
            else:
                self._control((token["word"] or token["sign"]).decode("latin-1"), int(token["number"] or 1))

    def _open(self) -> None:
        if len(self.outer) > MAX_XML_DEPTH:
            raise FileError("reading.hostile_xml")
        self.outer.append(self.group)
        self.group = replace(self.group)

    def _close(self) -> None:
        closed, self.group = self.group.destination, self.outer.pop()
        if closed == self.group.destination or closed not in self.apart:
            return
        if closed not in (CODE, LABEL):
            self.apart[closed].append("\n")
            return
        text, self.apart[closed] = "".join(self.apart[closed]).strip(), []
        if closed == CODE:
            Fields().check(text)
        elif text:
            is_bullet = len(text) == 1 and (text.isascii() or not text.isnumeric()) and not text.isdigit()
            self._write(text if text.endswith(SELF_SPACING) else f"{BULLET if is_bullet else text} ")

    def _control(self, word: str, number: int) -> None:
        is_optional, self.is_optional = self.is_optional, word == "*"
        if word in ("objautlink", "objupdate"):
            raise FileError("reading.external", address=word)
        if self.group.destination == SKIPPED:
            return
        if word in DESTINATIONS:
            self.group.destination = DESTINATIONS[word]
        elif is_optional and word not in ("shpinst", "nesttableprops"):
            self.group.destination = SKIPPED
        elif word == "u":
            self._write(chr(number % 0x10000))
            self.to_skip = self.group.substitutes
        elif word in SIGNS:
            self._write(SIGNS[word])
        elif word in (*PARAGRAPH_ENDS, "row", "intbl", "pard"):
            self._structure(word)
        else:
            self._format(word, number)

    def _structure(self, word: str) -> None:
        if self.group.destination != BODY:
            self._write("\n" if word in PARAGRAPH_ENDS else "")
        elif word in ("intbl", "pard"):
            self.is_in_table = word == "intbl"
        elif word == "row":
            self.out.end_row(self.row_start)
            self.row_start = len(self.out.paragraphs)
        elif not self.group.is_deleted:
            self.out.end_paragraph()
            if not self.is_in_table and not word.endswith("cell"):
                self.row_start = len(self.out.paragraphs)

    def _format(self, word: str, number: int) -> None:
        match word:
            case "f":
                self.group.font = number
            case "fcharset" if number in CODE_PAGES:
                self.fonts[self.group.font] = CODE_PAGES[number]
            case "ansicpg":
                self.code_page = number
            case "deff":
                self.default_font = number
            case "uc":
                self.group.substitutes = max(number, 0)
            case "v":
                self.group.is_hidden = bool(number)
            case "deleted":
                self.group.is_deleted = bool(number)
            case "plain":
                self.group = Group(self.group.destination, substitutes=self.group.substitutes)

    def _flush(self) -> None:
        if not self.pending:
            return
        page = self.fonts.get(self.default_font if self.group.font is None else self.group.font, self.code_page)
        # Word names a Western font for Chinese text too, and leaves the choice to the code page of the file
        pages = (self.code_page, page) if page == CODE_PAGES[0] else (page, self.code_page)
        signs, self.pending = bytes(self.pending), bytearray()
        try:
            text = signs.decode(ENCODINGS.get(pages[0], "cp1252"))
        except UnicodeDecodeError:
            text = signs.decode(ENCODINGS.get(pages[1], "cp1252"), "replace")
        self._write(text)

    def _write(self, text: str) -> None:
        destination = self.group.destination
        if destination in (SKIPPED, FONTS):
            return
        if destination != CODE and (self.group.is_deleted or self.group.is_hidden):
            destination = "deleted_text" if self.group.is_deleted else "hidden_text"
        (self.out.line if destination == BODY else self.apart.setdefault(destination, [])).append(text)

    def _content(self) -> Content:
        if self.out.line:
            self.out.end_paragraph()
        self.out.paragraphs = [_paired(paragraph) for paragraph in self.out.paragraphs]
        for kind, pieces in self.apart.items():
            if kind not in (CODE, LABEL):
                text = _paired("".join(pieces))
                self.out.add_special(kind, text)
                if kind in COUNTED_APART:
                    self.out.paragraphs += filter(None, map(str.strip, text.split("\n")))
        return self.out.content()


def _paired(text: str) -> str:
    """A character outside the first plane is written as two halves."""
    return text.encode("utf-16-le", "surrogatepass").decode("utf-16-le", "replace")
