"""A list of earlier reports changes only what it says, and may have several reports of one deputy and year."""

from datetime import date

import pytest
from django.urls import reverse

from evaluation.base.roster.actions.table_imports import undo_table_import
from evaluation.base.roster.errors import ImportBuiltOn
from evaluation.base.roster.models import Deputy, Mandate, PriorReport, TableImport
from evaluation.base.roster.wording import reason_of
from evaluation.cycle.result.tally.actions import record_held_meeting
from evaluation.outcomes.figures.importers import ReportsImporter
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.base.roster.importing.test_table_imports import confirm, undo, upload
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.evaluation.outcomes.figures.term.office import HEAD, LIST, printed, send
from tests.factories import make_assessment, make_plan
from tests.replacing import replace_all

VOTES = [["满意", 12], ["基本满意", 10], ["不满意", 8]]
STORED = {
    "day": date(2025, 10, 15),
    "voters": 30,
    "votes": VOTES,
    "grade": "基本满意",
    "problem": "联系选民不够经常",
    "is_rectified": False,
}
TWICE = HEAD + "2025,唐小溪,2025-05-10,30,3,2,25,不满意,走访少,未完成\n2025,唐小溪,2025-11-20,30,25,5,0,满意,,"
CONTRADICTED = HEAD + "2025,唐小溪,,30,3,2,25,满意,,"
SCALE = ["满意", "基本满意", "不满意"]


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def stored(people):
    return list(people.deputy_mandate.prior_reports.values(*STORED))


def days_and_grades(people):
    return [(str(report["day"]), report["grade"]) for report in stored(people)]


def preview_of(clerk, table):
    return upload(clerk, reverse("import_reports"), "table", table)


def answer(clerk, preview, place):
    questions = clerk.get(preview).context["page"].value_questions
    clerk.post(preview, {question.key: question.choices[place][0] for question in questions})


def replace_with(clerk, table):
    preview = preview_of(clerk, table)
    replace_all(clerk, preview)


@pytest.mark.parametrize(
    ("table", "changed"),
    [
        ("姓名,2024年,2025年\n唐小溪,,√", {}),
        ("姓名,2024年,2025年\n唐小溪,,满意", {"grade": "满意"}),
        (HEAD + "2025,唐小溪,,,,,,,,", {}),
        ("姓名,年度,不满意\n唐小溪,2025,0", {"votes": [*VOTES[:2], ["不满意", 0]]}),
        ("姓名,年度,称职,不称职\n唐小溪,2025,28,2", {"votes": [["称职", 28], ["不称职", 2]]}),
        ("姓名,年度,整改情况\n唐小溪,2025,整改中", {}),
        ("姓名,年度,整改情况\n唐小溪,2025,已完成", {"is_rectified": True}),
    ],
)
def test_an_added_list_changes_only_what_it_says(people, clerk, table, changed):
    send(clerk, LIST)
    send(clerk, table)
    assert stored(people) == [STORED | changed]


def test_a_replacement_removes_the_value_of_an_empty_cell_but_not_of_a_missing_column(people, clerk):
    send(clerk, LIST)
    replace_with(clerk, "年度,姓名,参评人数,不满意,评议结果\n2025,唐小溪,,,基本满意\n2025,苏映荷,,,满意")
    assert stored(people) == [STORED | {"voters": None, "votes": VOTES[:2]}]


def test_a_replacement_corrects_a_day_and_keeps_what_it_has_no_column_for(people, clerk):
    send(clerk, LIST)
    replace_with(clerk, "年度,姓名,述职日期\n2025,唐小溪,2025-10-16\n2025,苏映荷,")
    assert stored(people) == [STORED | {"day": date(2025, 10, 16)}]
    undo(clerk)
    assert stored(people) == [STORED]


def test_undoing_a_replacement_does_not_bring_back_a_report_that_was_imported_again(people, clerk):
    send(clerk, LIST)
    replace_with(clerk, HEAD + "2025,苏映荷,,,,,,满意,,")
    replacement = TableImport.objects.latest("pk")
    send(clerk, LIST)
    with pytest.raises(ImportBuiltOn):
        undo_table_import(done=replacement, by=people.insider)
    assert stored(people) == [STORED]


def test_new_votes_must_agree_with_the_stored_number_of_voters(people, clerk):
    send(clerk, LIST)
    errors = ReportsImporter(people.insider).read("姓名,年度,满意\n唐小溪,2025,13".encode()).errors
    assert [(error.code, error.facts["votes"]) for error in errors] == [("votes_exceed", 31)]


def test_two_days_are_two_reports(people, clerk):
    people.deputy_mandate.prior_reports.create(year=2025)
    send(clerk, TWICE)
    assert days_and_grades(people) == [("2025-05-10", "不满意"), ("2025-11-20", "满意")]
    table = printed(clerk, reverse("term_table"))
    assert ["不满意*" in table, "已述职2次" in table, "走访少" in table] == [True] * 3
    undo(clerk)
    assert days_and_grades(people) == [("None", "")]


def test_a_row_without_a_day_overwrites_neither_of_two_reports(people, clerk):
    send(clerk, TWICE)
    before = stored(people)
    send(clerk, "姓名,年度,评议结果\n唐小溪,2025,满意")
    assert stored(people) == before
    (error,) = ReportsImporter(people.insider).read("姓名,年度,评议结果\n唐小溪,2025,基本满意".encode()).errors
    assert reason_of(error).startswith("唐小溪在2025年有多次述职")


def test_a_report_on_another_day_than_the_meeting_held_here_is_imported(people, clerk):
    about = make_assessment(make_plan(people.town, year=2025), people.deputy_mandate)
    record_held_meeting(plan=about.plan, sheet=signed_sheet([about], held_on=date(2025, 11, 20)), by=people.insider)
    send(clerk, TWICE)
    assert days_and_grades(people) == [("2025-05-10", "不满意")]


@pytest.mark.parametrize(("choice", "grade"), [(0, "满意"), (1, "不满意")])
def test_a_grade_that_the_offices_rule_does_not_give_is_asked_about_once(people, clerk, choice, grade):
    make_plan(people.town, scale=SCALE)
    preview = preview_of(clerk, CONTRADICTED)
    assert not clerk.get(preview).context["page"].reading.is_settled
    answer(clerk, preview, choice)
    confirm(clerk, preview)
    assert PriorReport.objects.get().grade == grade
    assert ReportsImporter(people.insider).read("姓名,2024年,2025年\n唐小溪,,√".encode()).is_settled


@pytest.mark.parametrize(("table", "codes"), [(CONTRADICTED, ["grade_above_votes"]), (TWICE, [])])
def test_without_a_rule_a_grade_above_most_votes_is_only_warned_of(people, table, codes):
    reading = ReportsImporter(people.insider).read(table.encode())
    assert ([warning.code for warning in reading.warnings], reading.is_settled) == (codes, True)


@pytest.mark.parametrize(("choice", "end"), [(0, date(2022, 12, 31)), (-1, date(2026, 1, 14))])
def test_somebody_who_left_is_taken_into_the_term_of_their_report(people, clerk, choice, end):
    people.term.started_on = date(2021, 12, 21)
    people.term.save()
    change_term(congress=people.town, number=16, started_on=date(2026, 1, 15), by=people.insider)
    preview = preview_of(clerk, "姓名,年度,评议结果\n莫远山,2022,满意")
    answer(clerk, preview, choice)
    confirm(clerk, preview)
    seat = Mandate.objects.get(deputy__name="莫远山")
    assert (seat.term, seat.ended_on, seat.prior_reports.get().year) == (people.term, end, 2022)
    assert ["莫远山" in printed(clerk, reverse("term_table"), term=number) for number in (15, 16)] == [True, False]
    undo(clerk)
    assert not Deputy.objects.filter(name="莫远山").exists()
