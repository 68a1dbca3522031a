"""Turns an uploaded text into a .docx: by LibreOffice where it is installed, and otherwise a .doc by a library."""

import sys
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Final

from django.utils.translation import gettext_lazy as _

from documents import isolation
from documents.conversion import libreoffice
from documents.sandbox.limits import PARSER_SECONDS

_SANDBOX: Final = (sys.executable, "-m", "documents.sandbox.old_word")


def as_docx(data: bytes, kind: str) -> bytes:
    """Convert a file of this `kind`; today's .wps is a `doc`. Raises what `libreoffice.to_docx` raises."""
    if kind != "doc" or libreoffice.find_libreoffice():
        return libreoffice.to_docx(data, kind)
    with tempfile.TemporaryDirectory(prefix="reading-") as name:  # ours: a process that its limits end cannot tidy up
        source, result = Path(name, "source.doc"), Path(name, "result.docx")
        source.write_bytes(data[:8] + bytes(16) + data[24:])  # WPS may fill this unused field; the library refuses it
        with suppress(TimeoutError):
            status, _output = isolation.run(
                (*isolation.isolated(), *_SANDBOX, str(source), str(result)), stdin=b"", seconds=2 * PARSER_SECONDS
            )
            if status == 0:
                return result.read_bytes()
    raise libreoffice.LibreOfficeMissing(
        what=_("The text of this file could not be read."),
        why=_("It is in the old Word format, and holds something that only LibreOffice can convert."),
        now=_("Open it in Word or WPS, save it as .docx and upload that."),
        kind=kind,
    )
