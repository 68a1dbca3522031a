"""What the 汇总表, a return and a report to another office say of private results, and of what nobody knows."""

import io
from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook

from evaluation.base.roster.models import PriorReport, Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import votes_sentence
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.single.typed import words_in
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow


@pytest.fixture
def year():
    return timezone.localdate().year


def votes(best):
    return ("优秀", best), ("称职", 28 - best)


def hears(plan, term, level, *best, grade="优秀"):
    for count in best:
        seat = make_deputy(plan.congress, term, f"代表{count}", level=level)
        make_result(make_assessment(plan, seat), *votes(count), grade=grade)


def summary_rows(browser, **query):
    sheet = load_workbook(io.BytesIO(browser.get(reverse("returns_summary"), query).content)).active
    return [[cell for cell in row if cell is not None] for row in sheet.iter_rows(values_only=True)]


def sends(people, town, year, **contents):
    store_return(sender=town, contents=Contents("", year, **contents), by=people.superior)


@pytest.mark.parametrize(
    "results",
    [
        {"named": (NamedResult("白石镇", "闻书远", "district", votes=votes(13)),)},
        {"unnamed": (UnnamedTotal("白石镇", "town", 1, votes(13)),)},
    ],
    ids=["named", "as a total"],
)
def test_a_towns_only_result_is_in_no_row_and_no_total(people, year, results):
    sends(people, people.town, year, unnamed=(UnnamedTotal("青禾镇", "town", 3, votes(21)),))
    sends(people, people.neighbour, year, **results)
    county = sign_in(people.superior)
    rows = summary_rows(county)
    start = rows.index(["优秀、称职"])
    assert [row[:4] for row in rows[start + 2 : start + 4]] == [["青禾镇", 3, 21, 7], ["合计", 3, 21, 7]]
    assert rows[start + 4] == [
        "注：测评结果各行及合计均不含结果不予公开的1名代表。其中，同一单位可合并统计的结果不足三人的1名。"
    ]
    assert ["白石镇", 1] in rows
    assert "均不含结果不予公开的1名代表" in county.get(reverse("subordinates")).text
    assert "优秀21票次" in words_in(county.get(reverse("county_report")))
    assert [total.votes for total in account_of(people.district, year).as_return().unnamed] == [votes(21), ()]


def test_a_late_deputy_is_not_found_between_two_summaries(people, year):
    county = sign_in(people.superior)
    sends(people, people.town, year, unnamed=(UnnamedTotal("青禾镇", "town", 3, (("优秀", 60), ("称职", 24))),))
    summary_rows(county)
    sends(people, people.town, year, unnamed=(UnnamedTotal("青禾镇", "town", 4, (("优秀", 61), ("称职", 51))),))
    assert not [row for row in summary_rows(county) if 61 in row]
    assert "有4名代表的测评结果暂不计入" in county.get(reverse("subordinates")).text
    assert "afresh=yes" in county.get(reverse("subordinates"), {"afresh": "yes"}).text
    assert [row for row in summary_rows(county, afresh="yes") if 61 in row]


@pytest.mark.parametrize("as_draft", [{}, {"as": "draft"}])
def test_a_return_adds_nobody_to_the_grades_of_an_earlier_report(people, year, as_draft):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    assert "“优秀”的3" in words_in(town.get(reverse("paper", args=[plan.code, "upward"]), as_draft))
    hears(plan, people.term, "town", 2, grade="不称职")
    shown, withheld = account_of(people.town, year).as_return().unnamed
    assert (shown.deputies, dict(shown.grades).get("不称职"), withheld.deputies) == (3, None, 1)


def test_a_report_adds_nobody_to_the_grades_of_an_earlier_return(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    town.get(reverse("own_return"), {"format": "xlsx"})
    hears(plan, people.term, "town", 2, grade="不称职")
    report = words_in(town.get(reverse("paper", args=[plan.code, "upward"])))
    assert ("“优秀”的3" in report, "“不称职”的" in report) == (True, False)
    assert "（另有1人的结果不予公开，未计入）" in report


def test_a_report_on_one_plan_is_not_subtracted_from_the_return_on_two(people, year):
    plan, town = make_plan(people.town, year=year, report_to="higher"), sign_in(people.insider)
    hears(plan, people.term, "town", 20, 21, 22)
    hears(make_plan(people.town, year=year), people.term, "town", 2, grade="不称职")
    town.get(reverse("own_return"), {"format": "xlsx"})
    assert "“优秀”的" not in words_in(town.get(reverse("paper", args=[plan.code, "upward"])))


def test_the_offices_own_presidium_reads_every_grade(people, year):
    plan = make_plan(people.town, year=year, report_to="presidium")
    hears(plan, people.term, "town", 2, grade="不称职")
    assert "“不称职”的1" in words_in(sign_in(people.insider).get(reverse("paper", args=[plan.code, "upward"])))


def test_earlier_years_are_unknown_until_they_are_on_the_roster_or_stated(people, year):
    Term.objects.update(started_on=date(year - 2, 1, 1))
    plan, town = make_plan(people.town, year=year), sign_in(people.insider)
    Plan.objects.update(on_paper={"rectification": f"{year}-01-05"})
    hears(plan, people.term, "town", 20)

    def leaving():
        contents = account_of(people.town, year).as_return()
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
    contents = account_of(people.town, year).as_return()
    assert (contents.meetings, contents.voters, contents.levels) == (None, None, (LevelFigures(""),))
    sign_in(people.insider).post(reverse("own_figures"), {"meetings": 2, "town_deputies": 40, "town_reported": 6})
    contents = account_of(people.town, year).as_return()
    assert (contents.meetings, contents.levels) == (2, (LevelFigures("town", 40, 6),))


def test_the_committees_meeting_blanks_no_total_and_adds_no_voters(people, year):
    term = Term.objects.create(congress=people.district, number=5, started_on=date(year, 1, 1))
    hall = make_plan(people.district, "county", year, evaluators="committee", reporting_level=["city"])
    Plan.objects.update(on_paper={"opinions": f"{year}-01-05"})
    hears(hall, term, "city", 20, 21, 22)
    for town in (people.town, people.neighbour):
        levels = (LevelFigures("district", 12, 4, 4, 0, 9),)
        sends(people, town, year, meetings=1, voters=40, levels=levels, problems_raised=30, problems_solved=21)
    upward = account_of(people.district, year).as_return()
    assert (upward.voters, upward.problems_raised, upward.problems_solved) == (80, 60, 42)
    assert upward.levels == (LevelFigures("district", 24, 8, 8, 0, 18), LevelFigures("city", 3, 3, 3, 0, 3))
    county = sign_in(people.superior)
    assert "*" not in str(summary_rows(county))
    assert "27名市人大代表、区人大代表中累计已有21名" in words_in(county.get(reverse("county_report")))
    on_towns = words_in(county.get(reverse("county_report"), {"about": "lower"}))
    assert ("24名区人大代表中累计已有18名" in on_towns, "本级" in on_towns) == (True, False)
    make_deputy(people.district, term, "闻书远", level="district")
    assert "本级代表1名、其他层级代表3名" in county.get(reverse("deputies")).text


def test_the_share_of_a_grade_is_the_same_on_the_page_and_in_the_report(people, year):
    plan = make_plan(people.town, year=year, report_to="presidium", scale=["优秀", "称职"])
    hears(plan, people.term, "town", 20, 22)
    Result.objects.update(returned=30, invalid=2)
    report = words_in(sign_in(people.insider).get(reverse("paper", args=[plan.code, "upward"])))
    assert (votes_sentence(list(Result.objects.all())), "占75%" in report) == ("优秀票占75.0%（不含无效票）", True)
