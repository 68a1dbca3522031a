"""Who reports again because last year's result was poor and the plan says so."""

from collections.abc import Iterator, Sequence

from django.db.models import QuerySet

from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.seats.reported import Origin, Report, reports_of
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.selection.poor_reports import is_filed_as_poor, is_told_as_poor
from evaluation.cycle.plan.states import PlanState


def reporting_again(plan: Plan, reader: Membership | None = None, *, year: int = 0) -> set[int]:
    """Return the IDs of the deputies who report again in the plan's year, or in `year` under the same rules.

    Last year's plan decides, also after a change of term. This plan does for results that came in a file.
    A result is not given away here before its deputy was told, nor one from a file that `reader` may not see.
    """
    last_year, seats = (year or plan.year) - 1, Mandate.objects.filter(term__congress=plan.congress_id)
    deputies: set[int] = set()
    if earlier := list(plans_with_the_rule(plan.congress_id).filter(year=last_year)):
        reports = reports_of(seats, None, [last_year])
        deputies.update(*(_told_to_report_again(former, reports) for former in earlier))
    if "report_again" in rules_of(plan).after_poor:
        deputies.update(_filed_as_poor(plan, reports_of(seats, reader, [last_year]), last_year))
    return deputies


def plans_with_the_rule(congress_id: int) -> QuerySet[Plan]:
    """Return the plans by which a poor result brings a new report."""
    plans = Plan.objects.filter(congress=congress_id, parameters__after_poor__value__icontains="report_again")
    return plans.exclude(state=PlanState.CANCELLED).order_by()


def years_to_repeat(congress_id: int, years: range) -> set[tuple[int, int]]:
    """Return deputy ID and year of the results after which `reporting_again` names the deputy.

    Show one only to somebody who may read that result.
    """
    plans = list(plans_with_the_rule(congress_id).filter(year__range=(years.start, years.stop)))
    decided = {year for plan in plans for year in (plan.year - 1, plan.year)}
    reports = reports_of(Mandate.objects.filter(term__congress=congress_id), None, decided)
    ordered: set[tuple[int, int]] = set()
    for plan in plans:
        ordered.update((deputy, plan.year) for deputy in _told_to_report_again(plan, reports))
        ordered.update((deputy, plan.year - 1) for deputy in _filed_as_poor(plan, reports, plan.year - 1))
    return ordered


def _filed_as_poor(plan: Plan, reports: Sequence[Report], year: int) -> Iterator[int]:
    rules = rules_of(plan)
    for report in reports:
        is_filed = report.origin != Origin.HELD and report.year == year
        if is_filed and report.outcome and is_filed_as_poor(report.outcome, rules):
            yield report.deputy_id


def _told_to_report_again(former: Plan, reports: Sequence[Report]) -> Iterator[int]:
    rules = rules_of(former)
    for row in (row for report in reports for row in report.rows if row.origin == Origin.HELD):
        outcome = row.outcome
        if outcome and outcome.record.assessment.plan_id == former.pk and is_told_as_poor(outcome, former, rules):
            yield row.deputy_id
