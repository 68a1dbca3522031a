"""Counts, for each level, a congress's deputies and those who have reported at its own meetings."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from django.db.models import Q

from evaluation.base.roster.models import Congress, Mandate, PriorReport, Term
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.seats.reported import reports_of
from evaluation.base.roster.seats.terms import counting_day, terms_in
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.papers.who_reported import knows_the_term
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Delivery
from evaluation.cycle.result.held_reports import held_reports
from evaluation.outcomes.figures.returns.contents import LevelFigures

Seat = tuple[int, str]  # a deputy's key and a level: the same in both terms of a year in which they change


@dataclass(frozen=True, slots=True)
class Roster:
    """The seats of the year's term, by the keys of their mandates."""

    seats: Mapping[int, Seat] = field(default_factory=dict)
    heard_so_far: frozenset[Seat] = frozenset()  # by the congress's own plans or its roster, up to the year
    knows_earlier_years: bool = False


def level_figures(
    roster: Roster,
    plans: Sequence[Plan],
    reporting: Sequence[Assessment],
    below: Collection[str],
    imported: Collection[Seat] = (),
) -> tuple[LevelFigures, ...]:
    """Return a row for each level that the plans cover or that has reported.

    `reporting`: who reported this year. `below`: the levels that lower offices hear too, of which a row says only who
    reported here. `imported`: who else reported this year, in a way that is not known.
    """
    heard_this_year = {(about.mandate.deputy_id, about.mandate.level) for about in reporting if about.mandate}
    heard_this_year.update(imported)
    heard_in_term = heard_this_year | roster.heard_so_far
    levels_in_use = {level for plan in plans if plan.is_year for level in rules_of(plan).reporting_level}
    levels_in_use |= {level for _deputy, level in heard_in_term}
    # whoever reported and has left since still counts as seated
    seats = [seat for seat in {*roster.seats.values()} | heard_this_year if seat[1] in levels_in_use]
    seats = _one_seat_each(seats, heard_this_year, heard_in_term)
    seated_by_level = Counter(level for _deputy, level in seats)
    heard_by_level = Counter(seat[1] for seat in seats if seat in heard_in_term)
    # a name that is not linked to the roster may be that of anybody who seems not to have reported
    knows_who_is_left = roster.knows_earlier_years and all(about.mandate for about in reporting)

    rows = []
    for level in (*Level.values, ""):
        ways = Counter(about.delivery for about in reporting if (about.mandate.level if about.mandate else "") == level)
        deputies: int | None = seated_by_level[level]
        in_term: int | None = heard_by_level[level]
        others = sum(seat[1] == level for seat in imported)
        if not (ways or others) and (not deputies or level in below):
            continue  # the congress has no such deputies, or leaves them all to its lower offices
        if not deputies or level in below:
            deputies = in_term = None
        elif in_term != deputies and not knows_who_is_left:
            in_term = None
        orally, in_writing = (None, None) if others else (ways[Delivery.ORAL], ways[Delivery.WRITTEN])
        rows.append(LevelFigures(level, deputies, ways.total() + others, orally, in_writing, in_term))
    return tuple(rows) or (LevelFigures("", reported=0),)


def roster_of(congress: Congress, year: int, reporting: Sequence[Assessment] = ()) -> Roster:
    """Return the year's seats. Who has left since reporting in it keeps the seat from a successor."""
    term = _term_of_reports(congress, year)
    if term is None:
        return Roster()
    reported = Q(pk__in=[about.mandate_id for about in reporting])
    serves = seated(counting_day(term, year))
    mandates = Mandate.objects.filter(serves | reported, term=term)
    facts = {"serves": serves, "has_reported": reported, "town": detail_in_term("township")}
    rows = mandates.annotate(**facts).order_by("pk")
    held = list(rows.values_list("pk", "deputy", "level", "started_on", "ended_on", *facts, named=True))
    left = [row for row in held if row.ended_on and not row.serves]
    successors = _successors(left, held)
    seat_of = {row.pk: (row.deputy, row.level) for row in held if row.pk not in successors}
    mandates = mandates.exclude(pk__in=successors)
    held_here = held_reports().filter(mandate__in=mandates).order_by("-report_year")
    first_year = dict(held_here.values_list("mandate", "report_year"))
    imported = PriorReport.objects.filter(mandate__in=mandates, year__lte=year).values_list("mandate", flat=True)
    heard = {pk for pk, first in first_year.items() if first <= year} | set(imported)
    return Roster(
        seats=seat_of,
        heard_so_far=frozenset(seat_of[pk] for pk in heard),
        knows_earlier_years=knows_the_term(term, first_year.values(), year),
    )


def _term_of_reports(congress: Congress, year: int) -> Term | None:
    """Return the term whose deputies reported in the year. If those of both or neither did, it is the longer one."""
    terms = terms_in(congress.pk, year)
    heard = (term for term in terms if terms[1:] and reports_of(term.mandates.all(), None, [year]))
    return next(heard, None) or next(iter(terms), None)


def _successors(left: Sequence[Any], held: Sequence[Any]) -> set[int]:
    """Return, for each mandate of `left`, one that began after its end and has no report, in no other town."""
    successors: set[int] = set()
    for former in left:
        later = [row for row in held if row.started_on and row.started_on >= former.ended_on and not row.has_reported]
        alike = (row.pk for row in later if row.level == former.level and row.town in {"", former.town})
        successors.update([pk for pk in alike if pk not in successors][:1])
    return successors


def _one_seat_each(
    seats: Iterable[Seat], heard_this_year: Collection[Seat], heard_in_term: Collection[Seat]
) -> list[Seat]:
    """Choose one seat of a deputy who has two: that of this year's report, else of an earlier one, else the higher."""
    levels = Level.values

    def precedence(seat: Seat) -> tuple[bool, bool, int]:
        return seat not in heard_this_year, seat not in heard_in_term, levels.index(seat[1])

    chosen: dict[int, Seat] = {}
    for seat in sorted(seats, key=precedence):
        chosen.setdefault(seat[0], seat)
    return list(chosen.values())
