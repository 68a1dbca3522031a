"""What the office is asked about each subject of a review."""

from collections.abc import Iterator, Sequence

from django.db.models import prefetch_related_objects
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import Todo
from evaluation.base.core.todos import TodoKind
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.plan.todos import about_deputies, ask_office, ask_reviewer, last_day
from evaluation.cycle.report.states import ReportState
from evaluation.cycle.result.grading.poor_results import told_result
from evaluation.cycle.review.ratings import Ratings, ratings_of
from evaluation.cycle.review.states import ReviewStep

PAGE = "review_subject"
INVESTIGATE = TodoKind("review.investigate", _("Investigate, and enter the report"), PAGE, ())
PASS_ON = TodoKind("review.pass_on", _("Collect opinions and pass them on"), PAGE, ())
CIRCULATE = TodoKind("review.circulate", _("Send the report to the members"), PAGE, ())
DELIVER = TodoKind("review.deliver", _("Issue and deliver the review letter"), PAGE, ())
RATE_AGAIN = TodoKind("review.rate_again", _("Not passed: set up another rating"), PAGE, ())


@about_deputies("report", "result")
def review_todos(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    reviewed = [about for about in assessments if about.plan.is_review]
    prefetch_related_objects(reviewed, "listclosings")
    for ratings in ratings_of(reviewed):
        about = ratings.first
        for step, kind, stage in _due(about):
            if step not in ratings.recorded:
                yield ask_reviewer(kind, about, last_day(about, stage))
        if ratings.needs_another and has_rectified(ratings):
            is_second = len(ratings.each) == 1  # the plan has days for no later one
            yield ask_office(RATE_AGAIN, about, last_day(about, Stage.RATING_AGAIN) if is_second else None)


def _due(about: Assessment) -> Iterator[tuple[ReviewStep, TodoKind, Stage]]:
    """Once the vote is over, nobody is chased for what comes before it."""
    if told_result(about):
        yield ReviewStep.LETTER, DELIVER, Stage.FEEDBACK
    if hasattr(about, "result"):
        return
    yield ReviewStep.INVESTIGATION, INVESTIGATE, Stage.INVESTIGATION
    yield ReviewStep.OPINIONS, PASS_ON, Stage.OPINIONS
    if Stage.REVIEW in about.plan.on_paper or (hasattr(about, "report") and about.report.state == ReportState.ACCEPTED):
        yield ReviewStep.CIRCULATION, CIRCULATE, Stage.CIRCULATION


def has_rectified(ratings: Ratings) -> bool:
    about = ratings.first
    is_closed = any(closing.reopened_at is None for closing in about.listclosings.all())
    if not is_closed and not rules_of(about.plan).sign_off:  # then no list is closed
        is_closed = bool(about.items.all()) and not any(item.is_open for item in about.items.all())
    return is_closed or Stage.RECTIFICATION in about.plan.on_paper or not has_step(about.plan, Stage.RECTIFICATION)
