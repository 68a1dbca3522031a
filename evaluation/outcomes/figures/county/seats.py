"""Counts, for each level, a congress's deputies and those who have reported at its own meetings."""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field

from evaluation.base.roster.models import Congress, Mandate, Term
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.seats.reported import reported_years, reports_of
from evaluation.base.roster.seats.terms import counting_day, terms_in
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.papers.who_reported import knows_the_term
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Delivery
from evaluation.outcomes.figures.returns.contents import LevelFigures

Seat = tuple[int, str]  # a deputy's key and a level: the same in both terms of a year in which they change


@dataclass(frozen=True, slots=True)
class Roster:
    """The seats of the year's term, by the keys of their mandates."""

    seats: Mapping[int, Seat] = field(default_factory=dict)
    heard_so_far: frozenset[Seat] = frozenset()  # those who have reported in the term, up to the year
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
    heard_in_term = roster.heard_so_far
    levels_in_use = {level for plan in plans if plan.is_year for level in rules_of(plan).reporting_level}
    levels_in_use |= {level for _deputy, level in heard_this_year | heard_in_term}
    seats = [seat for seat in {*roster.seats.values()} if seat[1] in levels_in_use]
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


def roster_of(congress: Congress, year: int) -> Roster:
    """Return the seats that are held at the year's end, and who has reported by then, as the term's table counts."""
    term = _term_of_reports(congress, year)
    if term is None:
        return Roster()
    day = counting_day(term, year)
    mandates = Mandate.objects.filter(seated(day), term=term)
    seat_of = {pk: (deputy, level) for pk, deputy, level in mandates.values_list("pk", "deputy", "level")}
    years = reported_years(mandates, day)
    first_year = {pk: min(years[pk]) for pk in seat_of if years[pk]}
    return Roster(
        seats=seat_of,
        heard_so_far=frozenset(seat_of[pk] for pk, first in first_year.items() if first <= year),
        knows_earlier_years=knows_the_term(term, first_year.values(), year),
    )


def _term_of_reports(congress: Congress, year: int) -> Term | None:
    """Return the term whose deputies reported in the year. If those of both or neither did, it is the longer one."""
    terms = terms_in(congress.pk, year)
    heard = (term for term in terms if terms[1:] and reports_of(term.mandates.all(), None, [year]))
    return next(heard, None) or next(iter(terms), None)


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
