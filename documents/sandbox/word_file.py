"""Reads the paragraphs of a .docx, as Word counts them.

part of the file                      counted?                                     certainty
body, tables, content controls        yes                                          certain
text boxes                            yes (Word's box “包括文本框、脚注和尾注”)       likely
footnotes, endnotes that are cited    yes (the same box), without their numbers    likely
headers, footers, page numbers        no                                           likely
comments, document properties         no                                           certain
automatic numbers and bullets         yes, a bullet as one word                    likely
an inserted web page or file          yes, where it is kept inside this one        certain
linked pictures                       no, and they are never fetched               certain
tracked: inserted, moved to           yes                                          certain
tracked: deleted, moved from          no (Word counts them while it shows them)    likely
fields                                the result, never the code                   certain
hidden text                           no (Word counts it while it shows it)        likely
phonetic guide (ruby)                 the base, not the guide                      decided
formulas                              their letters                                decided
tab                                   a space                                      certain
line, column and page break           ends a word, no sign                         likely
no-break hyphen / optional hyphen     a hyphen / nothing                           likely
symbol from a symbol font             one sign of a 非中文单词                       decided
words in pictures, charts, SmartArt   no                                           likely
a drawing kept in two versions        one of them                                  certain
"""

from collections.abc import Callable
from xml.etree.ElementTree import Element

from documents.sandbox import FileError
from documents.sandbox.content import Content
from documents.sandbox.numbering import Numbering
from documents.sandbox.package import Package
from documents.sandbox.relations import Relation, all_relations, refuse_external, relations
from documents.sandbox.styles import Styles
from documents.sandbox.text import TextExtractor
from documents.sandbox.xml import parse

MAIN_TYPES = (
    "application/vnd.openxmlformats-officedocument.wordprocessingml.document.main+xml",
    "application/vnd.openxmlformats-officedocument.wordprocessingml.template.main+xml",
)
ORDINARY_NOTE = (None, "normal")
"""Notes of other types are the lines that separate the notes from the page."""


class WordParts:
    """The main part of a .docx, and the parts that it names. Opening refuses a file with active content."""

    def __init__(self, package: Package) -> None:
        self.package = package
        self.main = _main_part(package)
        self.related = relations(package, self.main)
        _refuse_active_content(package, self.related)
        self.bodies = _parsed(package, self.main).findall("w.body")
        styles = self.first("styles")
        self.styles = Styles(styles)
        self.numbering = Numbering(_numbering(package, self.related), styles)

    def first(self, kind: str) -> Element | None:
        """Return the first part that is related under this kind, such as `footnotes`."""
        return _first(self.package, self.related, kind)

    def notes(self, kind: str) -> dict[str, Element]:
        """Return the `footnotes` or the `endnotes` by their IDs."""
        root = self.first(kind)
        listed = root if root is not None else ()
        return {note.get("w.id", ""): note for note in listed if note.get("w.type") in ORDINARY_NOTE}


def read_word_file(package: Package, read_inserted: Callable[[bytes], Content] | None = None) -> Content:
    """The paragraphs are the body, then the cited notes. `read_inserted` reads a file that is kept inside this one."""
    parts = WordParts(package)
    related, styles = parts.related, parts.styles
    chunks = {relation.id: relation.target for relation in related if relation.kind == "aFChunk"}

    def inserted(relation_id: str) -> Content:
        chunk = package.part(chunks.get(relation_id, ""))
        if chunk is None or read_inserted is None:
            raise FileError("reading.external", address="altChunk")
        return read_inserted(chunk)

    body = TextExtractor(styles, parts.numbering, inserted)
    for child in parts.bodies:
        body.read(child)
    paragraphs = body.paragraphs
    for kind, cited in (("footnotes", body.footnotes), ("endnotes", body.endnotes)):
        notes = _notes(parts.notes(kind), cited, styles, body)
        body.add_special(kind, notes)
        paragraphs += notes
    for relation in related:
        if relation.kind in ("header", "footer") and not relation.external:
            edge = TextExtractor(styles)
            edge.read(_parsed(package, relation.target))
            body.add_special("headers", edge.paragraphs)
            body.add_uncounted(edge)
        elif relation.kind == "comments" and relation.target in package.names:
            body.uncounted["comments"] = _comments(_parsed(package, relation.target))
    uncounted = {kind: text for kind, texts in body.uncounted.items() if (text := "\n".join(filter(None, texts)))}
    return Content(paragraphs, body.rows, body.special_text, uncounted, body.unstruck)


def _comments(root: Element) -> list[str]:
    """One without words still names its author."""
    return ["".join(words.text or "" for words in comment.iter("w.t")) or "…" for comment in root.iter("w.comment")]


def _numbering(package: Package, related: list[Relation]) -> Element | None:
    """Some programs name the part and leave it out."""
    names = package.names
    return _first(package, [relation for relation in related if relation.target in names], "numbering")


def _main_part(package: Package) -> str:
    types = _parsed(package, "[Content_Types].xml")
    by_name = {element.get("PartName", "").lstrip("/"): element.get("ContentType", "") for element in types}
    by_ending = {element.get("Extension", "").lower(): element.get("ContentType", "") for element in types}
    for relation in relations(package, ""):
        if relation.kind == "officeDocument" and not relation.external:
            kind = by_name.get(relation.target) or by_ending.get(relation.target.rpartition(".")[2].lower(), "")
            if "macroEnabled" in kind:
                raise FileError("reading.macros")
            if kind not in MAIN_TYPES:
                raise FileError("reading.not_a_document")
            return relation.target
    raise FileError("reading.not_a_document")


def _refuse_active_content(package: Package, found: list[Relation]) -> None:
    """Refuse macros, controls, and content that Word would load from another computer."""
    names = [name.lower() for name in package.names]
    if any(name.endswith(("vbaproject.bin", "vbadata.xml")) or "/activex/" in name for name in names):
        raise FileError("reading.macros")
    refuse_external(all_relations(package))  # of headers, notes and settings too
    for relation in found:
        if relation.kind == "aFChunk" and relation.external:  # another file, inserted when Word opens this one
            raise FileError("reading.external", address=relation.target[:120])


def _parsed(package: Package, name: str) -> Element:
    data = package.part(name)
    if data is None:
        raise FileError("reading.damaged")
    return parse(data)


def _first(package: Package, found: list[Relation], kind: str) -> Element | None:
    for relation in found:
        if relation.kind == kind and not relation.external:
            return _parsed(package, relation.target)
    return None


def _notes(by_id: dict[str, Element], cited: list[str], styles: Styles, body: TextExtractor) -> list[str]:
    extractor = TextExtractor(styles)
    for number in dict.fromkeys(cited):
        if number in by_id:
            extractor.read(by_id[number])
    body.add_uncounted(extractor)
    return extractor.paragraphs
