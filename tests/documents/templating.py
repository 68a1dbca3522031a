"""Edits templates as a user would in Word."""

import io
import zipfile

import docx
from docx.document import Document

from documents import zipping
from documents.samples import sample
from documents.templates import ErrorKind, Location, compile_template, default_file, find_errors
from tests.golden.reading_back import lines_of


def opened(kind: str) -> Document:
    return docx.Document(io.BytesIO(default_file(kind)))


def saved(document: Document) -> bytes:
    out = io.BytesIO()
    document.save(out)
    return out.getvalue()


def agenda(*lines: str) -> bytes:
    """An agenda template with these paragraphs only."""
    document = opened("agenda")
    for paragraph in list(document.paragraphs):
        paragraph._p.getparent().remove(paragraph._p)  # type: ignore[union-attr]
    for line in lines:
        document.add_paragraph(line)
    return saved(document)


def filled(*lines: str) -> list[str]:
    return lines_of(compile_template("agenda", agenda(*lines)).fill(sample("agenda")))


def error_of(data: bytes, kind: str = "agenda") -> tuple[ErrorKind, str, Location]:
    found = find_errors(kind, data)
    assert len(found) == 1
    return found[0].kind, found[0].placeholder, found[0].location


def with_part(data: bytes, name: str, change: object, *, new: bytes | None = None) -> bytes:
    with zipfile.ZipFile(io.BytesIO(data)) as archive:
        parts = {each: archive.read(each) for each in archive.namelist()}
    parts[name] = change(parts[name]) if callable(change) else new or b""
    return zipping.pack(parts.items())
