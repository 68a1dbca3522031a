"""A town that has none of the county's deputies leaves no gap in the county's figures."""

import pytest

from evaluation.base.roster.models import Deputy
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.tables import offices_table
from evaluation.outcomes.figures.returns.contents import LevelFigures, UnnamedTotal
from tests.evaluation.outcomes.figures.county.office import County, papers, votes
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


def test_a_share_of_the_whole_roster_is_a_lower_bound_while_a_town_is_missing(county):
    assert "本年度述职的区人大代表至少占区人大代表总数的50%，方案要求" in papers(county)[2]


@pytest.mark.parametrize(
    ("levels", "said"),
    [
        (["town"], "述职的乡镇人大代表占纳入统计的乡镇人大代表总数的26.7%"),
        (["district", "town"], "述职的代表至少占纳入统计的代表总数的33.3%"),
    ],
)
def test_a_base_without_the_missing_towns_own_deputies_is_of_those_counted(county, levels, said):
    plan = Plan.objects.get(state=PlanState.SENT_DOWN)
    plan.parameters["coverage"]["value"]["share_level"] = ""
    plan.parameters["reporting_level"]["value"] = levels
    plan.save()
    assert said in papers(county)[2]


def test_the_term_of_the_whole_roster_is_a_lower_bound_while_a_town_is_missing(people):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 6, 2, 2, 0, 2), names=(3, 4))
    assert "本届以来，12名区人大代表中累计已有至少5名述职，至少占41.7%。" in papers(county)[2]


def reported_upward(county):
    return next(row.reported for row in county.account.leaving().contents.levels if row.level == "district")


@pytest.mark.parametrize(
    ("home", "reported"), [("白石镇", 6), ("区直", 6), ("青禾镇", None), ("第一代表团", None), ("", None)]
)
def test_a_level_that_a_town_passes_over_is_empty_only_if_the_roster_says_so(county, people, home, reported):
    Deputy.objects.update(township="白石镇")
    Deputy.objects.filter(name="代表11").update(township=home)
    county.gets(people.town, OF_TOWN)
    report = papers(county)[2]
    assert reported_upward(county) == reported
    assert [gap in report for gap in ("青禾镇未报送区人大代表的情况", "无法计算述职比例")] == [reported is None] * 2


@pytest.mark.parametrize(("seats", "reported"), [(11, 6), (12, 6), (13, None)])
def test_a_roster_with_fewer_deputies_than_the_towns_state_rules_out_no_town(county, people, seats, reported):
    Deputy.objects.update(township="白石镇")
    county.gets(people.neighbour, LevelFigures("district", seats, 3), OF_TOWN)
    county.gets(people.town, OF_TOWN)
    assert reported_upward(county) == reported


@pytest.mark.parametrize(
    ("row", "totals"),
    [
        (LevelFigures("district", orally=1), ()),
        (LevelFigures("district", reported_in_term=1), ()),
        (LevelFigures("district"), (UnnamedTotal("青禾镇", "district", 3, votes(9)),)),
    ],
)
def test_a_town_that_says_anything_of_county_deputies_keeps_its_blank(county, people, row, totals):
    Deputy.objects.update(township="白石镇")
    county.gets(people.town, row, OF_TOWN, unnamed=totals)
    assert reported_upward(county) is None


def test_the_next_steps_name_a_shortfall_and_count_nobody_of_whom_the_plan_asks_no_share(county, people):
    county.gets(people.neighbour, LevelFigures("district", 6, 3, 3, 0, 3), LevelFigures("town", 30, 8, 8, 0, 8))
    county.gets(people.town, LevelFigures("district", 6, 1, 1, 0, 1), LevelFigures("town", 30, 8, 8, 0, 8))
    county.heard_nobody_of_a_town()
    assert (
        "一是督促未达到比例的乡镇按方案组织述职。二是跟踪尚未解决的2项问题。三是安排其余代表述职。" in papers(county)[2]
    )
