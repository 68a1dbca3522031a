"""What can be changed or taken back in a review, and what a further rating keeps."""

from dataclasses import replace

import pytest
from django.urls import reverse

from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.actions.wording import type_sections
from evaluation.cycle.plan.actions.assessments import add_assessment
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.actions.editing import add_step, edit_plan
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.result.tally.actions import record_tally
from evaluation.cycle.review.actions import record_step, remove_step, start_review
from evaluation.cycle.single.actions import revise_meeting
from evaluation.cycle.single.errors import FixedByReview
from evaluation.cycle.single.outline import outline_of
from tests.evaluation.cycle.archive.signed import files_in
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import UNITS, announced, running_review
from tests.evaluation.cycle.review.test_reviews import again, asked, failed_review
from tests.evaluation.cycle.single.typed import revise
from tests.golden.reading_back import lines_of


@pytest.mark.slow
def test_a_further_rating_keeps_its_subjects_and_rule(insider, signed_in):
    plan, first = failed_review(insider)
    meeting, clerk = again(plan, insider, -2), signed_in(insider)
    form = clerk.get(reverse("revise_meeting", args=[meeting.code])).context["form"]
    assert not {"reporting", "rule", "scale"} & form.fields.keys()
    meeting = revise(clerk, meeting, reporting="镇水利管理站", rule="votes", place="礼堂")
    assert (meeting.place, meeting.plan.assessments.get().repeats) == ("礼堂", first)
    assert meeting.plan.parameters["grading"] == plan.parameters["grading"]
    for change in ({"reporting": (TypedName("镇水利管理站"),)}, {"rule": "votes"}):
        with pytest.raises(FixedByReview):
            revise_meeting(meeting=meeting, outline=replace(outline_of(meeting), **change), by=insider)


@pytest.mark.slow
def test_the_letter_of_a_further_rating_is_in_the_bundle_of_its_review(insider, signed_in, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    plan, _first = failed_review(insider)
    meeting = again(plan, insider, 2)
    about = meeting.plan.assessments.get()
    record_tally(meeting=meeting, sheet=announced([about], 17, 2), by=insider)
    add_step(plan=meeting.plan, name="feedback", by=insider)
    clerk, keys = signed_in(insider), [f"{kind}-{about.code}" for kind in ("feedback_letter", "cover_letter")]
    type_sections(plan=meeting.plan, key=keys[1], texts={"adopted": "主任会议"}, by=insider)
    letter, cover = (clerk.get(reverse("paper", args=[meeting.plan.code, key])) for key in keys)
    assert "经主任会议通过" in "".join(lines_of(cover.content))
    file_papers(plan=plan, by=insider, pdf=False)
    files = files_in(seal_bundle(plan=plan, by=insider))
    assert [each.content in files.values() for each in (letter, cover)] == [True, True]
    assert len([name for name in files if "评议意见（" in name]) == 2


@pytest.mark.slow
def test_a_removed_step_is_asked_for_again(insider):
    plan = running_review(insider, names=UNITS[:1], days=-40)
    todos = asked(plan)
    recorded = record_step(assessment=plan.assessments.get(), step="opinions", day=days_ago(0), by=insider)
    assert asked(plan) != todos
    remove_step(recorded=recorded, reason="点错了", by=insider)
    assert asked(plan) == todos
    assert not plan.assessments.get().collectionclosings.filter(reopened_at=None).exists()


@pytest.mark.slow
def test_a_unit_is_added_to_a_published_review(insider):
    plan = running_review(insider, days=-40)
    added = add_assessment(plan=plan, name="镇农技站", by=insider)
    assert (added.order, added.department.name, added.report.state) == (3, "镇农技站", "drafting")


def test_a_review_without_rectification_has_no_such_step(insider):
    plan = start_review(congress=insider.congress, scheme="department", names=UNITS, meeting_on=days_ago(0), by=insider)
    assert has_step(plan, "rectification")
    stages = {"stages": {"value": ["opinions", "feedback"]}}  # as the ballot's page sets them for a 票决
    plan = edit_plan(plan=plan, lock_version=plan.lock_version, parameters=stages, by=insider)
    assert not has_step(plan, "rectification")
