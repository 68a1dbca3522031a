"""A review's archive: when it can be sealed, what is sealed with it, and its words and days."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from documents.vocabulary import DEPUTY
from evaluation.base.core.forms.scans import ScannedFile
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import correct_bundle, seal_bundle
from evaluation.cycle.archive.bundles.contents import bundle_entries
from evaluation.cycle.archive.bundles.index import index_rows
from evaluation.cycle.archive.catalogue import find
from evaluation.cycle.archive.receivers.upgrading import follow_release
from evaluation.cycle.plan.actions.editing import add_step, record_paper_stages
from evaluation.cycle.plan.errors import StepNotOffered
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.cycle.rectification.papers.items import rectify_notice
from evaluation.cycle.report.actions import save_draft, submit_report
from evaluation.cycle.result.tally.actions import correct_tally, record_tally
from evaluation.cycle.review.actions import record_step
from tests.evaluation.cycle.archive.signed import PDF, files_in
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import UNITS, announced, rate, running_review
from tests.evaluation.cycle.review.test_reviews import again, asked, failed_review

pytestmark = pytest.mark.slow


@pytest.fixture(autouse=True)
def own_files(tmp_path, settings):
    settings.MEDIA_ROOT = tmp_path


def passed_at_second(by):
    plan, _about = failed_review(by)
    meeting = again(plan, by, 2)
    tally = record_tally(meeting=meeting, sheet=announced(meeting.plan.assessments.all(), 17, 2), by=by)
    return plan, tally


@pytest.mark.parametrize("by_earlier_release", [False, True])
def test_a_further_rating_is_sealed_with_its_review(insider, signed_in, by_earlier_release):
    plan, tally = passed_at_second(insider)
    meeting, clerk = tally.meeting, signed_in(insider)
    if by_earlier_release:
        meeting.plan.steps.filter(name="archive").update(is_taken=True)
    else:
        for name in ("archive", "report_upward"):
            with pytest.raises(StepNotOffered):
                add_step(plan=meeting.plan, name=name, by=insider)
    key = f"meeting_record-{meeting.code}"
    file_papers(plan=plan, by=insider, pdf=False)
    address = reverse("final_version", args=[meeting.plan.code, key])
    clerk.post(address, {"uploads": SimpleUploadedFile("记录.pdf", PDF)})
    assert clerk.get(reverse("paper", args=[meeting.plan.code, key])).content == PDF
    assert PDF in files_in(seal_bundle(plan=plan, by=insider)).values()
    if by_earlier_release:
        Plan.objects.filter(pk=meeting.plan_id).update(state="running")
        follow_release()
    assert asked(meeting.plan) == set()
    page = clerk.get(reverse("single_meeting", args=[meeting.code])).text
    assert ("一并封存" in page, reverse("archive", args=[plan.code]) in page) == (True, True)
    sheet, first = announced(meeting.plan.assessments.all(), 16, 2), plan.bundles.get()
    correct_tally(meeting=meeting, corrects=tally.pk, sheet=sheet, reason="录错", by=insider)
    second = correct_bundle(bundle=first, reason="再次测评的票数录错", by=insider)
    assert (second.corrects, second.sha256 == first.sha256) == (first, False)


def test_open_rectification_holds_up_no_review(insider, signed_in):
    plan = running_review(insider, names=UNITS[:1], days=9)
    rate(plan, insider, best=17, days=9)
    about = plan.assessments.get()
    record_step(assessment=about, step="letter", day=days_ago(9), by=insider)
    add_item(assessment=about, problem="渠道失修", by=insider)
    assert "review.archive" in asked(plan)
    assert reverse("seal_bundle", args=[plan.code]) in signed_in(insider).get(reverse("archive", args=[plan.code])).text
    seal_bundle(plan=plan, by=insider)
    assert asked(plan) == {"rectification.plan_items", "review.report_upward"}


def test_the_pages_name_the_rating_that_sealing_waits_for(insider, signed_in):
    plan = running_review(insider, names=UNITS[:1], days=9)
    rate(plan, insider, best=16, days=9)
    about = plan.assessments.get()
    record_step(assessment=about, step="letter", day=days_ago(9), by=insider)
    assert "review.archive" not in asked(plan)
    for name in ("archive", "seal_bundle"):
        page = signed_in(insider).get(reverse(name, args=[plan.code])).text
        assert ("不再测评" in page, reverse("review_subject", args=[about.code]) in page) == (True, True)
    record_paper_stages(plan=plan, on_paper={"rating_again": days_ago(1)}, by=insider)
    assert "review.archive" in asked(plan)
    assert seal_bundle(plan=plan, by=insider)


@pytest.mark.parametrize("scheme", ["department", "official", "special_report"])
def test_tables_names_and_index_speak_of_the_subjects(insider, scheme):
    plan = running_review(insider, scheme, names=UNITS[:1], days=9)
    assert plan.subjects != DEPUTY
    about = plan.assessments.get()
    scans = [ScannedFile("报告.pdf", PDF)]
    report = save_draft(report=about.report, text="工作情况", lock_version=0, by=insider)
    submit_report(report=report, by=recording(insider, on=days_ago(9), scans=scans))
    rate(plan, insider, best=17, days=9)
    meeting = plan.meetings.get()
    meeting.attendees.create(name="江晚舟", order=99, assessment=about)
    entries = list(bundle_entries(plan))
    tables = {entry.name: b"".join(entry.content()).decode() for entry in entries if entry.name.endswith(".csv")}
    said = [*tables.values(), *(entry.name for entry in entries), *(row.title for row in index_rows(plan))]
    wrong = "述职代表" if scheme == "official" else "述职"
    assert [text for text in said if wrong in text or "\ufeff代表" in text] == []
    assert tables["测评结果.csv"].startswith("\ufeff姓名") == (scheme == "official")


def test_papers_made_afterwards_bear_no_day_that_makes_them_false(insider):
    plan, about = failed_review(insider)
    assert find(plan, f"feedback_letter-{about.code}").facts().made_on == days_ago(9)
    assert find(plan, "mobilisation").facts().made_on is None
    plan = running_review(insider, names=UNITS[:1], days=9)
    rate(plan, insider, best=17, days=9)
    item = add_item(assessment=plan.assessments.get(), problem="渠道失修", by=insider)
    measure = {"measure": "清淤", "responsible": "江晚舟", "due_on": days_ago(-30), "lock_version": 0}
    plan_item(item=item, **measure, by=recording(insider, on=days_ago(5)))
    assert rectify_notice(item.assessment).made_on is None
    filed = {paper.kind for paper in file_papers(plan=plan, by=insider, pdf=False)}
    assert not filed & {"issuing_notice", "mobilisation_notice", "rectify_notice"}
