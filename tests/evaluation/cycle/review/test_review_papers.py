"""What the papers of a review tell of its investigation and its further ratings, and which of them stay."""

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.issue_letter import issue_letter
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.bundles.of_record import papers
from evaluation.cycle.archive.filing.register import content_of
from evaluation.cycle.archive.papers.year import presidium_report, result_bulletin
from evaluation.cycle.meeting.actions.prepare import create_meeting, set_agenda
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.actions import write_letter
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.review.actions import record_step
from evaluation.cycle.review.papers import rating_rounds
from tests.evaluation.cycle.archive.signed import files_in
from tests.evaluation.cycle.ballots.counted import page_text, record
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import UNITS, announced, rate, running_review
from tests.evaluation.cycle.review.test_reviews import again, failed_review
from tests.golden.reading_back import lines_of
from voting.count.kinds import BallotSpec, Criterion

pytestmark = pytest.mark.slow


def text_of(facts):
    return "\n".join(lines_of(render(facts)))


def test_the_votes_on_one_criterion_stay_in_one_line(insider, signed_in):
    plan, clerk = running_review(insider, names=UNITS[:1]), signed_in(insider)
    spec = BallotSpec(kind="criteria", criteria=(Criterion("依法行政"), Criterion("作风、效能")), overall=True)
    plan.parameters["ballot"] = {"value": spec.as_json(), "source": "local", "basis": ""}
    plan.save()
    about = plan.assessments.get()
    meeting = create_meeting(plan=plan, title="评议会", place="会议室", starts_at=timezone.now(), by=insider)
    set_agenda(meeting=meeting, assessments=[about], by=insider)
    record(clerk, meeting, 10, returned="", ballots="\n".join(["133"] * 7 + ["211"] * 3))
    assert rating_rounds(plan).rows[0].cells[0].splitlines()[1:4] == [
        "依法行政：满意7票、基本满意3票",
        "作风、效能：满意3票、不满意7票",
        "总体评价：满意3票、不满意7票",
    ]


def test_the_work_report_counts_the_investigations_and_keeps_their_text_back(insider):
    plan = running_review(insider)
    rate(plan, insider, best=17)
    assert "调查" not in text_of(presidium_report(plan))
    record_step(assessment=plan.assessments.first(), step="investigation", day=days_ago(0), text="管护不力", by=insider)
    said = text_of(presidium_report(plan))
    assert ("组织调查，形成调查报告1份。" in said, "管护不力" in said) == (True, False)


@pytest.mark.parametrize("is_public", [True, False])
def test_the_bulletin_tells_of_a_further_rating_that_is_public(insider, is_public):
    plan, _about = failed_review(insider)
    meeting = again(plan, insider, 2)
    record_tally(meeting=meeting, sheet=announced(meeting.plan.assessments.all(), 17, 2), by=insider)
    later = {"published_later": {"value": not is_public, "source": "local", "basis": ""}}
    Plan.objects.filter(pk=meeting.plan_id).update(parameters=meeting.plan.parameters | later)
    bulletin = result_bulletin(plan)
    assert ("对镇水利站再次进行测评，测评结果为“满意”，已通过。" in text_of(bulletin)) == is_public
    assert bulletin.made_on == days_ago(2 if is_public else 9)


def test_the_result_of_a_further_rating_leads_to_its_letter(insider, signed_in):
    plan, _about = failed_review(insider)
    meeting, clerk = again(plan, insider, 2), signed_in(insider)
    about = meeting.plan.assessments.get()
    record_tally(meeting=meeting, sheet=announced([about], 17, 2), by=insider)
    address = reverse("add_step", args=[meeting.plan.code])
    assert address in page_text(clerk, "result", about.code)
    clerk.post(address, {"step": "feedback"})
    assert f"feedback_letter-{about.code}" in page_text(clerk, "result", about.code)


@pytest.mark.parametrize("then", ["reworded", "unchanged", "issued", "not_delivered"])
def test_a_letter_that_was_delivered_stays_of_record(insider, signed_in, settings, tmp_path, then):
    settings.MEDIA_ROOT = tmp_path
    plan, clerk = running_review(insider, names=UNITS[:1], days=9), signed_in(insider)
    rate(plan, insider, best=17, days=9)
    about = plan.assessments.get()
    key = f"feedback_letter-{about.code}"
    address = reverse("paper", args=[plan.code, key])
    first = clerk.get(address).content
    if then != "not_delivered":
        record_step(assessment=about, step="letter", day=days_ago(8), by=insider)
    if then != "unchanged":
        write_letter(result=about.result, text="请加强管护。", by=insider)
    if then == "reworded":
        assert clerk.get(address).content == first
        clerk.post(reverse("correct_copy", args=[plan.copies_kept.get(key=key).code]))
    if then == "issued":
        number = {"code": "青人发", "year": days_ago(0).year, "number": 1}
        sheet = {"signed_by": "尚书远", "signed_on": days_ago(0), "printed_on": days_ago(0)}
        issue_letter(congress=plan.congress, plan=plan, key=key, **number, sheet=sheet, by=insider)
    last = clerk.get(address).content
    kept = [content_of(paper) for paper in papers(plan) if paper.kind == "feedback_letter"]
    assert (first in kept, last != first) == (then != "not_delivered", then != "unchanged")
    assert last in kept
    if then == "reworded":
        file_papers(plan=plan, by=insider, pdf=False)
        files = files_in(seal_bundle(plan=plan, by=insider))
        assert {first, last} <= set(files.values())
        index = "".join(line for name, data in files.items() if name.endswith("目录.docx") for line in lines_of(data))
        assert "已另有更正件" in index
