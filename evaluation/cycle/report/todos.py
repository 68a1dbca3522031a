"""To-dos for a report: the deputy drafts or revises it, and the reviewer reviews it."""

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import Todo
from evaluation.base.core.todos import TodoKind
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Participation, PlanState, Stage
from evaluation.cycle.plan.steps import asks_for
from evaluation.cycle.plan.todos import about_deputies, ask_deputy, ask_reviewer, last_day
from evaluation.cycle.report.queries import owing_revision
from evaluation.cycle.report.states import DRAFT_TODO, REVISE_TODO, ReportState

DRAFT = TodoKind(
    DRAFT_TODO,
    _("Write and submit your duty report"),
    "write_report",
    ("report.submit_report",),
    to_record=_("Record the duty report"),
)
REVISE = TodoKind(
    REVISE_TODO,
    _("Revise your duty report using the comments and resubmit it"),
    "write_report",
    ("report.submit_report",),
    to_record=_("Record the revised duty report"),
)
REVIEW = TodoKind(
    "report.review", _("Review the duty report"), "review_report", ("report.accept_report", "report.return_report")
)
_BY_STATE: dict[str, TodoKind] = {
    ReportState.DRAFTING: DRAFT,
    ReportState.RETURNED: REVISE,
    ReportState.SUBMITTED: REVIEW,
}
KINDS = tuple(_BY_STATE.values())


@about_deputies("report", "result", without=["report__draft"], lasting=True)
def report_todos(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    """A recorded tally and the sealing end the to-dos of a report, unless it was returned."""
    unfinished = [about for about in assessments if _is_unfinished(about)]
    returned = {about.pk for about in unfinished if about.report.state == ReportState.RETURNED}
    # one whose text never changed was never submitted, and so never returned
    entered = [about for about in unfinished if about.report.lock_version or about.report.state != ReportState.DRAFTING]
    returned |= owing_revision({about.pk for about in entered if _is_counted_or_sealed(about)} - returned)
    for about in unfinished:
        kind, is_ended = _BY_STATE[about.report.state], _is_counted_or_sealed(about) and about.pk not in returned
        if is_ended or not asks_for(about.plan, kind.name):
            continue
        if kind is REVIEW:
            yield ask_reviewer(kind, about, last_day(about, Stage.REVIEW))
        elif not about.subject.has_left():
            yield ask_deputy(kind, about, about.report.due_on)


def _is_unfinished(about: Assessment) -> bool:
    """Return whether the deputy takes part, and has a report that is neither accepted, waived nor sealed."""
    report = getattr(about, "report", None)
    if report is None or report.state == ReportState.ACCEPTED or report.waiver_reason:
        return False
    is_open = about.plan.state == PlanState.RUNNING or report.outlasts_sealing
    return is_open and about.participation == Participation.ACTIVE


def _is_counted_or_sealed(about: Assessment) -> bool:
    has_tally = hasattr(about, "result") and about.result.tally_id is not None
    return has_tally or about.plan.state != PlanState.RUNNING
