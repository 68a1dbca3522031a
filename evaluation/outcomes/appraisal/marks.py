"""How the votes of an evaluation become a mark out of 100, and that in words."""

from collections.abc import Sequence
from decimal import Decimal
from typing import Any

from django.db.models import F, QuerySet
from django.utils.translation import gettext as _

from evaluation.base.core.rounding import figure_text
from evaluation.base.core.wording import join_words
from evaluation.cycle.meeting.count.standings import NO_FIGURE
from evaluation.cycle.result.models import GradeCount, Result
from evaluation.outcomes.appraisal.rules import worth_of, worth_of_grades


def counted_results(year: int, mandates: QuerySet[Any, Any]) -> QuerySet[Result]:
    """Return the year's results of these mandates, each with its `mandate`. One counts once the deputy was told."""
    told = Result.objects.filter(
        assessment__plan__year=year, assessment__mandate__in=mandates, notified_at__isnull=False
    )
    return told.annotate(mandate=F("assessment__mandate")).prefetch_related("grades")


def mark_of(result: Result) -> Decimal | None:
    """Return a scored ballot's percentage, or the worth of the votes for grades. None if nobody voted."""
    if (standing := result.standing) and standing.score:
        return None if standing.score == NO_FIGURE else standing.per_cent
    return worth_of([grade.count for grade in result.grades.all()])


def _graded(result: Result) -> Sequence[GradeCount]:
    """Return the votes from which the mark is made; none for a scored ballot."""
    is_scored = result.standing and result.standing.score
    return [] if is_scored else list(result.grades.all())


def scale_in_words(result: Result) -> str:
    """Return what a vote for each grade of this result is worth."""
    grades = _graded(result)
    if not grades:
        return _("The mark for the evaluation is its score as a percentage of the full score.")
    worths = (
        _("%(grade)s %(worth)s") % {"grade": grade.grade, "worth": figure_text(worth)}
        for grade, worth in zip(grades, worth_of_grades(len(grades)), strict=True)
    )
    return _("The mark for the evaluation is the average of its votes, which count: %(worths)s.") % {
        "worths": join_words(worths)
    }


def sum_in_words(result: Result) -> str:
    """Return (8 × 100 + 7 × 60 + 10 × 0) ÷ 25 = 48.8, or nothing for a result without such votes."""
    grades, mark = _graded(result), mark_of(result)
    if not grades or mark is None:
        return ""
    products = (
        f"{grade.count} × {figure_text(worth)}"
        for grade, worth in zip(grades, worth_of_grades(len(grades)), strict=True)
    )
    return f"({' + '.join(products)}) ÷ {sum(grade.count for grade in grades)} = {figure_text(mark)}"
