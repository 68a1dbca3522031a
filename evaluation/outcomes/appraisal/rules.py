"""A year's appraisal: sources with weights, bands, and when a talk is due. Pure."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from decimal import Decimal
from fractions import Fraction
from typing import Literal

from evaluation.base.core.rounding import exact, half_up_beside, percent_text
from evaluation.outcomes.points.rules import LEAST_MONTHS, Band, Completeness, Table, highest_first

HUNDRED = Decimal(100)
RESULT, RECORDS = "result", "records"  # computed by the system; other sources are imported
VETOED, NOT_APPRAISED = "一票否决", "不参加考核"  # in place of a band
CONVERTED = "_converted"  # among a row's scores: how its points were converted to a whole year
WITHOUT_VOTES = "_without_votes"  # likewise: its report has a grade, but no votes from which to make a mark
POOR_RESULT = "_poor_result"  # likewise: its report had a poor result
PUBLIC_RESULT = "_public_result"  # likewise: its mark, which is in the average, comes from public results alone
USUAL_POOR_YEARS = 2
HIGHEST_TOTAL = Decimal("9999.9")  # that can be stored


@dataclass(frozen=True, slots=True)
class Source:
    """A source of scores and its relative weight."""

    key: str
    title: str
    weight: int


@dataclass(frozen=True, slots=True)
class Scheme:
    """`poor_years` consecutive poor years in a term call for a talk. There are no automatic consequences.

    full_points   the points that count as 100. Without it, points alone count as they are, and beside others up to 100
    without_turn  whoever had no turn to report gets the average of those who did, or is judged by the other sources
    least_months  of service in the year; with fewer a deputy is not appraised (不参加考核)
    by_service    the points of part of a year are converted to a whole year
    is_own_note   the office typed the note, even if it reads like a preset's
    asks_if_due   whoever was due to report and did not has no total until the office decides how that counts
    quota         how many are proposed for an honour, by `quota_unit` and `quota_by`; without it, the highest band
    """

    key: str
    name: str
    name_en: str
    source: str
    completeness: Completeness
    sources: tuple[Source, ...]
    bands: tuple[Band, ...]
    poor_years: int = USUAL_POOR_YEARS
    note: str = ""
    full_points: Decimal | None = None
    without_turn: Literal["average", "others"] = "others"
    least_months: int = LEAST_MONTHS
    by_service: bool = False
    ranks: bool = False
    is_own_note: bool = False
    asks_if_due: bool = False
    quota: int | None = None
    quota_unit: Literal["people", "percent"] = "people"
    quota_by: Literal["total", "points"] = "total"

    def places(self, appraised: int) -> int:
        """Return how many the quota commends. A share is rounded half up, and is at least one."""
        quota = self.quota or 0
        return max((appraised * quota + 50) // 100, 1) if quota and self.quota_unit == "percent" else quota

    def weighs(self, key: str) -> bool:
        return any(source.key == key for source in self.sources)

    @property
    def is_points_alone(self) -> bool:
        return [source.key for source in self.sources] == [RECORDS]

    def out_of_hundred(self, key: str, score: Decimal) -> Decimal:
        if key == RECORDS and self.full_points:
            return min(score * HUNDRED / self.full_points, HUNDRED)
        return min(score, HIGHEST_TOTAL if self.is_points_alone else HUNDRED)

    @property
    def handed_in(self) -> tuple[Source, ...]:
        """The sources whose scores must be imported."""
        return tuple(source for source in self.sources if source.key not in (RESULT, RECORDS))

    def missing(self, scores: Mapping[str, Decimal]) -> list[Source]:
        """Sources that still need a score. `RESULT` is optional, because not every deputy reports every year."""
        return [source for source in self.sources if source.key not in scores and source.key != RESULT]

    def total(self, scores: Mapping[str, Decimal]) -> Decimal:
        """The weighted mean of the available scores, to one decimal place; to two where one would change its band."""
        edges = [band.at_least for band in self.bands if band.at_least is not None]
        return half_up_beside(self.exact_total(scores), edges)

    def exact_total(self, scores: Mapping[str, Decimal]) -> Fraction:
        there = [source for source in self.sources if source.key in scores]
        weight = sum(source.weight for source in there)
        summed = sum(exact(self.out_of_hundred(source.key, scores[source.key])) * source.weight for source in there)
        return Fraction(summed, weight or 1)


def shares_of(sources: Sequence[Source]) -> list[tuple[str, str]]:
    """Each source's title with its weight as a percentage."""
    whole = sum(source.weight for source in sources)
    return [(source.title, percent_text(source.weight, whole)) for source in sources]


def with_bands_of(scheme: Scheme, table: Table) -> Scheme:
    """The scheme with the bands that the office has adopted for its points, where they fit the scheme's scale."""
    bands = highest_first(table.bands)
    if not bands or not scheme.weighs(RECORDS) or bands[0].at_least is None:
        return scheme
    if not scheme.is_points_alone and bands[0].at_least > HUNDRED:
        return scheme
    if bands[-1].at_least is not None:
        bands = (*bands, Band(f"不满{bands[-1].at_least.normalize():f}分", talk=True))
    if not any(band.talk for band in bands):  # else no year could ever be a poor one
        bands = (*bands[:-1], replace(bands[-1], talk=True))
    return replace(scheme, bands=bands)


def worth_of_grades(number: int) -> list[Decimal]:
    """Return what a vote for each of so many grades is worth, best first.

    No scheme specifies this. The lowest grade scores 0, and the others are evenly spaced from 100 down to 60.
    """
    steps = max(number - 2, 1)
    return [HUNDRED - Decimal(40) * place / steps for place in range(number - 1)] + [Decimal(0)]


def worth_of(counts: Sequence[int]) -> Decimal | None:
    """Convert ballot counts per grade, best first, to a score out of 100. Returns None if there are no ballots."""
    worth = worth_of_grades(len(counts))
    ballots = sum(counts)
    if not ballots:
        return None
    return sum((count * points for count, points in zip(counts, worth, strict=True)), Decimal(0)) / ballots


def best_of(scores: Mapping[int, Decimal], places: int) -> tuple[set[int], set[int]]:
    """Return the keys that are within `places` for certain, and those that tie for the places that are left."""
    ranked = sorted(scores.values(), reverse=True)
    if len(ranked) <= places:
        return set(scores), set()
    first_out = ranked[places]
    certain = {key for key, score in scores.items() if score > first_out}
    tied = {key for key, score in scores.items() if score == first_out}
    return certain, tied if len(certain) < places else set()


def is_reason_to_talk(poor: Sequence[bool], years: int) -> bool:
    """Whether the last `years` years were all poor. `poor` lists consecutive years of one term, oldest first."""
    return len(poor) >= years and all(poor[-years:])
