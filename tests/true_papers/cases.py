"""The meetings that are played: few, and together they hold every pair of values that the product allows."""

from collections.abc import Callable, Iterator
from itertools import combinations, product
from random import Random
from typing import NamedTuple

FACTORS = {
    "level": ("town", "county", "county_city", "city"),
    "subject": ("deputy", "department", "official", "matter"),
    "voters": ("committee", "voters", "deputies", "colleagues", "public"),
    "ballot": ("grade", "criteria", "score", "for_against", "choose"),
    "way": ("phone", "paper", "mixed", "recorded"),
    "boxes": ("one", "halls", "weighted"),
    "told": ("announced", "private"),
    "business": ("single", "yearly", "review"),
    "mishap": ("absent", "added", "corrected", "run_off"),
}
SEED, CLIMBS = 25, 3


class Case(NamedTuple):
    level: str
    subject: str
    voters: str
    ballot: str
    way: str
    boxes: str
    told: str
    business: str
    mishap: str

    def __str__(self) -> str:
        return "-".join(self)

    @property
    def decides(self) -> bool:
        """A 票决."""
        return self.subject == "matter" and self.ballot in {"for_against", "choose"}

    @property
    def is_sealed(self) -> bool:
        """Keeping and sealing take half of the time. It is done where facts change after papers were printed."""
        return self.mishap in {"absent", "added"}

    @property
    def has_guest(self) -> bool:
        """One, of whom the list gives only the name."""
        return self.business == "yearly" and not self.is_sealed

    @property
    def has_poll(self) -> bool:
        """Whether the product counts the first box. A single meeting on paper has its ballots typed afterwards."""
        return self.way in {"phone", "mixed"} or (self.way == "paper" and self.business != "single")


Pair = tuple[tuple[str, str], tuple[str, str]]

IMPOSSIBLE: dict[Pair, str] = {
    **{
        (("subject", subject), ("business", "yearly")): "a yearly plan is about deputies"
        for subject in ("department", "official", "matter")
    },
    (("subject", "deputy"), ("business", "review")): "deputies report in a yearly plan or a single meeting",
    **{
        (("ballot", ballot), ("boxes", "weighted")): "weights apply to scores, and this ballot has none"
        for ballot in ("for_against", "choose")
    },
}


def pairs_of(case: Case) -> Iterator[Pair]:
    return combinations(zip(FACTORS, case, strict=True), 2)


def every_pair() -> list[Pair]:
    values = [[(factor, value) for value in values] for factor, values in FACTORS.items()]
    return [pair for first, second in combinations(values, 2) for pair in product(first, second)]


def is_possible(case: Case) -> bool:
    """Beside the impossible pairs: a certified poll is never corrected, so some box must have a recorded tally."""
    if case.mishap == "corrected" and case.has_poll and case.boxes == "one":
        return False
    return not any(pair in IMPOSSIBLE for pair in pairs_of(case))


def covering(chance: Random) -> list[Case]:
    """Each case starts from a pair that is still lacking, and is changed value by value while it gains others."""
    lacking, cases = dict.fromkeys(pair for pair in every_pair() if pair not in IMPOSSIBLE), []

    def gain(case: Case) -> int:
        return sum(pair in lacking for pair in pairs_of(case)) if is_possible(case) else -1

    while lacking:
        cases.append(max((_climbed(dict(next(iter(lacking))), gain, chance) for _try in range(CLIMBS)), key=gain))
        for pair in pairs_of(cases[-1]):
            lacking.pop(pair, None)
    return cases


def _climbed(fixed: dict[str, str], gain: Callable[[Case], int], chance: Random) -> Case:
    while not is_possible(case := Case(**{name: chance.choice(values) for name, values in FACTORS.items()} | fixed)):
        pass
    for name in [name for name in FACTORS if name not in fixed] * 2:
        case = max((case._replace(**{name: value}) for value in FACTORS[name]), key=gain)
    return case


CASES = covering(Random(SEED))  # noqa: S311 - a seed, no secret
