"""Which term a year belongs to. The year of a change of term (换届) has two, and its figures are the longer one's."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from datetime import date, timedelta

from django.db.models import Q
from django.utils import timezone

from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import Term
from evaluation.base.roster.seats.holding import seated

_ELECTED_AHEAD = timedelta(days=183)  # a general election is held up to half a year before the term's first session


@once_per_page
def terms_of(congress_id: int) -> list[Term]:
    """Return the terms of a congress, the latest first."""
    return list(Term.objects.filter(congress=congress_id))


def terms_between(congress_id: int, first: date, last: date, *, since: date | None = None) -> list[Term]:
    """The terms that ran on any of these days. The one with most days (from `since`, if given) comes first."""
    return _longest_first(terms_of(congress_id), first, last, since)


def _longest_first(terms: Iterable[Term], first: date, last: date, since: date | None = None) -> list[Term]:
    terms = (term for term in terms if term.started_on <= last and first <= (term.ended_on or first))
    return sorted(terms, key=lambda term: max(term.started_on, since or first) - min(term.ended_on or last, last))


def terms_in(congress_id: int, year: int) -> list[Term]:
    return terms_between(congress_id, date(year, 1, 1), date(year, 12, 31))


def term_of_year(congress_id: int, year: int) -> Term | None:
    return next(iter(terms_in(congress_id, year)), None)


def years_before(congress_id: int, year: int) -> list[int]:
    """Return the earlier years that count for the same term as this one."""
    term = term_of_year(congress_id, year)
    years = range(term.started_on.year, year) if term else ()
    return [earlier for earlier in years if term_of_year(congress_id, earlier) == term]


def term_before(term: Term) -> Term | None:
    return Term.objects.filter(congress=term.congress_id, number__lt=term.number).order_by("-number").first()


def term_on(congress_id: int, day: date) -> Term | None:
    """The term of that day. Before the first term it is the first, and after a closed one the last."""
    terms = sorted(terms_of(congress_id), key=lambda term: term.number)
    return next((term for term in reversed(terms) if term.started_on <= day), next(iter(terms), None))


def term_of_election(congress_id: int, day: date) -> Term | None:
    """Return the term for which somebody was elected on this day.

    It is the term that began on that day, or since then within half a year. Otherwise it is the term of that day.
    """
    if (term := term_on(congress_id, day)) and term.started_on == day:
        return term
    return term_on(congress_id, max(day, min(day + _ELECTED_AHEAD, timezone.localdate())))


def counting_day(term: Term, year: int | None = None) -> date:
    """The day on which a term's deputies are counted: its last in the year, or today if that is earlier."""
    last = term.ended_on - timedelta(days=1) if term.ended_on else date.max
    return max(min(last, date(year, 12, 31) if year else date.max, timezone.localdate()), term.started_on)


def counted_in(congress_id: int, year: int, mandate: str = "") -> Q:
    """Selects the mandates that a year's figures count. `mandate`: the path to them."""
    term = term_of_year(congress_id, year)
    if term is None:
        return Q(pk__in=[])
    return Q(**{f"{mandate}__term" if mandate else "term": term}) & seated(counting_day(term, year), mandate)


def counted_in_all(congress_ids: Collection[int], year: int) -> Q:
    """`counted_in` for several congresses, each with its own term. One query."""
    ran = _longest_first(Term.objects.filter(congress__in=congress_ids), date(year, 1, 1), date(year, 12, 31))
    terms = {term.congress_id: term for term in reversed(ran)}
    by_day: dict[date, list[int]] = defaultdict(list)
    for term in terms.values():
        by_day[counting_day(term, year)].append(term.pk)
    return Q(Q(pk__in=[]), *(Q(term__in=keys) & seated(day) for day, keys in by_day.items()), _connector=Q.OR)
