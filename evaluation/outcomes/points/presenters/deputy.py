"""Presenters for one deputy's points and ledger entries in a year."""

import re
from collections import Counter
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from decimal import Decimal
from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from evaluation.base.core.wording import labelled
from evaluation.base.roster.models import Mandate, Membership
from evaluation.base.roster.queries.visible import mandates_visible_to
from evaluation.base.roster.seats.levels import held_with, one_each
from evaluation.base.roster.states import Role
from evaluation.outcomes.points.ledger.facts import YearEntries, done_in
from evaluation.outcomes.points.ledger.titles import period_of, unmarked
from evaluation.outcomes.points.models import Entry, YearScore
from evaluation.outcomes.points.presenters.years import YearTab, year_label
from evaluation.outcomes.points.queries import addresses_of, duty_years, scores_of, table_of
from evaluation.outcomes.points.rules import BASE, OPENING, TOTALS_ALONE, ZERO, Table
from evaluation.outcomes.points.wording import LIMITS, number, with_quantity, words_of
from evaluation.work.duty.kinds import DutyKind
from evaluation.work.duty.models import DutyYear, Record
from evaluation.work.duty.states import Origin

MOST_ENTRIES = 12  # lines with more entries start collapsed


@dataclass(slots=True)
class LineOfYear:
    """The points scored under one line, with its entries and corrections.

    `is_open` says whether the entries are listed. A long list shows only its total until the user expands it.
    """

    code: str
    title: str
    words: str
    entries: list[Entry] = field(default_factory=list)
    links: Mapping[str, str] = field(default_factory=dict)
    asked: bool = False
    titles: Mapping[str, str] = field(default_factory=dict)  # of a ledger's rows, by an entry's key

    @property
    def is_open(self) -> bool:
        return self.asked or len(self.entries) <= MOST_ENTRIES

    @property
    def points(self) -> str:
        return number(sum((entry.points for entry in self.entries), ZERO))

    @property
    def rows(self) -> Iterator[dict[str, Any]]:
        for entry in self.entries:
            limit = LIMITS.get(entry.limited_by)  # type: ignore[call-overload]
            note = (
                limit if limit and (entry.points != entry.claimed or entry.limited_by in {"opening", "twice"}) else ""
            )
            label = labelled(pgettext("points", "Correction"), note) if entry.turn and note else note
            label = label or (pgettext("points", "Correction") if entry.turn else "")
            yield {
                "link": self._link(entry),
                "day": entry.day,
                "title": entry.title,
                "points": signed(entry.points),
                "note": label,
                "period": period_of(self.titles.get(entry.key, ""), entry.day),
            }

    def _link(self, entry: Entry) -> str:
        return self.links.get(":".join(entry.key.split(":")[:2]), "")


def signed(points: Decimal) -> str:
    """Format with a sign: +5, −10, 0."""
    return f"{'+' if points > 0 else '−' if points < 0 else ''}{number(abs(points))}"


class DeputyPage:
    """A deputy's points of a year for one reader."""

    def __init__(self, mandate: Mandate, year: int, reader: Membership, line: str = "") -> None:
        """`line` is the code of a line to expand."""
        self.mandate, self.year, self.reader, self.line = mandate, year, reader, line
        self.deputy = mandate.deputy

    @property
    def is_own(self) -> bool:
        return self.reader.role == Role.DEPUTY

    @cached_property
    def scores(self) -> dict[int, YearScore]:
        return {score.year: score for score in scores_of(self.mandate)}

    @property
    def score(self) -> YearScore | None:
        return self.scores.get(self.year)

    @cached_property
    def attended(self) -> DutyYear:
        return duty_years(self.year, [self.mandate.pk]).get(self.mandate.pk, DutyYear())

    @cached_property
    def rules(self) -> Table | None:
        table = table_of(self.deputy.congress, self.year)
        return table.rules if table else None

    @cached_property
    def points(self) -> str:
        return number(self.score.points) if self.score else "0"

    @property
    def band(self) -> str:
        """The band for a past year; otherwise the points needed to reach the next band."""
        if not self.score or not self.rules or self.year < timezone.localdate().year:
            return self.score.band if self.score else ""
        above = [band for band in self.rules.bands if band.at_least is not None and band.at_least > self.score.points]
        if not above:
            return self.score.band
        near = min(above, key=lambda band: band.at_least or ZERO)
        missing = number((near.at_least or ZERO) - self.score.points)
        return _("%(points)s more to reach “%(band)s”") % {"points": missing, "band": near.title}

    @property
    def years(self) -> list[int]:
        return list(self.scores)

    @cached_property
    def tabs(self) -> list[YearTab]:
        """The deputy's years in all terms that the reader may see."""
        twin = Q(term=self.mandate.term_id) & ~Q(pk=self.mandate.pk)
        theirs = one_each(mandates_visible_to(self.reader).filter(deputy=self.deputy).exclude(twin))
        scores = (
            YearScore.objects.filter(mandate__in=theirs).select_related("mandate__term").order_by("year", "mandate")
        )
        in_year = Counter(score.year for score in scores)
        return [
            YearTab(
                year_label(score.year, score.mandate.term if in_year[score.year] > 1 else None),
                reverse("points_of", args=[score.mandate_id], query={"year": score.year}),
                (score.year, score.mandate_id) == (self.year, self.mandate.pk),
            )
            for score in scores
        ]

    @cached_property
    def links(self) -> dict[str, str]:
        return addresses_of(self.mandate, self.year)

    @cached_property
    def _done(self) -> YearEntries:
        rules = self.rules or TOTALS_ALONE
        return done_in(self.deputy.congress, self.year, [self.mandate.pk], rules)[self.mandate.pk]

    @cached_property
    def uncounted(self) -> list[dict[str, Any]]:
        """Verified records for which the table has no line."""
        if not (self.rules and self.score and self.score.uncounted):
            return []
        return [
            {
                "title": fact.title,
                "kind": DutyKind(fact.kind).label,
                "day": fact.day,
                "link": self.links.get(":".join(fact.key.split(":")[:2]), ""),
            }
            for fact in sorted(self._done.uncounted, key=lambda fact: fact.day)
        ]

    @property
    def set_aside(self) -> list[dict[str, Any]]:
        """Verified work in whose place another source counts."""
        return [
            {
                "title": unmarked(fact.title),
                "day": fact.day,
                "why": why.label,
                "link": self.links.get(":".join(fact.key.split(":")[:2]), ""),
            }
            for fact, why in sorted(self._done.set_aside, key=lambda pair: pair[0].day)
        ]

    def _entries(self) -> Iterator[Entry]:
        """Yield the ledger's entries with today's day and title, which a correction changes without posting.

        One that scored nothing and no longer holds has no counter-entry, and is left out. So are the entries of what is
        set aside, which cancel out.
        """
        days = {(entry.key, entry.line): entry.day for entry in self._done.entries}
        posted = list(Entry.objects.filter(mandate=self.mandate, year=self.year))
        balances = {fact.key: ZERO for fact, _why in self._done.set_aside}
        for entry in posted:
            if entry.key in balances:
                balances[entry.key] += entry.points
        for entry in posted:
            if day := days.get((entry.key, entry.line)):
                entry.day, entry.title = day, self._done.titles.get(entry.key, entry.title)
            if (day or entry.points or entry.line == BASE.code) and balances.get(entry.key) != ZERO:
                yield entry

    @cached_property
    def _records(self) -> list[Any]:
        """The deputy's automatic records, and this year's rows of a ledger."""
        wanted = Q(origin=Origin.SYSTEM) | Q(origin=Origin.LEDGER, day__year=self.year)
        records = Record.objects.filter(held_with(self.mandate), wanted)
        return list(records.values_list("pk", "origin", "title", "checked_points", named=True))

    def _by_line(self) -> dict[str, list[Entry]]:
        """Return the entries under each line's code."""
        entries: dict[str, list[Entry]] = {}
        # an entry keeps a title that may since have become confidential
        titles = {f"record:{row.pk}": row.title for row in self._records if row.origin == Origin.SYSTEM}
        several = {(entry.key, entry.line): entry.quantity for entry in self._done.entries if entry.quantity > 1}
        of_table = {line.code: line for line in (self.rules or TOTALS_ALONE).lines}
        for entry in sorted(self._entries(), key=lambda entry: (entry.day, entry.pk)):
            entry.title = unmarked(titles.get(":".join(entry.key.split(":")[:2]), entry.title))
            quantity = several.get((entry.key, entry.line)) if entry.line in of_table and not entry.turn else None
            if quantity and not re.search(rf"(?<![\d第]){number(quantity)}[次件条]", entry.title):
                entry.title = with_quantity(entry.title, quantity, of_table[entry.line])
            entries.setdefault(entry.line, []).append(entry)
        return entries

    @property
    def headings(self) -> Iterator[tuple[str, str, list[LineOfYear]]]:
        """Yield each heading with its total and the lines that have entries. Lines from earlier tables come last."""
        entries, links = self._by_line(), self.links
        of_ledger = {f"record:{row.pk}": row.title for row in self._records if row.origin == Origin.LEDGER}
        checked = {
            f"record:{row.pk}"
            for row in self._records
            if row.origin == Origin.LEDGER and row.checked_points is not None
        }
        rules = (
            {line.code: words_of(line) for heading in self.rules.headings for line in heading.lines}
            if self.rules
            else {}
        )
        for code, own in entries.items():
            if code in rules and any(":".join(entry.key.split(":")[:2]) in checked for entry in own):
                rules[code] = _("Counted as the office's ledger has it. The table says: %(rule)s") % {
                    "rule": rules[code]
                }
        brought = (line for line in (BASE, OPENING) if line.code in entries)
        if start := [LineOfYear(line.code, line.title, "", entries.pop(line.code), links) for line in brought]:
            yield _("To begin with"), _sum(start), start
        for heading in self.rules.headings if self.rules else ():
            done = (line for line in heading.lines if line.code in entries)
            lines = [
                LineOfYear(
                    line.code,
                    line.title,
                    rules[line.code],
                    entries.pop(line.code),
                    links,
                    line.code == self.line,
                    of_ledger,
                )
                for line in done
            ]
            if lines:
                yield heading.title, _sum(lines), lines
        if earlier := [
            LineOfYear(line, rows[0].title, "", rows, links, line == self.line) for line, rows in entries.items()
        ]:
            yield _("Under a previous table"), _sum(earlier), earlier


def _sum(lines: list[LineOfYear]) -> str:
    return number(sum((entry.points for line in lines for entry in line.entries), ZERO))
