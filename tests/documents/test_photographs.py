"""What a telephone wrote into a photograph is not kept: place, maker, comment, preview."""

import io
import struct
from datetime import date
from importlib import import_module

import pytest
from PIL import ExifTags, Image

from documents.finals import read_upload
from documents.photographs import UnreadablePhotograph, remove_position, shrink
from documents.sandbox.picture import LONGEST_SIDE

PLACE = {1: "N", 2: (26.0, 53.0, 1.0)}


def photograph(size: tuple[int, int] = (3000, 2000), kind: str = "JPEG") -> bytes:
    """As a telephone saves it: lying on its side, with the place and the day."""
    picture = Image.new("RGB", size, "white")
    picture.paste("red", (0, 0, size[0] // 2, size[1]))
    exif = picture.getexif()
    exif[ExifTags.Base.Orientation] = 6  # to be turned by 90 degrees
    exif[ExifTags.Base.Model] = "SecretPhone"
    exif.get_ifd(ExifTags.IFD.Exif)[ExifTags.Base.DateTimeOriginal] = "2026:05:06 09:30:00"
    exif.get_ifd(ExifTags.IFD.GPSInfo).update(PLACE)
    out = io.BytesIO()
    picture.save(out, kind, exif=exif, **({"comment": b"made at home"} if kind == "JPEG" else {}))
    return out.getvalue()


@pytest.mark.slow
def test_a_photograph_is_small_upright_and_silent() -> None:
    kept = shrink(photograph())
    assert kept.taken_on == date(2026, 5, 6)
    assert b"SecretPhone" in photograph()
    assert b"made at home" in photograph()
    assert b"SecretPhone" not in kept.jpeg
    assert b"made at home" not in kept.jpeg
    with Image.open(io.BytesIO(kept.jpeg)) as picture:
        assert picture.size == (1067, LONGEST_SIDE)
        assert not picture.getexif()
        top, bottom = picture.getpixel((500, 10)), picture.getpixel((500, 1590))
    assert top == pytest.approx((254, 0, 0), abs=3)
    assert bottom == pytest.approx((255, 255, 255), abs=3)


@pytest.mark.parametrize("kind", ["PNG", "WEBP"])
def test_other_kinds_become_a_photograph_too(kind: str) -> None:
    assert shrink(photograph((80, 60), kind)).jpeg.startswith(b"\xff\xd8")


@pytest.mark.slow
def test_the_photograph_of_an_iphone_is_read() -> None:
    heif = import_module("pillow_heif")  # it has no types
    out = io.BytesIO()
    heif.from_pillow(Image.new("RGB", (640, 480), "red")).save(out)
    assert shrink(out.getvalue()).jpeg.startswith(b"\xff\xd8")


@pytest.mark.parametrize("data", [b"", b"no picture", b"%PDF-1.7", photograph()[:4000]])
def test_what_is_no_whole_photograph_is_refused(data: bytes) -> None:
    with pytest.raises(UnreadablePhotograph):
        shrink(data)


def declared_as(data, width, height):
    """A JPEG whose header names another size; the decoder fills the rest in."""
    at = data.rindex(b"\xff\xc0") + 5
    return data[:at] + struct.pack(">HH", height, width) + data[at + 4 :]


@pytest.mark.slow
def test_108_megapixels_are_saved_small_and_more_than_the_limit_are_refused():
    small = photograph((64, 48))
    assert Image.open(io.BytesIO(shrink(declared_as(small, 12_000, 9_000)).jpeg)).size == (1200, 1600)
    with pytest.raises(UnreadablePhotograph, match="pixels"):
        shrink(declared_as(small, 25_000, 10_001))


def test_a_camera_tag_of_an_odd_type_does_not_matter():
    data = photograph((400, 200))
    odd = data.replace(b"\x00\x02\x00\x05\x00\x00\x00\x03", b"\x00\x02\x00\x02\x00\x00\x00\x18")  # latitude as text
    assert odd != data
    assert Image.open(io.BytesIO(shrink(odd).jpeg)).size == (200, 400)


@pytest.mark.parametrize("kind", ["JPEG", "PNG", "WEBP"])
def test_a_photo_of_a_final_version_loses_its_position_and_a_scan_stays_as_it_is(kind):
    scan = io.BytesIO()
    Image.new("L", (30, 20)).save(scan, kind)
    (_ending, photo), (_ending, kept) = read_upload([("1", photograph((2000, 60), kind)), ("2", scan.getvalue())]).files
    with Image.open(io.BytesIO(photo)) as picture:
        assert (picture.size, dict(picture.getexif())) == ((60, 2000), {})
    assert kept == scan.getvalue()


@pytest.mark.parametrize(
    ("kind", "size", "kept"),
    [
        ("PNG", (1080, 12_000), (1080, 12_000)),
        ("JPEG", (3200, 8000), (1600, 4000)),
        ("PNG", (7000, 900), (7000, 900)),
        ("PNG", (130, 130_000), (65, 65_000)),
    ],
)
@pytest.mark.slow
def test_a_long_screenshot_stays_readable(kind, size, kept):
    screenshot = io.BytesIO()
    Image.new("L", size).save(screenshot, kind)
    assert Image.open(io.BytesIO(shrink(screenshot.getvalue()).jpeg)).size == kept


@pytest.mark.slow
def test_a_long_picture_that_loses_its_position_stays_readable():
    _ending, picture = remove_position(photograph((9000, 400), "PNG"))
    assert Image.open(io.BytesIO(picture)).size == (400, 9000)
