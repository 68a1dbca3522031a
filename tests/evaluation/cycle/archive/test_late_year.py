"""A year that is entered weeks after it happened: its papers, index and pages keep to the days that were given."""

from datetime import timedelta

import pytest
from django.urls import reverse

from documents.finals import check
from documents.papers import render
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.bundles.data_tables import attendance_table
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.models import Paper, Supplement
from evaluation.cycle.archive.papers.year import presidium_report
from evaluation.cycle.meeting.papers.minutes import meeting_summary
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.stages import stage_title
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item, sign_off_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.papers.items import rectify_ledger, rectify_notice, rectify_report
from evaluation.cycle.rectification.signers import OFFICE
from evaluation.cycle.result.actions import answer_objection, raise_objection
from evaluation.cycle.result.follow_up.actions import record_talk
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, objection_answer
from evaluation.cycle.result.queries import public_results, visible_to
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting
from evaluation.cycle.result.tally.signed_sheet import RatedDeputy
from tests.evaluation.cycle.archive.signed import files_in
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet, typed
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from workflows.overview.onboarding import onboarding_steps
from workflows.overview.year import Year


def said(paper):
    return "\n".join(lines_of(render(paper)))


@pytest.fixture
def about(people):
    rules = {"after_poor": ["talk", "report_again"], "measures_days": 5, "objection_days": 30}
    return make_assessment(make_plan(people.town, **rules), people.deputy_mandate)


@pytest.fixture
def poor(about, people):
    """Entered today with the wrong figures, and corrected to a poor result."""
    facts = {"held_on": days_ago(22), "notified_on": days_ago(20), "deputies": (RatedDeputy(about, "written"),)}
    tally = record_held_meeting(plan=about.plan, sheet=signed_sheet([about], **facts), by=people.insider)
    sheet = signed_sheet([about], best=3, **facts)
    correct_tally(meeting=tally.meeting, corrects=tally.pk, sheet=sheet, reason="录串行", by=people.insider)
    return Result.objects.get()


@pytest.mark.slow
def test_letters_have_the_figures_that_count_and_no_day_that_has_passed(poor, people, signed_in):
    assert feedback_letter(poor).objection_due
    raise_objection(result=poor, text="票数有误", by=recording(people.insider, on=days_ago(18)))
    answer = answer_objection(result=poor, answer="维持", by=recording(people.insider, on=days_ago(16)))
    clerk, about = signed_in(people.insider), poor.assessment
    page = reverse("result", args=[about.code])
    for kind in ("feedback_letter", "objection_answer"):
        address = reverse("paper", args=[about.plan.code, f"{kind}-{about.code}"])
        assert (address in clerk.get(page).text, clerk.get(address).status_code) == (True, 200)
    assert "/papers/" not in signed_in(people.deputy).get(page).text
    text = said(objection_answer(answer))
    assert ("“优秀”3票" in text, "更正" in text) == (True, False)
    text = said(feedback_letter(Result.objects.get()))
    assert [words for words in ("前送", "有异议的", "代表本人", "自查") if words in text] == []
    assert all(words in text for words in ("向您本人反馈", "约谈", "次年再次述职"))
    assert meeting_summary(poor.tally.meeting).made_on == days_ago(0)
    Plan.objects.update(on_paper={"meeting": days_ago(22).isoformat()})
    text = said(presidium_report(Plan.objects.get()))
    assert ("会后补录" in text, "纸质方式" in text, "唐小溪代表于次年再次述职" in text) == (False, False, True)
    assert "应到32人，实到31人" in b"".join(attendance_table(poor.assessment.plan)).decode()


@pytest.mark.slow
def test_rectification_papers_and_the_index_have_the_days_that_were_given(poor, people, signed_in):
    about, by, plan = poor.assessment, people.insider, poor.assessment.plan
    item = add_item(assessment=about, problem="走访偏少", by=by)
    assert rectify_notice(about).plan_due is None
    assert reverse("measures_sheet", args=[plan.code]) in signed_in(by).get("/").text
    measure = {"item": item, "measure": "进站", "responsible": "唐小溪", "due_on": days_ago(-30)}
    plan_item(**measure, lock_version=0, by=recording(by, on=days_ago(10)))
    hand_in_item(item=item, text="已进站", by=recording(by, on=days_ago(9)))
    sign_off_item(item=item, by=recording(by, on=days_ago(8), owner=OFFICE))
    assert (rectify_report(about).made_on, bool(rectify_ledger(plan).items[0].signer)) == (days_ago(8), True)
    record_talk(result=poor, day=days_ago(7), talked_by="尚书远", summary="家事", by=by)
    report_upward(plan=plan, reported_on=days_ago(0), document_number="青人〔2026〕81号", by=by)
    file_papers(plan=plan, by=by, pdf=False)
    Paper.objects.filter(kind="presidium_report").update(written_on=None)  # as of a final version uploaded before
    rows = list(index_rows(plan))
    (sent,) = [row for row in rows if row.document_number]
    assert (sent.document_number, sent.date) == ("青人〔2026〕81号", f"{days_ago(0):%Y%m%d}")
    assert sum("非本人原件" in row.remark for row in rows) == 2
    assert "约谈记录（唐小溪）" in [row.title for row in rows]
    assert not [row.title for row in rows if row.title.count("述职评议会") > 1]


@pytest.mark.slow
def test_a_talk_after_sealing_is_listed_in_a_supplement_without_its_notes(finished, people):
    seal_bundle(plan=finished.plan, by=people.insider)
    record_talk(result=Result.objects.get(), day=days_ago(0), talked_by="尚书远", summary="家事", by=people.insider)
    files = files_in(Supplement.objects.get())
    assert "约谈记录（唐小溪）" in files["归档目录.csv"].decode()
    assert not any("家事".encode() in data for data in files.values())
    Plan.objects.update(state="finished")
    assert [step.url for step in onboarding_steps(people.insider, None)] == [
        reverse("copy_plan", args=[finished.plan.code])
    ]


@pytest.mark.slow
def test_the_year_is_not_late_while_deputies_may_still_object(poor, people, signed_in):
    plan = poor.assessment.plan
    plan.schedule.update_or_create(stage="feedback", defaults={"starts_on": days_ago(21), "due_on": days_ago(19)})
    plan.schedule.update_or_create(stage="reporting", defaults={"starts_on": days_ago(1), "due_on": days_ago(0)})
    year = Year(plan, people.insider)
    assert {stage["label"]: stage["state"] for stage in year.stages}[stage_title(Stage.FEEDBACK)] == "now"
    year.next_deadline = (days_ago(0) + timedelta(1), 1)
    assert year.next_day == days_ago(0)
    assert f'"state late">{poor.grade}' in signed_in(people.insider).get(reverse("year_of", args=[plan.code])).text


@pytest.mark.slow
def test_an_announcement_against_the_plan_is_entered_and_opens_nothing(about, people, signed_in):
    sheet = typed({about: (16, 13)}, notified="at_meeting")
    assert signed_in(people.insider).post(reverse("record_held_meeting"), sheet).status_code == 302
    result = Result.objects.get()
    assert [visible_to(who).count() for who in (people.deputy, people.other_deputy, people.collector)] == [1, 0, 0]
    assert not Result.objects.filter(public_results()).exists()
    assert "已当场宣布" in said(presidium_report(about.plan))
    assert meeting_summary(result.tally.meeting).outcomes == ()
    assert "反馈了" not in said(presidium_report(about.plan))


def test_a_rewritten_sentence_is_shown_beside_the_figures_that_it_lost():
    draft, final = "会议如期召开。发出测评票30张。特此报告。", "会议如期召开。与会人员踊跃参与。特此报告。"
    assert check([draft], [final], names=(), certified=True).figures == [("发出测评票30张", "与会人员踊跃参与")]
