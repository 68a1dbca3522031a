"""An office sees the areas that it has switched on or that hold data, and is asked what it wants to do."""

from datetime import date

import pytest
from django.urls import reverse

from config.ui.navigation import menu_of
from evaluation.base.core.pages.site_map import optional_areas
from evaluation.base.roster.actions.congress import create_congress
from evaluation.base.roster.actions.setting_up import set_up_congress
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.cycle.plan.ballots.words import is_decision
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.outcomes.public.models import Site
from evaluation.work.duty.records.adding import record
from evaluation.work.library.models import Text
from evaluation.work.station.models import Station
from tests.architecture.reading import Page
from tests.evaluation.cycle.single.typed import confirming, day, hold, sheet
from tests.factories import make_plan
from tests.menus import addresses_in_menu, areas_on
from tests.people import PASSWORD, sign_in
from voting.count.kinds import BallotSpec

pytestmark = pytest.mark.django_db

OPTIONAL = {"activities", "points", "appraisals", "library", "suggestions", "stations", "concerns", "figures"}
OPTIONAL |= {"public_site", "contact_cards", "exit_cases", "by_elections"}


@pytest.fixture
def clerk():
    """Of an office that was set up a moment ago."""
    user, _new = set_up_congress(
        code="xiaohe",
        name="小河镇人大",
        level="town",
        term=15,
        since=date(2022, 1, 10),
        username="xiaohe",
        user_name="何清",
        password=PASSWORD,
    )
    user.must_change_password = False
    user.save()
    user.memberships.exclude(role="organiser").delete()
    return Membership.objects.get(user=user)


def shown(who):
    """The optional pages in the menu."""
    urls = addresses_in_menu(sign_in(who).get("/").wsgi_request)
    return {name for name in OPTIONAL if reverse(name) in urls}


@pytest.mark.slow
def test_a_new_office_has_five_entries_and_every_address(clerk):
    browser = sign_in(clerk)
    assert areas_on(browser.get("/")) == ["我的事项", "述职评议", "代表", "届内履职一览表", "汇总上报"]
    assert shown(clerk) == set()
    assert {browser.get(reverse(name)).status_code for name in OPTIONAL} == {200}


def test_an_office_from_before_the_choice_has_every_area(people):
    assert people.town.areas is None
    assert shown(people.insider) == OPTIONAL


def test_a_new_subordinate_begins_without_areas(people):
    town = create_congress(parent=people.town, code="xin", name="新镇人大", level="town", by=people.administrator)
    assert town.areas == []


@pytest.mark.slow
def test_areas_are_switched_on_and_off_for_one_office(clerk, people):
    browser = sign_in(clerk)
    browser.post(reverse("choose_areas"), {"stations": "on", "unknown": "on"})
    assert shown(clerk) == {"stations", "concerns"}
    browser.post(reverse("choose_areas"), {area.name: "on" for area in optional_areas()})
    assert shown(clerk) == OPTIONAL
    browser.post(reverse("choose_areas"), {"csrfmiddlewaretoken": "-"})
    assert shown(clerk) == set()
    assert shown(people.insider) == OPTIONAL


@pytest.mark.slow
def test_an_area_that_holds_data_appears_and_cannot_be_switched_off(clerk, people):
    Site.objects.create(congress=people.town)
    assert shown(clerk) == set()
    Site.objects.create(congress=clerk.congress)
    Station.objects.create(congress=clerk.congress, name="小河联络站")
    in_use = {"public_site", "contact_cards", "stations", "concerns"}
    assert shown(clerk) == in_use
    sign_in(clerk).post(reverse("choose_areas"), {"library": "on"})
    assert shown(clerk) == in_use | {"library"}


def test_a_deputy_sees_their_duties_once_there_is_a_record(people):
    Congress.objects.update(areas=[])
    link = f'href="{reverse("my_duty")}"'
    assert link not in sign_in(people.deputy).get("/").text
    mandate = Mandate.objects.get(deputy=people.deputy.deputy)
    record(mandate=mandate, kind="suggestion", day=date(2026, 3, 2), title="修路", source="test:1")
    assert link in sign_in(people.deputy).get("/").text


@pytest.mark.slow
def test_a_text_shared_from_above_opens_the_library(people):
    Congress.objects.update(areas=[])
    Text.objects.create(congress=people.town.parent, title="代表法", is_shared=False)
    assert shown(people.insider) == set()
    Text.objects.update(is_shared=True)
    assert shown(people.insider) == {"library"}


@pytest.mark.slow
def test_the_search_finds_a_hidden_area(clerk):
    page = sign_in(clerk).get(reverse("find"), {"q": "联络站"})
    assert reverse("stations") in Page("/", page.text).links()


@pytest.mark.slow
def test_hidden_areas_cost_no_query_once_there_is_a_plan(people, django_assert_num_queries):
    Congress.objects.update(areas=[])
    make_plan(people.town)
    Station.objects.create(congress=people.town, name="青禾联络站")
    assert shown(people.insider) == {"stations", "concerns"}
    request = sign_in(people.insider).get("/").wsgi_request
    with django_assert_num_queries(2):  # those that ask for the plans and the stages
        menu_of(request)


@pytest.mark.slow
def test_the_home_page_of_a_new_office_offers_five_jobs(clerk):
    browser = sign_in(clerk)
    home = Page("/", browser.get("/").text)
    assert home.root.findtext(".//h1") == "您要办理哪项工作？"
    links = home.root.xpath("//main//a/@href")
    jobs = ["/hold/", "/start/year/", "/reviews/new/", "/hold/?for=projects", "/start/records/"]
    assert links == [*jobs, reverse("choose_areas")]
    further = Page("/", browser.get("/start/records/").text).root.xpath("//main//a/@href")
    assert {browser.get(link, follow=True).status_code for link in (*links, *further)} == {200}


def test_the_steps_of_a_year_come_home_once_it_is_begun(people):
    links = Page("/", sign_in(people.insider).get("/").text).links()
    assert reverse("create_plan") in links
    assert reverse("start_year") not in links


def test_choosing_projects_begins_with_their_ballot(clerk):
    form = sign_in(clerk).get("/hold/?for=projects").context["form"]
    assert is_decision(form["subjects"].value(), BallotSpec(kind=form["ballot_kind"].value(), seats=1))
    assert form.has_other_ballot


@pytest.mark.slow
def test_the_jobs_stay_within_reach_beside_a_task(clerk):
    browser = sign_in(clerk)
    meeting = hold(browser, reporting="柳承安", day=day(0))
    confirming(browser, reverse("record_tally", args=[meeting.code]), sheet(meeting, (20, 6, 2)))
    for step in ("feedback", "rectification"):
        browser.post(reverse("add_step", args=[meeting.plan.code]), {"step": step})
    add_item(assessment=meeting.plan.assessments.get(), source="opinion", problem="走访偏少", by=clerk)
    answer = browser.get("/")
    home = Page("/", answer.text)
    assert answer.context["home"].next
    jobs = {"/start/year/", "/reviews/new/", "/hold/?for=projects", "/start/records/", reverse("choose_areas")}
    assert jobs <= set(home.root.xpath("//main//details//a/@href"))
    assert (len(home.main_actions()), home.links_twice()) == (1, [])


@pytest.mark.slow
def test_an_office_of_single_meetings_sees_the_area_that_it_ticks(clerk):
    browser = sign_in(clerk)
    hold(browser)

    assert areas_on(browser.get("/")) == ["我的事项", "更多"]
    browser.post(reverse("choose_areas"), {"suggestions": "on"})
    assert "代表建议" in areas_on(browser.get("/"))
