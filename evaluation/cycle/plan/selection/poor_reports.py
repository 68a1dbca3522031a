"""The one query that says who had a poor result, whether it was counted here or came in a file."""

from collections.abc import Collection, Sequence
from typing import NamedTuple

from documents.grades import is_failing
from evaluation.base.roster.models import Membership
from evaluation.base.roster.seats.reported import Mandates, Origin, Outcome, Report, reports_of
from evaluation.cycle.plan.ballots.poor_results import is_poor
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import IN_FORCE, Stage, SubjectKind


class PoorReport(NamedTuple):
    """`plan` is the one whose rules decided. A result from a file has none in an office that has made no plan."""

    report: Report
    plan: Plan | None

    @property
    def calls_for_talk(self) -> bool:
        return self.plan is not None and "talk" in rules_of(self.plan).after_poor


def poor_reports(
    congress_id: int, mandates: Mandates, reader: Membership | None = None, years: Collection[int] | None = None
) -> list[PoorReport]:
    """Return the reports with a poor result that their deputy knows, and that `reader` may see."""
    return poor_among(congress_id, reports_of(mandates, reader, years))


def poor_among(congress_id: int, reports: Sequence[Report]) -> list[PoorReport]:
    """Return the same for reports that were read already.

    A result that was counted here is judged by its own plan, and one from a file by the plan nearest to its year.
    """
    rated = [(report, report.outcome) for report in reports if report.is_rated and report.outcome]
    plans = Plan.objects.filter(congress=congress_id, subjects=SubjectKind.DEPUTY, state__in=IN_FORCE)
    by_id = plans.in_bulk() if rated else {}
    rules = {pk: rules_of(plan) for pk, plan in by_id.items()}
    poor = []
    for report, outcome in rated:
        if report.origin == Origin.HELD:
            plan = by_id.get(outcome.record.assessment.plan_id)
            is_meant = plan is not None and is_told_as_poor(outcome, plan, rules[plan.pk])
        else:
            plan = _nearest(by_id.values(), report.year)
            is_meant = is_filed_as_poor(outcome, rules[plan.pk] if plan else None)
        if is_meant:
            poor.append(PoorReport(report, plan))
    return poor


def _nearest(plans: Collection[Plan], year: int) -> Plan | None:
    return min(plans, key=lambda plan: (not plan.is_year, abs(plan.year - year), -plan.pk), default=None)


def is_told_as_poor(outcome: Outcome, plan: Plan, rules: Rules) -> bool:
    """Return whether a result of this plan is poor, and its deputy has been told."""
    result = outcome.record
    is_told = result.notified_at is not None or result.state != "graded" or Stage.FEEDBACK in plan.on_paper
    return is_told and is_poor(
        rules,
        result.grade,
        dict(outcome.votes),
        abstained=result.abstained,
        invalid=result.invalid_rows,
        due=result.due,
        present=result.present,
        last=result.is_last,
    )


def is_filed_as_poor(outcome: Outcome, rules: Rules | None) -> bool:
    """Return whether a result from a file is poor. Its grade decides, or its votes where the plan gives no grades."""
    if outcome.grade:
        return is_failing(outcome.grade) or (rules is not None and is_poor(rules, outcome.grade, {}))
    if rules is None or rules.grading or not outcome.votes:
        return False
    abstained = outcome.abstained + outcome.unaccounted
    return is_poor(rules, "", dict(outcome.votes), abstained=abstained, invalid=outcome.invalid)
