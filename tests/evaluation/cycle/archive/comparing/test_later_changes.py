"""What follows from a correction or a deletion, and which days of a letter are questioned."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.models import Todo
from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.actions.seal_bundle import report_upward
from evaluation.cycle.archive.models import KeptCopy, Letter
from evaluation.cycle.meeting.models import Meeting, Remark
from evaluation.cycle.meeting.papers.minutes import meeting_record, meeting_summary
from evaluation.cycle.meeting.presenters.meeting import facts_of
from evaluation.cycle.meeting.recorded import tally_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.actions.mistakes import delete_item
from evaluation.cycle.rectification.queries import measures_due_on
from evaluation.cycle.result.actions import acknowledge_result
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter
from evaluation.cycle.result.tally.actions import correct_tally, record_held_meeting
from tests.evaluation.cycle.archive.comparing.test_kept_copies import sealed
from tests.evaluation.cycle.archive.kept import run_comparisons
from tests.evaluation.cycle.result.sheets import days_ago, signed_sheet
from tests.evaluation.cycle.single.typed import confirming
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.slow


def days():
    return {"held_on": days_ago(22), "notified_on": days_ago(20)}


@pytest.fixture
def about(people):
    about = make_assessment(make_plan(people.town, measures_days=5, objection_days=30), people.deputy_mandate)
    about.plan.schedule.filter(stage="rectification").update(due_on=timezone.localdate() + timedelta(days=60))
    record_held_meeting(plan=about.plan, sheet=signed_sheet([about], **days()), by=people.insider)
    return about


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def test_a_corrected_result_is_told_again_and_the_days_for_measures_start_anew(about, people):
    asked, meeting = Todo.objects.filter(kind="outcome.tell_again"), Meeting.objects.get()
    assert (asked.exists(), measures_due_on(about) < days_ago(0)) == (False, True)
    sheet = signed_sheet([about], best=3, **days())
    correct_tally(meeting=meeting, corrects=meeting.tallies.get().pk, sheet=sheet, reason="录串行", by=people.insider)
    due = Todo.objects.get(kind="rectification.list_problems").due_on
    assert due == measures_due_on(about) == feedback_letter(Result.objects.get()).measures_due >= days_ago(-5)
    assert asked.exists()
    acknowledge_result(result=Result.objects.get(), by=people.deputy)
    assert not asked.exists()


@pytest.mark.parametrize("also_before", [False, True])
def test_a_correction_after_sealing_leaves_the_deadline_for_measures(about, people, also_before):
    as_entered = days()

    def correct(best):
        meeting, sheet = Meeting.objects.get(), signed_sheet([about], best=best, **as_entered)
        correct_tally(meeting=meeting, corrects=tally_of(meeting).pk, sheet=sheet, reason="录串行", by=people.insider)

    if also_before:
        correct(3)
    about.voter_remarks.create(text="多到村里走走", state="passed_on", is_problem=True)
    due = feedback_letter(Result.objects.get()).measures_due
    assert due
    sealed(people.insider)
    with time_machine.travel(timezone.now() + timedelta(days=20)):
        correct(4)
        assert feedback_letter(Result.objects.get()).measures_due == due


@pytest.mark.parametrize(("drafted", "signed", "doubts"), [(23, 23, 1), (22, 22, 0), (20, 21, 1), (21, 23, 2)])
def test_a_letter_signed_before_its_meeting_or_its_draft_is_questioned(about, clerk, drafted, signed, doubts):
    address = reverse("issue_letter", args=[about.plan.code, f"feedback_letter-{about.code}"])
    typed = {
        "drafted_by": "何清",
        "drafted_on": days_ago(drafted),
        "signed_by": "尚书远",
        "signed_on": days_ago(signed),
    }
    typed |= {"printed_on": days_ago(0), "code": "青人发", "year": days_ago(signed).year, "number": 1}
    page = clerk.post(address, typed)
    assert page.text.count('name="confirmed"') == doubts
    if doubts:
        confirming(clerk, address, typed)
    assert Letter.objects.get().number


@pytest.mark.parametrize("added_later", [False, True])
def test_a_problem_deleted_after_sealing_is_named_on_the_archives_page(about, people, clerk, added_later):
    by, page = people.insider, reverse("archive", args=[about.plan.code])
    item = add_item(assessment=about, problem="走访偏少", by=by)
    clerk.get(reverse("paper", args=[about.plan.code, "ledger"]))
    sealed(by)
    report_upward(plan=Plan.objects.get(), by=by)
    if added_later:
        type(item).objects.update(made_at=timezone.now() + timedelta(seconds=1))
    delete_item(item=item, by=by)
    run_comparisons()
    assert KeptCopy.objects.get(key="upward").outdated_digest == "", "it has no problem's words, and counts may move on"
    assert ("封存后删除了问题" in clerk.get(page).text) != added_later


@pytest.mark.parametrize("by_earlier_release", [False, True])
def test_a_corrected_name_outdates_only_papers_that_have_it(about, people, clerk, by_earlier_release):
    Meeting.objects.update(minute_taker="纪录")
    meeting = Meeting.objects.get()
    for kind in ("meeting_summary", "meeting_record"):
        signed = {"key": f"{kind}-{meeting.code}", "files": [("签字件.pdf", b"%PDF-1")]}
        upload_final(congress=people.town, plan=about.plan, by=people.insider, **signed)
    sealed(people.insider)
    if by_earlier_release:
        KeptCopy.objects.update(edition="earlier")
    confirming(clerk, reverse("correct_name", args=[meeting.code]), {"was": "纪录", "now": "纪璐"})
    assert list(KeptCopy.objects.exclude(outdated_digest="").values_list("kind", flat=True)) == ["meeting_record"]
    assert not meeting_summary(Meeting.objects.get()).correction


def test_the_page_of_a_meeting_names_the_minute_taker_of_its_minutes(about, people):
    meeting = Meeting.objects.get()
    Remark.objects.create(agenda_item=meeting.deputies.get(), kind="question", text="路灯何时修好？", by=people.insider)
    Remark.objects.update(at=meeting.starts_at)
    assert meeting_record(meeting).recorder == ""  # held on paper, and typed that evening
    meeting.steps_done.create(step="sign_in", by=people.insider)
    assert dict(facts_of(meeting))["记录人"] == meeting_record(meeting).recorder == "何清"
    Remark.objects.update(at=meeting.starts_at + timedelta(weeks=3))
    assert meeting_record(Meeting.objects.get()).recorder == ""
