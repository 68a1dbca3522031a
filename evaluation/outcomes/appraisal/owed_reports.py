"""Who was due to report in an appraisal's year and did not."""

from datetime import date, timedelta

from django.db.models import F, Q, QuerySet

from evaluation.base.roster.coverage import Rule, deadline
from evaluation.base.roster.models import Mandate
from evaluation.base.roster.queries.composition import coverage_candidates
from evaluation.base.roster.seats.own_terms import day_of_longer_term
from evaluation.base.roster.seats.reported import reported_years
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import IN_FORCE, NO_YEAR, Participation
from evaluation.outcomes.appraisal.models import Appraisal


def owing_a_report(appraisal: Appraisal, mandates: QuerySet[Mandate]) -> set[int]:
    """Return the IDs of the mandates that were on the year's list or out of time, and have no report in that year."""
    reported = reported_years(mandates, day_of_longer_term(appraisal.year))
    ended_with_term = Q(participation=Participation.WITHDRAWN, mandate__ended_on=F("mandate__term__ended_on"))
    listed = Assessment.objects.filter(
        Q(participation=Participation.ACTIVE) | ended_with_term,
        plan__year=appraisal.year,
        plan__state__in=IN_FORCE,
        mandate__in=mandates,
    )
    due = set(listed.values_list("mandate", flat=True)) | _out_of_time(appraisal, reported)
    return {mandate for mandate in due if mandate and appraisal.year not in reported.get(mandate, ())}


def _out_of_time(appraisal: Appraisal, reported: dict[int, set[int]]) -> set[int]:
    """Return whose last year has come under the coverage rule of the term's latest plan. Without a rule, nobody's."""
    term, year = appraisal.term, appraisal.year
    plans = Plan.objects.filter(congress=appraisal.congress_id, term=term, year__lte=year, state__in=IN_FORCE)
    plan = plans.exclude(process__in=NO_YEAR).order_by("year", "pk").last() if term else None
    if term is None or plan is None:
        return set()
    rules = rules_of(plan)
    if not (rules.coverage.every_years or rules.coverage.once_a_term):
        return set()
    rule = Rule(rules.coverage.every_years or 0, rules.coverage.once_a_term)
    day = min(date(year, 12, 31), (term.ended_on or date.max) - timedelta(days=1))
    levels = [rules.coverage.due_level] if rules.coverage.due_level else rules.reporting_level
    candidates = coverage_candidates(
        term, on=day_of_longer_term(year), levels=levels, reported=reported, running_on=day
    )
    return {candidate.key for candidate in candidates if (deadline(candidate, year, rule) or year + 1) <= year}
