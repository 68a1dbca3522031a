"""The layout of a slip, and of eight slips on a page."""

import re
from dataclasses import dataclass
from itertools import islice
from typing import TYPE_CHECKING

import segno

from voting.codes import ALPHABET, grouped
from voting.slips.font import glyphs_for
from voting.slips.pdf import A4, MM, document

if TYPE_CHECKING:
    from collections.abc import Iterable, Iterator

    from voting.slips.font import Glyphs

ACROSS, DOWN = 2, 4
WIDE, HIGH = A4[0] / ACROSS, A4[1] / DOWN
MARGIN = 6 * MM
QR_SIZE = 33 * MM  # without the quiet zone
QR_MASK = 3  # every mask is readable, and looking for the best of the eight would take most of the time
TEXT_LEFT = MARGIN + QR_SIZE + 5 * MM  # of the text beside the QR code
TEXT_BOTTOM = 21 * MM  # below is the line for people who type
_WORDS = re.compile(r"[\x21-\x7e]+|\s|.")
_NEVER_FIRST_IN_LINE = set("，。、；：！？）》”’")


@dataclass(frozen=True, slots=True)
class Wording:
    """The texts of every slip of a batch. `scan`: the address before the secret. `mark`: on trial slips only."""

    title: str
    lead: str
    steps: tuple[str, ...]
    typing: str
    scan: str
    foot: str
    mark: str = ""

    def characters(self) -> frozenset[str]:
        texts = (self.title, self.lead, *self.steps, self.typing, self.foot, self.mark)
        return frozenset("".join(texts)) | frozenset(ALPHABET + " ")


def stream(wording: Wording, secrets: Iterable[str]) -> Iterator[bytes]:
    """The PDF in parts, with one slip a secret."""
    glyphs = glyphs_for(wording.characters())
    return document(glyphs, _shared(glyphs, wording), _pages(glyphs, wording, iter(secrets)))


def _pages(glyphs: Glyphs, wording: Wording, secrets: Iterator[str]) -> Iterator[str]:
    while page := list(islice(secrets, ACROSS * DOWN)):
        slips = (_slip(glyphs, wording.scan, index, secret) for index, secret in enumerate(page))
        yield _cut_marks() + "".join(slips)


def _slip(glyphs: Glyphs, address: str, index: int, secret: str) -> str:
    x, y = index % ACROSS * WIDE, A4[1] - (index // ACROSS + 1) * HIGH
    code = _qr_image(address + secret, MARGIN, HIGH - 19 * MM - QR_SIZE)
    typed = _bold(glyphs, grouped(secret), MARGIN, 10 * MM, 17)
    return f"q 1 0 0 1 {x:.2f} {y:.2f} cm /S Do {code} {typed} Q\n"


def _qr_image(text: str, x: float, y: float) -> str:
    """One inline image of one bit a module: small, and without gaps between modules."""
    in_utf8 = text.encode()  # segno would write a Chinese host name in Shift JIS
    modules = segno.make_qr(in_utf8, error="m", mask=QR_MASK, boost_error=False).matrix
    side = len(modules)
    picture = b"".join(map(_image_row, modules))
    return (
        f"q {QR_SIZE:.2f} 0 0 {QR_SIZE:.2f} {x:.2f} {y:.2f} cm\n"
        f"BI /W {side} /H {side} /BPC 1 /CS /G /D [1 0] /F /AHx ID {picture.hex()}> EI Q"
    )


def _image_row(modules: Iterable[int]) -> bytes:
    """Return a set bit for each dark module. A row of a PDF image is filled up to whole bytes."""
    bits = "".join(map(str, modules))
    bits += "0" * (-len(bits) % 8)
    return int(bits, 2).to_bytes(len(bits) // 8, "big")


def _shared(glyphs: Glyphs, wording: Wording) -> str:
    """What all slips have in common. It is in the file once."""
    room = WIDE - 2 * MARGIN - (20 * MM if wording.mark else 0)
    title = wrapped(glyphs, wording.title, 13, room)[:2]
    parts = [_bold(glyphs, line, MARGIN, HIGH - 9.5 * MM - i * 15, 12.5) for i, line in enumerate(title)]
    if wording.mark:
        parts.append(_trial_mark(glyphs, wording.mark))
    parts += _text_beside_qr(glyphs, wording)
    parts.append(_text(glyphs, wording.typing, MARGIN, 17.5 * MM, fitting(glyphs, wording.typing, 10.5)))
    parts.append(_text(glyphs, wording.foot, MARGIN, 5 * MM, fitting(glyphs, wording.foot, 9.5)))
    return "\n".join(parts)


def _text_beside_qr(glyphs: Glyphs, wording: Wording) -> list[str]:
    """As large as it fits: English needs more room than Chinese."""
    room, parts = WIDE - TEXT_LEFT - MARGIN, list[str]()
    for percent in range(100, 50, -4):
        large, small = 0.15 * percent, 0.115 * percent
        parts, y = [], HIGH - 22.5 * MM
        for line in wrapped(glyphs, wording.lead, large, room):
            parts.append(_bold(glyphs, line, TEXT_LEFT, y, large))
            y -= large * 4 / 3
        for step in wording.steps:
            for line in wrapped(glyphs, step, small, room):
                parts.append(_text(glyphs, line, TEXT_LEFT, y, small))
                y -= small * 1.3
            y -= 3
        if y + small * 1.3 >= TEXT_BOTTOM:
            break
    return parts


def _trial_mark(glyphs: Glyphs, mark: str) -> str:
    size = 15
    wide = glyphs.width(mark, size) + 10
    x, y = WIDE - MARGIN - wide, HIGH - 13 * MM
    return f"1.5 w {x:.2f} {y:.2f} {wide:.2f} 22 re S\n" + _bold(glyphs, mark, x + 5, y + 5.5, size)


def fitting(glyphs: Glyphs, text: str, size: float) -> float:
    """The largest font size up to `size` at which the line fits the slip."""
    return min(size, size * (WIDE - 2 * MARGIN) / max(1.0, glyphs.width(text, size)))


def wrapped(glyphs: Glyphs, text: str, size: float, room: float) -> list[str]:
    lines = [""]
    for word in _WORDS.findall(text):
        if glyphs.width(lines[-1] + word, size) > room and word not in _NEVER_FIRST_IN_LINE and lines[-1]:
            lines.append("")
        lines[-1] += word if lines[-1] or not word.isspace() else ""
    return lines


def _text(glyphs: Glyphs, text: str, x: float, y: float, size: float) -> str:
    return f"BT /F {size:.2f} Tf {x:.2f} {y:.2f} Td {glyphs.encode(text)} Tj ET"


def _bold(glyphs: Glyphs, text: str, x: float, y: float, size: float) -> str:
    """The bundled font has no bold weight: an outline makes the regular one heavier."""
    return f"BT 2 Tr {size / 40:.2f} w {_text(glyphs, text, x, y, size)[3:-3]} 0 Tr ET"


def _cut_marks() -> str:
    lines = [f"{i * WIDE:.2f} 0 m {i * WIDE:.2f} {A4[1]} l S" for i in range(1, ACROSS)]
    lines += [f"0 {i * HIGH:.2f} m {A4[0]} {i * HIGH:.2f} l S" for i in range(1, DOWN)]
    return "q 0.4 w 0.6 G [4 4] 0 d " + " ".join(lines) + " Q\n"
