"""A letter that is made afterwards takes the recorded day of its delivery or a blank, never a day that belies it."""

from collections.abc import Callable
from dataclasses import replace

from documents.facts import FeedbackLetter, Paper
from evaluation.meeting.models import Meeting
from evaluation.meeting.states import MeetingState
from evaluation.plan.models import Assessment
from evaluation.plan.on_paper import stages_on_paper
from evaluation.plan.states import Stage
from evaluation.result.making import corrections_for


def as_delivered(assessment: Assessment, make: Callable[[], Paper]) -> Paper:
    """Figures that were corrected since are not those that were delivered, so that day is not theirs."""
    letter, plan = make(), assessment.plan
    if not isinstance(letter, FeedbackLetter) or letter.made_on is None:
        return letter
    delivered = stages_on_paper(plan).get(Stage.FEEDBACK)
    if plan.is_review:
        delivered = assessment.review_steps.filter(step="letter").values_list("day", flat=True).first() or delivered
    is_earlier = delivered and (letter.met_on or delivered) <= delivered < letter.made_on
    if delivered and is_earlier and not corrections_for(assessment.result):
        return replace(letter.as_signed_on(delivered), made_on=delivered)
    rated_again = Meeting.objects.filter(
        deputies__assessment__repeats=assessment, state=MeetingState.CLOSED, starts_at__date__lte=letter.made_on
    )
    return replace(letter, made_on=None) if plan.is_review and rated_again.exists() else letter
