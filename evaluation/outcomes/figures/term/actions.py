"""Saving the office's list of earlier reports, and recording that the table of a term went out."""

from collections.abc import Sequence

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Congress, Membership, PriorReport, Term
from evaluation.outcomes.figures.models import GivenTable
from evaluation.outcomes.figures.term.transitions import GIVE_TABLE, IMPORT_REPORTS, TAKE_BACK_TABLE

SAVED = ("is_listed", "day", "voters", "votes", "grade", "problem", "is_rectified", "is_settled")  # what a list sets


@action(IMPORT_REPORTS)
def import_reports(*, congress: Congress, reports: Sequence[PriorReport], by: Membership) -> Logged[int]:
    """Save the reports of a `ReportList`. One that has an ID is written over the stored row."""
    stored = [report for report in reports if report.pk]
    PriorReport.objects.filter(mandate__term__congress=congress).bulk_update(stored, SAVED, batch_size=100)
    PriorReport.objects.bulk_create(report for report in reports if not report.pk)
    return Logged(len(reports), {"reports": len(reports)})


@action(GIVE_TABLE)
def give_table(*, term: Term, by: Membership) -> Logged[GivenTable]:
    """Record that the whole table went out as it now stands. One that went out earlier stays on record."""
    return Logged(GivenTable.objects.create(term=term), {"number": term.number}, about=term)


@action(TAKE_BACK_TABLE)
def take_back_table(*, given: GivenTable, by: Membership) -> Logged[None]:
    """Delete a record that was made by mistake, and with it the kept paper."""
    term = given.term
    given.delete()
    return Logged(None, {"number": term.number}, about=term)
