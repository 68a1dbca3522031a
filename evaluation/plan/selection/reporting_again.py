"""Who reports again because last year's result was poor and the plan says so."""

from collections.abc import Iterator
from typing import Any

from evaluation.plan.ballots.poor_results import is_poor
from evaluation.plan.models import Assessment, Plan
from evaluation.plan.parameters import Rules
from evaluation.plan.queries import rules_of
from evaluation.plan.states import PlanState, Stage
from evaluation.roster.models import Membership, PriorReport
from evaluation.roster.queries.reported import result_is_readable


def reporting_again(plan: Plan, reader: Membership | None = None) -> set[int]:
    """Return the IDs of the deputies.

    Last year's plan decides. This plan does for results from the office's list, and must agree after a change of term.
    A result is not given away here before its deputy was told, nor one from the list that `reader` may not see.
    """
    rules = rules_of(plan)
    earlier = Plan.objects.filter(congress=plan.congress_id, year=plan.year - 1).exclude(state=PlanState.CANCELLED)
    deputies: set[int] = set()
    if "report_again" in rules.after_poor:
        listed = PriorReport.objects.filter(mandate__term__congress=plan.congress_id, year=plan.year - 1)
        listed = listed.filter(result_is_readable(reader)) if reader else listed
        reports = listed.filter(is_listed=True).select_related("mandate")
        deputies = {report.mandate.deputy_id for report in reports if _is_listed_as_poor(report, rules)}
    elif plan.term:
        earlier = earlier.exclude(term__number__lt=plan.term.number)
    return deputies.union(*map(_told_to_report_again, earlier))


def _told_to_report_again(former: Plan) -> Iterator[int]:
    rules = rules_of(former)
    if "report_again" not in rules.after_poor:
        return
    rated = Assessment.objects.filter(plan=former, result__isnull=False, mandate__isnull=False)
    if Stage.FEEDBACK not in former.on_paper:
        rated = rated.filter(result__notified_at__isnull=False)
    for about in rated.select_related("mandate", "result").prefetch_related("result__grades"):
        result = about.result
        counts = {row.grade: row.count for row in result.grades.all()}
        others: dict[str, Any] = {"abstained": result.abstained, "invalid": result.invalid_rows, "last": result.is_last}
        if is_poor(rules, result.grade, counts, due=result.due, present=result.present, **others):
            yield about.subject.deputy_id or 0


def _is_listed_as_poor(report: PriorReport, rules: Rules) -> bool:
    """Votes decide only where the plan gives no grades. Voters whom no column accounts for count as abstaining."""
    if report.grade or rules.grading or not report.votes:
        return bool(report.grade) and is_poor(rules, report.grade, {})
    counts = dict(report.votes)
    unlisted = max((report.voters or 0) - sum(counts.values()), 0)
    abstained, invalid = counts.pop("弃权", 0) + unlisted, counts.pop("无效", 0)
    return is_poor(rules, "", counts, abstained=abstained, invalid=invalid)
