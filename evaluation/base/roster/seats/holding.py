"""Whether somebody holds a seat on a day. Lists, agendas, ballots and roles ask here, with the day they are about.

A seat is held from the first day of the mandate, but not before its term. On its end date it is no longer held, and it
ends with its term. A term that another follows keeps its seats through its last day, so no day is without deputies.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache

from django.db.models import Exists, F, OuterRef, Q, QuerySet
from django.utils import timezone

from evaluation.base.roster.models import Mandate, Term
from evaluation.base.roster.states import LEFT_EARLY, LEFT_THAT_YEAR

# The `end_reason` that closing a term writes, in either language. KEPT: of another level, whose own term goes on.
KEPT = ("Continued on the next term's roster.", "继续任职，转入下一届名册。")
TERM_ENDED = ("The term ended.", "届满。", *KEPT)

# Selects the seats whose end lies before their start. None can be entered, but an office may have stored some.
BACKWARDS = (
    Q(ended_on__lt=F("started_on")) | Q(ended_on__lt=F("term__started_on")) | Q(term__ended_on__lt=F("started_on"))
)


@cache  # the query, never its answer
def _followed() -> QuerySet[Term]:
    return Term.objects.filter(
        Exists(Term.objects.filter(congress=OuterRef("congress"), started_on__gt=OuterRef("ended_on")))
    )


def seated(day: date | None = None, mandate: str = "") -> Q:
    """Selects the mandates that are held on `day` (today by default).

    mandate   the path from the filtered model to its mandate, such as "assessment__mandate"
    """
    day, path = day or timezone.localdate(), f"{mandate}__" if mandate else ""
    begun = Q(**{f"{path}started_on": None}) | Q(**{f"{path}started_on__lte": day})
    return begun & Q(**{f"{path}term__started_on__lte": day}) & not_ended(day, mandate)


def not_ended(day: date | None = None, mandate: str = "") -> Q:
    """Like `seated`, but also mandates that begin later: somebody who was elected can be planned for."""
    day, path = day or timezone.localdate(), f"{mandate}__" if mandate else ""
    own, term = (Q(**{end: None}) | Q(**{f"{end}__gt": day}) for end in (f"{path}ended_on", f"{path}term__ended_on"))
    last_day = Q(**{f"{path}term__ended_on": day, f"{path}term__in": _followed()})
    return (own & term) | (last_day & (own | Q(**{f"{path}ended_on": day})))


def former_deputies(congress_id: int, names: Iterable[str]) -> list[str]:
    """Those of these names that the roster has, and under which nobody has a seat any more."""
    asked = list(dict.fromkeys(names))
    mandates = Mandate.objects.filter(term__congress=congress_id).select_related("deputy")
    known = {name for mandate in mandates for name in mandate.names}
    for mandate in mandates.filter(not_ended()):
        known -= mandate.names
    return [name for name in asked if name in known]


def meetings_after(last_day: date, congress_id: int, number: int) -> list[tuple[str, date]]:
    """Title and day of the meetings that heard deputies of term `number` after what would be its last day."""
    meeting = "assessments__agenda_items__meeting__"
    held = {"state": "closed", "practice_of": None, "starts_at__date__gt": last_day}
    heard = Mandate.objects.filter(
        term__congress=congress_id, term__number=number, **{meeting + name: value for name, value in held.items()}
    )
    rows = heard.order_by(f"{meeting}starts_at").values_list(f"{meeting}title", f"{meeting}starts_at").distinct()
    return [(title, timezone.localdate(starts_at)) for title, starts_at in rows]


def activities_after(last_day: date, congress_id: int, number: int) -> list[tuple[str, date]]:
    """The same of held activities whose lists name deputies of that term."""
    held = Mandate.objects.filter(
        term__congress=congress_id,
        term__number=number,
        attendances__unseated=False,
        attendances__activity__state="held",
        attendances__activity__begins_at__date__gt=last_day,
    )
    title, begins_at = "attendances__activity__title", "attendances__activity__begins_at"
    rows = held.order_by(begins_at).values_list(title, begins_at).distinct()
    return [(title, timezone.localdate(begins_at)) for title, begins_at in rows]


def holds_seat(mandate: Mandate, day: date | None = None) -> bool:
    """`seated` for one mandate."""
    day = day or timezone.localdate()
    return start_of(mandate) <= day and not has_ended(mandate, day)


def has_ended(mandate: Mandate, day: date | None = None) -> bool:
    """The opposite of `not_ended` for one mandate."""
    end, day = end_of(mandate), day or timezone.localdate()
    if day == end == mandate.term.ended_on:
        return not _followed().filter(pk=mandate.term_id).exists()
    return end is not None and end <= day


def is_over(term: Term) -> bool:
    """Return whether the seats of a term are held no more."""
    return has_ended(Mandate(term=term))


def runs_on(mandate: Mandate) -> bool:
    """It has no end of its own, and its term is not over, although the next may have been entered ahead."""
    return mandate.ended_on is None or (mandate.end_reason in TERM_ENDED and not has_ended(mandate))


def running() -> Q:
    """Selects the mandates of which `runs_on` is true."""
    return Q(ended_on=None) | (Q(end_reason__in=TERM_ENDED) & not_ended())


def in_open_term() -> Q:
    """Selects the mandates of a term that is not closed, or only for a change of term that is still to come."""
    return Q(term__ended_on=None) | Q(term__in=_followed(), term__ended_on__gte=timezone.localdate())


def with_correctable_end() -> Q:
    """Selects the seats whose end is corrected in the deputy's details, because they cannot be ended or restored.

    These are the `BACKWARDS` ones, and those of a closed term whose end no step of a case or of the roster has set.
    """
    reasons = {*TERM_ENDED, LEFT_EARLY, LEFT_THAT_YEAR} - {*KEPT}
    return BACKWARDS | (~in_open_term() & Q(end_reason__in=sorted(reasons)))


def start_of(mandate: Mandate) -> date:
    """The first day with the seat."""
    return max(mandate.started_on or date.min, mandate.term.started_on)


def end_of(mandate: Mandate) -> date | None:
    """The end date of the mandate or of its term, whichever is earlier, if there is one."""
    return min(filter(None, [mandate.ended_on, mandate.term.ended_on]), default=None)


def is_backwards(mandate: Mandate) -> bool:
    """`BACKWARDS` for one mandate."""
    return (end_of(mandate) or date.max) < start_of(mandate)


@dataclass(frozen=True, slots=True)
class Tenure:
    """The days of one mandate, for work on a whole roster. `end` is `end_of`; `until` is the first day without it."""

    first: date
    end: date
    until: date

    @property
    def is_backwards(self) -> bool:
        return self != NO_TENURE and self.end < self.first

    def covers(self, day: date) -> bool:
        """As `holds_seat`."""
        return self.first <= day < self.until

    def reaches(self, day: date) -> bool:
        """Work on the day on which a mandate ends, such as its last meeting, is still that mandate's."""
        return self.first <= day <= self.end


NO_TENURE = Tenure(date.max, date.min, date.min)


@dataclass(frozen=True, slots=True)
class Seat:
    deputy_id: int
    level: str
    group_id: int | None
    tenure: Tenure


def seats_of(congress_id: int) -> dict[int, Seat]:
    """Mandate ID → seat, over all terms. One query."""
    mandates = Mandate.objects.filter(term__congress=congress_id)
    rows = mandates.annotate(is_followed=Q(term__in=_followed())).values_list(
        "pk", "deputy", "level", "group", "started_on", "ended_on", "term__started_on", "term__ended_on", "is_followed"
    )
    seats = {}
    for pk, deputy, level, group, started_on, ended_on, opened_on, closed_on, is_followed in rows:
        end = min(ended_on or date.max, closed_on or date.max)
        until = end + timedelta(days=1) if is_followed and end == closed_on else end
        seats[pk] = Seat(deputy, level, group, Tenure(max(started_on or opened_on, opened_on), end, until))
    return seats
