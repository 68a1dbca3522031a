"""Counts a town's deputies as the congress's roster does, where some have left. Offices count them either way."""

from collections import defaultdict
from dataclasses import dataclass, replace

from django.db.models import Exists, OuterRef

from evaluation.base.roster.models import Congress, Mandate, PriorReport
from evaluation.base.roster.models.deputy import detail_in_term
from evaluation.base.roster.seats.terms import counting_day, term_of_year
from evaluation.outcomes.figures.county.seats import Roster, Seat
from evaluation.outcomes.figures.models import ReturnedDeputy
from evaluation.outcomes.figures.returns.contents import Contents, LevelFigures


@dataclass(slots=True)
class Departures:
    """One town's deputies who have left in the term."""

    kept: int = 0  # reported this year, and so count in it
    gone: int = 0  # the others
    heard: int = 0  # of `gone`: are known to have reported in the term


@dataclass(frozen=True, slots=True)
class Names:
    """Those of the roster's deputies of whom it is known that an office has heard them."""

    returned: frozenset[Seat]  # by its returns of the term
    in_term: frozenset[Seat]  # these, and those of its town on the roster's list of earlier years
    this_year: int
    above: int = 0  # further deputies of its town whom the congress heard; they are added to its row later


def home_name(town: str | None, group: str | None) -> str:
    """Return the town, else the delegation. It is empty where neither is known."""
    return (town or group or "").removesuffix("代表团")


def departures_by_home(congress: Congress, year: int, roster: Roster) -> defaultdict[str, Departures]:
    homes: defaultdict[str, Departures] = defaultdict(Departures)
    if (term := term_of_year(congress.pk, year)) is None:
        return homes
    returned = ReturnedDeputy.objects.filter(office_return__year__lte=year, office_return__replaced_at=None)
    on_roster = PriorReport.objects.filter(year__lte=year)
    heard = Exists(returned.filter(mandate=OuterRef("pk"))) | Exists(on_roster.filter(mandate=OuterRef("pk")))
    left = Mandate.objects.filter(term=term, level=congress.level, ended_on__lte=counting_day(term, year))
    rows = left.annotate(was_heard=heard).values_list("pk", detail_in_term("township"), "group__name", "was_heard")
    for pk, town, group, was_heard in rows:
        home = homes[home_name(town, group)]
        if pk in roster.seats:
            home.kept += 1
        else:
            home.gone += 1
            home.heard += was_heard
    return homes


def with_seats(contents: Contents, level: str, seats: int, left: Departures, names: Names) -> Contents:
    """Give that level's row the roster's deputies and its count of the term, each if departures explain the gap."""

    def by_roster(row: LevelFigures) -> LevelFigures:
        if row.level != level or seats < (row.reported or 1) or not (left.kept or left.gone):
            return row
        deputies, in_term = row.deputies, row.reported_in_term
        if deputies is not None and not -left.kept <= deputies - seats <= left.gone:
            return row
        heard = len(names.in_term) + max((row.reported or 0) - names.this_year, 0)
        most = left.heard + names.above * (row.reported == names.this_year)
        if in_term is not None and in_term <= seats + left.gone:
            in_term = min(heard if -left.kept <= in_term - heard <= most else in_term, seats)
        return replace(row, deputies=None if deputies is None else seats, reported_in_term=in_term)

    return replace(contents, levels=tuple(map(by_roster, contents.levels)))
