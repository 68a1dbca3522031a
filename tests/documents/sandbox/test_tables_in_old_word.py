"""Tables in a binary .doc are read without LibreOffice, as those of the .docx from which it was saved."""

import io
import struct
from pathlib import Path
from random import Random

import docx
import olefile
import pytest
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls

from documents.sandbox import FileError
from documents.sandbox.tables.opening import open_table
from evaluation.base.table_reader.sheets import sheets_from
from tests.office import save_as
from tests.once import once

pytestmark = pytest.mark.needs("libreoffice")
ROWS = [
    ["序号", "姓名", "代表小组", "出席情况"],
    ["1", "柳承安", "第一代表小组", ""],
    ["2", "乔𬭳", "", "请假"],
    ["3", "霍知远", "", "缺席"],
    ["合计", "", "", "3"],
]


def _save(folder: Path) -> None:
    document = docx.Document()
    document.add_paragraph("代表活动签到表")
    table = document.add_table(len(ROWS), 4, style="Table Grid")
    for row, texts in zip(table.rows, ROWS, strict=True):
        for cell, text in zip(row.cells, texts, strict=True):
            cell.text = text
    table.cell(1, 2).merge(table.cell(2, 2))
    table.cell(4, 0).merge(table.cell(4, 2))
    table.cell(3, 1).paragraphs[0].runs[0].font.strike = True
    for row, xml in (
        (1, '<w:r %s><w:sym w:font="Wingdings" w:char="F0FC"/></w:r>'),
        (2, '<w:del %s w:id="1" w:author="a"><w:r><w:delText>出席</w:delText></w:r></w:del>'),
    ):
        table.cell(row, 3).paragraphs[0]._p.append(parse_xml(xml % nsdecls("w")))
    document.add_paragraph("注：√出席")
    document.save(folder / "list.docx")
    save_as("doc", folder / "list.docx", into=folder)


@pytest.fixture(scope="session")
def old_file(tmp_path_factory: pytest.TempPathFactory) -> bytes:
    return (once(tmp_path_factory, "old-word-table", _save) / "list.doc").read_bytes()


def with_main_stream(data, change):
    file = io.BytesIO(data)
    compound = olefile.OleFileIO(file, write_mode=True)
    stream = bytearray(compound.openstream("WordDocument").read())
    change(stream)
    compound.write_stream("WordDocument", bytes(stream))
    return file.getvalue()


def test_cells_merges_ticks_and_deletions_are_read(old_file):
    [sheet] = sheets_from(open_table(old_file))
    assert sheet.cells == [
        ["代表活动签到表"],
        ROWS[0],
        ["1", "柳承安", "第一代表小组", "√"],
        ["2", "乔𬭳", "第一代表小组", "请假"],
        *ROWS[3:],
        ["注：√出席"],
    ]
    assert sheet.struck == {5}


def test_an_older_version_is_left_to_libreoffice_and_a_password_is_named(old_file):
    assert open_table(with_main_stream(old_file, lambda main: struct.pack_into("<H", main, 2, 104))) == {
        "convert": "doc"
    }
    with pytest.raises(FileError, match="locked"):
        open_table(with_main_stream(old_file, lambda main: struct.pack_into("<H", main, 10, 0x300)))


def test_a_damaged_file_is_read_or_left_to_libreoffice(old_file):
    random = Random(1)  # noqa: S311 - the same damage in every run

    def damage(main):
        for _byte in range(20):
            main[random.randrange(12, len(main))] = random.randrange(256)

    assert {key for _run in range(200) for key in open_table(with_main_stream(old_file, damage))} == {
        "sheets",
        "convert",
    }
