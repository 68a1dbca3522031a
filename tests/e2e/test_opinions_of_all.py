"""What the opinions about all deputies cost a clerk: typed on the sheet, or collated as they came in."""

from datetime import date
from itertools import cycle, islice
from pathlib import Path

import pytest
from django.urls import reverse
from playwright.sync_api import expect

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import closing_of, released, waiting
from tests.e2e.counting import Effort
from tests.e2e.pasting import paste
from tests.e2e.test_collation import UNTIDY
from tests.evaluation.cycle.opinion.pairs import labelled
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
def test_typed_or_pasted_opinions_are_released_in_six_clicks(deputies, people, desk, count):
    plan = deputies[0].plan
    texts = ["王大爷说看病难，电话13912345678", "路灯不亮，" * 30, *TEXTS, *TEXTS][:count]
    rows = list(zip(cycle(NAMES), texts, cycle(("问题", "问题", "表扬")), strict=False))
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
    expect(page.locator("[name=new0-wording]")).to_have_value("有人说看病难")
    page.locator("[name=new0-wording]").fill("群众反映看病难")
    clerk.presses("保存并通过").sees(f"其中{count}条已审核通过")

    assert page.url.endswith(reverse("year_of", args=[plan.code]))
    assert 4 <= FROM_THE_YEAR + effort.clicks <= 6, effort
    assert (released().filter(heard_on=date(2026, 11, 8)).count(), bool(closing_of(deputies[0]))) == (count, True)


def test_forty_untidy_opinions_about_five_deputies_are_collated_in_fifteen_clicks(deputies, people, desk, phone):
    introduced = ("我是三2班吕小宝的奶奶，作业太多", "楼下开理发店的丁美华也说太吵", "我是去年搬来那户，路不平")
    by_threes = (about for about in cycle(deputies) for _place in range(3))
    Opinion.objects.bulk_create(
        Opinion(assessment=about, channel="web", heard_on=date(2026, 11, 8), text=text, state="unread")
        for about, text in islice(zip(by_threes, (*UNTIDY, *introduced, "感谢代表", *TEXTS), strict=False), 40)
    )
    address = reverse("collate_plan_opinions", args=[deputies[0].plan.code])
    phone(people.insider).opens(address).sees("待核对8条")
    clerk = desk(people.insider, first_visit=True)
    effort, page = Effort(clerk), clerk.page
    clerk.opens("/").presses("审核整理群众意见").presses("归并同类意见").sees("系统可能漏标姓名")

    def line(words):
        return page.get_by_role("listitem").filter(has_text=words)

    def presses(words, within, then):
        clerk.control(words, within=within).click()
        expect(page.get_by_role("status").filter(has_text=then)).to_be_visible()
        clerk.looks()

    for words in ("王桂兰", "张有福", "吕小宝", "丁美华", "去年搬来"):
        line(words).get_by_label("看不出是谁提的").click()
    line("红包").get_by_label("转交给哪个单位").fill("镇纪委")
    presses("转交", line("红包"), "待核对2条")
    presses("不采纳", line("饭桶"), "待核对1条")
    presses("不采纳", line("无抵押"), "待核对0条")
    presses("表扬", line("有事肯帮忙"), "性质待定36条")
    presses("表扬", line("感谢代表"), "性质待定35条")
    presses("问题", page.locator("section").filter(has=page.locator("#undecided")), "标为问题")
    clerk.control("全部通过").click()
    page.wait_for_url(f"**{reverse('year_of', args=[deputies[0].plan.code])}")
    clerk.looks().sees("已审核通过37条")

    assert 9 <= effort.clicks <= 15, effort
    assert not waiting().exists()
    passed_on = "".join(released().values_list("text", flat=True))
    assert not [word for word in ("吕小宝", "丁美华", "王桂兰", "搬来") if word in passed_on]


def test_the_same_words_pasted_into_a_blank_row_are_another_opinion(deputies, people, desk):
    clerk = desk(people.insider)
    for source in (("走访", "2026-11-07"), ("座谈会", "2026-11-08")):
        clerk.opens(reverse("opinion_sheet", args=[deputies[0].plan.code]))
        paste(clerk.page.locator("[name=new0-about]"), [(NAMES[0], "工作认真", "表扬", *source)])
        clerk.presses("保存并通过")
    assert sorted(released().values_list("channel", flat=True)) == ["forum", "visit"]
