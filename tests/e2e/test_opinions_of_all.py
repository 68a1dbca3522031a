"""What the opinions about all deputies cost a clerk: typed on the sheet, or read as they came in."""

from datetime import date
from itertools import cycle
from pathlib import Path

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import closing_of, released, waiting
from tests.e2e.counting import Effort
from tests.e2e.keyboard import tabs_to
from tests.e2e.pasting import paste
from tests.evaluation.cycle.opinion.pairs import labelled
from tests.evaluation.cycle.opinion.survey.test_survey import wenjuanxing
from tests.factories import make_assessment, make_plan
from tests.people import make_deputy

NAMES = ("陈样例", "沈样例", "高样例", "钱样例", "周样例")
TEXTS = [text for text, _label in labelled(Path(__file__).parents[1] / "evaluation/cycle/opinion/grouped/town.csv")]
FROM_THE_YEAR = 1  # the click that opens the sheet


@pytest.fixture
def deputies(people):
    plan, first = make_plan(people.town, channels=["visit", "forum", "web"]), people.deputy_mandate
    return [make_assessment(plan, make_deputy(people.town, first.term, name, group=first.group)) for name in NAMES]


@pytest.mark.parametrize("count", [12, 60])
def test_typed_or_pasted_opinions_are_released_in_six_clicks_and_a_tick_for_each_mark(deputies, people, desk, count):
    plan = deputies[0].plan
    texts = ["王大爷说看病难，电话13912345678", "路灯不亮，" * 30, *TEXTS, *TEXTS][:count]
    rows = list(zip(cycle(NAMES), texts, cycle(("履职问题", "履职问题", "表扬")), strict=False))
    clerk = desk(people.insider, first_visit=True)
    effort, page = Effort(clerk), clerk.page
    clerk.opens(reverse("opinion_sheet", args=[plan.code]))
    page.locator("[name=day]").fill("2026-11-08")
    page.locator("[name=channel]").select_option(label="走访")
    if count == 12:
        page.locator("[name=new0-about]").focus()
        for row in rows:
            for cell, key in zip(row, ("Tab", "Tab", "Enter"), strict=True):
                page.keyboard.insert_text(cell)
                page.keyboard.press(key)
    else:
        paste(page.locator("[name=new0-about]"), rows)
    assert page.locator("[name=new1-text]").evaluate("box => box.scrollHeight <= box.clientHeight + 1"), "shown whole"
    clerk.chooses("意见已收齐").presses("保存并通过")
    waiting_rows = page.locator("table.grid > tbody:has([name$='-passes']:not(:checked))")
    expect(waiting_rows.first.locator("mark").last).to_have_text("13912345678")
    waiting_rows.first.locator("[name$='-text']").fill("群众反映看病难")
    ticks = waiting_rows.locator("[name$='-passes']").element_handles()
    for tick in ticks:
        tick.press("Space")
    clerk.presses("保存并通过")

    assert page.url.endswith(reverse("year_of", args=[plan.code]))
    assert 4 <= FROM_THE_YEAR + effort.clicks - len(ticks) <= 6, effort
    assert len(ticks) <= count // 4, "only marked rows need a tick"
    assert (released().filter(heard_on=date(2026, 11, 8)).count(), bool(closing_of(deputies[0]))) == (count, True)


def test_forty_opinions_are_ticked_one_by_one_with_the_keyboard(deputies, people, desk, phone):
    texts = ("我是三组的王桂兰，电话13912345678，一刮风就停电", *TEXTS)
    by_eights = (about for about in deputies for _place in range(8))
    Opinion.objects.bulk_create(
        Opinion(assessment=about, channel="web", heard_on=date(2026, 11, 8), text=text, state="unread", is_problem=True)
        for about, text in zip(by_eights, texts, strict=False)
    )
    phone(people.insider).opens("/").presses("审核整理群众意见").sees("核对预填的性质和主题")
    clerk = desk(people.insider).opens("/").presses("审核整理群众意见")
    page = clerk.page
    page.locator("[name$='-text']").first.fill("一刮风就停电")
    tabs_to(clerk, page.locator("[name$='-passes']").first)
    for _row in range(39):
        page.keyboard.press("Space")
    clerk.presses("保存并通过").sees("39条已审核通过")

    assert (released().count(), waiting().count()) == (39, 1)
    assert released().exclude(label="").exists()
    assert "王桂兰" not in "".join(released().values_list("text", flat=True))


def test_the_same_words_pasted_into_a_blank_row_are_another_opinion(deputies, people, desk):
    clerk = desk(people.insider)
    for source in (("走访", "2026-11-07"), ("座谈会", "2026-11-08")):
        clerk.opens(reverse("opinion_sheet", args=[deputies[0].plan.code]))
        paste(clerk.page.locator("[name=new0-about]"), [(NAMES[0], "工作认真", "表扬", *source)])
        clerk.presses("保存并通过")
    assert sorted(released().values_list("channel", flat=True)) == ["forum", "visit"]


def test_25_opinions_from_a_survey_are_passed_on_in_35_keys_and_clicks(deputies, people, desk, phone, tmp_path):
    plan, export = deputies[0].plan, tmp_path / "答卷.xlsx"
    whom = cycle((*NAMES, "不针对某位代表", "┋".join(NAMES[:2])))
    export.write_bytes(wenjuanxing(list(zip(whom, TEXTS[:25], cycle(("东岭村", "西河村", "(空)"))))))
    clerk = desk(people.insider, first_visit=True)
    effort, page = Effort(clerk), clerk.page
    clerk.opens(reverse("import_opinions"))
    page.locator("[type=file]").set_input_files(export)
    clerk.presses("导入")
    effort.begins("from the preview")
    clerk.presses("导入答卷")
    expect(page.locator("[name$='-passes']").first).to_be_focused()
    for _row in range(25):
        page.keyboard.press("Space")
    clerk.presses("保存并通过").sees("25条已审核通过")
    effort.begins("afterwards")

    spent = effort.stages["from the preview"]
    assert spent["keys"] + spent["clicks"] - 25 <= 35, "a tick by the space bar was counted as a key and as a click"
    assert not waiting().exists()
    for visitor in (clerk, phone(people.insider)):
        visitor.opens(reverse("opinion_sheet", args=[plan.code])).presses("反映集中的问题").sees("东岭村")
        visitor.page.locator("main tbody a").first.click()
        visitor.sees("修改主题或性质")
