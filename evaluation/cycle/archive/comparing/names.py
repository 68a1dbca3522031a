"""A paper keeps the names of its day: a renamed office or group, or a new namesake, does not make it false."""

import re
from collections.abc import Iterable, Mapping, Sequence

from documents.finals.changes import plain
from evaluation.base.core.pages.per_page import once_per_page
from evaluation.base.roster.models import Congress, DeputyGroup, Mandate
from evaluation.base.roster.office import congress_itself, facts_of_office, place_of

Names = dict[str, str]  # a name as `plain` writes it, and what it stands for in a comparison
_THE_OFFICE = "〈本单位〉"


@once_per_page
def present_names(congress: Congress) -> Names:
    """Return today's names. A namesake's post stands for nothing, since a paper may give it as the mark."""
    office = facts_of_office(congress, 0)
    own = (office.congress, office.organiser, office.issuer, office.work_office, office.contact, office.phone)
    names = dict.fromkeys((*own, congress_itself(congress), place_of(congress)), _THE_OFFICE)
    groups = DeputyGroup.objects.filter(congress=congress).values_list("name", "pk")
    names |= {name: f"〈小组{pk}〉" for name, pk in groups}
    for seat in Mandate.objects.filter(deputy__congress=congress).exclude(deputy__mark="").select_related("deputy"):
        names |= {seat.post: "", seat.deputy.employer_title: ""}
        names |= dict.fromkeys((seat.distinct_name, seat.deputy.distinct_name), plain(seat.deputy.name))
    return {plain(name): meaning for name, meaning in names.items() if plain(name)}


def names_in(lines: Iterable[str], congress: Congress) -> Names:
    """Return those of today's names that occur in these lines."""
    return occurring(present_names(congress), lines)


def occurring(names: Names, lines: Iterable[str]) -> Names:
    text = "\n".join(map(plain, lines))
    return {name: meaning for name, meaning in names.items() if name in text}


def with_former_names(lines: Sequence[str], former: Sequence[str], names: Mapping[str, str]) -> list[str]:
    """Return the lines, with the former line in the place of each that differs from it only by these names."""
    any_name = re.compile("|".join(map(re.escape, sorted(names, key=len, reverse=True))))

    def meaning_of(line: str) -> str:
        return any_name.sub(lambda name: names[name[0]], plain(line)).replace("()", "").strip("\t")

    by_meaning = {meaning_of(line): line for line in former}
    unchanged = set(former)
    return [line if line in unchanged else by_meaning.get(meaning_of(line), line) for line in lines]
