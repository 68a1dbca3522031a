"""The sum counts each deputy at one level: that of the roster, of the list, or of what an office stated."""

from dataclasses import replace

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Deputy, Mandate
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.rule_sentences import selection
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.forms import StatedForm
from evaluation.outcomes.figures.county.stated import as_stated
from evaluation.outcomes.figures.county.tables import figures_by_level, offices_under_share, total_of
from evaluation.outcomes.figures.returns.actions import confirm_deputies, store_return
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.completing import completed, lacking
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult
from evaluation.outcomes.figures.returns.own_deputies import matches_in
from evaluation.outcomes.figures.returns.queries import current_returns
from tests.evaluation.outcomes.figures.county.office import County, confirms_two, listed, papers, votes
from tests.evaluation.outcomes.figures.returns.lists import calls, counted, names, sends
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


def answers_first_row(county, seat=None):
    people = county.people
    stored = current_returns(people.district, county.year).get()
    confirm_deputies(congress=people.district, answers={(stored.pk, 0): seat and seat.pk}, by=people.superior)


@pytest.mark.parametrize("levels", [("district", "", ""), ("", "", ""), ("district", "town", "town"), ("", "", "town")])
def test_confirmed_deputies_count_at_their_level_and_once_in_the_term(people, levels):
    county = County(people)
    confirms_two(county, listed(county.year, *levels))
    account = county.account
    reported = {level: figures.reported for level, figures in figures_by_level(account).items()}
    assert (reported, figures_by_level(account)["district"].in_term) == ({"district": 5, levels[2]: 1}, 5)
    assert conflicts_in(account.leaving().contents) == []


def test_last_years_list_adds_nobody_twice(people):
    county = County(people)
    confirms_two(county, listed(county.year - 1, "district", "", ""))
    confirms_two(county, listed(county.year, "district", "district", ""))
    assert total_of(account_of(people.district, county.year)).marked("in_term") == "至少5*"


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


def test_a_number_of_deputies_that_is_of_one_level_says_so_beside_reporters_of_two(people):
    county = County(people)
    county.gets(people.town, LevelFigures("district", 5, 1), LevelFigures("town", reported=9))
    assert [("区级5*" in words, "区级12*" in words) for words in papers(county)] == [(True, True)] * 3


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


@pytest.mark.parametrize("level", ["town", ""])
def test_a_name_that_is_not_ours_after_all_goes_back_to_the_level_of_its_list(county, people, level):
    confirms_two(county, names(county, 5, level))
    stored = current_returns(people.district, county.year).get()
    confirm_deputies(congress=people.district, answers={(stored.pk, at): None for at in (2, 3, 4)}, by=people.superior)
    calls(county, district_deputies=4)
    answers_first_row(county)
    corrected = {"district": (4, 1), level: (None, 4)}, 1
    assert counted(county) == corrected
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


def test_a_named_deputy_is_not_counted_again_in_a_row_without_a_level(county, people):
    county.gets(people.town, LevelFigures("", None, 5), names=(3, 4))
    total = total_of(county.account)
    assert (total.reported, total.marked("in_term")) == (8, "至少5*")


def test_a_return_says_that_a_deputy_of_two_levels_counts_at_one(people):
    browser, plan = sign_in(people.insider), make_plan(people.town, year=timezone.localdate().year)
    seat = make_deputy(people.town, people.term, "闻书远", level="district")
    make_result(make_assessment(plan, seat), *votes(20))
    assert "兼任" not in browser.get(reverse("own_return")).text
    Mandate.objects.create(deputy=seat.deputy, term=people.term, level="town")
    assert "兼任两级代表的1名只计入一个层级" in browser.get(reverse("own_return")).text


@pytest.mark.parametrize(("without_level", "is_asked"), [("", True), ("0", False)])
@pytest.mark.parametrize("field", ["town_reported", "town_reported_in_term"])
def test_stating_a_level_beside_deputies_who_have_none_is_questioned(field, without_level, is_asked):
    recorded = Contents("青禾镇人大", 2026, levels=(LevelFigures("", reported=4),))
    typed = {"town_deputies": "46", field: "4", "_reported": without_level}
    form = StatedForm(typed, recorded=recorded, stated={}, usual_levels=["town"], own_levels=["town"])
    assert (form.is_valid(), "已有4名不分层级的代表" in str(form)) == (not is_asked, is_asked)


def test_no_row_without_a_level_stays_once_its_deputies_are_stated_by_level():
    recorded = Contents("青禾镇人大", 2026, levels=(LevelFigures("", reported=4),))
    assert as_stated(recorded, {"town_reported": 4, "_reported": 0}).levels == (LevelFigures("town", reported=4),)
    assert as_stated(recorded, {"_reported": 0}).levels == (LevelFigures("", reported=0),)


def test_a_list_of_names_without_levels_leaves_the_roster_in_the_total(people, county):
    county.gets(people.town, LevelFigures("district", reported=1))
    county.gets(people.neighbour, LevelFigures("", reported=2))
    assert total_of(county.account).marked("deputies") == "区级12*"
