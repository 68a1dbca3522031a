"""A photograph as it is kept: upright, small, and without anything that the camera wrote into it.

The pixels are pasted into a new picture, because a plain copy keeps the comment of a JPEG. Only the day is read first.
"""

import io
from dataclasses import dataclass
from datetime import date, datetime

from PIL import ExifTags, Image, ImageOps, UnidentifiedImageError

LARGEST_FILE = 20 * 1024 * 1024  # bytes
MOST_PIXELS = 89_000_000  # beyond this Pillow suspects an attack
LONGEST_SIDE = 1600
QUALITY = 82
FORMATS = ("JPEG", "PNG", "WEBP")


class UnreadablePhotograph(Exception):  # noqa: N818 - the refusal is worded by the action
    """No photograph, a damaged one, or one that is too large."""


@dataclass(frozen=True, slots=True)
class Photograph:
    jpeg: bytes
    taken_on: date | None


def shrink(data: bytes) -> Photograph:
    """Raises UnreadablePhotograph."""
    try:
        if len(data) > LARGEST_FILE:
            raise UnreadablePhotograph
        with Image.open(io.BytesIO(data), formats=_formats()) as taken:
            if taken.width * taken.height > MOST_PIXELS:
                raise UnreadablePhotograph
            taken_on = _day_of(taken)
            taken.draft("RGB", (LONGEST_SIDE, LONGEST_SIDE))  # a large JPEG is never unpacked whole
            upright = ImageOps.exif_transpose(taken)
            upright.thumbnail((LONGEST_SIDE, LONGEST_SIDE))
            return Photograph(_as_jpeg(upright), taken_on)
    except (UnidentifiedImageError, Image.DecompressionBombError, OSError, ValueError, SyntaxError) as fault:
        raise UnreadablePhotograph from fault


def _formats() -> list[str]:
    """Those of iPhones too, if this computer can: some processors have no build of the library."""
    try:
        import pillow_heif  # noqa: PLC0415
    except ImportError:
        return [*FORMATS]
    pillow_heif.register_heif_opener()
    return [*FORMATS, "HEIF"]


def _as_jpeg(picture: Image.Image) -> bytes:
    fresh = Image.new("RGB", picture.size, "white")
    seen_through = picture.convert("RGBA") if "transparency" in picture.info or picture.mode.endswith("A") else None
    fresh.paste(picture.convert("RGB"), mask=seen_through)
    out = io.BytesIO()
    fresh.save(out, "JPEG", quality=QUALITY, optimize=True)
    return out.getvalue()


def _day_of(taken: Image.Image) -> date | None:
    """The day on which the camera says that it was taken."""
    exif_time = taken.getexif().get_ifd(ExifTags.IFD.Exif).get(ExifTags.Base.DateTimeOriginal, "")
    try:
        return datetime.strptime(str(exif_time)[:10], "%Y:%m:%d").date()  # noqa: DTZ007 - a day, no moment
    except ValueError:
        return None
