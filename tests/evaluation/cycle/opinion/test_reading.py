"""All deputies' opinions are read on one screen, and a deputy reads only words that were on it."""

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from lxml import html

from evaluation.cycle.opinion import actions
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import summary, waiting, wordings_beside
from evaluation.cycle.opinion.states import Nature
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.raised.gathering import passed_on
from tests.evaluation.cycle.opinion.collation.test_collation import LAMPS, arrive
from tests.evaluation.cycle.opinion.screen import Screen
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy

pytestmark = [pytest.mark.pages, pytest.mark.slow]


@pytest.fixture
def about(people):
    return make_assessment(make_plan(people.town), people.deputy_mandate)


@pytest.fixture
def other(about, people):
    return make_assessment(about.plan, people.other_mandate)


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def test_one_press_releases_all_deputies_opinions_and_returns_to_the_year(about, other, clerk):
    arrive(about, "路灯不亮", "夜里摸黑")
    arrive(other, "路灯坏了", "晚上出门要打手电", "多办讲座")
    (address,) = html.fromstring(clerk.get("/").text).xpath("//a[contains(., '审核整理群众意见')]/@href")
    assert address == reverse("opinion_sheet", args=[about.plan.code])
    assert reverse("collate_plan_opinions", args=[about.plan.code]) in clerk.get(address).text
    screen = Screen(clerk, about.plan)
    assert "系统可能漏标姓名" in screen.answer.text, "also where nothing is marked"
    screen.press("release_all")
    assert (summary(about), summary(other)) == ([(LAMPS, 2)], [(LAMPS, 2), ("多办讲座", 1)])
    assert screen.answer.redirect_chain[-1][0] == reverse("year_of", args=[about.plan.code])
    assert "已审核通过5条" in screen.answer.text


def test_what_nobody_labelled_waits_until_one_press_decides_it_for_all(about, other, clerk):
    first, _second = arrive(about, "路灯不亮", "夜里摸黑", is_problem=False)
    (single,) = arrive(other, "多办讲座", is_problem=False)
    arrive(other, "常停水")
    screen = Screen(clerk, about.plan).press("release_all")
    assert waiting().count() == 3
    screen.press(f"problem:{screen.key_of(first)}").press(f"other:{single.pk}").press("release_all")
    assert (summary(about), waiting().count()) == ([(LAMPS, 2)], 0)


def test_a_group_takes_no_opinion_about_somebody_else(about, other, clerk):
    lamp, _dark = arrive(about, "路灯不亮", "夜里摸黑")
    (foreign,) = arrive(other, "杆子倒了")
    screen, before = Screen(clerk, about.plan), list(Opinion.objects.values())
    assert "涉及多名代表" in screen.press(f"move:{screen.key_of(lamp)}", foreign).answer.text
    assert list(Opinion.objects.values()) == before


def test_a_named_reader_gets_only_those_whom_they_review(about, other, people, signed_in):
    about.plan.parameters["reviewer_reads"] = {"value": True, "source": "local", "basis": ""}
    about.plan.save()
    arrive(about, "路灯不亮")
    (foreign,) = arrive(other, "杆子倒了")
    screen = Screen(signed_in(people.colleague), about.plan)
    assert "杆子倒了" not in screen.answer.text
    screen.press("release_all", typed={"singles": f"{foreign.pk - 1},{foreign.pk}"})
    assert list(waiting()) == [foreign]


def test_one_press_releases_the_masked_ones_that_were_ticked_or_changed(about, other, clerk):
    named, plain = arrive(about, "作业太多，微信abc12345", "我是去年搬来那户，路不平")
    number, accusing = arrive(other, "路不平，电话13912345678", "王大爷说他收了红包")
    checked = {f"stands-{named.pk}": "on", f"wording-{number.pk}": "村道不平"}
    screen = Screen(clerk, about.plan).press("release_all", typed=checked)
    assert (summary(about), summary(other)) == ([("作业太多", 1)], [("村道不平", 1)])
    assert list(waiting()) == [plain, accusing]
    screen.press(f"reword:{plain.pk}", typed={f"stands-{plain.pk}": "on"}).press("release_all")
    assert list(waiting()) == [accusing]


def test_words_that_changed_after_the_screen_was_opened_are_not_released(about, clerk, people):
    (opinion,) = arrive(about, "卞采莲嫌戏少")
    actions.reword_opinion(opinion=opinion, text="戏演得少", by=people.insider)
    screen = Screen(clerk, about)
    actions.restore_opinion(opinion=opinion, by=people.insider)
    screen.press("release_all")
    assert summary(about) == []


def test_the_deputy_reads_wordings_under_a_title_but_not_of_earlier_releases(about, clerk, people, signed_in):
    earlier = arrive(about, "卞采莲家门口路灯不亮", "路灯坏了半年", is_checked=True)
    placing = actions.Placing([opinion.pk for opinion in earlier], Nature.PROBLEM, LAMPS, listed_as=LAMPS)
    actions.arrange_opinions(assessment=about, placings=[placing], by=people.insider)
    actions.release_opinions(assessment=about, opinions=earlier, by=people.insider)
    Opinion.objects.update(shows_wording=False)  # as earlier releases stored it
    (later,) = arrive(about, "夜里摸黑")
    Screen(clerk, about).press("release_all")
    item = add_item(assessment=about, problem=LAMPS, raised=Opinion.objects.first(), by=people.insider)
    deputy = signed_in(people.deputy)
    for address in (reverse("my_opinions"), reverse("item", args=[item.code])):
        page = deputy.get(address).text
        assert (LAMPS in page, "夜里摸黑" in page, "卞采莲" in page, "半年" in page) == (True, True, False, False)
    assert summary(about) == [(LAMPS, 3)]
    actions.put_back_opinion(opinion=later, by=people.insider)
    assert wordings_beside([earlier[0].pk, later.pk, None]) == {}


@pytest.mark.parametrize(("with_wordings", "printed"), [(False, "肯定其工作"), (True, "帮卞采莲办了低保")])
def test_the_letter_gives_only_the_title_of_praise_that_was_released_earlier(about, people, with_wordings, printed):
    (praise,) = arrive(about, "帮卞采莲办了低保", is_checked=True)
    placing = actions.Placing([praise.pk], Nature.PRAISE, "肯定其工作")
    actions.arrange_opinions(assessment=about, placings=[placing], by=people.insider)
    actions.release_opinions(assessment=about, opinions=[praise], by=people.insider)
    Opinion.objects.update(shows_wording=with_wordings)
    assert [raised.wording for raised in passed_on([about.pk])[about.pk] if raised.nature == "praise"] == [printed]


def test_a_deputys_page_leads_to_the_next(about, other, clerk):
    for name in ("collate_opinions", "moderate_opinions"):
        assert f'href="{reverse(name, args=[other.code])}"' in clerk.get(reverse(name, args=[about.code])).text
        assert "下一位" not in clerk.get(reverse(name, args=[other.code])).text


def test_queries_do_not_grow_with_the_deputies(about, clerk, people):
    def queries():
        Screen(clerk, about.plan)
        with CaptureQueriesContext(connection) as shown:
            Screen(clerk, about.plan)
        return len(shown)

    arrive(about, "路灯不亮", "夜里摸黑")
    few = queries()
    for name in ("甲样例", "乙样例", "丙样例"):
        mandate = make_deputy(people.town, people.deputy_mandate.term, name, group=about.group)
        arrive(make_assessment(about.plan, mandate), "路灯不亮", "夜里摸黑", "王大爷说戏少")
    assert queries() == few


@pytest.mark.parametrize("button", ["accept:{key}", "accept", "release_all"])
def test_one_press_accepts_a_proposed_group_of_released_opinions(about, clerk, people, button):
    lamps = arrive(about, "路灯不亮", "夜里摸黑")
    actions.release_opinions(assessment=about, opinions=lamps, by=people.insider)
    if button == "release_all":
        arrive(about, "多办讲座")
    screen = Screen(clerk, about)
    assert "尚未归并" in screen.answer.text
    screen.press(button.format(key=screen.key_of(lamps[0])))
    assert (summary(about)[0], "尚未归并" in screen.answer.text) == ((LAMPS, 2), False)


def test_the_letter_gives_the_released_wordings_with_a_groups_title(about, clerk, people):
    (earlier,) = arrive(about, "卞采莲家门口路灯不亮", is_checked=True)
    actions.release_opinions(assessment=about, opinions=[earlier], by=people.insider)
    Opinion.objects.update(shows_wording=False)  # as earlier releases stored it
    arrive(about, "路灯坏了半年。", "夜里摸黑")
    Screen(clerk, about).press("release_all")
    assert feedback_letter(make_result(about, ("满意", 28))).problems == (f"{LAMPS}（路灯坏了半年；夜里摸黑）",)


def test_the_screen_stays_while_a_proposed_group_waits(about, clerk, people):
    lamps = arrive(about, "路灯不亮", "夜里摸黑")
    actions.release_opinions(assessment=about, opinions=lamps, by=people.insider)
    (advert,) = arrive(about, "代开发票加微信abc888")
    screen = Screen(clerk, about.plan).press(f"set_aside:{advert.pk}")
    assert screen.answer.request["PATH_INFO"] == screen.address
    screen.press("accept")
    assert summary(about) == [(LAMPS, 2)]
    assert screen.answer.redirect_chain[-1][0] == reverse("year_of", args=[about.plan.code])
