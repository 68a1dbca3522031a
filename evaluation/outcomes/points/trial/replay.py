"""Scores a whole ledger against a points table."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from itertools import groupby

from evaluation.outcomes.points.counting import Entry, Limit, Score, count
from evaluation.outcomes.points.rules import BASE, OPENING, ZERO, Band, Line, Table


@dataclass(frozen=True, slots=True)
class LineTotal:
    """One person's total for one line."""

    line: Line
    quantity: Decimal
    points: Decimal
    limited_by: Limit | None


@dataclass(frozen=True, slots=True)
class Outcome:
    """One person's overall result. The band is for the most recent year."""

    name: str
    claimed: Decimal
    points: Decimal
    lines: list[LineTotal]
    band: Band | None


def replay(table: Table, people: Mapping[str, Iterable[Entry]]) -> list[Outcome]:
    """Score everyone, applying limits to each year separately."""
    return [_outcome(name, table, _by_year(table, entries)) for name, entries in people.items()]


def _by_year(table: Table, entries: Iterable[Entry]) -> list[Score]:
    in_order = sorted(entries, key=lambda entry: entry.day)
    return [count(table, year) for _year, year in groupby(in_order, key=lambda entry: entry.day.year)]


def _outcome(name: str, table: Table, scores: list[Score]) -> Outcome:
    claimed, points = (sum((getattr(score, sort) for score in scores), ZERO) for sort in ("claimed", "points"))
    lines = [total for line in (BASE, OPENING, *table.lines) if (total := _total(line, scores))]
    return Outcome(name, claimed, points, lines, table.band(scores[-1].points) if scores else None)


def _total(line: Line, scores: list[Score]) -> LineTotal | None:
    awards = [award for score in scores for award in score.awards if award.line is line]
    if not awards:
        return None
    quantity = sum((award.entry.quantity for award in awards if award.entry), ZERO)
    limit = next((award.limited_by for award in awards if award.limited_by), None)
    return LineTotal(line, quantity, sum((award.points for award in awards), ZERO), limit)
