"""Excel: numbers stay numbers, dates dates, text text."""

import io
from datetime import date, datetime, timedelta, timezone

import openpyxl

from documents.tables import Sheet, to_xlsx

FORMULA = ("=1+1", 0, None, None)
SHEET = Sheet(
    "测评[结果]",
    ("姓名", "票数", "比例", "日期"),
    [("欧阳𠮷", 28, 0.9333, date(2026, 11, 26)), ("=1+1", 0, None, None)],
)


def test_values_keep_their_kind() -> None:
    page = openpyxl.load_workbook(io.BytesIO(to_xlsx([SHEET]))).worksheets[0]
    assert page.title == "测评结果"
    assert page["B2"].value == 28
    assert page["C2"].value == 0.9333
    assert page["D2"].value == datetime(2026, 11, 26)  # noqa: DTZ001 - Excel knows no zones
    assert page["D2"].number_format == "yyyy-mm-dd"
    assert page["A2"].value == "欧阳𠮷"
    assert page.freeze_panes == "A2"


def test_text_is_never_a_formula() -> None:
    page = openpyxl.load_workbook(io.BytesIO(to_xlsx([SHEET]))).worksheets[0]
    assert page["A3"].value == "=1+1"
    assert page["A3"].data_type == "s"


def test_hostile_text_is_cleaned() -> None:
    sheet = Sheet("甲", ("乙",), [("a\x00b\ud800c",)])
    assert openpyxl.load_workbook(io.BytesIO(to_xlsx([sheet]))).worksheets[0]["A2"].value == "abc"


def test_text_is_never_markup() -> None:
    sheet = Sheet("甲", ("乙",), [("<r>&</si></r>", "{=1+1}", "http://example.org/")])
    cells = openpyxl.load_workbook(io.BytesIO(to_xlsx([sheet]))).worksheets[0][2]
    assert [(cell.value, cell.data_type, cell.hyperlink) for cell in cells] == [
        (text, "s", None) for text in sheet.rows[0]
    ]


def test_sheets_may_have_any_names() -> None:
    sheets = [Sheet(name, ("乙",), []) for name in ("'a'", "A", "?", "长" * 40)]
    assert openpyxl.load_workbook(io.BytesIO(to_xlsx(sheets))).sheetnames == ["a", "Sheet2", "Sheet3", "长" * 31]


def test_same_tables_same_bytes() -> None:
    assert to_xlsx([SHEET]) == to_xlsx([SHEET])


def test_a_time_with_a_zone_is_written_as_the_wall_shows_it() -> None:
    at = datetime(2026, 11, 26, 9, 0, tzinfo=timezone(timedelta(hours=8)))
    page = openpyxl.load_workbook(io.BytesIO(to_xlsx([Sheet("甲", ("时间",), [(at,)])]))).worksheets[0]
    assert page["A2"].value == datetime(2026, 11, 26, 9, 0)  # noqa: DTZ001 - Excel knows no zones


def test_a_list_prints_on_a4_at_its_width_with_its_heading_on_every_page() -> None:
    wide = Sheet("名册", [f"第{number}列" for number in range(14)], [], title="代表名册")
    pages = openpyxl.load_workbook(io.BytesIO(to_xlsx([SHEET, wide]))).worksheets
    assert [page.print_title_rows for page in pages] == ["$1:$1", "$2:$2"]
    assert [page.page_setup.orientation for page in pages] == ["portrait", "landscape"]
    for page in pages:
        assert page.page_setup.paperSize == int(page.PAPERSIZE_A4)
        assert page.sheet_properties.pageSetUpPr.fitToPage
        assert (page.page_setup.fitToWidth or 1, page.page_setup.fitToHeight) == (1, 0)
