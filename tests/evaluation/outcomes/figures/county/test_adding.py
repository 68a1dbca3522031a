"""Adding returns up counts each deputy, result and meeting once, in the year and in the term."""

from dataclasses import replace
from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy, Term
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.models import Plan
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.adding import (
    Row,
    figures_added,
    rate_of,
    results_by_scale,
    sums_by_level,
    withheld_in,
)
from evaluation.outcomes.figures.county.own_year import own_year
from evaluation.outcomes.figures.county.tables import offices_table, results_by_office, total_of
from evaluation.outcomes.figures.models import ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import (
    VOTES,
    County,
    confirms_two,
    hears,
    papers,
    sends,
    summary_rows,
    this_year,
    votes,
)
from tests.evaluation.outcomes.figures.returns.lists import names
from tests.evaluation.outcomes.figures.returns.uploads import drop, save
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

THREE = (LevelFigures("town", 20, 3, 3, 0, 9),)
LISTED = tuple(NamedResult("青禾镇", name, "town", day=date(2026, 6, 1)) for name in ("闻书远", "温若兰", "岑雨禾"))
AGAIN = replace(LISTED[0], day=date(2026, 11, 1))


def total(deputies, counts=None):
    return UnnamedTotal("青禾镇", "town", deputies, counts or votes(20))


@pytest.mark.slow
def test_the_countys_own_count_is_not_called_a_towns_and_the_term_counts_names(people):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 6, 2, 2, 0, 5), names=(0, 5), office=people.town.name)
    files = [county.browser.get(f"/duty-file/{county.seats[number].pk}/").text for number in (1, 5)]
    assert [f"{people.town.name}报送" in words for words in files] == [False, True]
    page, paper = (county.browser.get(reverse("term_table"), query) for query in ({}, {"as": "word"}))
    assert all("只统计有姓名记录的述职" in words for words in (page.text, words_in(paper)))


@pytest.mark.slow
def test_the_terms_table_counts_both_reports_of_one_year(people):
    county = County(people)
    for town, month in ((people.town, 3), (people.neighbour, 4)):
        listed = (NamedResult(town.name, "代表5", "district", day=date(county.year, month, 1)),)
        county.gets(town, LevelFigures("district", 6, 1), names=(5,), named=listed)
    page, paper = (county.browser.get(reverse("term_table"), query) for query in ({}, {"as": "word"}))
    assert [words.count("已述职2次") for words in (page.text, words_in(paper))] == [1, 1]


@pytest.mark.slow
def test_the_terms_table_says_beside_its_total_that_it_counts_names(people):
    county = County(people)
    page, paper = (county.browser.get(reverse("term_table"), query) for query in ({}, {"as": "word"}))
    assert "不含只报人数的" in page.text.partition("<table")[0]
    assert "不含只报人数的。累计述职" in words_in(paper)


@pytest.mark.slow
def test_lists_of_grades_are_added_whichever_grades_each_happens_to_hold(people):
    county = County(people)
    for town, grades in ((people.town, ("良好", "优秀", "优秀")), (people.neighbour, ("优秀",) * 3)):
        named = tuple(NamedResult(town.name, f"某{at}", "town", grade=grade) for at, grade in enumerate(grades))
        county.gets(town, LevelFigures("town", reported=3), named=named)
    for sums in (
        [rows[-1] for rows in results_by_office(county.account).values()],
        county.account.leaving().contents.unnamed,
    ):
        assert [total.grades for total in sums if not total.votes] == [(("优秀", 5), ("良好", 1))]


@pytest.mark.slow
@pytest.mark.parametrize(("stated", "left"), [(5, 4), (9, 9)])
def test_a_removed_name_lowers_a_terms_figure_that_counts_only_the_list(county, people, stated, left):
    earlier = replace(names(county, 5), levels=(LevelFigures("town", 20, 5, reported_in_term=stated),))
    store_return(sender=people.town, contents=earlier, by=people.superior)
    shown = drop(county.browser, later=names(county, 4))
    (question,) = shown.context["page"].questions
    save(county.browser, shown, **{question.key: "两份合并，删去代表7"})
    (row,) = county.account.returns[0].levels
    assert (row.reported, row.reported_in_term) == (4, left)


@pytest.mark.slow
def test_a_removed_name_leaves_a_term_that_is_counted_by_name(county, people):
    confirms_two(county, names(county, 2, "district"))
    before = total_of(county.account).in_term
    store_return(sender=people.town, contents=names(county, 1, "district"), by=people.superior)
    assert (before, total_of(county.account).in_term) == (5, 4)


@pytest.mark.slow
def test_somebody_with_two_seats_counts_once_in_the_seat_of_the_report(people, private_year):
    before = own_year(people.town, this_year()).figures.levels
    for mandate, level in ((people.other_mandate, Level.TOWN), (people.deputy_mandate, Level.DISTRICT)):
        mandate.deputy.mandates.create(term=people.term, level=level)
    assert own_year(people.town, this_year()).figures.levels == before


@pytest.mark.slow
def test_a_deputy_whom_the_county_and_two_towns_heard_counts_once(people):
    term = Term.objects.create(congress=people.district, number=5, started_on=people.term.started_on)
    seats = [
        make_deputy(people.district, term, name, level=Level.DISTRICT)
        for name in ("闻书远", "温若兰", "霍知远", "乔本")
    ]
    plan = make_plan(people.district, year=this_year())
    for seat in seats[:2]:
        make_result(make_assessment(plan, seat), *VOTES)
    for town in (people.town, people.neighbour):
        named = (NamedResult(town.name, "闻书远", "district", delivery="oral", votes=VOTES),)
        contents = Contents(town.name, this_year(), levels=(LevelFigures("district", 1, 1, 1, 0, 1),), named=named)
        stored = store_return(sender=town, contents=contents, by=people.superior)
        ReturnedDeputy.objects.create(office_return=stored, position=0, mandate=seats[0])
    account = account_of(people.district, this_year())
    total = total_of(account)
    assert (total.deputies, total.reported, total.in_term) == (4, 2, 2)
    assert [row[5] for row in offices_table(account).rows] == [1, 1, 2, -2, 2]


def test_scales_are_not_added_even_where_they_share_a_grade():
    returns = [
        Contents(office, 2026, unnamed=(UnnamedTotal(office, votes=votes),))
        for office, votes in (("甲", (("满意", 9), ("不满意", 1))), ("乙", (("很满意", 5), ("满意", 4), ("不满意", 1))))
    ]
    assert [dict(total.votes)["满意"] for total in results_by_scale("合计", returns).values()] == [9, 4]


def test_a_figure_that_one_office_left_blank_is_no_zero_in_a_rate():
    stated = Contents("甲", 2026, levels=(LevelFigures("town", 10, 3, reported_in_term=9),), problems_raised=4)
    blank = replace(stated, levels=(LevelFigures("town", 90, 5),))
    rate = rate_of((row.reported_in_term, row.deputies) for each in (stated, blank) for row in each.levels)
    assert (rate.part, rate.whole) == (9, 10)
    rows = [Row(each.office, *each.levels) for each in (stated, blank)]
    added = figures_added("县", 2026, [stated, blank], sums_by_level(rows, {}))
    assert added.levels == (LevelFigures("town", 100, 8),)
    assert (added.meetings, added.problems_raised, added.problems_solved) == (None, 8, None)


@pytest.mark.slow
def test_results_are_counted_as_ratings_where_a_total_may_hold_a_deputy_again(county, people):
    total = UnnamedTotal("青禾镇", "district", 3, votes(9))
    county.gets(people.town, LevelFigures("district", 6, 3, 3, 0, 3), names=(0, 3, 4), unnamed=(total,))
    page, summary, report = papers(county)
    assert ("测评人次" in page, "测评人次" in summary, "测评的代表6人次" in report) == (True, True, True)
    assert "按人次统计" in county.browser.get(reverse("own_return")).text


@pytest.mark.slow
@pytest.mark.parametrize(("rated", "withheld"), [((), 0), (votes(1), 1)])
def test_a_confirmed_name_takes_no_result_from_the_countys_meeting(county, people, rated, withheld):
    county.gets(people.town, LevelFigures("district", 3, 1, 1, 0, 3), names=(0,), rated=rated)
    upward, total = county.account.leaving().contents, total_of(county.account)
    assert [(each.deputies, each.votes[0][1]) for each in upward.unnamed if not each.is_withheld] == [(3, 60)]
    assert (total.deputies, total.reported, total.in_term, withheld_in([upward])) == (12, 3, 3, withheld)
    assert conflicts_in(upward) == []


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
    upward = county.account.leaving().contents
    of_town = next(each for each in upward.unnamed if each.level == "town")
    assert (conflicts_in(upward), of_town.deputies, of_town.votes[0][1]) == ([], 3, 9 + 11 + 12)
    county.gets(people.town, *THREE, named=tuple(rows[:3]))
    assert [each.is_withheld for each in county.account.leaving().contents.unnamed if each.level == "town"] == [True]
    this_year = tuple(replace(row, day=row.day.replace(year=county.year)) for row in rows)
    preview = drop(county.browser, 青禾=Contents("青禾镇", county.year, levels=THREE, named=this_year))
    assert "闻书远有两次测评结果，汇总时只计后一次" in preview.text


@pytest.mark.slow
def test_a_deputy_in_a_towns_total_and_at_the_countys_meeting_stops_no_return_to_the_city(county, people):
    in_total = (UnnamedTotal(people.town.name, "district", 3, votes(20)),)
    county.gets(people.town, LevelFigures("district", 6, 3, 3, 0, 3), names=(0, 5, 6), unnamed=in_total)
    upward = county.account.leaving().contents
    assert (conflicts_in(upward), upward.levels[0].reported, upward.unnamed[0].deputies) == ([], 5, 6)
    assert "第三部分列两行，第二部分只计1人" in county.file()


@pytest.mark.slow
def test_a_total_with_a_second_rating_is_called_ratings(county, people):
    county.gets(people.town, *THREE, named=(*LISTED, AGAIN), unnamed=(total(4),))
    assert "按人次统计" in county.browser.get(reverse("subordinates")).text
    assert conflicts_in(county.account.leaving().contents) == []


@pytest.mark.slow
def test_namesakes_of_two_towns_are_not_said_to_have_reported_twice(county, people):
    for town, number in ((people.town, 5), (people.neighbour, 6)):
        Deputy.objects.filter(pk=county.seats[number].deputy_id).update(name="王建国", mark=town.name)
        county.gets(town, LevelFigures("district", 3, 1, 1, 0, 1), names=(number,))
    assert (county.file().count("王建国"), "列两行" in county.file()) == (2, False)


@pytest.mark.slow
def test_the_committees_meeting_blanks_no_total_and_adds_no_voters(people, year):
    term = Term.objects.create(congress=people.district, number=5, started_on=date(year, 1, 1))
    hall = make_plan(people.district, "county", year, evaluators="committee", reporting_level=["city"])
    Plan.objects.update(on_paper={"opinions": f"{year}-01-05"})
    hears(hall, term, "city", 20, 21, 22)
    for town in (people.town, people.neighbour):
        levels = (LevelFigures("district", 12, 4, 4, 0, 9),)
        sends(people, town, year, meetings=1, voters=40, levels=levels, problems_raised=30, problems_solved=21)
    upward = account_of(people.district, year).leaving().contents
    assert (upward.voters, upward.problems_raised, upward.problems_solved) == (80, 60, 42)
    assert upward.levels == (LevelFigures("district", 24, 8, 8, 0, 18), LevelFigures("city", 3, 3, 3, 0, 3))
    county = sign_in(people.superior)
    assert "*" not in str(summary_rows(county))
    assert "27名市人大代表、区人大代表中累计已有21名" in words_in(county.get(reverse("county_report")))
    on_towns = words_in(county.get(reverse("county_report"), {"about": "lower"}))
    assert ("24名区人大代表中累计已有18名" in on_towns, "本级" in on_towns) == (True, False)
    make_deputy(people.district, term, "闻书远", level="district")
    assert "本级代表1名、其他层级代表3名" in county.get(reverse("deputies")).text
