"""Telling, measures and progress are a sheet each, and thirty deputies take no more clicks than six."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.states import SubjectKind
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.models import Result
from tests.e2e.counting import Effort
from tests.e2e.pasting import paste
from tests.evaluation.cycle.rectification.five import CODES, LAMPS, ROAD, handed_in, listed, raise_five, solved
from tests.evaluation.cycle.result.sheets import days_ago
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of


@pytest.mark.parametrize("deputies", [6, 30])
def test_results_are_told_and_measures_entered_in_a_few_clicks(people, desk, phone, deputies):
    plan = make_plan(people.town, objections=False, sign_off=False)
    names = [f"{surname}{given}" for given in ("书远", "雨禾", "望山", "若兰", "文清") for surname in "闻岑祁温邵霍"]
    names = names[:deputies]
    for order, name in enumerate(names, 1):
        about = plan.assessments.create(kind=SubjectKind.NAME, name=name, order=order)
        make_result(about, ("优秀", 28), grade="优秀")
        Opinion.objects.create(assessment=about, text=ROAD, heard_on=days_ago(0), is_problem=True, state="kept")
    clerk = desk(people.insider, first_visit=True)
    effort = Effort(clerk)

    effort.begins("telling")
    phone(people.insider).opens(reverse("telling_sheet", args=[plan.code]))
    clerk.opens(reverse("telling_sheet", args=[plan.code]))
    with clerk.page.expect_download() as letters:
        clerk.control("署此日期").click()
    text = "".join(lines_of(letters.value.path().read_bytes()))
    assert [name for name in names if name not in text] == []
    clerk.ticks_all().presses("保存").sees("反馈情况已保存")
    assert not Result.objects.filter(notified_at=None).exists()

    effort.begins("measures")
    phone(people.insider).opens(reverse("measures_sheet", args=[plan.code]))
    clerk.opens(reverse("measures_sheet", args=[plan.code])).writes("完成时限", days_ago(-90).isoformat())
    own = [(name, "学习不够", "每月自学") for name in names[: deputies // 3]]
    paste(clerk.page.locator("tbody textarea").first, [*own, *((name, ROAD, "疏通边沟") for name in names)])
    clerk.looks().presses("保存").sees("问题和整改措施已保存")
    measures = Item.objects.filter(due_on=days_ago(-90)).values_list("source", "problem", "measure")
    assert sorted(measures) == [("opinion", ROAD, "疏通边沟")] * deputies + [("unstated", *own[0][1:])] * len(own)
    assert [effort.stages[stage]["clicks"] for stage in ("telling", "measures")] == [3, 1], effort


def test_a_streets_items_are_signed_off_and_two_disputes_settled_in_one_save(people, desk, phone):
    about, by = make_assessment(make_plan(people.town), people.deputy_mandate), people.insider
    make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
    for problem, opinion in raise_five(about).items():
        if problem in {ROAD, LAMPS}:
            solved(opinion, by)
            confirm_resolved(code=CODES[problem], resolved=False, note="还是老样子", by=by)
        else:
            handed_in(listed(opinion, by), people.deputy)
    clerk, address = desk(by, first_visit=True), reverse("progress_sheet", args=[about.plan.code])
    effort = Effort(clerk)
    phone(by).opens(address).sees("还是老样子")
    clerk.opens(address).chooses("状态", "已办结")
    for problem, status, finding in ((ROAD, "已办结", "现场查看，已疏通"), (LAMPS, "继续整改", "属实")):
        row = clerk.page.locator("tbody").filter(has_text=problem)
        row.get_by_label("状态").fill(status)
        row.get_by_label("核实情况").fill(finding)
    clerk.looks().presses("保存").sees("进展已记录")
    assert list(Item.objects.exclude(state="closed").values_list("problem", "state")) == [(LAMPS, "under_way")]
    assert effort.clicks == 2, effort


CHARACTERS_A_LINE = """(field) => {
  const style = getComputedStyle(field);
  const room = field.clientWidth - parseFloat(style.paddingLeft) - parseFloat(style.paddingRight);
  return Math.floor(room / parseFloat(style.fontSize));
}"""
WIDTH_BESIDE_A_SCROLL_BAR = 1366 - 15


@pytest.fixture
def plan_with_problems(people):
    plan = make_plan(people.town, objections=False, sign_off=False)
    for order, surname in enumerate("闻岑祁温邵霍", 1):
        about = plan.assessments.create(kind=SubjectKind.NAME, name=f"{surname}书远", order=order)
        make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
        Opinion.objects.create(assessment=about, text=ROAD, heard_on=days_ago(0), is_problem=True, state="kept")
    return plan


def test_a_problem_and_its_measure_each_have_24_characters_a_line(plan_with_problems, people, desk):
    page = desk(people.insider).opens(reverse("measures_sheet", args=[plan_with_problems.code])).page
    page.set_viewport_size({"width": WIDTH_BESIDE_A_SCROLL_BAR, "height": 800})
    for column in ("problem", "measure"):
        assert page.locator(f".grid [name$='-{column}']").first.evaluate(CHARACTERS_A_LINE) >= 24


BELOW_THE_HEADING = """(field) => {
  const rows = field.closest(".sheet-rows");
  rows.querySelector("table").style.marginBottom = "1000px";
  rows.scrollBy(0, field.getBoundingClientRect().top - rows.getBoundingClientRect().top - 10);
}"""


def test_the_heading_row_does_not_cover_the_cell_in_focus(plan_with_problems, people, desk):
    page = desk(people.insider).opens(reverse("measures_sheet", args=[plan_with_problems.code])).page
    page.set_viewport_size({"width": 1280, "height": 500})
    cell, heading = page.locator(".grid [name$='-measure']").nth(1), page.locator(".grid thead th").first
    cell.evaluate(BELOW_THE_HEADING)
    cell.focus()
    assert cell.bounding_box()["y"] >= heading.bounding_box()["y"] + heading.bounding_box()["height"]
