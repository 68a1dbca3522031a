"""The sheet of a stage saves all rows or none, and says at each row what is wrong."""

import json
from datetime import date

import pytest
import time_machine

from evaluation.cycle.plan.sheets.cells import DayCell
from tests.sample_sheet import make_sheet, saved
from tests.tabs import Tab

pytestmark = pytest.mark.urls("tests.sample_sheet")


@pytest.fixture
def plan(people):
    return make_sheet(people)


@pytest.fixture
def tab(plan, insider, signed_in):
    return Tab(signed_in(insider), "/notes/", "day").enter("day", "2025-12-04")


def cell(plan, place, name):
    return f"row{plan.assessments.get(order=place).pk}-{name}"


def faults(tab):
    return [" ".join(row.xpath(".//*[@class='errorlist']/text()")) for row in tab.root.xpath("//tbody[@data-faulty]")]


def test_rows_take_the_day_for_all_unless_they_have_their_own(plan, tab):
    tab.enter(cell(plan, 1, "text"), "路灯").enter(cell(plan, 1, "kind"), "问").enter(cell(plan, 1, "due"), "3月31日")
    tab.enter("new1-about", "岑雨禾").enter("new1-text", "义诊").enter("new1-kind", "肯定")
    assert tab.enter("new1-day", "2025年12月1日").press().status == 302
    assert saved(plan) == ["闻书远|路灯|problem|2025-12-04|2026-03-31", "岑雨禾（一组）|义诊|praise|2025-12-01|None"]


def test_all_faults_are_marked_at_once_and_nothing_is_saved_or_lost(plan, tab):
    tab.enter(cell(plan, 1, "text"), "对的一行").enter(cell(plan, 2, "text"), "拒绝")
    tab.enter(cell(plan, 3, "text"), "<b>").enter(cell(plan, 3, "kind"), "别的").enter(cell(plan, 3, "day"), "下周")
    answer = tab.enter("new0-about", "张伟").enter("new0-text", "义诊").enter("new1-about", "闻书").press()
    refused, unclear, namesake, unknown = faults(answer)
    assert (answer.status, saved(plan), refused) == (422, [], "不能这样写。")
    assert "表扬 / 问题" in unclear
    assert "无法识别日期" in unclear
    assert "张伟（石桥村） / 张伟（柳湾村）" in namesake
    assert "没有“闻书”" in unknown
    assert "有4行" in answer.refusal
    assert answer[cell(plan, 1, "text")] + answer[cell(plan, 3, "text")] == ["对的一行", "<b>"]


def test_rows_that_the_page_added_are_saved_and_come_back(plan, tab):
    added = {"day": "2025-12-04", "new17-about": "闻书远", "new17-text": "拒绝"}
    assert Tab(tab.client, "/notes/", "day", response=tab.client.post("/notes/", added))["new17-text"] == ["拒绝"]
    tab.client.post("/notes/", added | {"new17-text": "路灯"})
    assert saved(plan) == ["闻书远|路灯||2025-12-04|None"]


def test_an_untouched_sheet_saves_nothing(plan, tab):
    assert "没有填写内容" in tab.press().refusal


def test_a_stale_sheet_undoes_nothing(plan, tab):
    stale, clashing = tab.copy(), tab.copy()
    tab.enter(cell(plan, 1, "text"), "先写的").press()
    stale.enter(cell(plan, 2, "text"), "后写的").press()
    assert [about.post for about in plan.assessments.order_by("order")][:2] == ["先写的", "后写的"]
    assert "闻书远 内容" in clashing.enter(cell(plan, 1, "text"), "别的").press().refusal


def test_a_day_without_its_year_is_the_last_such_day():
    with time_machine.travel("2027-01-05 04:00+00:00"):
        assert [DayCell().clean(typed) for typed in ("12月4日", "1.5")] == [date(2026, 12, 4), date(2027, 1, 5)]


@pytest.mark.parametrize("packed", ["[", "[[1, 2]]"])
def test_packed_cells_that_are_damaged_save_nothing(plan, tab, packed):
    answer = tab.client.post("/notes/", {"day": "2025-12-04", cell(plan, 1, "text"): "义诊", "packed_cells": packed})
    assert (answer.status_code, saved(plan)) == (400, [])


def test_too_many_cells_save_nothing_and_the_refusal_names_the_limit(plan, tab):
    packed = json.dumps([["a", ""]] * 100_001)
    answer = tab.client.post("/notes/", {"day": "2025-12-04", cell(plan, 1, "text"): "义诊", "packed_cells": packed})
    assert (answer.status_code, "最多保存100000个单元格" in answer.text, saved(plan)) == (413, True, [])


def test_a_sheet_that_is_sent_twice_is_stored_once(plan, tab):
    tab.enter("new0-about", "闻书远").enter("new0-text", "义诊").enter(cell(plan, 2, "text"), "走访")
    answers = [tab.press().response, tab.press().response]
    assert [answer["Location"] for answer in answers] == ["/notes/", "/notes/"]
    assert len(saved(plan)) == 2
    assert "此前已经保存" in tab.reopened().text


def test_the_same_row_on_a_page_that_was_opened_again_is_another_one(plan, tab):
    for page in (tab, tab.reopened()):
        page.enter("day", "2025-12-04").enter("new0-about", "闻书远").enter("new0-text", "义诊").press()
    assert len(saved(plan)) == 2


def test_a_refused_sheet_is_refused_again(plan, tab):
    tab.enter(cell(plan, 1, "text"), "拒绝")
    assert [tab.press().status, tab.press().status] == [422, 422]
