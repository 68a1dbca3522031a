"""The sheet's column of topics: its proposals, and one wording for several rows."""

import pytest
from django.urls import reverse

from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.cycle.opinion.models import Opinion, OpinionTopic
from evaluation.cycle.opinion.queries import summary, waiting
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.papers.raised import opinion_summary
from evaluation.cycle.result.papers.results import feedback_letter
from tests.evaluation.cycle.opinion.reading import LAMPS, WATER, arrive, cell, sheet, tick
from tests.factories import make_assessment, make_plan, make_result

pytestmark = pytest.mark.slow
ABOUT_LAMPS = "关于路灯和夜间照明的意见"


@pytest.fixture
def about(people):
    return make_assessment(make_plan(people.town, channels=["visit", "web"]), people.deputy_mandate)


@pytest.fixture
def opens(about, people, signed_in):
    clerk = signed_in(people.insider)
    return lambda **query: sheet(clerk, about, **query)


def topics(tab, opinions):
    return [tab[cell(opinion, "topic")][0] for opinion in opinions]


def lines(about):
    return [(row.title, row.count, row.problem) for row in opinion_summary(about).topics]


def test_a_topic_is_proposed_for_each_row_and_several_with_one_topic_are_one_line(about, opens):
    opinions = arrive(about, "路灯不亮", "常停水", "晚上出门要打手电")
    tab = opens()
    assert (topics(tab, opinions), OpinionTopic.objects.count()) == ([LAMPS, WATER, LAMPS], 0)
    tick(tab, *opinions).press()
    assert lines(about) == [(LAMPS, 2, True), ("常停水", 1, True)]


def test_opinions_about_two_deputies_share_a_topic_and_keep_their_words(about, people, opens):
    other = make_assessment(about.plan, people.other_mandate)
    opinions = [*arrive(about, "路灯不亮"), *arrive(other, "路灯坏了")]
    tick(sheet(opens().client, about.plan), *opinions).press()
    assert list(Opinion.objects.values_list("label", "topic")) == [(LAMPS, None)] * 2
    assert lines(about) == [("路灯不亮", 1, True)]


def test_a_later_opinion_is_proposed_under_the_title_that_the_office_gave(about, opens):
    first = arrive(about, "路灯不亮", "夜里摸黑")
    tab = tick(opens(), *first)
    for opinion in first:
        tab.enter(cell(opinion, "topic"), "村道太黑")
    tab.press()
    later = arrive(about, "路灯坏了半年")
    assert topics(opens(), later) == ["村道太黑"]
    tick(opens(), *later).press()
    assert lines(about) == [("村道太黑", 3, True)]


@pytest.mark.parametrize(
    ("nature", "expected"),
    [
        ("履职", [(LAMPS, 2, True)]),
        ("一般", [(ABOUT_LAMPS, 2, False)]),
        ("表扬", [("路灯不亮", 1, False), ("夜里摸黑", 1, False)]),
    ],
)
def test_a_proposed_title_follows_the_kind_and_never_contradicts_it(about, opens, nature, expected):
    opinions = arrive(about, "路灯不亮", "夜里摸黑", is_problem=False)
    tab = tick(opens(), *opinions)
    assert topics(tab, opinions) == [LAMPS] * 2
    for opinion in opinions:
        tab.enter(cell(opinion, "nature"), nature)
    tab.press()
    assert lines(about) == expected


def test_one_title_over_two_kinds_makes_no_praise_a_problem(about, opens):
    opinions = [*arrive(about, "课太少"), *arrive(about, "课讲得好", is_problem=False, is_praise=True)]
    tab = tick(opens(), *opinions)
    for opinion in opinions:
        tab.enter(cell(opinion, "topic"), "讲座")
    tab.press()
    assert lines(about) == [("课太少", 1, True), ("课讲得好", 1, False)]


def test_a_proposal_that_was_struck_out_does_not_come_back(about, opens):
    opinions = arrive(about, "路灯不亮", "夜里摸黑", "路灯坏了")
    tick(opens(), *opinions).enter(cell(opinions[2], "topic"), "").press()
    assert lines(about) == [(LAMPS, 2, True), ("路灯坏了", 1, True)]
    assert topics(opens(topics="all"), opinions) == [LAMPS, LAMPS, ""]


def test_rows_that_were_passed_on_get_a_topic_only_when_the_clerk_asks(about, opens):
    opinions = arrive(about, "路灯不亮", "夜里摸黑", state="kept", shows_wording=True)
    tab = opens()
    assert topics(tab, opinions) == ["", ""]
    assert "topics=all" in tab.root.xpath("//a[text()='预填主题']/@href")[0]
    opens(topics="all").press()
    assert summary(about) == [(LAMPS, 2)]
    assert "预填主题" not in opens().text


def test_rows_of_one_topic_share_its_wording_and_their_own_words_stay_with_the_office(about, opens):
    opinions = arrive(about, "卞采莲家门口路灯不亮", "夜里摸黑")
    tab = opens()
    for opinion in opinions:
        tab.enter(cell(opinion, "topic"), "村道照明不足").enter(cell(opinion, "outcome"), "只转告主题")
    tab.press()
    assert feedback_letter(make_result(about, ("满意", 28))).problems == ("村道照明不足",)
    assert summary(about) == [("村道照明不足", 2)]
    assert set(Opinion.objects.values_list("text", flat=True)) == {"村道照明不足"}
    tab = opens()
    assert ("卞采莲" in tab.text, tab[cell(opinions[0], "passes")]) == (True, [])
    tab.enter(cell(opinions[1], "outcome"), "").press()
    assert [opinion.text for opinion in waiting()] == ["夜里摸黑"]


def test_a_row_without_a_topic_cannot_share_one(about, opens):
    (opinion,) = arrive(about, "多办讲座")
    assert "本行没有主题" in opens().enter(cell(opinion, "outcome"), "只转告主题").press().text
    assert summary(about) == []


def test_the_letter_gives_the_ticked_wordings_under_their_topic(about, opens):
    opinions = arrive(about, "路灯坏了半年。", "夜里摸黑")
    tick(opens(), *opinions).press()
    assert feedback_letter(make_result(about, ("满意", 28))).problems == (f"{LAMPS}（路灯坏了半年；夜里摸黑）",)


def test_a_group_keeps_its_wording_and_its_item_whatever_its_topic(about, opens):
    opinions = lamp, dark, _dry, _low = arrive(about, "路灯不亮", "夜里摸黑", "常停水", "水压太小")
    tick(opens(), *opinions).press()
    Item.objects.create(assessment=about, problem=LAMPS, source="opinion", opinion=lamp)
    opens().enter(cell(lamp, "topic"), WATER).press()
    opens().enter(cell(dark, "topic"), WATER).press()
    assert summary(about) == [(LAMPS, 2), (WATER, 2)]
    assert set(Opinion.objects.values_list("label", flat=True)) == {WATER}
    assert Item.objects.get().problem == LAMPS


def test_a_group_keeps_its_title_when_all_its_opinions_get_another_topic(about, opens):
    opinions = arrive(about, "路灯不亮", "夜里摸黑")
    tick(opens(), *opinions).press()
    opens().enter(cell(opinions[0], "topic"), "照明").enter(cell(opinions[1], "topic"), "照明").press()
    assert (summary(about), topics(opens(), opinions)) == ([(LAMPS, 2)], ["照明"] * 2)


def test_an_opinion_that_was_filed_wrongly_leaves_its_group(about, opens):
    opinions = arrive(about, "路灯不亮", "夜里摸黑", "路灯下的水管爆了", "常停水")
    tick(opens(), *opinions).enter(cell(opinions[2], "topic"), LAMPS).press()
    opens().enter(cell(opinions[2], "topic"), WATER).press()
    assert summary(about) == [(LAMPS, 2), (WATER, 2)]


def test_an_office_extends_corrects_and_removes_its_words(about, opens):
    opinions = arrive(about, "渔港太挤", "码头没有缆桩")
    browser, address = opens().client, reverse("opinion_topics")
    assert browser.post(address, {"title": "渔港问提", "words": "，"}).status_code == 422
    browser.post(address, {"title": "渔港问提", "words": "渔港"})
    assert topics(opens(), opinions) == ["渔港问提", ""]
    browser.post(address, {"title": "渔港问提", "words": "码头、渔船"})
    assert 'value="渔港 码头 渔船"' in browser.get(address, {"title": "渔港问提"}).text
    browser.post(f"{address}?title=渔港问提", {"title": "渔港问题", "words": "渔港 码头"})
    assert topics(opens(), opinions) == ["渔港问题"] * 2
    browser.post(reverse("remove_topic_words"), {"title": "渔港问题"})
    assert topics(opens(), opinions) == ["", ""]


def test_a_voter_says_what_an_opinion_is_or_leaves_it_open(about, people, client):
    address = reverse("post_opinion", args=[make_poster(plan=about.plan, assessment=about, by=people.insider).code])
    for said in ({"nature": "praise"}, {"nature": "problem"}, {}):
        client.post(address, {"assessment": about.pk, "text": "路灯的事", **said})
    stored = list(Opinion.objects.values_list("is_problem", "is_praise"))
    assert stored == [(False, True), (True, False), (False, None)]
