"""Station star ratings. Criteria are data, and each scores in proportion to the share achieved. Pure."""

import tomllib
from collections.abc import Collection, Mapping
from dataclasses import dataclass
from fractions import Fraction
from functools import cache
from pathlib import Path

from evaluation.base.core.rounding import exact, half_up, half_up_beside

PRESET = Path(__file__).parents[1] / "presets" / "stars.toml"


@dataclass(frozen=True, slots=True)
class Line:
    """A rating criterion. `declared` ones cannot be computed, so the station reports them once a year."""

    code: str
    title: str
    points: float
    declared: bool = False


@dataclass(frozen=True, slots=True)
class Scheme:
    name: str
    source: str
    stars: Mapping[int, float]  # stars → minimum points
    headings: tuple[tuple[str, tuple[Line, ...]], ...]

    @property
    def lines(self) -> tuple[Line, ...]:
        return tuple(line for _title, lines in self.headings for line in lines)


@dataclass(frozen=True, slots=True)
class Share:
    """A ratio, such as 5 of 6 days announced on time. Capped at 100%."""

    done: int
    of: int

    @property
    def reached(self) -> float:
        return min(self.done / self.of, 1) if self.of else 0


@cache
def scheme() -> Scheme:
    data = tomllib.loads(PRESET.read_text(encoding="utf-8"))
    headings = tuple((one["title"], tuple(Line(**line) for line in one["lines"])) for one in data["headings"])
    return Scheme(data["name"], data["source"], {int(k): v for k, v in data["stars"].items()}, headings)


def points_of(line: Line, shares: Mapping[str, Share], declared: Collection[str]) -> float:
    """As it is shown. The total is summed from the exact points."""
    if line.declared:
        return line.points if line.code in declared else 0
    return float(half_up(_exact_points(line, shares, declared), 1)) if line.code in shares else 0


def _exact_points(line: Line, shares: Mapping[str, Share], declared: Collection[str]) -> Fraction:
    share = Share(int(line.code in declared), 1) if line.declared else shares.get(line.code)
    return exact(line.points) * exact(share.reached) if share else Fraction(0)


def total_of(shares: Mapping[str, Share], declared: Collection[str]) -> float:
    """Never rounded up to a star that it has not reached."""
    total = sum(_exact_points(line, shares, declared) for line in scheme().lines)
    return float(half_up_beside(total, scheme().stars.values()))


def stars_of(total: float) -> int:
    return max((stars for stars, least in scheme().stars.items() if total >= least), default=0)
