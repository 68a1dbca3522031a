"""The county's sum follows an answer that is changed, a name that is removed, and the roster's towns."""

from dataclasses import replace

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Deputy
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.tables import offices_under_share, shares_unknown, total_of
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return
from evaluation.outcomes.figures.returns.contents import LevelFigures
from evaluation.outcomes.figures.returns.queries import current_returns
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.test_confirmed_levels import confirms_two
from tests.evaluation.outcomes.figures.county.test_one_coverage import County
from tests.evaluation.outcomes.figures.county.test_what_leaves import votes
from tests.evaluation.outcomes.figures.returns.test_after_confirming import calls, counted, names, sends
from tests.evaluation.outcomes.figures.returns.test_way_in import drop, save
from tests.factories import make_plan

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people):
    return County(people)


def answers_first_row(county, seat=None):
    people = county.people
    stored = current_returns(people.district, county.year).get()
    confirm_deputies(congress=people.district, answers={(stored.pk, 0): seat and seat.pk}, by=people.superior)


@pytest.mark.parametrize("level", ["town", ""])
def test_a_name_that_is_not_ours_after_all_goes_back_to_the_level_of_its_list(county, people, level):
    confirms_two(county, names(county, 5, level))
    stored = current_returns(people.district, county.year).get()
    confirm_deputies(congress=people.district, answers={(stored.pk, at): None for at in (2, 3, 4)}, by=people.superior)
    calls(county, district_deputies=4)
    answers_first_row(county)
    corrected = {"district": (4, 1), level: (None, 4)}, 1
    assert counted(county) == corrected
    (next_year,) = (row for row in account_of(people.district, county.year + 1).lower if row.office == people.town)
    assert next_year.known == {"district": 1, level: 4}
    calls(county, meetings=2)
    assert counted(county) == corrected
    answers_first_row(county, county.seats[3])
    assert counted(county) == ({"district": (4, 2), level: (None, 3)}, 2)


def test_a_level_that_the_town_gave_a_name_stays(county):
    confirms_two(county, names(county, 2, "district"))
    calls(county, meetings=2)
    answers_first_row(county)
    assert counted(county) == ({"district": (None, 2)}, 1)


def test_totals_that_the_town_sent_by_level_stay(county):
    confirms_two(county, names(county, 5))
    sends(county, replace(names(county, 0), levels=(LevelFigures("district", 4, 2), LevelFigures("town", 20, 3))))
    answers_first_row(county)
    assert counted(county) == ({"district": (4, 2), "town": (20, 3)}, 1)


@pytest.mark.parametrize(("stated", "left"), [(5, 4), (9, 9)])
def test_a_removed_name_lowers_a_terms_figure_that_counts_only_the_list(county, people, stated, left):
    earlier = replace(names(county, 5), levels=(LevelFigures("town", 20, 5, reported_in_term=stated),))
    store_return(sender=people.town, contents=earlier, by=people.superior)
    shown = drop(county.browser, later=names(county, 4))
    (question,) = shown.context["page"].questions
    save(county.browser, shown, **{question.key: "两份合并，删去代表7"})
    (row,) = county.account.returns[0].levels
    assert (row.reported, row.reported_in_term) == (4, left)


def test_a_removed_name_leaves_a_term_that_is_counted_by_name(county, people):
    confirms_two(county, names(county, 2, "district"))
    before = total_of(county.account).in_term
    store_return(sender=people.town, contents=names(county, 1, "district"), by=people.superior)
    assert (before, total_of(county.account).in_term) == (5, 4)


@pytest.mark.parametrize(
    ("home", "seats", "is_under"),
    [
        ("白石镇", None, False),
        ("区直", None, False),
        ("", 0, False),
        ("白石镇", 2, True),
        ("青禾镇", None, True),
        ("第一代表团", None, True),
        ("", None, True),
    ],
)
def test_a_town_without_county_deputies_is_not_under_their_share(county, people, home, seats, is_under):
    share = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True, "share_level": "district"}
    plan = make_plan(people.district, year=county.year, coverage=share, reporting_level=["district", "town"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    Deputy.objects.update(township="白石镇")
    Deputy.objects.filter(name="代表11").update(township=home)
    county.gets(people.town, LevelFigures("district", seats, 0), LevelFigures("town", 50, 30))
    account = county.account
    assert (offices_under_share(account), shares_unknown(account)) == (["青禾镇（0%）"] * is_under, "")


def test_the_report_on_the_towns_plan_counts_a_deputy_whom_the_county_heard_too(county, people):
    county.gets(people.town, LevelFigures("district", 6, 4, 4, 0, 4), names=(0, 5, 6, 7), rated=votes(20))
    report = words_in(county.browser.get(reverse("county_report"), {"about": "lower"}))
    assert "组织4名人大代表述职" in report
    assert "有1名代表另在本级接受测评" in report
