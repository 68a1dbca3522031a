"""What a voter or clerk said about an opinion is believed. Where nobody said, a person decides."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.opinion.actions import make_poster
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.queries import waiting
from tests.evaluation.cycle.opinion.collation.test_collation import LAMPS, arrive, lines
from tests.evaluation.cycle.opinion.screen import Screen
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.pages
ABOUT_LAMPS = "关于路灯和夜间照明的意见"


@pytest.fixture
def about(people):
    return make_assessment(make_plan(people.town, channels=["visit", "web"]), people.deputy_mandate)


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def undecided(about, *texts):
    return arrive(about, *texts, is_problem=False)


@pytest.mark.slow
def test_a_topic_neither_makes_a_problem_nor_hides_one(about, clerk):
    undecided(about, "帮助外来务工人员子女入学", "联系卡上的电话打不通", "不能说他联系群众很好，反正我没见过")
    arrive(about, "常停水")
    screen = Screen(clerk, about).press("release_all")
    assert (lines(about), waiting().count()) == ([("常停水", 1, True)], 3)
    assert screen.answer.text.count(">性质待定<") == 3


@pytest.mark.slow
def test_what_was_said_to_be_praise_joins_no_complaint_on_its_topic(about, clerk):
    typed = {"assessment": about.pk, "channel": "visit", "heard_on": timezone.localdate()}
    for text, nature in (
        ("看病耐心，常到村里义诊", "praise"),
        ("看病要跑到镇上", "problem"),
        ("卫生室可延时", "other"),
    ):
        assert clerk.post(reverse("add_opinion"), {**typed, "text": text, "nature": nature}).status_code == 302
    Screen(clerk, about).press("release_all")
    assert [(count, problem) for _title, count, problem in lines(about)] == [(1, False), (1, True), (1, False)]
    assert list(Opinion.objects.values_list("is_praise", flat=True)) == [True, False, False]


def test_a_voter_says_what_an_opinion_is_or_leaves_it_open(about, people, client):
    address = reverse("post_opinion", args=[make_poster(plan=about.plan, assessment=about, by=people.insider).code])
    for said in ({"nature": "praise"}, {"nature": "problem"}, {}):
        client.post(address, {"assessment": about.pk, "text": "路灯的事", **said})
    stored = list(Opinion.objects.values_list("is_problem", "is_praise"))
    assert stored == [(False, True), (True, False), (False, None)]


@pytest.mark.slow
@pytest.mark.parametrize(("nature", "line"), [("problem", (LAMPS, 2, True)), ("other", (ABOUT_LAMPS, 2, False))])
def test_one_click_decides_a_whole_group_and_its_title_follows(about, clerk, nature, line):
    lamp, _dark = undecided(about, "路灯不亮", "夜里摸黑")
    screen = Screen(clerk, about)
    assert list(screen.groups) == [ABOUT_LAMPS]
    screen.press(f"{nature}:{screen.key_of(lamp)}").press("release_all")
    assert lines(about) == [line]


@pytest.mark.slow
def test_a_proposed_title_follows_also_after_the_group_was_added_to(about, clerk):
    lamp, _dark, pole = undecided(about, "路灯不亮", "夜里摸黑", "村口那根杆子倒了")
    screen = Screen(clerk, about)
    screen.press(f"move:{screen.key_of(lamp)}", pole).press(f"problem:{screen.key_of(lamp)}").press("release_all")
    assert lines(about) == [(LAMPS, 3, True)]


@pytest.mark.slow
def test_a_title_that_was_typed_decides_nothing_and_stays(about, clerk):
    lamp, _dark = undecided(about, "路灯不亮", "夜里摸黑")
    screen = Screen(clerk, about)
    screen.press("release", lamp, typed={f"title-{screen.key_of(lamp)}": "村口无灯"})
    assert waiting().count() == 2
    screen.press(f"problem:{screen.key_of(lamp)}").press("release_all")
    assert lines(about) == [("村口无灯", 2, True)]


@pytest.mark.slow
def test_a_later_opinion_does_not_become_a_problem_by_the_line_of_its_topic(about, clerk):
    arrive(about, "路灯不亮", "夜里摸黑")
    Screen(clerk, about).press("release_all")
    (later,) = undecided(about, "他自己出钱装了路灯")
    screen = Screen(clerk, about)
    assert len(screen.groups[LAMPS]) == 2
    screen.press(f"praise:{later.pk}").press("release_all")
    assert lines(about) == [(LAMPS, 2, True), ("他自己出钱装了路灯", 1, False)]


@pytest.mark.slow
def test_one_click_decides_all_that_is_left_and_nothing_that_was_said(about, clerk):
    left = undecided(about, "路灯不亮", "夜里摸黑", "电话打不通")
    arrive(about, "常到村里义诊", is_problem=False, is_praise=True)
    Screen(clerk, about).press("problem:" + ",".join(str(opinion.pk) for opinion in left)).press("release_all")
    assert [(count, problem) for _title, count, problem in lines(about)] == [(2, True), (1, True), (1, False)]
