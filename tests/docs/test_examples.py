"""The examples in numbers of docs/reference/rules/ come out of the product as the pages give them."""

import json
from datetime import date, datetime, time
from io import StringIO

import pytest
from django.core.management import call_command
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.recording import recording
from evaluation.base.roster.models import Congress, Term
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.actions import feed_back
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import last_day_to_object
from evaluation.cycle.result.states import ResultState
from evaluation.cycle.result.telling.actions import hand_over_letter
from evaluation.outcomes.figures.county.tables import offices_table, tables_of_levels
from evaluation.outcomes.figures.returns.contents import LevelFigures
from tests.docs.tables import ROOT
from tests.evaluation.outcomes.appraisal.test_fixing import begin, row_of
from tests.evaluation.outcomes.figures.county.office import County
from tests.evaluation.outcomes.points.importing.files import BOTH, LEDGER, ME, RECORDS, grid, ledger
from tests.evaluation.outcomes.points.office import adopt, enter, points
from tests.factories import make_assessment, make_plan, make_result
from tests.people import sign_in

pytestmark = pytest.mark.slow
VOTES = ("满意", 14), ("基本满意", 10), ("不满意", 1)
TOLD_ON = date(2025, 6, 3)


def assert_in_both_languages(page, words):
    for name in (f"{page}.md", f"{page}.zh-CN.md"):
        assert words in (ROOT / "docs/reference/rules" / name).read_text(encoding="utf-8"), name


def noon(day):
    return timezone.make_aware(datetime.combine(day, time(12)))


@pytest.mark.parametrize(
    ("rule", "grade"), [("majority", "基本满意"), ("pass_mark", "基本满意"), ("most_votes", "满意")]
)
def test_thirty_ballots_become_a_grade(tmp_path, rule, grade):
    totals = tmp_path / "totals.csv"
    totals.write_text("姓名,满意,基本满意,不满意,弃权,无效,收回\n柳承安,14,10,1,4,1,30\n", encoding="utf-8")
    call_command("count_votes", totals, "--json", "--rule", rule, stdout=(printed := StringIO()))
    assert [row["grade"] for row in json.loads(printed.getvalue())] == [grade]


@pytest.mark.parametrize(("entered", "last_day"), [(3, 9), (5, 10)])
def test_the_days_to_object_run_from_the_entry_and_end_on_a_working_day(people, time_machine, entered, last_day):
    time_machine.move_to(noon(TOLD_ON))
    plan = make_plan(people.town, year=2025, objection_days=5)
    result = make_result(make_assessment(plan, people.deputy_mandate), *VOTES, people=30)
    time_machine.move_to(noon(date(2025, 6, entered)))
    result = feed_back(result=result, text="", by=recording(people.insider, on=TOLD_ON))
    assert last_day_to_object(result) == date(2025, 6, last_day)


def test_the_days_to_object_run_from_the_letter_that_must_follow(people, time_machine):
    time_machine.move_to(noon(TOLD_ON))
    plan = make_plan(people.town, year=2025, objection_days=5, announce="on_the_spot", stages=[Stage.FEEDBACK])
    assessment = make_assessment(plan, people.deputy_mandate)
    result = make_result(assessment, *VOTES, people=30, state=ResultState.ANNOUNCED, notified_at=timezone.now())
    time_machine.move_to(noon(date(2025, 6, 6)))
    hand_over_letter(result=result, by=people.insider)
    assert last_day_to_object(Result.objects.get()) == date(2025, 6, 11)


def test_one_deputys_work_and_votes_become_points_and_a_band(people, time_machine):
    time_machine.move_to(noon(date(2025, 12, 20)))
    adopt(people, "shigu")
    for kind, times in (("session", 1), ("inspection", 2), ("station_duty", 3)):
        for month in range(1, times + 1):
            enter(people, kind, day=date(2025, month + 2, 6))
    assessment = make_assessment(make_plan(people.town, year=2025), people.deputy_mandate)
    make_result(assessment, *VOTES, people=30, notified_at=timezone.now())
    assert points(people) == 68

    appraisal = begin(people, "halves")
    row = row_of(people, appraisal)
    assert (row.total, row.band) == (74, "合格")
    page = sign_in(people.insider).get(reverse("deputy_appraisal", args=[appraisal.code, people.deputy_mandate.pk]))
    mark = "(14 × 100 + 10 × 60 + 1 × 0) ÷ 25 = 80"
    assert mark in page.text
    assert_in_both_languages("appraisal", mark)
    assert_in_both_languages("appraisal", "80 × 50% + 68 × 50% = 74")


@pytest.mark.parametrize(("answer", "total"), [(LEDGER, 12), (RECORDS, 8), (BOTH, 20)])
def test_the_chosen_source_counts_within_the_ledgers_period(people, answer, total):
    adopt(people, "shigu")
    clerk = sign_in(people.insider)
    grid(clerk).add()
    ledger(clerk, (ME, "上半年", 3, "", "")).answer(answer).add()
    assert points(people) == total
    enter(people, "inspection", day=date(2025, 7, 8))
    assert points(people) == total + 4


def test_three_towns_are_summed(people):
    county = County(people)
    Term.objects.update(started_on=date(county.year - 2, 1, 10))
    third = Congress.objects.create(code="songxi", name="松溪镇人大", level="town", parent=people.district)
    county.gets(people.town, LevelFigures("district", 4, 2), LevelFigures("town", 40, 8), names=(0, 3))
    county.gets(people.neighbour, LevelFigures("district", 4, 1), LevelFigures("town", 30, 5), names=(4,))
    county.gets(third, LevelFigures("district", 4, 1), LevelFigures("town", 30, 4), names=(5,))

    reported = {row[0]: row[5] for row in offices_table(county.account).rows}
    assert reported == {"青禾镇": 10, "白石镇": 6, "松溪镇": 5, "本级": 3, "减：重复计入的代表": -1, "合计": 23}
    of_county, of_towns = tables_of_levels(county.account)
    assert (of_county.rows[-1][1:5], of_towns.rows[-1][2]) == ([12, 6, 6, 50], 17)
    assert_in_both_languages("returns", "| 6 | 17 | 23 |")
    assert_in_both_languages("returns", "6 ÷ 12 = 50%")
