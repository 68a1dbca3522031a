"""A town's row and the total count a deputy who left in the same way, however the town counts them."""

import pytest
from django.utils import timezone

from evaluation.base.roster.models import Deputy, Mandate, PriorReport
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.models import Result
from evaluation.outcomes.figures.county.tables import offices_table, offices_under_share
from evaluation.outcomes.figures.returns.contents import LevelFigures
from tests.evaluation.outcomes.figures.county.office import County, newcomer, papers, votes
from tests.factories import make_assessment, make_plan, make_result

pytestmark = pytest.mark.slow
NOTE = "青禾镇有代表离任"


@pytest.fixture
def county(people):
    """It asks for a third each year. Deputies 3 to 6 are of 青禾镇, and three of the other eight have reported."""
    county = County(people)
    Result.objects.all().delete()
    Assessment.objects.all().delete()
    share = {"every_years": 0, "once_a_term": True, "share_a_year": "1/3", "at_least": True}
    plan = make_plan(people.district, year=county.year, coverage=share, reporting_level=["district"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    seated = Deputy.objects.filter(pk__in=[seat.deputy_id for seat in county.seats])
    seated.update(township="白石镇")
    seated.filter(name__in=["代表3", "代表4", "代表5", "代表6"]).update(township="青禾镇")
    county.gets(people.neighbour, LevelFigures("district", 8, 3, 3, 0, 3), names=(0, 1, 2))
    return county


def leaves(county, number):
    Mandate.objects.filter(pk=county.seats[number].pk).update(ended_on=timezone.localdate())


def county_hears(county, number):
    plan = Plan.objects.filter(congress=county.people.district).exclude(state=PlanState.SENT_DOWN).get()
    make_result(make_assessment(plan, county.seats[number]), *votes(20))


def counts(county):
    """Return deputies, reported this year and reported this term, of 青禾镇 and in all."""
    rows = {row[0]: row[4:7] for row in offices_table(county.account).rows}
    assert not any(name.startswith("未计入") for name in rows)
    return rows["青禾镇"], rows["合计"]


@pytest.mark.parametrize("stated", [3, 4])
def test_a_deputy_who_reported_this_year_and_left_is_among_the_towns_deputies(county, people, stated):
    county.gets(people.town, LevelFigures("district", stated, 2, 2, 0, 3), names=(3, 4))
    leaves(county, 3)
    assert counts(county) == ([4, 2, 3], [12, 5, 6])
    assert "已全部述职" not in papers(county)[2]
    assert {NOTE in words for words in papers(county)} == {stated == 3}


def test_so_is_a_successor_who_reported_too(county, people):
    leaves(county, 3)
    newcomer(county, people, "青禾镇")
    county.gets(people.town, LevelFigures("district", 4, 2, 2, 0, 2), names=(3, 12))
    assert counts(county) == ([5, 2, 2], [13, 5, 5])


@pytest.mark.parametrize("stated", [3, 4, None])
def test_a_vacant_seat_puts_no_town_under_the_share(county, people, stated):
    county.gets(people.town, LevelFigures("district", stated, 1, 1, 0, 2), names=(4,))
    leaves(county, 3)
    assert (counts(county), offices_under_share(county.account)) == (([3, 1, 2], [11, 4, 5]), [])
    assert not any("比合计多" in words for words in papers(county))


def reported_earlier(county, *numbers):
    for number in numbers:
        PriorReport.objects.create(mandate=county.seats[number], year=county.year - 1)


@pytest.mark.parametrize("stated", [3, 4, None])
@pytest.mark.parametrize("in_term", [2, 3])
@pytest.mark.parametrize("names", [(4,), ()])
def test_an_earlier_report_leaves_the_term_with_its_deputy(county, people, stated, in_term, names):
    reported_earlier(county, 3, 5)
    county.gets(people.town, LevelFigures("district", stated, 1, 1, 0, in_term), names=names)
    leaves(county, 3)
    assert counts(county) == ([3, 1, 2], [11, 4, 5])
    assert "安排其余6名代表述职" in papers(county)[2]


@pytest.mark.parametrize("stated", [3, 4])
def test_this_years_report_stays_in_the_term_although_the_town_left_it_out(county, people, stated):
    reported_earlier(county, 5)
    county.gets(people.town, LevelFigures("district", stated, 2, 2, 0, 2), names=(3, 4))
    leaves(county, 3)
    assert counts(county) == ([4, 2, 3], [12, 5, 6])


@pytest.mark.parametrize(("heard_here", "in_term"), [(6, 3), (5, 2)])
def test_a_deputy_whom_the_county_heard_joins_the_earlier_years_of_the_roster(county, people, heard_here, in_term):
    reported_earlier(county, 5)
    county_hears(county, heard_here)
    county.gets(people.town, LevelFigures("district", 4, 1, 1, 0, 2), names=(4,))
    assert counts(county) == ([4, 1, in_term], [12, 5, in_term + 3])


def test_nor_does_last_years_return_bring_it_back(county, people):
    county.year -= 1
    county.gets(people.town, LevelFigures("district", 4, 3, 3, 0, 3), names=(3, 4, 5))
    county.year += 1
    county.gets(people.town, LevelFigures("district", 3, 0, 0, 0, 2))
    leaves(county, 3)
    assert counts(county) == ([3, 0, 2], [11, 3, 5])


def test_a_town_that_heard_all_its_seats_has_heard_all_who_remain(county, people):
    county.gets(people.town, LevelFigures("district", 4, 1, 1, 0, 4), names=(4,))
    leaves(county, 3)
    assert counts(county) == ([3, 1, 3], [11, 4, 6])


@pytest.mark.parametrize(("stated", "reported"), [(5, 1), (4, 4)])
def test_a_figure_stays_that_departures_do_not_explain(county, people, stated, reported):
    county.gets(people.town, LevelFigures("district", stated, reported))
    leaves(county, 3)
    assert offices_table(county.account).rows[0][0::4][:2] == ["青禾镇", stated]
    assert not any(NOTE in words for words in papers(county))


def test_a_term_with_more_reports_than_the_roster_ever_had_is_not_cut(county, people):
    county.gets(people.town, LevelFigures("district", None, 1, 1, 0, 5))
    leaves(county, 3)
    assert offices_table(county.account).rows[0][0::6][:2] == ["青禾镇", 5]


@pytest.mark.parametrize("stated", [3, 4])
@pytest.mark.parametrize("in_term", [1, 2, 3])
def test_a_town_may_count_both_its_leaver_and_a_deputy_whom_the_county_heard(county, people, stated, in_term):
    reported_earlier(county, 3)
    county_hears(county, 6)
    county.gets(people.town, LevelFigures("district", stated, 1, 1, 0, in_term), names=(4,))
    leaves(county, 3)
    assert counts(county) == ([3, 1, 2], [11, 5, 5])
    assert "已全部述职" not in papers(county)[2]
