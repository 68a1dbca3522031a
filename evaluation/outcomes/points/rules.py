"""The structure of a points table: items, values, limits and their sources. Pure.

`presets` holds tables as data, and `counting` applies them.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Literal

from documents.spelling import comparable

Period = Literal["month", "quarter", "half_year", "year"]
Unit = Literal["time", "half_day", "day", "item"]
Subject = Literal["deputy", "group", "village"]
Origin = Literal["scheme", "ours", "local"]  # stated by the scheme, proposed by this product, changed by the office
Completeness = Literal["complete", "partial", "reconstructed", "ours", "local"]

ZERO = Decimal(0)
LEAST_MONTHS = 6  # of service in a year, for it to be given a band. Our suggestion: no scheme that we know says


@dataclass(frozen=True, slots=True)
class Line:
    """One scoring item.

    by_role      points for a specific role or level: 领衔 20, 附议 15
    basis        the rule's source, if different from the table's
    kinds        the kinds of duty record it scores; defaults to its code
    role         only score work done in this role
    unit         the unit of quantity
    also         alternative names used in ledgers
    once         only the first entry in each such period counts
    cap          maximum points per year
    expected     the quantity that earns the points; add `per_extra` for each above, deduct `per_missing` for each below
    granted      everyone starts with these points; other lines deduct from them
    least        a yearly quantity below this calls for a reminder talk
    veto         any entry calls for a reminder talk, whatever the score
    empties      any entry caps the heading at zero
    by_hand      no duty record scores it by itself: the office enters it, or imports it with a ledger
    """

    code: str
    title: str
    points: Decimal
    origin: Origin = "scheme"
    basis: str = ""
    by_role: Mapping[str, Decimal] = field(default_factory=dict)
    kinds: tuple[str, ...] = ()
    role: str = ""
    unit: Unit = "time"
    also: tuple[str, ...] = ()
    once: Period | None = None
    cap: Decimal | None = None
    expected: int = 0
    per_extra: Decimal = ZERO
    per_missing: Decimal = ZERO
    granted: bool = False
    least: int = 0
    veto: bool = False
    empties: bool = False
    by_hand: bool = False

    @property
    def counts(self) -> tuple[str, ...]:
        return self.kinds or (self.code,)

    @property
    def is_by_turn(self) -> bool:
        """Deputies report in turn, so `least` is asked only of those who were chosen."""
        return self.counts == ("report_to_voters",)

    @property
    def is_signed(self) -> bool:
        """Whether it scores suggestions or motions."""
        return bool({"suggestion", "motion"} & {*self.counts})

    def worth(self, role: str) -> Decimal:
        """Points per unit for this role."""
        return self.by_role.get(role, self.points)

    def value(self, quantity: Decimal) -> Decimal:
        """Total points for `quantity` on a line with an `expected` target."""
        if quantity >= self.expected:
            return self.points + (quantity - self.expected) * self.per_extra
        return self.points - (self.expected - quantity) * self.per_missing if self.per_missing else ZERO


# What a score may hold besides the lines of its table. An opening balance has its points as its quantity.
BASE = Line("base", "基础分", ZERO, granted=True)
OPENING = Line("opening", "期初积分", Decimal(1), by_hand=True)
LEAD, CO_SIGNER = "领衔", "附议"
FIRST_OF_SEVERAL, AMONG_OTHERS = "联名第一人", "联名其他人"  # the others share one such award
ON_LEAVE = "请假"  # from a session
SIGNING_ROLES = (LEAD, CO_SIGNER, FIRST_OF_SEVERAL, AMONG_OTHERS)


@dataclass(frozen=True, slots=True)
class Heading:
    """Lines that share limits. A bonus heading is exempt from the table's cap."""

    title: str
    lines: tuple[Line, ...]
    cap: Decimal | None = None
    floor: Decimal | None = None
    bonus: bool = False


@dataclass(frozen=True, slots=True)
class Band:
    """A score band. The lowest has no `at_least`. `talk` calls for a reminder talk and has no other effect."""

    title: str
    at_least: Decimal | None = None
    talk: bool = False


@dataclass(frozen=True, slots=True)
class Table:
    """One locality's scoring rules."""

    key: str
    name: str
    name_en: str
    source: str
    completeness: Completeness
    headings: tuple[Heading, ...]
    subject: Subject = "deputy"
    bands: tuple[Band, ...] = ()
    cap: Decimal | None = None
    ranks: bool = False  # whether the published sheet is sorted by points and shows ranks
    note: str = ""
    base: Decimal = ZERO  # everybody begins the year with these points (基础分)

    @property
    def lines(self) -> Iterator[Line]:
        return (line for heading in self.headings for line in heading.lines)

    def named(self, written: str, role: str = "") -> Line | None:
        """Find a line by its code, title or alternative name."""
        name = comparable(written)
        named = [line for line in self.lines if name in map(comparable, (line.code, line.title, *line.also))]
        return _of_role(role, named)

    def counting(self, kind: str, role: str = "") -> Line | None:
        """The line that counts records of this kind. One for another role does not."""
        lines = [line for line in self.lines if kind in line.counts and not (line.by_hand or line.granted)]
        return _of_role(role, [line for line in lines if not role or line.role in {role, ""}])

    def band(self, points: Decimal) -> Band | None:
        return band_of(self.bands, points)


# The rules of a year for which the office has imported totals and adopted no table: no items, and no bands.
TOTALS_ALONE = Table("totals_alone", "只有总分", "Totals only", "", "local", ())


def band_of(bands: Sequence[Band], points: Decimal) -> Band | None:
    """The highest band that these points reach."""
    return next((band for band in highest_first(bands) if band.at_least is None or points >= band.at_least), None)


def highest_first(bands: Iterable[Band]) -> tuple[Band, ...]:
    return tuple(sorted(bands, key=lambda band: (band.at_least is None, -(band.at_least or ZERO))))


def ranks_of(scores: Iterable[Decimal]) -> dict[Decimal, int]:
    """Map points to ranks. Ties share a rank and leave a gap: 1, 2, 2, 4."""
    in_order = sorted(scores, reverse=True)
    return {points: place for place, points in reversed(list(enumerate(in_order, 1)))}


def _of_role(role: str, lines: Sequence[Line]) -> Line | None:
    """Pick the line for this role, else the one for any role, else the first."""
    fitting = (line for wanted in (role, "") for line in lines if line.role == wanted)
    return next(fitting, lines[0] if lines else None)
