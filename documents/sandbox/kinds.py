"""Tells the kind of a file from its first bytes, with Python alone.

No library fits: puremagic takes an .xlsx for a .docx, and filetype knows no web pages.
"""

import re
from typing import Final

_HAS_NUL: Final = rb"(?=.{0,4093}\0)"  # many texts begin with two such letters, but none has a NUL byte
SIGNATURES: Final = {
    "ZIP": rb"PK(?:\x03\x04|\x05\x06)",  # .docx, .xlsx, .odt and .ofd too
    "OLE": rb"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1",  # .doc, .wps, .xls, .et, and a .docx or .xlsx with a password
    "PDF": rb"%PDF-",
    "RTF": rb"\{\\rtf",
    "PNG": rb"\x89PNG\r\n\x1a\n",
    "JPEG": rb"\xff\xd8\xff",
    "GIF": rb"GIF8",
    "BMP": rb"BM" + _HAS_NUL,
    "TIFF": rb"II\*\0|MM\0\*",
    "WEBP": rb"RIFF....WEBP",
    "HEIC": rb"....ftyp(?:heic|heix|mif1)",
    "ISO media": rb"....ftyp",  # the rarer kinds of HEIF, and videos
    "RAR": rb"Rar!",
    "7z": rb"7z\xbc\xaf",
    "gzip": rb"\x1f\x8b",
    "EXE": rb"MZ" + _HAS_NUL,
    "ELF": rb"\x7fELF",
}
HEIF: Final = ("HEIC", "ISO media")
PHOTOS: Final = ("JPEG", "PNG", "WEBP", *HEIF)
ARCHIVES: Final = ("RAR", "7z", "gzip")
_UNNAMED: Final = ("ZIP", "OLE", "WEBP", *HEIF)  # no refusal calls a file by one of these

PAGE: Final = re.compile(
    rb"<(!doctype html|html|head|meta|body|style|title|div|p|h[1-6]|table|span|section|[ou]l|br)[\s>/]"
)
_BEFORE_THE_FIRST_SIGN: Final = b"\xef\xbb\xbf\xff\xfe\x84\x31\x95\x33 \t\r\n"  # byte order marks and spaces
_MARKUP: Final = (b"<!doctype", b"<html", b"<?xml", b"mime-version:")


def kind_of(data: bytes) -> str:
    """Return the first key of SIGNATURES that fits the beginning of the file, or ""."""
    return next((kind for kind, signature in SIGNATURES.items() if re.match(signature, data, re.DOTALL)), "")


def other_kind(data: bytes) -> str:
    """Return the name that a refusal gives to a file that is neither a Word file nor plain text, or ""."""
    if kind := kind_of(data):
        return "" if kind in _UNNAMED else kind
    head = data[:64].lstrip(b"\xef\xbb\xbf \t\r\n").lower()
    return "HTML / XML" if head.startswith(_MARKUP) else ""


def markup_kind(data: bytes) -> str:
    """`rtf`, `mht`, `xml` or `html`, by the first signs; "" for any other file."""
    if kind_of(data) == "RTF":
        return "rtf"
    head = data[:4096].replace(b"\0", b"").lstrip(_BEFORE_THE_FIRST_SIGN).lower()
    if re.match(rb"[a-z-]+:", head) and re.search(rb"^mime-version:", head, re.MULTILINE):
        return "mht"
    head = re.sub(rb"<!--.*?-->", b"", head, flags=re.DOTALL).lstrip()  # Markdown may begin with a comment too
    if not head.startswith(b"<"):
        return ""
    is_xml = head.startswith(b"<?xml") or re.match(rb"<(\w+:)?(worddocument|package)\s", head)
    if is_xml and b"<html" not in head:
        return "xml"
    return "html" if PAGE.search(head) else ""
