"""How the votes on a report become a mark out of 100, and that in words."""

from decimal import Decimal
from functools import cached_property

from django.utils.translation import gettext as _

from documents.grades import ranking_of, scale_of
from evaluation.base.core.rounding import figure_text
from evaluation.base.core.wording import join_words
from evaluation.base.roster.models import Membership
from evaluation.base.roster.seats.reported import Mandates, Origin, Report, Votes, grades_imported, reports_of
from evaluation.cycle.meeting.count.standings import NO_FIGURE, Standing
from evaluation.cycle.result.held_reports import result_of
from evaluation.outcomes.appraisal.rules import worth_of, worth_of_grades


def counted_reports(year: int, mandates: Mandates, reader: Membership | None = None) -> list[Report]:
    """Return the year's reports with a result. One that was held here counts once the deputy was told."""
    rated = (report for report in reports_of(mandates, reader, [year]) if report.is_rated and report.outcome)
    return [report for report in rated if (result := result_of(report)) is None or result.notified_at]


def scored_standing(report: Report) -> Standing | None:
    """Return the standing of a report whose ballot asked for scores."""
    standing = result.standing if (result := result_of(report)) else None
    return standing if standing and standing.score else None


class Marks:
    """The marks for a congress's reports of one year."""

    def __init__(self, congress_id: int, year: int) -> None:
        self.congress_id, self.year = congress_id, year

    @cached_property
    def _imported_grades(self) -> set[str]:
        return grades_imported(self.congress_id, self.year)

    def votes(self, report: Report) -> Votes:
        """Return the votes for each grade of the report's scale, the best first. A scored ballot has none."""
        if report.outcome is None or not report.outcome.votes or scored_standing(report):
            return ()
        if report.origin == Origin.HELD:
            return report.outcome.votes
        counts = dict(report.outcome.votes)
        is_one_list = report.origin == Origin.IMPORTED and ranking_of(self._imported_grades)
        return tuple(
            (grade, counts.get(grade, 0)) for grade in scale_of(self._imported_grades if is_one_list else counts)
        )

    def of(self, report: Report) -> Decimal | None:
        """Return a scored ballot's percentage, or the worth of the votes for grades. None without any votes."""
        if standing := scored_standing(report):
            return None if standing.score == NO_FIGURE else standing.per_cent
        votes = self.votes(report)
        return worth_of([count for _grade, count in votes]) if len(votes) > 1 else None

    def scale_in_words(self, report: Report) -> str:
        """Return what a vote for each grade of this report is worth."""
        votes = self.votes(report)
        if not votes:
            return _("The mark for the evaluation is its score as a percentage of the full score.")
        worths = (
            _("%(grade)s %(worth)s") % {"grade": grade, "worth": figure_text(worth)}
            for (grade, _count), worth in zip(votes, worth_of_grades(len(votes)), strict=True)
        )
        return _("The mark for the evaluation is the average of its votes, which count: %(worths)s.") % {
            "worths": join_words(worths)
        }

    def sum_in_words(self, report: Report) -> str:
        """Return (8 × 100 + 7 × 60 + 10 × 0) ÷ 25 = 48.8, or nothing for a report without such votes."""
        counts, mark = [count for _grade, count in self.votes(report)], self.of(report)
        if not counts or mark is None:
            return ""
        products = (
            f"{count} × {figure_text(worth)}" for count, worth in zip(counts, worth_of_grades(len(counts)), strict=True)
        )
        return f"({' + '.join(products)}) ÷ {sum(counts)} = {figure_text(mark)}"
