"""An uploaded zip file. Its directory is checked before anything is unpacked."""

import io
import re
import stat
import struct
import zipfile
import zlib
from itertools import pairwise

from documents.sandbox import FileError, limits

ENCRYPTED_FLAG = 0x1
UTF8_NAME = 0x800
_FIELD = struct.Struct("<HH")  # kind and length of an extra field
_UNICODE_PATH = 0x7075
DIRECTORY_ENTRY = b"PK\x01\x02"
_OUTSIDE = re.compile(r"^[/\\]|(^|[/\\])\.\.([/\\]|$)")


class Package:
    """The parts of a zip by name. `part` unpacks one in memory."""

    def __init__(self, data: bytes) -> None:
        if data.count(DIRECTORY_ENTRY) > 50 * limits.MAX_ENTRIES:  # listing them would take the memory already
            raise FileError("reading.bomb")
        try:
            self._zip = zipfile.ZipFile(io.BytesIO(data))
        except (zipfile.BadZipFile, ValueError, OSError, NotImplementedError, OverflowError) as error:
            raise FileError("reading.damaged") from error
        for entry in self.entries:
            if not entry.flag_bits & UTF8_NAME:
                entry.filename = unicode_name(entry) or entry.filename
        self._entries = {entry.filename: entry for entry in self._zip.infolist()}
        self._check(self._zip.infolist())

    def _check(self, entries: list[zipfile.ZipInfo]) -> None:
        if len(entries) > limits.MAX_ENTRIES or sum(e.file_size for e in entries) > limits.MAX_UNPACKED:
            raise FileError("reading.bomb")
        if any(entry.flag_bits & ENCRYPTED_FLAG for entry in entries):
            raise FileError("reading.encrypted")
        if len(self._entries) != len(entries):  # duplicate names: programs differ in which one they read
            raise FileError("reading.damaged")
        for entry in entries:
            if stat.S_ISLNK(entry.external_attr >> 16) or _OUTSIDE.search(entry.filename):
                raise FileError("reading.damaged")
            if entry.compress_type not in (zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED):
                raise FileError("reading.damaged")
            if entry.file_size > limits.RATIO_CHECKED_ABOVE and (
                entry.file_size > limits.MAX_RATIO * max(entry.compress_size, 1)
            ):
                raise FileError("reading.bomb")
        positions = sorted((entry.header_offset, entry.compress_size) for entry in entries)
        for (start, size), (following, _) in pairwise(positions):
            if start + size > following:  # overlapping entries: a zip bomb
                raise FileError("reading.bomb")

    @property
    def entries(self) -> list[zipfile.ZipInfo]:
        return self._zip.infolist()

    @property
    def names(self) -> list[str]:
        return list(self._entries)

    def part(self, name: str) -> bytes | None:
        """The unpacked bytes, None when there is no such part."""
        entry = self._entries.get(name)
        if entry is None:
            return None
        if entry.file_size > limits.MAX_PART:
            raise FileError("reading.too_demanding")
        try:
            return self._zip.read(entry)  # reads no more than the listed size, and checks the CRC
        except (zipfile.BadZipFile, zlib.error, EOFError, RuntimeError, ValueError, OSError) as error:
            raise FileError("reading.damaged") from error


def packed_name(entry: zipfile.ZipInfo) -> bytes:
    """The bytes of a name that is not marked as UTF-8."""
    return entry.orig_filename.encode("cp437")


def unicode_name(entry: zipfile.ZipInfo) -> str | None:
    """The name, where the zip says what it is. WinRAR says so in an extra field, which Python reads only from 3.12."""
    if entry.flag_bits & UTF8_NAME:
        return entry.orig_filename
    extra = entry.extra
    opening = struct.pack("<BI", 1, zlib.crc32(packed_name(entry)))  # another sum: the file was renamed since
    while len(extra) >= _FIELD.size:
        kind, size = _FIELD.unpack_from(extra)
        field, extra = extra[_FIELD.size :][:size], extra[_FIELD.size + size :]
        if kind == _UNICODE_PATH and field.startswith(opening):
            return field.removeprefix(opening).decode(errors="replace") or None
    return None


def package_kind(package: Package) -> str:
    """`docx` or `odt`. Raises FileError for other zip files."""
    names = package.names
    if "[Content_Types].xml" in names:
        for folder, kind in (("xl/", "Excel"), ("ppt/", "PowerPoint")):
            if any(name.startswith(folder) for name in names):
                raise FileError("reading.wrong_kind", kind=kind)
        return "docx"
    if "OFD.xml" in names:
        raise FileError("reading.fixed_pages", kind="OFD")
    mimetype = package.part("mimetype") or b""
    if mimetype.strip() in (
        b"application/vnd.oasis.opendocument.text",
        b"application/vnd.oasis.opendocument.text-template",
    ):
        return "odt"
    if mimetype.startswith(b"application/vnd.oasis.opendocument"):
        raise FileError("reading.wrong_kind", kind="OpenDocument")
    raise FileError("reading.not_a_document")
