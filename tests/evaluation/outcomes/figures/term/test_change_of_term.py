"""The duty file, the report and the handover list stay true across a change of term."""

from dataclasses import replace
from datetime import date, timedelta

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.facts.upward import Coverage
from documents.papers import render
from evaluation.base.core.models import Todo
from evaluation.base.core.todos import refresh
from evaluation.base.roster.actions.mandates import end_mandate
from evaluation.base.roster.models import Constituency, Deputy, Mandate, PriorReport, Term
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.papers.scheme import implementation_plan, mobilisation_notice
from evaluation.cycle.plan.selection.reporting_again import reporting_again
from evaluation.cycle.rectification.actions.lists import add_item, carry_over_items
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.queries import has_left_office
from evaluation.cycle.rectification.todos import LIST
from evaluation.cycle.result.states import ResultState
from evaluation.outcomes.appraisal.models import YearOutcome
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.appraisal.presenters.term_change import TermChange
from evaluation.outcomes.appraisal.presenters.term_years import years_of
from evaluation.outcomes.figures.county.own_year import own_year
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.base.roster.importing.test_table_imports import upload
from tests.evaluation.outcomes.figures.term.office import AGAIN, excel, new_term, poor_result, printed
from tests.factories import make_assessment, make_plan, make_result
from tests.golden.reading_back import lines_of
from tests.people import make_deputy
from workflows.overview.results_table import results_table


def re_elect(people):
    change_term(congress=people.town, number=16, started_on=date(2026, 1, 15), by=people.insider)
    term = Term.objects.get(congress=people.town, number=16)
    return Mandate.objects.create(deputy=people.deputy_mandate.deputy, term=term, level=Level.TOWN)


def test_the_report_keeps_the_order_to_report_again_when_the_term_changes(people):
    plan = poor_result(people, notified_at=timezone.now())
    before = presidium_report(plan).next_steps
    re_elect(people)
    assert presidium_report(plan).next_steps == before == ("按照实施方案，安排唐小溪代表于次年再次述职",)
    Mandate.objects.filter(pk=people.deputy_mandate.pk).update(ended_on=date(2025, 12, 1), end_reason="辞职")
    assert presidium_report(plan).next_steps == ()


@pytest.mark.parametrize(("days_ahead", "has_ended"), [(12, False), (1, False), (0, True)])
def test_a_term_that_is_entered_ahead_ends_nothing_yet(people, signed_in, days_ahead, has_ended):
    first_day = timezone.localdate() + timedelta(days=days_ahead)
    change_term(congress=people.town, number=16, started_on=first_day, by=people.insider)
    office = signed_in(people.insider)
    roster = office.get(reverse("deputies"), {"term": people.term.number}).text
    person = office.get(reverse("deputy", args=[people.deputy_mandate.deputy_id])).text
    assert ["本届已结束" in roster, "已终止" in roster, "已终止" in person] == [has_ended] * 3
    assert (office.get(reverse("term_table")).context["term"].number == 16) == has_ended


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
    coverage = Coverage(deputies="第十五届镇人大代表", seated=12, heard=1, has_years_left=False, is_term_over=True)
    assert "述职时有第十五届镇人大代表12名。" in "".join(lines_of(render(replace(report, coverage=coverage))))
    seat.delete()  # until the new roster is there, nobody is known to have left
    assert presidium_report(plan).next_steps


def test_a_problem_that_went_on_into_the_next_term_is_open_in_its_own_until_it_is_done(people, signed_in):
    about, by = poor_result(people, notified_at=timezone.now()).assessments.get(), people.insider
    add_item(assessment=about, problem="走访少", by=by)
    seat = re_elect(people)
    (carried,) = carry_over_items(assessments=[make_assessment(make_plan(people.town, year=2026), seat)], by=by)

    def shown():
        years = years_of([Mandate.objects.get(pk=about.mandate_id)], by).told[about.mandate_id]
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


def test_who_keeps_one_of_two_seats_has_not_left(people):
    own = people.deputy_mandate
    other = Mandate.objects.create(deputy=own.deputy, term=own.term, level="district")
    about = make_assessment(make_plan(people.town), other)
    Mandate.objects.filter(pk=other.pk).update(ended_on=date(2026, 1, 5))
    assert not has_left_office(about)
    Mandate.objects.filter(pk=own.pk).update(ended_on=date(2026, 1, 5))
    assert has_left_office(about)


def test_the_duty_file_names_the_grade_first_and_has_no_empty_column(office, people):
    text = printed(office, reverse("duty_file_paper", args=[people.deputy_mandate.pk]))
    assert "年度 | 述职评议 | 整改" in text
    assert "评议结果：基本满意。2025年10月15日，参评30人，满意12票、基本满意10票、不满意8票，据历年述职登记表。" in text
    assert "评议结果：称职。有效票" in text
    YearOutcome.objects.create(mandate=people.deputy_mandate, year=2024, band="优秀")
    assert duty_file(DutyFile(people.deputy_mandate, people.insider)).band_column == ("考核等次",)


def test_the_duty_file_has_the_day_of_the_meeting(office, people):
    heard = people.deputy_mandate.assessments.get()
    meeting = Meeting.objects.create(plan=heard.plan, title="述职会", starts_at="2024-11-20 09:00+08:00")
    meeting.deputies.create(assessment=heard, order=1)
    text = printed(office, reverse("duty_file_paper", args=[people.deputy_mandate.pk]))
    assert "评议结果：称职。2024年11月20日，有效票" in text


def test_open_problems_follow_a_deputy_who_is_elected_again(office, people):
    mandate = new_term(people).mandates.get()
    pages = reverse("term_table", query={"show": "open"}), reverse("duty_file", args=[mandate.pk])
    for text in (*(office.get(page).text for page in pages), printed(office, reverse("term_table"))):
        assert "调研不深（2024年）" in text
        assert "联系选民不够经常（2025年）" in text


def test_the_handover_list_has_a_title_and_lines_to_sign(office):
    title, *_rows, signatures = excel(office, reverse("term_change")).splitlines()
    assert title.endswith("移交清单")
    assert all(word in signatures for word in ("移交人", "接收人", "监交人"))


def test_a_namesake_of_an_earlier_term_gets_no_number(office, people):
    term = new_term(people)
    placed, bare = (make_deputy(people.town, term, name) for name in ("苏映荷", "温向阳"))
    place = Constituency.objects.create(congress=people.town, name="东湾选区")
    Mandate.objects.filter(pk=placed.pk).update(constituency=place)
    mark_namesakes(people.town)
    assert [Mandate.objects.get(pk=each.pk).deputy.mark for each in (placed, bare)] == ["东湾选区", "第16届"]
    for number in (15, 16):
        assert "苏映荷（" not in excel(office, reverse("term_table"), term=number)


@pytest.mark.parametrize("follows", [[], ["report_again"]])
def test_an_order_to_report_again_stands_in_a_new_term_whatever_its_rule(people, follows):
    about = make_assessment(make_plan(people.town, year=2025, **AGAIN), people.deputy_mandate)
    make_result(about, ("不称职", 28), notified_at=timezone.now())
    Plan.objects.update(term=people.term)
    term = re_elect(people).term
    plan = make_plan(people.town, after_poor=follows)
    plan.term = term
    assert reporting_again(plan) == {people.deputy_mandate.deputy_id}


def test_the_file_of_a_past_term_keeps_the_post_of_that_time(people, signed_in):
    Deputy.objects.update(employer_title="西山村会计")
    mandates = people.deputy_mandate, re_elect(people)
    Deputy.objects.update(employer_title="南桥社区主任")
    for mandate, post in zip(mandates, ("西山村会计", "南桥社区主任"), strict=True):
        assert duty_file(DutyFile(Mandate.objects.get(pk=mandate.pk), people.insider)).post == post
        assert post in signed_in(people.insider).get(reverse("duty_file", args=[mandate.pk])).text


def told_of_a_poor_result(people):
    about = poor_result(people, notified_at=timezone.now(), state=ResultState.FED_BACK).assessments.get()
    refresh(Assessment, [about.pk])
    return about


def test_a_deputy_who_is_elected_again_still_owes_the_measures_for_a_poor_result(people, signed_in):
    about, office = told_of_a_poor_result(people), signed_in(people.insider)
    asked = Todo.objects.filter(subject_id=about.pk, kind=LIST.name)
    assert asked.exists()
    change_term(congress=people.town, number=16, started_on=date(2026, 1, 15), by=people.insider)
    assert not asked.exists()
    roster = "姓名,代表小组,选区,代表层级\n唐小溪,第一代表小组,第1选区,镇人大代表"
    preview = upload(office, reverse("import_roster"), "table", roster)
    office.post(preview, {"confirm": office.get(preview).context["preview"].digest})
    assert new_term(people).mandates.get(deputy=people.deputy_mandate.deputy)
    assert asked.exists()


def test_the_handover_list_has_a_deputy_whose_problems_are_still_to_be_listed(people):
    about = told_of_a_poor_result(people)
    page = TermChange(people.insider)
    assert [row[:4] for row in page.sheet()[1]] == [["唐小溪", "整改", "列出问题，制定整改措施", "未开始"]]
    assert page.counts["items"] == 1
    add_item(assessment=about, problem="走访少", by=people.insider)
    page = TermChange(people.insider)
    assert ([row[2] for row in page.sheet()[1]], page.counts["items"]) == (["走访少"], 1)


@pytest.mark.parametrize("first_day", [date(2026, 3, 1), date(2026, 6, 20)])
def test_a_return_counts_the_term_in_which_the_years_reports_were_made(people, first_day):
    PriorReport.objects.create(mandate=people.other_mandate, year=2025)
    make_result(make_assessment(make_plan(people.town, year=2026), people.deputy_mandate), ("称职", 28))
    before = own_year(people.town, 2026).figures.levels
    change_term(congress=people.town, number=16, started_on=first_day, by=people.insider)
    make_deputy(people.town, new_term(people), "莫远山")
    assert own_year(people.town, 2026).figures.levels == before
    assert sum(row.reported_in_term for row in before) == 2


def test_a_return_counts_a_new_term_that_began_late_in_the_year_and_made_all_its_reports(people):
    change_term(congress=people.town, number=16, started_on=date(2026, 10, 15), by=people.insider)
    seats = [make_deputy(people.town, new_term(people), name, level="town") for name in ("莫远山", "路新")]
    make_result(make_assessment(make_plan(people.town, year=2026), seats[0]), ("称职", 28))
    (row,) = own_year(people.town, 2026).figures.levels
    assert (row.deputies, row.reported) == (2, 1)


def town_deputies_in_return(people):
    row = next(row for row in own_year(people.town, 2026).figures.levels if row.level == Level.TOWN)
    return row.deputies, row.reported, row.reported_in_term


def test_a_return_of_a_year_in_which_both_terms_reported_has_the_coverage_of_one(people):
    make_result(make_assessment(make_plan(people.town, year=2026), people.deputy_mandate), ("称职", 28))
    change_term(congress=people.town, number=16, started_on=date(2026, 3, 1), by=people.insider)
    seats = [make_deputy(people.town, new_term(people), name, level="town") for name in ("莫远山", "路新")]
    make_result(make_assessment(make_plan(people.town, year=2026), seats[0]), ("称职", 28))
    assert town_deputies_in_return(people) == (2, 2, 1)
    Mandate.objects.create(deputy=people.deputy_mandate.deputy, term=new_term(people), level=Level.TOWN)
    assert town_deputies_in_return(people) == (3, 2, 1)


def test_a_return_counts_a_deputy_who_reported_and_left_in_the_year_and_not_in_the_term(people):
    PriorReport.objects.create(mandate=people.leader_mandate, year=2025)
    make_result(make_assessment(make_plan(people.town, year=2026), people.deputy_mandate), ("称职", 28))
    deputies, _reported, in_term = town_deputies_in_return(people)
    end_mandate(mandate=people.deputy_mandate, ended_on=date(2026, 11, 1), reason="调离", by=people.insider)
    assert town_deputies_in_return(people) == (deputies - 1, 1, in_term - 1)
    successor = make_deputy(people.town, people.term, "路新", level="town")
    Mandate.objects.filter(pk=successor.pk).update(started_on=date(2026, 12, 1))
    assert town_deputies_in_return(people) == (deputies, 1, in_term - 1)


def test_a_report_stays_in_the_table_when_the_seat_is_later_said_to_have_ended_before_its_year(people, signed_in):
    plan = make_plan(people.town, year=2026)
    make_result(make_assessment(plan, people.deputy_mandate), ("称职", 28), grade="称职")
    end_mandate(mandate=people.deputy_mandate, ended_on=date(2025, 12, 20), reason="辞职", by=people.insider)
    (row,) = (
        line for line in printed(signed_in(people.insider), reverse("term_table")).splitlines() if "唐小溪" in line
    )
    assert "| 称职 |" in row
