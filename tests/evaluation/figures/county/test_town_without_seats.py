"""A town that has none of the county's deputies leaves no gap in the county's figures."""

import pytest

from evaluation.figures.county.tables import offices_table
from evaluation.figures.returns.contents import LevelFigures
from evaluation.plan.models import Plan
from evaluation.plan.states import PlanState
from tests.evaluation.figures.county.test_nothing_low import papers
from tests.evaluation.figures.county.test_one_coverage import County
from tests.factories import make_plan

pytestmark = pytest.mark.slow
OF_TOWN = LevelFigures("town", 30, 8)


@pytest.fixture
def county(people):
    county = County(people)
    share = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True, "share_level": "district"}
    plan = make_plan(people.district, year=county.year, coverage=share, reporting_level=["district", "town"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    county.gets(people.neighbour, LevelFigures("district", 6, 3), OF_TOWN)
    return county


@pytest.mark.parametrize(("seats", "share"), [(0, 50), (2, None)])
def test_the_total_has_a_share_unless_a_town_with_seats_left_its_reports_blank(county, people, seats, share):
    county.gets(people.town, LevelFigures("district", seats), OF_TOWN)
    assert offices_table(county.account).rows[-1][8] == share
    assert ("占区人大代表总数的50%，方案要求每年不少于三分之一。" in papers(county)[2]) == bool(share)
