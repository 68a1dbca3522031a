"""Adding returns up. Pure: no Django.

What an office did not state is left out, never taken as zero. Votes are added only on one scale.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import cast

from evaluation.outcomes.figures.returns.contents import (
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
PERSONS, STATED, THIS_YEAR, SETTLED = "persons", "stated", "this year", "settled"


@dataclass(frozen=True, slots=True)
class Rate:
    part: int
    whole: int


@dataclass(frozen=True, slots=True)
class LevelRows:
    """What each office says of one level. `seats`: by the receiver's roster, which then counts; else 0."""

    rows: tuple[LevelFigures, ...]
    seats: int = 0
    in_term: int = 0  # of `seats`
    basis: str = ""  # of `in_term`: PERSONS, STATED, THIS_YEAR, or SETTLED by the congress itself
    known: int = 0  # have reported in the term for certain, whatever the offices state
    may_overlap: bool = False  # the offices' sum may or may not hold those whom the congress heard
    has_blank: bool = False  # an office did not state its part of `in_term`
    apart: int = 0  # of `in_term`, added to the offices' sum: those whom no office counts

    @property
    def is_least(self) -> bool:
        """Whether more than `in_term` may have reported."""
        return self.may_overlap or self.has_blank

    @property
    def counted(self) -> tuple[LevelFigures, ...]:
        """The rows to add up. The roster's figures take the place of the offices' own."""
        if not self.seats:
            return self.rows
        # a row without deputies reads 0 for a blank, so the roster's row carries the blank
        is_blank = any(level_figure(row, "reported") is None for row in self.rows)
        this_year = None if is_blank else 0
        of_roster = LevelFigures(self.rows[0].level, self.seats, this_year, this_year, this_year, self.in_term)
        return (of_roster, *(replace(row, deputies=0, reported_in_term=0, known_in_term=0) for row in self.rows))


def stated_sum(figures: Iterable[int | None]) -> int | None:
    """None if none of them is stated."""
    stated = [figure for figure in figures if figure is not None]
    return sum(stated) if stated else None


def rate_of(pairs: Iterable[Pair]) -> Rate | None:
    """Over the pairs of part and whole of which both are stated."""
    stated = [(part, whole) for part, whole in pairs if part is not None and whole is not None]
    rate = Rate(sum(part for part, _whole in stated), sum(whole for _part, whole in stated))
    return rate if rate.whole and rate.part <= rate.whole else None


def share_of_all(pairs: Sequence[Pair]) -> Rate | None:
    """Return the share of all deputies. There is none unless every part and every whole is known."""
    return None if any(None in pair for pair in pairs) else rate_of(pairs)


def _whole_sum(figures: Iterable[int | None]) -> int | None:
    """None unless all of them are stated."""
    listed = list(figures)
    return None if None in listed else stated_sum(listed)


def level_figure(row: LevelFigures, field: str) -> int | None:
    """Return the figure as it is stated, or as it follows: the oral and the written reports are all reports."""
    figure = cast("int | None", getattr(row, field))
    if figure is None and row.deputies == 0 and not row.reported:
        return 0
    if figure is None and field == "reported_in_term" and row.reported == row.deputies:
        return row.reported
    if field not in {"orally", "in_writing"} or row.reported is None:
        return figure
    other = row.in_writing if field == "orally" else row.orally
    if figure is None and other is not None and other <= row.reported:
        return row.reported - other
    return figure if row.reported else 0


def least_in_term(row: LevelFigures) -> int | None:
    """Return how many are known to have reported in the term: the stated figure, unless more are known."""
    known = row.known_in_term if row.deputies is None else min(row.known_in_term, row.deputies)
    in_term = level_figure(row, "reported_in_term")
    return max(in_term or 0, row.reported or 0, known) or in_term


def is_term_open(row: LevelFigures) -> bool:
    """Tell whether the row has no figure for the term, or one below what earlier years and names show."""
    in_term = level_figure(row, "reported_in_term")
    return in_term is None or (in_term < row.known_in_term and in_term != row.deputies)


def with_levels(contents: Contents, levels: Iterable[str]) -> Contents:
    """Give each of these levels that the return passes over a row of unknown figures.

    A row without a level stands for them all.
    """
    stated = {row.level for row in contents.levels}
    unknown = [LevelFigures(level) for level in levels if level not in stated]
    return replace(contents, levels=(*contents.levels, *unknown)) if stated and "" not in stated else contents


def levels_unknown(contents: Contents) -> list[str]:
    """Return the levels of which the return has no figure at all."""
    return [row.level for row in contents.levels if row.level and row == LevelFigures(row.level)]


def levels_stated(returns: Sequence[Contents]) -> tuple[LevelFigures, ...]:
    """For each level that an office names, the deputies whom the offices have listed."""
    rows = [row for contents in returns for row in contents.levels]
    levels = dict.fromkeys(row.level for row in rows)
    return tuple(
        LevelFigures(level, stated_sum(row.deputies for row in rows if row.level == level)) for level in levels
    )


def rows_for(contents: Contents, level: str) -> list[LevelFigures]:
    """An office without any row has not said. `with_levels` gives one to each level that is asked of it."""
    return [row for row in contents.levels if row.level == level] if contents.levels else [LevelFigures(level)]


def fewer(row: LevelFigures, count: int, delivery: str = "") -> LevelFigures:
    """Return the row without so many of this year's reports, the oral ones first unless `delivery` is given."""
    count = min(count, row.reported or 0)
    orally = 0 if delivery == WRITTEN else min(count, row.orally or 0)
    return replace(
        row,
        reported=row.reported and row.reported - count,
        orally=row.orally and row.orally - orally,
        in_writing=row.in_writing and max(row.in_writing - count + orally, 0),
    )


def office_figures(returns: Sequence[Contents], field: str, own: str = "") -> list[int | None]:
    """Return each office's figure. `own`: the congress that adds them up, whose empty cell is no gap."""
    figures = [(contents.office, getattr(contents, field)) for contents in returns]
    return [figure for office, figure in figures if figure is not None or not own or office != own]


def rows_by_level(
    lower: Sequence[Contents],
    own: Contents | None = None,
    roster: Mapping[str, int] | None = None,
    heard: Mapping[str, int] | None = None,
    settled: Mapping[str, int] | None = None,
    further: Collection[str] = (),
    apart: Mapping[str, int] | None = None,
    absent: Mapping[str, int] | None = None,
) -> dict[str, LevelRows]:
    """`roster`: the seats by level. `heard`: how many of their holders are known by name to have reported.

    `settled`: how many have, as the congress states. `further`: the levels of which it heard some whom no office named.
    `apart`: how many have reported in the term whom no office counts. `absent`: how many have, by earlier years, at
    the offices that have no row this year.
    """
    own_rows = {row.level: row for row in own.levels} if own else {}
    below = [row.level for row in levels_stated(lower)]
    by_level = {}
    for level in dict.fromkeys([*below, *own_rows]):
        rows = [row for contents in lower for row in rows_for(contents, level)] if level in below else []
        seats, persons = (roster or {}).get(level, 0), (heard or {}).get(level, 0)
        if rows or seats:
            here, given = own_rows.get(level, LevelFigures(level)), (settled or {}).get(level)
            more = {"apart": (apart or {}).get(level, 0), "absent": (absent or {}).get(level, 0) * bool(seats)}
            by_level[level] = _with_own(rows, here, seats, persons, given, heard_further=level in further, **more)
        else:
            row = own_rows[level]
            is_least = is_term_open(row) and row.known_in_term > (row.reported or 0)
            by_level[level] = LevelRows((row,), in_term=(least_in_term(row) or 0) * is_least, has_blank=is_least)
    if "" in by_level and any(level.seats for level in by_level.values()):  # some of these are on the roster too
        by_level[""] = LevelRows(tuple(replace(row, deputies=None) for row in by_level[""].rows))
    return by_level


def _with_own(
    rows: Sequence[LevelFigures],
    own: LevelFigures,
    seats: int,
    persons: int,
    given: int | None,
    *,
    heard_further: bool,
    apart: int,
    absent: int,
) -> LevelRows:
    """Count one level's term. The offices may have counted those whom the congress heard, so only `apart` are added.

    A roster with fewer deputies than the offices say have reported is not the whole roster.
    `given`, the congress's own figure, holds until more are known to have reported.
    """
    stated = sum(least_in_term(row) or 0 for row in rows)
    seats = seats if seats >= stated else 0
    below, own = sum(row.reported or 0 for row in rows), replace(own, reported=own.reported or 0)
    counts = {
        PERSONS: max(persons, own.reported_in_term or 0),
        STATED: stated + apart + absent,
        THIS_YEAR: below + (own.reported or 0),
    }
    if most := seats or _whole_sum(row.deputies for row in rows):
        own = fewer(own, max(counts[THIS_YEAR] - most, 0))
        counts = {basis: min(count, max(most, stated)) for basis, count in counts.items()}
    basis = max(counts, key=counts.__getitem__)
    known = min(max(persons, counts[THIS_YEAR]), counts[basis])
    if given is not None and given >= known:
        basis, counts[SETTLED] = SETTLED, min(given, most or given)
        rows, stated = [replace(row, reported_in_term=0, known_in_term=0) for row in rows], 0
    is_open = basis != SETTLED and counts[basis] != most
    own = replace(own, deputies=0, reported_in_term=counts[basis] - stated)
    return LevelRows(
        (*rows, *[own] * bool(own.reported or own.reported_in_term or not rows)),
        seats,
        counts[basis],
        basis,
        known,
        may_overlap=is_open and heard_further and stated + apart > persons,
        apart=apart * (basis == STATED),
        has_blank=is_open and bool(seats) and (absent > 0 or any(map(is_term_open, rows))),
    )


def _level_added(level: str, same: LevelRows) -> LevelFigures:
    sums = {field: _whole_sum(level_figure(row, field) for row in same.counted) for field in LEVEL_FIELDS}
    is_least = same.is_least or (not same.seats and any(map(is_term_open, same.rows)))
    return LevelFigures(level, **sums | ({"reported_in_term": None} if is_least else {}))  # type: ignore[arg-type]  # LEVEL_FIELDS


def figures_added(
    office: str, year: int, returns: Sequence[Contents], by_level: Mapping[str, LevelRows] | None = None
) -> Contents:
    """Everything but the results, as one office's return. A sum that would be partial is not stated."""
    return Contents(
        office,
        year,
        meetings=_whole_sum(office_figures(returns, "meetings", office)),
        voters=_whole_sum(office_figures(returns, "voters", office)),
        levels=tuple(_level_added(*level) for level in (by_level or rows_by_level(returns)).items()),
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
