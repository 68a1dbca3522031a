"""Who was absent is not counted as heard, and a change of term loses no order and ends no seat early."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.facts.upward import Coverage
from documents.papers import render
from documents.speaking import in_chinese
from evaluation.base.roster.models import Mandate, PriorReport
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan, mobilisation_notice
from evaluation.cycle.rectification.actions import add_item, carry_over_items
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import has_left_office
from evaluation.outcomes.appraisal.presenters.term_years import years_of
from evaluation.outcomes.figures.term.account import TermAccount
from evaluation.outcomes.figures.term.columns import REPORTS
from evaluation.outcomes.figures.term.papers import term_sheet
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.base.roster.importing.test_table_imports import confirm, upload
from tests.evaluation.outcomes.figures.term.test_earlier_reports import send
from tests.evaluation.outcomes.figures.term.test_fit_to_sign import excel, printed
from tests.evaluation.outcomes.figures.term.test_offices_own_history import AGAIN, VOTES, re_elect
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from workflows.overview.results_table import results_table

HEAD = "2024年述职\n姓名,性别,选区,日期,应到,参评人数,满意,不满意,满意率,选民意见,小组意见,备注\n"
MARK = "须于次年再次述职"


@pytest.mark.parametrize(
    ("row", "asked"),
    [
        ("柳承安,男,东河村,2024.10.20,45,40,,,,,,缺席", "缺席"),
        ("柳承安,男,东河村,2024年10月,45,33,—,—,,,,请假未述职", "请假未述职"),
        ("柳承安,男,东河村,2024.10.20,45,40,0,0,0%,,,住院", "0%；住院"),
        ("柳承安,男,东河村,2024.10.20,45,40,因公出差,,,,,", "因公出差"),
        ("柳承安,男,东河村,2024.10.20,45,40,,,未测评,,,", "未测评"),
        ("柳承安,男,东河村,2024.10.20,45,40,,,,本人未到会,,", "本人未到会"),
        ("柳承安,男,东河村,2024.10.20,45,40,,,,,改到明年,", "改到明年"),
        ("柳承安（请假）,男,东河村,2024.10.20,45,40,,,,,,", "请假"),
        ("柳承安,男,东河村,10月20日请假,45,40,,,,,,", "10月20日请假"),
        ("未述职人员\n柳承安,男,东河村,2024.10.20,45,40,,,,,,", "未述职人员"),
        ("第一小组\n柳承安,男,东河村,10月,45,40,,,,,,", None),
        ("柳承安,男,东河村,2024.10.20,45,40,,,,,,,外出务工", "外出务工"),
        ("柳承安,男,东河村,2024年10月20日上午,45,40,/,/,,,,无", None),
        ("柳承安,男,东河村,2024.10.20,45,40,38,2,95%,路灯不亮,,书面述职", None),
    ],
)
def test_a_row_without_a_result_and_with_unread_text_is_asked_about(row, asked):
    reading = read_records((HEAD + row).encode(), REPORTS)
    questions = [error.facts.get("question") for error in reading.errors]
    assert (questions, len(reading.records)) == (([f"value:reported:{asked}"], 0) if asked else ([], 1))


def test_a_problem_is_no_result():
    reading = read_records("姓名,年度,存在问题,备注\n柳承安,2024,联系选民少,缺席".encode(), REPORTS)
    assert [error.facts["value"] for error in reading.errors] == ["缺席"]


def test_a_vote_is_corrected_and_any_wrong_row_skipped_in_the_preview(people, signed_in):
    office = signed_in(people.insider)
    table = "年度,姓名,满意,不满意,结果\n2025,唐小溪,2O,3,\n2025,苏映荷,20,3,未述职"
    preview = upload(office, reverse("import_reports"), "table", table)
    page = office.get(preview)
    assert ['value="cell:2:name="' in page.text, 'value="cell:3:name="' in page.text] == [True, True]
    slip = page.context["page"].errors[0]
    assert slip.value == "2O"
    office.post(preview, {"answer": "cell:3:name="})
    office.post(preview, {slip.key: "20"})
    corrected = office.get(preview).context["page"].corrected
    assert [(cell.row, cell.column) for cell in corrected] == [(2, "满意"), (3, "姓名")]
    confirm(office, preview)
    assert PriorReport.objects.get().votes == [["满意", 20], ["不满意", 3]]


@pytest.mark.parametrize(("typed", "votes"), [("30", [(("满意", 30),)]), ("", [])])
def test_a_word_in_place_of_the_votes_can_be_replaced_but_not_rubbed_out(typed, votes):
    table = "姓名,日期,满意\n柳承安,2024.10.20,缺席".encode()
    (error,) = read_records(table, REPORTS).errors
    reading = read_records(table, REPORTS, {f"cell:2:{error.facts['field']}": typed})
    assert [record.values["votes"] for record in reading.records] == votes


def poor_result(people, **values):
    plan = make_plan(people.town, year=2025, **AGAIN)
    make_result(make_assessment(plan, people.deputy_mandate), ("称职", 8), ("不称职", 20), **values)
    return plan


def test_the_report_keeps_the_order_to_report_again_when_the_term_changes(people):
    plan = poor_result(people, notified_at=timezone.now())
    before = presidium_report(plan).next_steps
    re_elect(people)
    assert presidium_report(plan).next_steps == before == ("按照实施方案，安排唐小溪代表于次年再次述职",)
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(ended_on=date(2025, 12, 1), end_reason="辞职")
    assert presidium_report(plan).next_steps == ()


@pytest.mark.parametrize("is_told", [True, False])
def test_the_terms_table_marks_who_was_told_to_report_again(people, signed_in, is_told):
    poor_result(people, notified_at=timezone.now() if is_told else None)
    office, address = signed_in(people.insider), reverse("term_table")
    for text in (office.get(address).text, printed(office, address), excel(office, address)):
        assert (MARK in text, "已计票" in text) == (is_told, False)


def test_the_mark_gives_no_imported_result_away(people, signed_in):
    office, address = signed_in(people.insider), reverse("term_table")
    send(office, f"{VOTES}2025,唐小溪,,,,,,不称职")
    make_plan(people.town, **AGAIN)
    assert MARK in office.get(address).text
    people.insider.user.memberships.create(congress=people.town, role="deputy", deputy=people.deputy_mandate.deputy)
    assert MARK not in office.get(address).text


@pytest.mark.parametrize(("days_ahead", "has_ended"), [(12, False), (1, False), (0, True)])
def test_a_term_that_is_entered_ahead_ends_nothing_yet(people, signed_in, days_ahead, has_ended):
    first_day = timezone.localdate() + timedelta(days=days_ahead)
    change_term(congress=people.town, number=16, started_on=first_day, by=people.insider)
    office = signed_in(people.insider)
    roster = office.get(reverse("deputies"), {"term": people.term.number}).text
    person = office.get(reverse("deputy", args=[people.deputy_mandate.deputy_id])).text
    assert ["本届已结束" in roster, "已终止" in roster, "已终止" in person] == [has_ended] * 3
    assert (office.get(reverse("term_table")).context["term"].number == 16) == has_ended


def test_totals_of_other_years_say_how_to_import_them(people, signed_in):
    office = signed_in(people.insider)
    preview = upload(office, reverse("import_balances"), "table", "姓名,2024年,2025年,合计\n唐小溪,60,70,130")
    assert "只有2024、2025年的" in office.get(preview).text


def test_a_report_after_the_election_speaks_of_the_term_that_ended(people):
    plan = poor_result(people, notified_at=timezone.now())
    Plan.objects.update(term=people.term)
    make_assessment(plan, people.other_mandate)
    seat = re_elect(people)
    Mandate.objects.filter(pk=seat.pk).update(deputy=people.other_mandate.deputy)
    report = presidium_report(Plan.objects.get())
    text = "".join(lines_of(render(report)))
    assert report.next_steps == ()
    unheard = "列入本年度述职名单、至任期届满时未参加述职评议的有：阿依古丽·买买提。"
    assert (unheard in text, "资格终止" in text) == (True, False)
    coverage = Coverage(deputies="镇人大代表", seated=12, heard=1, has_years_left=False, former_term="十五")
    assert "述职时有第十五届镇人大代表12名。" in "".join(lines_of(render(replace(report, coverage=coverage))))
    seat.delete()  # until the new roster is there, nobody is known to have left
    assert presidium_report(plan).next_steps


def test_a_problem_that_went_on_into_the_next_term_is_open_in_its_own_until_it_is_done(people, signed_in):
    about, by = poor_result(people, notified_at=timezone.now()).assessments.get(), people.insider
    add_item(assessment=about, problem="走访少", by=by)
    seat = re_elect(people)
    (carried,) = carry_over_items(assessments=[make_assessment(make_plan(people.town, year=2026), seat)], by=by)

    def shown():
        years = years_of([Mandate.objects.get(pk=about.mandate_id)], by)[about.mandate_id]
        return [problem[:2] for year in years.values() for problem in year.problems]

    assert shown() == [(2025, "走访少")]
    assert "列入整改1个问题" in signed_in(by).get(reverse("duty_file", args=[about.mandate_id])).text
    Item.objects.filter(pk=carried.pk).update(state="closed")
    assert shown() == []


def test_a_deputy_whose_term_ran_out_is_not_said_to_have_lost_the_mandate(people, signed_in):
    plan = poor_result(people, notified_at=timezone.now())
    Plan.objects.update(term=people.term)
    about = make_assessment(plan, people.other_mandate)
    published = [paper(plan).reporting for paper in (implementation_plan, mobilisation_notice)]
    re_elect(people)
    assert [paper(plan).reporting for paper in (implementation_plan, mobilisation_notice)] == published
    office = signed_in(people.insider)
    pages = [office.get(url, follow=True).text for url in (reverse("assessment", args=[about.code]), reverse("year"))]
    for text in (*pages, str(results_table(plan, people.insider))):
        assert ("届满未述职" in text, "代表资格终止" in text, "届满。" in text) == (True, False, False)
    plan.assessments.update(participation_reason="调离")
    assert "代表资格终止" in str(results_table(plan, people.insider))


def test_a_row_that_says_among_other_words_that_nobody_reported_is_asked_about():
    reading = read_records("姓名,年度,存在问题,整改情况\n柳承安,2024,,因产假未述职".encode(), REPORTS)
    assert [error.facts.get("question") for error in reading.errors] == ["value:reported:因产假未述职"]


def test_who_keeps_one_of_two_seats_has_not_left(people):
    own = people.deputy_mandate
    other = Mandate.objects.create(deputy=own.deputy, term=own.term, level="district")
    about = make_assessment(make_plan(people.town), other)
    Mandate.objects.filter(pk=other.pk).update(ended_on=date(2026, 1, 5))
    assert not has_left_office(about)
    Mandate.objects.filter(pk=own.pk).update(ended_on=date(2026, 1, 5))
    assert has_left_office(about)


@pytest.mark.parametrize(("level", "said"), [("", "本届未述职；市人大代表"), ("city", "本届未述职")])
def test_the_table_of_all_levels_marks_the_deputies_of_another(people, level, said):
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(level="city")
    with in_chinese():
        account = TermAccount(people.term, people.insider, level=level)
        standings = {row.name: row.standing for row in term_sheet(account, account.rows).rows}
    assert standings[people.deputy_mandate.deputy.name] == said
