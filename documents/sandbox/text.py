"""Extracts the paragraphs of one part of a .docx: the body, the notes, a header.

python-docx does not fit: Word's 字数, on which limits rest, includes text boxes, notes and automatic numbers.
"""

import re
from collections.abc import Callable, Iterator
from xml.etree.ElementTree import Element

from documents.sandbox import FileError
from documents.sandbox.content import Content
from documents.sandbox.fields import Fields
from documents.sandbox.numbering import BULLET, SELF_SPACING, Numbering
from documents.sandbox.styles import Styles

TRANSPARENT = frozenset(
    (
        *("w.hyperlink", "w.smartTag", "w.customXml", "w.ins", "w.moveTo"),
        *("w.fldSimple", "w.dir", "w.bdo", "w.sdtContent"),
        *("wx.sect", "wx.sub-section", "wx.pBdrGroup"),  # of Word 2003 XML
    )
)
"""Elements whose content is ordinary text."""
SIGNS = {"w.tab": "\t", "w.ptab": "\t", "w.br": "\n", "w.cr": "\n", "w.noBreakHyphen": "-"}
SYMBOL = re.compile("00[2-9A-F][0-9A-F]|F[0-8][0-9A-F]{2}")
"""Character codes in symbol fonts: below 256, or the same in the private use area."""
UNDERSTOOD = frozenset(("wps", "wpg", "wpc", "wpi", "wp14", "w14", "w15", "w16", "w16se", "a14", "am3d"))
"""Prefixes of extensions that current versions of Word support; for others Word shows the fallback."""
SHAPES = ("w.drawing", "w.pict", "w.object")
WORD_ART = "{urn:schemas-microsoft-com:vml}textpath"


class _Struck(str):
    """A piece of a line that is struck out. Word counts it."""

    __slots__ = ()


class TextExtractor:
    """After `read`: `paragraphs`, ids of the cited `footnotes` and `endnotes`, and `special_text`.

    `rows`: for each row of a table its first paragraph, and the one after its last.
    `inserted`: reads the file that a relationship's id names, where the text holds one (an export from the web).
    """

    def __init__(
        self, styles: Styles, numbering: Numbering | None = None, inserted: Callable[[str], Content] | None = None
    ) -> None:
        self._numbering = numbering or Numbering()
        self._inserted = inserted
        self.paragraphs: list[str] = []
        self.rows: list[tuple[int, int]] = []
        self.footnotes: list[str] = []
        self.endnotes: list[str] = []
        self.unstruck: list[tuple[int, str]] = []
        self.uncounted: dict[str, list[str]] = {"struck_text": [], "word_art": []}
        self._is_struck = False
        self._special: dict[str, list[str]] = {}
        self._styles = styles
        self._fields = Fields()
        self._paragraph = Element("w.p")
        self._line: list[str] = []
        self._joined: list[str] = []
        self._in_runs: dict[str, Callable[[Element], None]] = {
            "w.t": self._words,
            "w.fldChar": lambda mark: self._fields.mark(mark.get("w.fldCharType", "")),
            "w.instrText": lambda code: self._fields.instruct(code.text or ""),
            "w.footnoteReference": lambda mark: self.footnotes.append(mark.get("w.id", "")),
            "w.endnoteReference": lambda mark: self.endnotes.append(mark.get("w.id", "")),
            "w.sym": self._symbol,
            "w.ruby": self._ruby,
        }

    def add_special(self, kind: str, paragraphs: list[str]) -> None:
        """Add text of a special kind, such as hidden text; empty paragraphs are skipped."""
        self._special.setdefault(kind, []).extend(filter(None, paragraphs))

    @property
    def special_text(self) -> dict[str, str]:
        """Text by its kind."""
        return {kind: "\n".join(texts) for kind, texts in self._special.items() if texts}

    def add_uncounted(self, other: TextExtractor) -> None:
        """Take over what another part of the file hides or strikes out."""
        for kind, texts in other.uncounted.items():
            self.uncounted.setdefault(kind, []).extend(texts)
        self.uncounted.setdefault("hidden_elsewhere", []).append(other.special_text.get("hidden_text", ""))

    def read(self, root: Element) -> None:
        self._fields = Fields(root)
        self._blocks(root)
        if self._joined:
            self.paragraphs.append("".join(self._joined))
            self._joined = []

    def _blocks(self, parent: Element) -> None:
        for child in shown_children(parent):
            if child.tag == "w.p":
                self._read_paragraph(child)
            elif child.tag == "w.tr" and _tracked(child.find("w.trPr"), "w.del"):
                self._deleted(child)
            elif child.tag in ("w.tbl", "w.tr", "w.tc", "w.sdt") or child.tag in TRANSPARENT:
                start = len(self.paragraphs)
                self._blocks(child)
                if child.tag == "w.tr":
                    self.rows.append((start, len(self.paragraphs)))
            elif child.tag == "w.altChunk":
                self._insert(child.get("r.id", ""))

    def _insert(self, relation_id: str) -> None:
        if self._inserted is None:
            raise FileError("reading.external", address="altChunk")
        content, start = self._inserted(relation_id), len(self.paragraphs)
        self.paragraphs += content.paragraphs
        self.rows += [(start + first, start + last) for first, last in content.rows]
        for kind, text in content.special_text.items():
            self.add_special(kind, [text])

    def _read_paragraph(self, paragraph: Element) -> None:
        before, self._line = (self._paragraph, self._line), []
        self._paragraph = paragraph
        boxes: list[Element] = []
        self._inline(paragraph, boxes)
        self._joined += self._line
        self._paragraph, self._line = before
        if not _tracked(paragraph.find("w.pPr/w.rPr"), "w.del"):  # else Word joins it with the next paragraph
            self._end_paragraph(paragraph, self._numbering.next_label(paragraph) or _saved_label(paragraph))
            self._joined = []
        for box in boxes:
            self._box(box)

    def _end_paragraph(self, _paragraph: Element, label: str) -> None:
        """Add the pieces that were gathered as one paragraph. `label` is its automatic number."""
        text = "".join(self._joined)
        if struck := "".join(piece for piece in self._joined if isinstance(piece, _Struck)).strip():
            rest = "".join(piece for piece in self._joined if not isinstance(piece, _Struck))
            self.uncounted["struck_text"].append(struck)
            self.unstruck.append((len(self.paragraphs), label + rest))
        self.paragraphs.append(label + text if text.strip() else text)

    def _box(self, box: Element) -> None:
        outer, self._fields = self._fields, Fields(box)
        start = len(self.paragraphs)
        self._blocks(box)
        self.add_special("text_boxes", self.paragraphs[start:])
        self._fields = outer

    def _inline(self, parent: Element, boxes: list[Element]) -> None:
        for child in shown_children(parent):
            if child.tag == "w.r":
                self._run(child, boxes)
            elif child.tag == "w.sdt" or child.tag in TRANSPARENT:
                if child.tag == "w.fldSimple":
                    self._fields.check(child.get("w.instr", ""))
                self._inline(child, boxes)
            elif child.tag in ("w.del", "w.moveFrom"):
                self._deleted(child)
            elif child.tag in ("m.oMath", "m.oMathPara"):
                self._line += [letter.text or "" for letter in child.iter("m.t")]

    def _run(self, run: Element, boxes: list[Element]) -> None:
        if self._styles.hides(run, self._paragraph):
            self.add_special("hidden_text", ["".join(words.text or "" for words in run.iter("w.t"))])
            return
        self._is_struck = self._styles.strikes(run, self._paragraph)
        for child in shown_children(run):
            if child.tag in SHAPES:
                self._shape(child, boxes)
            elif child.tag in SIGNS:
                self._add(SIGNS[child.tag])
            elif reader := self._in_runs.get(child.tag):
                reader(child)

    def _shape(self, shape: Element, boxes: list[Element]) -> None:
        self.uncounted["word_art"] += [art.get("string", "") for art in shape.iter(WORD_ART)]
        boxes.extend(_text_boxes(shape))

    def _add(self, text: str) -> None:
        if self._fields.shows:
            self._line.append(_Struck(text) if self._is_struck else text)

    def _words(self, words: Element) -> None:
        text = (words.text or "").replace("\N{OBJECT REPLACEMENT CHARACTER}", "")
        self._add(text if words.get("xml.space") == "preserve" else text.strip(" \t\r\n"))

    def _symbol(self, symbol: Element) -> None:
        code = symbol.get("w.char", "").upper()
        if SYMBOL.fullmatch(code):
            self._add(chr(int(code, 16)))

    def _ruby(self, ruby: Element) -> None:
        base = ruby.find("w.rubyBase")
        for run in base if base is not None else ():
            if run.tag == "w.r":
                self._run(run, [])

    def _deleted(self, deleted: Element) -> None:
        self.add_special("deleted_text", ["".join(words.text or "" for words in deleted.iter("w.delText"))])


def _saved_label(paragraph: Element) -> str:
    """Word 2003 XML keeps each automatic number as it was shown."""
    saved = paragraph.find("w.pPr/w.listPr/wx.t")
    label = "" if saved is None else saved.get("wx.val", "").strip()
    if len(label) == 1 and not label.isnumeric():
        label = BULLET
    return f"{label} " if label and not label.endswith(SELF_SPACING) else label


def _tracked(properties: Element | None, mark: str) -> bool:
    return properties is not None and properties.find(mark) is not None


def shown_children(parent: Element) -> Iterator[Element]:
    """The children; of alternative versions (mc:AlternateContent) only the one that Word shows."""
    for child in parent:
        if child.tag == "mc.AlternateContent":
            for version in child:
                if version.tag == "mc.Fallback" or UNDERSTOOD.issuperset(version.get("Requires", "?").split()):
                    yield from shown_children(version)
                    break
        else:
            yield child


def _text_boxes(shape: Element) -> Iterator[Element]:
    for child in shown_children(shape):
        if child.tag == "w.txbxContent":
            yield child
        else:
            yield from _text_boxes(child)
