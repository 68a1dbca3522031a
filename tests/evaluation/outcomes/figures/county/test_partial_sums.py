"""A sum to which not every office gave its figure is marked in tables, qualified in the report, blank in the return."""

import io

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from evaluation.base.roster.models import Term
from evaluation.base.roster.states import Level
from evaluation.cycle.plan.models import Plan
from evaluation.outcomes.figures.county.account import account_of
from evaluation.outcomes.figures.county.own_year import own_year
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures, NamedResult, UnnamedTotal
from tests.evaluation.cycle.result.raised.town import TANG, Town
from tests.evaluation.cycle.single.typed import words_in
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

pytestmark = pytest.mark.slow
VOTES = (("优秀", 17), ("称职", 7))


@pytest.fixture
def county(people, year):
    """Of its nine deputies, one town lists four. The other town leaves much out."""
    term = Term.objects.create(congress=people.district, number=5, started_on=people.term.started_on)
    for number in range(9):
        make_deputy(people.district, term, f"代表{number}", level="district")
    full = Contents(
        "",
        year,
        2,
        60,
        (LevelFigures("district", 4, 3, 3, 0, 3), LevelFigures("town", 40, 4, 4, 0, 20)),
        named=tuple(NamedResult("青禾镇", name, "district", votes=VOTES, grade="优秀") for name in "甲乙丙"),
        unnamed=(UnnamedTotal("青禾镇", "town", 4, VOTES),),
        problems_raised=17,
        problems_solved=11,
    )
    sparse = Contents(
        "",
        year,
        None,
        30,
        (LevelFigures("district", reported=1), LevelFigures("town", reported=2)),
        named=tuple(NamedResult("白石镇", name, "town", votes=VOTES, grade="称职") for name in "丁戊"),
        problems_solved=10,
    )
    for town, contents in ((people.town, full), (people.neighbour, sparse)):
        store_return(sender=town, contents=contents, by=people.superior)
    return sign_in(people.superior)


def test_the_return_has_the_rosters_number_and_no_partial_sum(county, people, year):
    upward = account_of(people.district, year).leaving().contents
    assert upward.levels == (LevelFigures("district", 9, 4), LevelFigures("town", None, 6))
    assert (upward.meetings, upward.voters, upward.problems_raised, upward.problems_solved) == (None, 90, None, 21)


def test_page_workbook_and_annex_mark_the_same_sums(county):
    page = county.get(reverse("subordinates")).text
    sheet = load_workbook(io.BytesIO(county.get(reverse("returns_summary")).content)).active
    rows = [[cell for cell in row if cell is not None] for row in sheet.iter_rows(values_only=True)]
    report = words_in(county.get(reverse("county_report")))
    assert next(row for row in rows if row[0] == "合计")[2:] == [
        "2*",
        90,
        "49*",
        10,
        "至少20*",
        "17*",
        21,
        "64.7*",
    ]
    of_district = next(row for row in rows if row[0] == Level.DISTRICT.label)
    assert of_district[1:] == [9, 4, "至少0", "3*", "0*"]
    by_office, by_level = [row for row in rows if row[0] == "合计"][:2]
    assert by_office[4:7] == by_level[1:4]
    for words in (page, report):
        assert all(marked in words for marked in ("49*", "至少20*", "17*"))
    assert all("带*的" in words for words in (page, report, str(rows)))


def test_the_report_agrees_with_its_annex_and_says_what_it_leaves_out(county):
    report = words_in(county.get(reverse("county_report")))
    assert "共提出问题17项（据1个单位统计），已解决11项，占64.7%。未报送问题总数的单位另已解决10项。" in report
    assert "已解决合计中有10项来自未报送问题总数的单位，不计入解决率。" in report
    assert "一是跟踪尚未解决的问题。二是安排其余代表述职。" in report
    assert "“优秀”的3名。" in report
    assert "另有2名代表的测评结果不予公开，未计入。" in report


def test_the_summary_prints_as_ruled_tables_on_the_width_of_one_page(county):
    (sheet,) = load_workbook(io.BytesIO(county.get(reverse("returns_summary")).content))
    total = next(cell for cell in sheet["A"] if cell.value == "合计")
    assert (sheet.sheet_properties.pageSetUpPr.fitToPage, total.border.left.style) == (True, "thin")


@pytest.mark.parametrize("stage", ["opinions", "rectification"])
def test_problems_that_were_dealt_with_on_paper_are_unknown(people, year, stage):
    plan = make_plan(people.town, year=year)
    make_result(make_assessment(plan, people.deputy_mandate), *VOTES)
    assert account_of(people.town, year).leaving().contents.problems_raised == 0
    Plan.objects.update(on_paper={stage: f"{year}-01-05"})
    contents = account_of(people.town, year).leaving().contents
    assert (contents.problems_raised, contents.problems_solved) == (None, None)


def test_a_tally_alone_does_not_say_that_no_problem_was_raised(people, signed_in):
    town = Town(people, signed_in).meets()
    assert own_year(people.town, town.plan.year).figures.problems_raised is None
    town.sheet((TANG, "热心", "表扬", "会上")).press()
    assert own_year(people.town, town.plan.year).figures.problems_raised == 0
