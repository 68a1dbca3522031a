"""Saves the office's list of earlier reports."""

from collections.abc import Sequence

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership, PriorReport
from evaluation.outcomes.figures.term.transitions import IMPORT_REPORTS

SAVED = ("is_listed", "day", "voters", "votes", "grade", "problem", "is_rectified", "is_settled")  # what a list sets


@action(IMPORT_REPORTS)
def import_reports(*, congress: Congress, reports: Sequence[PriorReport], by: Membership) -> Logged[int]:
    """Save the reports of a `ReportList`. One that has an ID is written over the stored row."""
    stored = [report for report in reports if report.pk]
    PriorReport.objects.filter(mandate__term__congress=congress).bulk_update(stored, SAVED, batch_size=100)
    PriorReport.objects.bulk_create(report for report in reports if not report.pk)
    return Logged(len(reports), {"reports": len(reports)})
