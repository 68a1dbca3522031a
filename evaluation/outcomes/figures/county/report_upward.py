"""Makes a plan's report agree with the office's return: in the results that leave, and in what was stated."""

from collections import Counter
from dataclasses import replace
from functools import partial

from django.db.models import Q

from documents.facts.upward import StatedYear
from evaluation.cycle.archive.papers.names_upward import levels_above
from evaluation.cycle.archive.papers.private_grades import CountedGrades
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.facts import level_word
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.grading.poor_results import is_judged_by_votes, is_poor_result
from evaluation.cycle.result.models import Result
from evaluation.outcomes.figures.county.disclosure import Results, disclosure
from evaluation.outcomes.figures.county.own_year import (
    has_result_since_stated,
    latest_results,
    own_year,
    plans_of_year,
    result_row,
)
from evaluation.outcomes.figures.county.sent import keep_trace, traces_of
from evaluation.outcomes.figures.county.stated import figures_stated
from evaluation.outcomes.figures.county.traces import GRADES, Trace, is_telling
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult
from evaluation.outcomes.figures.returns.queries import lower_offices


def grades_leaving(plan: Plan, named: Q) -> CountedGrades:
    """Count the private grades that may leave. `named` selects the results that the report gives by name."""
    congress, (results, stand_ins) = plan.congress, _results(plan, named)
    earlier = traces_of(congress, plan.year)
    leaving = disclosure(Contents(congress.name, plan.year), results, (), earlier, levels_above(congress))
    grades: Counter[str] = Counter()
    for total in leaving.contents.unnamed:
        grades += Counter(dict(total.grades))
    trace = leaving.trace
    # Only the return asks whether a correction may leave. The report holds no votes.
    if leaving.is_telling or stand_ins:
        trace = Trace(named=trace["named"], sums=[total for total in trace["sums"] if total["of"] == GRADES])
        if is_telling(trace, earlier):
            grades, trace = Counter(), Trace(named=trace["named"], sums=[])
    withheld = sum(bool(result.grade) for result in results.private) - grades.total()
    note_sent = partial(keep_trace, congress, plan.year, trace, earlier)
    if stand_ins:
        return CountedGrades(Counter(), 0, note_sent, Counter({stand_ins[grade]: n for grade, n in grades.items()}))
    return CountedGrades(grades, withheld, note_sent)


def stated_year(plan: Plan) -> StatedYear:
    """Return the figures of the return that a statement has changed. An office with lower ones reports in its sum."""
    congress = plan.congress
    if not (plan.is_year and plan.is_about_deputies and figures_stated(congress, plan.year)):
        return StatedYear()
    own = own_year(congress, plan.year)
    figures, recorded = own.figures, own.recorded
    if recorded is None or lower_offices(congress).exists():
        return StatedYear()
    levels = tuple(
        (row.level and f"{level_word(row.level, plan)}人大", row.deputies, row.reported, row.reported_in_term)
        for row in figures.levels
    )
    problems = figures.problems_raised, figures.problems_solved
    return StatedYear(
        meetings=figures.meetings if figures.meetings != recorded.meetings else None,
        voters=figures.voters if figures.voters != recorded.voters else None,
        levels=levels if figures.levels != recorded.levels else (),
        problems=problems if problems != (recorded.problems_raised, recorded.problems_solved) else None,
    )


def has_stale_figures(plan: Plan) -> bool:
    """Tell whether the figures stated for the plan's year are older than one of that year's results."""
    stated = figures_stated(plan.congress, plan.year) if plan.is_year and plan.is_about_deputies else {}
    return has_result_since_stated(plan.congress, plan.year, stated)


def _results(plan: Plan, named: Q) -> tuple[Results, dict[str, bool]]:
    """Return the plan's results as the rows that they are in the office's return, and the grades that stand in.

    Where the plan gives no grades, the lowest on its ballot stands in for a poor result and the best for any other.
    The rules that withhold grades then withhold the number of poor results too.
    """
    of_year = plans_of_year(plan.congress, plan.year) if plan.is_about_deputies else Plan.objects.none()
    stored = Result.objects.filter(Q(assessment__plan=plan) | Q(assessment__plan__in=of_year))
    by_name = set(stored.filter(named).values_list("pk", flat=True))
    rows = stored.select_related("assessment__mandate__deputy", "assessment__mandate__constituency")
    rated = list(rows.prefetch_related("grades").order_by("pk"))
    counting = set(latest_results(rated))
    office = plan.congress.name if plan.is_about_deputies else plan.code  # departments are in no return
    rules = rules_of(plan)
    has_no_grades = all(is_judged_by_votes(result, rules) for result in rated if result.assessment.plan_id == plan.pk)
    stand_ins: dict[str, bool] = {}
    public: list[NamedResult] = []
    private: list[NamedResult] = []
    elsewhere: list[NamedResult] = []
    for result in rated:
        row = result_row(office, result)
        if result not in counting:  # a later result of the deputy is in the return, and must not be taken for this one
            row = replace(row, name=f"{row.name} {result.pk}")
        if result.assessment.plan_id != plan.pk:
            elsewhere.append(row)
        elif result.pk in by_name:
            public.append(row)
        elif has_no_grades and row.votes:
            is_poor = is_poor_result(result, rules)
            grade, _count = row.votes[-1 if is_poor else 0]
            stand_ins[grade] = is_poor
            private.append(replace(row, grade=grade))
        else:
            private.append(row)
    return Results(public, private, elsewhere=elsewhere), stand_ins
