"""What usually comes before a step of a review, and is not on record. The office may have done it on paper."""

from collections.abc import Iterator, Sequence
from datetime import date

from django.utils.formats import date_format
from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_words
from evaluation.cycle.archive.filing.finals import current_finals
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import schedule_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.rectification.models import Item, ListClosing
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.states import ReviewStep


def doubts_about_rating_again(subjects: Sequence[Assessment], day: date) -> Iterator[str]:
    """`subjects`: of one review, at least one."""
    letters = RecordedStep.objects.filter(assessment__in=subjects, step=ReviewStep.LETTER)
    if names := _without(subjects, set(letters.values_list("assessment", flat=True))):
        yield _("No delivery of the review's letter is on record for %s. Rate again all the same.") % names
    listed = Item.objects.filter(assessment__in=subjects).values_list("assessment", flat=True)
    closed = ListClosing.objects.filter(assessment__in=subjects, reopened_at=None).values_list("assessment", flat=True)
    if has_step(subjects[0].plan, Stage.RECTIFICATION) and (names := _without(subjects, {*listed, *closed})):
        yield _("The rectification list is still empty for %s. Rate again all the same.") % names
    planned = schedule_of(subjects[0].plan).get(Stage.RATING_AGAIN)
    if planned and day < planned[0]:
        days = {"day": date_format(day), "first": date_format(planned[0])}
        yield _("The further rating is on %(day)s, although the plan has it from %(first)s.") % days


def doubts_about_delivery(subjects: Sequence[Assessment]) -> Iterator[str]:
    """`subjects`: of one review, at least one."""
    plan = subjects[0].plan
    issued = plan.letters.filter(number__isnull=False, withdrawn_because="").values_list("key", flat=True)
    kept = {*issued, *current_finals(plan)}
    if names := _without(subjects, {about.pk for about in subjects if f"feedback_letter-{about.code}" in kept}):
        words = _(
            "No numbered letter or final version is on record for %s, so the archive would get a draft without a "
            "number. Record the delivery all the same."
        )
        yield words % names


def _without(subjects: Sequence[Assessment], done: set[int]) -> str:
    return join_words(about.subject.name for about in subjects if about.pk not in done)
