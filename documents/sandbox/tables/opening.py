"""Tells what a file is, and reads it."""

import io
import re
import struct
import zipfile
import zlib
from xml.parsers.expat import ExpatError

from documents.decoding import decode
from documents.sandbox import FileError
from documents.sandbox.kinds import kind_of
from documents.sandbox.tables.delimited import read_delimited
from documents.sandbox.tables.flow import Flow
from documents.sandbox.tables.grid import LARGEST_UNPACKED, MOST_ROWS, Book, too_large
from documents.sandbox.tables.ods import OdsReader
from documents.sandbox.tables.word import WordReader
from documents.sandbox.tables.xlsx import read_xlsx

_ONE_FILE_PAGE = re.compile(rb"(?im)\A[^<]{0,2000}?^content-type:\s*multipart/related")
# what the standard library and olefile raise for a damaged file
_DAMAGED = (
    zipfile.BadZipFile,
    zlib.error,
    ExpatError,
    struct.error,
    ValueError,
    LookupError,
    OSError,
    EOFError,
    NotImplementedError,
    OverflowError,
    AssertionError,
)


def open_table(data: bytes, most_rows: int = MOST_ROWS) -> dict[str, object]:
    """`{sheets}`, or `{convert}` with the ending of a document that LibreOffice must convert. Raises FileError."""
    book = Book(most_rows)
    try:
        if ending := _read(data, book):
            return {"convert": ending}
    except _DAMAGED as error:
        raise FileError("not_a_table") from error
    return {"sheets": [grid.as_data() for grid in book.grids]}


def _read(data: bytes, book: Book) -> str | None:
    kind = kind_of(data)
    if kind == "OLE":
        return _read_compound(data, book)
    if kind == "ZIP":
        return _read_package(data, book)
    if kind == "RTF":
        return "rtf"
    if kind:
        raise FileError("not_a_table")
    _read_text(data, book)
    return None


def _read_compound(data: bytes, book: Book) -> str | None:
    from documents.sandbox.tables import binary_word, xls  # noqa: PLC0415 - its libraries take time to load

    if "EncryptedPackage".encode("utf-16-le") in data:
        raise FileError("locked")
    if xls.is_word_file(data):
        return None if binary_word.read_binary_word(data, Flow(book)) else "doc"
    xls.read_xls(data, book)
    return None


def _read_package(data: bytes, book: Book) -> str | None:
    package = zipfile.ZipFile(io.BytesIO(data))
    entries = {entry.filename.replace("\\", "/").lower(): entry for entry in package.infolist()}
    if sum(entry.file_size for entry in entries.values()) > LARGEST_UNPACKED:
        raise too_large("unpacked", LARGEST_UNPACKED)
    if any(entry.flag_bits & 1 for entry in entries.values()):
        raise FileError("locked")

    def part(name: str) -> bytes:
        return package.read(entries[name.lower()]) if name.lower() in entries else b""

    if "xl/workbook.xml" in entries:
        read_xlsx(part, book)
    elif "word/document.xml" in entries:
        flow, body = Flow(book), part("word/document.xml")
        book.expect(sum(b"</w:t>" in row for row in body.split(b"</w:tr>")[:-1]))
        WordReader(flow).walk(body)
        flow.close()
    elif b"encryption-data" in part("META-INF/manifest.xml"):
        raise FileError("locked")
    elif part("mimetype").endswith(b"opendocument.text"):
        return "odt"
    elif "content.xml" in entries:
        content = part("content.xml")
        book.expect(sum(b"</text:p>" in row for row in content.split(b"</table:table-row>")[:-1]))
        OdsReader(book).walk(content)
    else:
        from documents.sandbox.tables import xls  # noqa: PLC0415 - as above

        xls.read_by_calamine(data, book)  # .xlsb
    return None


def _read_text(data: bytes, book: Book) -> None:
    is_one_file = _ONE_FILE_PAGE.match(data) is not None
    text = "" if is_one_file else decode(data)
    if text is None:
        raise FileError("not_a_table")
    if not is_one_file and not text.lstrip("\ufeff \t\r\n").startswith("<"):
        read_delimited(text.lstrip("\ufeff"), book)
        return
    from documents.sandbox.tables import markup  # noqa: PLC0415 - as above

    flow = Flow(book)
    for page in markup.pages_in(data) if is_one_file else [text]:
        book.expect(markup.filled_rows(page))
        markup.read_markup(page, flow)
    flow.close()
