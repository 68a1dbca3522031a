"""A letter that is made afterwards takes the recorded day of its delivery or a blank, never a day that belies it."""

from collections.abc import Callable
from dataclasses import replace
from datetime import date

from django.db.models import Max

from documents.facts import CoverLetter, FeedbackLetter, Paper
from evaluation.cycle.archive.filing.use import tells_results
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.on_paper import stages_on_paper
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.registry import Entry
from evaluation.cycle.plan.stages import flow_has
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.grading.from_count import corrections_for
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, unrated_letter


def as_delivered(assessment: Assessment, make: Callable[[], Paper], going_out_on: date | None = None) -> Paper:
    """`going_out_on`: the day that the office states, while none is on record.

    A cover letter names the deadline of its enclosure.
    """
    letter = make()
    if isinstance(letter, CoverLetter):
        enclosed = _dated(assessment, feedback_letter(Result.objects.get(assessment=assessment)), going_out_on)
        return replace(letter, **letter.deadlines_on(enclosed.made_on))
    return _dated(assessment, letter, going_out_on) if isinstance(letter, FeedbackLetter) else letter


def _dated(assessment: Assessment, letter: FeedbackLetter, going_out_on: date | None) -> FeedbackLetter:
    """Figures that were corrected since are not those that were delivered: they keep the day of the correction."""
    if letter.made_on is None and letter.unrated:
        return unrated_letter(assessment, to_tell_on=going_out_on)
    if letter.made_on is None and going_out_on:
        return feedback_letter(Result.objects.get(assessment=assessment), to_tell_on=going_out_on, number=letter.number)
    if (
        letter.made_on is None
        or letter.round.is_corrected
        or (not letter.unrated and corrections_for(assessment.result))
    ):
        return letter
    plan = assessment.plan
    delivered = stages_on_paper(plan).get(Stage.FEEDBACK)
    if plan.is_review:  # it announces its result in the hall, and sends the letter later
        delivered = _day_of_review_letter(assessment, letter.made_on) or delivered or going_out_on
    is_possible = delivered and (letter.met_on or delivered) <= delivered
    if delivered and is_possible and (plan.is_review or delivered < letter.made_on):
        return replace(letter.as_signed_on(delivered), made_on=delivered)
    rated_again = Meeting.objects.filter(
        deputies__assessment__repeats=assessment, state=MeetingState.CLOSED, starts_at__date__lte=letter.made_on
    )
    if flow_has(plan, Stage.RATING_AGAIN) and rated_again.exists():
        return replace(letter, made_on=None, **letter.deadlines_on(None))
    return letter


def _day_of_review_letter(assessment: Assessment, told_on: date) -> date | None:
    """That of its recorded delivery. A print that was delivered on a later day keeps the day that it bears."""
    step = assessment.review_steps.filter(step="letter").first()
    if step is None or step.day <= told_on:
        return step.day if step else None
    prints = KeptCopy.objects.filter(assessment=assessment, kind="feedback_letter", at__lte=step.entered_at)
    printed_on = prints.values_list("paper__written_on", flat=True).last()
    return min(printed_on or step.day, step.day)


def meeting_told_of(plan: Plan | None, entry: Entry) -> date | None:
    """The day of the last meeting whose results this paper gives; None for any other paper."""
    if plan is None or not tells_results(entry.kind):
        return None
    held = Meeting.objects.filter(state=MeetingState.CLOSED)
    if entry.meeting_code:
        held = held.filter(code=entry.meeting_code)
    else:
        held = held.filter(deputies__assessment=entry.assessment) if entry.assessment else held.filter(plan=plan)
    return day_of(held.aggregate(last=Max("starts_at"))["last"])
