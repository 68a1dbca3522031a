"""Scores one deputy's year against a points table. Pure; every point can be traced to an entry and a line.

Each entry first gets its full value. Line, heading and table caps are then deducted from the latest entries, so the
entries' points always add up to the score.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from decimal import Decimal
from itertools import groupby
from typing import Literal

from evaluation.base.core.rounding import half_up
from evaluation.outcomes.points.rules import BASE, OPENING, ZERO, Heading, Line, Period, Table

OWN_JOB, REFUSED, TWICE = "本职", "不计", "重复"  # roles marking claims that score nothing
ALL_SO_FAR = "累计"  # the role of an opening balance that stands for everything up to its day
CENT = Decimal("0.01")
MONTHS: dict[Period, int] = {"month": 1, "quarter": 3, "half_year": 6, "year": 12}

Limit = Literal["own_job", "refused", "once", "cap", "heading", "total", "floor", "twice", "opening"]
WORTHLESS: dict[str, Limit] = {OWN_JOB: "own_job", REFUSED: "refused", TWICE: "twice"}


@dataclass(frozen=True, slots=True)
class Entry:
    """An item of work to score. `key` identifies it in its source.

    `checked` is a score that the office has fixed. It uses up caps like any other, but no limit changes it.
    """

    line: str
    day: date
    quantity: Decimal = Decimal(1)
    role: str = ""
    key: str = ""
    checked: Decimal | None = None


@dataclass(slots=True)
class Award:
    """The points for an entry, or a line's starting points if `entry` is None."""

    line: Line
    entry: Entry | None
    claimed: Decimal
    points: Decimal
    limited_by: Limit | None = None

    @property
    def is_fixed(self) -> bool:
        return self.entry is not None and self.entry.checked is not None

    def move(self, by: Decimal, limit: Limit) -> None:
        self.points += by
        self.limited_by = self.limited_by or limit


@dataclass(frozen=True, slots=True)
class Score:
    """One deputy's score. `talk` lists the lines that call for a reminder talk."""

    awards: list[Award] = field(default_factory=list)
    talk: list[Line] = field(default_factory=list)
    vetoes: list[Line] = field(default_factory=list)  # those of them that do so whatever the score

    @property
    def claimed(self) -> Decimal:
        return sum((award.claimed for award in self.awards), ZERO)

    @property
    def points(self) -> Decimal:
        return sum((award.points for award in self.awards), ZERO)


def count(table: Table, entries: Iterable[Entry]) -> Score:
    """Score one deputy's entries for a year. Entries for unknown lines are ignored."""
    by_line: dict[str, list[Entry]] = {line.code: [] for line in table.lines}
    entries = list(entries)
    for entry in sorted(entries, key=lambda entry: (entry.day, entry.key)):
        by_line.get(entry.line, []).append(entry)
    limited = [Award(BASE, None, table.base, table.base)] if table.base else []
    bonus: list[Award] = []
    for heading in table.headings:
        (bonus if heading.bonus else limited).extend(_under(heading, by_line))
    cap, talk = table.cap, [line for line in table.lines if _asks_for_talk(line, by_line[line.code])]
    if opening := next((entry for entry in reversed(entries) if entry.line == OPENING.code), None):
        if opening.role == ALL_SO_FAR:
            _cover([*limited, *bonus], opening.day)
        limited.insert(0, Award(OPENING, opening, opening.quantity, opening.quantity))
        cap = None if cap is None else max(cap, opening.quantity)  # it may hold bonus points
        talk = [line for line in talk if _is_veto(line, by_line[line.code])]  # a balance does not say what is missing
    _fit(limited, None, cap, "total")
    return Score([*limited, *bonus], talk, [line for line in talk if _is_veto(line, by_line[line.code])])


def _cover(awards: Iterable[Award], until: date) -> None:
    """An opening balance holds these points already."""
    for award in awards:
        if award.points and (award.entry is None or award.entry.day <= until):
            award.claimed = award.points = ZERO
            award.limited_by = "opening"


def _under(heading: Heading, by_line: dict[str, list[Entry]]) -> list[Award]:
    awards: list[Award] = []
    for line in heading.lines:
        found = [_as_checked(award) for award in _of_line(line, by_line[line.code])]
        _fit(found, None, line.cap, "cap")
        awards += found
    emptied = any(line.empties and _done(by_line[line.code]) for line in heading.lines)
    _fit(awards, heading.floor, ZERO if emptied else heading.cap, "heading")
    return awards


def _as_checked(award: Award) -> Award:
    if award.entry is None or award.entry.checked is None:
        return award
    checked = award.entry.checked
    return Award(award.line, award.entry, checked, checked, WORTHLESS.get(award.entry.role))


def _of_line(line: Line, entries: Sequence[Entry]) -> list[Award]:
    own = [Award(line, one, _raw(line, one), ZERO, WORTHLESS[one.role]) for one in entries if one.role in WORTHLESS]
    done = [entry for entry in entries if entry.role not in WORTHLESS]
    if line.granted:
        return [Award(line, None, line.points, line.points)]
    if line.expected:
        return [*_together(line, done), *own]
    if line.once:
        return [*_first_of_each(line, done, line.once), *own]
    return [*(Award(line, entry, _raw(line, entry), _raw(line, entry)) for entry in done), *own]


def _raw(line: Line, entry: Entry) -> Decimal:
    """To the hundredth, as the ledger stores it: else each count would post the remainder again."""
    return half_up(line.worth(entry.role) * entry.quantity, 2)


def _together(line: Line, entries: Sequence[Entry]) -> list[Award]:
    """Award each entry the amount it adds to the line's total. With no entries, the total may be negative."""
    so_far, quantity = line.value(ZERO), ZERO
    awards = [Award(line, None, so_far, so_far)] if so_far else []
    for entry in entries:
        quantity += entry.quantity
        value = half_up(line.value(quantity), 2)
        awards.append(Award(line, entry, value - so_far, value - so_far))
        so_far = value
    return awards


def _first_of_each(line: Line, entries: Sequence[Entry], period: Period) -> list[Award]:
    awards = []
    for _number, same in groupby(entries, key=lambda entry: (entry.day.month - 1) // MONTHS[period]):
        for place, entry in enumerate(same):
            raw = _raw(line, entry)
            points = ZERO if place else _raw(line, replace(entry, quantity=min(entry.quantity, Decimal(1))))
            awards.append(Award(line, entry, raw, points, None if points == raw else "once"))
    return awards


def _fit(awards: Sequence[Award], low: Decimal | None, high: Decimal | None, limit: Limit) -> None:
    """Clamp the total by reducing awards or penalties, latest entries first."""
    total = sum((award.points for award in awards), ZERO)
    movable = (award for award in awards if not award.is_fixed)
    latest_first = sorted(movable, key=lambda award: award.entry.day if award.entry else date.min, reverse=True)
    excess = total - high if high is not None and total > high else ZERO
    for award in latest_first:
        if excess and award.points > 0:
            taken = min(award.points, excess)
            award.move(-taken, limit)
            excess -= taken
    missing = low - total if low is not None and total < low else ZERO
    for award in latest_first:
        if missing and award.points < 0:
            spared = min(-award.points, missing)
            award.move(spared, "floor")
            missing -= spared


def _done(entries: Sequence[Entry]) -> Decimal:
    return sum((entry.quantity for entry in entries if entry.role not in WORTHLESS), ZERO)


def _is_veto(line: Line, entries: Sequence[Entry]) -> bool:
    return line.veto and _done(entries) > 0


def _asks_for_talk(line: Line, entries: Sequence[Entry]) -> bool:
    return _is_veto(line, entries) or _done(entries) < line.least
