"""A sheet in the browser: keys, pasted rows, and what a reload keeps."""

import io
import unicodedata

import pytest
from pypdf import PdfReader

from tests.e2e.pasting import paste
from tests.sample_sheet import make_sheet, saved

pytestmark = pytest.mark.urls("tests.sample_sheet")


@pytest.fixture
def plan(people):
    return make_sheet(people)


@pytest.fixture
def clerk(plan, people, desk):
    return desk(people.insider).opens("/notes/")


def texts(plan):
    return [line.rsplit("|", 2)[0] for line in saved(plan)]


def test_on_a_phone_the_save_bar_stands_below_the_last_row(clerk):
    clerk.page.set_viewport_size({"width": 390, "height": 645})
    table, bar = (clerk.page.locator(part).bounding_box() for part in (".grid", ".save-bar"))
    assert table["y"] + table["height"] > 645
    assert bar["y"] >= table["y"] + table["height"]


def test_on_a_laptop_the_rows_scroll_between_their_heading_and_the_save_bar(clerk):
    page = clerk.page
    for _row in range(20):
        page.locator(".grid [name$='-about']").last.fill("闻书远")
    last = page.locator(".grid [name$='-about']").last
    last.focus()
    heading, cell, bar = (
        part.bounding_box() for part in (page.locator(".grid th").first, last, page.locator(".save-bar"))
    )
    assert page.locator(".sheet-rows").evaluate("rows => rows.scrollTop") > 0
    assert 0 < heading["y"] < cell["y"] < cell["y"] + cell["height"] <= bar["y"] + 1
    assert bar["y"] + bar["height"] <= page.viewport_size["height"]


def test_a_name_of_four_characters_is_whole_in_its_cell(clerk):
    cell = clerk.page.get_by_label("第5行 代表")
    cell.fill("欧阳书远")
    assert cell.evaluate("cell => cell.scrollWidth <= cell.clientWidth")


def test_a_printed_sheet_has_every_typed_word_and_no_blank_row(clerk):
    long_text = "".join(f"第{number}条希望多走访，" for number in range(1, 13))
    clerk.page.get_by_label("第5行 代表").fill("欧阳书远（卫生院的医生）")
    clerk.page.locator(".grid textarea").nth(4).fill(long_text)
    pages = PdfReader(io.BytesIO(clerk.page.pdf(prefer_css_page_size=True))).pages
    printed = "".join(unicodedata.normalize("NFKC", pages[0].extract_text()).split())
    assert "卫生院的医生" in printed
    assert "第12条希望多走访" in printed
    assert clerk.page.locator(".grid > tbody:last-child").get_attribute("class") == "no-print"


def test_a_sheet_is_filled_in_by_keys_alone_and_grows(plan, clerk):
    page = clerk.page
    page.get_by_label("第5行 代表").focus()
    for number in range(4):
        page.keyboard.type("闻书远")
        page.keyboard.press("Tab")
        page.keyboard.type(f"意见{number}")
        page.keyboard.press("Tab")
        page.keyboard.press("Control+d") if number else page.keyboard.type("表扬")
        page.keyboard.press("Enter")
    page.reload()
    page.get_by_label("闻书远 内容").focus()
    with page.expect_navigation():
        page.keyboard.press("Control+Enter")
    assert texts(plan) == [f"闻书远|意见{number}|praise" for number in range(4)]
    assert page.get_by_label("第5行 内容").input_value() == ""


def test_pasted_lines_find_their_rows_by_name_and_their_columns_by_heading(plan, clerk):
    rows = [("序号", "姓名", "类别", "内容", "备注"), ("1", "岑雨禾", "问题", '"路灯\n""坏""了"', "已转办")]
    rows += [("2", "闻书远", "表扬", "义诊", ""), ("3", "闻书远", "问题", "电话不通", "")]
    paste(clerk.page.get_by_label("闻书远 内容"), rows)
    clerk.sees("已转办").presses("保存")
    assert texts(plan) == ["闻书远|义诊|praise", '岑雨禾（一组）|路灯\n"坏"了|problem', "闻书远|电话不通|problem"]


def test_a_pasted_namesake_is_shown_and_not_guessed(plan, clerk):
    paste(clerk.page.get_by_label("闻书远 内容"), [("张伟", "义诊"), ("张伟（柳湾村）", "走访")])
    clerk.sees("张伟 义诊（对得上不止一行").presses("保存")
    assert texts(plan) == ["张伟（柳湾村）|走访|"]


def test_a_table_from_word_keeps_its_paragraphs_and_joined_cells(plan, clerk):
    markup = """<table><tr><td rowspan=2><p>闻书远</p></td><td><p style='margin:0'>一是</p><p>二是</p></td></tr>
    <tr><td><p>另一条</p></td></tr></table>"""
    paste(clerk.page.get_by_label("闻书远 内容"), markup=markup)
    clerk.presses("保存")
    assert texts(plan) == ["闻书远|一是\n二是|", "闻书远|另一条|"]


def test_a_column_without_names_goes_down_from_the_cursor(plan, clerk):
    paste(clerk.page.get_by_label("闻书远 内容"), [("甲",), ("",), ("丙",)])
    clerk.presses("保存")
    assert texts(plan) == ["闻书远|甲|", "张伟（柳湾村）|丙|"]


def test_a_phone_shows_cards_with_their_faults(plan, people, phone):
    clerk = phone(people.insider).opens("/notes/").writes("闻书远 内容", "拒绝").writes("第5行 代表", "无此人")
    clerk.presses("保存").sees("不能这样写").sees("没有“无此人”")
    assert clerk.page.evaluate("getComputedStyle(document.querySelector('.grid td')).display") != "table-cell"


def test_rows_that_come_back_unsaved_say_so_and_are_not_doubled_by_pasting_again(plan, clerk):
    rows = [("闻书远", "义诊"), ("闻书远", "路灯"), ("闻书远", "路灯")]
    paste(clerk.sees_not("尚未保存").page.get_by_label("闻书远 内容"), rows)
    paste(clerk.opens("/notes/").sees("尚未保存").page.get_by_label("闻书远 内容"), rows)
    clerk.presses("保存")
    assert texts(plan) == ["闻书远|义诊|", "闻书远|路灯|", "闻书远|路灯|"]


def test_rows_that_came_back_can_be_cleared(clerk):
    clerk.writes("第5行 内容", "义诊").opens("/notes/").presses("清空这些内容").sees_not("尚未保存")
    assert clerk.page.get_by_label("第5行 内容").input_value() == ""
