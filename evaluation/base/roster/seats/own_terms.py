"""The term of its own congress to which a seat belongs.

An office keeps one roster for each of its terms, and lists deputies of higher congresses on it too. Their terms begin
on other days, so one of them can span two rosters, and one roster can see two of them.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from itertools import takewhile
from typing import Any

from django.db.models import F, Q, QuerySet
from django.utils import timezone

from documents.numerals import chinese_number
from documents.speaking import term_in_words
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import Congress, Mandate, OtherTerm, Term
from evaluation.base.roster.office import deputies_level, level_word, place_of
from evaluation.base.roster.seats.holding import KEPT, end_of, start_of
from evaluation.base.roster.seats.levels import OWN_LEVEL
from evaluation.base.roster.states import Level

TERM_YEARS = 5  # 地方组织法: congresses of every level are elected for five years
LAST_MONTH_TO_START = 6  # house rule: who is elected after June first reports in the next year
_HEIGHT = {Level.TOWN: 0, Level.COUNTY: 1, Level.DISTRICT: 1, Level.CITY: 2, Level.PROVINCE: 3}
_DAY = timedelta(days=1)


@dataclass(frozen=True, slots=True)
class OwnTerm:
    """The term of one level's seats. Where the office has not recorded its days, they are those of the roster.

    place    江州市, or only the word for the level (市) where the name is not recorded
    number   None where it is not recorded
    rosters  the IDs of the office's terms that it overlaps
    """

    place: str
    number: int | None
    started_on: date
    ended_on: date | None
    has_first_day: bool = True
    rosters: frozenset[int] = frozenset()

    @property
    def in_words(self) -> str:
        return term_in_words(self.number) if self.number else ""

    @property
    def ordinal(self) -> str:
        """Return 第九届, or nothing for an unknown term."""
        return f"第{chinese_number(self.number)}届" if self.number else ""

    @property
    def deputies(self) -> str:
        """Return 江州市第九届人大代表, or 市人大代表 for an unknown term."""
        return f"{self.place}{self.ordinal}人大代表"


def first_report_year(first_day: date) -> int:
    return first_day.year if first_day.month <= LAST_MONTH_TO_START else first_day.year + 1


def day_of_longer_term(year: int) -> date:
    """Return a day that lies in the term to which the year's reports belong, if the term changed in that year."""
    return date(year, LAST_MONTH_TO_START + 1, 1) - _DAY


def report_years(term: Term | OwnTerm) -> tuple[int, int]:
    """Return the first and the last year of a term in which a deputy can report."""
    first = first_report_year(term.started_on)
    return first, first + TERM_YEARS - 1


def is_own_level(level: str, congress: Congress) -> bool:
    return level in {congress.level, deputies_level(congress)}


def higher_levels(levels: Collection[str], congress: Congress) -> list[Level]:
    """Return those whose term the office can record, the highest first. A lower level has many congresses."""
    own_height = _HEIGHT[deputies_level(congress)]
    return [level for level in Level if level in levels and _HEIGHT[level] > own_height]


@once_per_page
def _recorded(congress_id: int) -> dict[OtherTerm, frozenset[int]]:
    """Return the terms of other congresses, the earliest first, each with the IDs of its rosters."""
    rosters = defaultdict(set)
    for term in OtherTerm.objects.filter(congress=congress_id).annotate(roster=F("rosters")):
        rosters[term].add(term.roster)
    return {term: frozenset(keys - {None}) for term, keys in rosters.items()}


class OwnTerms:
    """Finds the terms of an office's seats, with at most one query."""

    def __init__(self, congress: Congress) -> None:
        self.congress = congress
        self._rosters: dict[OtherTerm, frozenset[int]] | None = None

    @property
    def rosters(self) -> dict[OtherTerm, frozenset[int]]:
        if self._rosters is None:
            self._rosters = _recorded(self.congress.pk)
        return self._rosters

    def recorded(self, roster: Term, level: str) -> list[OtherTerm]:
        """Return the terms of another level that overlap this roster, the earliest first."""
        return [term for term, keys in self.rosters.items() if term.level == level and roster.pk in keys]

    def of_level(self, roster: Term, level: str, day: date | None = None) -> OwnTerm:
        """Return the term of this level's seats on a day: by default today, or the roster's last day."""
        if is_own_level(level, self.congress):
            return OwnTerm(place_of(self.congress), roster.number, roster.started_on, roster.ended_on)
        word, recorded = level_word(level, self.congress), self.recorded(roster, level)
        if not recorded:
            return OwnTerm(word, None, roster.started_on, roster.ended_on, has_first_day=False)
        day = min(day or timezone.localdate(), roster.ended_on or date.max)
        term = next((term for term in reversed(recorded) if (term.started_on or day) <= day), recorded[0])
        return OwnTerm(
            place=term.place or word,
            number=term.number,
            started_on=term.started_on or roster.started_on,
            ended_on=self._last_day(term, roster),
            has_first_day=term.started_on is not None,
            rosters=self.rosters[term],
        )

    def of_seat(self, mandate: Mandate, day: date | None = None) -> OwnTerm:
        """Return the seat's term on a day, or on the nearest day on which the seat is held."""
        end = end_of(mandate)
        day = min(day or timezone.localdate(), end - _DAY if end else date.max)
        return self.of_level(mandate.term, mandate.level, max(day, start_of(mandate)))

    def first_day_of_new_seats(self, roster: Term, level: str) -> date:
        """Return the roster's first day, or that of a later change of term at this level."""
        changes = [term.started_on for term in self.recorded(roster, level)[1:] if term.started_on]
        return max([roster.started_on, *changes])

    def _last_day(self, term: OtherTerm, roster: Term) -> date | None:
        later = (other for other in self.rosters if other.level == term.level and other.number > term.number)
        following = next(later, None)
        if following and following.started_on:
            return following.started_on - _DAY
        goes_on = max(self.rosters[term]) > roster.pk
        return None if goes_on else roster.ended_on


def own_term(mandate: Mandate, day: date | None = None) -> OwnTerm:
    """Return the term of one seat. For many seats, use one `OwnTerms`."""
    return OwnTerms(mandate.deputy.congress).of_seat(mandate, day)


@dataclass(frozen=True, slots=True)
class Service:
    """A deputy's time in one term of the seat's own congress.

    seat                the mandate that was asked about
    first_seat          the earliest of the deputy's mandates in it, on this or an earlier roster
    seats               the IDs of all the deputy's mandates on those rosters, as a report counts for each of them
    has_own_days        its days are not those of this roster
    has_outlasted_term  the deputy was elected to the next term too, and keeps the same mandate
    """

    term: OwnTerm
    seat: Mandate
    first_seat: Mandate
    seats: frozenset[int]
    has_own_days: bool
    has_outlasted_term: bool

    @property
    def since(self) -> date:
        """Return the first day of this service that the office's rosters cover."""
        return max(start_of(self.first_seat), self.term.started_on if self.term.has_first_day else date.min)

    def includes(self, year: int) -> bool:
        """Return whether a report of this year is of this term. The year of a change is of the longer term."""
        term = self.term
        sat_before = term.has_first_day and start_of(self.first_seat) < term.started_on
        if sat_before and year < first_report_year(term.started_on):
            return False
        return not (self.has_outlasted_term and term.ended_on and year >= first_report_year(term.ended_on + _DAY))


def services(mandates: Collection[int] | QuerySet[Mandate, Any], day: date | None = None) -> dict[int, Service]:
    """Return, by mandate ID, the service on a day of those whose deputy has a seat in another congress.

    For everybody else it is simply the one seat on the one roster.
    """
    asked = Mandate.objects.filter(pk__in=mandates)
    of_other_levels = Mandate.objects.filter(deputy__in=asked.values("deputy")).exclude(OWN_LEVEL)
    held = Mandate.objects.filter(deputy__in=of_other_levels.values("deputy")).annotate(is_asked=Q(pk__in=asked))
    by_deputy = defaultdict(list)
    for seat in held.select_related("term__congress").order_by("-term__number"):
        by_deputy[seat.deputy_id].append(seat)
    terms: dict[int, OwnTerms] = {}
    by_mandate: dict[int, Service] = {}
    for seats in by_deputy.values():
        congress = seats[0].term.congress
        own_terms = terms.setdefault(congress.pk, OwnTerms(congress))
        by_mandate |= {seat.pk: _service(seat, seats, own_terms, day) for seat in seats if seat.is_asked}
    return by_mandate


def _service(seat: Mandate, all_seats: Sequence[Mandate], own_terms: OwnTerms, day: date | None) -> Service:
    """`all_seats` are the deputy's on every roster, the latest first."""
    term = own_terms.of_seat(seat, day)
    earlier = (other for other in all_seats if other.level == seat.level and other.term.number < seat.term.number)
    continued = [seat, *takewhile(lambda other: other.end_reason in KEPT or other.term_id in term.rosters, earlier)]
    rosters = {other.term_id for other in continued}
    is_dated = term.has_first_day and not is_own_level(seat.level, own_terms.congress)
    return Service(
        term=term,
        seat=seat,
        first_seat=continued[-1],
        seats=frozenset(other.pk for other in all_seats if other.term_id in rosters),
        has_own_days=is_dated or len(continued) > 1,
        has_outlasted_term=term.ended_on is not None and (end_of(seat) or date.max) > term.ended_on + _DAY,
    )
