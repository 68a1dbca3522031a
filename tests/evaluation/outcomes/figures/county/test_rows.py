"""The sum adds the rows that the offices state. What disagrees is asked on the page, and changes no figure."""

from datetime import date

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Deputy, Mandate, Term
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.questions import questions_about
from evaluation.outcomes.figures.county.stated import state_figures
from evaluation.outcomes.figures.county.tables import figures_by_level, offices_table, tables_of_levels, total_of
from evaluation.outcomes.figures.returns.checks import conflicts_in
from evaluation.outcomes.figures.returns.contents import LevelFigures, NamedResult
from tests.evaluation.cycle.single.typed import words_in
from tests.evaluation.outcomes.figures.county.office import County, papers, votes
from tests.evaluation.outcomes.figures.returns.lists import calls
from tests.evaluation.outcomes.figures.returns.uploads import save
from tests.evaluation.outcomes.figures.term.office import printed
from tests.factories import make_plan
from tests.table_habits import xlsx

pytestmark = pytest.mark.slow


@pytest.fixture
def county(people):
    county = County(people)
    Term.objects.update(started_on=date(county.year - 2, 1, 10))
    return county


def asked(county):
    return [(question.year, question.text) for question in questions_about(county.account)]


def test_the_example_in_the_manual(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2), LevelFigures("town", 40, 8, 8, 0, 20), names=(0, 3))
    county.gets(people.neighbour, LevelFigures("district", 6, 1), LevelFigures("town", 30, 5, 5, 0, 15), names=(4,))
    assert [(row[0], row[5]) for row in offices_table(county.account).rows] == [
        ("青禾镇", 10),
        ("白石镇", 6),
        ("本级", 3),
        ("减：重复计入的代表", -1),
        ("合计", 18),
    ]
    of_county, of_towns = tables_of_levels(county.account)
    assert [row[2] for row in of_county.rows] == [2, 1, 3, -1, 5]
    assert (of_county.rows[-1][1:5], of_towns.rows[-1][1:5]) == ([12, 5, 5, 41.7], [70, 13, 35, 50])
    page, summary, report = papers(county)
    assert all("减：重复计入的代表" in words for words in (page, summary, report))
    assert ("只计一人的代表：代表0" in page, "代表0" in summary + report, asked(county)) == (True, False, [])


def test_the_deduction_takes_off_a_person_and_no_votes(county, people):
    county.gets(people.town, LevelFigures("district", 6, 4, 4, 0, 4), names=(0, 5, 6, 7), rated=votes(10))
    upward = county.account.leaving().contents
    assert (upward.levels, conflicts_in(upward)) == ((LevelFigures("district", 12, 6, 6, 0, 6),), [])
    assert [(total.deputies, total.votes[0][1]) for total in upward.unnamed] == [(7, 3 * 20 + 4 * 10)]
    assert "测评的代表7人次" in papers(county)[2]


def test_a_term_that_lacks_names_reads_at_least_has_no_share_and_goes_up_blank(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2, 2, 0, 6), names=(3, 4), rated=votes(20))
    total = offices_table(county.account).rows[-1]
    assert (total[4:8], county.account.leaving().contents.levels[0].reported_in_term) == ([12, 5, "至少5", None], None)
    page, *on_paper = papers(county)
    question = "其中4人没有已确认的姓名"
    assert question in page
    assert not any(question in words for words in (*on_paper, county.file()))
    assert f"{reverse('return_typed')}?year={county.year}&amp;office={people.town.code}" in page
    calls(county, district_reported_in_term=2)
    assert (offices_table(county.account).rows[-1][4:8], asked(county)) == ([12, 5, 5, 41.7], [])


@pytest.mark.parametrize("stated", [None, 6])
def test_an_earlier_year_raises_no_figure(county, people, stated):
    county.gets(people.town, LevelFigures("town", 40, 2, 2, 0, 7), year=county.year - 1)
    county.gets(people.town, LevelFigures("town", 40, 1, 1, 0, stated))
    assert figures_by_level(county.account)["town"].in_term == stated
    assert [text for _year, text in asked(county) if "年的统计表已有7人" in text] or stated is None


def test_an_earlier_return_without_names_is_asked_about(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2), year=county.year - 1)
    county.gets(people.town, LevelFigures("district", 6, 1), names=(3,))
    assert total_of(county.account).marked("in_term") == "至少4"
    assert [(year, "填报述职2人，已确认姓名的0人" in text) for year, text in asked(county)] == [(county.year - 1, True)]


@pytest.mark.parametrize("years_ago", [0, 1])
def test_reports_that_the_county_typed_as_a_number_have_no_names(county, people, years_ago):
    county.gets(people.town, LevelFigures("district", 6, 1), names=(3,))
    state_figures(
        congress=people.district, year=county.year - years_ago, figures={"district_reported": 5}, by=people.superior
    )
    assert total_of(county.account).marked("in_term") == "至少4"


def test_a_name_that_the_totals_have_at_another_level_is_asked_about(county, people):
    listed = (NamedResult(people.town.name, "代表3", "town", votes=votes(20)),)
    county.gets(people.town, LevelFigures("district", 6, 0), LevelFigures("town", 40, 4), names=(3,), named=listed)
    assert [text.partition("：")[2] for _year, text in asked(county)] == ["填报述职0人，已确认姓名的1人。"]
    calls(county, district_reported=1, town_reported=3)
    assert (figures_by_level(county.account)["district"].reported, asked(county)) == (4, [])


def test_a_towns_number_of_deputies_stays_in_its_row_and_is_held_against_the_roster(county, people):
    Deputy.objects.filter(pk__in=[seat.deputy_id for seat in county.seats[:5]]).update(township="青禾镇")
    county.gets(people.town, LevelFigures("district", 6, 1), names=(3,))
    town, *_others, total = offices_table(county.account).rows
    assert (town[4], total[4], "填报代表6名，名册中该地有5名" in asked(county)[0][1]) == (6, 12, True)


def test_a_deputy_who_reported_and_left_counts_in_the_year_and_not_in_the_term(county, people):
    county.gets(people.town, LevelFigures("district", 6, 1), names=(3,))
    Mandate.objects.filter(pk=county.seats[3].pk).update(ended_on=timezone.localdate(), end_reason="resigned")
    assert offices_table(county.account).rows[-1][4:7] == [11, 4, 3]
    assert "在任代表11人，本届已述职3人" in printed(county.browser, reverse("term_table"))


def test_the_report_on_the_towns_alone_gives_their_share(county, people):
    coverage = {"every_years": 0, "once_a_term": False, "share_a_year": "1/3", "at_least": True}
    plan = make_plan(people.district, year=county.year, coverage=coverage, reporting_level=["district"])
    Plan.objects.filter(pk=plan.pk).update(state=PlanState.SENT_DOWN)
    county.gets(people.town, LevelFigures("district", 6, 2), names=(0, 3))
    county.gets(people.neighbour, LevelFigures("district", 6, 1), names=(4,))
    report = words_in(county.browser.get(reverse("county_report"), {"about": "lower"}))
    assert ("占代表总数的25%" in report, "低于这一比例的有：白石镇（16.7%）" in report) == (True, True)


def test_a_confirmed_deputy_leaves_under_the_rosters_name_and_without_the_result(county, people):
    misheard = NamedResult(people.town.name, "代标3", "district", votes=votes(5))
    county.gets(people.town, LevelFigures("district", 6, 1), names=(3,), named=(misheard,))
    row = county.account.leaving().contents.named[-1]
    assert (row.name, row.votes, "代标" in county.file()) == ("代表3", (), False)


def test_two_spellings_of_one_deputy_are_one_person_for_the_sum_and_for_what_is_withheld(county, people):
    rows = tuple(
        NamedResult(people.town.name, name, "district", votes=votes(5)) for name in ("代标3", "代表3", "代表4")
    )
    county.gets(people.town, LevelFigures("district", 6, 3), names=(3, 3, 4), named=rows)
    withheld = [total.deputies for total in county.account.leaving().contents.unnamed if total.is_withheld]
    assert (total_of(county.account).reported, withheld) == (5, [2])


def test_the_return_gives_the_known_part_of_the_voters_and_problems(county, people):
    county.gets(people.town, LevelFigures("district", 6, 1), problems_raised=None, problems_solved=None)
    county.gets(people.neighbour, LevelFigures("district", 3, 1))
    assert "已填报单位的合计：提出问题数2，已解决问题数1。" in county.file()


def test_a_levels_number_is_marked_while_an_office_states_no_levels(county, people):
    county.gets(people.town, LevelFigures("district", 6, 2))
    county.gets(people.neighbour, LevelFigures("", 3, 1))
    assert figures_by_level(county.account)["district"].marked("reported") == "5*"  # three at its own meeting
    assert "白石镇未填报：代表层级" in papers(county)[2]


@pytest.mark.parametrize(
    ("totals", "levels"),
    [
        ([["镇代表总数", "区代表总数"], [50, 2]], {"town": (50, 3), "district": (2, 2)}),
        ([["镇代表总数", "评议会场次"], [50, 1]], {"town": (50, 3), "district": (None, 2)}),
        ([["镇代表总数", "镇代表述职人数"], [50, 9]], {"town": (50, 9), "district": (None, 2)}),
        ([["代表总数", "评议会场次"], [52, 1]], {"": (52, 0), "town": (None, 3), "district": (None, 2)}),
    ],
)
def test_the_preview_fills_a_blank_number_in_from_the_list(county, totals, levels):
    listed = [
        [f"某{name}", level, 18, 2, 0] for name, level in zip("甲乙丙丁戊", ["区级"] * 2 + ["乡镇级"] * 3, strict=True)
    ]
    title, heading = [f"青禾镇{county.year}年代表述职情况统计表"], ["姓名", "代表层级", "满意", "基本满意", "不满意"]
    upload = SimpleUploadedFile("青禾.xlsx", xlsx([title, heading, *listed, [], *totals]))
    preview = county.browser.post(reverse("returns_in"), {"returns": [upload]}, follow=True)
    assert "已按名单补填为2人" in preview.text
    save(county.browser, preview)
    (row,) = (row for row in county.account.lower if row.received)
    assert {each.level: (each.deputies, each.reported) for each in row.levels} == levels
    assert total_of(county.account).marked("reported") == 3 + sum(reported for _deputies, reported in levels.values())
