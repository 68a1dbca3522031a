"""Who reported in a year, measured against the roster."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from datetime import date
from typing import Any

from django.db.models import BooleanField, ExpressionWrapper, Min, Q
from django.utils.timezone import localdate

from documents.facts.upward import Coverage
from documents.numerals import chinese_number
from evaluation.base.roster.models import Mandate, PriorReport, Term
from evaluation.base.roster.seats.holding import not_ended
from evaluation.base.roster.seats.own_terms import OwnTerm, OwnTerms, is_own_level, report_years
from evaluation.base.roster.seats.reported import reported_years
from evaluation.cycle.meeting.models import AgendaItem
from evaluation.cycle.meeting.states import MeetingState
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.papers.days import day_of
from evaluation.cycle.plan.papers.facts import level_word, mandate_words
from evaluation.cycle.plan.queries import due_on, has_reported, rules_of, taking_part
from evaluation.cycle.plan.selection.proposal import deferred_in
from evaluation.cycle.plan.states import Stage


def who_reported(plan: Plan, day: date | None, silent: Collection[str], sent_on: date | None = None) -> dict[str, Any]:
    """The fields of `PresidiumReport` on who reported. `day`: of the last meeting. `silent`: only rated."""
    if not plan.is_about_deputies or day is None:
        return {}
    listed = plan.assessments.filter(has_reported()).select_related("mandate__deputy").order_by("order", "pk")
    reporting = [about for about in listed if about.subject.name not in silent]
    levels = Counter(map(mandate_words, reporting))
    return {
        "levels": tuple(levels.items()) if len(levels) > 1 and "人大代表" not in levels else (),
        "constituencies": _constituencies(plan),
        "coverage": _coverage(plan, day, {about.subject.deputy_id for about in reporting}, sent_on or localdate()),
    }


def _constituencies(plan: Plan) -> tuple[str, ...]:
    """Return them in the order of their meetings, if the plan has them meet apart and each meeting heard just one."""
    if not rules_of(plan).meets_by_constituency:
        return ()
    heard = AgendaItem.objects.filter(meeting__in=plan.meetings.filter(state=MeetingState.CLOSED))
    rows = heard.order_by("meeting__starts_at", "meeting").values_list(
        "meeting", "assessment__mandate__constituency__name"
    )
    names = dict(rows)
    is_apart = all(name and names[meeting] == name for meeting, name in rows)
    return tuple(dict.fromkeys(names.values())) if is_apart else ()


def all_on_time(plan: Plan) -> bool:
    """Whether every report was first handed in by the plan's day. A longer time that was granted does not count."""
    due, first = (
        due_on(plan, Stage.DRAFTING),
        Min("report__versions__saved_at", filter=Q(report__versions__submitted=True)),
    )
    days = [day_of(moment) for moment in taking_part(plan).annotate(first=first).values_list("first", flat=True)]
    return bool(days) and all(day and due and day <= due for day in days)


def _coverage(plan: Plan, day: date, reporting: set[int | None], told_on: date) -> Coverage | None:
    """Of people, whatever their seats. A roster that holds nobody else may be only the list of those who report."""
    rules = rules_of(plan)
    has_rule = rules.coverage.every_years or rules.coverage.once_a_term or rules.coverage.share_a_year
    if plan.term is None or plan.is_single_meeting or not (has_rule or rules.evaluators == "committee"):
        return None
    of_term = Mandate.objects.filter(term=plan.term_id, level__in=rules.reporting_level)
    left_after_reporting = Q(ended_on=day, deputy__in=reporting)
    is_seated = ExpressionWrapper(not_ended(day) | left_after_reporting, BooleanField())
    begun = list(of_term.exclude(started_on__gt=day).annotate(is_seated=is_seated))
    seats = [seat for seat in begun if seat.is_seated]
    seated, levels = {seat.deputy_id for seat in seats}, {seat.level for seat in seats}
    if not reporting < seated:
        return None
    years = reported_years(begun, day)
    first = {seat.deputy_id: min(years[seat.pk]) for seat in seats if years[seat.pk]}
    earlier = {deputy for deputy, year in first.items() if year <= plan.year}
    own_terms = OwnTerms(plan.congress)
    terms = {level: own_terms.of_level(plan.term, level, day) for level in rules.reporting_level if level in levels}
    told_on = max(day, told_on)
    in_office = of_term.exclude(started_on__gt=told_on).filter(not_ended(told_on)).values_list("deputy", flat=True)
    return Coverage(
        deputies=_deputies_of(terms, plan),
        is_term_over=any(map(_is_over, terms.values())),
        is_asked=bool(has_rule),
        seated=len(seated),
        has_changed=len(set(in_office)) != len(seated),
        heard=len(earlier | reporting),
        heard_and_left=len({seat.deputy_id for seat in begun if years[seat.pk]} - seated),
        has_years_left=all(term.ended_on is None and plan.year < report_years(term)[1] for term in terms.values()),
        knows_the_term=knows_the_term(plan.term, first.values(), plan.year, terms.values()),
        since=min(first.values(), default=plan.year),
        made_up=len(reporting & deferred_in(plan.congress_id, plan.year - 1)),
    )


def _is_over(term: OwnTerm) -> bool:
    return term.ended_on is not None and term.ended_on < localdate()


def _deputies_of(terms: Mapping[str, OwnTerm], plan: Plan) -> str:
    """Return 区、镇人大代表. One level alone names its term if that is over (第十五届镇) or not ours (市九届)."""
    words = "、".join(level_word(level, plan) for level in terms)
    (level, term), *others = terms.items()
    if others or term.number is None:
        return f"{words}人大代表"
    if is_own_level(level, plan.congress):
        return f"{term.ordinal if _is_over(term) else ''}{words}人大代表"
    return f"{words}{chinese_number(term.number)}届人大代表"


def knows_the_term(roster: Term, years_heard: Collection[int], year: int, terms: Iterable[OwnTerm] = ()) -> bool:
    """Tell whether the years before `year` are on record, so that the others are known not to have reported.

    `terms` are those of the deputies' own congresses, where they are not the roster's.
    """
    first_year = min((report_years(term)[0] for term in terms), default=report_years(roster)[0])
    from_the_start = min([year, *years_heard]) <= first_year
    return from_the_start or PriorReport.objects.filter(mandate__term=roster, year__lt=year).exists()
