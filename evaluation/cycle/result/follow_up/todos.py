"""What the office is asked after a poor result.

Rectification has its own to-dos. None of these holds up the year's process.
"""

from collections.abc import Iterator, Sequence

from django.db.models import prefetch_related_objects
from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import Todo
from evaluation.base.core.todos import TodoKind
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Participation, Stage
from evaluation.cycle.plan.steps import has_step
from evaluation.cycle.plan.todos import about_deputies, ask_office
from evaluation.cycle.result.follow_up.transitions import RECORD_TALK
from evaluation.cycle.result.grading.poor_results import with_poor_result
from evaluation.cycle.result.second_report.queries import has_second_reports, owing_second_report, second_report_due
from evaluation.cycle.result.second_report.transitions import SET_UP, WAIVE

TALK = TodoKind("outcome.talk", _("Poor result: talk with the deputy and record it"), "talks", (RECORD_TALK.name,))
DECIDE = TodoKind("outcome.decide", _("Poor result: decide what follows"), "talks", (RECORD_TALK.name,))
SECOND_REPORT = TodoKind(
    "outcome.second_report", _("Poor result: set up the second report"), "second_report", (SET_UP.name, WAIVE.name)
)
KINDS = (TALK, DECIDE, SECOND_REPORT)


@about_deputies("result", lasting=True)
def follow_up_todos(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    poor = with_poor_result(about for about in assessments if about.participation == Participation.ACTIVE)
    prefetch_related_objects([about.result for about in poor], "talks")
    for about in owing_second_report(poor):
        yield ask_office(SECOND_REPORT, about, second_report_due(about))
    for about in poor:
        rules = rules_of(about.plan)
        if about.result.talks.all():
            continue
        if "talk" in rules.after_poor:
            yield ask_office(TALK, about, None)
        elif not _is_followed_up(about.plan):
            yield ask_office(DECIDE, about, None)


def _is_followed_up(plan: Plan) -> bool:
    """Rectification has its own to-dos, and so have a second report and the review to which a further rating belongs.

    Nothing else follows a second report that was poor too.
    """
    if plan.is_second_report:
        return False
    return has_step(plan, Stage.RECTIFICATION) or plan.rates_again or has_second_reports(plan)
