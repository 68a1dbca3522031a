"""What is known of an office's term stays in its row in later years, and the upward return loses nothing known."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy, Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.papers import report_of
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.county.tables import (
    figures_by_level,
    gaps_in,
    offices_table,
    offices_under_share,
    total_of,
)
from evaluation.outcomes.figures.returns.contents import LevelFigures, NamedResult
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import County, votes
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people):
    county = County(people)
    Term.objects.update(started_on=date(county.year - 2, 1, 10))
    return county


def in_term(county):
    return {row[0]: row[6] for row in offices_table(county.account).rows}


def send_down(county):
    coverage = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True}
    plan = make_plan(county.people.district, year=county.year, coverage=coverage, reporting_level=["district"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)


def test_a_deputy_confirmed_last_year_stands_in_the_row_of_the_office_that_heard_them(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2), names=(3, 4), year=county.year - 1)
    county.gets(people.town, LevelFigures("district", 6, 1), names=(5,))
    rows = in_term(county)
    assert (rows["青禾镇"], rows["未计入各单位的区人大代表"], rows["合计"]) == ("至少3*", 3, "至少6*")


def test_a_deputy_whom_two_offices_heard_in_different_years_counts_once(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2, 2, 0, 2), names=(3, 4), year=county.year - 1)
    county.gets(people.town, LevelFigures("district", 6, 0))
    county.gets(people.neighbour, LevelFigures("district", 3, 1), names=(4,))
    assert [in_term(county)[name] for name in ("青禾镇", "白石镇")] == ["至少1*"] * 2


@pytest.mark.parametrize(("stated", "shown"), [(None, "至少7*"), (6, "至少7"), (7, 7), (8, 8)])
def test_an_earlier_total_of_the_term_is_a_floor(county, people, stated, shown):
    county.gets(people.town, LevelFigures("district", 9, 2, 2, 0, 7), year=county.year - 1)
    county.gets(people.town, LevelFigures("district", 9, 1, 1, 0, stated))
    assert in_term(county)["青禾镇"] == shown
    assert total_of(county.account).in_term >= max(7, stated or 0)
    assert bool(gaps_in(county.account)) == (stated is None)


def test_the_floor_holds_before_the_office_has_sent_this_years_return(county, people):
    county.gets(people.town, LevelFigures("district", 9, 2, 2, 0, 7), year=county.year - 1)
    county.gets(people.neighbour, LevelFigures("district", 3, 1, 1, 0, 1))
    assert (in_term(county)["青禾镇"], total_of(county.account).in_term) == ("至少7", 8)
    assert report_of(county.account).offices[0].in_term == "至少7"


def test_a_total_of_the_term_before_is_no_floor(county, people):
    Term.objects.update(started_on=date(county.year, 1, 1))
    county.gets(people.town, LevelFigures("district", 9, 2, 2, 0, 7), year=county.year - 1)
    county.gets(people.town, LevelFigures("district", 9, 1))
    assert in_term(county)["青禾镇"] == "至少1*"


def test_a_towns_own_return_recalls_the_total_that_it_stated_last_year(county, people):
    seats = [make_deputy(people.town, people.term, f"镇代表{number}", level="town") for number in range(9)]
    make_result(make_assessment(make_plan(people.town, year=county.year), seats[0]), *votes(20))
    state_figures(congress=people.town, year=county.year - 1, figures={"town_reported_in_term": 8}, by=people.insider)
    page = sign_in(people.insider).get(reverse("own_return"), {"year": county.year})
    assert ("本届已述职至少8名" in page.text, "town_reported_in_term" in page.context["stated"].fields) == (True, True)


def test_nobody_reported_is_under_any_share_and_held_no_meeting(county, people):
    send_down(county)
    county.heard_nobody_of_a_town()
    county.gets(people.town, LevelFigures("district", None, 0), meetings=0)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    assert offices_under_share(county.account) == ["青禾镇（0%）"]
    assert "1个乡镇和区本级共召开" in report_of(county.account).opening


@pytest.mark.parametrize(("elsewhere", "under"), [("白石镇", ["青禾镇（16.7%）"]), ("", [])])
def test_a_roster_that_places_everybody_gives_the_deputies_that_an_office_left_blank(county, people, elsewhere, under):
    send_down(county)
    for number, seat in enumerate(county.seats):
        Deputy.objects.filter(pk=seat.deputy_id).update(township="青禾镇" if number >= 6 else elsewhere)
    county.gets(people.town, LevelFigures("district", None, 1))
    assert offices_under_share(county.account) == under


def test_a_confirmed_deputy_leaves_under_the_rosters_name_and_without_the_result(county, people):
    misheard = NamedResult(people.town.name, "代标3", "district", votes=votes(5))
    county.gets(people.town, LevelFigures("district", 6, 1), names=(3,), named=(misheard,))
    row = account_of(people.district, county.year).leaving().contents.named[-1]
    assert (row.name, row.votes, "代标" in county.file()) == ("代表3", (), False)


def test_the_return_gives_the_known_part_of_the_voters_and_problems(county, people):
    county.gets(people.town, LevelFigures("district", 6, 1), problems_raised=None, problems_solved=None)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    assert "已填报单位的合计：提出问题数2，已解决问题数1。" in county.file()


def test_two_spellings_that_are_confirmed_as_one_deputy_count_once(county, people):
    rows = tuple(NamedResult(people.town.name, name, "district", votes=votes(5)) for name in ("代标3", "代表3"))
    county.gets(people.town, LevelFigures("district", 6, 2, 2, 0, 4), names=(3, 3), named=rows)
    (counted,) = (row.contents for row in county.account.lower if row.contents)
    assert (counted.named, counted.levels[0]) == (rows[1:], LevelFigures("district", 6, 1, 1, 0, 4))


def test_the_report_says_that_a_missing_office_s_earlier_years_count(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2), year=county.year - 1)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    report = words_in(sign_in(people.superior).get(reverse("county_report")))
    assert "除按名册统计的人数和往年已述职的区人大代表外，未计入本报告" in report


def test_a_level_s_number_is_marked_while_an_office_states_no_levels(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2))
    county.gets(people.neighbour, LevelFigures("", 3, 1))
    assert figures_by_level(county.account)["district"].marked("reported") == "5*"  # three at its own meeting
