"""Nothing that a voter said reaches its subject or a paper before the office has released it, and then as released."""

from collections.abc import Callable
from datetime import date

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.actions.collecting import add_opinion, close_collection
from evaluation.cycle.opinion.actions.importing import OpinionRow, import_opinions
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from evaluation.cycle.opinion.actions.settling import release_opinions, reword_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.opinion.navigation import search
from evaluation.cycle.opinion.queries import released_about, summary
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.result.papers.raised import opinion_summary
from tests.evaluation.cycle.opinion.forums import forum_records
from tests.factories import make_assessment, make_plan, release_opinion, visit_records
from tests.people import People

SignIn = Callable[[Membership], Client]
DAY, SAID = date(2026, 11, 8), "我是三组的王桂兰，电话13912345678，唐小溪没管路灯"


@pytest.fixture
def about(people: People) -> Assessment:
    return make_assessment(make_plan(people.town, channels=["visit", "forum", "web"]), people.deputy_mandate)


def heard(about: Assessment, by: Membership, text: str, channel: str = "visit") -> Opinion:
    return add_opinion(
        assessment=about, channel=channel, heard_on=DAY, text=text, place="王桂兰家", is_problem=True, by=by
    )


def by_every_way(about: Assessment, people: People) -> list[Opinion]:
    poster = make_poster(plan=about.plan, assessment=about, by=people.insider)
    row = OpinionRow(2, "唐小溪", "forum", DAY, f"{SAID}。")
    return [
        post_opinion(poster=poster, assessment=about, text=SAID, by=system_membership(people.town)).opinion,
        heard(about, people.collector, SAID),
        heard(about, people.insider, SAID, "forum"),
        *import_opinions(plan=about.plan, rows=[row], by=people.insider),
    ]


@pytest.mark.slow
def test_deputy_and_papers_get_nothing_and_then_the_released_wording(about, people, signed_in: SignIn) -> None:
    def passed_on() -> list[str]:
        papers = opinion_summary(about), visit_records(about), forum_records(about.plan)
        return [signed_in(people.deputy).get(reverse("my_opinions")).text, *map(repr, papers)]

    opinions = by_every_way(about, people)
    assert not any("没管路灯" in text for text in passed_on())
    for opinion in opinions:
        release_opinion(opinion, people.insider)
    assert all("唐小溪没管路灯" in text and "王桂兰" not in text and "1391234" not in text for text in passed_on())
    assert {opinion.own_words.rstrip("。") for opinion in released_about(about)} == {SAID}


def test_a_number_is_masked_even_if_the_office_leaves_it(about: Assessment, people: People) -> None:
    opinion = reword_opinion(opinion=heard(about, people.collector, SAID), text=SAID, by=people.insider)
    assert summary(about) == []
    release_opinions(assessment=about, opinions=[opinion], by=people.insider)
    assert summary(about) == [("我是三组的王桂兰，电话×××，唐小溪没管路灯", 1)]


def test_the_name_of_a_voter_delegate_is_marked(about: Assessment, people: People) -> None:
    people.voter_rep.name, people.voter_rep.group_id = "卞采莲", about.group_id
    people.voter_rep.save()
    opinion = heard(about, people.collector, "这事卞采莲也知道")
    assert release_opinion(opinion, people.insider).text == "这事×××也知道"


def test_a_subject_who_is_an_organiser_too_finds_nothing_about_themselves(about, people, signed_in: SignIn) -> None:
    both = Membership.objects.create(user=people.deputy.user, congress=people.town, role=Role.ORGANISER)
    heard(about, people.collector, "没管路灯")
    assert search(people.insider, "没管路灯").exists()
    assert not search(both, "没管路灯").exists()
    browser = signed_in(both)
    assert "没管路灯" not in browser.get(reverse("list_opinions")).text
    assert browser.get(reverse("opinion_sheet", args=[about.plan.code])).status_code == 404


@pytest.mark.slow
def test_the_office_is_told_for_as_long_as_opinions_wait(about, people, signed_in: SignIn) -> None:
    def is_asked(who: Membership) -> bool:
        return "审核整理群众意见" in signed_in(who).get("/").text

    opinion = heard(about, people.collector, "路灯坏了")
    close_collection(assessment=about, by=people.insider)
    assert [is_asked(who) for who in (people.insider, people.other_leader, people.deputy)] == [True, False, False]
    release_opinions(assessment=about, opinions=[opinion], by=people.insider)
    assert not is_asked(people.insider)


@pytest.mark.slow
def test_a_reworded_opinion_is_not_imported_again_and_a_long_one_holds_up_no_list(about, people) -> None:
    rows = [OpinionRow(2, "唐小溪", "visit", DAY, text) for text in (SAID, SAID, "长话" * 3000)]
    made = import_opinions(plan=about.plan, rows=rows, by=people.insider)
    assert [len(opinion.text) for opinion in made] == [len(SAID), len(SAID), 6000]
    for opinion in made:
        release_opinion(opinion, people.insider)
    assert import_opinions(plan=about.plan, rows=rows, by=people.insider) == []


def test_a_long_text_on_the_form_is_neither_cut_off_nor_lost(about: Assessment, people: People) -> None:
    address = reverse("post_opinion", args=[make_poster(plan=about.plan, by=people.insider).code])
    answer = Client().post(address, {"assessment": about.pk, "text": "长话" * 1001})
    assert answer.status_code == 422
    assert "长话" * 1001 in answer.text
    assert "maxlength" not in answer.text


@pytest.mark.parametrize(
    ("channel", "text", "place", "printed"),
    [
        ("visit", "我住幸福小区3栋502，路灯不亮", "幸福小区3栋", ""),
        ("visit", "我住3栋502，路灯不亮", "幸福小区", ""),
        ("forum", "我家住柳树湾桥头，路灯不亮", "柳树湾活动室", ""),
        ("forum", "路灯不亮", "洪水村3组活动室", "洪水村3组活动室"),
        ("visit", "幸福小区路灯不亮，电话13912345678", "幸福小区", "幸福小区"),
    ],
)
def test_the_place_does_not_give_back_an_address_that_was_masked(about, people, channel, text, place, printed) -> None:
    by = people.insider
    opinion = add_opinion(assessment=about, channel=channel, heard_on=DAY, text=text, place=place, by=by)
    release_opinion(opinion, by)
    [record] = [*visit_records(about), *forum_records(about.plan)]
    assert record.place == printed
