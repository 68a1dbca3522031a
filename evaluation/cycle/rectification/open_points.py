"""Problems of last year that are still open, for the report that is drafted from the records."""

from collections.abc import Iterator

from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.queries import left_from_last_year, left_open_before, unresolved
from evaluation.cycle.report.hooks import OPEN_POINTS
from evaluation.cycle.report.open_points import day_in_words


@OPEN_POINTS.register
def problems(assessment: Assessment) -> Iterator[str]:
    """Those carried over already, and those that this year's list will take over."""
    here = left_from_last_year(assessment) & unresolved(assessment)
    for one in (*here, *left_open_before(assessment.plan, [assessment.subject.deputy_id or 0])):
        measure = f"；措施：{one.measure.rstrip('。')}" if one.measure else ""
        yield f"整改：{one.problem.rstrip('。')}{measure}{day_in_words(one.due_on)}。"
