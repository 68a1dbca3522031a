"""Whether a row of a partial ledger corrects a stored one, in its words, day or deputy, or is another."""

import re
from collections import defaultdict
from collections.abc import Sequence
from datetime import date, timedelta
from typing import TYPE_CHECKING

from django.utils.translation import gettext as _

from evaluation.base.roster.importing.replacing import FEW_ROWS, Replacement
from evaluation.outcomes.points.importing.doubts import ask_about_row
from evaluation.outcomes.points.importing.own_totals import ScoredRow
from evaluation.outcomes.points.ledger.entering import LedgerRow
from evaluation.work.duty.records.row_words import TIMES, unmarked

if TYPE_CHECKING:
    from evaluation.base.roster.importing.differences import Row

_ANOTHER = "另一条记录"  # answers are kept, and read in either language
_SLIP = timedelta(days=31)  # a mistyped day is seldom further off. Our choice


def _corrects(row: LedgerRow) -> str:
    day = date.fromisoformat(row.day)
    return f"更正{day.month}月{day.day}日的记录"


def part_reworded(replacement: Replacement) -> None:
    """Ask before a partial ledger's row replaces one in other words, if either counts several: they may share a day."""
    differences = replacement.differences
    reason = _("%(name)s, %(day)s, %(title)s: is this another record, or a correction of “%(old)s”?")
    for before, after in list(differences.changed):
        rows = old, _new = before.source.row, after.source.row
        wordings = {re.sub(TIMES, "", unmarked(row.title)) for row in rows}
        if len(wordings) > 1 and any(float(row.quantity) > 1 for row in rows):
            choices = _ANOTHER, _corrects(old)
            if ask_about_row(replacement.reading.findings, after.source, reason, choices, old=old.title) == _ANOTHER:
                differences.changed.remove((before, after))
                differences.new.append(after)


def _but_for_day(row: LedgerRow) -> tuple[object, ...]:
    return row.mandate, row.kind, row.item, row.title


def pair_redated(replacement: Replacement, listed: Sequence[ScoredRow]) -> None:
    """Ask whether a new row of a partial ledger corrects the day of a stored one.

    In a longer file, the rows after the last stored day are taken as new.
    """
    chosen, differences = {done.pk for done in replacement.replaced}, replacement.differences
    stored = [row for row in replacement.stored if row.imported in chosen]
    last_day = max(row.source.row.day for row in stored) if len(listed) > FEW_ROWS else date.max.isoformat()
    in_file = {(each.row.mandate, each.row.kind, each.row.day) for each in listed}
    lacking: dict[tuple[object, ...], dict[str, Row]] = defaultdict(dict)
    for row in stored:
        old = row.source.row
        if not row.stays and (old.mandate, old.kind, old.day) not in in_file:
            lacking[_but_for_day(old)][_corrects(old)] = row
    reason = _("%(name)s, %(day)s, %(title)s: is this another record, or a corrected day?")
    for row in list(differences.new):
        if (alike := lacking[_but_for_day(row.source.row)]) and row.source.row.day <= last_day:
            day = date.fromisoformat(row.source.row.day)
            is_far = all(abs(day - date.fromisoformat(old.source.row.day)) > _SLIP for old in alike.values())
            answer = ask_about_row(
                replacement.reading.findings, row.source, reason, (_ANOTHER, *alike), _ANOTHER * is_far
            )
            if answer in alike:
                differences.new.remove(row)
                differences.changed.append((alike.pop(answer), row))


def pair_renamed(replacement: Replacement, listed: Sequence[ScoredRow]) -> None:
    """Ask whether a new row corrects a stored one's deputy. Not in a short file, which names who else was there."""
    chosen, differences = {done.pk for done in replacement.replaced}, replacement.differences
    in_file = {(each.row.mandate, each.row.kind, each.row.day) for each in listed}
    stored = (row for row in replacement.stored if row.imported in chosen and not row.stays)
    lacking = [row for row in stored if ((old := row.source.row).mandate, old.kind, old.day) not in in_file]
    reason = _("%(name)s, %(day)s, %(title)s: is this another record, or a corrected name?")
    for row in list(differences.new) if differences.unchanged > len(lacking) else ():
        free = (old for old in lacking if old.cells == row.cells and old not in differences.outgoing)
        alike = {f"更正{old.name}的记录": old for old in free}
        if (
            alike
            and (answer := ask_about_row(replacement.reading.findings, row.source, reason, (*alike, _ANOTHER))) in alike
        ):
            differences.new.remove(row)
            differences.changed.append((alike[answer], row))
