"""Queries for station and concern visibility, rules and deadlines."""

from datetime import date
from typing import Any

from django.db.models import Count, Exists, OuterRef, Prefetch, Q, QuerySet, Subquery
from django.db.models.functions import Coalesce
from django.utils import timezone

from evaluation.base.cases.deadlines import Deadline, Period
from evaluation.base.core.codes import private_code_digest
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.core.rule_books import BaseRuleBook
from evaluation.base.core.texts import clean_text
from evaluation.base.roster.models import Membership
from evaluation.base.roster.public_names import public_name
from evaluation.base.roster.seats.holding import seated
from evaluation.base.roster.states import Role
from evaluation.work.duty.models import Attendance
from evaluation.work.duty.states import ActivityState
from evaluation.work.station.errors import UnknownSlip
from evaluation.work.station.models import Concern, LocalRules, Reception, Station
from evaluation.work.station.relations import handler, kept_from, own_stations, seated_on_the_day
from evaluation.work.station.rules import Rules
from evaluation.work.station.states import WAITING, State

LEADING = frozenset({Role.ORGANISER, Role.PRESIDIUM, Role.GROUP_LEADER, Role.SYSTEM})


class RuleBook(BaseRuleBook[Rules]):
    model = LocalRules

    def parse(self, data: dict[str, Any] | None) -> Rules:
        return Rules(**(data or {}))


def deadline_in(state: str, start: date, rules: Rules, *, takes_longer: bool = False) -> Deadline:
    """The deadline of a concern in this state, under the rules that were in force at its start."""
    if state == State.HEARD:
        return Deadline(start, Period(rules.sort_days, "working days"))
    if state == State.PASSED_ON:
        extended_to = Period(rules.longest_days, "working days").after(start) if takes_longer else None
        return Deadline(start, Period(rules.answer_days, "working days"), extended_to)
    return Deadline()


def deadline_of(concern: Concern, rules: Rules) -> Deadline:
    """A draft does not stop the clock: it must be submitted in the time that a reply may take."""
    if concern.state == State.TAKEN_UP and concern.taken_up_as and concern.taken_up_as.clock_from is None:
        return deadline_in(State.PASSED_ON, concern.clock_from, rules, takes_longer=concern.takes_longer)
    return deadline_in(concern.state, concern.clock_from, rules, takes_longer=concern.takes_longer)


def due_on(concern: Concern, rules: Rules) -> date | None:
    """The deadline for the current state. Computed, never stored."""
    return deadline_of(concern, rules).due_on


def stations_visible_to(by: Membership) -> QuerySet[Station]:
    """The office and leaders see all stations. Liaison officers and deputies see their own."""
    seen = Station.objects.filter(congress=by.congress_id) if by.role in LEADING else own_stations(by)
    return seen.select_related("congress", "keeper__user") if by.ended_at is None else seen.none()


def with_sums(stations: QuerySet[Station]) -> QuerySet[Station]:
    """Annotate with the numbers of pending concerns and assigned deputies."""
    of = OuterRef("pk")  # subqueries, because joins would multiply the counts
    people = Station.deputies.through.objects.filter(seated(mandate="mandate"), station=of)
    waiting = Concern.objects.filter(station=of, state__in=WAITING).order_by()
    return stations.annotate(waiting=_count(waiting), people=_count(people)).order_by(Natural("name"), "pk")


def _count(rows: QuerySet[Any]) -> Coalesce:
    return Coalesce(Subquery(rows.values("station").annotate(count=Count("pk")).values("count")), 0)


def concerns_visible_to(by: Membership) -> QuerySet[Concern]:
    """The office, the presidium, the unit that replies, and those at the station from whom it is not kept."""
    is_assigned = by.role in {Role.KEEPER, Role.DEPUTY}
    stations = own_stations(by) if is_assigned else Station.objects.all()
    stations = stations.filter(congress=by.congress_id)  # uses the station index instead of the one on all cases
    here = Concern.objects.filter(station__in=stations.values("pk")).select_related(
        "congress", "station", "department", "addressed_to__deputy", "taken_up_as"
    )
    if by.ended_at is not None:
        return here.none()
    if is_assigned:
        return here.filter(~kept_from(by))
    return here if by.role in {Role.ORGANISER, Role.PRESIDIUM} else here.filter(handler(by))


def words_of(station: Station) -> tuple[str, str]:
    """Tokens indexed with each concern, so that searches skip other cases and other stations."""
    return f"heard{station.congress_id}", f"station{station.pk}"


def words_for(by: Membership) -> list[str]:
    """The search tokens for the concerns visible to `by`."""
    if by.role in {Role.KEEPER, Role.DEPUTY}:
        return [words_of(station)[1] for station in own_stations(by)]
    return [f"heard{by.congress_id}"]


def coming(station: Station) -> QuerySet[Reception]:
    """Reception days from today on, with the deputies who still serve then."""
    found = station.receptions.filter(activity__ends_at__date__gte=timezone.localdate())
    planned = found.exclude(activity__state=ActivityState.CANCELLED)
    on_duty = Attendance.objects.filter(seated_on_the_day()).select_related("mandate__deputy")
    people = Prefetch("activity__attendances", on_duty.annotate(public_name=public_name("mandate__")))
    return planned.select_related("activity").prefetch_related(people)


def staffed() -> Q:
    """Match reception days, except those whose deputies will all have left."""
    invited = Attendance.objects.filter(activity=OuterRef("activity"))
    return Q(Exists(invited.filter(seated_on_the_day()))) | ~Q(Exists(invited))


def today_at(station: Station) -> Reception | None:
    return coming(station).filter(activity__begins_at__date=timezone.localdate()).first()


def is_last_step(concern: Concern, action: str, by: Membership, words: str) -> bool:
    """Return whether the last thing that happened to the concern is this action with these words."""
    last = concern.steps.order_by("pk").last()
    return last is not None and (last.action, last.by_id, last.words) == (action, by.pk, clean_text(words, 500))


def slip_of(typed: str) -> str:
    """Normalise a look-up code for use in a URL. Returns an empty string if it is unknown."""
    known = Concern.objects.filter(code_digest=private_code_digest(typed)).exists()
    return "".join(filter(str.isalnum, typed)) if known else ""


def concern_of_slip(code: str) -> Concern:
    """Find a concern by its look-up code. Raises UnknownSlip."""
    found = Concern.objects.select_related("congress", "station__congress", "department", "taken_up_as")
    known = found.filter(code_digest=private_code_digest(code)).first()
    if known is None:
        raise UnknownSlip
    return known
