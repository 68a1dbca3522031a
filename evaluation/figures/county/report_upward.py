"""Passes the results of a plan's report to another office through the rule for all that leaves."""

from collections import Counter
from dataclasses import replace
from functools import partial

from django.db.models import Q

from evaluation.archive.papers.names_upward import levels_above
from evaluation.archive.papers.private_grades import CountedGrades
from evaluation.figures.county.disclosure import Results, disclosure
from evaluation.figures.county.own_year import latest_results, plans_of_year, result_row
from evaluation.figures.county.sent import keep_trace, traces_of
from evaluation.figures.returns.contents import Contents, NamedResult
from evaluation.plan.models import Plan
from evaluation.result.models import Result


def grades_leaving(plan: Plan, named: Q) -> CountedGrades:
    """Count the private grades that may leave. `named` selects the results that the report gives by name."""
    congress, results = plan.congress, _results(plan, named)
    earlier = traces_of(congress, plan.year)
    leaving = disclosure(Contents(congress.name, plan.year), results, (), earlier, levels_above(congress))
    grades: Counter[str] = Counter()
    for total in leaving.contents.unnamed:
        grades += Counter(dict(total.grades))
    withheld = sum(bool(result.grade) for result in results.private) - grades.total()
    return CountedGrades(grades, withheld, partial(keep_trace, congress, plan.year, leaving.trace, earlier))


def _results(plan: Plan, named: Q) -> Results:
    """Return the plan's results as the rows that they are in the office's return."""
    of_year = plans_of_year(plan.congress, plan.year) if plan.is_about_deputies else Plan.objects.none()
    stored = Result.objects.filter(Q(assessment__plan=plan) | Q(assessment__plan__in=of_year))
    by_name = set(stored.filter(named).values_list("pk", flat=True))
    rows = stored.select_related("assessment__mandate__deputy", "assessment__mandate__constituency")
    rated = list(rows.prefetch_related("grades").order_by("pk"))
    counting = set(latest_results(rated))
    office = plan.congress.name if plan.is_about_deputies else plan.code  # departments are in no return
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
        else:
            private.append(row)
    return Results(public, private, elsewhere=elsewhere)
