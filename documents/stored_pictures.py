"""Pictures that were stored with the place where they were taken are handed out without it. The stored file stays."""

import re
import struct
from pathlib import PurePath
from typing import Final

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal
from documents.photographs import UnreadablePhotograph, remove_position
from documents.sandbox.kinds import kind_of

# no JPEG's pixels hold these bytes, so the segments of pictures inside a picture are matched too
_TAG_SEGMENT: Final = re.compile(rb"\xff\xe1(..)(?=Exif|http://ns\.adobe\.com)", re.DOTALL)
_PLACE: Final = re.compile(rb"\x88\x25\0[\0-\x12]|\x25\x88[\0-\x12]\0|ns\.adobe\.com")  # the GPS tag, or XMP
_TAG_CHUNKS: Final = (b"eXIf", b"iTXt", b"tEXt", b"zTXt")
_SIGNATURE_LENGTH: Final = 8
_CHUNK_FRAME: Final = 12  # length, kind and checksum


class PictureWithheld(Refusal):
    code = "picture_withheld"
    what = _("“%(name)s” cannot be handed out.")
    why = _("The picture may say where it was taken, and it could not be opened to remove that.")
    now = _("Try again in a minute. If it fails again, ask the office to upload it as a JPEG or PDF.")


def as_handed_out(name: str, data: bytes) -> tuple[str, bytes]:
    """Name and content for a reader. Only a picture that may have a position changes. Raises PictureWithheld."""
    kind = kind_of(data)
    if kind == "JPEG" and not any(_PLACE.search(data, *segment) for segment in _tag_segments(data)):
        return name, data
    try:
        copy = remove_position(data)
    except UnreadablePhotograph as error:
        if kind == "JPEG":
            return name, _jpeg_without_tags(data)
        if kind == "PNG":
            return name, _png_without_tags(data)
        raise PictureWithheld(name=name) from error
    return (f"{PurePath(name).stem}.{copy[0]}", copy[1]) if copy else (name, data)


def _tag_segments(jpeg: bytes) -> list[tuple[int, int]]:
    starts = _TAG_SEGMENT.finditer(jpeg)
    return [(start.end(), min(start.start(1) + int.from_bytes(start[1], "big"), len(jpeg))) for start in starts]


def _jpeg_without_tags(jpeg: bytes) -> bytes:
    """For one that is too large or too damaged to be opened. It may lie on its side afterwards."""
    blanked = bytearray(jpeg)
    for start, end in _tag_segments(jpeg):
        blanked[start:end] = bytes(max(end - start, 0))
    return bytes(blanked)


def _png_without_tags(png: bytes) -> bytes:
    kept, start = [png[:_SIGNATURE_LENGTH]], _SIGNATURE_LENGTH
    while start + _CHUNK_FRAME <= len(png):
        length, kind = struct.unpack_from(">I4s", png, start)
        if kind not in _TAG_CHUNKS:
            kept.append(png[start : start + length + _CHUNK_FRAME])
        start += length + _CHUNK_FRAME
    return b"".join(kept)
