"""Counts once what a ledger repeats: the same item, on the same occasion, for the same points."""

import re
from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date
from decimal import Decimal
from functools import partial

from evaluation.core.rounding import half_up
from evaluation.duty.records.row_words import (
    FURTHER,
    SUMMED,
    UNTIL_ACCEPTED,
    is_in_doubt,
    is_sum,
    is_within,
    is_worded_alike,
    names_it,
    subjects_in,
)
from evaluation.points.counting import TWICE, WORTHLESS, Entry
from evaluation.points.rules import AMONG_OTHERS, CO_SIGNER, FIRST_OF_SEVERAL, LEAD, ZERO, Line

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
    sums = {row for row in rows if is_sum(titles[row.key])}
    summed = {row.line for row in sums}

    def occasion(entry: Entry) -> tuple[str, date | None, Decimal]:
        line = lines[entry.line]
        return entry.line, None if line.is_signed or entry.line in summed else entry.day, line.worth(entry.role)

    def vagueness(entry: Entry) -> tuple[bool, ...]:
        """Rows that name their suggestion choose first, then those with a role, then those that leave no doubt."""
        unnamed, doubted = min(_distance(titles, entry, other) for other in unmatched[occasion(entry)])
        return entry in sums, unnamed, entry.role not in _LEADS, doubted

    unmatched: dict[tuple[str, date | None, Decimal], dict[Entry, Decimal]] = defaultdict(dict)
    for entry in sorted(known, key=lambda entry: entry.day):
        unmatched[occasion(entry)][entry] = ZERO if entry.role in WORTHLESS else entry.quantity
    matches: dict[str, dict[Entry, Decimal]] = defaultdict(dict)
    for row in sorted((row for row in rows if occasion(row) in unmatched), key=vagueness):
        others, own = unmatched[occasion(row)], matches[row.key]
        line = lines[row.line]
        most = sum(others.values(), ZERO) if row in sums and _lacks_count(row, titles[row.key], line) else row.quantity
        for other in sorted(others, key=partial(_distance, titles, row)):
            taken = min(others[other], most - sum(own.values()))
            if (
                taken > 0
                and (line.is_signed or row in sums or row.day == other.day)
                and _may_repeat(row, other, titles)
            ):
                others[other] -= taken
                own[other] = taken
    return matches


def _lacks_count(row: Entry, title: str, line: Line) -> bool:
    """A sum that states only its score, which is that of several."""
    is_of_several = (row.checked or ZERO) >= 2 * line.worth(row.role) > 0
    return is_of_several and row.quantity == 1 and not re.search("[1一][次件条]", title)


def _distance(titles: Mapping[str, str], row: Entry, known: Entry) -> tuple[bool, bool]:
    written, listed = titles[row.key], titles[known.key]
    return not names_it(written, listed), is_in_doubt(written, listed, row.day - known.day)


def _may_repeat(row: Entry, known: Entry, titles: Mapping[str, str]) -> bool:
    """A ledger seldom dates a suggestion as the list does. A row that names one is matched by its title."""
    written, listed, after = titles[row.key], titles[known.key], row.day - known.day
    if written.endswith(SUMMED):
        return is_within(known.day, written, row.day)
    if names_it(written, listed):
        return True
    if {_LEADS.get(row.role), _LEADS.get(known.role)} == {True, False}:
        return False
    if written.endswith(FURTHER) and is_in_doubt(written, listed, after):
        return False
    if after and subjects_in(written):
        return abs(after) <= UNTIL_ACCEPTED and is_worded_alike(written, listed)
    return after >= -UNTIL_ACCEPTED
