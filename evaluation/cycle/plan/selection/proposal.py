"""Proposes who should report under a plan by applying the coverage rule to earlier years' reports.

The coverage rule says how often each deputy must report, such as once a term and within three years, and what share of
the deputies reports each year. This module reads the data; `evaluation/base/roster/coverage.py` does the calculation.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import date
from fractions import Fraction

from django.db.models import Exists, OuterRef, Q, QuerySet

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.coverage import Candidate, Proposal, Rule, deadline, propose, review
from evaluation.base.roster.models import DeputyGroup, Mandate, Membership
from evaluation.base.roster.queries.composition import coverage_candidates
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.seats.levels import one_to_report
from evaluation.base.roster.seats.own_terms import Service, services
from evaluation.base.roster.seats.reported import years_in_service
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of, schedule_of
from evaluation.cycle.plan.selection.reporting_again import reporting_again
from evaluation.cycle.plan.states import Participation, PlanState, Stage


def proposal(plan: Plan, group_id: int | None = None, mandates: Sequence[Mandate] = ()) -> Proposal | None:
    """Return who should report in the plan's year, or None if the plan has no coverage rule or no term.

    With `group_id`, the proposal is made for all groups and then cut down to that group. A caller that has already
    loaded `eligible(plan)` passes it as `mandates`, to save a query.
    """
    inputs = _candidates_and_rule(plan, None)
    if inputs is None:
        return None
    candidates, rule = inputs
    if level := rules_of(plan).coverage.share_level:
        seats = mandates if mandates and group_id is None else eligible(plan)
        in_share = {seat.pk for seat in seats if getattr(seat, "in_share", False)}
        candidates = [
            replace(each, level=level) if each.key in in_share else replace(each, in_share=False) for each in candidates
        ]
    whole = propose(candidates, year=plan.year, rule=rule)
    if group_id is None:
        return whole
    name = DeputyGroup.objects.get(pk=group_id).name
    return Proposal(plan.year, tuple(group for group in whole.groups if group.group == name))


def covered(plan: Plan, group_id: int | None = None) -> list[tuple[str, int, int]]:
    """Return for each group its name, how many have reported in this term including this year, and its size."""
    # The day only decides who is on leave, which changes none of these figures.
    inputs = _candidates_and_rule(plan, group_id, on=date(plan.year, 12, 31))
    if inputs is None:
        return []
    candidates, rule = inputs
    groups = propose(candidates, year=plan.year + 1, rule=rule).groups
    return [(group.group, group.reported, group.size) for group in groups]


@dataclass(frozen=True, slots=True)
class LeftOff:
    """Somebody who must report in the plan's year and is not on its list.

    `last` is the last year in which the rule lets the deputy report. `reported` holds the years of earlier reports.
    `leave` is the reason why the deputy cannot report this year, or empty.
    """

    mandate: Mandate
    last: int
    reported: tuple[int, ...]
    leave: str


def left_off(plan: Plan, group_id: int | None = None) -> list[LeftOff]:
    """Return the deputies who must report this year under the coverage rule but are missing from the plan's list."""
    inputs = _candidates_and_rule(plan, group_id) if rules_of(plan).coverage.every_years else None
    if inputs is None:
        return []
    candidates, rule = inputs
    chosen = set(plan.assessments.values_list("mandate_id", flat=True))
    missing = {key for caution in review(candidates, chosen, year=plan.year, rule=rule) for key in caution.keys}
    mandates = Mandate.objects.select_related("deputy", "group").in_bulk(missing)
    return [
        LeftOff(mandates[c.key], deadline(c, plan.year, rule) or plan.year, c.reported, c.leave)
        for c in candidates
        if c.key in missing
    ]


def is_spread(plan: Plan) -> bool:
    """Return whether the plan's coverage rule spreads the reports over the years, and so proposes who reports."""
    rule = rules_of(plan).coverage
    return bool(rule.every_years or (rule.once_a_term and rule.share_a_year))


def _candidates_and_rule(
    plan: Plan, group_id: int | None, on: date | None = None
) -> tuple[list[Candidate], Rule] | None:
    """Return the deputies who could report and the coverage rule, or None if the plan has no such rule or no term.

    Deputies who are on leave on the day `on` are deferred. It defaults to the first day of the meetings.
    """
    return _cached_candidates_and_rule((plan, group_id, on))


@once_per_page
def _cached_candidates_and_rule(key: tuple[Plan, int | None, date | None]) -> tuple[list[Candidate], Rule] | None:
    plan, group_id, on = key  # `once_per_page` caches functions of one argument
    rules = rules_of(plan)
    if plan.term is None or not is_spread(plan):
        return None
    seats = eligible(plan, group_id)
    day = heard_on(plan)
    served = services(_reporting_seats(plan), day)
    reported = years_heard(plan, served)
    candidates = coverage_candidates(plan.term, on=on or day, reported=reported, among=seats, served=served)
    if rules.coverage.due_level:
        due = set(seats.filter(_holds_seat_at(rules.coverage.due_level)).values_list("pk", flat=True))
        candidates = [replace(candidate, has_deadline=candidate.key in due) for candidate in candidates]
    rule = Rule(
        every_years=rules.coverage.every_years,
        once_a_term=rules.coverage.once_a_term,
        share=rules.coverage.share_a_year or Fraction(0),
        at_least=rules.coverage.at_least,
    )
    return candidates, rule


def proposed_mandates(plan: Plan, group_id: int | None = None, reader: Membership | None = None) -> list[Mandate]:
    """Return the proposed mandates in roster order. Without a coverage rule, these are all who have not reported yet.

    Deputies who must report again after a poor result are included too, if `reader` may know of that result.
    """
    mandates = list(eligible(plan, group_id))
    proposed = proposal(plan, group_id, mandates)
    if proposed is None:
        reported = years_heard(plan)
        chosen = {mandate.pk for mandate in mandates if not any(year <= plan.year for year in reported[mandate.pk])}
    else:
        chosen = set(proposed.chosen)
    again = reporting_again(plan, reader)
    return [mandate for mandate in mandates if mandate.pk in chosen or mandate.deputy_id in again]


def _reporting_seats(plan: Plan) -> QuerySet[Mandate]:
    levels = rules_of(plan).reporting_level
    return Mandate.objects.filter(not_ended(), deputy__congress=plan.congress_id, level__in=levels)


def years_heard(plan: Plan, served: Mapping[int, Service] | None = None) -> dict[int, set[int]]:
    """Return, by mandate ID, the years of this term in which each deputy who may report under the plan has reported.

    For a deputy with seats at two levels, only years that lie in both terms count, so a report is due if either seat
    needs one. A caller that has already loaded the `services` of the seats passes them as `served`.
    """
    seats = _reporting_seats(plan)
    served = services(seats, heard_on(plan)) if served is None else served
    years = years_in_service(seats, served)
    by_person = defaultdict(list)
    for mandate_id, service in served.items():
        by_person[service.seat.deputy_id, service.seat.term_id].append(mandate_id)
    for held in by_person.values():
        in_every_term = set.intersection(*(years[mandate_id] for mandate_id in held))
        years.update(dict.fromkeys(held, in_every_term))
    return years


def still_due(plan: Plan, reader: Membership | None = None) -> list[Mandate]:
    """Return who must still report after the plan's year: for the first time in the term, or again under the rule.

    Deputies who must report again after a poor result are included, if `reader` may know of that result.
    """
    rule, reported = rules_of(plan).coverage, years_heard(plan)
    again = reporting_again(plan, reader, year=plan.year + 1)
    mandates = eligible(plan).filter(Q(_holds_seat_at(rule.due_level)) | Q(deputy__in=again) if rule.due_level else Q())
    counts_from = plan.year + 2 - rule.every_years if rule.every_years and not rule.once_a_term else 0
    return [
        mandate
        for mandate in mandates
        if mandate.deputy_id in again or not any(year >= counts_from for year in reported[mandate.pk])
    ]


def deferred_in(congress_id: int, year: int) -> set[int]:
    """Return the IDs of the deputies whose report of that year was deferred."""
    listed = Assessment.objects.filter(plan__congress=congress_id, plan__year=year, mandate__isnull=False)
    deferred = listed.filter(participation=Participation.DEFERRED).exclude(plan__state=PlanState.CANCELLED)
    return set(deferred.values_list("mandate__deputy", flat=True))


def eligible(plan: Plan, group_id: int | None = None) -> QuerySet[Mandate]:
    """Return one current mandate for each deputy who may report under this plan.

    If the rule's yearly share applies to one level only, the annotation `in_share` says whether the deputy holds a seat
    at that level.
    """
    mandates = _reporting_seats(plan).select_related("deputy", "group", "term")
    if plan.term_id:  # while the next term is entered ahead, two terms have mandates that have not ended
        mandates = mandates.filter(
            Q(term=plan.term_id) | ~Exists(Mandate.objects.filter(not_ended(), term=plan.term_id))
        )
    mandates = one_to_report(mandates, listed=Q(pk__in=plan.assessments.exclude(mandate=None).values("mandate")))
    if group_id is not None:
        mandates = mandates.filter(group_id=group_id)
    if level := rules_of(plan).coverage.share_level:
        mandates = mandates.annotate(in_share=_holds_seat_at(level))
    return mandates.order_by("group__order", "pk")


def _holds_seat_at(level: str) -> Exists:
    return Exists(Mandate.objects.filter(not_ended(), deputy=OuterRef("deputy"), term=OuterRef("term"), level=level))


def replacements(leaving: Assessment) -> QuerySet[Mandate]:
    """Return who may report instead of this deputy: those not yet in the plan, of the same group if there is one."""
    listed = leaving.plan.assessments.exclude(mandate=None).values("mandate__deputy")
    return eligible(leaving.plan, leaving.group_id).exclude(deputy__in=listed)


def heard_on(plan: Plan) -> date:
    """Return the first day scheduled for the meetings, or 31 December if the plan schedules none."""
    days = schedule_of(plan).get(Stage.MEETING)
    return days[0] if days else date(plan.year, 12, 31)
