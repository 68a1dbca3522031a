"""Zip files in memory. The same files give the same bytes, whenever they are packed."""

import io
from collections.abc import Iterable
from zipfile import ZIP_DEFLATED, ZIP_STORED, ZipFile, ZipInfo

_FIXED_TIME = (1980, 1, 1, 0, 0, 0)
_UNIX = 3  # zipfile would name the system that it runs on
_ORDINARY_FILE = 0o100644 << 16  # zipfile would let only the owner read it


def pack(files: Iterable[tuple[str, bytes]], *, compress: bool = True) -> bytes:
    """Return a zip of these names and contents, in this order. Word files, PDFs and scans need no compression."""
    packed = io.BytesIO()
    with ZipFile(packed, "w") as archive:
        for name, content in files:
            entry = ZipInfo(name, _FIXED_TIME)
            entry.create_system = _UNIX
            entry.external_attr = _ORDINARY_FILE
            archive.writestr(entry, content, ZIP_DEFLATED if compress else ZIP_STORED)
    return packed.getvalue()


def unpack(packed: bytes) -> dict[str, bytes]:
    """Return the contents of a zip that the product made, by name. Uploads are opened in the sandbox instead."""
    with ZipFile(io.BytesIO(packed)) as archive:
        return {name: archive.read(name) for name in archive.namelist()}
