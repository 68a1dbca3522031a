"""Pasting into a sheet, held against a plain grid."""

import os
from html import escape
from random import Random

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from tests.e2e.pasting import paste
from tests.factories import make_assessment, make_plan, make_result
from tests.sample_sheet import NoteRow, make_sheet

pytestmark = pytest.mark.urls("tests.sample_sheet")
GRID = """() => [...document.querySelector(".grid").tBodies].map((row) => [...row.rows[0].cells].map(
  (cell) => (cell.querySelector("[name]:not([type=hidden])") || { value: cell.textContent }).value))"""
TEXTS = [
    "",
    "",
    "",
    "路灯不亮",
    "履职问题",
    '说是"断头路"',
    '"已转办"',
    '"',
    "一是路灯；\n二是村道",
    '一是"路灯"\n\n二是',
    "12",
    "a\tb",
]
STORED, WIDTH = 4, 5


@pytest.fixture
def clerk(people, desk):
    make_sheet(people)
    return desk(people.insider).opens("/notes/")


def cell(clerk, row, column):
    return clerk.page.locator(".grid > tbody").nth(row).locator("tr > *").nth(column).locator("[name]").first


def filled(grid):
    """Without the blank rows at its end."""
    return grid[: max(number for number, row in enumerate(grid, 1) if any(row))]


def grid_of(clerk):
    return filled(clerk.page.evaluate(GRID))


def quoted(text):
    return '"' + text.replace('"', '""') + '"' if set(text) & set('"\n\t') else text


def as_table(block):
    lines = ("".join(f"<td>{escape(text).replace(chr(10), '<br>')}</td>" for text in line) for line in block)
    return f"<table>{''.join(f'<tr>{line}</tr>' for line in lines)}</table>"


def test_blocks_land_and_are_taken_back_as_in_a_plain_grid(clerk):
    chance = Random(os.environ["TEST_SEED"])  # noqa: S311 - examples, never a secret
    grid, earlier = clerk.page.evaluate(GRID), []
    for _ in range(30):
        top, left = chance.randrange(min(len(grid), len(filled(grid)) + 1)), chance.randrange(1, WIDTH)
        has_markup, width = chance.random() < 0.4, chance.randint(1, WIDTH - left)
        texts = [text for text in TEXTS if not (has_markup and "\t" in text)]
        block = [[chance.choice(texts) for _ in range(width)] for _ in range(chance.randint(1, 5))]
        earlier.append([[*row] for row in filled(grid)])
        cell(clerk, top, left).select_text()
        paste(cell(clerk, top, left), [map(quoted, line) for line in block], as_table(block) * has_markup)
        grid += [[""] * WIDTH for _ in range(top + len(block) + 1 - len(grid))]
        for row, line in zip(grid[top:], block, strict=False):
            for column, text in enumerate(line, left):
                row[column] = text if column == 1 else text.replace("\n", " ")
        assert grid_of(clerk) == filled(grid), (top, left, block)
    assert grid_of(clerk.opens("/notes/")) == filled(grid)
    paste(cell(clerk, 0, 1), [("甲", ""), ("", "乙")])
    paste(cell(clerk, 1, 1), [("丙",), ("丁",)])
    for _ in range(2):
        clerk.page.keyboard.press("Control+z")
    assert grid_of(clerk) == filled(grid)


def test_undoing_takes_back_the_paste_and_not_what_was_typed_before(clerk):
    cell(clerk, 0, 1).press_sequentially("typed")
    before = grid_of(clerk)
    paste(cell(clerk, 1, 1), [("甲",), ("乙",)])
    cell(clerk, 3, 1).press_sequentially("later")
    clerk.page.keyboard.press("Control+z")
    assert [row[1] for row in grid_of(clerk)] == ["typed", "甲", "乙", ""]
    clerk.page.keyboard.press("Control+z")
    assert grid_of(clerk) == before


def test_a_column_with_gaps_stays_beside_the_new_rows_that_were_pasted_before(clerk):
    paste(cell(clerk, STORED, 0), [("甲", "路灯不亮"), ("", ""), ("乙", "没见到人"), ("丙", "常来走访")])
    paste(cell(clerk, STORED, 2), [("履职问题",), ("",), ("",), ("表扬",)])
    assert [row[:3] for row in grid_of(clerk)[STORED:]] == [
        ["甲", "路灯不亮", "履职问题"],
        ["", "", ""],
        ["乙", "没见到人", ""],
        ["丙", "常来走访", "表扬"],
    ]


def test_headings_are_known_by_the_words_of_the_importers(clerk):
    rows = [("走访记录", "", "", "", ""), ("序号", "走访日期", "姓名", "被评议代表", "内容（摘要）")]
    paste(cell(clerk, 0, 1), [*rows, ("1", "3月4日", "张大妈", "岑雨禾", "路灯不亮")])
    assert grid_of(clerk)[3] == ["岑雨禾（一组）", "路灯不亮", "", "3月4日", ""]
    assert clerk.page.locator("[data-parts] p").all_inner_texts() == ["走访记录", "张大妈"]


def test_a_further_key_finds_its_row_without_headings_or_punctuation(people, desk, monkeypatch):
    monkeypatch.setattr(NoteRow, "identified_by", ("text",))
    plan = make_sheet(people, ("闻书远（一）", "闻书远（二）", "岑雨禾"))
    for order, post in enumerate(("校车没有答复。", "河道没有清理。", "路灯"), 1):
        plan.assessments.filter(order=order).update(post=post)
    clerk = desk(people.insider).opens("/notes/")
    paste(cell(clerk, 0, 2), [("闻书远", "河道没有清理", "履职问题"), ("闻书远", "", "表扬")])
    assert [row[1:3] for row in grid_of(clerk)] == [
        ["校车没有答复。", ""],
        ["河道没有清理。", "履职问题"],
        ["路灯", ""],
    ]
    clerk.sees("闻书远 表扬（对得上不止一行")


def test_an_office_s_own_tables_go_into_the_sheets_of_opinions_and_of_progress(people, desk):
    plan = make_plan(people.town, stages=["opinions", "rectification"], sign_off=False)
    about = make_assessment(plan, people.deputy_mandate)
    clerk = desk(people.insider).opens(reverse("opinion_sheet", args=[plan.code]))
    rows = [("序号", "代表姓名", "走访地点", "意见内容", "类别"), ("1", "唐小溪", "东村", "路灯不亮", "履职问题")]
    paste(cell(clerk, 0, 0), rows)
    typed = {name: clerk.page.locator(f"[name=new0-{name}]").input_value() for name in ("text", "nature", "place")}
    assert typed == {"text": "路灯不亮", "nature": "履职问题", "place": "东村"}

    make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
    for problem in ("校车问题未及时答复。", "河道没有清理。", "接待日不合作息。"):
        item = add_item(assessment=about, problem=problem, by=people.insider)
        plan_item(
            item=item,
            measure="限期解决",
            responsible="唐小溪",
            due_on=None,
            lock_version=item.lock_version,
            by=people.insider,
        )
    clerk.opens(reverse("progress_sheet", args=[plan.code]))
    rows = [("姓名", "存在的问题", "整改落实情况", "状态"), ("唐小溪", "河道没有清理", "已清理", "已完成")]
    paste(
        cell(clerk, 0, 2),
        [*rows, ("唐小溪", "接待日不合作息", "正在商量", "已延期"), ("唐小溪", "", "修好了", "已完成")],
    )
    assert [box.is_checked() for box in clerk.page.locator(".grid tbody [type=checkbox]").all()] == [False, True, False]
    assert [row[2] for row in grid_of(clerk)] == ["", "已清理", "正在商量"]
    clerk.sees("已延期").sees("唐小溪 修好了 已完成（对得上不止一行")
