"""Takes uploaded files in. Word files and photos are opened in the sandbox; PDFs are told by their first bytes."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from pathlib import PurePath
from typing import Final

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from documents.conversion.libreoffice import LibreOfficeMissing
from documents.errors import Refusal
from documents.extraction import ExtractedText, extract_text
from documents.extraction.reader import SAVED_AS_DOC
from documents.finals.changes import LABELS
from documents.photographs import MOST_PIXELS, UnreadablePhotograph, remove_position
from documents.sandbox import FileError, kinds
from documents.sandbox.limits import MAX_FILE, MEGABYTE
from documents.sandbox.package import Package
from documents.sandbox.word_file import read_word_file
from documents.wordcount import count

MAX_FILES: Final = 30
MAX_TOTAL: Final = 50 * MEGABYTE
WORD_TYPES: Final = {
    "docx": "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
    "doc": "application/msword",
    "wps": "application/vnd.ms-works",
    "odt": "application/vnd.oasis.opendocument.text",
    "txt": "text/plain",
}
SCAN_TYPES: Final = {
    "pdf": "application/pdf",
    "jpg": "image/jpeg",
    "png": "image/png",
    "tif": "image/tiff",
    "bmp": "image/bmp",
    "webp": "image/webp",
    "heic": "image/heic",
}
_BROKEN_NAME: Final = re.compile(r"(?<=\w)·[ \t\n]+(?=\w)")
_PAGE_NUMBER: Final = re.compile(r"[-—–－]{0,3}第?\d{0,3}页?(?:[,，/]?共?\d{1,3}页?)?[-—–－]{0,3}")
_ENDINGS: Final = {
    "PDF": "pdf",
    "JPEG": "jpg",
    "PNG": "png",
    "TIFF": "tif",
    "BMP": "bmp",
    "WEBP": "webp",
    "HEIC": "heic",
}


class UnfitUpload(Refusal):
    status = 422
    code = "finals.unfit_upload"
    what = gettext_lazy("The final version was not saved.")
    now = gettext_lazy("Upload one Word file, or a PDF, or a photo or scan of each page.")


@dataclass(frozen=True, slots=True)
class Upload:
    """`files`: (ending, bytes), in order, and unchanged but for the position of a photo.

    `lines`: the text of a Word file; None where none was read. What stands apart follows with its label.
    `unread`: "marks" where comments and struck-out text could not be read in this kind of file.
    """

    files: tuple[tuple[str, bytes], ...]
    lines: tuple[str, ...] | None = None
    has_tracked_changes: bool = False
    unread: tuple[str, ...] = ()


def read_upload(files: Sequence[tuple[str, bytes]]) -> Upload:
    """One Word file, or PDFs and pictures, each with its name. Raises UnfitUpload, FileRefused, ConversionFailed."""
    _check_sizes(files)
    endings = [_ENDINGS.get(kinds.kind_of(data), "") for _name, data in files]
    if all(endings):
        return Upload(tuple(_scan(ending, *file) for ending, file in zip(endings, files, strict=True)))
    name, data = files[endings.index("")]
    is_text = PurePath(name).suffix.lower() in (".txt", ".doc") and not kinds.other_kind(data)
    if not (kinds.kind_of(data) in {"ZIP", "OLE"} or kinds.markup_kind(data) or is_text):
        raise UnfitUpload(why=_("“%(name)s” is not a Word file, a PDF or a picture."), name=name)
    if len(files) > 1:
        raise UnfitUpload(why=_("“%(name)s” cannot be uploaded together with other files."), name=name)
    try:
        text = extract_text(data, name)
    except LibreOfficeMissing as missing:  # the sandbox has passed the file, but nothing here can convert it
        return Upload(((str(missing.facts["kind"]), data),))
    tracked = any(note.code == "deleted_text" for note in text.notes)
    ending = "doc" if text.kind in SAVED_AS_DOC else "txt" if text.kind == "text" else text.kind
    return Upload(((ending, data),), _lines(text) or None, tracked, ("marks",) if text.kind in SAVED_AS_DOC else ())


def _scan(ending: str, name: str, data: bytes) -> tuple[str, bytes]:
    try:
        return remove_position(data) or (ending, data)
    except UnreadablePhotograph as error:
        why = _("“%(name)s” could not be opened as a picture of up to %(limit)s megapixels.")
        raise UnfitUpload(why=why, name=name, limit=MOST_PIXELS // 10**6) from error


def lines_of_draft(word: bytes) -> tuple[str, ...]:
    """The text of a Word file, a paragraph or table row a line. Only for templates and generated papers."""
    try:
        content = read_word_file(Package(word))
    except FileError:
        return ()
    apart = tuple({**content.special_text, **content.uncounted}.items())
    paragraphs, rows, unstruck = tuple(content.paragraphs), tuple(content.rows), tuple(content.unstruck)
    return _lines(ExtractedText("", paragraphs, count(""), (), "docx", rows, apart, unstruck))


def media_type(file_name: str) -> str:
    ending = PurePath(file_name).suffix.lower().lstrip(".")
    return {**WORD_TYPES, **SCAN_TYPES, "zip": "application/zip"}.get(ending, "application/octet-stream")


def _check_sizes(files: Sequence[tuple[str, bytes]]) -> None:
    if not files:
        raise UnfitUpload(why=_("No file was chosen."))
    for name, data in files:
        if not data:
            raise UnfitUpload(why=_("“%(name)s” is empty."), name=name)
    sizes = [len(data) for _name, data in files]
    if len(files) > MAX_FILES or max(sizes) > MAX_FILE or sum(sizes) > MAX_TOTAL:
        raise UnfitUpload(why=limits(), now=_("Scan the pages into one PDF at a lower resolution, and upload that."))


def limits() -> str:
    sizes = {"files": MAX_FILES, "each": MAX_FILE // MEGABYTE, "total": MAX_TOTAL // MEGABYTE}
    return _("At most %(files)s files, %(each)s MB each and %(total)s MB in all.") % sizes


def _lines(text: ExtractedText) -> tuple[str, ...]:
    """A line break ends no row of a table, and no name is broken behind its dot."""
    paragraphs = list((dict(enumerate(text.paragraphs)) | dict(text.unstruck)).values())
    for number in {number for row in text.rows for number in range(*row)}:
        paragraphs[number] = paragraphs[number].replace("\n", " ")
    body = _BROKEN_NAME.sub("·", replace(text, paragraphs=tuple(paragraphs)).text_with_rows)
    lines = [line.strip(" \u3000") for line in body.split("\n") if line.strip()]
    apart = dict(text.apart)
    for kind, label in LABELS.items():
        pieces = [piece.strip() for piece in apart.get(kind, "").split("\n") if piece.strip()]
        if kind == "headers":  # they repeat for odd, even and first pages
            pieces = list(dict.fromkeys(piece for piece in pieces if not _is_page_number(piece)))
        lines += [label + piece for piece in pieces]
    return tuple(lines)


def _is_page_number(line: str) -> bool:
    return _PAGE_NUMBER.fullmatch("".join(line.split())) is not None
