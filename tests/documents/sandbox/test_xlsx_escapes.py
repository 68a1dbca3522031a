"""Characters that a workbook stores as `_xHHHH_` (ECMA-376 part 1, 22.9.2.19) are read as themselves."""

import io
import zipfile

import pytest

from tests.documents.wordfiles import zipped
from tests.tables import open_sheets, workbook


@pytest.mark.parametrize(
    ("stored", "read"),
    [
        ("_xD842__xDFB7_样例", "𠮷样例"),
        ("_xd842__xdfb7_样例", "𠮷样例"),
        ("_x738B_样例", "王样例"),
        ("_x005F_x738B_", "_x738B_"),
        ("_xD842_样例", "\N{REPLACEMENT CHARACTER}样例"),
    ],
)
def test_an_escaped_name_is_read_whole(stored, read):
    with zipfile.ZipFile(io.BytesIO(workbook(("姓名",), ("NAME",)))) as book:
        parts = {name: book.read(name).replace(b"NAME", stored.encode()) for name in book.namelist()}
    [sheet] = open_sheets(zipped(parts))
    assert read in [cell for row in sheet.cells for cell in row]
