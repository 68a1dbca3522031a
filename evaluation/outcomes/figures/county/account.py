"""A congress's year with those of its lower offices: the sum that it reads, and the return that it sends up."""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from fractions import Fraction

from django.db.models import Q
from django.utils import timezone

from documents.facts.parties import is_working_committee
from evaluation.base.roster.lower_offices import place_of
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.seats.terms import years_before
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.papers.names_upward import levels_above
from evaluation.cycle.plan.from_above import plan_sent_down, plans_to_hand_down
from evaluation.cycle.plan.models import Plan, ScheduleEntry
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.states import Stage
from evaluation.cycle.result.queries import own_untold
from evaluation.outcomes.figures.county.adding import (
    LevelRows,
    fewer,
    figures_added,
    least_in_term,
    levels_stated,
    rows_by_level,
    with_levels,
    withheld_in,
)
from evaluation.outcomes.figures.county.departures import Departures, Names, departures_by_home, home_name, with_seats
from evaluation.outcomes.figures.county.disclosure import Disclosure, Results, disclosure
from evaluation.outcomes.figures.county.own_year import OwnYear, has_result_since_stated, own_year, plans_of_year
from evaluation.outcomes.figures.county.seats import Seat
from evaluation.outcomes.figures.county.sent import keep_trace, traces_of
from evaluation.outcomes.figures.county.stated import APART
from evaluation.outcomes.figures.county.traces import Trace
from evaluation.outcomes.figures.models import OfficeReturn, ReturnedDeputy, ReturnWay
from evaluation.outcomes.figures.returns.checks import earlier_ratings, totals_count_ratings
from evaluation.outcomes.figures.returns.completing import without_rows
from evaluation.outcomes.figures.returns.contents import (
    ORAL,
    WRITTEN,
    Contents,
    LevelFigures,
    NamedResult,
    UnnamedTotal,
    without_result,
)
from evaluation.outcomes.figures.returns.own_deputies import rows_about, take_roster_levels, unconfirmed_names
from evaluation.outcomes.figures.returns.queries import current_returns, day_due, lower_offices
from evaluation.outcomes.figures.returns.reading.offices import short_name


@dataclass(frozen=True, slots=True)
class OfficeRow:
    """One office in the sum. Without `contents` its return is missing; the congress's own row has no `received`."""

    office: Congress
    contents: Contents | None = None
    received: OfficeReturn | None = None
    first_on: date | None = None  # of its first return: a correction makes nobody late
    is_dated: bool = True  # False: `first_on` is only the day on which a file without a day was taken in
    known: Mapping[str, int] = field(default_factory=dict)  # by level: have reported there in the term for certain
    heard_here: int = 0  # its deputies whom the congress heard this year, and whom its return does not count
    heard_here_in_term: frozenset[Seat] = frozenset()  # likewise, in the term
    perhaps_here: int = 0  # heard by the congress this year, of whom either is not known

    @property
    def levels(self) -> tuple[LevelFigures, ...]:
        return self.contents.levels if self.contents else ()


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
    seats_above: Mapping[str, int] = field(default_factory=dict)  # as `seats`, of higher levels that towns hear too
    heard: Mapping[str, int] = field(default_factory=dict)  # by level: on its roster, and known to have reported
    confirmed: tuple[NamedResult, ...] = ()  # the rows of returns that are about deputies of its roster
    heard_twice: tuple[NamedResult, ...] = ()  # its own rows of those whom a return counts too
    least_share: Fraction | None = None  # of the deputies each year, by the plan that was sent down
    own_records: OwnYear | None = None  # as `own`, also where it heard nobody this year
    heard_further: frozenset[str] = frozenset()  # the levels of which it heard deputies whom no return names
    rated_again: frozenset[str] = frozenset()  # the offices that rated a deputy whom another's total may hold too
    listed_again: tuple[NamedResult, ...] = ()  # the rows that show the next office who was rated twice
    sent_down: Plan | None = None  # the plan that the lower offices carry out
    heard_apart: Mapping[str, int] = field(default_factory=dict)  # by level: in the term, and of no lower office
    roster_names: Mapping[tuple[str, str, str], str] = field(default_factory=dict)  # by office, name and constituency
    rated_here_too: int = 0  # deputies whose named result from below gives way to that of its own meeting
    unplaced: tuple[int, ...] = ()  # its deputies without a town or delegation, on a roster that places others
    recounted: frozenset[str] = frozenset()  # the offices whose number of deputies gave way to the roster's

    def absent_from(self, row: OfficeRow) -> Counter[str]:
        """Return, by level of the roster, what is known of the office's term and has no row in this year's return."""
        stated, seats = {each.level for each in row.levels}, {self.congress.level: self.seats, **self.seats_above}
        return Counter({key: count for key, count in row.known.items() if seats.get(key) and not stated & {key, ""}})

    @property
    def counts_ratings(self) -> bool:
        """Whether a deputy may be twice among the results, which are then so many 人次."""
        return any(row.office.name in self.rated_again for row in self.rows)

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
        return (*self.lower, OfficeRow(self.congress, self.own.in_full)) if self.own else self.lower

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
        waiting = (row for row in self._named_below() if row not in self.confirmed)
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
        rated = [row for row in self._named_below() if _is_rated(row)]
        named = (Counter(rated) - Counter(earlier_ratings(rated))).elements()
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
        own = self.own.figures if self.own else Contents("", self.year)
        levels = {row.level: row for row in own.levels}
        for row in self.heard_twice if self.own else ():
            levels[row.level] = fewer(levels[row.level], 1, row.delivery)
        seats = {self.congress.level: self.seats, **self.seats_above}
        stated = self.own_records.stated if self.own_records else {}
        settled = {level: stated[key] for level in Level.values if (key := f"{level}_reported_in_term") in stated}
        own = replace(own, levels=tuple(levels.values()))
        apart = {level: stated[key] for level in Level.values if (key := f"{level}_{APART}") in stated}
        further = self.heard_further - apart.keys()
        absent = sum(map(self.absent_from, self.lower), Counter[str]())
        return rows_by_level(lower, own, seats, self.heard, settled, further, {**self.heard_apart, **apart}, absent)

    def leaving(self, *, with_names: bool = False, with_list: bool = True) -> Disclosure:
        """Return what may leave the office, in whichever paper.

        `with_names`: the private results of the receiving congress's own deputies go by name.
        `with_list`: it says who reported at the congress's own meetings, and which deputies of its roster or of the
        receiving congress did so below it.
        """
        above = levels_above(self.congress)
        reported = [*self.own.figures.named] if self.own else []
        below = self._named_below()
        reported += [without_result(row) for row in below if row.level in above or row in self.confirmed]
        reported += [row for row in self.listed_again if row not in reported]
        figures = figures_added(self.congress.name, self.year, self.returns, self.by_level)
        missing = (*(office.name for office in self.missing), *figures.missing)
        figures = replace(figures, named=tuple(reported) if with_list else (), missing=missing)
        leaving = disclosure(figures, self.results, above if with_names else (), self.sent, above)
        # only now, since the traces of earlier papers know a deputy by the name in the return
        named = tuple(map(self._as_on_roster, leaving.contents.named))
        return replace(leaving, contents=replace(leaving.contents, named=named))

    def _as_on_roster(self, row: NamedResult) -> NamedResult:
        name = self.roster_names.get((row.office, row.name, row.constituency), row.name).partition("（")[0]
        return row if name == row.name.partition("（")[0] else replace(row, name=name)

    def afresh(self) -> "Account":
        """Return the account as if nothing had left yet, for a clerk who passed no earlier download on."""
        return replace(self, sent=())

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


@dataclass(frozen=True, slots=True)
class _Confirmed:
    """A row of a return that the clerk has recognised. Of a deputy's rows, one with a result counts, else the last."""

    seat: Seat
    stored: int
    at: int
    row: NamedResult
    office: str


def _is_rated(row: NamedResult) -> bool:
    return bool(row.votes or row.grade)


def _misspelt(named: Sequence[_Confirmed]) -> list[_Confirmed]:
    """Return the rows of deputies who count under another name in the same return."""
    in_order = sorted(named, key=lambda each: (_is_rated(each.row), each.at))
    names = {(each.stored, each.seat): each.row.name for each in in_order}
    return [each for each in named if each.row.name != names[each.stored, each.seat]]


def account_of(congress: Congress, year: int, reader: Membership | None = None) -> Account:
    """A town's year is its own meetings. A county's has the returns of its towns too, and no deputy twice."""
    received = {stored.sender_id: stored for stored in current_returns(congress, year)}
    offices, sent = list(lower_offices(congress)), traces_of(congress, year)
    if not offices:
        return Account(congress, year, (), own_year(congress, year, reader=reader), None, sent=sent)
    answers = ReturnedDeputy.objects.filter(
        office_return__congress=congress, office_return__year__lte=year, office_return__replaced_at=None
    )
    answered = answers.values_list(
        "office_return", "position", "office_return__sender", "mandate", "mandate__deputy", "mandate__level"
    )
    take_roster_levels(list(received.values()), ((pk, at, level) for pk, at, *_seat, level in answered))
    rows = [(pk, at, mandate, deputy, level) for pk, at, _sender, mandate, deputy, level in answered if mandate]
    below = (LevelFigures(congress.level), *levels_stated([stored.contents for stored in received.values()]))
    own = own_year(congress, year, below, reader)
    names = dict(answers.exclude(mandate=None).values_list("mandate__deputy", "mandate__deputy__name"))
    by_key = {stored.pk: stored for stored in received.values()}
    named = [
        _Confirmed((deputy, level), pk, at, by_key[pk].contents.named[at], by_key[pk].sender.name)
        for pk, at, _mandate, deputy, level in rows
        if pk in by_key
    ]
    misspelt = _misspelt(named)
    named = [each for each in named if each not in misspelt]
    counting = {each.seat: each for each in sorted(named, key=lambda each: (_is_rated(each.row), each.stored, each.at))}
    twice = {seat: row for seat, row in own.reporters.items() if seat in counting}
    outdone = [row for seat, row in twice.items() if _is_rated(counting[seat].row) and not _is_rated(row)]
    own = replace(
        own, figures=replace(own.figures, named=tuple(row for row in own.figures.named if row not in outdone))
    )
    repeated = [each for each in named if each.stored != counting[each.seat].stored]
    unlisted = [each for each in named if each.seat in twice and twice[each.seat] not in outdone]
    plan = plan_sent_down(congress, year)
    in_use = {row.level for row in below[1:]} | {*(rules_of(plan).reporting_level if plan else ())}
    counted = {
        office.pk: with_levels(
            _without(received[office.pk], repeated, unlisted, misspelt), _asked(congress, office, in_use)
        )
        for office in offices
        if office.pk in received
    }
    first = _first_days(congress, year) if received else {}
    departures = departures_by_home(congress, year, own.roster)
    left = {office.name: departures[short_name(place_of(office.name, congress))] for office in offices}
    gone = {office: each.heard for office, each in left.items()}
    known, home_of = _known_in_term(congress, year, own, counting, gone), _homes(congress, own)
    named_in_term = {(sender, own.roster.seats.get(mandate)) for _pk, _at, sender, mandate, *_seat in answered}
    by_name = {office.name: _names(congress, office, own, home_of, counting, named_in_term) for office in offices}
    counted, recounted = _by_roster(congress, offices, counted, below, home_of, known, left, by_name)
    lower = tuple(
        OfficeRow(office, counted.get(office.pk), received.get(office.pk), *first.get(office.pk, (None, True)))
        for office in offices
    )
    lower = tuple(replace(row, known=known[row.office.name]) for row in lower)
    seats, heard = _on_roster(own, {row[2] for row in rows})
    further = {*own.roster.heard_here, *own.reporters} - {(deputy, level) for *_row, deputy, level in rows}
    apart = further & _of_no_office(congress, own, lower) if further else set()
    only_here = own.reporters.keys() - counting.keys() - (apart if len(counted) == len(offices) else set())
    lower = _with_heard_here(congress, lower, home_of, by_name, only_here, further)
    apart |= {seat for row in lower for seat in row.heard_here_in_term}
    in_totals = [each for each in named if not _is_rated(each.row) and by_key[each.stored].contents.unnamed]
    here_too = [each for each in in_totals if each.seat in twice and _is_rated(twice[each.seat])]
    again = {each.office for each in in_totals if each in repeated} | {congress.name for _each in here_too}
    second_rows = [
        replace(each.row, office=each.office, level=each.seat[1])
        for each in in_totals
        if each in repeated or each in here_too
    ]
    for stored in received.values():
        if totals_count_ratings(stored.contents):
            again.add(stored.sender.name)
            second_rows += _listed_twice(stored)
    return Account(
        congress,
        year,
        lower,
        None if own.is_empty else own,
        returns_due(congress, year),
        seats=seats.get(congress.level, 0),
        sent=sent,
        heard=heard,
        heard_twice=tuple(twice.values()),
        seats_above={row.level: seats.get(row.level, 0) for row in below if row.level in levels_above(congress)},
        confirmed=tuple(replace(each.row, office=each.office) for each in named),
        least_share=_least_share(plan),
        own_records=own,
        rated_again=frozenset(again),
        listed_again=tuple(second_rows),
        sent_down=plan,
        heard_further=frozenset(level for _deputy, level in further - apart),
        heard_apart=Counter(level for _deputy, level in apart),
        roster_names={(each.office, each.row.name, each.row.constituency): names[each.seat[0]] for each in named},
        rated_here_too=len({each.seat for each in unlisted if _is_rated(each.row)}),
        unplaced=tuple(seat[0] for seat, home in home_of.items() if not home) if any(home_of.values()) else (),
        recounted=recounted,
    )


def _names(
    congress: Congress,
    office: Congress,
    own: OwnYear,
    home_of: Mapping[Seat, str],
    counting: Mapping[Seat, _Confirmed],
    named_in_term: Collection[tuple[int, Seat | None]],
) -> Names:
    place, named = short_name(place_of(office.name, congress)), {seat for _sender, seat in named_in_term}
    returned = frozenset(seat for sender, seat in named_in_term if sender == office.pk and seat and seat in home_of)
    earlier = {seat for seat in own.roster.heard_earlier if home_of.get(seat) == place and seat not in named}
    this_year = sum(each.office == office.name and seat in home_of for seat, each in counting.items())
    above = {*own.roster.heard_here, *own.reporters} - named - earlier
    return Names(returned, returned | earlier, this_year, sum(home_of.get(seat) == place for seat in above))


def _by_roster(
    congress: Congress,
    offices: Sequence[Congress],
    returns: Mapping[int, Contents],
    below: Sequence[LevelFigures],
    home_of: Mapping[Seat, str],
    known: Mapping[str, Counter[str]],
    left: Mapping[str, Departures],
    by_name: Mapping[str, Names],
) -> tuple[dict[int, Contents], frozenset[str]]:
    """Return each office's return with what the roster knows of it, and the offices whose deputies it counted anew."""
    homes = Counter(home_of.values() if all(home_of.values()) else ())
    is_whole_roster = sum(row.deputies or 0 for row in below if row.level == congress.level) <= homes.total()
    unseated = _places_without_seats(congress, offices, homes) if is_whole_roster else set()
    counted, recounted = {}, set()
    for office in (each for each in offices if each.pk in returns):
        place = short_name(place_of(office.name, congress))
        seated = homes[place] * (sum(place in home for home in homes) == 1)  # a joint delegation tells nothing
        contents = with_seats(returns[office.pk], congress.level, seated, left[office.name], by_name[office.name])
        if contents != returns[office.pk]:
            recounted.add(office.name)
        contents = _with_known(contents, known[office.name], {congress.level: seated})
        counted[office.pk] = _with_no_deputies(contents, congress.level) if place in unseated else contents
    return counted, frozenset(recounted)


def _known_in_term(
    congress: Congress, year: int, own: OwnYear, counting: Mapping[Seat, _Confirmed], gone: Mapping[str, int]
) -> dict[str, Counter[str]]:
    """Count by office and level the more of its confirmed names and of what it stated in the term's earlier years.

    A deputy whom several offices have named counts for the last of them alone. `gone`: by office, how many have
    reported and no longer count.
    """
    returns = OfficeReturn.objects.filter(congress=congress, year__in=years_before(congress.pk, year), replaced_at=None)
    earlier = list(returns.select_related("sender").order_by("year", "pk"))
    seats: dict[int, set[Seat]] = defaultdict(set)
    answers = ReturnedDeputy.objects.filter(
        Q(mandate__in=own.roster.seats) | Q(mandate=None), office_return__in=earlier
    )
    rows = list(answers.values_list("office_return", "position", "mandate", "mandate__level"))
    take_roster_levels(earlier, ((pk, at, level) for pk, at, _mandate, level in rows))
    for pk, _at, mandate, _level in rows:
        if mandate:
            seats[pk].add(own.roster.seats[mandate])
    heard_by = {seat: stored.sender.name for stored in earlier for seat in seats[stored.pk]}
    heard_by |= {seat: each.office for seat, each in counting.items()}
    known: dict[str, Counter[str]] = defaultdict(Counter)
    for (_deputy, level), office in heard_by.items():
        known[office][level] += 1
    for stored in earlier:
        moved = Counter(seat[1] for seat in seats[stored.pk] if heard_by[seat] != stored.sender.name)
        moved[congress.level] += gone.get(stored.sender.name, 0)
        stated = Counter({row.level: least_in_term(row) or 0 for row in stored.contents.levels})
        known[stored.sender.name] |= stated - moved
    return known


def _with_known(contents: Contents, known: Counter[str], seated: Mapping[str, int]) -> Contents:
    """Give each row what is known of its term, and the roster's number of deputies where the office left that blank."""
    levels = []
    for row in contents.levels:
        of_all = max(known[""], known.total() - known[""]) if len(contents.levels) == 1 else known[""]
        deputies = seated.get(row.level, 0)
        fits = row.deputies is None and deputies >= (least_in_term(row) or 1)
        in_term = max(known[row.level] if row.level else of_all, row.reported or 0)
        levels.append(replace(row, deputies=deputies if fits else row.deputies, known_in_term=in_term))
    return replace(contents, levels=tuple(levels))


def _with_heard_here(
    congress: Congress,
    lower: Sequence[OfficeRow],
    home_of: Mapping[Seat, str],
    by_name: Mapping[str, Names],
    this_year: Collection[Seat],
    in_term: Collection[Seat],
) -> tuple[OfficeRow, ...]:
    """Give each office those of its deputies whom only the congress heard, `this_year` and `in_term`.

    They are known to be further deputies only where all whom the office counts are known by name.
    """
    places = [short_name(place_of(row.office.name, congress)) for row in lower]
    homes = [home_of[seat] for seat in this_year if seat in home_of]
    unplaced = [home for home in homes if home not in places and not home.endswith("直")]
    rows = []
    for row, place in zip(lower, places, strict=True):
        stated = [each for each in row.levels if each.level in {congress.level, ""} and each.deputies != 0]
        names, of_term = by_name[row.office.name], [least_in_term(each) for each in stated]
        is_named = [each.reported for each in stated] == [names.this_year]
        counted = names.in_term if of_term == [len(names.in_term)] else names.returned
        beyond = {*in_term} - counted if of_term == [len(counted)] else set()
        heard = homes.count(place) * is_named
        others = sum(not home or place in home or place not in home_of.values() for home in unplaced)
        placed = frozenset(seat for seat in beyond if home_of.get(seat) == place)
        perhaps = (homes.count(place) - heard + others) * bool(stated)
        rows.append(replace(row, heard_here=heard, heard_here_in_term=placed, perhaps_here=perhaps))
    return tuple(rows)


def _homes(congress: Congress, own: OwnYear) -> dict[Seat, str]:
    """Return the town, else the delegation, of each of the congress's own deputies. It is empty where not known."""
    seats = Mandate.objects.filter(pk__in=own.roster.seats, level=congress.level)
    homes = seats.values_list("deputy", detail_in_term("township"), "group__name")
    return {(deputy, congress.level): home_name(town, group) for deputy, town, group in homes}


def _places_without_seats(congress: Congress, offices: Sequence[Congress], homes: Collection[str]) -> set[str]:
    """Return the offices' places that are nobody's home, if every home is such a place or one like 县直."""
    places = {short_name(place_of(office.name, congress)) for office in offices}
    towns = {home for home in homes if not home.endswith("直")}
    return places - towns if towns and towns <= places else set()


def _with_no_deputies(contents: Contents, level: str) -> Contents:
    """Read a blank number of that level's deputies as 0, unless the return shows that any of them reported."""
    is_listed = level in {row.level for row in contents.named} | {total.level for total in contents.unnamed}

    def is_empty(row: LevelFigures) -> bool:
        has_heard = is_listed or row.orally or row.in_writing or least_in_term(row)
        return row.level == level and row.deputies is None and not has_heard

    return replace(
        contents, levels=tuple(replace(row, deputies=0) if is_empty(row) else row for row in contents.levels)
    )


def _asked(congress: Congress, office: Congress, in_use: Collection[str]) -> list[str]:
    """Return those of the levels in use of which the office has deputies. A street has none of its own."""
    own = () if is_working_committee(office.name) else (office.level, Level.TOWN.value)
    return [level for level in dict.fromkeys((congress.level, *own)) if level in in_use]


def _of_no_office(congress: Congress, own: OwnYear, lower: Sequence[OfficeRow]) -> set[Seat]:
    """Return the seats that the roster puts in no lower office, such as 县直, if the offices' totals leave them out."""
    level, places = congress.level, [short_name(place_of(row.office.name, congress)) for row in lower]
    seats = Mandate.objects.filter(pk__in=own.roster.seats, level=level)
    homes = dict(seats.values_list("deputy", detail_in_term("township")))
    outside = {(deputy, level) for deputy, home in homes.items() if not any(place in home for place in places)}
    rows = [each for row in lower if row.contents for each in row.contents.levels or (LevelFigures(""),)]
    listed = [row.deputies if row.level else None for row in rows if row.level in {level, ""}]
    return outside if None not in listed and sum(filter(None, listed)) + len(outside) <= len(homes) else set()


def _on_roster(own: OwnYear, confirmed: Collection[int]) -> tuple[dict[str, int], dict[str, int]]:
    """Count by level the seats, and the persons who have reported in the term. `confirmed`: mandates in returns."""
    roster = own.roster
    heard = {*roster.heard_so_far, *own.reporters, *(seat for pk, seat in roster.seats.items() if pk in confirmed)}
    seats = Counter(level for _deputy, level in {*roster.seats.values(), *own.reporters})
    stated = {level: own.stated.get(f"{level}_deputies", seats[level]) for level in Level.values}
    return stated, Counter(level for _deputy, level in heard)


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


def _listed_twice(stored: OfficeReturn) -> list[NamedResult]:
    """Return all rows, without their results, of those whom the return lists more than once."""
    names = Counter((row.level, row.name) for row in stored.contents.named)
    rows = [row for row in stored.contents.named if names[row.level, row.name] > 1]
    return [replace(without_result(row), office=stored.sender.name) for row in rows]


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


def _without(
    stored: OfficeReturn, repeated: Sequence[_Confirmed], unlisted: Sequence[_Confirmed], misspelt: Sequence[_Confirmed]
) -> Contents:
    """Leave out who counts in another return, and only the row of who is listed at the congress's own meeting."""
    contents = stored.contents
    if doubles := [each.row for each in misspelt if each.stored == stored.pk]:
        contents = replace(contents, levels=without_rows(contents, doubles).levels)
        unlisted = [*unlisted, *misspelt]
    positions, rows_gone = ({each.at for each in rows if each.stored == stored.pk} for rows in (repeated, unlisted))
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
    named = tuple(result for position, result in enumerate(contents.named) if position not in positions | rows_gone)
    return replace(contents, levels=levels, named=named)
