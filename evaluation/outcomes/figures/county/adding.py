"""Adds returns up. Pure: no Django.

A sum adds the rows that the offices state, less a deduction for confirmed deputies who stand in several. What an
office did not state is unknown, never zero. Votes are added only on one scale.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import cast

from evaluation.outcomes.figures.returns.contents import (
    ORAL,
    WRITTEN,
    Contents,
    Counts,
    LevelFigures,
    NamedResult,
    Scale,
    UnnamedTotal,
)

Pair = tuple[int | None, int | None]
LEVEL_FIELDS = ("deputies", "reported", "orally", "in_writing", "reported_in_term")
OF_THE_YEAR = ("reported", "orally", "in_writing")  # the fields that the deduction concerns
_WAYS = {"orally": ORAL, "in_writing": WRITTEN}


@dataclass(frozen=True, slots=True)
class Rate:
    part: int
    whole: int


@dataclass(frozen=True, slots=True)
class Confirmed:
    """A name in an office's list that is known to be a deputy of the roster. All but `listed` is the roster's."""

    deputy: int
    level: str
    name: str
    constituency: str
    listed: NamedResult


@dataclass(frozen=True, slots=True)
class Row:
    """What one office states of one level, and the confirmed deputies who stand in it."""

    office: str
    figures: LevelFigures
    people: tuple[Confirmed, ...] = ()
    is_own: bool = False  # it is the row of the congress's own meetings

    @property
    def level(self) -> str:
        return self.figures.level

    def figure(self, field: str) -> int | None:
        return level_figure(self.figures, field)

    @property
    def lacks_names(self) -> bool:
        """Whether somebody may have reported here who has no confirmed name."""
        reported = self.figure("reported")
        return reported is None or reported > len(self.people)

    def share_of(self, person: Confirmed, field: str) -> int | None:
        """Return 1 if this figure of the year counts the person, 0 if it does not, and None if nobody can tell."""
        figure = self.figure(field)
        if not figure:
            return figure
        if figure == self.figures.reported:
            return 1
        return int(person.listed.delivery == _WAYS[field]) if person.listed.delivery else None


@dataclass(frozen=True, slots=True)
class RosterCount:
    """One level as the roster counts it."""

    deputies: int
    reported_in_term: int  # by confirmed names
    by_town: Mapping[str, int]  # the deputies whose town the roster gives
    lacks_names: bool  # a row of the term counts somebody without a confirmed name
    beyond_names: Mapping[str, int]  # by office: how many more it states for the term than have a name


@dataclass(frozen=True, slots=True)
class LevelSum:
    """The rows of one level, and what their sum is made of."""

    rows: tuple[Row, ...]
    repeats: tuple[tuple[Row, Confirmed], ...] = ()  # who stands in one of the rows and is counted already
    roster: RosterCount | None = None
    overlaps_roster: bool = False  # the rows have no level, so the roster may count some of their deputies

    @property
    def is_least(self) -> bool:
        """Whether more may have reported in the term than the roster's names show."""
        return self.roster is not None and (self.roster.lacks_names or bool(self.roster.beyond_names))

    def deduction(self, field: str) -> list[int | None]:
        """Return what each repeated deputy takes off a figure of the year."""
        shares = [row.share_of(person, field) for row, person in self.repeats]
        return [share and -share for share in shares]

    def addends(self, field: str) -> list[int | None]:
        """Return the figures that add up to the level's. None stands for one that is unknown."""
        if field in OF_THE_YEAR:
            return [*(row.figure(field) for row in self.rows), *self.deduction(field)]
        if self.roster:
            return [getattr(self.roster, field)]
        if self.overlaps_roster:
            return [None]
        lower = [row for row in self.rows if not row.is_own]
        return [row.figure(field) for row in lower or self.rows]


def stated_sum(figures: Iterable[int | None]) -> int | None:
    """None if none of them is stated."""
    stated = [figure for figure in figures if figure is not None]
    return sum(stated) if stated else None


def rate_of(pairs: Iterable[Pair]) -> Rate | None:
    """Over the pairs of part and whole of which both are stated."""
    stated = [(part, whole) for part, whole in pairs if part is not None and whole is not None]
    rate = Rate(sum(part for part, _whole in stated), sum(whole for _part, whole in stated))
    return rate if rate.whole and rate.part <= rate.whole else None


def _whole_sum(figures: Iterable[int | None]) -> int | None:
    """None unless all of them are stated."""
    listed = list(figures)
    return None if None in listed else stated_sum(listed)


def level_figure(row: LevelFigures, field: str) -> int | None:
    """Return the figure as it is stated, or as it follows: the oral and the written reports are all reports."""
    figure = cast("int | None", getattr(row, field))
    if figure is None and row.deputies == 0 and not row.reported:
        return 0
    if field not in {"orally", "in_writing"} or row.reported is None:
        return figure
    other = row.in_writing if field == "orally" else row.orally
    if figure is None and other is not None and other <= row.reported:
        return row.reported - other
    return figure if row.reported else 0


def with_levels(contents: Contents, levels: Iterable[str]) -> Contents:
    """Give each of these levels that the return passes over a row of unknown figures.

    A row without a level stands for them all.
    """
    stated = {row.level for row in contents.levels}
    unknown = [LevelFigures(level) for level in levels if level not in stated]
    if "" in stated:
        return contents
    return replace(contents, levels=(*contents.levels, *unknown) or (LevelFigures(""),))


def levels_unknown(contents: Contents) -> list[str]:
    """Return the levels of which the return has no figure at all."""
    return [row.level for row in contents.levels if row.level and row == LevelFigures(row.level)]


def office_figures(returns: Sequence[Contents], field: str, own: str = "") -> list[int | None]:
    """Return each office's figure. `own`: the congress that adds them up, whose empty cell is no gap."""
    figures = [(contents.office, getattr(contents, field)) for contents in returns]
    return [figure for office, figure in figures if figure is not None or not own or office != own]


def sums_by_level(rows: Sequence[Row], roster: Mapping[str, RosterCount]) -> dict[str, LevelSum]:
    """Sort the rows by level, each level with its deduction and its count by the roster."""
    repeats = _repeats(rows)
    sums = {}
    for level in dict.fromkeys(row.level for row in rows):
        sums[level] = LevelSum(
            rows=tuple(row for row in rows if row.level == level),
            repeats=tuple((row, person) for row, person in repeats if row.level == level),
            roster=roster.get(level),
            overlaps_roster=not level and any(row.level in roster for row in rows),
        )
    return sums


def _repeats(rows: Sequence[Row]) -> list[tuple[Row, Confirmed]]:
    """Return each further place in which a confirmed deputy is counted. The place at the seat's level stays."""
    places = [(row, person) for row in rows for person in row.people[: row.figures.reported or 0]]
    counted: set[int] = set()
    repeats = []
    for row, person in sorted(places, key=lambda place: (place[0].level != place[1].level, not place[0].is_own)):
        if person.deputy in counted:
            repeats.append((row, person))
        counted.add(person.deputy)
    return repeats


def _level_added(level: str, added: LevelSum) -> LevelFigures:
    figures = LevelFigures(level, *(_whole_sum(added.addends(field)) for field in LEVEL_FIELDS))
    return replace(figures, reported_in_term=None) if added.is_least else figures


def figures_added(office: str, year: int, returns: Sequence[Contents], by_level: Mapping[str, LevelSum]) -> Contents:
    """Return everything but the results, as one office's return. A sum that would be partial is not stated."""
    return Contents(
        office,
        year,
        meetings=_whole_sum(office_figures(returns, "meetings", office)),
        voters=_whole_sum(office_figures(returns, "voters", office)),
        levels=tuple(_level_added(*level) for level in by_level.items()),
        problems_raised=_whole_sum(office_figures(returns, "problems_raised", office)),
        problems_solved=_whole_sum(office_figures(returns, "problems_solved", office)),
        missing=tuple(name for each in returns for name in each.missing),
    )


def as_total(result: NamedResult) -> UnnamedTotal:
    grades = ((result.grade, 1),) if result.grade else ()
    return UnnamedTotal(result.office, result.level, 1, result.votes, result.abstained, grades, voters=result.voters)


def scale_of(total: UnnamedTotal) -> Scale:
    """That of its votes; without votes, its list of grades. One grade alone tells no scale."""
    return total.scale or (tuple(grade for grade, _count in total.grades) if total.grades[1:] else ())


def total_added(office: str, level: str, totals: Sequence[UnnamedTotal]) -> UnnamedTotal:
    """Add up totals on one scale."""
    scale, sizes = scale_of(totals[0]), [total.deputies for total in totals]
    return UnnamedTotal(
        office,
        level,
        deputies=None if None in sizes else stated_sum(sizes),
        votes=_counts_added(scale, [total.votes for total in totals]),
        abstained=stated_sum(total.abstained for total in totals),
        grades=_counts_added(scale, [total.grades for total in totals]),
        voters=_whole_sum(total.voters for total in totals),
    )


def _counts_added(scale: Scale, rows: Sequence[Counts]) -> Counts:
    added = Counter(dict.fromkeys(scale, 0))
    for row in rows:
        added.update(dict(row))
    return tuple(added.items()) if any(rows) else ()


def results_by_scale(office: str, returns: Iterable[Contents]) -> dict[Scale, UnnamedTotal]:
    """All that is not withheld, named or not."""
    by_scale: dict[Scale, list[UnnamedTotal]] = defaultdict(list)
    for contents in returns:
        for total in (*map(as_total, contents.named), *contents.unnamed):
            if total.votes or total.grades:
                by_scale[scale_of(total)].append(total)
    return {scale: total_added(office, "", totals) for scale, totals in by_scale.items()}


def withheld_in(returns: Iterable[Contents]) -> int:
    """Of how many deputies the results are withheld. A total that does not say stands for one at least."""
    return sum(total.deputies or 1 for contents in returns for total in contents.unnamed if total.is_withheld)


def better_grades(scale: Scale) -> Scale:
    """The better half, as in an office's own report: 满意 of three grades, 优秀 and 称职 of four."""
    return scale[: len(scale) // 2]


def better_share(total: UnnamedTotal, *, of_voters: bool = False) -> Rate | None:
    """The votes for `better_grades` among all, abstentions included. `of_voters`: among those present instead."""
    votes = dict(total.votes)
    better = sum(votes[grade] for grade in better_grades(total.scale))
    whole = total.voters if of_voters else sum(votes.values()) + (total.abstained or 0)
    return rate_of([(better, whole)]) if votes else None
