"""The sandboxed process for pictures: `python -m documents.sandbox.picture TASK`, the file on standard input.

It writes one line of JSON, then the new picture. Nothing touches the disk. The pixels are pasted into a new picture,
because a plain copy keeps the comment of a JPEG.
"""

import io
import json
import math
import sys
from collections.abc import Sequence
from contextlib import suppress
from datetime import datetime
from typing import Final

from PIL import ExifTags, Image, ImageSequence

from documents.sandbox import FileError, kinds, limits

LONGEST_SIDE: Final = 1600
LONGEST_SIDE_OF_PAGE: Final = 3508  # A4 at 300 dots an inch
MOST_KEPT_PIXELS: Final = 32_000_000  # some browsers show no larger picture
LONGEST_JPEG: Final = 65_000  # the format has no longer side
QUALITY: Final = 82
FORMATS: Final = ("JPEG", "PNG", "WEBP")
TURNS: Final = {
    2: Image.Transpose.FLIP_LEFT_RIGHT,
    3: Image.Transpose.ROTATE_180,
    4: Image.Transpose.FLIP_TOP_BOTTOM,
    5: Image.Transpose.TRANSPOSE,
    6: Image.Transpose.ROTATE_270,
    7: Image.Transpose.TRANSVERSE,
    8: Image.Transpose.ROTATE_90,
}
"""By the orientation tag. `ImageOps.exif_transpose` also writes all other tags anew, and fails on odd ones."""

Answer = tuple[dict[str, str], bytes]


def shrink(data: bytes) -> Answer:
    with _opened(data, FORMATS) as taken:
        small = _fresh(taken, LONGEST_SIDE)
        return {"taken_on": _day_of(taken)}, _saved([small], "JPEG")


def remove_position(data: bytes) -> Answer:
    """No new picture for one that has no position; else all its pages, large enough to be printed."""
    with _opened(data, (*FORMATS, "TIFF")) as taken:
        if not _may_have_position(taken):
            return {}, b""
        frames = ImageSequence.Iterator(taken) if taken.format == "TIFF" else [taken]
        pages = [_fresh(frame, LONGEST_SIDE_OF_PAGE) for frame in frames]
        kind, ending = {"TIFF": ("TIFF", "tif"), "PNG": ("PNG", "png")}.get(taken.format or "", ("JPEG", "jpg"))
        return {"ending": ending}, _saved(pages, kind)


def as_shown(data: bytes, crop: Sequence[float], turns: Sequence[Image.Transpose]) -> bytes:
    """Return a JPEG of the part of a picture that a document shows.

    `crop` holds the shares that are cut off at the left, top, right and bottom.
    """
    with _opened(data, (*FORMATS, "GIF", "BMP", "TIFF")) as taken:
        left, top, right, bottom = crop
        taken.draft("RGB", (round(LONGEST_SIDE / (1 - left - right)), round(LONGEST_SIDE / (1 - top - bottom))))
        width, height = taken.size
        part = taken.crop((width * left, height * top, width * (1 - right), height * (1 - bottom)))
        small = _reduced(part, max(max(part.size) // LONGEST_SIDE, 1))
    small.thumbnail((LONGEST_SIDE, LONGEST_SIDE))
    for turn in turns:
        small = small.transpose(turn)
    return _saved([small], "JPEG")


def _opened(data: bytes, formats: tuple[str, ...]) -> Image.Image:
    if kinds.kind_of(data) in kinds.HEIF:
        with suppress(ImportError):  # some processors have no build of the library
            import pillow_heif  # noqa: PLC0415

            pillow_heif.register_heif_opener(decode_threads=1)
            formats = ("HEIF",)
    taken = Image.open(io.BytesIO(data), formats=formats)
    most = limits.MAX_JPEG_PIXELS if taken.format in ("JPEG", "MPO") else limits.MAX_PIXELS
    if taken.width * taken.height > most:
        raise FileError("pixels")
    return taken


def _fresh(taken: Image.Image, longest_side: int) -> Image.Image:
    longest_side = _longest_side_for(taken.size, longest_side)
    least = max(longest_side * min(taken.size) // max(taken.size), 1)
    taken.draft("RGB", (least, least))  # a large JPEG is never unpacked whole
    taken.load()
    factor = max(max(taken.size) // longest_side, 1)
    small = _reduced(taken, factor)
    small.thumbnail((longest_side, longest_side))
    with suppress(Exception):  # cameras write tags of every type
        small = small.transpose(TURNS[int(taken.getexif()[ExifTags.Base.Orientation])])
    return small


def _longest_side_for(size: tuple[int, int], usual: int) -> int:
    """For a long picture, such as a scrolled screenshot, the limit is on the shorter side: its text stays readable."""
    short, long = sorted(size)
    if long <= 2 * short:
        return usual
    scale = min(usual / short, math.sqrt(MOST_KEPT_PIXELS / (short * long)), LONGEST_JPEG / long)
    return round(long * scale)


def _reduced(taken: Image.Image, factor: int) -> Image.Image:
    """On white, strip by strip: converting a large picture whole would take its memory once more."""
    fresh = Image.new("RGB", (-(-taken.width // factor), -(-taken.height // factor)), "white")
    height = factor * 256
    for top in range(0, taken.height, height):
        strip = taken.crop((0, top, taken.width, min(top + height, taken.height)))
        if strip.mode.startswith("I;16"):
            strip = strip.point(lambda grey: grey / 256)
        strip = strip.convert("RGBA" if strip.has_transparency_data else "RGB").reduce(factor)
        fresh.paste(strip, (0, top // factor), mask=strip if strip.mode == "RGBA" else None)
    return fresh


def _saved(pages: list[Image.Image], kind: str) -> bytes:
    out = io.BytesIO()
    if kind == "TIFF":
        pages[0].save(out, kind, save_all=True, append_images=pages[1:], compression="tiff_deflate")
    else:
        pages[0].save(out, kind, quality=QUALITY, optimize=kind == "JPEG")
    return out.getvalue()


def _may_have_position(taken: Image.Image) -> bool:
    with suppress(Exception):  # tags that cannot be read may hold one
        tags = taken.getexif()
        texts = any(name == "xmp" or str(name).startswith(("XML:", "Raw profile")) for name in taken.info)
        return not tags or ExifTags.IFD.GPSInfo in tags or texts
    return True


def _day_of(taken: Image.Image) -> str:
    """The day on which the camera says that it was taken."""
    with suppress(Exception):
        moment = taken.getexif().get_ifd(ExifTags.IFD.Exif)[ExifTags.Base.DateTimeOriginal]
        return datetime.strptime(str(moment)[:10], "%Y:%m:%d").date().isoformat()  # noqa: DTZ007 - a day, no moment
    return ""


def main() -> None:
    limits.apply_limits(limits.PICTURE_MEMORY, limits.PARSER_SECONDS)
    Image.MAX_IMAGE_PIXELS = None  # `_opened` has the limits
    try:
        answer, picture = {"shrink": shrink, "remove_position": remove_position}[sys.argv[1]](sys.stdin.buffer.read())
    except FileError as error:
        answer, picture = {"error": error.code}, b""
    except MemoryError:
        answer, picture = {"error": "effort"}, b""
    except Exception:  # noqa: BLE001 - on damaged files the decoders raise errors of every kind
        answer, picture = {"error": "damaged"}, b""
    sys.stdout.buffer.write(json.dumps(answer).encode() + b"\n" + picture)


if __name__ == "__main__":
    main()
