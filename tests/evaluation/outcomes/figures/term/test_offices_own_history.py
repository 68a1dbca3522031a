"""What an office's own tables say of earlier years is neither guessed at nor lost."""

from datetime import date

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.actions.table_imports import remember
from evaluation.base.roster.models import Deputy, KnownAnswer, Mandate, PriorReport, Term
from evaluation.base.roster.states import Level
from evaluation.base.table_reader.records import read_records
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.choosing import Choosing
from evaluation.cycle.plan.selection.proposal import proposal
from evaluation.cycle.plan.selection.reporting_again import reporting_again
from evaluation.outcomes.appraisal.papers.duty_files import duty_file
from evaluation.outcomes.appraisal.presenters.duty_file import DutyFile
from evaluation.outcomes.figures.term.columns import REPORTS
from evaluation.outcomes.points.importers import BalancesImporter
from evaluation.outcomes.succession.actions.seats import change_term
from tests.evaluation.base.roster.importing.test_table_imports import confirm, upload
from tests.evaluation.outcomes.figures.term.test_earlier_reports import send
from tests.evaluation.outcomes.figures.term.test_fit_to_sign import excel, printed
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy

VOTES = "年度,姓名,参评人数,优秀,称职,基本称职,不称职,评议结果\n"
AGAIN = {
    "after_poor": ["report_again"],
    "grading": {},
    "poor_grades": "two_lowest",
    "poor_votes": {"op": ">", "share": "3/10", "base": "returned"},
}


@pytest.mark.parametrize(
    ("table", "reported", "asked"),
    [
        ("姓名,年度,日期,结果,备注;柳承安,2024,,,因病未述职;石晚晴,2024,,优秀,连任", ["石晚晴"], ["因病未述职"]),
        ("姓名,年度,情况;柳承安,2024,外出;石晚晴,2024,", ["石晚晴"], ["外出"]),
        ("2024年述职;姓名,日期,结果;柳承安,,;石晚晴,6月18日,", ["石晚晴"], [""]),
        ("姓名,年度,日期;柳承安,2024,请假;石晚晴,2024,", ["石晚晴"], []),
        ("序号,姓名,性别,选区,联系电话,年度;1,柳承安,男,东河村,13900000001,2024", ["柳承安"], []),
    ],
)
def test_a_row_that_shows_no_report_is_not_counted_unasked(table, reported, asked):
    reading = read_records(table.replace(";", "\n").encode(), REPORTS)
    assert [record.values["name"] for record in reading.records] == reported
    assert [error.facts["value"] for error in reading.errors] == asked


def test_the_office_says_what_a_remark_means(people, signed_in):
    office = signed_in(people.insider)
    table = "姓名,年度,结果,备注\n唐小溪,2025,,请假未述职\n苏映荷,2025,,住院未测评"
    preview = upload(office, reverse("import_reports"), "table", table)
    office.post(preview, {"column:备注": ""})
    refused, heard = office.get(preview).context["page"].value_questions
    office.post(preview, {refused.key: "未述职", heard.key: "已述职"})
    confirm(office, preview)
    assert PriorReport.objects.get().mandate == people.leader_mandate


@pytest.mark.parametrize("heading", ["2024年,2025年", "2024年度积分,2025年度积分", "2024,2025"])
def test_points_come_from_the_column_of_the_chosen_year_whatever_is_remembered(people, heading):
    earlier, chosen = heading.split(",")
    answers = {f"column:{earlier}": "points", f"column:{chosen}": "", "column:合计": "points"}
    remember(people.town.pk, "balances", answers)
    reading = BalancesImporter(people.insider, "2025").read(f"姓名,{heading},合计\n唐小溪,90,95,185".encode())
    assert (reading.errors, reading.records[0].values["points"]) == ([], 95)


def test_another_years_column_is_taken_only_for_the_file_of_which_that_was_said(people, signed_in):
    office = signed_in(people.insider)
    preview = upload(office, reverse("import_balances"), "table", "姓名,2025年结转\n唐小溪,9")
    office.post(preview, {"column:2025年结转": "points"})
    assert office.get(preview).context["page"].can_add
    assert not KnownAnswer.objects.exists()


def test_a_blank_total_is_passed_over_only_for_somebody_who_was_no_deputy_that_year(people):
    Mandate.objects.filter(pk=people.leader_mandate.pk).update(ended_on=date(2024, 6, 30))
    table = "姓名,积分\n唐小溪,90\n苏映荷,\n莫远山,/\n温向阳,"
    reading = BalancesImporter(people.insider, "2025").read(table.encode())
    assert [(error.row, error.code) for error in reading.errors] == [(5, "value_missing")]


@pytest.mark.parametrize(
    ("cells", "rules", "again"),
    [
        ("30,10,12,4,4,", {}, False),
        ("30,10,11,5,4,", {}, False),
        ("30,10,10,6,4,", {}, True),
        ("30,,,,4,", {}, False),
        (",,,,,基本称职", {}, True),
        ("30,10,10,6,4,称职", {}, False),
        ("30,10,10,6,4,", {"after_poor": ["talk"]}, False),
    ],
)
def test_an_imported_result_that_is_poor_brings_a_new_report(people, signed_in, cells, rules, again):
    send(signed_in(people.insider), f"{VOTES}2025,唐小溪,{cells}")
    plan = make_plan(people.town, **AGAIN | rules)
    assert (people.deputy_mandate.pk in Choosing(plan, people.insider).chosen) == again


def test_nobody_learns_their_own_imported_result_from_the_list(people, signed_in):
    send(signed_in(people.insider), f"{VOTES}2025,苏映荷,,,,,,不称职")
    plan = make_plan(people.town, **AGAIN)
    choosers = [Choosing(plan, reader) for reader in (people.insider, people.colleague)]
    assert [(bool(page.again), people.leader_mandate.pk in page.chosen) for page in choosers] == [
        (True, True), (False, False),
    ]  # fmt: skip


def re_elect(people):
    change_term(congress=people.town, number=16, started_on=date(2026, 1, 15), by=people.insider)
    term = Term.objects.get(congress=people.town, number=16)
    return Mandate.objects.create(deputy=people.deputy_mandate.deputy, term=term, level=Level.TOWN)


@pytest.mark.parametrize("follows", [[], ["report_again"]])
def test_an_order_to_report_again_stands_in_a_new_term_whatever_its_rule(people, follows):
    about = make_assessment(make_plan(people.town, year=2025, **AGAIN), people.deputy_mandate)
    make_result(about, ("不称职", 28), notified_at=timezone.now())
    Plan.objects.update(term=people.term)
    term = re_elect(people).term
    plan = make_plan(people.town, after_poor=follows)
    plan.term = term
    assert reporting_again(plan) == {people.deputy_mandate.deputy_id}


@pytest.mark.parametrize(("share", "at_least", "proposed"), [("1/3", False, 3), ("1/3", True, 4), ("", False, 2)])
def test_the_years_share_is_proposed_although_the_deadline_needs_fewer(people, share, at_least, proposed):
    people.term.started_on = date(2026, 1, 12)
    people.term.save()
    for name in "甲乙丙丁戊己庚辛壬癸"[people.term.mandates.count() :]:
        make_deputy(people.town, people.term, f"柳{name}")
    people.term.mandates.update(group=None, level=Level.TOWN)
    coverage = {"every_years": 5, "once_a_term": True, "share_a_year": share, "at_least": at_least}
    plan = make_plan(people.town, coverage=coverage)
    plan.term = people.term
    assert (proposal(plan).size, len(proposal(plan).chosen)) == (10, proposed)


def test_the_terms_table_gives_the_votes_where_there_is_no_grade_to_those_who_may_read_them(people, signed_in):
    office, address = signed_in(people.insider), reverse("term_table")
    send(office, f"{VOTES}2025,唐小溪,30,25,5,0,0,")
    make_result(make_assessment(make_plan(people.town, year=2024), people.deputy_mandate), ("优秀", 6), ("称职", 22))
    for text in (office.get(address).text, printed(office, address), excel(office, address)):
        assert ("优秀25票" in text, "优秀6票" in text, "称职0票" in text) == (True, True, False)
    people.insider.user.memberships.create(congress=people.town, role="deputy", deputy=people.deputy_mandate.deputy)
    own = office.get(address).text
    assert ("唐小溪" in own, "优秀25票" in own, "优秀6票" in own) == (True, False, False)


def test_the_file_of_a_past_term_keeps_the_post_of_that_time(people, signed_in):
    Deputy.objects.update(employer_title="西山村会计")
    mandates = people.deputy_mandate, re_elect(people)
    Deputy.objects.update(employer_title="南桥社区主任")
    for mandate, post in zip(mandates, ("西山村会计", "南桥社区主任"), strict=True):
        assert duty_file(DutyFile(Mandate.objects.get(pk=mandate.pk), people.insider)).post == post
        assert post in signed_in(people.insider).get(reverse("duty_file", args=[mandate.pk])).text


def test_a_problem_that_was_imported_as_done_is_listed_under_all_and_not_denied(people, signed_in):
    office = signed_in(people.insider)
    send(office, "年度,姓名,结果,存在问题,整改情况\n2025,唐小溪,满意,走访少,已整改")
    assert "走访少" not in office.get(reverse("list_items")).text
    card = office.get(reverse("list_items"), {"show": "all"}).text.partition("走访少")[2].partition("</li>")[0]
    assert ("state ok" in card, "<button" in card) == (True, False)
    assert "系统未统计此项" in office.get(reverse("own_return"), {"year": 2025}).text
