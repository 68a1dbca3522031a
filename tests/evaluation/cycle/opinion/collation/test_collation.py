from collections.abc import Callable
from datetime import date

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.models import Opinion, OpinionTopic
from evaluation.cycle.opinion.queries import summary
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.result.papers.raised import opinion_summary
from tests.evaluation.cycle.opinion.screen import Screen
from tests.factories import make_assessment, make_plan
from tests.people import People

pytestmark = [pytest.mark.pages, pytest.mark.slow]
LAMPS, WATER = "路灯和夜间照明问题", "生活用水问题"
Opens = Callable[[], Screen]


@pytest.fixture
def about(people: People) -> Assessment:
    return make_assessment(make_plan(people.town), people.deputy_mandate)


@pytest.fixture
def opens(about: Assessment, people: People, signed_in: Callable[[Membership], Client]) -> Opens:
    browser = signed_in(people.insider)
    return lambda: Screen(browser, about)


def arrive(about: Assessment, *texts: str, **values: object) -> list[Opinion]:
    """Each was said to raise a problem, unless `values` says otherwise."""
    values = {"channel": "visit", "heard_on": date(2026, 11, 8), "state": "unread", "is_problem": True, **values}
    return Opinion.objects.bulk_create(Opinion(assessment=about, text=text, **values) for text in texts)


def lines(about: Assessment) -> list[tuple[str, int, bool]]:
    return [(row.title, row.count, row.problem) for row in opinion_summary(about).topics]


def test_groups_are_only_proposed_until_one_press_releases_them(about: Assessment, opens: Opens) -> None:
    arrive(about, "路灯不亮", "常停水", "晚上出门要打手电")
    arrive(about, "多办讲座", "多办讲座！", is_problem=False, is_praise=False)
    arrive(about, "代表很热心", is_problem=False, is_praise=True)
    arrive(about, "地址不好找", is_problem=False, is_praise=False)
    screen = opens()
    assert screen.groups == {LAMPS: ["路灯不亮", "晚上出门要打手电"], "多办讲座": ["多办讲座", "多办讲座！"]}
    screen.press("save")
    assert (OpinionTopic.objects.count(), summary(about)) == (0, [])
    screen.press("release_all")
    assert lines(about) == [
        (LAMPS, 2, True),
        ("多办讲座", 2, False),
        ("常停水", 1, True),
        ("代表很热心", 1, False),
        ("地址不好找", 1, False),
    ]
    assert Opinion.objects.get(is_praise=True).text == "代表很热心"


def test_what_came_after_the_screen_was_opened_waits_and_is_proposed_for_its_line(about: Assessment, opens: Opens):
    first, _second = arrive(about, "路灯不亮", "路灯坏了")
    screen = opens()
    arrive(about, "夜里黑灯瞎火")
    screen.press("release_all", typed={f"title-{screen.key_of(first)}": "村口路灯长期不亮"})
    assert summary(about) == [("村口路灯长期不亮", 2)]
    assert len(screen.groups["村口路灯长期不亮"]) == 3
    screen.press(f"release:{screen.key_of(first)}")
    assert summary(about) == [("村口路灯长期不亮", 3)]
    screen.press(f"put_back:{screen.key_of(first)}")
    assert summary(about) == []


def test_opinions_are_moved_merged_and_taken_out(about: Assessment, opens: Opens) -> None:
    lamp, dark, dry, low, other = arrive(about, "路灯不亮", "夜里摸黑", "常停水", "水压太小", "村口那根杆子倒了")
    screen = opens()
    screen.press(f"move:{screen.key_of(lamp)}", other)
    assert len(screen.groups[LAMPS]) == 3
    screen.press("alone", dark)
    assert screen.groups[LAMPS] == ["路灯不亮", "村口那根杆子倒了"]
    screen.press("move", dry, low, typed={"target": screen.key_of(lamp)})
    assert list(screen.groups) == [LAMPS]
    screen.press("new", dry, low, typed={"note": "三组吃水难"}).press("release_all")
    assert summary(about) == [(LAMPS, 2), ("三组吃水难", 2), ("夜里摸黑", 1)]


def test_a_group_or_one_opinion_is_marked_as_a_problem_or_praise(about: Assessment, opens: Opens) -> None:
    lamp, _dark, bright, talk, _dry, low = arrive(
        about, "路灯不亮", "夜里摸黑", "路灯亮堂", "多办讲座", "常停水", "水压小"
    )
    screen = opens().press("praise", bright).press("problem", talk)
    screen.press(f"other:{screen.key_of(low)}")
    screen.press("release_all")
    assert sorted(lines(about)) == sorted(
        [(LAMPS, 2, True), ("关于生活用水的意见", 2, False), ("路灯亮堂", 1, False), ("多办讲座", 1, True)]
    )
    screen.press("other", lamp).press("problem", lamp)
    assert ("路灯不亮", 1, True) in lines(about)


def test_a_voters_problem_is_not_proposed_as_praise(about: Assessment, opens: Opens) -> None:
    arrive(about, "代表很热心", "感谢代表", is_problem=False, is_praise=True)
    arrive(about, "感谢代表关心我家的事", is_problem=True)
    opens().press("release_all")
    assert lines(about) == [("肯定代表的履职工作", 2, False), ("感谢代表关心我家的事", 1, True)]


def test_marked_opinions_wait_until_each_is_checked(about: Assessment, opens: Opens) -> None:
    named, accusing, advert, _clear = arrive(
        about, "我是三组的王桂兰，电话13912345678，多办讲座", "他收了老板的红包", "无抵押放款加微信", "常停水"
    )
    screen = opens().press("release_all").press("release", named, accusing)
    assert summary(about) == [("常停水", 1)]
    assert "有标记的须先逐条核对" in screen.answer.text
    assert [mark.text for mark in screen.at("//mark")] == ["三组", "王桂兰", "13912345678"]
    screen.press(f"reword:{named.pk}", typed={f"stands-{named.pk}": "on"}).press(f"set_aside:{advert.pk}")
    screen.press(f"refer:{accusing.pk}", typed={f"note-{accusing.pk}": "镇纪委"}).press("release_all")
    assert summary(about) == [("多办讲座", 1), ("常停水", 1)]
    assert Opinion.objects.get(state="referred").referred_to == "镇纪委"
    screen.press(f"put_back:{accusing.pk}").press(f"put_back:{advert.pk}")
    screen.press(f"edit:{named.pk}").press(f"restore:{named.pk}")
    assert summary(about) == [("常停水", 1)]
    assert len(screen.at("//textarea")) == 3
    assert Opinion.objects.get(pk=named.pk).text == named.text


def test_any_button_saves_or_keeps_all_that_was_typed_and_the_place(about: Assessment, opens: Opens) -> None:
    lamp, _dark, named, talk, dry = arrive(about, "路灯不亮", "夜里摸黑", "王大爷说戏少", "多办讲座", "常停水")
    screen = opens()
    typed = {f"title-{screen.key_of(lamp)}": "村口无灯", f"wording-{named.pk}": "戏演得少", "note": "镇司法所"}
    screen.press(f"edit:{talk.pk}", dry, typed=typed)
    assert "村口无灯" in screen.groups
    assert Opinion.objects.get(pk=named.pk).text == "戏演得少"
    assert (screen.fields()["ticked"], screen.fields()["note"]) == ([str(dry.pk)], ["镇司法所"])
    assert screen.at("//*[@autofocus]/@id") == [f"wording-{talk.pk}"]
    screen.press("refer")
    assert Opinion.objects.get(pk=dry.pk).referred_to == "镇司法所"
    assert screen.at("//*[@autofocus]/@value") == [str(talk.pk)], "its neighbour"
    assert screen.fields()["note"] == [""]


@pytest.mark.parametrize(
    ("button", "ticks", "field", "text"),
    [
        ("set_aside", 1, "note", ""),
        ("refer", 1, "note", " "),
        ("new", 1, "note", ""),
        ("move", 1, "note", "x"),
        ("problem", 0, "note", "x"),
        ("refer", 1, "note", "长" * 201),
        ("save", 0, "title", ""),
        ("save", 0, "title", "长" * 201),
        ("save", 0, "wording", ""),
    ],
    ids=lambda value: str(value)[:9],
)
def test_a_refused_step_saves_nothing_and_loses_nothing(about, opens, button, ticks, field, text) -> None:
    lamp, _dark, named, other = arrive(about, "路灯不亮", "夜里摸黑", "王大爷说戏少", "李大妈说戏少")
    screen, before = opens(), list(Opinion.objects.values())
    name = {"title": f"title-{screen.key_of(lamp)}", "wording": f"wording-{other.pk}"}.get(field, field)
    typed = {f"wording-{named.pk}": "戏演得少", name: text}
    screen.press(button, *[lamp][:ticks], typed=typed)
    assert screen.answer.status_code in {409, 422}
    assert 'role="alert"' in screen.answer.text
    assert list(Opinion.objects.values()) == before
    assert {name: screen.fields()[name][0] for name in typed} == typed
    assert len(screen.fields().get("ticked", [])) == ticks


def test_a_stale_screen_does_not_undo_a_colleagues_work(about: Assessment, opens: Opens) -> None:
    lamp, _dark, named, dry = arrive(about, "路灯不亮", "夜里摸黑", "王大爷说戏少", "常停水")
    mine = opens()
    mine.press("save", typed={f"title-{mine.key_of(lamp)}": "无灯"})
    opens().press(
        "refer", dry, typed={f"title-{mine.key_of(lamp)}": "村口无灯", f"wording-{named.pk}": "戏少", "note": "水厂"}
    )
    mine.press("release_all")
    assert (mine.answer.status_code, "“戏少”已有变动" in mine.answer.text, summary(about)) == (409, True, [])
    mine.press("release_all")
    assert summary(about) == [("村口无灯", 2), ("戏少", 1)]
    assert Opinion.objects.get(pk=dry.pk).state == "referred"


def test_numbers_of_another_deputys_opinions_change_nothing(about: Assessment, opens: Opens, people: People) -> None:
    arrive(about, "常停水")
    (foreign,) = arrive(make_assessment(about.plan, people.leader_mandate), "路灯不亮")
    screen = opens()
    sent = {"group": "p1", "members-p1": foreign.pk, "title-p1": "x", "singles": f"{foreign.pk},{'9' * 40}"}
    screen.browser.post(screen.address, sent | {"do": "release_all"})
    assert Opinion.objects.values_list("state", "topic").get(pk=foreign.pk) == ("unread", None)


def test_a_closed_year_is_shown_and_says_why_nothing_can_change(about: Assessment, opens: Opens) -> None:
    arrive(about, "常停水")
    Plan.objects.update(state="sealed")
    screen = opens()
    assert "常停水" in screen.answer.text
    assert "不能修改" in screen.answer.text
    assert not screen.at("//button[@value='release_all']")


def test_an_office_extends_corrects_and_removes_its_words(about: Assessment, opens: Opens) -> None:
    arrive(about, "渔港太挤", "码头没有缆桩")
    browser, address = opens().browser, reverse("opinion_topics")
    assert browser.post(address, {"title": "渔港问提", "words": "，"}).status_code == 422
    browser.post(address, {"title": "渔港问提", "words": "渔港"})
    assert not opens().groups
    browser.post(address, {"title": "渔港问提", "words": "码头、渔船"})
    assert 'value="渔港 码头 渔船"' in browser.get(address, {"title": "渔港问提"}).text
    browser.post(f"{address}?title=渔港问提", {"title": "渔港问题", "words": "渔港 码头"})
    assert list(opens().groups) == ["渔港问题"]
    browser.post(reverse("remove_topic_words"), {"title": "渔港问题"})
    assert not opens().groups


def test_queries_do_not_grow_with_the_opinions(about: Assessment, opens: Opens) -> None:
    def queries(times: int) -> tuple[int, int]:
        Opinion.objects.all().delete()
        arrive(about, *[f"{text}{n}" for n in range(times) for text in ("路灯不亮", "常停水", "王大爷说", "讲座")])
        opens()
        with CaptureQueriesContext(connection) as shown:
            screen = opens()
        opening = len(shown)
        with CaptureQueriesContext(connection) as pressed:
            screen.browser.post(screen.address, screen.fields() | {"do": "release_all"})
        assert Opinion.objects.filter(state="kept").count() == 3 * times
        return opening, len(pressed)

    assert queries(2) == queries(25)


def test_an_item_does_not_move_to_another_group_with_one_opinion(about: Assessment, opens: Opens) -> None:
    lamp, dark, dry, _low = arrive(about, "路灯不亮", "夜里摸黑", "常停水", "水压太小")
    screen = opens().press("release_all")
    Item.objects.create(assessment=about, problem=LAMPS, source="opinion", opinion=lamp)
    assert screen.press(f"move:{screen.key_of(dry)}", lamp).answer.status_code == 409
    assert summary(about) == [(LAMPS, 2), (WATER, 2)]
    screen.press(f"move:{screen.key_of(dry)}", lamp, dark)
    assert summary(about) == [(WATER, 4)]
