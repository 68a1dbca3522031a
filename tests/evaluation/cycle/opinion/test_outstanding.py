"""An opinion that nobody has read does not vanish when its year ends."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from documents.errors import Refusal
from evaluation.base.core.pages.asks import asked_of
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.opinion.actions.collecting import close_collection
from evaluation.cycle.opinion.actions.posters import Posted, make_poster, post_opinion
from evaluation.cycle.opinion.actions.settling import release_opinions, set_aside_opinion
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Assessment, Plan
from tests.evaluation.cycle.opinion.reading import answer_late, sheet
from tests.factories import make_assessment, make_plan, release_opinion
from tests.people import People

SignedIn = Callable[[Membership], Client]


@pytest.fixture
def about(people: People) -> Assessment:
    return make_assessment(make_plan(people.town, channels=["visit", "web"]), people.deputy_mandate)


def post(about: Assessment, people: People) -> Posted:
    poster = make_poster(plan=about.plan, assessment=about, by=people.insider)
    return post_opinion(poster=poster, assessment=about, text="路灯坏了", by=system_membership(people.town))


@pytest.mark.slow
def test_sealing_names_an_unread_opinion_and_a_poster_that_takes_more(about: Assessment, people: People):
    before = unfinished(about.plan)
    opinion = post(about, people).opinion
    left = unfinished(about.plan)
    (unread,), (poster,) = set(left.going_on) - set(before.going_on), set(left.running) - set(before.running)
    assert ("意见" in unread, "海报" in poster) == (True, True)
    assert about.subject.name in unread
    assert about.subject.name in poster
    release_opinion(opinion, people.insider)
    close_collection(assessment=about, by=people.insider)
    assert unfinished(about.plan) == before


@pytest.mark.slow
def test_one_that_waits_in_a_sealed_year_is_still_asked_for_and_answered(
    about: Assessment, people: People, signed_in: SignedIn, client: Client
) -> None:
    posted, counted = post(about, people), post(about, people).opinion
    release_opinion(counted, people.insider)
    Plan.objects.update(state="sealed")
    clerk = signed_in(people.insider)
    address = sheet(clerk, about).address
    assert address in [ask.url for ask in asked_of(people.insider)]
    opinion = posted.opinion
    answer_late(clerk, opinion, "转交", "镇城建办")
    assert "镇城建办" in client.post(reverse("look_up"), {"code": posted.private_code}).text
    assert address not in [ask.url for ask in asked_of(people.insider)]
    answer_late(clerk, opinion)
    assert Opinion.objects.get(pk=opinion.pk).is_waiting
    with pytest.raises(Refusal):
        set_aside_opinion(opinion=counted, reason="重复", by=people.insider)
    with pytest.raises(Refusal):
        release_opinions(assessment=about, opinions=[posted.opinion], by=people.insider)


@pytest.mark.parametrize("channels", [["web"], ["web", "telephone"]])
def test_a_poster_invites_calls_only_if_the_plan_records_them(people: People, signed_in: SignedIn, channels: list[str]):
    Congress.objects.update(phone="0710-5550101")
    about = make_assessment(make_plan(people.town, channels=channels), people.deputy_mandate)
    poster = make_poster(plan=about.plan, assessment=about, by=people.insider)
    sheet = signed_in(people.insider).get(reverse("poster_picture", args=[poster.code, "svg"]))
    assert ("5550101" in sheet.text) == ("telephone" in channels)


@pytest.mark.slow
def test_whoever_closes_a_list_is_told_what_waits_and_what_still_comes_in(
    about: Assessment, people: People, signed_in: SignedIn
) -> None:
    post(about, people)
    browser, address = signed_in(people.insider), reverse("list_of_items", args=[about.code])
    before = browser.get(address)
    after = browser.post(reverse("close_list", args=[about.code]), follow=True)
    for page in (before, after):
        assert "待审核意见1条" in page.text
        assert "海报仍在接收意见" in page.text
    assert "待审核意见" not in signed_in(people.deputy).get(address).text


@pytest.mark.slow
@pytest.mark.parametrize("state", ["running", "sealed"])
def test_one_about_a_deputy_who_left_the_list_is_named_asked_for_and_answered(
    about: Assessment, people: People, signed_in: SignedIn, state: str
) -> None:
    opinion = post(about, people).opinion
    Assessment.objects.update(participation="deferred")
    assert any("待审核意见1条" in line for line in unfinished(about.plan).going_on)
    Plan.objects.update(state=state)
    clerk = signed_in(people.insider)
    address = sheet(clerk, about).address
    assert address in [ask.url for ask in asked_of(people.insider)]
    answer_late(clerk, opinion, "转交", "镇城建办")
    assert Opinion.objects.get().referred_to == "镇城建办"


def test_a_released_one_about_a_deferred_deputy_can_be_referred_before_sealing(about, people, signed_in):
    opinion = post(about, people).opinion
    Opinion.objects.update(state="kept", is_problem=True)
    Assessment.objects.update(participation="deferred")
    clerk = signed_in(people.insider)
    assert "本人述职的年度" in clerk.get(reverse("moderate_opinions", args=[about.code])).text
    answer_late(clerk, opinion, "转交", "镇城建办")
    assert Opinion.objects.get().referred_to == "镇城建办"
