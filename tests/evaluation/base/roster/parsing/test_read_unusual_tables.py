"""Rosters whose rows, years and headings are written in unusual ways."""

import io

from openpyxl import Workbook

from evaluation.base.roster.parsing import ReadOptions, read_table
from tests.evaluation.base.roster.parsing.test_read_table import codes
from tests.tables import csv_of, workbook


def test_hidden_rows_are_read_and_named() -> None:
    book = Workbook()
    for row in ("镇人大代表名册",), ("姓名", "性别"), ("唐小溪", "女"), ("石兰", "女"):
        book.worksheets[0].append(row)
    book.worksheets[0].row_dimensions[4].hidden = True
    kept = io.BytesIO()
    book.save(kept)
    read = read_table(kept.getvalue(), ReadOptions(level="town"))
    assert [(finding.code, finding.row) for finding in read.findings] == [("rows_hidden", 4)]
    assert len(read.rows) == 2


def test_a_year_without_a_month_is_asked_about() -> None:
    data = workbook(("镇人大代表名册",), ("姓名", "出生年月"), ("唐小溪", "1973年"))
    read = read_table(data, ReadOptions(level="town"))
    assert codes(read) == [("month_missing", 3, "出生年月")]
    assert [row.birth_month for row in read.deputies()] == [""]


def test_a_number_that_lost_its_nought_is_october_only_beside_other_months_of_two_digits() -> None:
    def months(*written: object) -> list[str]:
        rows = [(name, month) for name, month in zip(("唐小溪", "石兰"), written, strict=True)]
        data = workbook(("镇人大代表名册",), ("姓名", "出生年月"), *rows)
        return [row.birth_month for row in read_table(data, ReadOptions(level="town")).deputies()]

    assert months(1973.1, 1980.05) == ["1973-10", "1980-05"]
    assert months(1973.1, 1980.5) == ["", "1980-05"]
    assert months("1973.1", "1980.10") == ["1973-01", "1980-10"]


def test_a_heading_says_of_which_congress_the_deputies_below_it_are() -> None:
    header, people = ("序号", "姓名", "联系电话"), ((1, "唐小溪", "13900000001"), (2, "石兰", "13900000002"))
    data = workbook(("人大代表名册",), header, ("一、市人大代表（1人）",), people[0], ("二、县代表",), people[1])
    read = read_table(data, ReadOptions(level="county"))
    assert [row.level for row in read.deputies()] == ["city", "county"]
    assert not read.findings


def test_columns_of_years_say_who_reported() -> None:
    header = ("姓名", "政治面貌", "2023年述职", "2024年述职", "离任时间")
    data = workbook(
        ("镇人大代表名册",), header, ("唐小溪", "群众", "√", "√", None), ("石兰", "群众", None, "√", "2025.3")
    )
    read = read_table(data, ReadOptions(level="town"))
    assert [(row.reported, row.ended_on) for row in read.deputies()] == [((2023, 2024), ""), ((2024,), "2025-03")]
    assert not read.findings


def test_an_error_of_a_formula_is_no_value() -> None:
    data = csv_of(("镇人大代表名册",), ("姓名", "代表小组", "电话"), ("唐小溪", "#N/A", "#DIV/0!"))
    read = read_table(data, ReadOptions(level="town"))
    assert [(row.group, row.phone) for row in read.deputies()] == [("", "")]
    assert codes(read) == [("formula_unsaved", 3, "电话"), ("formula_unsaved", 3, "代表小组")]


def test_a_party_cell_is_no_group_of_deputies() -> None:
    data = workbook(("镇人大代表名册",), ("姓名", "所在党小组", "代表团"), ("唐小溪", "二", "城关代表团"))
    assert [row.group for row in read_table(data, ReadOptions(level="town")).deputies()] == ["城关代表团"]


def test_a_text_that_begins_with_an_equals_sign_is_text_and_only_a_real_formula_is_refused() -> None:
    book = Workbook()
    for row in ("镇人大代表名册",), ("姓名", "单位及职务"), ("唐小溪", "=1+1"), ("石兰", "=1+1"):
        book.worksheets[0].append(row)
    book.worksheets[0]["B3"].data_type = "s"
    kept = io.BytesIO()
    book.save(kept)
    read = read_table(kept.getvalue(), ReadOptions(level="town"))
    assert [row.employer_title for row in read.deputies()] == ["=1+1", ""]
    assert codes(read) == [("formula_unsaved", 4, "单位及职务")]
