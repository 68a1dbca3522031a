"""A ledger's own totals beside ours, and why they differ."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import date
from decimal import Decimal

from django.utils.translation import gettext as _

from evaluation.base.core.wording import join_clauses, join_words
from evaluation.base.roster.models import Congress
from evaluation.base.roster.wording import row_label
from evaluation.base.table_reader.findings import Findings
from evaluation.base.table_reader.records import Comparison
from evaluation.base.table_reader.rows import SHEET
from evaluation.outcomes.points.counting import Award, Entry, count
from evaluation.outcomes.points.ledger.entering import LedgerRow
from evaluation.outcomes.points.ledger.entries import Items
from evaluation.outcomes.points.ledger.facts import done_in
from evaluation.outcomes.points.ledger.posting import AT_ONCE
from evaluation.outcomes.points.models import SourceChoice
from evaluation.outcomes.points.presenters.deputy import signed
from evaluation.outcomes.points.rules import ZERO, Table
from evaluation.outcomes.points.wording import LIMITS, number
from evaluation.work.duty.queries import Fact

MOST_ROWS = 6  # named in one reason
_KNOWN = frozenset({"twice", "opening"})  # limits of a row that repeats what the system has


@dataclass(frozen=True, slots=True)
class Stored:
    """The record that an earlier import made of a row: its `Fact.key`, and the ledger's score if that counted."""

    key: str
    checked: Decimal | None


@dataclass(slots=True)
class ScoredRow:
    """A row of the file with the score and the person's total that it states."""

    place: int
    name: str
    row: LedgerRow
    points: Decimal | None = None
    total: Decimal | None = None
    is_new: bool = True
    stored: Stored | None = None
    written: str = ""  # its cell for the item, which may name a period

    @property
    def key(self) -> str:
        return f"row:{self.place:020}"

    @property
    def day(self) -> date:
        return date.fromisoformat(self.row.day)

    @property
    def fact(self) -> Fact:
        return self.row.as_fact(self.key)


class OwnTotals:
    """Counts a preview as the saved rows would be counted. `differing`: new rows that the table scores otherwise.

    `changed`: words for each row that was imported before and states other points than it has.
    `alone`: count all rows, and nothing else that the system has. `choices` are as in `done_in`.
    """

    def __init__(
        self,
        congress: Congress,
        rules: Table,
        rows: Sequence[ScoredRow],
        findings: Findings,
        *,
        alone: bool = False,
        choices: Sequence[SourceChoice] | None = None,
    ) -> None:
        self.findings, self.differing, self._is_alone = findings, 0, alone
        self.first_differing: list[str] = []
        self.totals: list[Comparison] = []
        self.changed: list[str] = []
        years: dict[int, dict[int, list[ScoredRow]]] = defaultdict(lambda: defaultdict(list))
        for scored in rows:
            years[int(scored.row.day[:4])][scored.row.mandate].append(scored)
        for year, people in years.items():
            counted = _alone(rules, people) if alone else _with_stored(congress, year, rules, people, choices)
            for mandate, entries in counted:
                name = people[mandate][0].name + (f" {year}" if len(years) > 1 else "")
                awards = count(rules, entries).awards
                self._compare(name, people[mandate], awards)
                self.changed += () if alone else self._changed(people[mandate], awards)

    def _changed(self, rows: Sequence[ScoredRow], awards: Sequence[Award]) -> Iterator[str]:
        """A row that a limit cuts is the same if it states what it would get without."""
        by_key = {award.entry.key: award for award in awards if award.entry}
        for each in rows:
            stated = ZERO if each.row.refused else each.points
            if each.stored is None or stated is None or (award := by_key.get(each.stored.key)) is None:
                continue
            has, checked = award.points, each.stored.checked
            uncut = award.claimed if award.limited_by else has
            if stated not in {has, uncut if checked is None else checked}:
                yield self._both(each, has, stated)

    def _compare(self, name: str, rows: Sequence[ScoredRow], awards: Sequence[Award]) -> None:
        stated = list(
            {(each.place // SHEET, each.total): each.total for each in rows if each.total is not None}.values()
        )
        is_scored = any(each.points is not None for each in rows)
        if not stated and not is_scored:
            return
        ours, summed = sum((award.points for award in awards), ZERO), sum((each.points or ZERO for each in rows), ZERO)
        # several are either the subtotals of quarters, or a running total
        last = max((each.place for each in rows if each.total is not None), default=0)
        so_far = sum((each.points or ZERO for each in rows if each.place <= last), ZERO)
        theirs = summed if not stated or sum(stated) in {summed, so_far} else stated[-1]
        if self._is_alone and (not stated or theirs == summed):  # a sum of rows has no points to begin the year with
            awards = [award for award in awards if award.entry]
            ours = sum((award.points for award in awards), ZERO)
        reasons = list(self._reasons(rows, awards)) if is_scored else []
        if not is_scored:
            reasons = [
                _("The rows have no scores, so the table's count. To keep your totals, import “Totals only” too")
            ]
        elif theirs != summed:
            reasons.insert(0, _("Your rows add up to %(points)s") % {"points": number(summed)})
        self.totals.append(
            Comparison(name, number(theirs), number(ours), join_clauses(reasons) if theirs != ours else "")
        )

    def _note(self, row: ScoredRow, by_table: Decimal | None) -> None:
        if row.points is not None and by_table is not None and row.points != by_table:
            self.differing += 1
            self.first_differing += [self._both(row, by_table, row.points)] if self.differing <= MOST_ROWS else []

    def _both(self, row: ScoredRow, has: Decimal, stated: Decimal) -> str:
        return _("row %(row)s, %(name)s (%(has)s here, %(stated)s in your ledger)") % {
            "row": row_label(row.place, self.findings),
            "name": row.name,
            "has": number(has),
            "stated": number(stated),
        }

    def _reasons(self, rows: Sequence[ScoredRow], awards: Sequence[Award]) -> Iterator[str]:
        """Their amounts add up to the difference between our total and the sum of the rows."""
        by_key = {award.entry.key: award for award in awards if award.entry}
        causes: dict[str, list[tuple[int, Decimal]]] = defaultdict(list)
        elsewhere = ZERO
        for each in rows:
            award = by_key.pop(each.key, None)
            difference = (award.points if award else ZERO) - (each.points or ZERO)
            if award is None and self._is_alone:
                if difference:
                    causes[str(LIMITS["refused"])].append((each.place, difference))
            elif award is None or award.limited_by in _KNOWN:
                elsewhere += difference
                self._note(each, award.claimed if award else None)
            elif difference:
                self._note(each, award.points)
                cause = LIMITS[award.limited_by] if award.limited_by else _("Scored otherwise by the points table")
                causes[_("No score in the ledger") if each.points is None else str(cause)].append(
                    (each.place, difference)
                )
        for cause, differences in causes.items():
            places = "、".join(str(row_label(place, self.findings)) for place, _points in differences[:MOST_ROWS])
            yield _("%(cause)s (row %(rows)s): %(points)s") % {
                "cause": cause,
                "rows": places + "…" * (len(differences) > MOST_ROWS),
                "points": signed(sum((points for _place, points in differences), ZERO)),
            }
        if start := sum((award.points for award in awards if award.entry is None), ZERO):
            yield _("What the points table begins the year with: %(points)s") % {"points": signed(start)}
        if elsewhere := elsewhere + sum(award.points for award in by_key.values()):
            known = (
                award.line.title
                for award in awards
                if award.entry and (award.points if award.entry.key in by_key else award.limited_by in _KNOWN)
            )
            items = join_words(dict.fromkeys(known)) or _("earlier imports")
            yield _("What the system already has (%(items)s): %(points)s") % {
                "items": items,
                "points": signed(elsewhere),
            }


def _with_stored(
    congress: Congress,
    year: int,
    rules: Table,
    people: dict[int, list[ScoredRow]],
    choices: Sequence[SourceChoice] | None,
) -> Iterator[tuple[int, list[Entry]]]:
    mandates = list(people)
    for start in range(0, len(mandates), AT_ONCE):
        batch = mandates[start : start + AT_ONCE]
        unsaved = (each.fact for pk in batch for each in people[pk] if each.is_new and not each.row.refused)
        years = done_in(congress, year, batch, rules, unsaved, choices=choices)
        yield from ((pk, done.entries) for pk, done in years.items())


def _alone(rules: Table, people: dict[int, list[ScoredRow]]) -> Iterator[tuple[int, list[Entry]]]:
    items = Items(rules)
    for mandate, rows in people.items():
        entries = (items.entry_of(each.fact) for each in rows if not each.row.refused)
        yield mandate, [entry for entry in entries if entry]
