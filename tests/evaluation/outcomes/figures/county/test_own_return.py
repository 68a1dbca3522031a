"""An office's own return and its report upward give what it recorded, imported or stated."""

import re
from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Deputy, Mandate, PriorReport, Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.county.tables import total_of
from evaluation.outcomes.figures.models import StatedFigures
from evaluation.outcomes.figures.returns.contents import LevelFigures, UnnamedTotal
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.cycle.single.typed import day, hold
from tests.evaluation.outcomes.figures.county.office import download_offered, hears, report_of, this_year, votes
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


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


def test_the_towns_report_gives_the_figures_stated_for_its_return(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    add_item(assessment=plan.assessments.first(), source="question", problem="调研不深", by=people.insider)
    assert "全年" not in report_of(town, plan)
    stated = {"meetings": 2, "voters": 61, "problems_raised": 7, "problems_solved": 5}
    stated |= {"town_deputies": 40, "town_reported": 8, "town_reported_in_term": 30}
    assert town.post(reverse("own_figures"), stated).status_code == 302
    report = report_of(town, plan)
    assert "全年召开代表述职会议2场，参加评议的选民61人次。" in report
    assert "镇人大代表共40名，全年述职8名，本届以来累计已有30名述职，占75%。" in report
    assert "本年度述职3名" not in report
    assert "全年共提出问题7项，已解决5项。" in report
    assert "共1项" not in report
    town.post(reverse("own_figures"), {"problems_raised": 7})
    report = report_of(town, plan)
    assert ("全年共提出问题7项" in report, "全年述职" in report, "全年召开" in report) == (True, False, False)


def test_a_town_states_its_own_level_and_its_rosters_though_its_plan_covers_neither(people, year):
    hears(make_plan(people.town, year=year, reporting_level=["district"]), people.term, "district", 20, 21, 22)
    make_deputy(people.town, people.term, "闻书远", level="city")
    assert sign_in(people.insider).post(reverse("own_figures"), {"town_reported": 4, "city_reported": 1}).url
    reported = {row.level: row.reported for row in account_of(people.town, year).leaving().contents.levels}
    assert reported == {"city": 1, "district": 3, "town": 4}


def test_the_towns_results_say_that_they_cover_fewer_than_were_stated(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    town.post(reverse("own_figures"), {"town_deputies": 40, "town_reported": 8})
    assert "全年述职的8名代表中，以下统计的是其中3名的测评结果。" in report_of(town, plan)
    town.post(reverse("own_figures"), {"town_deputies": 40, "town_reported": 3})
    assert "以下只统计" not in report_of(town, plan)


def test_stated_figures_are_asked_about_after_a_later_result_until_they_are_saved_again(people, year):
    plan, town = make_plan(people.town, year=year, reporting_level=["town"]), sign_in(people.insider)
    stated = {"meetings": 2, "voters": 58, "problems_raised": 7, "problems_solved": 5}
    stated |= {"town_deputies": 40, "town_reported_in_term": 9}
    pages = reverse("own_return"), reverse("report_upward", args=[plan.code])

    def asked() -> list[bool]:
        return ["请核对补填的数字" in town.get(address).text for address in pages]

    hears(plan, people.term, "town", 20, 21)
    assert town.post(reverse("own_figures"), stated).status_code == 302
    assert asked() == [False, False]
    assert '<details class="no-print">' in town.get(pages[0]).text
    hears(plan, people.term, "town", 22)
    state_figures(congress=people.town, year=year - 1, figures=stated, by=people.insider)
    assert asked() == [True, True]
    assert '<details class="no-print" open>' in town.get(pages[0], {"format": "xlsx"}).text
    assert download_offered(town)
    assert asked() == [True, True]
    town.post(reverse("own_figures"), stated)
    assert asked() == [False, False]
    town.post(reverse("own_figures"), {"town_deputies": 40})  # no result changes it
    hears(plan, people.term, "town", 23)
    assert asked() == [False, False]


def test_the_countys_sum_asks_about_its_own_stated_figures_too(people, year):
    term = Term.objects.create(congress=people.district, number=5, started_on=timezone.localdate().replace(day=1))
    state_figures(congress=people.district, year=year, figures={"meetings": 2}, by=people.superior)
    hears(make_plan(people.district, year=year), term, "district", 20)
    assert "请核对补填的数字" in sign_in(people.superior).get(reverse("subordinates")).text


def test_the_report_says_which_of_two_totals_of_voters_is_of_the_recorded_meetings(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    assert "已登记的会议" not in report_of(town, plan)
    town.post(reverse("own_figures"), {"voters": 61})
    assert re.search("上述已登记的会议中，选民代表到会.*全年参加评议的选民61人次", report_of(town, plan), re.DOTALL)


def test_a_town_with_single_meetings_alone_has_a_year(people):
    meeting = hold(sign_in(people.insider), reporting="柳承安、石晚晴", day=day(0))
    rated = [item.assessment for item in meeting.deputies.all()]
    sheet = signed_sheet(rated, title=meeting.title, announced_at_meeting=True, notified_on=day(0))
    record_tally(meeting=meeting, sheet=sheet, by=people.insider)
    contents = account_of(people.town, this_year()).leaving().contents
    assert (contents.meetings, contents.voters, contents.levels) == (1, 31, (LevelFigures("", None, 2, 2, 0),))
    county = sign_in(people.superior)
    (row,) = [row for row in county.get(reverse("subordinates")).context["table"].data if row.year]
    assert (row.name, row.counted, row.published) == ("青禾镇人大", 2, 2)
    earlier = county.get(reverse("subordinates"), {"year": this_year() - 1}).context["table"].data
    assert not any(row.counted for row in earlier)
    listed = county.get(reverse("list_results")).text
    assert all(words in listed for words in ("青禾镇人大", meeting.title, "20票"))


def test_a_town_without_deputies_of_the_county_can_say_that_none_reported(people):
    browser, plan = sign_in(people.insider), make_plan(people.town, year=timezone.localdate().year)
    Mandate.objects.filter(term=people.term).update(level="town")
    Plan.objects.update(parameters=plan.parameters | {"reporting_level": {"value": ["town"], "source": "office"}})
    make_result(make_assessment(plan, people.deputy_mandate), *votes(20))
    assert 'name="district_reported"' in browser.get(reverse("own_return")).text


def test_the_return_of_an_earlier_year_has_its_imported_reports(people, history):
    upward = account_of(people.town, history).leaving().contents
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
    (total,) = account_of(people.town, history).leaving().contents.unnamed
    assert total.votes == (("优秀", 70), ("称职", 14))


def test_withheld_imported_results_still_head_the_return_with_their_grades(people, history):
    PriorReport.objects.filter(year=history, mandate__deputy__name="代表0").delete()
    page = sign_in(people.insider).get(reverse("own_return"), {"year": history}).text
    assert (">称职</th>" in page, "基本满意" in page) == (True, False)


def test_a_county_states_its_own_share_and_a_total_is_not_added_unasked(county, people):
    county.gets(people.town, LevelFigures("district", 12, 2, 2, 0, 8), meetings=9)
    assert "将报为20" in county.browser.post(reverse("own_figures"), {"meetings": 11}).text
    county.browser.post(reverse("own_figures"), {"meetings": 2})
    assert county.account.leaving().contents.meetings == 11


def test_figures_that_a_county_stated_for_its_whole_term_replace_none_of_the_roster(county, people):
    county.gets(people.town, LevelFigures("district", 12, 2), names=(3, 4))
    stored = {"district_deputies": 40, "district_reported_in_term": 30, "district_heard_apart": 2}
    StatedFigures.objects.create(congress=people.district, year=county.year, figures=stored)
    (row,) = county.account.leaving().contents.levels
    assert (row.deputies, row.reported, row.reported_in_term) == (12, 5, 5)
    assert county.browser.get(reverse("own_return")).status_code == 200


def test_a_return_that_cannot_be_right_leaves_only_after_a_warning(county, people):
    county.gets(people.town, LevelFigures("town", 4, 5, 5, 0, 5))
    assert "不可能成立" in county.browser.get(reverse("own_return"), {"format": "xlsx"}).text


def test_earlier_years_are_unknown_until_they_are_on_the_roster_or_stated(people, year):
    Term.objects.update(started_on=date(year - 2, 1, 1))
    plan, town = make_plan(people.town, year=year), sign_in(people.insider)
    Plan.objects.update(on_paper={"rectification": f"{year}-01-05"})
    hears(plan, people.term, "town", 20)

    def leaving():
        contents = account_of(people.town, year).leaving().contents
        (row,) = [row for row in contents.levels if row.level == "town"]
        return row.reported_in_term, contents.problems_raised, contents.problems_solved

    assert leaving() == (None, None, None)
    assert town.post(reverse("own_figures"), {"problems_raised": 5, "problems_solved": 7}).status_code == 422
    town.post(reverse("own_figures"), {"problems_raised": 7, "problems_solved": 5, "town_reported_in_term": 2})
    assert leaving() == (2, 7, 5)
    town.post(reverse("own_figures"), {})
    PriorReport.objects.create(mandate=people.deputy_mandate, year=year - 1)
    assert leaving() == (2, None, None)


def test_a_town_without_records_sends_no_zeros(people, year):
    contents = account_of(people.town, year).leaving().contents
    assert (contents.meetings, contents.voters, contents.levels) == (None, None, (LevelFigures(""),))
    sign_in(people.insider).post(reverse("own_figures"), {"meetings": 2, "town_deputies": 40, "town_reported": 6})
    contents = account_of(people.town, year).leaving().contents
    assert (contents.meetings, contents.levels) == (2, (LevelFigures("town", 40, 6),))
