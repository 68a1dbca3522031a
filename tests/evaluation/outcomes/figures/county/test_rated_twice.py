"""A deputy who is rated twice in a year is one person, and no reason to stop a return."""

from dataclasses import replace
from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.test_one_coverage import county  # noqa: F401
from tests.evaluation.outcomes.figures.county.test_what_leaves import votes
from tests.evaluation.outcomes.figures.returns.test_way_in import drop

# ruff: noqa: F811 - an imported fixture
THREE = (LevelFigures("town", 20, 3, 3, 0, 9),)
LISTED = tuple(NamedResult("青禾镇", name, "town", day=date(2026, 6, 1)) for name in ("闻书远", "温若兰", "岑雨禾"))
AGAIN = replace(LISTED[0], day=date(2026, 11, 1))


def total(deputies, counts=None):
    return UnnamedTotal("青禾镇", "town", deputies, counts or votes(20))


@pytest.mark.parametrize(
    ("named", "unnamed", "stops"),
    [
        ((*LISTED, AGAIN), (total(4),), False),
        ((*LISTED, replace(AGAIN, votes=votes(9))), (total(3),), False),
        ((), (total(3), total(2, (("满意", 50), ("不满意", 6)))), False),
        ((*LISTED, AGAIN), (total(5),), True),
        (LISTED, (total(4),), True),
        (tuple(replace(row, votes=votes(9)) for row in LISTED), (total(3),), True),
    ],
    ids=["listed twice", "once by name", "two schemes", "one too many", "nobody twice", "in both parts"],
)
def test_more_ratings_than_deputies_stop_a_return_only_if_nothing_explains_them(named, unnamed, stops):
    assert bool(conflicts_in(Contents("青禾镇", 2026, levels=THREE, named=named, unnamed=unnamed))) == stops


@pytest.mark.slow
def test_the_later_of_two_named_results_counts_and_two_persons_are_not_three(county, people):
    rows = [replace(row, votes=votes(9 + at)) for at, row in enumerate((AGAIN, *LISTED))]
    county.gets(people.town, *THREE, named=tuple(rows))
    upward = county.account.as_return()
    of_town = next(each for each in upward.unnamed if each.level == "town")
    assert (conflicts_in(upward), of_town.deputies, of_town.votes[0][1]) == ([], 3, 9 + 11 + 12)
    county.gets(people.town, *THREE, named=tuple(rows[:3]))
    assert [each.is_withheld for each in county.account.as_return().unnamed if each.level == "town"] == [True]
    this_year = tuple(replace(row, day=row.day.replace(year=county.year)) for row in rows)
    preview = drop(county.browser, 青禾=Contents("青禾镇", county.year, levels=THREE, named=this_year))
    assert "闻书远有两次测评结果，汇总时只计后一次" in preview.text


@pytest.mark.slow
def test_a_deputy_in_a_towns_total_and_at_the_countys_meeting_stops_no_return_to_the_city(county, people):
    in_total = (UnnamedTotal(people.town.name, "district", 3, votes(20)),)
    county.gets(people.town, LevelFigures("district", 6, 3, 3, 0, 3), names=(0, 5, 6), unnamed=in_total)
    upward = county.account.as_return()
    assert (conflicts_in(upward), upward.levels[0].reported, upward.unnamed[0].deputies) == ([], 5, 6)
    assert "第三部分列两行，第二部分只计1人" in county.file()


@pytest.mark.slow
def test_a_total_with_a_second_rating_is_called_ratings(county, people):
    county.gets(people.town, *THREE, named=(*LISTED, AGAIN), unnamed=(total(4),))
    assert "按人次统计" in county.browser.get(reverse("subordinates")).text
    assert conflicts_in(county.account.as_return()) == []


@pytest.mark.slow
@pytest.mark.parametrize("query", [{}, {"about": "lower"}])
def test_a_report_says_that_a_towns_result_gave_way_and_not_that_it_never_came(county, people, query):
    county.gets(people.town, LevelFigures("district", 6, 4, 4, 0, 4), names=(0, 5, 6, 7), rated=votes(20))
    report = words_in(county.browser.get(reverse("county_report"), query))
    assert ("有1名代表另在本级接受测评" in report, "未收到" in report) == (True, False)


@pytest.mark.slow
def test_namesakes_of_two_towns_are_not_said_to_have_reported_twice(county, people):
    for town, number in ((people.town, 5), (people.neighbour, 6)):
        Deputy.objects.filter(pk=county.seats[number].deputy_id).update(name="王建国", mark=town.name)
        county.gets(town, LevelFigures("district", 3, 1, 1, 0, 1), names=(number,))
    assert (county.file().count("王建国"), "列两行" in county.file()) == (2, False)
