"""The named rows of returns that are, or may be, about the receiving congress's own deputies."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from difflib import get_close_matches

from django.db.models import Q, QuerySet

from documents.names import bare_key, unmarked
from evaluation.base.roster.lower_offices import place_of
from evaluation.base.roster.models import Congress, Mandate, Membership
from evaluation.base.roster.queries.people import deputies_behind
from evaluation.base.roster.seats.holding import holds_seat
from evaluation.base.roster.states import Level
from evaluation.cycle.archive.errors import OwnReturnedResult
from evaluation.cycle.archive.papers.names_upward import levels_above
from evaluation.outcomes.figures.returns.completing import LEVELS_IN_DOUBT, at_levels, at_levels_of
from evaluation.outcomes.figures.returns.contents import Contents, NamedResult
from evaluation.outcomes.figures.returns.models import OfficeReturn, ReturnedDeputy, ReturnWay
from evaluation.outcomes.figures.returns.queries import current_returns
from evaluation.outcomes.figures.returns.reading.offices import short_name

_TIERS: dict[str, int] = {Level.TOWN: 0, Level.COUNTY: 1, Level.DISTRICT: 1, Level.CITY: 2, Level.PROVINCE: 3}


@dataclass(frozen=True, slots=True)
class Match:
    """A named row, the seats that it may be about, and the clerk's `answer` if there is one."""

    office_return: OfficeReturn
    position: int
    candidates: Sequence[Mandate]
    proposed: Mandate | None
    answer: ReturnedDeputy | None

    @property
    def is_open(self) -> bool:
        return bool(self.candidates) and self.answer is None

    @property
    def result(self) -> NamedResult:
        return self.office_return.contents.named[self.position]


def matches_in(congress: Congress, year: int) -> list[Match]:
    """A town's own deputies are left out unless in doubt, and so are rows without a level or a name on the roster.

    A name that the roster lacks may be misheard: after the similar ones, every deputy of its level is a candidate.
    """
    returns = list(current_returns(congress, year))
    answers = {
        (answer.office_return_id, answer.position): answer
        for answer in ReturnedDeputy.objects.filter(office_return__in=returns).select_related("mandate__deputy")
    }
    by_name: dict[str, list[Mandate]] = defaultdict(list)
    by_tier: dict[int | None, list[Mandate]] = defaultdict(list)
    for mandate in _seats_of_year(congress, year):
        by_tier[_TIERS[mandate.level]].append(mandate)
        by_name[bare_key(mandate.deputy.name)].append(mandate)
    matches = []
    for stored in returns:
        for position, result in enumerate(stored.contents.named):
            answer, namesakes = answers.get((stored.pk, position)), by_name.get(bare_key(result.name), [])
            is_higher = bool(result.level) and _TIERS[result.level] > _TIERS[stored.sender.level]
            is_likely = is_higher or (namesakes and not result.level)
            if not (answer or is_likely or _may_be_misplaced(stored, position, namesakes)):
                continue
            similar = [] if namesakes else get_close_matches(bare_key(result.name), list(by_name), cutoff=0.5)
            seats = _one_each([*namesakes, *(seat for name in similar for seat in by_name[name])], result, congress)
            if not namesakes:
                offered = {seat.deputy_id for seat in seats}
                others = _one_each(by_tier[_TIERS.get(result.level)], result, congress)
                seats += [seat for seat in others if seat.deputy_id not in offered]
            if answer and answer.mandate and answer.mandate not in seats:
                seats.append(answer.mandate)
            proposed = _proposed(seats, result) if namesakes else None
            matches.append(Match(stored, position, seats, proposed, answer))
    return matches


def _may_be_misplaced(stored: OfficeReturn, position: int, namesakes: Sequence[Mandate]) -> bool:
    """A plain list may have one level for all, though the roster has one of its names in that very town."""
    contents, result = stored.contents, stored.contents.named[position]
    seat = _proposed(namesakes, replace(result, level="", office=stored.sender.name))
    if seat is None or result.level != Level.TOWN or sum(row.name == result.name for row in contents.named) > 1:
        return False
    return _is_plain(contents) and at_levels(contents, {position: seat.level}) != contents


def _is_plain(contents: Contents) -> bool:
    return all(row.deputies is None for row in contents.levels if row.level == Level.TOWN)


def sorted_by_roster(stored: OfficeReturn, later: Contents) -> Contents:
    """Where a plain list follows the office's totals, put the roster's names of that town at the roster's level.

    Else they would count in both levels of the totals. They are still to be confirmed.
    """
    earlier = stored.contents
    stated, names = {row.level: row.reported for row in earlier.levels}, Counter(row.level for row in earlier.named)
    has_totals = any(row.deputies is not None or row.reported != names[row.level] for row in earlier.levels)
    was_mixed = Level.TOWN in names and len(names) > 1
    is_towns_list = _is_plain(later) and {row.level for row in later.named} == {Level.TOWN}
    if "" in stated or not is_towns_list or not (has_totals or was_mixed):
        return later
    complete = {level for level, count in stated.items() if count == names[level] and not (count and was_mixed)}
    seats, rows = list(_seats_of_year(stored.congress, stored.year)), []
    for row in later.named:
        namesakes = [seat for seat in seats if bare_key(seat.deputy.name) == bare_key(row.name)]
        seat = _proposed(_one_each(namesakes, row, stored.congress), replace(row, level="", office=stored.sender.name))
        if seat and seat.level not in complete and not any(map(row.may_be, earlier.named)):
            rows.append(replace(row, level=seat.level))
    return at_levels_of(later, rows)


def unconfirmed_names(congress: Congress, year: int) -> list[str]:
    """Return the names, each with its office, that a return gives and nobody has matched with the roster yet."""
    waiting = [match for match in matches_in(congress, year) if match.answer is None]
    above = levels_above(congress)  # their deputies are passed on as they came
    return [
        f"{match.result.name}（{place_of(match.office_return.sender.name, congress)}）"
        for match in waiting
        if match.result.level not in above
    ]


def offices_in_doubt(congress: Congress, year: int) -> set[str]:
    """Return the offices whose figures by level depend on a name that still waits."""
    waiting = (match for match in matches_in(congress, year) if match.is_open)
    return {match.office_return.sender.name for match in waiting if match.result.level in LEVELS_IN_DOUBT}


def _seats_of_year(congress: Congress, year: int) -> QuerySet[Mandate]:
    """Those that were held at some time in it."""
    ended = Q(ended_on__year__lt=year) | Q(term__ended_on__year__lt=year)
    begun_later = Q(started_on__year__gt=year) | Q(term__started_on__year__gt=year)
    seats = Mandate.objects.filter(deputy__congress=congress).exclude(ended | begun_later)
    return seats.select_related("deputy", "term", "group", "constituency")


def _one_each(seats: Sequence[Mandate], result: NamedResult, congress: Congress) -> list[Mandate]:
    """Of a deputy's seats, that of the row's level and day, or the latest."""

    def fit(seat: Mandate) -> tuple[bool, bool, bool, int]:
        is_held = result.day is not None and holds_seat(seat, result.day)
        return seat.level == result.level, seat.level == congress.level, is_held, seat.term.number

    return list({seat.deputy_id: seat for seat in sorted(seats, key=fit)}.values())


def _proposed(namesakes: Sequence[Mandate], result: NamedResult) -> Mandate | None:
    """The one namesake of whom more than the name agrees: the place, or the level where no place contradicts it."""
    town = short_name(result.office)

    def places(seat: Mandate) -> list[str]:
        return [seat.deputy.township, seat.group.name if seat.group else "", str(seat.constituency or "")]

    near = [
        seat
        for seat in namesakes
        if any(town in place for place in places(seat)) or (result.constituency or None) == str(seat.constituency)
    ]
    if not near and len(namesakes) == 1 and result.level and not namesakes[0].deputy.township:
        return namesakes[0]
    return near[0] if len(near) == 1 else None


def take_roster_levels(returns: Sequence[OfficeReturn], answers: Iterable[tuple[int, int, str | None]]) -> None:
    """Read each confirmed row at its seat's level; nothing is saved. `answers`: return, position and level.

    None for a level says that the row is none of ours: it loses the level that an earlier answer gave it.
    """
    levels: dict[int, dict[int, str]] = defaultdict(dict)
    not_ours: dict[int, list[int]] = defaultdict(list)
    for pk, at, level in answers:
        if level is None:
            not_ours[pk].append(at)
        else:
            levels[pk][at] = level
    for stored in returns:
        unsaid = {at: to for at, to in levels[stored.pk].items() if stored.contents.named[at].level in LEVELS_IN_DOUBT}
        stored.contents = at_levels(stored.contents, unsaid | _levels_as_sent(stored, not_ours[stored.pk]))


def _levels_as_sent(stored: OfficeReturn, positions: Sequence[int]) -> dict[int, str]:
    """Return the level that each of these rows had before it was confirmed and then saved at its seat's level.

    A level whose totals the office has sent itself keeps its rows.
    """
    named = stored.contents.named
    rows = {at: named[at] for at in positions if named[at].level not in LEVELS_IN_DOUBT}
    if not rows:
        return {}
    of_year = OfficeReturn.objects.filter(congress=stored.congress_id, sender=stored.sender_id, year=stored.year)
    versions = of_year.filter(pk__lte=stored.pk).in_bulk()
    sent = [version.contents for version in versions.values() if version.way != ReturnWay.TYPED]
    stated = {row.level for contents in sent for row in contents.levels if row.deputies is not None}
    answers = ReturnedDeputy.objects.filter(office_return__in=versions).exclude(office_return=stored)
    levels: dict[int, str] = {}
    for pk, position, level in answers.values_list("office_return", "position", "mandate__level"):
        before = versions[pk].contents.named[position]
        if level and level not in stated and before.level in LEVELS_IN_DOUBT:
            levels |= {at: before.level for at, row in rows.items() if row.may_be(replace(before, level=level))}
    return levels


def read_as_confirmed(*returns: OfficeReturn) -> None:
    """`take_roster_levels` by the stored answers: call it before a return is shown, corrected or compared."""
    answers = ReturnedDeputy.objects.filter(office_return__in=returns)
    take_roster_levels(returns, answers.values_list("office_return", "position", "mandate__level"))


def roster_names(returns: Sequence[OfficeReturn]) -> dict[int, dict[NamedResult, str]]:
    """Return, for each return, the name that the roster has for each of its confirmed rows."""
    rows = {stored.pk: stored.contents.named for stored in returns}
    names: dict[int, dict[NamedResult, str]] = defaultdict(dict)
    answers = ReturnedDeputy.objects.filter(office_return__in=returns).exclude(mandate=None)
    for pk, position, name in answers.values_list("office_return", "position", "mandate__deputy__name"):
        names[pk][rows[pk][position]] = unmarked(name)
    return names


def rows_about(reader: Membership, returns: Sequence[OfficeReturn], *, bare_too: bool = False) -> dict[int, set[int]]:
    """Return → the positions that are kept from a reader as their own. Until a row is confirmed, its name is enough.

    Nothing is kept from the office that sent a return, nor from the clerk who took it in and so has seen it.
    `bare_too`: also a name without a result, for the files that came, which may say more than was read from them.
    """
    received = [each for each in returns if each.congress_id == reader.congress_id and each.by_id != reader.pk]
    confirmed = ReturnedDeputy.objects.filter(office_return__in=received)
    answers = {(pk, at): who for pk, at, who in confirmed.values_list("office_return", "position", "mandate__deputy")}
    own = set(deputies_behind(reader.user)) if answers else set()
    positions: dict[int, set[int]] = {each.pk: set() for each in returns}
    for stored in received:
        for position, result in enumerate(stored.contents.named):
            row = stored.pk, position
            if not (bare_too or result.votes or result.grade):
                continue
            if answers[row] in own if row in answers else bare_key(result.name) == bare_key(reader.user.name):
                positions[stored.pk].add(position)
    return positions


def check_not_named(by: Membership, stored: OfficeReturn) -> None:
    """Before a return is replaced or withdrawn. Raises OwnReturnedResult."""
    if rows_about(by, [stored])[stored.pk]:
        raise OwnReturnedResult


def has_result_of(reader: Membership, year: int) -> bool:
    """Whether `rows_about` keeps a row of the year from a reader. A kept file may sum a return that was replaced."""
    returns = OfficeReturn.objects.filter(congress=reader.congress_id, year=year).exclude(by=reader)
    return any(rows_about(reader, list(returns)).values())
