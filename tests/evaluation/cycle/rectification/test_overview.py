"""Rectification at a glance: a number is the number behind it."""

import re
from datetime import timedelta
from html import unescape
from io import BytesIO

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from PIL import Image

from documents.statements.problems import ProblemCounts
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.rectification.actions.alerts import confirm_resolved
from evaluation.cycle.rectification.actions.deciding import decide_problem
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.overview import Standing, by_year, chart_of
from evaluation.outcomes.figures.statistics import all_parts
from tests.bench.budgets import PAGE_QUERIES
from tests.evaluation.cycle.rectification.five import (
    CLINIC,
    CODES,
    EXIT,
    LAMPS,
    ROAD,
    WATER,
    handed_in,
    listed,
    planned,
    raise_five,
    solved,
)
from tests.factories import make_assessment
from tests.loading import rows_loaded
from tests.menus import QUERIES_OF_MENU
from tests.people import sign_in

pytestmark = pytest.mark.slow
OVERVIEW = "/rectification/overview/"


@pytest.fixture
def mixed(assessment, people):
    """One each: disputed, solved, due, overdue, undecided."""
    five, by = raise_five(assessment), people.insider
    for text in (ROAD, LAMPS):
        solved(five[text], by)
    confirm_resolved(code=CODES[ROAD], resolved=False, by=by)
    planned(listed(five[CLINIC], by), by, days=3)
    late = planned(listed(five[WATER], by), by)
    Item.objects.filter(pk=late.pk).update(due_on=timezone.localdate() - timedelta(days=1))


@pytest.mark.parametrize("way", ["year", "group"])
def test_each_number_leads_to_that_many_items(mixed, people, way):
    office = sign_in(people.insider)
    page = office.get(OVERVIEW, {"by": way})
    links = re.findall(r'<a href="(/rectification/\?show=[^"]+)">(\d+)</a>', page.text)
    assert [int(number) for _address, number in links] == [2, 1, 1, 1]
    for address, number in links:
        assert len(office.get(unescape(address)).context["table"].rows) == int(number)
    assert page.context["drawn"]["rows"][0][1] == [1, 1, 1, 1, 1]
    assert office.get(OVERVIEW, {"by": way, "format": "xlsx"})["Content-Type"].endswith("sheet")


def test_a_year_whose_problems_are_all_decided_is_summed_without_loading_one(assessment, people):
    five, by = raise_five(assessment), people.insider
    topic = assessment.topics.create(title="出行不便")
    Opinion.objects.filter(pk__in=[five[ROAD].pk, five[EXIT].pk]).update(topic=topic)
    solved(Opinion.objects.get(pk=five[ROAD].pk), by)
    for text in (LAMPS, CLINIC):
        planned(listed(five[text], by), by)
    decide_problem(assessment=assessment, raised=five[WATER], problem=WATER, reason="查无此事", by=by)
    with rows_loaded() as loaded:
        (year,) = by_year(by)
    assert (loaded[Item], loaded[Opinion]) == (0, 0)
    assert year.counts == ProblemCounts(solved=1, still_open=2, not_taken_up=1)


def test_an_opinion_in_the_words_of_a_listed_one_is_not_undecided(assessment, people):
    five = raise_five(assessment)
    Opinion.objects.filter(pk=five[LAMPS].pk).update(text=ROAD)
    listed(five[ROAD], people.insider)
    assert by_year(people.insider)[0].counts == ProblemCounts(still_open=1, undecided=3)


def test_a_superior_sees_figures_and_no_words(mixed, assessment, people):
    above = sign_in(people.superior)
    page = above.get(OVERVIEW, {"by": "congress"})
    row = next(row for row in page.context["table"].data if row.label == people.town.name)
    assert (row.counts.raised, row.counts.disputed, row.overdue, "?show=" in page.text) == (5, 1, 1, False)
    row = next(row for row in above.get(reverse("subordinates")).context["table"].data if row.code)
    assert (row.items_open, row.items_overdue, row.items_disputed) == (2, 1, 1)
    (part,) = [part for part in all_parts(people.town, assessment.plan.year) if "问题" in str(part.title)]
    assert ("5项" in part.title, sum(line.count for line in part.lines)) == (True, 5)
    assert "有异议" in sign_in(people.insider).get(reverse("year_of", args=[assessment.plan.code])).text


def test_queries_do_not_grow_with_rows(mixed, assessment, people):
    office = sign_in(people.insider)
    pages = [OVERVIEW, f"{OVERVIEW}?by=group", "/rectification/?show=all"]
    pages += [reverse("year_of", args=[assessment.plan.code]), reverse("list_of_items", args=[assessment.code])]

    def queries(address):
        office.get(address)
        with CaptureQueriesContext(connection) as made:
            assert office.get(address).status_code == 200
        return len(made)

    handed_in(add_item(assessment=assessment, problem="走访偏少", by=people.insider), people.insider)
    few = list(map(queries, pages))
    for about in (assessment, make_assessment(assessment.plan, people.other_mandate)):
        for number in range(2):
            raised = about.opinions.create(
                channel="visit", heard_on=timezone.localdate(), text=f"问题{number}", is_problem=True, state="kept"
            )
            handed_in(listed(raised, people.insider), people.insider)
    assert list(map(queries, pages)) == few
    others = [reverse("item", args=[item.code]) for item in assessment.items.all()]
    others += [reverse(name, args=[assessment.plan.code]) for name in ("year_charts", "export_results")]
    counted = dict(zip(pages, few, strict=True)) | {address: queries(address) for address in others}
    assert {address: count for address, count in counted.items() if count > PAGE_QUERIES + QUERIES_OF_MENU} == {}


def photo(name):
    data = BytesIO()
    Image.new("RGB", (8, 8)).save(data, "JPEG")
    return SimpleUploadedFile(name, data.getvalue())


def test_items_are_signed_off_one_after_another_beside_their_photographs(assessment, people):
    first, second, third = (
        planned(add_item(assessment=assessment, problem=words, by=people.insider), people.insider) for words in "甲乙丙"
    )
    typed = {"progress-text": "已修好", "progress-evidence": [photo("前.jpg"), photo("后.jpg")]}
    assert sign_in(people.deputy).post(reverse("hand_in_item", args=[first.code]), typed).status_code == 302
    for item in (second, third):
        handed_in(item, people.insider)
    leader, sheet = sign_in(people.colleague), reverse("progress_sheet", args=[assessment.plan.code])
    for reader, address in ((leader, reverse("item", args=[first.code])), (sign_in(people.insider), sheet)):
        pictures = set(re.findall(r'<img src="(/rectification/[^"]+)"', reader.get(address).text))
        assert [reader.get(picture)["Content-Type"] for picture in pictures] == ["image/jpeg"] * 2
    signed = leader.post(reverse("sign_off_item", args=[first.code]), {"words-words": "属实"}, follow=True)
    assert list(Item.objects.filter(state="closed")) == [first]
    assert reverse("item", args=[second.code]) in signed.text


@pytest.mark.parametrize(
    ("counts", "ending"),
    [
        (ProblemCounts(still_open=6, undecided=12), "群众有异议0项；另有12项未定处理意见"),
        (ProblemCounts(still_open=6, solved=12), "群众有异议0项"),
        (ProblemCounts(still_open=6, solved=11, carried=1), "群众有异议0项；转入下一年1项"),
        (ProblemCounts(still_open=6, ended=2, not_taken_up=10), "群众有异议0项；终止整改2项；未列入整改10项"),
    ],
)
def test_the_title_of_the_chart_does_not_pass_undecided_problems_off_as_finished(counts, ending):
    title = chart_of([Standing("第一代表小组", counts)], "小组")["title"]
    assert title == f"共提出问题18项，未办结6项，逾期0项，{ending}"
