"""Possible matches between the deputy roster and other lists. A user must confirm each one."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass

from django.db.models import QuerySet

from evaluation.base.roster.models import Congress, Deputy, ListedPerson, StandingMember, VoterRep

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
        for mark in filter(None, (plain(deputy.name), deputy.phone)):
            alike[mark].append(deputy)
    found = [pair for listed in LISTS for pair in _pairs(listed, congress, alike)]
    return sorted(found, key=lambda pair: pair.same is not None)


def open_pairs(congress: Congress) -> int:
    """The number of unanswered pairs."""
    return sum(pair.same is None for pair in pairs_of(congress))


def plain(name: str) -> str:
    """A name without the mark in brackets that offices give to namesakes."""
    return name.partition("（")[0]


def _pairs(listed: str, congress: Congress, alike: dict[str, list[Deputy]]) -> Iterator[Pair]:
    people: QuerySet[ListedPerson] = QuerySet(LISTS[listed]).filter(congress=congress, is_active=True)
    fetched = list(people.select_related("deputy").prefetch_related("other_deputies"))
    taken = {person.deputy for person in fetched}
    for person in fetched:
        if person.deputy:
            yield Pair(listed, person, person.deputy, same=True)
            continue
        others = set(person.other_deputies.all())
        similar = [*alike.get(plain(person.name), []), *alike.get(getattr(person, "phone", ""), [])]
        for deputy in dict.fromkeys(similar):
            if deputy not in taken:
                yield Pair(listed, person, deputy, same=False if deputy in others else None)
