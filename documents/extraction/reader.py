"""Extracts the text of an uploaded file, and counts it."""

import json
import sys
from dataclasses import dataclass, replace
from pathlib import PurePath
from typing import Any, Final

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as _

from documents import isolation
from documents.blocks import Block, blocks_from
from documents.conversion.uploads import as_docx
from documents.extraction.errors import REFUSALS, Empty, TooDemanding, TooLarge
from documents.sandbox.limits import MAX_FILE
from documents.wordcount import Count, count

KNOWN_ENDINGS = ("doc", "docx", "odt", "wps", "txt", "rtf")
SAVED_AS_DOC = ("rtf", "html", "mht", "xml")
"""Kinds that websites and older programs call .doc, and that Word opens under that name."""
SANDBOX: Final = (sys.executable, "-m", "documents.sandbox")
VISIBLE: Final = (sys.executable, "-m", "documents.sandbox.visible")
SANDBOX_TIMEOUT: Final = 40  # seconds; the process itself limits its processor time
NOTES: Final[dict[str, Promise]] = {
    "deleted_text": _(
        "Tracked deletions were not counted (words: %(words)s). Word counts them when changes are shown."
    ),
    "hidden_text": _("Hidden text was not counted (words: %(words)s). Word counts it when it is shown."),
    "headers": _("Headers and footers were not counted (words: %(words)s), as in Word."),
    "text_boxes": _("Text boxes were counted (words: %(words)s), as in Word when set to include them."),
    "footnotes": _("Footnotes were counted (words: %(words)s), as in Word when set to include them."),
    "endnotes": _("Endnotes were counted (words: %(words)s), as in Word when set to include them."),
    "converted": _("The file was converted from .%(kind)s before the words were counted."),
    "network_open": _("This server could not block network access during conversion."),
    "name_differs": _("The file name ends in .%(name)s, but the content is .%(kind)s and was read as such."),
    "no_text": _("No text was found. If the pages are scanned images, you need to type the text."),
}

LONGEST_ROW = 150  # characters


@dataclass(frozen=True, slots=True)
class Note:
    """A remark about the count. `code`: a key of NOTES. `words`: the 字数 of the text concerned."""

    code: str
    words: int | None = None
    kind: str = ""
    name: str = ""

    def __str__(self) -> str:
        return str(NOTES[self.code]) % {"words": self.words, "kind": self.kind, "name": self.name}


LONGEST_ROW = 150  # characters


@dataclass(frozen=True, slots=True)
class ExtractedText:
    """`text`: the counted text, one paragraph a line. `kind`: text, docx, doc, odt, wps or one of SAVED_AS_DOC.

    `rows`: for each row of a table its first paragraph, and the one after its last.
    `apart`: text that is not in the paragraphs, or is special there, by its kind. `unstruck`: as in `Content`.
    """

    text: str
    paragraphs: tuple[str, ...]
    count: Count
    notes: tuple[Note, ...]
    kind: str
    rows: tuple[tuple[int, int], ...] = ()
    apart: tuple[tuple[str, str], ...] = ()
    unstruck: tuple[tuple[int, str], ...] = ()

    @property
    def text_with_rows(self) -> str:
        """The text with every row of a table on one line, and tabs between its cells."""
        lines: list[str] = []
        done = 0
        for start, end in sorted(self.rows, key=lambda row: (row[0], -row[1])):  # of tables in tables, the outer one
            if start >= done:
                lines += [*self.paragraphs[done:start], "\t".join(self.paragraphs[start:end])]
                done = end
        return "\n".join([*lines, *self.paragraphs[done:]])

    def with_short_rows(self, longest: int = LONGEST_ROW) -> str:
        """The same for rows of up to so many characters. Longer ones only lay a page out, and keep their paragraphs."""
        rows = tuple(row for row in self.rows if sum(map(len, self.paragraphs[slice(*row)])) <= longest)
        return replace(self, rows=rows).text_with_rows.strip()


def extract_text(data: bytes, filename: str) -> ExtractedText:
    """Read an uploaded file. Raises a FileRefused, LibreOfficeMissing or ConversionFailed.

    Converting may need a minute and a half for .doc, .odt and .wps: call it in a background job.
    """
    if not data:
        raise Empty
    if len(data) > MAX_FILE:
        raise TooLarge(megabytes=-(-len(data) >> 20), limit=MAX_FILE >> 20)
    answer = _parse(data)
    kind = str(answer["kind"])
    notes = _check_name(filename, kind)
    if "paragraphs" not in answer:
        answer = _parse(_convert(data, kind))
        notes.append(Note("converted", kind=kind))
        if not isolation.can_isolate():
            notes.append(Note("network_open"))
    notes += [Note(code, words=count(text).words) for code, text in answer["special_text"].items()]
    paragraphs = tuple(paragraph.replace("\0", "") for paragraph in answer["paragraphs"])
    text = "\n".join(paragraphs)
    words = count(text)
    if not words.words:
        notes.append(Note("no_text"))
    rows = tuple((start, end) for start, end in answer["rows"])
    apart = {**answer["special_text"], **answer.get("uncounted", {})}
    unstruck = tuple((number, rest.replace("\0", "")) for number, rest in answer.get("unstruck", ()))
    pieces = tuple((code, piece.replace("\0", "")) for code, piece in apart.items())
    return ExtractedText(text, paragraphs, words, tuple(notes), kind, rows, pieces, unstruck)


def extract_blocks(data: bytes) -> tuple[Block, ...]:
    """Return the paragraphs, tables and pictures that an uploaded file shows. It takes and raises as `extract_text`."""
    answer = _parse(data, VISIBLE)
    if "blocks" not in answer:
        answer = _parse(_convert(data, str(answer["kind"])), VISIBLE)
    return blocks_from(answer.get("blocks", ()))


def _parse(data: bytes, process: tuple[str, ...] | None = None) -> dict[str, Any]:
    """The answer of `documents.sandbox`, or of another process. Raises a FileRefused."""
    command = (*isolation.isolated(), *(process or SANDBOX))
    try:
        status, output = isolation.run(command, stdin=data, seconds=SANDBOX_TIMEOUT)
    except TimeoutError as error:
        raise TooDemanding from error
    if status != 0:  # ended by its limits
        raise TooDemanding
    answer: dict[str, Any] = json.loads(output)
    if "error" in answer:
        raise REFUSALS[answer["error"]](**answer["facts"])
    return answer


def _convert(data: bytes, kind: str) -> bytes:
    try:
        return as_docx(data, kind)
    except TimeoutError as error:
        raise TooDemanding from error


def _check_name(filename: str, kind: str) -> list[Note]:
    """A note when the file ending contradicts the content."""
    ending = PurePath(filename).suffix.lower().lstrip(".")
    named_kind = "text" if ending == "txt" else ending
    both_word = {named_kind, kind} == {"doc", "wps"}  # current versions of WPS write Word's format as .wps
    if ending in KNOWN_ENDINGS and named_kind != kind and not both_word and kind not in SAVED_AS_DOC:
        return [Note("name_differs", kind="txt" if kind == "text" else kind, name=ending)]
    return []
