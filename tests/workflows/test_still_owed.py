"""A returned report and a corrected result stay open through the meeting and the sealing, until done or waived."""

from datetime import timedelta
from importlib import import_module

import pytest
import time_machine
from django.apps import apps
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.errors import ReasonMissing
from evaluation.base.core.models import Job
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.models import Supplement
from evaluation.cycle.archive.unfinished import unfinished
from evaluation.cycle.plan.errors import NotUnderWay
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report import actions as reports
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.result.actions import acknowledge_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting
from evaluation.cycle.result.telling.actions import hand_over_letter
from evaluation.outcomes.appraisal.commending.actions import commend
from tests.evaluation.cycle.archive.signed import files_in
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.people import sign_in
from tests.workflows import play
from workflows.jobs.run import run
from workflows.management.upgrading import refresh_todos
from workflows.overview.desk import desks_of
from workflows.overview.year import Year, steps_with_days

pytestmark = pytest.mark.slow


@pytest.fixture
def about(county_plan, people):
    return county_plan.assessments.get(mandate=people.deputy_mandate)


def fresh(plan):
    return Plan.objects.prefetch_related(steps_with_days()).get(pk=plan.pk)


def asked(plan, prefix):
    return [kind for kind in play.waiting(plan) if kind.startswith(prefix)]


def state_of(plan, stage, people):
    return Year(fresh(plan), people.insider).state_of(stage)


def sheet_for(plan, best=20):
    return signed_sheet(list(plan.assessments.all()), best=best, announced_at_meeting=True, notified_on=days_ago(0))


def hold_meeting(plan, people):
    return record_held_meeting(plan=plan, sheet=sheet_for(plan), by=people.insider)


def seal(plan, people):
    file_papers(plan=fresh(plan), by=people.insider, pdf=False)
    seal_bundle(plan=fresh(plan), by=people.insider, cut_off=True)


def run_supplements():
    for job in Job.objects.filter(kind="archive.supplement_report", state="waiting"):
        run(job.pk)


# -- A returned report.


@pytest.fixture
def returned(about, people):
    """One report was returned and the other never came. Then the meeting's tally was recorded."""
    report = reports.return_report(report=play.hand_in(about), remarks="请补充不足", by=people.insider)
    hold_meeting(about.plan, people)
    return report


def test_a_tally_ends_the_report_that_never_came_but_not_the_returned_one(returned, about, people):
    plan, clerk = about.plan, sign_in(people.insider)
    assert asked(plan, "report.") == ["report.revise"]
    assert (state_of(plan, "drafting", people), state_of(plan, "meeting", people)) == ("late", "done")
    assert Year(fresh(plan), people.insider).counts["late"] == 1
    assert '<span class="state late">退回修改</span>' in clerk.get(reverse("year_of", args=[plan.code])).text
    never_entered = plan.assessments.exclude(pk=about.pk).get()
    pages = [clerk.get(reverse("report", args=[each.code])).text for each in (about, never_entered)]
    assert ["已逾期" in page for page in pages] == [True, False]
    assert clerk.get(reverse("list_reports")).text.count("已逾期") == 1


def test_the_office_is_led_on_past_a_report_that_the_meeting_did_not_wait_for(returned, about, people):
    about.subject.accounts.update(ended_at=timezone.now())
    for result in Result.objects.all():
        acknowledge_result(result=result, by=recording(people.insider, on=days_ago(0)))
    (desk,) = desks_of(people.insider, [fresh(about.plan)])
    sheet = reverse("report_sheet", args=[about.plan.code])
    assert (desk.next.url == sheet, desk.tasks[-1].url) == (False, sheet)


def test_a_returned_report_outlasts_the_year_and_goes_into_a_supplement(returned, about, people):
    plan = about.plan
    left = unfinished(fresh(plan))
    assert left.first == []
    assert "已退回、尚未通过的报告：唐小溪" in left.going_on
    choice = {"mandates": [], "decided_by": "主任会议", "decided_on": days_ago(0)}
    commend(congress=plan.congress, year=plan.year, term=plan.term, by=people.insider, **choice)
    seal(plan, people)
    report_upward(plan=fresh(plan), by=people.insider)
    assert (fresh(plan).state, asked(plan, "report.")) == ("finished", ["report.revise"])
    assert state_of(plan, "drafting", people) == "late"
    assert "已退回、尚未通过的报告：唐小溪" in sign_in(people.insider).get(reverse("archive", args=[plan.code])).text
    with pytest.raises(NotUnderWay):
        play.hand_in(plan.assessments.exclude(pk=about.pk).get())

    report = DutyReport.objects.get(pk=returned.pk)
    reports.save_draft(report=report, text="补充了不足。", lock_version=report.lock_version, by=people.deputy)
    reports.submit_report(report=report, by=people.deputy)
    assert asked(plan, "report.") == ["report.review"]
    play.accept(about)
    run_supplements()
    assert (asked(plan, "report."), state_of(plan, "drafting", people)) == ([], "done")
    (supplement,) = Supplement.objects.all()
    assert supplement.reason == "报告修改稿（唐小溪）"
    assert [name for name in files_in(supplement) if "唐小溪" in name and name.endswith(".docx")]


def test_a_revision_on_paper_is_recorded_on_the_sheet_of_a_sealed_year(returned, about, people):
    seal(about.plan, people)
    clerk, address = sign_in(people.insider), reverse("report_sheet", args=[about.plan.code])
    sheet = clerk.get(address).context["form"]
    (row,) = (row for row in sheet.rows if row.fields)
    typed = {row.add_prefix("received"): "paper", row.add_prefix("seen"): row.entry.stamp}
    assert (
        clerk.post(address, typed | {"received": "none", "decision": "accept", "day": days_ago(0)}).status_code == 302
    )
    run_supplements()
    assert (asked(about.plan, "report."), Supplement.objects.get().reason) == ([], "报告修改稿（唐小溪）")


def test_a_revision_that_is_withdrawn_is_still_owed(returned, about, people):
    reports.withdraw_report(report=play.hand_in(about), by=people.deputy)
    assert asked(about.plan, "report.") == ["report.draft"]
    assert unfinished(fresh(about.plan)).first == []


def test_the_office_waives_a_revision_with_a_reason(returned, about, people):
    seal(about.plan, people)
    with pytest.raises(ReasonMissing):
        reports.waive_revision(report=returned, reason=" ", by=people.insider)
    page = sign_in(people.insider).post(reverse("waive_revision", args=[about.code]), {"reason": "住院"}, follow=True)
    assert "已免交修改稿：住院" in page.text
    assert (asked(about.plan, "report."), state_of(about.plan, "drafting", people)) == ([], "done")
    reports.take_back_waiver(report=returned, by=people.insider)
    assert asked(about.plan, "report.") == ["report.revise"]


def test_a_year_that_an_earlier_release_sealed_asks_for_no_revision(returned, about, people):
    Plan.objects.update(state="sealed")
    refresh_todos(using="default", plan=["a migration"])
    assert asked(about.plan, "report.") == []


# -- A corrected result.


@pytest.fixture
def corrected(about, people):
    """Both deputies were told and got their letters. Then the tally was corrected, and the other deputy replied."""
    plan = about.plan
    with time_machine.travel(timezone.now() - timedelta(minutes=1)):
        tally = hold_meeting(plan, people)
        for result in Result.objects.all():
            hand_over_letter(result=result, by=people.insider)
    sheet = sheet_for(plan, best=25)
    correct_tally(meeting=tally.meeting, corrects=tally.pk, sheet=sheet, reason="录串行", by=people.insider)
    acknowledge_result(result=Result.objects.exclude(assessment=about).get(), by=people.other_deputy)
    return Result.objects.get(assessment=about)


def test_the_end_of_the_time_to_object_does_not_end_a_corrected_result(corrected, about, people):
    with time_machine.travel(timezone.now() + timedelta(days=60)):
        refresh_todos(using="default", plan=["a migration"])
        assert asked(about.plan, "outcome.") == ["outcome.tell_again"]
        assert state_of(about.plan, "feedback", people) == "now"
        assert asked(about.plan, "cycle.archive") == ["cycle.archive"]


def test_a_corrected_result_outlasts_the_sealing_and_goes_into_a_supplement(corrected, about, people):
    plan, clerk = about.plan, sign_in(people.insider)
    assert "向代表反馈更正后的结果：唐小溪" in clerk.get(reverse("seal_bundle", args=[plan.code])).text
    seal(plan, people)
    assert asked(plan, "outcome.tell") == ["outcome.tell_again"]
    address = reverse("telling_sheet", args=[plan.code])
    for page in (address, reverse("result", args=[about.code])):
        assert "更正后的结果尚未反馈" in clerk.get(page).text
    assert clerk.post(address, {f"row{about.pk}-told": "on", "day": days_ago(0)}).status_code == 302
    assert asked(plan, "outcome.tell") == []
    assert Supplement.objects.get().reason == "更正后的测评结果反馈记录（唐小溪）"
    assert "已反馈更正后的结果" in clerk.get(reverse("result", args=[about.code])).text


def test_the_office_waives_a_corrected_result_until_the_next_correction(corrected, about, people):
    plan, address = about.plan, reverse("waive_corrected_result", args=[about.code])
    assert "理由：已调离" in sign_in(people.insider).post(address, {"reason": "已调离"}, follow=True).text
    assert asked(plan, "outcome.tell") == []
    tally, sheet = corrected.tally, sheet_for(plan, best=26)
    correct_tally(meeting=tally.meeting, corrects=tally.pk, sheet=sheet, reason="又录串行", by=people.insider)
    assert asked(plan, "outcome.tell") == ["outcome.tell_again"] * 2


def test_a_first_letter_that_goes_out_after_the_correction_gives_it(corrected, about, people):
    corrected.handovers.all().delete()
    hand_over_letter(result=corrected, by=people.insider)
    assert asked(about.plan, "outcome.tell") == []


@pytest.mark.parametrize(("state", "expected"), [("running", ["outcome.tell_again"]), ("sealed", [])])
def test_the_upgrade_finds_corrected_results_only_in_running_years(corrected, about, state, expected):
    Result.objects.update(corrected_at=None)
    Plan.objects.update(state=state)
    import_module("evaluation.cycle.result.migrations.0015_find_owed_corrections").note_corrections(apps, None)
    refresh_todos(using="default", plan=["a migration"])
    assert asked(about.plan, "outcome.tell") == expected
