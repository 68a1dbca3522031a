"""A year's appraisal: sources with weights, bands, and when a talk is due. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from decimal import ROUND_HALF_UP, Decimal

from evaluation.points.rules import Band, Completeness

HUNDRED = Decimal(100)
RESULT, RECORDS = "result", "records"  # computed by the system; other sources are imported


@dataclass(frozen=True, slots=True)
class Source:
    """A source of scores and its relative weight."""

    key: str
    title: str
    weight: int


@dataclass(frozen=True, slots=True)
class Scheme:
    """`poor_years` consecutive poor years in a term call for a talk. There are no automatic consequences."""

    key: str
    name: str
    name_en: str
    source: str
    completeness: Completeness
    sources: tuple[Source, ...]
    bands: tuple[Band, ...]
    poor_years: int = 2
    note: str = ""

    @property
    def handed_in(self) -> tuple[Source, ...]:
        """The sources whose scores must be imported."""
        return tuple(source for source in self.sources if source.key not in (RESULT, RECORDS))

    def missing(self, scores: Mapping[str, Decimal]) -> list[Source]:
        """Sources that still need a score. `RESULT` is optional, because not every deputy reports every year."""
        return [source for source in self.sources if source.key not in scores and source.key != RESULT]

    def total(self, scores: Mapping[str, Decimal]) -> Decimal:
        """The weighted mean of the available scores, to one decimal place."""
        there = [source for source in self.sources if source.key in scores]
        weight = sum(source.weight for source in there)
        summed = sum((min(scores[source.key], HUNDRED) * source.weight for source in there), Decimal(0))
        return (summed / (weight or 1)).quantize(Decimal("0.1"), ROUND_HALF_UP)


def worth_of(counts: Sequence[int]) -> Decimal | None:
    """Convert ballot counts per grade, best first, to a score out of 100. Returns None if there are no ballots.

    No scheme specifies this. The lowest grade scores 0, and the others are evenly spaced from 100 down to 60.
    """
    steps = max(len(counts) - 2, 1)
    worth = [HUNDRED - Decimal(40) * place / steps for place in range(len(counts) - 1)] + [Decimal(0)]
    ballots = sum(counts)
    if not ballots:
        return None
    return sum((count * points for count, points in zip(counts, worth, strict=True)), Decimal(0)) / ballots


def is_reason_to_talk(poor: Sequence[bool], years: int) -> bool:
    """Whether the last `years` years were all poor. `poor` lists consecutive years of one term, oldest first."""
    return len(poor) >= years and all(poor[-years:])
