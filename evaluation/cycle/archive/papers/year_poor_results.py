"""The poor results of a year, as facts for its bulletin and its report upward."""

from collections.abc import Sequence
from dataclasses import replace

from documents.speaking import in_chinese
from documents.statements.poor_results import NO_POOR_RESULTS, PoorResult, PoorResults
from evaluation.cycle.plan.ballots.poor_results import good_grades, poor_grades
from evaluation.cycle.plan.ballots.words import is_decision, threshold_words
from evaluation.cycle.plan.kinds import PassMark
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.parameters import Rules
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.wording import votes_for
from evaluation.cycle.result.grading.poor_results import is_judged_by_votes, is_poor_result
from evaluation.cycle.result.models import Result


def poor_results_among(plan: Plan, rated: Sequence[Result]) -> PoorResults:
    """Return the poor ones among these results, by name. A vote on projects has none."""
    rules = rules_of(plan)
    if is_decision(plan.subjects, rules.ballot):
        return NO_POOR_RESULTS
    named = (
        PoorResult(result.assessment.subject.name, result.grade * (result.grade in poor_grades(rules)), result.is_last)
        for result in rated
        if is_poor_result(result, rules)
    )
    has_pass_mark = isinstance(rules.poor_votes, PassMark)
    return PoorResults(
        named=tuple(named),
        judged=sum(is_judged_by_votes(result, rules) for result in rated),
        votes=_poor_votes(rules) if poor_grades(rules) else "",
        has_pass_mark=has_pass_mark,
        passing_grades=len(good_grades(rules)) if has_pass_mark and not rules.grading else 0,
    )


def without_names(poor: PoorResults) -> PoorResults:
    """Return them for a paper that only counts. A last place is a rank, which its table shows."""
    by_votes = sum(not (row.grade or row.is_last) for row in poor.named)
    has_last_place = any(row.is_last for row in poor.named)
    return replace(poor, named=(), unnamed=by_votes, has_pass_mark=poor.has_pass_mark and not has_last_place)


def _poor_votes(rules: Rules) -> str:
    with in_chinese():
        if isinstance(rules.poor_votes, PassMark):
            return f"{votes_for(good_grades(rules))}未{threshold_words(rules.poor_votes)}"
        return votes_for(poor_grades(rules)) + threshold_words(rules.poor_votes)
