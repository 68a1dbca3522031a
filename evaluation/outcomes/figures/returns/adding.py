"""An office may fill in a whole blank for each meeting. Only the clerk can say that two are such; they then add up."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import replace
from itertools import product

from evaluation.outcomes.figures.returns import columns
from evaluation.outcomes.figures.returns.checks import persons_in
from evaluation.outcomes.figures.returns.contents import Contents, Counts, LevelFigures, UnnamedTotal


def may_be_another_meeting(later: Contents, earlier: Contents) -> bool:
    """A return of the year so far has more meetings, and a correction as a rule changes one thing."""
    sides = (
        (each.voters, each.problems_raised, [row.reported for row in each.levels], each.named, each.unnamed)
        for each in (later, earlier)
    )
    changes = sum(now != before for now, before in zip(*sides, strict=True))
    return (changes > 1 or later == earlier) and (later.meetings or 0) <= (earlier.meetings or 0)


def parts_of(contents: Contents) -> tuple[Contents, ...]:
    """Return the meetings that were added up to it; itself if there are none, or it was changed since."""
    whole = added(*contents.parts) if contents.parts else None
    is_sum = whole and {*whole.levels} == {*contents.levels} and replace(whole, levels=contents.levels) == contents
    return contents.parts if is_sum else (contents,)


def lacking_in(known: Sequence[Contents], parts: Sequence[Contents]) -> list[Contents]:
    """Return the parts that are not known. Without names, equal figures of another day may be another meeting."""

    def is_same(one: Contents, other: Contents) -> bool:
        days = {one.filled_on, other.filled_on} - {None}
        return one == other and (len(days) <= 1 or _of_two(one, other) is None)

    return [part for part in parts if not any(is_same(part, each) for each in known)]


def added(first: Contents, *others: Contents) -> Contents | None:
    """Return the sum of single meetings, which keeps them as its parts. A figure that one lacks is unknown.

    None: two share a report, do not both count meetings or voters, or only one counts by level.
    """
    whole: Contents | None = first
    for other in others:
        whole = whole and _of_two(whole, other)
    return replace(whole, parts=(first, *others)) if whole and others else whole


def _of_two(earlier: Contents, later: Contents) -> Contents | None:
    figures = {
        column.field: _sum(getattr(earlier, column.field), getattr(later, column.field))
        for column in columns.OFFICE_FIGURES
    }
    shares_a_report = any(
        one.may_be(other) and (one.day == other.day or not (one.day and other.day))
        for one, other in product(earlier.named, later.named)
    )
    is_mixed = len({bool(row.level) for row in (*earlier.levels, *later.levels)}) > 1
    if shares_a_report or is_mixed or not (figures["meetings"] or figures["voters"]):
        return None
    levels = {row.level: row for row in earlier.levels}
    for row in later.levels:
        first, second = ([each for each in part.named if row.level in {"", each.level}] for part in (earlier, later))
        twice = persons_in(first) + persons_in(second) - persons_in([*first, *second])
        levels[row.level] = _level(levels[row.level], row, twice) if row.level in levels else row
    return replace(
        later,
        levels=tuple(levels.values()),
        named=(*earlier.named, *later.named),
        unnamed=_totals([*earlier.unnamed, *later.unnamed]),
        is_undivided=earlier.is_undivided and later.is_undivided,
        **figures,  # type: ignore[arg-type]
    )


def in_words(contents: Contents) -> str:
    """Return its main figures, in the words of the blank."""
    figures = [(column.words[0], getattr(contents, column.field)) for column in columns.OFFICE_FIGURES]
    figures[2:2] = [
        (columns.LEVEL_WORDS[row.level] * bool(row.level) + columns.REPORTED.words[0], row.reported)
        for row in contents.levels
    ]
    return "，".join(f"{word}{'不详' if figure is None else figure}" for word, figure in figures)


def _sum(first: int | None, second: int | None) -> int | None:
    return None if first is None or second is None else first + second


def _level(earlier: LevelFigures, later: LevelFigures, twice: int) -> LevelFigures:
    """Seats and the term's count are states, which do not add up. `twice`: the deputies who are named in both."""
    reported = _sum(earlier.reported, later.reported)
    reported = reported and reported - twice
    in_term = max(earlier.reported_in_term or 0, later.reported_in_term or 0)
    ways = (None, None) if twice else map(_sum, _ways(earlier), _ways(later), strict=True)
    deputies = earlier.deputies if later.deputies is None else later.deputies
    orally, in_writing = ways
    is_known = in_term > 0 and in_term >= (reported or 0)
    return LevelFigures(later.level, deputies, reported, orally, in_writing, in_term if is_known else None)


def _ways(row: LevelFigures) -> tuple[int | None, int | None]:
    """Where one way accounts for all who reported, the other is 0."""
    if row.reported == (row.orally or 0) + (row.in_writing or 0):
        return row.orally or 0, row.in_writing or 0
    return row.orally, row.in_writing


def _totals(totals: Sequence[UnnamedTotal]) -> tuple[UnnamedTotal, ...]:
    """Make one of those that state the same things about a level, on one scale."""
    alike: dict[object, UnnamedTotal] = {}
    for total in totals:
        kind = total.level, total.scale, total.is_withheld, bool(total.grades), total.deputies is None
        before = alike.get(kind)
        alike[kind] = total if before is None else _total(before, total)
    return tuple(alike.values())


def _total(first: UnnamedTotal, second: UnnamedTotal) -> UnnamedTotal:
    abstained = [each.abstained for each in (first, second) if each.abstained is not None]
    return replace(
        first,
        deputies=_sum(first.deputies, second.deputies),
        votes=_counts(first.votes, second.votes),
        abstained=sum(abstained) if abstained else None,
        grades=_counts(first.grades, second.grades),
    )


def _counts(first: Counts, second: Counts) -> Counts:
    counts = Counter(dict(first))
    counts.update(dict(second))
    return tuple(counts.items())
