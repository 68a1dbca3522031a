"""No reader gets the place at which a stored picture was taken."""

import io
from unittest.mock import Mock

import pytest
from PIL import ExifTags, Image

from documents.photographs import UnreadablePhotograph
from documents.stored_pictures import PictureWithheld, as_handed_out
from tests.documents.test_photographs import photograph


def has_position(data):
    with Image.open(io.BytesIO(data)) as picture:
        picture.load()
        return ExifTags.IFD.GPSInfo in picture.getexif()


@pytest.fixture
def unopened(monkeypatch):
    monkeypatch.setattr("documents.photographs._run", Mock(side_effect=UnreadablePhotograph("pixels")))


@pytest.mark.parametrize(("kind", "name"), [("JPEG", "a.jpg"), ("PNG", "a.png"), ("WEBP", "a.jpg")])
def test_a_picture_is_handed_out_upright_and_without_its_position(kind, name):
    stored = photograph((30, 20), kind)
    given, data = as_handed_out(f"a.{kind}", stored)
    assert (has_position(stored), has_position(data), given) == (True, False, name)
    assert Image.open(io.BytesIO(data)).size == (20, 30)


@pytest.mark.usefixtures("unopened")
@pytest.mark.parametrize("kind", ["JPEG", "PNG"])
def test_one_that_cannot_be_opened_here_keeps_its_pixels_and_loses_its_tags(kind):
    stored = photograph((30, 20), kind)
    data = as_handed_out("a", stored)[1]
    assert not has_position(data)
    assert Image.open(io.BytesIO(data)).tobytes() == Image.open(io.BytesIO(stored)).tobytes()
    assert b"SecretPhone" not in as_handed_out("a", stored + stored[:-20] if kind == "JPEG" else stored[:-20])[1]


@pytest.mark.usefixtures("unopened")
def test_one_of_another_kind_is_withheld_then():
    with pytest.raises(PictureWithheld, match=r"a\.webp"):
        as_handed_out("a.webp", photograph((30, 20), "WEBP"))


@pytest.mark.usefixtures("unopened")
def test_other_files_and_photos_without_a_position_stay_byte_for_byte():
    out, exif = io.BytesIO(), Image.Exif()
    exif[ExifTags.Base.Model] = "Scanner"
    Image.new("RGB", (8, 8)).save(out, "JPEG", exif=exif)
    for data in (out.getvalue(), b"%PDF-1.4 Exif", b""):
        assert as_handed_out("a.jpeg", data) == ("a.jpeg", data)
