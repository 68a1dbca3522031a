"""Who reports again because last year's result was poor and the plan says so."""

from collections.abc import Iterator
from typing import Any

from django.db.models import QuerySet

from evaluation.base.roster.models import Membership, PriorReport
from evaluation.base.roster.queries.visible import result_is_readable
from evaluation.cycle.plan.ballots.poor_results import is_poor
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import PlanState, Stage


def reporting_again(plan: Plan, reader: Membership | None = None) -> set[int]:
    """Return the IDs of the deputies.

    Last year's plan decides, also after a change of term. This plan does for results from the office's list.
    A result is not given away here before its deputy was told, nor one from the list that `reader` may not see.
    """
    earlier = Plan.objects.filter(congress=plan.congress_id, year=plan.year - 1).exclude(state=PlanState.CANCELLED)
    return set(_listed_as_poor(plan, reader)).union(*map(_told_to_report_again, earlier))


def plans_with_the_rule(congress_id: int) -> QuerySet[Plan]:
    """Return the plans by which a poor result brings a new report."""
    plans = Plan.objects.filter(congress=congress_id, parameters__after_poor__value__icontains="report_again")
    return plans.exclude(state=PlanState.CANCELLED).order_by()


def years_to_repeat(congress_id: int, years: range) -> set[tuple[int, int]]:
    """Return deputy ID and year of the results after which `reporting_again` names the deputy.

    Show one only to somebody who may read that result.
    """
    ordered: set[tuple[int, int]] = set()
    for plan in plans_with_the_rule(congress_id).filter(year__range=(years.start, years.stop)):
        ordered.update((deputy, plan.year) for deputy in _told_to_report_again(plan))
        ordered.update((deputy, plan.year - 1) for deputy in _listed_as_poor(plan))
    return ordered


def _listed_as_poor(plan: Plan, reader: Membership | None = None) -> Iterator[int]:
    rules = rules_of(plan)
    if "report_again" not in rules.after_poor:
        return
    listed = PriorReport.objects.filter(mandate__term__congress=plan.congress_id, year=plan.year - 1, is_listed=True)
    listed = listed.filter(result_is_readable(reader)) if reader else listed
    for report in listed.select_related("mandate"):
        if _is_listed_as_poor(report, rules):
            yield report.mandate.deputy_id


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
