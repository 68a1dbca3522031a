"""A congress's year with those of its lower offices: the sum that it reads, and the return that it sends up."""

from collections import Counter
from dataclasses import dataclass, replace
from datetime import date

from django.db.models import Min
from django.utils import timezone

from evaluation.archive.papers.names_upward import levels_above
from evaluation.figures.county.adding import LevelRows, figures_added, levels_stated, rows_by_level, withheld_in
from evaluation.figures.county.disclosure import Disclosure, Results, disclosure, without_result
from evaluation.figures.county.own_year import OwnYear, own_year, plans_of_year
from evaluation.figures.county.sent import keep_trace, traces_of
from evaluation.figures.county.traces import Trace
from evaluation.figures.models import OfficeReturn, ReturnedDeputy
from evaluation.figures.returns.contents import ORAL, WRITTEN, Contents, LevelFigures, NamedResult
from evaluation.figures.returns.own_deputies import rows_about
from evaluation.figures.returns.queries import current_returns, day_due, lower_offices
from evaluation.plan.from_above import plans_to_hand_down
from evaluation.plan.models import ScheduleEntry
from evaluation.plan.states import Stage
from evaluation.result.queries import own_untold
from evaluation.roster.models import Congress, Mandate, Membership
from evaluation.roster.seats.terms import counted_in


@dataclass(frozen=True, slots=True)
class OfficeRow:
    """One office in the sum. Without `contents` its return is missing; the congress's own row has no `received`."""

    office: Congress
    contents: Contents | None = None
    received: OfficeReturn | None = None
    first_on: date | None = None  # of its first return: a correction makes nobody late


@dataclass(frozen=True, slots=True)
class Account:
    """`own` is None where the congress has lower offices and heard nobody itself."""

    congress: Congress
    year: int
    lower: tuple[OfficeRow, ...]
    own: OwnYear | None
    due_on: date | None
    seats: int = 0  # of its own level, by its roster
    sent: tuple[Trace, ...] = ()

    @property
    def rows(self) -> tuple[OfficeRow, ...]:
        return (*self.lower, OfficeRow(self.congress, self.own.in_full)) if self.own else self.lower

    @property
    def returns(self) -> list[Contents]:
        return [row.contents for row in self.rows if row.contents]

    @property
    def missing(self) -> list[Congress]:
        return [row.office for row in self.lower if row.contents is None]

    @property
    def accepted(self) -> list[str]:
        """The figures of lower offices that cannot be right as they stand, each with its office and its reason."""
        return [f"{row.office.name}，{each}" for row in self.lower if row.received for each in row.received.accepted]

    @property
    def days_late(self) -> int:
        """Of a return that is missing today."""
        return max((timezone.localdate() - self.due_on).days, 0) if self.due_on else 0

    @property
    def results(self) -> Results:
        """A name that came from below was given to this congress alone, so it is private here."""
        own = self.own.results if self.own else Results()
        named = [row for row in self._named_below() if row.votes or row.grade]
        received = [(row.office.name, row.contents) for row in self.lower if row.contents]
        totals = [replace(total, office=office) for office, contents in received for total in contents.unnamed]
        return Results(public=own.public, private=[*own.private, *named], totals=totals)

    def _named_below(self) -> list[NamedResult]:
        """Return the named rows of the returns, each under the office that sent it."""
        received = [(row.office.name, row.contents) for row in self.lower if row.contents]
        return [replace(row, office=office) for office, contents in received for row in contents.named]

    @property
    def by_level(self) -> dict[str, LevelRows]:
        lower = [row.contents for row in self.lower if row.contents]
        return rows_by_level(lower, self.own.figures if self.own else None, {self.congress.level: self.seats})

    def leaving(self, *, with_names: bool = False, with_list: bool = True) -> Disclosure:
        """Return what may leave the office, in whichever paper.

        `with_names`: the private results of the receiving congress's own deputies go by name.
        `with_list`: it says who reported at the congress's own meetings, and which of those deputies did so below it.
        """
        above = levels_above(self.congress)
        reported = [*self.own.figures.named] if self.own else []
        reported += [without_result(row) for row in self._named_below() if row.level in above]
        figures = figures_added(self.congress.name, self.year, self.returns, self.by_level)
        missing = (*(office.name for office in self.missing), *figures.missing)
        figures = replace(figures, named=tuple(reported) if with_list else (), missing=missing)
        return disclosure(figures, self.results, above if with_names else (), self.sent, above)

    def as_return(self, *, with_names: bool = False) -> Contents:
        return self.leaving(with_names=with_names).contents

    def afresh(self) -> "Account":
        """Return the account as if nothing had left yet, for a clerk who passed no earlier download on."""
        return replace(self, sent=())

    @property
    def held_back(self) -> int:
        """Of how many deputies the results or grades are withheld only because of what has left before."""
        if not self.sent:
            return 0
        now, at_first = self.leaving(), self.afresh().leaving()
        results = withheld_in([now.contents]) - withheld_in([at_first.contents])
        return max(results + now.grades_left_out - at_first.grades_left_out, 0)


def account_of(congress: Congress, year: int) -> Account:
    """A town's year is its own meetings. A county's has the returns of its towns too, and no deputy twice."""
    received = {stored.sender_id: stored for stored in current_returns(congress, year)}
    counted = _each_deputy_once(list(received.values()))
    every = OfficeReturn.objects.filter(congress=congress, year=year).order_by()
    first = dict(every.values_list("sender").annotate(Min("received_on"))) if received else {}
    lower = tuple(
        OfficeRow(office, counted.get(office.pk), received.get(office.pk), first.get(office.pk))
        for office in lower_offices(congress)
    )
    own = own_year(congress, year, levels_stated(list(counted.values())))
    return Account(
        congress, year, lower, None if lower and own.is_empty else own, returns_due(congress, year) if lower else None,
        seats=Mandate.objects.filter(counted_in(congress.pk, year), level=congress.level).count() if lower else 0,
        sent=traces_of(congress, year),
    )  # fmt: skip


def note_sent(account: Account, leaving: Disclosure) -> None:
    """Call it whenever the congress's own return or a paper of its sum is downloaded or released."""
    keep_trace(account.congress, account.year, leaving.trace, account.sent)


def returns_due(congress: Congress, year: int) -> date | None:
    """The day that the office has set, else the last day of its plan for reporting upward."""
    stages = ScheduleEntry.objects.filter(
        plan__in=plans_to_hand_down().filter(congress=congress, year=year), stage=Stage.REPORTING
    )
    return day_due(congress, year) or stages.order_by("due_on").values_list("due_on", flat=True).last()


def _holds_own_result(reader: Membership, year: int) -> bool:
    """Whether the year has a result about the reader that is not told yet. Its sums would give that away."""
    return own_untold(reader).filter(assessment__plan__in=plans_of_year(reader.congress, year)).exists()


def as_read_by(reader: Membership, account: Account) -> Account:
    """Without the reader's own results: one that is not told yet, and any that `rows_about` keeps from them."""
    kept_back = rows_about(reader, [row.received for row in account.lower if row.received])

    def without_own(row: OfficeRow) -> OfficeRow:
        if row.contents is None or row.received is None:
            return row
        own = {row.received.contents.named[position] for position in kept_back[row.received.pk]}
        named = tuple(result for result in row.contents.named if result not in own)
        return replace(row, contents=replace(row.contents, named=named))

    seen = replace(account, lower=tuple(map(without_own, account.lower)))
    return replace(seen, own=None) if _holds_own_result(reader, account.year) else seen


def _each_deputy_once(returns: list[OfficeReturn]) -> dict[int, Contents]:
    """By sender. A deputy whom the clerk has recognised in two returns counts in the later one alone."""
    confirmed = ReturnedDeputy.objects.filter(office_return__in=returns).exclude(mandate=None)
    rows = list(confirmed.order_by("office_return", "position").values_list("mandate", "office_return", "position"))
    counting = {mandate: stored for mandate, stored, _position in rows}
    repeated: dict[int, set[int]] = {}
    for mandate, stored, position in rows:
        if counting[mandate] != stored:
            repeated.setdefault(stored, set()).add(position)
    return {stored.sender_id: _without(stored.contents, repeated.get(stored.pk, set())) for stored in returns}


def _without(contents: Contents, positions: set[int]) -> Contents:
    if not positions:
        return contents
    gone = Counter((contents.named[position].level, contents.named[position].delivery) for position in positions)

    def less(figure: int | None, level: str, *ways: str) -> int | None:
        return figure and max(figure - sum(gone[level, way] for way in ways or (ORAL, WRITTEN, "")), 0)

    levels = tuple(
        LevelFigures(
            row.level,
            deputies=less(row.deputies, row.level),
            reported=less(row.reported, row.level),
            orally=less(row.orally, row.level, ORAL),
            in_writing=less(row.in_writing, row.level, WRITTEN),
            reported_in_term=less(row.reported_in_term, row.level),
        )
        for row in contents.levels
    )
    named = tuple(result for position, result in enumerate(contents.named) if position not in positions)
    return replace(contents, levels=levels, named=named)
