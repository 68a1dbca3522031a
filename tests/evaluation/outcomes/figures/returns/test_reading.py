"""Returns are read in our layout and in an office's own, and what is wrong is named with its place."""

import io
import json
import zipfile
from dataclasses import replace
from datetime import date

import docx
import openpyxl
import pytest
from django.core.management import CommandError, call_command

from evaluation.base.table_reader import sheets
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from evaluation.outcomes.figures.returns.reading.files import Dropped, unpacked
from evaluation.outcomes.figures.returns.reading.offices import Offices
from evaluation.outcomes.figures.returns.workbook import blank_workbook, filled_workbook
from tests.evaluation.outcomes.figures.returns.sheets import (
    BAISHI,
    FULL,
    HEADER,
    QINGHE,
    ROWS,
    SCALE,
    TITLE,
    XIKOU,
    _without_a_process,  # noqa: F401 - a fixture
    batch_of,
    errors,
    good,
    votes,
)
from tests.table_habits import delimited, web_page, word_file, xlsx


def results(batch):
    return [(row.office, row.name, *dict(row.votes).values()) for each in good(batch).values() for row in each.named]


def edited(data, **cells):
    book, kept = openpyxl.load_workbook(io.BytesIO(data)), io.BytesIO()
    for address, value in cells.items():
        book.active[address] = value
    book.save(kept)
    return kept.getvalue()


def test_a_filled_return_reads_back_as_it_was_written():
    batch = batch_of(filled_workbook(FULL))
    assert good(batch) == {QINGHE: FULL}
    assert batch.as_data()["findings"] == []


def test_a_countys_return_stays_one_and_keeps_its_towns():
    named = (FULL.named[0], replace(FULL.named[0], office=BAISHI))
    county = Contents("云岚县人大", 2026, meetings=9, levels=FULL.levels, named=named, missing=(XIKOU, "柳湾乡人大"))
    assert good(batch_of(filled_workbook(county), offices=["云岚县人大", "临江区人大"])) == {"云岚县人大": county}


def test_text_stays_text_in_the_workbook():
    hostile = replace(FULL, named=(replace(FULL.named[0], name="=1+1", constituency="http://example.org"),))
    cells = [cell for row in openpyxl.load_workbook(io.BytesIO(filled_workbook(hostile))).active for cell in row]
    assert {(cell.data_type, cell.hyperlink) for cell in cells if cell.value in {"=1+1", "http://example.org"}} == {
        ("s", None)
    }


def test_the_blank_filled_in_by_hand_leaves_unknown_what_is_empty():
    blank = blank_workbook(2026, SCALE, date(2027, 1, 10))
    typed = edited(blank, A2="填报单位（盖章）： 白石镇", A5="3场", C9=40, E9=4, B12="柳 承安", C12="县", H12=20, I12=1)
    assert good(batch_of(typed))[BAISHI] == Contents(
        BAISHI,
        2026,
        meetings=3,
        levels=(LevelFigures("town", 40, 4), LevelFigures("county", reported=1)),
        named=(NamedResult(BAISHI, "柳承安", "county", votes=votes(20, 1, 0)),),
    )
    assert "No figures were found" in errors(batch_of(blank))[0]


def test_what_an_office_adds_to_our_layout_changes_no_figure():
    added = edited(filled_workbook(FULL), N1="2027年1月", N4="走访户数", N5=12, N6="已核对", B12="唐小溪_x001B_")
    assert good(batch_of(added)) == {QINGHE: FULL}


OWN_LAYOUTS = {
    "title": [TITLE, HEADER, *ROWS, ["合计", "", 33, 6, 1]],
    "label": [
        ["附件2"],
        ["2026年述职评议情况统计表"],
        ["填报单位：青禾镇人大主席团  填报日期：2027年1月5日"],
        HEADER,
        *ROWS,
    ],
    "label in two cells": [["述职评议统计表"], ["填报单位", "青禾", "", "年度", 2026], ["单位：票"], HEADER, *ROWS],
    "signed below": [["云岚县2026年度各乡镇代表述职情况表"], HEADER, *ROWS, [], ["青禾镇人大主席团"], ["2027年1月5日"]],
    "other order": [
        TITLE,
        ["不满意", "满意率", "满意票数", "代表姓名", "基本满意"],
        [0, "90%", 18, "唐小溪", 2],
        [1, "75%", 15, "柳承安", 4],
    ],
    "two header lines": [TITLE, ["序号", "姓名", "测评结果", "", ""], ["", "", *SCALE], *ROWS],
    "total first": [TITLE, HEADER, ["", "合计", 33, 6, 1], *ROWS],
    "two pages": [TITLE, HEADER, ROWS[0], HEADER, ROWS[1], ["", "合计", 33, 6, 1]],
    "employers": [
        TITLE,
        ["姓名", "单位", "提出建议", *SCALE],
        ["唐小溪", "白石镇卫生院", 3, 18, 2, 0],
        ["柳承安", "县一中", 1, 15, 4, 1],
    ],
    "vague days": [TITLE, ["姓名", "述职时间", *SCALE], ["唐小溪", "九月", 18, 2, ""], ["柳承安", "9月3日", 15, 4, 1]],
}


@pytest.mark.parametrize("write", [xlsx, delimited, word_file, web_page])
@pytest.mark.parametrize("layout", OWN_LAYOUTS)
def test_an_offices_own_sheet_is_read(layout, write):
    batch = batch_of(write(OWN_LAYOUTS[layout]))
    assert errors(batch) == []
    assert results(batch) == [(QINGHE, "唐小溪", 18, 2, 0), (QINGHE, "柳承安", 15, 4, 1)]
    assert good(batch)[QINGHE].levels == (LevelFigures("", reported=2),)
    assert good(batch)[QINGHE].meetings is None


def merged(_book, sheet):
    sheet.merge_range("A3:A4", "青禾镇")


THREE = [(QINGHE, "唐小溪", 18, 2, 0), (QINGHE, "柳承安", 15, 4, 1), (XIKOU, "柳承安", 9, 1, 0)]
BY_TOWN = [
    ["云岚县2026年度述职评议情况统计表"],
    ["乡镇（街道）", "姓名", *SCALE],
    ["青禾镇", *ROWS[0][1:]],
    ["", *ROWS[1][1:]],
    ["青禾镇小计", "", 33, 6, 1],
    ["溪口街道", "柳承安", 9, 1, 0],
    ["合计", "", 42, 7, 1],
]
LAST = [1, "柳承安", 9, 1, 0]
SEVERAL_TOWNS = {
    "merged cells": lambda: xlsx(BY_TOWN, finish=merged),
    "written once": lambda: delimited(BY_TOWN),
    "headings": lambda: xlsx([BY_TOWN[0], HEADER, ["一、青禾镇（2人）"], *ROWS, ["二、溪口街道"], LAST]),
    "below each other": lambda: xlsx(
        [TITLE, HEADER, *ROWS, ["填报单位：青禾镇"], ["溪口街道述职评议统计表"], HEADER, LAST]
    ),
    "a sheet each": lambda: xlsx([TITLE, HEADER, *ROWS], [["溪口街道人大工委2026年述职情况"], HEADER, LAST]),
}


@pytest.mark.parametrize("layout", SEVERAL_TOWNS)
def test_several_towns_in_one_file_are_a_return_each(layout):
    batch = batch_of(SEVERAL_TOWNS[layout]())
    assert (errors(batch), results(batch)) == ([], THREE)


def test_a_word_file_with_several_tables_is_one_return():
    document, kept = docx.Document(), io.BytesIO()
    for caption, rows in ((TITLE[0], [["评议会场次", "参加选民人次"], [2, 40]]), ("测评结果", [HEADER, *ROWS])):
        document.add_paragraph(caption)
        table = document.add_table(0, len(rows[0]))
        for row in rows:
            for cell, value in zip(table.add_row().cells, row, strict=True):
                cell.text = str(value)
    document.save(kept)
    contents = good(batch_of(kept.getvalue()))[QINGHE]
    assert (contents.meetings, contents.voters, len(contents.named)) == (2, 40, 2)


def test_a_row_of_totals_for_each_town_is_read_and_not_added_to_its_named_rows():
    summary = [
        BY_TOWN[0],
        ["单位", "召开场次", "述职人数", *SCALE],
        ["青禾镇", 1, 2, 33, 6, 1],
        ["白石镇", 2, 5, 90, 9, 1],
        ["合计", 3, 7, 123, 15, 2],
    ]
    read = good(batch_of(xlsx(summary, [TITLE, HEADER, *ROWS])))
    assert (read[QINGHE].meetings, len(read[QINGHE].named), read[QINGHE].unnamed) == (1, 2, ())
    assert read[BAISHI].unnamed == (UnnamedTotal(BAISHI, "", 5, votes(90, 9, 1)),)


def test_figures_in_a_sentence_are_shown_and_not_read():
    batch = batch_of(xlsx([TITLE, ["全年召开评议会2场"], [*HEADER, "代表类别"], [*ROWS[0], "县代表"]]))
    assert (good(batch)[QINGHE].meetings, good(batch)[QINGHE].named[0].level) == (None, "county")
    assert ["全年召开评议会2场" in finding["text"] for finding in batch.as_data()["findings"]] == [True]


def test_the_files_name_tells_the_town_where_nothing_else_does():
    assert list(good(batch_of(xlsx([HEADER, *ROWS]), name="报表/白石镇（更正）.xlsx"))) == [BAISHI]


FAULTS = {
    "year": ([["青禾镇2025年度述职评议统计表"], HEADER, *ROWS], 1, "is for 2025, not for 2026"),
    "town": ([["2026年统计表"], ["填报单位：石桥乡"], HEADER, *ROWS], 2, "“石桥乡” is not among"),
    "no town": ([["2026年统计表"], HEADER, *ROWS], 1, "Nothing says whose"),
    "votes": ([TITLE, ["姓名", "参评人数", *SCALE], ["唐小溪", 19, 18, 2, 0]], 3, "20 votes"),
    "votes by label": ([TITLE, ["参评人数：19人"], HEADER, *ROWS[:1]], 4, "20 votes"),
    "votes in all": ([TITLE, ["评议会场次", "参加选民人次"], [1, 19], HEADER, *ROWS[:1]], 5, "20 votes"),
    "total": ([TITLE, HEADER, *ROWS, ["合计", "", 34, 6, 1]], 5, "add up to 33, but the total says 34"),
    "row's total": ([TITLE, [*HEADER, "合计"], [*ROWS[0], 21]], 3, "add up to 20, but the total says 21"),
    "figure": ([TITLE, HEADER, [1, "唐小溪", "十几", 2, 0]], 3, "not a number of votes"),
    "meetings": ([TITLE, ["评议会场次", "参加选民人次"], ["若干", ""], HEADER, *ROWS], 3, "not a figure"),
    "deputy twice": ([TITLE, HEADER, *ROWS, [3, "唐小溪", 1, 2, 3]], 5, "listed twice"),
    "town twice": ([TITLE, ["乡镇", "述职人数"], ["青禾镇", 2], ["青禾镇", 3]], 4, "stand twice"),
    "later format": ([TITLE, HEADER, *ROWS, ["表式：第2版"]], 1, "format 2"),
}


@pytest.mark.parametrize("fault", FAULTS)
def test_a_fault_is_named_with_file_sheet_and_row_and_holds_up_no_other_file(fault):
    rows, row, words = FAULTS[fault]
    other = Dropped("白石.xlsx", xlsx([["白石镇2026年述职统计表"], HEADER, *ROWS]))
    batch = batch_of(xlsx(rows), other)
    (error,) = errors(batch)
    assert error.startswith(f"统计表.xlsx，sheet “Sheet1”, row {row}：")
    assert words in error
    assert list(good(batch)) == [BAISHI]


def test_a_fault_of_one_town_holds_up_no_other_in_its_sheet():
    rows = [*BY_TOWN[:5], ["石桥乡", "柳承安", 9, 1, 0]]
    assert list(good(batch_of(xlsx(rows)))) == [QINGHE]
    assert list(good(batch_of(xlsx(rows), answers={"value:office:石桥乡:": XIKOU}))) == [QINGHE, XIKOU]


def test_two_returns_of_one_town_name_each_other_unless_they_say_the_same():
    first, second = (Dropped(f"{n}.xlsx", filled_workbook(replace(FULL, meetings=n))) for n in (2, 3))
    assert list(good(batch_of(first, replace(first, name="副本.xlsx")))) == [QINGHE]
    batch = batch_of(first, second)
    assert not good(batch)
    assert [error.count(".xlsx，sheet “统计表”, row 5") for error in errors(batch)] == [2, 2]


def test_two_sheets_with_the_same_return_are_not_added_up():
    book, kept = openpyxl.load_workbook(io.BytesIO(filled_workbook(FULL))), io.BytesIO()
    book.copy_worksheet(book.active)
    book.save(kept)
    assert "stand twice" in errors(batch_of(kept.getvalue()))[0]


@pytest.mark.slow
def test_a_zip_gives_its_files_and_their_limits_hold_inside_it(monkeypatch):
    monkeypatch.undo()
    kept = io.BytesIO()
    with zipfile.ZipFile(kept, "w") as packed:
        packed.writestr("报表/青禾.xlsx", filled_workbook(FULL))
        packed.writestr("报表/白石镇.csv", delimited([HEADER, *ROWS]))
        packed.writestr("报表/照片.xlsx", b"PK\x03\x04 damaged")
        packed.writestr("报表/很大.csv", b"a" * (sheets.LARGEST_FILE + 1))
    batch = batch_of(*unpacked([("报表.zip", kept.getvalue())]))
    assert list(good(batch)) == [QINGHE, BAISHI]
    damaged, large = errors(batch)
    assert damaged.startswith("报表/照片.xlsx：")
    assert "10 MB" in large


def test_the_command_gives_each_deputy_an_office_a_name_and_votes(tmp_path):
    (file := tmp_path / "统计表.csv").write_bytes(delimited(BY_TOWN))
    call_command("read_table", "returns", file, "--json", stdout=(out := io.StringIO()))
    assert [(row["office"], row["name"], row["votes"]) for row in json.loads(out.getvalue())["rows"]][1:] == [
        ("青禾镇", "柳承安", {"满意": 15, "基本满意": 4, "不满意": 1}),
        ("溪口街道", "柳承安", {"满意": 9, "基本满意": 1, "不满意": 0}),
    ]
    file.write_bytes(delimited(FAULTS["total"][0]))
    with pytest.raises(CommandError, match="csv，row 5"):
        call_command("read_table", "returns", file, stdout=io.StringIO())


@pytest.mark.parametrize(
    ("title", "place"),
    [
        ("2026年度青禾镇县、镇两级人大代表述职评议情况统计表", "青禾镇"),
        ("青禾镇县人大代表述职评议统计表（2026年）", "青禾镇"),
        ("附件1：临江市云岚区溪口街道人大工委二〇二六年述职统计", "溪口街道"),
        ("云岚县2026年度代表述职评议情况统计表（新市镇）", "新市镇"),
        ("云岚县乡镇人大代表述职评议情况统计表", "云岚县"),
        ("东乡镇第十八届人大代表述职情况", "东乡镇"),
        ("2026年度乡镇（街道）述职评议情况统计表", ""),
        ("全镇代表向原选区选民述职情况", ""),
    ],
)
def test_a_title_names_its_place(title, place):
    assert Offices().in_title(title) == place
