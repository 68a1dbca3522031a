"""To-dos for a report: the deputy drafts or revises it, and the reviewer reviews it."""

from collections.abc import Iterator, Sequence

from django.utils.translation import gettext_lazy as _

from evaluation.base.core.models import Todo
from evaluation.base.core.todos import Kind
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.plan.todos import about_deputies, ask_deputy, ask_reviewer, last_day
from evaluation.cycle.report.states import ReportState

DRAFT = Kind(
    "report.draft",
    _("Write and submit your duty report"),
    "write_report",
    ("report.submit_report",),
    to_record=_("Record the duty report"),
)
REVISE = Kind(
    "report.revise",
    _("Revise your duty report using the comments and resubmit it"),
    "write_report",
    ("report.submit_report",),
    to_record=_("Record the revised duty report"),
)
REVIEW = Kind(
    "report.review", _("Review the duty report"), "review_report", ("report.accept_report", "report.return_report")
)


@about_deputies("report", without=["report__draft"])
def report_todos(assessments: Sequence[Assessment]) -> Iterator[Todo]:
    for about in assessments:
        report = getattr(about, "report", None)
        # a meeting that was held on paper is past its reports, whatever is known of them here
        if report is None or getattr(getattr(about, "result", None), "tally_id", None):
            continue
        match report.state:
            case ReportState.DRAFTING:
                yield ask_deputy(DRAFT, about, report.due_on)
            case ReportState.RETURNED:
                yield ask_deputy(REVISE, about, report.due_on)
            case ReportState.SUBMITTED:
                yield ask_reviewer(REVIEW, about, last_day(about, Stage.REVIEW))
