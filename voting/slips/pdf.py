"""Writes a PDF as a stream (ISO 32000-1): one embedded font, and one drawing that all pages share.

No PDF library is used, so that each page can be sent as it is made, and memory stays flat for thousands of slips.
"""

import zlib
from array import array
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from voting.slips.font import Glyphs

A4 = (595.28, 841.89)  # points
MM = 72 / 25.4
# The numbers of the PDF objects. From `FIRST_PAGE` on, each page takes two: the page and its content stream.
CATALOG, PAGES, FONT, DESCENDANT, DESCRIPTOR, FONT_FILE, UNICODE, SHARED = range(1, 9)
FIRST_PAGE = 9
_MAX_PAIRS = 100  # the standard's limit for one `beginbfchar` block of the ToUnicode table


class _File:
    """Remembers the byte offset of each object for the cross-reference table."""

    def __init__(self) -> None:
        self.length = 0
        self.offsets = array("Q", [0])

    def write(self, text: bytes) -> bytes:
        self.length += len(text)
        return text

    def object(self, number: int, body: bytes) -> bytes:
        while len(self.offsets) <= number:
            self.offsets.append(0)
        self.offsets[number] = self.length
        return self.write(b"%d 0 obj\n%s\nendobj\n" % (number, body))

    def stream(self, number: int, data: bytes, entries: str = "") -> bytes:
        packed = zlib.compress(data, 1)
        head = f"<< {entries} /Length {len(packed)} /Filter /FlateDecode >>\nstream\n".encode()
        return self.object(number, head + packed + b"\nendstream")

    def end(self) -> bytes:
        start = self.length
        rows = b"".join(b"%010d 00000 n \n" % offset for offset in self.offsets[1:])
        count = len(self.offsets)
        return b"xref\n0 %d\n0000000000 65535 f \n%s" % (
            count,
            rows,
        ) + b"trailer\n<< /Size %d /Root %d 0 R >>\nstartxref\n%d\n%%%%EOF\n" % (count, CATALOG, start)


def document(glyphs: Glyphs, shared: str, pages: Iterable[str]) -> Iterator[bytes]:
    """Yield the PDF file in chunks.

    `pages` holds the content stream of each A4 page. A page uses the font as /F, and draws `shared` with `/S Do`.
    """
    file = _File()
    yield file.write(b"%PDF-1.5\n%\xe2\xe3\xcf\xd3\n")
    yield from _font(file, glyphs)
    form = f"/Type /XObject /Subtype /Form /BBox [0 0 {A4[0]} {A4[1]}] /Resources << /Font << /F {FONT} 0 R >> >>"
    yield file.stream(SHARED, shared.encode(), form)
    number = FIRST_PAGE
    resources = f"<< /Font << /F {FONT} 0 R >> /XObject << /S {SHARED} 0 R >> >>"
    for content in pages:
        page = f"<< /Type /Page /Parent {PAGES} 0 R /Contents {number + 1} 0 R /Resources {resources} >>"
        yield file.object(number, page.encode()) + file.stream(number + 1, content.encode())
        number += 2
    kids = " ".join(f"{page} 0 R" for page in range(FIRST_PAGE, number, 2))
    count = (number - FIRST_PAGE) // 2
    tree = f"<< /Type /Pages /Kids [{kids}] /Count {count} /MediaBox [0 0 {A4[0]} {A4[1]}] >>"
    yield file.object(PAGES, tree.encode())
    yield file.object(CATALOG, f"<< /Type /Catalog /Pages {PAGES} 0 R >>".encode())
    yield file.end()


def _font(file: _File, glyphs: Glyphs) -> Iterator[bytes]:
    name = "/SLIPSA+NotoSansCJKsc-Regular"
    yield file.object(
        FONT,
        f"<< /Type /Font /Subtype /Type0 /BaseFont {name} /Encoding /Identity-H "
        f"/DescendantFonts [{DESCENDANT} 0 R] /ToUnicode {UNICODE} 0 R >>".encode(),
    )
    widths = " ".join(f"{glyphs.cids[character]} [{width}]" for character, width in glyphs.widths.items())
    yield file.object(
        DESCENDANT,
        f"<< /Type /Font /Subtype /CIDFontType0 /BaseFont {name} /FontDescriptor {DESCRIPTOR} 0 R /DW 1000 "
        f"/CIDSystemInfo << /Registry (Adobe) /Ordering (Identity) /Supplement 0 >> /W [{widths}] >>".encode(),
    )
    box = " ".join(map(str, glyphs.box))
    yield file.object(
        DESCRIPTOR,
        f"<< /Type /FontDescriptor /FontName {name} /Flags 4 /FontBBox [{box}] /ItalicAngle 0 /Ascent {glyphs.ascent} "
        f"/Descent {glyphs.descent} /CapHeight 733 /StemV 80 /FontFile3 {FONT_FILE} 0 R >>".encode(),
    )
    yield file.stream(FONT_FILE, glyphs.cff, "/Subtype /CIDFontType0C")
    yield file.stream(UNICODE, _to_unicode(glyphs).encode())


def _to_unicode(glyphs: Glyphs) -> str:
    """Return the ToUnicode table, which PDF readers need to copy, search and read out the text."""
    pairs = [f"<{cid:04x}> <{character.encode('utf-16-be').hex()}>" for character, cid in glyphs.cids.items()]
    parts = [pairs[i : i + _MAX_PAIRS] for i in range(0, len(pairs), _MAX_PAIRS)]
    body = "\n".join(f"{len(part)} beginbfchar\n" + "\n".join(part) + "\nendbfchar" for part in parts)
    return (
        "/CIDInit /ProcSet findresource begin 12 dict begin begincmap\n"
        "/CIDSystemInfo << /Registry (Adobe) /Ordering (UCS) /Supplement 0 >> def\n"
        "/CMapName /Adobe-Identity-UCS def /CMapType 2 def\n"
        f"1 begincodespacerange <0000> <ffff> endcodespacerange\n{body}\n"
        "endcmap CMapName currentdict /CMap defineresource pop end end"
    )
