"""Finds the kind of a file from its content."""

from typing import Final

from documents.sandbox import FileError
from documents.sandbox.compound import SIGNATURE, Compound
from documents.sandbox.package import Package

OTHER_KINDS: Final = (
    (b"%PDF", "PDF"),
    (b"{\\rtf", "RTF"),
    (b"\x89PNG", "PNG"),
    (b"\xff\xd8\xff", "JPEG"),
    (b"GIF8", "GIF"),
    (b"BM", "BMP"),
    (b"II*\x00", "TIFF"),
    (b"MM\x00*", "TIFF"),
    (b"Rar!", "RAR"),
    (b"7z\xbc\xaf", "7z"),
    (b"\x1f\x8b", "gzip"),
    (b"MZ", "EXE"),
    (b"\x7fELF", "ELF"),
)
ARCHIVES: Final = ("RAR", "7z", "gzip")
MARKUP: Final = (b"<!doctype", b"<html", b"<?xml", b"mime-version:")


def other_kind(data: bytes) -> str:
    """The name of a kind that cannot be read, or ""."""
    for signature, kind in OTHER_KINDS:
        if data.startswith(signature) and not (len(signature) == 2 and _is_typed(data)):  # noqa: PLR2004
            return kind
    head = data[:64].lstrip(b"\xef\xbb\xbf \t\r\n").lower()
    return "HTML / XML" if head.startswith(MARKUP) else ""


def _is_typed(data: bytes) -> bool:
    """Many texts begin with the two letters of a signature; pictures and programs contain NUL bytes."""
    return b"\x00" not in data[:4096]


def compound_kind(data: bytes) -> str:
    """`doc` or `wps` (the old Works format), for a file that begins as a compound file."""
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


def is_compound(data: bytes) -> bool:
    """By its first bytes: .doc, .wps, .xls, or an encrypted .docx."""
    return data.startswith(SIGNATURE)


def is_package(data: bytes) -> bool:
    """By its first bytes: a zip, so perhaps .docx or .odt."""
    return data.startswith((b"PK\x03\x04", b"PK\x05\x06"))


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
