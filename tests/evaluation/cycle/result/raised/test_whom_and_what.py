"""An opinion is about one deputy, several or none, and the sheet proposes its kind and its topic."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.cycle.opinion.asks import about_waiting_opinions
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.outstanding import still_waiting
from evaluation.cycle.opinion.papers import forums_held
from evaluation.cycle.opinion.queries import summary, visible_to
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.problems.account import account_of
from evaluation.cycle.result.raised.gathering import once_each, raised_in
from evaluation.cycle.result.raised.ranking import rank_topics
from tests.evaluation.cycle.opinion.reading import LAMPS, WATER, arrive, cell, sheet, tick
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.slow
CONTACT = "代表联系选民不够"
UNSORTED = {"is_problem": False, "is_praise": None}


@pytest.fixture
def first(people):
    return make_assessment(make_plan(people.town, channels=["visit", "forum", "web"]), people.deputy_mandate)


@pytest.fixture
def second(first, people):
    return make_assessment(first.plan, people.other_mandate)


@pytest.fixture
def opens(first, second, people, signed_in):
    clerk = signed_in(people.insider)
    return lambda **query: sheet(clerk, first.plan, **query)


def typed(tab, *rows, channel="visit"):
    tab.enter("channel", channel)
    for number, row in enumerate(rows):
        for name, value in zip(("about", "text", "nature", "topic", "place"), row, strict=False):
            tab.enter(f"new{number}-{name}", value)
    return tab.press()


def both(first, second):
    return f"{first.subject.name}、{second.subject.name}"


def about_nobody(plan, text, **values):
    values = {"channel": "survey", "heard_on": date(2026, 11, 8), "state": "unread", **values}
    return Opinion.objects.create(in_plan=plan, text=text, **values)


def test_an_opinion_about_two_deputies_is_one_row_and_counts_once(first, second, opens):
    typed(opens(), (both(first, second), "一年没见过人", "履职问题"))
    assert [summary(about) for about in (first, second)] == [[("一年没见过人", 1)]] * 2
    assert len(once_each(raised_in(first.plan))) == 1
    opinion = Opinion.objects.first()
    tab = opens()
    assert (tab[cell(opinion, "about")], len(tab.root.xpath("//textarea[contains(., '一年没见')]"))) == (
        [both(first, second)],
        1,
    )
    tab.enter(cell(opinion, "text"), "到选区走访较少").press()
    assert [summary(about) for about in (first, second)] == [[("到选区走访较少", 1)]] * 2


@pytest.mark.parametrize("name", ["", "不针对代表"])
def test_a_row_without_a_name_is_about_nobody(first, second, opens, name):
    typed(opens(), (name, "路灯坏了半年", "公共事项"))
    opinion = Opinion.objects.get()
    assert (opinion.assessment, opinion.plan, opinion.nature, opinion.state) == (None, first.plan, "public", "kept")
    assert opens()[cell(opinion, "about")] == ["不针对代表"]


def test_a_problem_of_conduct_needs_a_deputy(opens):
    assert "履职问题须写明是哪位代表" in typed(opens(), ("", "一年没见过人", "履职问题")).text
    assert not Opinion.objects.exists()


def test_a_name_that_is_not_on_the_plan_is_refused_among_several(first, opens):
    assert "“无名氏”" in typed(opens(), (f"{first.subject.name}，无名氏", "一年没见过人", "履职问题")).text
    assert not Opinion.objects.exists()


def test_the_clerk_changes_whom_an_opinion_is_about_in_every_direction(first, second, opens):
    arrive(first, "路灯不亮", state="kept", is_problem=False, is_public=True, code_digest="of the voter")
    names = first.subject.name, second.subject.name
    for about in (names, names[1:], (), names, (), names[:1]):
        assert opens().enter(cell(Opinion.objects.first(), "about"), "、".join(about)).press().status == 302
        rows = Opinion.objects.order_by("assessment__order", "assessment")
        assert tuple(row.subject_name for row in rows) == (about or ("不针对代表",))
        assert {(row.state, row.code_digest, row.plan) for row in rows} == {("kept", "of the voter", first.plan)}
        assert len(once_each(raised_in(first.plan))) == 1


def test_each_part_of_a_joint_opinion_counts_once(first, second, opens):
    typed(opens(), (both(first, second), "很热心，路灯不亮", "一般意见"))
    opens().enter(cell(Opinion.objects.first(), "text"), "很热心|路灯不亮").press()
    assert (Opinion.objects.count(), len(once_each(raised_in(first.plan)))) == (4, 2)


def test_each_waiting_row_gets_a_kind_and_a_topic_which_its_tick_stores(first, opens):
    texts = "常停水", "一年没见过代表", "很热心，感谢代表", "多办讲座"
    opinions = [*arrive(first, *texts, **UNSORTED), about_nobody(first.plan, "路灯坏了半年")]
    tab = opens()
    shown = [(*tab[cell(opinion, "nature")], *tab[cell(opinion, "topic")]) for opinion in opinions]
    praise = ("表扬", "肯定代表的履职工作")
    assert shown == [("公共事项", WATER), ("履职问题", CONTACT), praise, ("一般意见", ""), ("公共事项", LAMPS)]
    tick(tab, *opinions[:2], opinions[4]).press()
    stored = [(opinion.nature, opinion.label) for opinion in Opinion.objects.all()]
    unread = ("undecided", "")
    assert stored == [("public", WATER), ("problem", CONTACT), unread, unread, ("public", LAMPS)]
    assert [candidate.problem for candidate in account_of(first).undecided] == ["一年没见过代表"]


def test_a_stated_kind_stays_and_a_bare_problem_of_a_list_is_sorted(first, opens):
    opinions = [*arrive(first, "常停水"), *arrive(first, "常停水", "多办讲座", is_praise=None)]
    tab = opens()
    assert [tab[cell(opinion, "nature")] for opinion in opinions] == [["履职问题"], ["公共事项"], ["履职问题"]]


def test_a_pasted_problem_that_reads_like_a_public_matter_is_not_made_the_deputys(first, opens):
    typed(opens(), (first.subject.name, "常停水", "问题"), (first.subject.name, "一年没见过代表", "问题"))
    water, contact = Opinion.objects.all()
    assert (water.is_waiting, opens()[cell(water, "nature")]) == (True, ["公共事项"])
    assert (contact.is_released, contact.nature) == (True, "problem")


def test_a_typed_row_without_a_kind_comes_back_with_its_proposal(first, opens):
    typed(opens(), (first.subject.name, "常停水"))
    opinion = Opinion.objects.get()
    assert (opinion.is_waiting, opinion.label, opens()[cell(opinion, "nature")]) == (True, "", ["公共事项"])


def test_an_office_says_whether_its_topic_is_a_public_matter(first, opens):
    (opinion,) = arrive(first, "接访迟到", **UNSORTED)
    for nature, label in (("", "公共事项"), ("problem", "履职问题")):
        opens().client.post(reverse("opinion_topics"), {"title": "接访", "words": "接访", "is_public": nature})
        assert opens()[cell(opinion, "nature")] == [label]


def test_an_opinion_about_nobody_is_referred_reworded_split_and_taken_back(first, opens):
    opinion = about_nobody(first.plan, "村干部收了红包，路灯也不亮")
    opens().enter(cell(opinion, "text"), "村干部收了红包|路灯也不亮").press()
    opens().enter(cell(opinion, "outcome"), "转交").enter(cell(opinion, "reason"), "镇纪委").press()
    assert list(Opinion.objects.values_list("text", "state")) == [
        ("村干部收了红包", "referred"),
        ("路灯也不亮", "unread"),
    ]
    assert "镇纪委" in opens().client.get(reverse("list_opinions")).text
    opens().enter(cell(opinion, "outcome"), "").press()
    assert Opinion.objects.get(pk=opinion.pk).is_waiting


def test_only_the_office_reads_what_others_wrote_about_nobody(first, opens, people, signed_in):
    about_nobody(first.plan, "路灯坏了半年")
    assert visible_to(people.insider).count() == 1
    assert not any(
        visible_to(member) for member in (people.colleague, people.collector, people.deputy, people.stranger)
    )
    assert "路灯坏了半年" not in sheet(signed_in(people.colleague), first.plan).text


def test_what_waits_about_nobody_is_asked_for_also_after_sealing(first, second, opens, people):
    opinion = about_nobody(first.plan, "路灯坏了半年")
    for about in (first, second):
        arrive(about, "一年没见过人", joint_code="joint")
    assert "2" in next(about_waiting_opinions(people.insider)).about
    assert "不针对代表" in still_waiting([first], nobody_in=[first.plan])[0]
    Plan.objects.update(state="sealed")
    late = opens(about="none").enter(f"row{opinion.pk}-outcome", "转交").enter(f"row{opinion.pk}-reason", "镇政府")
    late.press()
    assert Opinion.objects.get(pk=opinion.pk).referred_to == "镇政府"


def test_a_voter_and_a_collector_write_about_nobody(first, second, people, client, signed_in):
    address = reverse("post_opinion", args=[make_poster(plan=first.plan, by=people.insider).code])
    said = {"assessment": f"none-{first.plan.code}", "text": "路灯不亮"}
    assert client.post(address, {"text": "路灯不亮"}).status_code == 422
    assert "查询码" in client.post(address, said).text
    signed_in(people.collector).post(reverse("add_opinion"), said | {"channel": "visit", "heard_on": "2026-11-08"})
    assert list(first.plan.opinions_about_nobody.values_list("channel", "state")) == [
        ("web", "unread"),
        ("visit", "unread"),
    ]


def test_the_record_of_a_forum_has_each_opinion_once(first, second, opens):
    rows = (both(first, second), "一年没见过人", "履职问题"), ("", "路灯不亮", "公共事项")
    typed(opens(), *rows, channel="forum")
    ((_place, record),) = forums_held(first.plan)
    assert [speech.text for speech in record().speeches] == [f"关于{both(first, second)}：一年没见过人", "路灯不亮"]


def test_topics_are_ranked_across_deputies_with_their_villages(first, second, opens):
    typed(
        opens(),
        (both(first, second), "一年没见过人", "履职问题", CONTACT, "东河村"),
        (first.subject.name, "水发黄", "公共事项", WATER, "东河村"),
        (second.subject.name, "水压低", "公共事项", WATER, "西坪村"),
        ("", "常停水", "公共事项", WATER, "东河村"),
        (first.subject.name, "很热心", "表扬"),
    )
    about_nobody(first.plan, "水有味", label=WATER, is_public=True)
    ranked = [(topic.topic, topic.count, topic.villages) for topic in rank_topics(raised_in(first.plan))]
    assert ranked == [(WATER, 3, [("东河村", 2), ("西坪村", 1)]), (CONTACT, 1, [("东河村", 1)]), ("", 1, [])]
    browser, address = opens().client, reverse("ranked_topics", args=[first.plan.code])
    assert "东河村2条、西坪村" in browser.get(address).text
    listed = browser.get(address, {"topic": WATER, "kind": "public"}).text
    assert [words in listed for words in ("水发黄", "常停水", "水有味", "一年没见过人")] == [True, True, False, False]
