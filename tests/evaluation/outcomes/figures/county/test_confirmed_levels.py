"""A list may mix levels without saying so. Who is confirmed on the roster counts at the roster's level, and once."""

from dataclasses import replace

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy, Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.rule_sentences import selection
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.tables import (
    figures_by_level,
    figures_of,
    offices_under_share,
    results_by_office,
    total_of,
)
from evaluation.outcomes.figures.models import ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.completing import completed, lacking
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult
from evaluation.outcomes.figures.returns.own_deputies import matches_in
from tests.evaluation.outcomes.figures.county.test_nothing_low import papers
from tests.evaluation.outcomes.figures.county.test_one_coverage import County
from tests.evaluation.outcomes.figures.county.test_what_leaves import votes
from tests.factories import make_plan

pytestmark = pytest.mark.slow


def listed(year, *levels):
    named = tuple(NamedResult("", f"代表{at + 3}", level, votes=votes(at)) for at, level in enumerate(levels))
    figures = tuple(LevelFigures(level, reported=levels.count(level)) for level in dict.fromkeys(levels))
    return Contents("", year, levels=figures, named=named)


def confirms_two(county, contents):
    stored = store_return(sender=county.people.town, contents=contents, by=county.people.superior)
    for at in range(2):
        ReturnedDeputy.objects.create(office_return=stored, position=at, mandate=county.seats[at + 3])


@pytest.mark.parametrize("levels", [("district", "", ""), ("", "", ""), ("district", "town", "town"), ("", "", "town")])
def test_confirmed_deputies_count_at_their_level_and_once_in_the_term(people, levels):
    county = County(people)
    confirms_two(county, listed(county.year, *levels))
    account = county.account
    reported = {level: figures.reported for level, figures in figures_by_level(account).items()}
    assert (reported, total_of(account).in_term) == ({"district": 5, levels[2]: 1}, 6)
    assert conflicts_in(account.as_return()) == []


def test_last_years_list_adds_nobody_twice(people):
    county = County(people)
    confirms_two(county, listed(county.year - 1, "district", "", ""))
    confirms_two(county, listed(county.year, "district", "district", ""))
    assert total_of(account_of(people.district, county.year)).in_term == 6


def test_the_same_list_at_another_level_is_a_correction():
    earlier, later = replace(listed(2026, "county", "county"), meetings=1), listed(2026, "town", "town")
    assert (lacking(later, earlier), completed(later, earlier)) == (["评议会场次"], replace(later, meetings=1))


def test_a_share_that_is_asked_of_one_level_is_counted_in_it(people):
    county = County(people)
    county.heard_nobody_of_a_town()
    share = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True, "share_level": "district"}
    plan = make_plan(people.district, year=county.year, coverage=share, reporting_level=["district", "town"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    county.gets(people.town, LevelFigures("district", 5, 1), LevelFigures("town", 50, 30))
    county.gets(people.neighbour, LevelFigures("district", 5, 2), LevelFigures("town", 50, 3))
    assert offices_under_share(county.account) == ["青禾镇（1÷5＝20%）"]
    assert selection(rules_of(plan), has_groups=False) == "每年安排不少于三分之一的区人大代表述职。"
    county.gets(people.neighbour, LevelFigures("town", reported=12))
    assert ["白石镇的数字不全，无法计算述职比例。" in words for words in papers(county)] == [True] * 3


def test_a_list_of_town_deputies_is_asked_about_a_name_that_the_roster_has_in_that_town(people):
    county = County(people)
    Deputy.objects.filter(name="代表3").update(township="青禾镇")
    store_return(sender=people.town, contents=listed(county.year, "town", "town"), by=people.superior)
    (match,) = matches_in(people.district, county.year)
    assert (match.proposed, county.account.unconfirmed()) == (county.seats[3], ["代表3（青禾镇）"])
    assert "暂按乡镇代表计" in county.browser.get("/returns/in/deputies/").text


def test_lists_of_grades_are_added_whichever_grades_each_happens_to_hold(people):
    county = County(people)
    for town, grades in ((people.town, ("良好", "优秀", "优秀")), (people.neighbour, ("优秀",) * 3)):
        named = tuple(NamedResult(town.name, f"某{at}", "town", grade=grade) for at, grade in enumerate(grades))
        county.gets(town, LevelFigures("town", reported=3), named=named)
    for sums in ([rows[-1] for rows in results_by_office(county.account).values()], county.account.as_return().unnamed):
        assert [total.grades for total in sums if not total.votes] == [(("优秀", 5), ("良好", 1))]


def test_a_number_of_deputies_that_is_of_one_level_says_so_beside_reporters_of_two(people):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 5, 1), LevelFigures("town", reported=9))
    assert [("区级5*" in words, "区级12*" in words) for words in papers(county)] == [(True, True)] * 3


def test_ways_of_reporting_that_nobody_stated_are_blank():
    figures = figures_of([Contents("", 2026, levels=(LevelFigures("county", 3, 0), LevelFigures("town", 20, 4)))])
    assert (figures.marked("orally"), figures.marked("in_writing")) == (None, None)


@pytest.mark.parametrize(("reported", "marked"), [(None, ["3*", "12*"]), (0, [3, 12])])
def test_a_sum_that_lacks_a_towns_figure_of_the_rosters_level_is_marked(people, reported, marked):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 5, reported), LevelFigures("town", 40, 9))
    sums = figures_by_level(county.account)["district"], total_of(county.account)
    assert [figures.marked("reported") for figures in sums] == marked
    upward = {row.level: row.reported for row in county.account.as_return().levels}
    is_named = "青禾镇未报送区人大代表的情况" in papers(county)[2]
    assert (upward["district"], is_named) == ((None, True) if reported is None else (3, False))


def test_a_deputy_stated_at_two_levels_counts_at_both_as_the_page_of_names_says(people):
    county = County(people)
    named = tuple(NamedResult(people.town.name, "代表3", level) for level in ("district", "town"))
    county.gets(people.town, LevelFigures("district", 5, 1), LevelFigures("town", 40, 1), names=(3,), named=named)
    assert {level: row.reported for level, row in figures_by_level(county.account).items()} == {
        "district": 4,
        "town": 1,
    }
    page = county.browser.get(reverse("returned_deputies")).text
    assert ("两级各计一次" in page, "只计一次" in page) == (True, False)


@pytest.mark.parametrize("is_ours", [True, False])
def test_the_sum_and_the_return_lead_back_to_names_that_are_answered(people, is_ours):
    county = County(people)
    stored = store_return(sender=people.town, contents=listed(county.year, "town"), by=people.superior)
    link = f'href="{reverse("returned_deputies")}?year={county.year}"'

    def links():
        pages = reverse("subordinates"), reverse("office_return", args=[stored.code])
        return [county.browser.get(page).text.count(link) for page in pages]

    assert links() == [0, 0]
    ReturnedDeputy.objects.create(office_return=stored, position=0, mandate=county.seats[3] if is_ours else None)
    assert links() == [1, 1]
    Membership.objects.filter(pk=people.superior.pk).update(role="presidium")
    assert links() == [0, 0]
