"""The names in a zip, as each program packs them."""

import io
import struct
import zipfile
import zlib

import pytest

from documents.extraction import unpack
from documents.extraction.errors import OtherArchive
from documents.sandbox import FileError
from documents.sandbox.unpacking import files_in

# in GBK the first three are valid UTF-8 too, and the last has a backslash as its second byte
NAMES = ["谢平.docx", "魏强.docx", "叶小萍.docx", "一组/张三.docx", "王診.docx"]


class Unmarked(zipfile.ZipInfo):
    """An entry whose name is these bytes, without the flag for UTF-8."""

    def __init__(self, packed, unicode="", summed=None):
        super().__init__(packed.hex() + unicode)
        self.packed = packed
        if unicode:
            field = struct.pack("<BI", 1, zlib.crc32(summed or packed)) + unicode.encode()
            self.extra = struct.pack("<HH4x", 0xCAFE, 4) + struct.pack("<HH", 0x7075, len(field)) + field

    def _encodeFilenameFlags(self):  # noqa: N802 - zipfile's own name
        return self.packed, 0


def names_in(*entries):
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as packed:
        for number, entry in enumerate(entries):
            packed.writestr(entry, str(number))
    files = files_in(out.getvalue())
    assert [int(content) for _name, content in files] == list(range(len(entries)))
    return [name for name, _content in files]


PACKERS = {
    "Explorer": lambda name: Unmarked(name.encode("gbk")),
    "macOS": lambda name: Unmarked(name.encode()),
    "WinRAR": lambda name: Unmarked(name.encode("gbk"), name),
    "WinRAR on an English Windows": lambda name: Unmarked(name.encode("ascii", "replace"), name),
    "marked as UTF-8": zipfile.ZipInfo,
}


@pytest.mark.parametrize("packer", PACKERS)
@pytest.mark.parametrize("names", [NAMES, NAMES[:3], *([name] for name in NAMES)])
def test_names_come_out_as_they_were(names, packer):
    assert names_in(*map(PACKERS[packer], names)) == names


def test_the_unicode_name_of_a_file_that_was_renamed_since_is_not_used():
    assert names_in(Unmarked("张三.docx".encode("gbk"), "李四.docx", summed=b"other")) == ["张三.docx"]


def test_a_unicode_name_may_not_lead_outside():
    with pytest.raises(FileError):
        names_in(Unmarked(b"a.docx", "../a.docx"))


def test_an_ofd_is_a_document_and_is_not_unpacked():
    out = io.BytesIO()
    with zipfile.ZipFile(out, "w") as packed:
        packed.writestr("OFD.xml", "")
    assert files_in(out.getvalue()) is None


def test_a_rar_in_place_of_a_zip_is_refused_with_advice():
    with pytest.raises(OtherArchive, match="解压"):
        unpack(b"Rar!\x1a\x07\x01\x00", "各镇报表.RAR")
