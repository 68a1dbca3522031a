"""Queries for the lists of the roster: their rows, names and totals, and who stands on two of them."""

from collections import defaultdict
from collections.abc import Collection, Iterator
from dataclasses import dataclass

from django.db.models import Count, F, Q, QuerySet

from documents.names import bare_key
from evaluation.base.roster.models import (
    Congress,
    Deputy,
    ListedPerson,
    Mandate,
    Membership,
    StandingMember,
    Term,
    VoterRep,
)
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.seats.holding import TERM_ENDED
from evaluation.base.roster.seats.levels import further
from evaluation.base.roster.states import Level

# -- Lists of the roster, ready for a page: what a line shows is fetched with it.


LASTING = Q(ended_on=None) | Q(end_reason__in=TERM_ENDED)


def latest_term(by: Membership) -> Term | None:
    """The running term of the congress, else the last one."""
    return Term.objects.filter(congress_id=by.congress_id).order_by("-number").first()


def listed_mandates(by: Membership, term: Term | None, *, group: str = "") -> QuerySet[Mandate]:
    """The mandates of a term in the order of the groups; running ones first."""
    mandates = mandates_visible_to(by).filter(term=term).select_related("deputy", "group", "constituency")
    if group.isdecimal():
        mandates = mandates.filter(group_id=int(group))
    return mandates.order_by(F("ended_on").asc(nulls_first=True), "group__order", "pk")


def by_person(mandates: QuerySet[Mandate]) -> QuerySet[Mandate]:
    """One row for a person's mandates that last as long as their term. One that ended early keeps its own row."""
    return mandates.exclude(pk__in=further(mandates.filter(LASTING)).values("pk"))


def levels_by_person(mandates: QuerySet[Mandate]) -> dict[int, list[str]]:
    """Deputy ID → the levels that `by_person` leaves out."""
    levels = defaultdict(list)
    for deputy, level in further(mandates.filter(LASTING)).values_list("deputy", "level"):
        levels[deputy].append(str(Level(level).label))
    return dict(levels)


def empty_columns(mandates: QuerySet[Mandate]) -> set[str]:
    """The optional columns of `DeputiesTable` that have no value for anybody on the list."""
    rows = mandates.order_by().alias(township=detail_in_term("township"))
    counts: dict[str, int] = rows.aggregate(
        group=Count("group"),
        constituency=Count("pk", filter=Q(constituency__isnull=False) | ~Q(township="")),
        remark=Count("pk", filter=Q(ended_on__isnull=False) | ~Q(leave_reason="")),
    )
    return {name for name, count in counts.items() if not count}


# -- Deputies' names for lists that have only the IDs of their mandates.


def names_by_mandate(congress_id: int) -> dict[int, str]:
    """Over all terms, with namesakes told apart."""
    mandates = Mandate.objects.filter(deputy__congress=congress_id).select_related("deputy")
    return {mandate.pk: mandate.deputy.distinct_name for mandate in mandates.iterator()}


# -- How many of a committee's list are due, vote and sit in.


@dataclass(frozen=True, slots=True)
class Totals:
    """参加测评、列席; `doubtful` have no answer yet. Whoever votes is due (应到), guests are not."""

    votes: int
    guests: int
    doubtful: int

    @classmethod
    def of(cls, votes: Collection[bool | None]) -> Totals:
        voters = sum(vote is True for vote in votes)
        guests = sum(vote is False for vote in votes)
        return cls(votes=voters, guests=guests, doubtful=len(votes) - voters - guests)


# -- Possible matches between the deputy roster and other lists. A user must confirm each one.


LISTS: dict[str, type[ListedPerson]] = {"committee": StandingMember, "voters": VoterRep}


@dataclass(frozen=True, slots=True)
class Pair:
    """Somebody of another list and a deputy of the same name or telephone. `same` is None until somebody answers."""

    listed: str  # a key of LISTS
    person: ListedPerson
    deputy: Deputy
    same: bool | None


def pairs_of(congress: Congress) -> list[Pair]:
    """Every such pair of the congress, those without an answer first."""
    alike: dict[str, list[Deputy]] = defaultdict(list)
    for deputy in Deputy.objects.filter(congress=congress, mandates__ended_on=None).distinct():
        for mark in filter(None, (bare_key(deputy.name), deputy.phone)):
            alike[mark].append(deputy)
    found = [pair for listed in LISTS for pair in _pairs(listed, congress, alike)]
    return sorted(found, key=lambda pair: pair.same is not None)


def open_pairs(congress: Congress) -> int:
    """The number of unanswered pairs."""
    return sum(pair.same is None for pair in pairs_of(congress))


def _pairs(listed: str, congress: Congress, alike: dict[str, list[Deputy]]) -> Iterator[Pair]:
    people: QuerySet[ListedPerson] = QuerySet(LISTS[listed]).filter(congress=congress, is_active=True)
    fetched = list(people.select_related("deputy").prefetch_related("other_deputies"))
    taken = {person.deputy for person in fetched}
    for person in fetched:
        if person.deputy:
            yield Pair(listed, person, person.deputy, same=True)
            continue
        others = set(person.other_deputies.all())
        similar = [*alike.get(bare_key(person.name), []), *alike.get(getattr(person, "phone", ""), [])]
        for deputy in dict.fromkeys(similar):
            if deputy not in taken:
                yield Pair(listed, person, deputy, same=False if deputy in others else None)
