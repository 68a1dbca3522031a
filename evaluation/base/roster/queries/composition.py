"""Demographic breakdown of a congress's deputies."""

from collections import Counter
from dataclasses import dataclass, field

from django.db.models import QuerySet

from evaluation.base.roster.models import Mandate, Term
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.seats.holding import not_ended, seated
from evaluation.base.roster.seats.levels import precedence
from evaluation.base.roster.seats.re_election import with_re_election
from evaluation.base.roster.seats.terms import counting_day

PARTY = "中共党员"  # how rosters write a member of the CPC; everybody else is counted beside them


@dataclass(frozen=True, slots=True)
class Composition:
    """Counts of people; somebody with two mandates is one person, and counted under both levels.

    Keys are values of the closed lists or the words of the roster; "" counts those of whom nothing is said.
    """

    people: int
    mandates: int
    sex: Counter[str]
    party: Counter[str]  # "member", "other" or ""
    category: Counter[str]
    re_elected: Counter[str]  # "yes", "no" or ""
    level: Counter[str]
    group: Counter[str]
    township: Counter[str]
    ethnicity: Counter[str] = field(default_factory=Counter)
    education: Counter[str] = field(default_factory=Counter)


def composition_of(term: Term, year: int | None = None) -> Composition:
    """The composition of a term at the end of a year, or else now or when it ended. One query."""
    counted = seated(counting_day(term, year)) if year or term.ended_on else not_ended()
    return composition_among(Mandate.objects.filter(counted, term=term))


def composition_among(mandates: QuerySet[Mandate], *, by_seat: bool = False) -> Composition:
    """`by_seat`: somebody with two mandates counts twice, as they must where several rosters are added up."""
    rows = list(
        with_re_election(mandates)
        .order_by("group__order", "pk")
        .values_list(
            "deputy_id",
            "deputy__sex",
            detail_in_term("party"),
            detail_in_term("category"),
            "is_re_elected",
            "level",
            "group__name",
            detail_in_term("township"),
            detail_in_term("ethnicity"),
            detail_in_term("education"),
            "pk",
            "term__congress__level",
        )
    )
    standing = {row[0]: row for row in sorted(rows, key=lambda row: precedence(row[5], row[10], row[11]))}
    once = rows if by_seat else [row for row in rows if standing[row[0]] is row]
    return Composition(
        people=len(once),
        mandates=len(rows),
        sex=Counter(row[1] for row in once),
        party=Counter(_party(row[2]) for row in once),
        category=Counter(row[3] for row in once),
        re_elected=Counter({True: "yes", False: "no", None: ""}[row[4]] for row in once),
        level=Counter(row[5] for row in rows),
        group=Counter(row[6] or "" for row in once),
        township=Counter(row[7] for row in once),
        ethnicity=Counter(_ethnicity(row[8]) for row in once),
        education=Counter(row[9] for row in once),
    )


def _ethnicity(written: str) -> str:
    """Rosters write 汉 or 汉族."""
    return written if not written or written.endswith(("族", "人", "其他")) or written.isascii() else f"{written}族"


def _party(party: str) -> str:
    if not party:
        return ""
    return "member" if party in (PARTY, "党员") else "other"
