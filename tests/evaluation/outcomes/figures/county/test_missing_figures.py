"""The sum marks a figure that an office did not state, and never prints it as a low one."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Congress
from evaluation.outcomes.figures.county.papers import report_of
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.county.tables import (
    figures_by_level,
    figures_of,
    gaps_in,
    offices_table,
    rest_of_roster,
    total_of,
)
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import County, papers

pytestmark = pytest.mark.slow


def test_a_blank_term_counts_this_years_reports_among_all_deputies(county, people):
    county.gets(people.town, LevelFigures("district", 2, 2, 2, 0, 2), LevelFigures("town", 5, 3, 3, 0), names=(3, 4))
    county.gets(people.neighbour, LevelFigures("district", 2, 1), LevelFigures("town", 40, 4, 4, 0, 4), names=(5,))
    town, neighbour, *_others, total = (row[4:8] for row in offices_table(county.account).rows)
    assert (town, neighbour) == ([7, 5, "至少5*", "至少71.4*"], [42, 5, "至少5*", "至少11.9*"])
    assert total == [57, 13, "至少13*", "至少22.8*"]
    assert rest_of_roster(county.account) == {"deputies": 8, "in_term": 3}
    page, _summary, report = papers(county)
    assert "57名代表中累计已有至少13名述职，至少占22.8%。" in report
    assert ("100%" in report, "至少5/7" in page) == (False, True)


def test_no_share_is_given_where_an_office_does_not_say_how_many_deputies_it_has(county, people):
    county.gets(people.town, LevelFigures("district", 2, 1, 1, 0, 1), LevelFigures("town", 45, 3, 3, 0, 30))
    county.gets(people.neighbour, LevelFigures("district", 2, 2), LevelFigures("town", None, 2))
    total, report = total_of(county.account), report_of(county.account)
    assert (total.coverage, total.year_share, [row.coverage for row in report.offices[1:]]) == (None, None, ["—"] * 4)
    assert "本届以来，累计已有至少38名代表述职。" in papers(county)[2]


def test_a_gap_is_named_once_and_with_its_level_only_where_another_has_the_figure(county, people):
    county.gets(people.town, LevelFigures("district", None, 2), LevelFigures("town", None, 2))
    county.gets(people.neighbour, LevelFigures("district", None, 1), LevelFigures("town", 40, 4))
    assert gaps_in(county.account) == [
        "青禾镇未填报：代表总数、本届已述职人数。",
        "白石镇未填报：代表总数（区级）、本届已述职人数。",
    ]


def test_offices_with_the_same_gaps_share_a_sentence(county, people):
    for town in (people.town, people.neighbour):
        county.gets(town, LevelFigures("district", 6, 2))
    assert gaps_in(county.account) == ["青禾镇、白石镇未填报：本届已述职人数。"]


def test_ways_of_reporting_that_nobody_stated_are_blank():
    figures = figures_of([Contents("", 2026, levels=(LevelFigures("county", 3, 0), LevelFigures("town", 20, 4)))])
    assert (figures.marked("orally"), figures.marked("in_writing")) == (None, None)


@pytest.mark.parametrize(("reported", "marked"), [(None, ["3*", "12*"]), (0, [3, 12])])
def test_a_sum_that_lacks_a_towns_figure_of_the_rosters_level_is_marked(people, reported, marked):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 5, reported), LevelFigures("town", 40, 9))
    sums = figures_by_level(county.account)["district"], total_of(county.account)
    assert [figures.marked("reported") for figures in sums] == marked
    upward = {row.level: row.reported for row in county.account.leaving().contents.levels}
    is_named = "青禾镇未报送区人大代表的情况" in papers(county)[2]
    assert (upward["district"], is_named) == ((None, True) if reported is None else (3, False))


def test_an_unknown_overlap_is_a_least_figure_until_the_county_states_it(county, people):
    county.gets(people.town, LevelFigures("district", 12, 2, 2, 0, 8), names=(3, 4))
    page, summary, report = papers(county)
    assert all("本届已述职至少8名" in words for words in (page, summary, report, county.file()))
    assert ("累计已有至少8名述职" in report, "其余4名" in report) == (True, False)
    assert county.account.leaving().contents.levels[0].reported_in_term is None
    state_figures(
        congress=people.district, year=county.year, figures={"district_reported_in_term": 9}, by=people.superior
    )
    answers = [county.browser.post(reverse("own_figures"), {"district_reported_in_term": n}) for n in (4, 13, 7)]
    assert [answer.status_code for answer in answers[:2]] == [422, 422]
    assert county.account.leaving().contents.levels[0].reported_in_term == 7
    assert all("本届已述职7名，由本级核定" in words for words in papers(county))


def test_a_blank_term_is_marked_and_names_its_office(county, people):
    county.gets(people.town, LevelFigures("district", 6, 3, 3, 0, 6), names=(0, 1, 2))
    county.gets(people.neighbour, LevelFigures("district", 6, 2, 2, 0, None))
    for words in papers(county):
        assert ("至少8*" in words, "白石镇未填报：本届" in words, "两项数字都已填报" in words) == (True, True, False)
    assert county.account.leaving().contents.levels[0].reported_in_term is None


@pytest.mark.parametrize("is_street", [False, True])
def test_a_level_that_an_office_passes_over_is_unknown_unless_it_has_none(county, people, is_street):
    if is_street:
        Congress.objects.filter(pk=people.neighbour.pk).update(name="白石街道人大工委")
    county.gets(people.town, LevelFigures("district", 9, 1, 1, 0, 5), LevelFigures("town", 40, 4, 4, 0, 9))
    county.gets(people.neighbour, LevelFigures("district", 3, 1, 1, None, 3))
    report, (district, town) = papers(county)[2], county.account.leaving().contents.levels
    assert ("已全部述职" in report, "100%" in report, town.deputies == 40) == (is_street,) * 3
    assert ("白石镇未报送乡镇人大代表的情况" in report, "代表总数40" in county.file()) == (not is_street,) * 2
    assert (district.orally, district.in_writing) == (5, 0)


def test_a_town_with_none_of_a_level_blanks_nothing_and_a_blank_names_its_office(county, people):
    county.gets(people.town, LevelFigures("district", 6, 1, 1, 0, 5), LevelFigures("town", 40, 4, 4, 0, 9))
    county.gets(people.neighbour, LevelFigures("district", 0), LevelFigures("town", 30, 3, 3, 0, 8), meetings=None)
    assert county.account.leaving().contents.levels == (
        LevelFigures("district", 12, 4, 4, 0, None),
        LevelFigures("town", 70, 7, 7, 0, 17),
    )
    pages = [county.browser.get(reverse(name)).text for name in ("subordinates", "own_return")]
    assert all("白石镇未填报：评议会场次。" in words for words in (*pages, county.file()))


def test_the_roster_is_not_called_the_rest_where_no_office_states_its_deputies(county, people):
    county.gets(people.town, LevelFigures("district", reported=2), names=(3, 4))
    assert offices_table(county.account).rows[-2][:5:4] == ["未计入各单位的区人大代表", 12]
    assert "未计入各单位的区人大代表" in words_in(county.browser.get(reverse("county_report")))
