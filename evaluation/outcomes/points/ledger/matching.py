"""Counts once what a ledger repeats: the same item, on the same occasion, for the same points."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from decimal import Decimal
from functools import partial

from evaluation.base.core.rounding import half_up
from evaluation.outcomes.points.counting import TWICE, WORTHLESS, Entry
from evaluation.outcomes.points.rules import AMONG_OTHERS, CO_SIGNER, FIRST_OF_SEVERAL, LEAD, ZERO, Line
from evaluation.work.duty.attendance.near_days import DAYS_APART
from evaluation.work.duty.kinds import Kind
from evaluation.work.duty.records.row_words import (
    FURTHER,
    UNTIL_ACCEPTED,
    is_in_doubt,
    is_sum,
    is_worded_alike,
    kinds_in,
    may_include,
    months_in,
    names_it,
    only_counts,
    subjects_in,
)

_MISSED = frozenset({Kind.ABSENT, Kind.LEAVE, Kind.SESSION_LEAVE, Kind.LATE})
_LEADS = {LEAD: True, FIRST_OF_SEVERAL: True, CO_SIGNER: False, AMONG_OTHERS: False}


def without_repeats(
    known: list[Entry], sources: Iterable[Sequence[Entry]], titles: Mapping[str, str], lines: Mapping[str, Line]
) -> tuple[list[Entry], dict[str, list[Entry]]]:
    """Add each source's rows, less what is known by then. Also returns what each row is taken for.

    Where the office has fixed a row's score, it holds for what the row repeats.
    """
    repeated: dict[str, list[Entry]] = {}
    for source in filter(None, sources):
        rows = sorted(source, key=lambda entry: entry.day)
        matches, fixed, added = _matches(known, rows, titles, lines), dict[Entry, Decimal](), []
        for row in rows:
            if taken := matches.get(row.key):
                repeated[row.key] = list(taken)
            added.append(_rest(row, taken, lines[row.line], fixed) if taken else row)
        known = [*(replace(one, checked=fixed[one]) if one in fixed else one for one in known), *added]
    return known, repeated


def _rest(row: Entry, taken: Mapping[Entry, Decimal], line: Line, fixed: dict[Entry, Decimal]) -> Entry:
    """What is left of the row. Each entry that it wholly repeats gets its share of the row's score, in `fixed`."""
    left, checked = max(row.quantity, sum(taken.values(), ZERO)), row.checked
    for other, count in taken.items():
        if checked is not None and count == other.quantity:
            fixed[other] = half_up(checked * count / left, 2)
            checked -= fixed[other]
        elif checked is not None:
            checked -= half_up(line.worth(row.role) * count, 2)
        left -= count
    return replace(row, quantity=left, checked=checked) if left else replace(row, role=TWICE, checked=checked)


def _matches(
    known: Sequence[Entry], rows: Sequence[Entry], titles: Mapping[str, str], lines: Mapping[str, Line]
) -> dict[str, dict[Entry, Decimal]]:
    """How much of which known entries each row repeats."""
    by_line: dict[str, list[Entry]] = defaultdict(list)
    for entry in sorted((entry for entry in known if entry.role not in WORTHLESS), key=lambda entry: entry.day):
        by_line[entry.line].append(entry)
    candidates = {
        row: sorted(others, key=partial(_distance, titles, row))
        for row in rows
        if (others := _candidates(row, titles[row.key], by_line, lines))
    }

    def vagueness(row: Entry) -> tuple[object, ...]:
        """Rows that name their suggestion choose first, then those with a role, then those that leave no doubt."""
        unnamed, *doubts = _distance(titles, row, candidates[row][0])
        breadth = len({other.line for other in candidates[row]})
        return is_sum(titles[row.key]), breadth, unnamed, row.role not in _LEADS, doubts

    unmatched = {other: other.quantity for others in candidates.values() for other in others}
    matches: dict[str, dict[Entry, Decimal]] = defaultdict(dict)
    for row in sorted(candidates, key=vagueness):
        left = Decimal("Infinity") if _lacks_count(row, titles[row.key], lines[row.line]) else row.quantity
        for other in candidates[row]:
            if (taken := min(unmatched[other], left)) > 0 and _may_repeat(row, other, titles, lines[row.line]):
                unmatched[other] -= taken
                left -= taken
                matches[row.key][other] = taken
    return matches


def _candidates(row: Entry, title: str, known: Mapping[str, list[Entry]], lines: Mapping[str, Line]) -> list[Entry]:
    """Those of its item and worth: of any day for a suggestion or a sum, of a near one for an absence."""
    line, alike = lines[row.line], known.get(row.line, [])
    if not (line.is_signed or is_sum(title)):
        apart = DAYS_APART if _MISSED.intersection(line.counts) else 0
        alike = [other for other in alike if abs((other.day - row.day).days) <= apart]
    alike = [other for other in alike if line.worth(other.role) == line.worth(row.role)]
    if is_sum(title) and (kinds := kinds_in(title)).intersection(line.counts):
        named = (code for code in known if code != row.line and kinds.intersection(lines[code].counts))
        alike += [other for code in named for other in known[code]]
    return alike


def _lacks_count(row: Entry, title: str, line: Line) -> bool:
    """A sum that states only its score, which is that of several."""
    is_of_several = is_sum(title) and (row.checked or ZERO) >= 2 * line.worth(row.role) > 0
    return is_of_several and row.quantity == 1 and not re.search("[1一][次件条]", title)


def _distance(titles: Mapping[str, str], row: Entry, known: Entry) -> tuple[bool, bool, bool]:
    written, listed = titles[row.key], titles[known.key]
    return not names_it(written, listed), is_in_doubt(written, listed, row.day - known.day), row.day != known.day


def _may_repeat(row: Entry, known: Entry, titles: Mapping[str, str], line: Line) -> bool:
    """A ledger seldom dates a suggestion as the list does. A row that names one is matched by its title."""
    written, listed, after = titles[row.key], titles[known.key], row.day - known.day
    if is_sum(written) and not line.is_signed:
        return may_include(written, row.day, listed, known.day, is_several=known.quantity > 1)
    if names_it(written, listed):
        return True
    if {_LEADS.get(row.role), _LEADS.get(known.role)} == {True, False}:
        return False
    if written.endswith(FURTHER) and is_in_doubt(written, listed, after):
        return False
    if after and subjects_in(written):
        return abs(after) <= UNTIL_ACCEPTED and is_worded_alike(written, listed)
    months = months_in(written, row.day) if after and only_counts(written) else ()
    return after >= -UNTIL_ACCEPTED and (not months or known.day.month in months)
