"""Which files are read as tables, and which are refused."""

import io
import zipfile
from pathlib import Path

import pytest

from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.parsing import read_table
from evaluation.base.table_reader.sheets import LARGEST_FILE, UnreadableFile, open_file
from tests.office import save_as
from tests.table_habits import xlsx
from tests.tables import TOWN_ROSTER, open_sheets, workbook


def _bomb() -> bytes:
    kept = io.BytesIO()
    with zipfile.ZipFile(kept, "w", zipfile.ZIP_DEFLATED) as package:
        package.writestr("xl/workbook.xml", b"0" * (101 * 1024 * 1024))
    return kept.getvalue()


def _joined(area: str) -> bytes:
    """A small file whose joined range would be a cell each in memory."""
    kept = io.BytesIO()
    with zipfile.ZipFile(io.BytesIO(workbook(("姓名",), ("甲",)))) as old, zipfile.ZipFile(kept, "w") as new:
        for name in old.namelist():
            joined = f'</sheetData><mergeCells count="1"><mergeCell ref="{area}"/></mergeCells>'
            new.writestr(name, old.read(name).replace(b"</sheetData>", joined.encode()))
    return kept.getvalue()


@pytest.mark.parametrize(
    ("data", "reason"),
    [
        (b"", "empty"),
        (workbook(), "empty"),
        (b"\x89PNG\r\n\x1a\n\x00\x00", "not_a_table"),
        (b"PK\x03\x04 broken", "not_a_table"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1 broken", "not_a_table"),
        (b"\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1" + "EncryptedPackage".encode("utf-16-le"), "locked"),
        (b"x" * (10 * 1024 * 1024 + 1), "too_large"),
        (_bomb(), "too_large"),
    ],
)
def test_what_is_no_table_is_refused(data: bytes, reason: str) -> None:
    with pytest.raises(UnreadableFile) as refused:
        read_table(data)
    assert refused.value.reason == reason


@pytest.mark.needs("libreoffice")
@pytest.mark.slow
@pytest.mark.parametrize("ending", ["xls", "ods"])
def test_tables_of_other_programs_are_read_alike(ending: str, tmp_path: Path) -> None:
    (tmp_path / "list.xlsx").write_bytes(workbook(*TOWN_ROSTER))
    save_as(ending, tmp_path / "list.xlsx", into=tmp_path)
    read = read_table((tmp_path / f"list.{ending}").read_bytes())
    assert read.rows == read_table((tmp_path / "list.xlsx").read_bytes()).rows
    assert len(read.rows) == 3


@pytest.mark.needs("libreoffice")
@pytest.mark.slow
@pytest.mark.parametrize("ending", ["xls", "ods"])
def test_hidden_struck_and_stray_cells_of_other_programs_are_named(ending, tmp_path):
    def finish(book, sheet):
        sheet.set_row(1, options={"hidden": True})
        sheet.write("A3", "石晚晴", book.add_format({"font_strikeout": True}))
        sheet.write("IV65536", "x")

    (tmp_path / "list.xlsx").write_bytes(xlsx([["姓名", "党派"], ["柳承安"], ["石晚晴"]], finish=finish))
    save_as(ending, tmp_path / "list.xlsx", into=tmp_path)
    [sheet] = open_sheets((tmp_path / f"list.{ending}").read_bytes())
    assert (len(sheet.cells), sheet.hidden, sheet.struck, sheet.strays) == (3, {2}, {3}, ("IV65536",))


@pytest.mark.slow
def test_a_refusal_names_the_limit_that_was_passed():
    assert len(open_file(b"a\n" * 3, most_rows=3)[0].cells) == 3
    for data, words in ((b"a\n" * 4, "3行"), (xlsx([["a"]] * 4), "3行"), (b"x" * (LARGEST_FILE + 1), "10MB")):
        with pytest.raises(UnreadableFile) as refused:
            open_file(data, most_rows=3)
        assert words in str(UnreadableTable.of(refused.value))


@pytest.mark.needs("libreoffice")
@pytest.mark.slow
@pytest.mark.parametrize("code_page", [936, 1252])
def test_an_xls_is_unicode_whatever_code_page_its_writer_names(code_page, tmp_path):
    (tmp_path / "list.xlsx").write_bytes(xlsx([["姓名", "No."], ["柳承安", "A1号"]]))
    save_as("xls", tmp_path / "list.xlsx", into=tmp_path)
    saved, record = (tmp_path / "list.xls").read_bytes(), b"\x42\x00\x02\x00"
    renamed = saved.replace(record + (1200).to_bytes(2, "little"), record + code_page.to_bytes(2, "little"))
    assert renamed != saved
    assert open_sheets(renamed)[0].cells == open_sheets(saved)[0].cells
