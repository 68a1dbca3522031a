"""The sum marks a figure that an office did not state, and never prints it as a low one."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Congress
from evaluation.outcomes.figures.county.papers import report_of
from evaluation.outcomes.figures.county.tables import (
    figures_by_level,
    gaps_in,
    total_of,
)
from evaluation.outcomes.figures.returns.contents import LevelFigures
from tests.evaluation.outcomes.figures.county.office import County, papers

pytestmark = pytest.mark.slow


def test_no_share_is_given_where_an_office_does_not_say_how_many_deputies_it_has(county, people):
    county.gets(people.town, LevelFigures("district", 2, 1, 1, 0, 1), LevelFigures("town", 45, 3, 3, 0, 30))
    county.gets(people.neighbour, LevelFigures("district", 2, 2), LevelFigures("town", None, 2))
    total, report = total_of(county.account), report_of(county.account)
    assert (total.coverage, total.year_share, [row.coverage for row in report.offices[1:]]) == (None, None, ["—"] * 3)
    assert "本届以来，累计已有至少33名代表述职。" in papers(county)[2]


def test_a_gap_is_named_once_and_with_its_level_only_where_another_has_the_figure(county, people):
    county.gets(people.town, LevelFigures("district", 6), LevelFigures("town", 40, reported_in_term=9))
    county.gets(people.neighbour, LevelFigures("district", None, 1), LevelFigures("town", None, 4))
    assert gaps_in(county.account) == [
        "青禾镇未填报：本年述职人数。",
        "白石镇未填报：代表总数（乡镇级）、本届已述职人数（乡镇级）。",
    ]


def test_offices_with_the_same_gaps_share_a_sentence(county, people):
    for town in (people.town, people.neighbour):
        county.gets(town, LevelFigures("district", 6, 2), LevelFigures("town", 40, 4))
    assert gaps_in(county.account) == ["青禾镇、白石镇未填报：本届已述职人数（乡镇级）。"]


@pytest.mark.parametrize(("reported", "marked"), [(None, ["3*", "12*"]), (0, [3, 12])])
def test_a_sum_that_lacks_a_towns_figure_of_the_rosters_level_is_marked(people, reported, marked):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 5, reported), LevelFigures("town", 40, 9))
    sums = figures_by_level(county.account)["district"], total_of(county.account)
    assert [figures.marked("reported") for figures in sums] == marked
    upward = {row.level: row.reported for row in county.account.leaving().contents.levels}
    is_named = "青禾镇未报送区人大代表的情况" in papers(county)[2]
    assert (upward["district"], is_named) == ((None, True) if reported is None else (3, False))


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
