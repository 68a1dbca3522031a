"""Reads the stream names of an OLE compound file (.doc, .wps, an encrypted .docx) to tell what kind of file it is."""

import io
import struct
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Final

import olefile

from documents.sandbox import FileError

FLAGS: Final = struct.Struct("<10xH")  # at the start of Word's main stream, [MS-DOC] 2.5.2
ENCRYPTED_WORD: Final = 0x0100


class Compound:
    """An open compound file. `streams` names its streams and storages at any depth. Damaged data raises FileError."""

    def __init__(self, data: bytes) -> None:
        with _refused_as_damaged():
            self._file = olefile.OleFileIO(io.BytesIO(data))  # olefile would take short bytes for a file name
            self.streams: set[str] = {path[-1] for path in self._file.listdir(storages=True)}

    def word_is_encrypted(self) -> bool:
        """Return whether the encryption flag of a .doc is set."""
        with _refused_as_damaged():
            (flags,) = FLAGS.unpack(self._file.openstream("WordDocument").read(FLAGS.size))
        return bool(flags & ENCRYPTED_WORD)

    @property
    def top_level(self) -> set[str]:
        """Return the top-level names. This leaves out embedded objects, such as a Word text inside a workbook."""
        return {path[0] for path in self._file.listdir(storages=True)}


def compound_kind(data: bytes) -> str:
    """Return "doc" or "wps" (the old Works format) for a compound file.

    Raises FileError if the file is damaged, is encrypted, has macros or is no text document.
    """
    compound = Compound(data)
    names = compound.top_level
    if "EncryptedPackage" in names:
        raise FileError("reading.encrypted")
    if compound.streams & {"Macros", "_VBA_PROJECT", "_VBA_PROJECT_CUR", "VBA"}:
        raise FileError("reading.macros")
    if "WordDocument" in names:
        if compound.word_is_encrypted():
            raise FileError("reading.encrypted")
        return "doc"
    if names & {"Workbook", "Book"}:
        raise FileError("reading.wrong_kind", kind="Excel")
    if "PowerPoint Document" in names:
        raise FileError("reading.wrong_kind", kind="PowerPoint")
    if names & {"MatOST", "MN0", "CONTENTS"}:
        return "wps"
    raise FileError("reading.not_a_document")


@contextmanager
def _refused_as_damaged() -> Iterator[None]:
    try:
        yield
    except Exception as error:  # on damaged files olefile raises many errors besides its own
        raise FileError("reading.damaged") from error
