"""What one return says. Pure: no Django, no clock.

A figure that the office did not state is None, never zero. A county's sum has the same type: its rows then name
several offices, and may use several scales.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace
from datetime import date
from typing import Any, Self

from documents.spelling import comparable

Scale = tuple[str, ...]  # the grades of a ballot, the best first
Counts = tuple[tuple[str, int], ...]  # (grade, how many), the best first; empty: not stated

USUAL_SCALE = ("满意", "基本满意", "不满意")
ORAL, WRITTEN = "oral", "written"


@dataclass(frozen=True, slots=True)
class LevelFigures:
    """The deputies of one level, each person counted once."""

    level: str  # a value of `roster.states.Level`; empty where the office gave no level
    deputies: int | None = None  # who hold a seat
    reported: int | None = None  # this year, in either way
    orally: int | None = None
    in_writing: int | None = None
    reported_in_term: int | None = None  # this year included


@dataclass(frozen=True, slots=True)
class NamedResult:
    """One deputy's report, with the votes, the grade that was given, both or neither."""

    office: str  # where the deputy reported
    name: str
    level: str = ""
    constituency: str = ""
    delivery: str = ""  # ORAL, WRITTEN or not stated
    day: date | None = None
    voters: int | None = None  # who could vote on this deputy
    votes: Counts = ()
    abstained: int | None = None
    grade: str = ""

    @property
    def uncounted(self) -> int:
        """How many of its voters are in none of its columns of votes."""
        cast = sum(count for _grade, count in self.votes) + (self.abstained or 0)
        return max(self.voters - cast, 0) if self.voters and self.votes else 0

    @property
    def scale(self) -> Scale:
        return tuple(grade for grade, _count in self.votes)

    def may_be(self, other: Self) -> bool:
        """Tell whether both rows can be about the same person."""
        details = ((self.level, other.level), (self.constituency, other.constituency))
        return (comparable(self.name), self.office) == (comparable(other.name), other.office) and all(
            mine == theirs or not (mine and theirs) for mine, theirs in details
        )


@dataclass(frozen=True, slots=True)
class UnnamedTotal:
    """The results of deputies who have no named row, on one scale. A withheld total has only `deputies`."""

    office: str
    level: str = ""  # empty: of several levels, or not stated
    deputies: int | None = None
    votes: Counts = ()
    abstained: int | None = None
    grades: Counts = ()  # how many deputies were given each grade
    is_withheld: bool = False
    voters: int | None = field(default=None, compare=False)  # of the named rows that were added up; in no return

    def __post_init__(self) -> None:
        if self.is_withheld and (self.votes or self.grades or self.abstained is not None):
            message = "A withheld total holds neither votes nor grades."
            raise ValueError(message)

    @property
    def scale(self) -> Scale:
        return tuple(grade for grade, _count in self.votes)


@dataclass(frozen=True, slots=True)
class Contents:
    """One office's year. No result is both `named` and `unnamed`; a name without one may be among the unnamed."""

    office: str
    year: int
    meetings: int | None = None
    voters: int | None = None  # attendances at those meetings (人次)
    levels: tuple[LevelFigures, ...] = ()
    named: tuple[NamedResult, ...] = ()
    unnamed: tuple[UnnamedTotal, ...] = ()
    problems_raised: int | None = None
    problems_solved: int | None = None
    missing: tuple[str, ...] = ()  # of a sum: the lower offices whose returns it lacks
    parts: tuple[Contents, ...] = field(default=(), compare=False)  # single meetings that were added up to it
    filled_on: date | None = field(default=None, compare=False)  # tells such meetings apart; stored only in a part
    is_undivided: bool = field(default=False, compare=False)  # its total came without a level; taken in as the town's

    @property
    def scales(self) -> tuple[Scale, ...]:
        """Each scale on which votes are stated. Votes on different scales are never added."""
        rows: tuple[NamedResult | UnnamedTotal, ...] = (*self.named, *self.unnamed)
        return tuple(dict.fromkeys(row.scale for row in rows if row.votes))

    def renamed(self, office: str) -> Self:
        """Return the same under the office's new name. The rows of its lower offices keep theirs."""
        if office == self.office:
            return self
        named = tuple(replace(row, office=office) if row.office == self.office else row for row in self.named)
        unnamed = tuple(replace(row, office=office) if row.office == self.office else row for row in self.unnamed)
        parts = tuple(part.renamed(office) for part in self.parts)
        return replace(self, office=office, named=named, unnamed=unnamed, parts=parts)

    def as_json(self) -> dict[str, Any]:
        named = [asdict(row) | {"day": row.day and row.day.isoformat()} for row in self.named]
        unnamed = tuple({k: v for k, v in asdict(row).items() if k != "voters"} for row in self.unnamed)
        own = {key: value for key, value in asdict(self).items() if key not in {"parts", "filled_on"}}
        if not self.is_undivided:
            del own["is_undivided"]
        parts = [part.as_json() | {"filled_on": part.filled_on and part.filled_on.isoformat()} for part in self.parts]
        return own | ({"parts": parts} if parts else {}) | {"named": named, "unnamed": unnamed}

    @classmethod
    def from_json(cls, stored: Mapping[str, Any]) -> Self:
        rows: dict[str, Any] = {
            "levels": tuple(LevelFigures(**row) for row in stored["levels"]),
            "named": tuple(NamedResult(**_typed(row)) for row in stored["named"]),
            "unnamed": tuple(UnnamedTotal(**_typed(row)) for row in stored["unnamed"]),
            "missing": tuple(stored["missing"]),
            "parts": tuple(map(cls.from_json, stored.get("parts", ()))),
            "filled_on": date.fromisoformat(stored["filled_on"]) if stored.get("filled_on") else None,
        }
        return cls(**{**stored, **rows})


def without_result(row: NamedResult) -> NamedResult:
    """Return the row as it says only who reported, when and how."""
    return replace(row, voters=None, votes=(), abstained=None, grade="")


def _typed(row: Mapping[str, Any]) -> dict[str, Any]:
    """JSON has neither tuples nor days."""
    counts = {key: tuple((grade, count) for grade, count in row[key]) for key in ("votes", "grades") if key in row}
    return {**row, **counts, **({"day": date.fromisoformat(row["day"])} if row.get("day") else {})}
