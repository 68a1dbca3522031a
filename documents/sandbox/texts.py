"""Chooses the reader of a text by the content of the file."""

import re
from collections.abc import Callable

from documents.decoding import decode
from documents.sandbox import FileError, kinds, opendocument
from documents.sandbox.compound import compound_kind
from documents.sandbox.content import Content
from documents.sandbox.package import Package, package_kind
from documents.sandbox.rtf import read_rtf
from documents.sandbox.web_page import read_web_archive, read_web_page
from documents.sandbox.word_file import read_word_file
from documents.sandbox.word_xml import read_word_xml

MARKUP_READERS: dict[str, Callable[[bytes], Content]] = {
    "rtf": read_rtf,
    "html": read_web_page,
    "mht": read_web_archive,
}


def read_text(data: bytes, *, is_inserted: bool = False) -> tuple[str, Content | None]:
    """The kind of the file and its text; no text where LibreOffice must convert it first. Raises FileError."""
    read_inserted = None if is_inserted else _read_inserted
    if kinds.kind_of(data) == "OLE":
        return compound_kind(data), None
    if kinds.kind_of(data) == "ZIP":
        package = Package(data)
        if package_kind(package) == "odt":
            opendocument.inspect(package)
            return "odt", None
        return "docx", read_word_file(package, read_inserted)
    if kind := kinds.markup_kind(data):
        return kind, read_word_xml(data, read_inserted) if kind == "xml" else MARKUP_READERS[kind](data)
    if kind := kinds.other_kind(data):
        raise FileError("reading.archive" if kind in kinds.ARCHIVES else "reading.wrong_kind", kind=kind)
    text = decode(data)
    if text is None:
        raise FileError("reading.not_a_document")
    return "text", Content(re.split("\r\n|\r|\n", text), [], {})


def _read_inserted(data: bytes) -> Content:
    kind, content = read_text(data, is_inserted=True)
    if content is None:
        raise FileError("reading.external", address=f"altChunk (.{kind})")
    if kind == "text" and any(kinds.PAGE.search(line.lower().encode()) for line in content.paragraphs):
        return read_web_page(data)  # a piece of a page, which begins with words
    return content
