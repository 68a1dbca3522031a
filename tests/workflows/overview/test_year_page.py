"""The year on one page to hand upward, and its pictures."""

from collections.abc import Callable
from xml.etree import ElementTree as ET

import pytest
from django.test import Client
from django.utils.timezone import localdate

from evaluation.base.roster.models import Membership
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.states import ItemSource, ItemState
from evaluation.cycle.result.models import Result
from tests.architecture.reading import Page
from tests.factories import make_assessment, make_plan, make_result
from tests.people import People, make_deputy
from workflows.overview.year import Year
from workflows.overview.year_charts import YearCharts
from workflows.overview.year_page import YearPage

pytestmark = pytest.mark.slow
SignedIn = Callable[[Membership], Client]
NAMES = [
    "周启明",
    "林书瑶",
    "欧阳文静",
    "田守义",
    "许卫东",
    "沈秋禾",
    "陆长庚",
    "麦娜·叶尔肯",
    "魏小满",
    "罗大为",
    "郑雨桐",
    "唐立春",
]


@pytest.fixture
def counted(people: People) -> Plan:
    """A year whose votes are counted: one of twelve deputies got less than the best grade."""
    plan = make_plan(people.town)
    for index, name in enumerate(NAMES):
        assessment = make_assessment(plan, make_deputy(people.town, people.term, name))
        best = 13 if name == "许卫东" else 27 - index % 3
        counts = (("满意", best), ("基本满意", 28 - best), ("不满意", 0))
        make_result(assessment, *counts, grade="基本满意" if name == "许卫东" else "满意")
        state = ItemState.UNDER_WAY if index == 0 else ItemState.CLOSED
        Item.objects.create(assessment=assessment, source=ItemSource.OPINION, problem="河湾村饮水管网老化", state=state)
        for _ in range(index + 1):
            tags = ["道路交通" if index % 2 else "农村饮水"]
            Opinion.objects.create(assessment=assessment, heard_on=localdate(), text="路不平", tags=tags)
    return plan


def page_of(plan: Plan, reader: Membership) -> YearPage:
    return YearPage(YearCharts(Year(plan, reader)))


def words_of(svg: str) -> str:
    return " ".join(ET.fromstring(svg).itertext())  # noqa: S314 - drawn by ourselves


def test_the_page_says_the_year_in_its_title(counted: Plan, people: People) -> None:
    assert page_of(counted, people.insider).title.split() == ["12名代表述职", "11名获评满意"]


def test_every_deputy_and_the_telephone_are_on_the_page(counted: Plan, people: People) -> None:
    people.town.phone = counted.congress.phone = "0300-5550118"
    words = words_of(page_of(counted, people.insider).svg())
    assert all(name in words for name in NAMES)
    assert "0300-5550118" in words


def test_no_word_leaves_the_paper(counted: Plan, people: People) -> None:
    root = ET.fromstring(page_of(counted, people.insider).svg())  # noqa: S314 - drawn by ourselves
    texts = list(root.iter("{http://www.w3.org/2000/svg}text"))
    assert texts
    assert all(10 < float(x) < 200 for text in texts for x in text.get("x", "").split())
    assert all(10 < float(text.get("y", 0)) < 290 for text in texts)


def test_each_picture_is_saved_with_its_finding(counted: Plan, people: People, signed_in: SignedIn) -> None:
    picture = signed_in(people.insider).get(f"/year/{counted.code}/pictures/grades.svg")
    assert picture["Content-Type"] == "image/svg+xml"
    assert "满意票占89.0%" in words_of(picture.content.decode())


def test_the_page_shows_every_picture_with_its_link(counted: Plan, people: People, signed_in: SignedIn) -> None:
    page = signed_in(people.insider).get(f"/year/{counted.code}/pictures/").content.decode()
    assert "满意票占89.0%" in page
    assert f"/year/{counted.code}/pictures/grades.svg" in page


def test_the_pictures_take_no_more_queries_than_a_page_may(counted, people, signed_in, django_assert_max_num_queries):
    Plan.objects.update(term=people.term)  # for the picture of coverage
    browser = signed_in(people.insider)
    browser.get("/")  # the first request writes the session
    with django_assert_max_num_queries(23):  # a group leader's permissions take two more
        assert browser.get(f"/year/{counted.code}/pictures/").status_code == 200


def test_each_export_of_the_year_says_which_list_it_gives(counted, people, signed_in):
    page = Page("/", signed_in(people.insider).get(f"/year/{counted.code}/").text)
    assert len(page.root.xpath("//a[contains(@href, 'columns=choose')]")) == 2
    assert not page.links_twice()


def test_the_page_adds_up_those_present_at_all_meetings(counted, people):
    assert ("参加测评", 28, "人") in page_of(counted, people.insider).figures
    Result.objects.filter(assessment__mandate__deputy__name__in=NAMES[:2]).update(poll_code="S-2", due=30, present=30)
    assert ("参加测评", 58, "人次") in page_of(counted, people.insider).figures


def test_opinions_gathered_on_paper_are_not_drawn_as_missing(counted, people):
    assert "已征求意见" in dict(YearCharts(Year(counted, people.insider)).progress["rows"])
    counted.on_paper = {"opinions": "2026-11-20"}
    assert "已征求意见" not in dict(YearCharts(Year(counted, people.insider)).progress["rows"])
