"""The term's figure is never below this year's, and a share is of all deputies whom its row shows, or is not given."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Deputy, Mandate, PriorReport, Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.forms import StatedForm
from evaluation.outcomes.figures.county.papers import report_of
from evaluation.outcomes.figures.county.stated import as_stated
from evaluation.outcomes.figures.county.tables import gaps_in, offices_table, rest_of_roster, total_of
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, UnnamedTotal
from tests.evaluation.outcomes.figures.county.test_nothing_low import papers
from tests.evaluation.outcomes.figures.county.test_one_coverage import County
from tests.evaluation.outcomes.figures.county.test_what_leaves import votes
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people):
    return County(people)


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


def test_a_named_deputy_is_not_counted_again_in_a_row_without_a_level(county, people):
    county.gets(people.town, LevelFigures("", None, 5), names=(3, 4))
    assert total_of(county.account).in_term == 8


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


@pytest.mark.parametrize("route", ["returns_in", "return_typed", "returned_deputies"])
def test_returns_are_taken_in_for_the_year_whose_plan_went_down_last(people, route):
    year = timezone.localdate().year - 1
    Plan.objects.filter(pk=make_plan(people.district, year=year).pk).update(state=PlanState.SENT_DOWN)
    assert sign_in(people.superior).get(reverse(route)).context["year"] == year


def test_a_return_says_that_a_deputy_of_two_levels_counts_at_one(people):
    browser, plan = sign_in(people.insider), make_plan(people.town, year=timezone.localdate().year)
    seat = make_deputy(people.town, people.term, "闻书远", level="district")
    make_result(make_assessment(plan, seat), *votes(20))
    assert "兼任" not in browser.get(reverse("own_return")).text
    Mandate.objects.create(deputy=seat.deputy, term=people.term, level="town")
    assert "兼任两级代表的1名只计入一个层级" in browser.get(reverse("own_return")).text


def test_a_town_without_deputies_of_the_county_can_say_that_none_reported(people):
    browser, plan = sign_in(people.insider), make_plan(people.town, year=timezone.localdate().year)
    Mandate.objects.filter(term=people.term).update(level="town")
    Plan.objects.update(parameters=plan.parameters | {"reporting_level": {"value": ["town"], "source": "office"}})
    make_result(make_assessment(plan, people.deputy_mandate), *votes(20))
    assert 'name="district_reported"' in browser.get(reverse("own_return")).text


@pytest.fixture
def history(people):
    """Three deputies reported last year, and one in the year before."""
    year = timezone.localdate().year - 1
    Term.objects.filter(pk=people.term.pk).update(started_on=date(year - 2, 1, 10))
    seats = [make_deputy(people.town, people.term, f"代表{number}", level="town") for number in range(4)]
    PriorReport.objects.create(mandate=seats[3], year=year - 1)
    for seat in seats[:3]:
        PriorReport.objects.create(mandate=seat, year=year, votes=[["优秀", 20], ["称职", 7], ["弃权", 1], ["无效", 2]])
    return year


def test_the_return_of_an_earlier_year_has_its_imported_reports(people, history):
    upward = account_of(people.town, history).as_return()
    (town,) = (row for row in upward.levels if row.level == "town")
    assert (town.reported, town.orally, town.reported_in_term, upward.meetings) == (3, None, 4, None)
    assert [(row.name, row.votes) for row in upward.named] == [(f"代表{number}", ()) for number in range(3)]
    assert upward.unnamed == (UnnamedTotal(people.town.name, "town", 3, (("优秀", 60), ("称职", 21)), 3),)


def test_a_reader_with_an_imported_result_gets_that_years_figures_without_the_votes(people, history):
    PriorReport.objects.create(mandate=people.deputy_mandate, year=history, grade="称职")
    people.insider.deputy = Deputy.objects.get(pk=people.deputy_mandate.deputy_id)
    people.insider.save()
    contents = sign_in(people.insider).get(reverse("own_return"), {"year": history}).context["page"].leaving.contents
    assert (len(contents.named), contents.unnamed) == (4, ())


def test_a_county_does_not_count_imported_reports_as_its_own_meetings(county, people):
    PriorReport.objects.create(mandate=county.seats[3], year=county.year)
    county.gets(people.town, LevelFigures("district", 2, 1, 1, 0, 1), names=(3,))
    assert total_of(county.account).reported == 4


def test_an_empty_cell_of_an_imported_list_makes_no_scale_of_its_own(people, history):
    PriorReport.objects.filter(year=history, mandate__deputy__name="代表0").update(votes=[["优秀", 30]])
    (total,) = account_of(people.town, history).as_return().unnamed
    assert total.votes == (("优秀", 70), ("称职", 14))


def test_withheld_imported_results_still_head_the_return_with_their_grades(people, history):
    PriorReport.objects.filter(year=history, mandate__deputy__name="代表0").delete()
    page = sign_in(people.insider).get(reverse("own_return"), {"year": history}).text
    assert (">称职</th>" in page, "基本满意" in page) == (True, False)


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


def test_an_office_that_starts_mid_term_is_told_how_many_reports_are_on_record(people):
    year = timezone.localdate().year
    Term.objects.filter(pk=people.term.pk).update(started_on=date(year - 2, 1, 10))
    make_result(make_assessment(make_plan(people.town, year=year), people.deputy_mandate), *votes(20))
    assert "系统记录：至少1" in sign_in(people.insider).get(reverse("own_return")).text


def test_a_list_of_names_without_levels_leaves_the_roster_in_the_total(people, county):
    county.gets(people.town, LevelFigures("district", reported=1))
    county.gets(people.neighbour, LevelFigures("", reported=2))
    assert total_of(county.account).marked("deputies") == "12*"


def test_the_reports_first_sentence_has_no_count_of_meetings_that_most_left_blank(people, county):
    county.gets(people.town, LevelFigures("town", reported=1))
    county.gets(people.neighbour, LevelFigures("town", reported=2), meetings=None)
    opening, body = papers(county)[2].split("现将有关情况报告如下")
    assert ("共组织6名" in opening, "个单位召开代表述职会议1场" in body) == (True, True)
