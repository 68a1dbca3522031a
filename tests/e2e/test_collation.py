"""A clerk collates forty untidy opinions, with a mouse, and a few with the keyboard alone."""

from datetime import date
from pathlib import Path

import pytest
from playwright.sync_api import Locator, expect

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import summary, waiting
from evaluation.cycle.plan.models import Assessment
from tests.e2e.conftest import Opens
from tests.e2e.givens import report_being_written
from tests.e2e.keyboard import presses_key, tabs_to
from tests.evaluation.cycle.opinion.pairs import labelled
from tests.people import People

MOST_CLICKS = 20
COUNT_CLICKS = (
    'addEventListener("mousedown", () => { sessionStorage.clicks = Number(sessionStorage.clicks || 0) + 1; })'
)
UNTIDY = (
    "我是三组的王桂兰，电话13912345678，我们那一片一刮风就停电",
    "张有福（五保户）说养老金太少",
    "唐小溪收了包工头的红包，她侄子还占了我家宅基地",
    "什么狗屁代表，都是饭桶",
    "无抵押当天放款，加微信详询",
    "地被征了两年，补偿款还没到手",
    "一到七月份灯泡就发红，风扇都转不动",
    "  代表很热心 \n\n有事肯帮忙！！",
)


def arrive(people: People, texts: list[str], **said: bool) -> Assessment:
    about = report_being_written(people)
    Opinion.objects.bulk_create(
        Opinion(assessment=about, channel="visit", heard_on=date(2026, 11, 8), text=text, state="unread", **said)
        for text in texts
    )
    return about


def test_forty_untidy_opinions_are_collated_in_twenty_clicks(people: People, desk: Opens, phone: Opens) -> None:
    town = labelled(Path(__file__).parents[1] / "evaluation/cycle/opinion/grouped/town.csv")
    about = arrive(people, sorted([*(text for text, _label in town[:32]), *UNTIDY], key=lambda text: text[::-1]))
    assert waiting().count() == 40
    phone(people.insider).opens(f"/opinions/about/{about.code}/collate/").sees("待核对5条")
    clerk = desk(people.insider).opens("/")
    page = clerk.page
    page.evaluate(COUNT_CLICKS)

    def line(words: str) -> Locator:
        return page.get_by_role("listitem").filter(has_text=words)

    def group(words: str) -> Locator:
        return page.locator(".card[role=group]").filter(has_text=words)

    def types(field: Locator, words: str) -> None:
        field.click()
        field.fill(words)

    def presses(words: str, within: Locator | None, then: str) -> None:
        clerk.control(words, within=within).click()
        expect(page.get_by_role("status").filter(has_text=then)).to_be_visible()
        clerk.looks()

    clerk.presses("审核整理群众意见").presses("归并同类意见")
    page.evaluate(COUNT_CLICKS)  # the page is not loaded again, or no further click would be counted

    # the marked ones, one by one
    for name in ("王桂兰", "张有福"):
        line(name).get_by_label("看不出是谁提的").click()
    types(line("红包").get_by_label("转交给哪个单位"), "镇纪委")
    presses("转交", line("红包"), "已登记转交镇纪委")
    presses("不采纳", line("饭桶"), "待核对1条")
    presses("不采纳", line("无抵押"), "待核对0条")

    # one that the list did not understand is moved, and she stays where she was
    line("风扇都转不动").get_by_role("checkbox").click()
    presses("把勾选的移入本组", group("跳闸"), "已将1条移入")
    expect(page.locator("input:focus")).to_be_in_viewport()
    assert page.evaluate("scrollY") > 0

    # she picks out the praise, and the rest are problems
    presses("表扬", page.locator(".card").filter(has_text="有事肯帮忙"), "标为表扬")
    presses("问题或建议", page.locator("section").filter(has=page.locator("#undecided")), "标为问题或建议")

    # two groups are merged and get her own title; one opinion is reworded
    types(group("新农合").get_by_label("建议标题"), "医保和养老待遇偏低")
    group("退休金").get_by_label("勾选整组").click()
    presses("把勾选的移入本组", group("新农合"), "已将3条移入")
    clerk.presses("改写", within=line("有事肯帮忙"))
    expect(line("有事肯帮忙").get_by_label("转告时使用的文字")).to_be_focused()
    page.keyboard.press("Control+a")
    page.keyboard.insert_text("热心为群众办事")
    presses("全部通过", None, "已审核37条")

    assert 14 <= page.evaluate("Number(sessionStorage.clicks)") <= MOST_CLICKS
    assert not waiting().exists()
    lines = dict(summary(about))
    assert (lines["医保和养老待遇偏低"], lines["供电和用电问题"], lines["热心为群众办事"]) == (6, 5, 1)
    phone(people.deputy).opens("/opinions/mine/").sees("供电和用电问题").sees_not("王桂兰").sees_not("红包")
    clerk.presses("查看汇总表").sees("医保和养老待遇偏低")


@pytest.mark.parametrize("scripted", [True, False])
def test_the_keyboard_alone_collates_and_keeps_its_place(people: People, desk: Opens, *, scripted: bool) -> None:
    about = arrive(people, ["路灯不亮", "夜里摸黑", "村口那根杆子倒了", "多办讲座"], is_problem=True)
    clerk = desk(people.insider, scripted=scripted).opens(f"/opinions/about/{about.code}/collate/")
    tabs_to(clerk, "村口那根杆子倒了")
    clerk.page.keyboard.press("Space")
    tabs_to(clerk, "把勾选的移入本组", "Shift+Tab")
    clerk.page.keyboard.press("Enter")
    expect(clerk.page.get_by_text("已将1条移入")).to_be_visible()
    expect(clerk.page.get_by_label("多办讲座")).to_be_focused()
    presses_key(clerk, "全部通过")
    expect(clerk.page.get_by_text("已审核4条")).to_be_visible()
    assert summary(about) == [("路灯和夜间照明问题", 3), ("多办讲座", 1)]


def test_the_tools_and_the_list_of_topics_fit_a_phone(people: People, desk: Opens, phone: Opens) -> None:
    about = arrive(people, ["路灯不亮", "夜里摸黑", "渔港太挤"])
    for opens in (desk, phone):
        clerk = opens(people.insider).opens("/opinions/").presses("待审核3条").presses("归并同类意见")
        clerk.page.get_by_text("处理勾选项").click()
        clerk.presses("标为问题")
        expect(clerk.page.get_by_role("alert")).to_contain_text("还没有勾选")
        clerk.presses("主题词表").writes("主题", "渔港管理问题").writes("群众常用的说法", "渔港")
        clerk.presses("保存词语").sees("本单位补充的词语")
    assert not summary(about)
