"""A congress's year with those of its lower offices: the sum that it reads, and the return that it sends up."""

from collections import Counter
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field, replace
from datetime import date
from fractions import Fraction
from functools import cached_property

from django.utils import timezone

from documents.facts.parties import is_working_committee
from evaluation.base.roster.models import Congress, Membership
from evaluation.base.roster.seats.terms import years_before
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.papers.names_upward import levels_above
from evaluation.cycle.plan.from_above import plan_sent_down, plans_to_hand_down
from evaluation.cycle.plan.models import Plan, ScheduleEntry
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.queries import own_untold
from evaluation.outcomes.figures.county.adding import (
    Confirmed,
    LevelSum,
    RosterCount,
    Row,
    figures_added,
    sums_by_level,
    with_levels,
    withheld_in,
)
from evaluation.outcomes.figures.county.by_roster import roster_counts
from evaluation.outcomes.figures.county.disclosure import Disclosure, Results, disclosure
from evaluation.outcomes.figures.county.own_year import OwnYear, has_result_since_stated, own_year, plans_of_year
from evaluation.outcomes.figures.county.rows import (
    ConfirmedReturn,
    heard_at_own_meetings,
    own_rows,
    returns_of_term,
    rows_of,
)
from evaluation.outcomes.figures.county.sent import keep_trace, traces_of
from evaluation.outcomes.figures.county.traces import Trace
from evaluation.outcomes.figures.models import OfficeReturn, ReturnWay, StatedFigures
from evaluation.outcomes.figures.returns.checks import totals_count_ratings
from evaluation.outcomes.figures.returns.contents import (
    Contents,
    LevelFigures,
    NamedResult,
    UnnamedTotal,
    without_result,
)
from evaluation.outcomes.figures.returns.own_deputies import rows_about, unconfirmed_names
from evaluation.outcomes.figures.returns.queries import day_due, lower_offices


@dataclass(frozen=True, slots=True)
class OfficeRow:
    """One office in the sum. Without `contents` its return is missing; the congress's own row has no `received`."""

    office: Congress
    contents: Contents | None = None
    received: OfficeReturn | None = None
    first_on: date | None = None  # of its first return: a correction makes nobody late
    is_dated: bool = True  # False: `first_on` is only the day on which a file without a day was taken in
    confirmed: tuple[Confirmed, ...] = ()

    @property
    def levels(self) -> tuple[LevelFigures, ...]:
        return self.contents.levels if self.contents else ()

    @property
    def level_rows(self) -> list[Row]:
        return rows_of(replace(self.contents, office=self.office.name), self.confirmed) if self.contents else []


@dataclass(frozen=True)
class Account:
    """`own` is None where the congress has lower offices and heard nobody itself."""

    congress: Congress
    year: int
    lower: tuple[OfficeRow, ...]
    own: OwnYear | None
    due_on: date | None
    sent: tuple[Trace, ...] = ()
    roster: Mapping[str, RosterCount] = field(default_factory=dict)  # of the levels whose deputies are on the roster
    returns_of_term: tuple[ConfirmedReturn, ...] = ()  # up to this year
    least_share: Fraction | None = None  # of the deputies each year, by the plan that was sent down
    own_records: OwnYear | None = None  # as `own`, also where it heard nobody this year
    sent_down: Plan | None = None  # the plan that the lower offices carry out
    withholds_corrections: bool = True  # that would tell one or two private results beside what was `sent`

    @property
    def level_rows(self) -> list[Row]:
        """The rows of the sum: one for each office and level, and last those of the congress's own meetings."""
        lower = [row for office in self.lower for row in office.level_rows]
        return [*lower, *own_rows(self.own)] if self.own else lower

    @cached_property
    def by_level(self) -> dict[str, LevelSum]:
        return sums_by_level(self.level_rows, self.roster)

    @cached_property
    def counts_ratings(self) -> bool:
        """Whether a deputy may be twice among the results, which are then so many 人次."""
        rated = {
            (person.deputy, row.office.name)
            for row in self.rows
            for person in row.confirmed
            if _is_rated(person.listed) or (row.contents and row.contents.unnamed)
        }
        is_rated_by_two = len({deputy for deputy, _office in rated}) < len(rated)
        return is_rated_by_two or bool(self._listed_twice())

    def divides_by_voters(self, total: UnnamedTotal) -> bool:
        """Whether the rates of one scale's sum are of those present: by the plan's rule, if every result has them."""
        grading = rules_of(self.sent_down).grading if self.sent_down else None
        return grading is not None and grading.base == "present" and bool(total.voters)

    @property
    def share_levels(self) -> tuple[str, ...]:
        """The levels of which `least_share` is asked, if the returns hold deputies of others too; else empty."""
        if self.sent_down is None:
            return ()
        rules = rules_of(self.sent_down)
        asked = (rules.coverage.share_level,) if rules.coverage.share_level else rules.reporting_level
        stated = {row.level or Level.TOWN for contents in self.returns for row in contents.levels}
        return () if stated <= {*asked} else tuple(asked)

    @property
    def rows(self) -> tuple[OfficeRow, ...]:
        if self.own is None:
            return self.lower
        own = OfficeRow(self.congress, self.own.in_full, confirmed=tuple(heard_at_own_meetings(self.own)))
        return *self.lower, own

    @property
    def returns(self) -> list[Contents]:
        return [row.contents for row in self.rows if row.contents]

    @property
    def missing(self) -> list[Congress]:
        return [row.office for row in self.lower if row.contents is None]

    def unconfirmed(self) -> list[str]:
        """Return the names from below that count in no coverage and no list upward until they are confirmed."""
        sized = {
            row.office.name for row in self.lower for each in row.levels if each.level == Level.TOWN and each.deputies
        }
        waiting = (row for row in self._named_below() if not self._person_in(row))
        is_any = any(row.level != Level.TOWN or row.office not in sized for row in waiting)
        return unconfirmed_names(self.congress, self.year) if is_any else []

    def has_stale_figures(self) -> bool:
        """Tell whether the figures that the congress stated itself are older than one of its results."""
        own = self.own or self.own_records
        return own is not None and has_result_since_stated(self.congress, self.year, own.stated)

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
        received = [(row.office.name, row.contents) for row in self.lower if row.contents]
        totals = [replace(total, office=office) for office, contents in received for total in contents.unnamed]
        return Results(public=own.public, private=[*own.private, *self._rated_below()], totals=totals)

    def _rated_below(self) -> list[NamedResult]:
        """Return the named results of the returns. Of a deputy whom one office rated twice, the later one counts."""
        rated = [row for row in self._named_below() if _is_rated(row)]
        latest = {}
        for position, row in sorted(enumerate(rated), key=lambda numbered: numbered[1].day or date.min):
            person = self._person_in(row)
            latest[row.office, person.deputy if person else (row.level, row.name, row.constituency)] = position
        return [rated[position] for position in sorted(latest.values())]

    def _named_below(self) -> list[NamedResult]:
        """Return the named rows of the returns, each under the office that sent it."""
        received = [(row.office.name, row.contents) for row in self.lower if row.contents]
        return [replace(row, office=office) for office, contents in received for row in contents.named]

    @cached_property
    def _confirmed(self) -> dict[NamedResult, Confirmed]:
        return {without_result(person.listed): person for row in self.lower for person in row.confirmed}

    def _person_in(self, row: NamedResult) -> Confirmed | None:
        """Return the deputy as whom a named row from below is confirmed."""
        return self._confirmed.get(without_result(row))

    def _listed_twice(self) -> list[NamedResult]:
        """Return the rows, without results, of those whom an office's totals hold with two ratings."""
        offices = {row.office.name for row in self.lower if row.contents and totals_count_ratings(row.contents)}
        named = [row for row in self._named_below() if row.office in offices] if offices else []
        times = Counter((row.office, row.level, row.name) for row in named)
        return [without_result(row) for row in named if times[row.office, row.level, row.name] > 1]

    def leaving(self, *, with_names: bool = False, with_list: bool = True) -> Disclosure:
        """Return what may leave the office, in whichever paper.

        `with_names`: the private results of the receiving congress's own deputies go by name.
        `with_list`: it says who reported at the congress's own meetings, and which deputies of its roster or of the
        receiving congress did so below it.
        """
        choice = with_names, with_list
        if choice not in self._disclosures:
            self._disclosures[choice] = self._disclosure(with_names=with_names, with_list=with_list)
        return self._disclosures[choice]

    @cached_property
    def _disclosures(self) -> dict[tuple[bool, bool], Disclosure]:
        """Return those that were worked out already. Several parts of one paper ask for the same."""
        return {}

    def _disclosure(self, *, with_names: bool, with_list: bool) -> Disclosure:
        above = levels_above(self.congress)
        reported = [*self.own.figures.named] if self.own else []
        below = self._named_below()
        reported += [without_result(row) for row in below if row.level in above or self._person_in(row)]
        reported += [row for row in self._listed_twice() if row not in reported]
        figures = figures_added(self.congress.name, self.year, self.returns, self.by_level)
        missing = (*(office.name for office in self.missing), *figures.missing)
        figures = replace(figures, named=tuple(reported) if with_list else (), missing=missing)
        named_levels = above if with_names else ()
        leaving = disclosure(
            figures, self.results, named_levels, self.sent, above, withholds_corrections=self.withholds_corrections
        )
        # only now, since the traces of earlier papers know a deputy by the name in the return
        named = tuple(map(self._as_on_roster, leaving.contents.named))
        return replace(leaving, contents=replace(leaving.contents, named=named))

    def _as_on_roster(self, row: NamedResult) -> NamedResult:
        """Give a confirmed row the roster's name and constituency, so that two rows of one deputy read alike."""
        person = self._person_in(row)
        if person is None:
            return row
        name = person.name.partition("（")[0]
        if name == row.name.partition("（")[0]:
            name = row.name
        return replace(row, name=name, constituency=person.constituency or row.constituency)

    def afresh(self) -> Account:
        """Return the account as if nothing had left yet."""
        return replace(self, sent=()) if self.sent else self

    @property
    def held_back(self) -> int:
        """Of how many deputies the results or grades are withheld only because of what has left before."""
        return withheld_since(self.afresh().leaving(), self.leaving()) if self.sent else 0

    @property
    def held_back_in(self) -> list[str]:
        """Return the offices whose results are thinner because of what has left before."""
        now, at_first = self.leaving(), self.afresh().leaving()
        names = [row.office.name for row in self.rows] if self.lower else []
        return [name for name in names if now.of_office(name) != at_first.of_office(name)]


def withheld_since(at_first: Disclosure, now: Disclosure) -> int:
    """Count those of whom `now` withholds more: the result, or the grade."""
    results = withheld_in([now.contents]) - withheld_in([at_first.contents])
    return max(results, results + now.grades_left_out - at_first.grades_left_out, 0)


def _is_rated(row: NamedResult) -> bool:
    return bool(row.votes or row.grade)


def account_of(congress: Congress, year: int, reader: Membership | None = None) -> Account:
    """Gather a congress's year. A town's is its own meetings, and a county's has the returns of its towns too."""
    offices, sent = list(lower_offices(congress)), traces_of(congress, year)
    if not offices:
        return Account(congress, year, (), own_year(congress, year, reader=reader), None, sent=sent)
    of_term, plan = returns_of_term(congress, year), plan_sent_down(congress, year)
    received = {each.stored.sender_id: each for each in of_term if each.stored.year == year}
    stated_levels = {row.level for each in received.values() for row in each.stored.contents.levels}
    levels_in_use = stated_levels | set(rules_of(plan).reporting_level if plan else ())
    first_days = _first_days(congress, year) if received else {}

    def office_row(office: Congress) -> OfficeRow:
        if office.pk not in received:
            return OfficeRow(office)
        stored, (first_on, is_dated) = received[office.pk].stored, first_days[office.pk]
        contents = with_levels(stored.contents, _asked(congress, office, levels_in_use))
        return OfficeRow(office, contents, stored, first_on, is_dated, received[office.pk].confirmed)

    levels_below = {congress.level, *stated_levels}
    own = own_year(congress, year, levels_below, reader)
    account = Account(
        congress,
        year,
        lower=tuple(map(office_row, offices)),
        own=None if own.is_empty else own,
        due_on=returns_due(congress, year),
        sent=sent,
        returns_of_term=tuple(of_term),
        least_share=_least_share(plan),
        own_records=own,
        sent_down=plan,
    )
    earlier_rows = [row for each in of_term if each.stored.year < year for row in each.rows]
    earlier_rows += _own_rows_stated_before(congress, year, levels_below)
    return replace(account, roster=roster_counts(congress, year, account.level_rows, earlier_rows))


def _own_rows_stated_before(congress: Congress, year: int, levels_below: Collection[str]) -> list[Row]:
    """Return the congress's own rows of the term's earlier years for which it typed figures, and so no names."""
    typed = StatedFigures.objects.filter(congress=congress, year__in=years_before(congress.pk, year))
    years = [own_year(congress, earlier, levels_below) for earlier in typed.values_list("year", flat=True)]
    return [row for own in years for row in own_rows(own) if row.figures.reported]


def _asked(congress: Congress, office: Congress, in_use: Collection[str]) -> list[str]:
    """Return those of the levels in use of which the office has deputies. A street has none of its own."""
    own = () if is_working_committee(office.name) else (office.level, Level.TOWN.value)
    return [level for level in dict.fromkeys((congress.level, *own)) if level in in_use]


def _first_days(congress: Congress, year: int) -> dict[int, tuple[date, bool]]:
    """Sender → the day of its first return, or of the last meeting added to it, and whether anybody gave that day."""
    every = OfficeReturn.objects.filter(congress=congress, year=year).order_by("pk")
    rows = every.values_list("contents_json__parts", "sender", "received_on", "way", "filled_on", "made_at")
    firsts: dict[tuple[int, int], tuple[date, bool]] = {}  # by sender and number of meetings
    for parts, sender, day, way, filled_on, made_at in rows:
        key = sender, len(parts or ())
        if key not in firsts or (not parts and day < firsts[key][0]):
            firsts[key] = day, way != ReturnWay.FILE or bool(filled_on) or day != timezone.localdate(made_at)
    return {sender: first for (sender, _meetings), first in sorted(firsts.items(), key=lambda each: each[1])}


def _least_share(plan: Plan | None) -> Fraction | None:
    coverage = rules_of(plan).coverage if plan else None
    return coverage.share_a_year if coverage and coverage.at_least else None


def note_sent(account: Account, leaving: Disclosure) -> None:
    """Call it whenever the congress's own return or a paper of its sum is downloaded or released."""
    keep_trace(account.congress, account.year, leaving.trace, account.sent)


def returns_due(congress: Congress, year: int) -> date | None:
    """The day that the office has set, else that of its plan."""
    return day_due(congress, year) or due_by_plan(congress, year)


def due_by_plan(congress: Congress, year: int) -> date | None:
    """Return the last day of its plan for reporting upward."""
    stages = ScheduleEntry.objects.filter(
        plan__in=plans_to_hand_down().filter(congress=congress, year=year), stage=Stage.REPORTING
    )
    return stages.order_by("due_on").values_list("due_on", flat=True).last()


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
    return replace(seen, own=None, own_records=None) if _holds_own_result(reader, account.year) else seen
