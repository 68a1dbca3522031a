"""The terms of higher congresses whose deputies are on the office's roster."""

from collections.abc import Collection
from datetime import date

from django.db.models import DateField, QuerySet, Value
from django.db.models.functions import Greatest
from django.utils.translation import gettext

from evaluation.base.core.transitions import Facts, Logged, action
from evaluation.base.roster.actions.mandates import end_mandate, resume_mandate
from evaluation.base.roster.errors import TermBackwards
from evaluation.base.roster.models import Congress, Mandate, Membership, OtherTerm
from evaluation.base.roster.queries.people import running_term
from evaluation.base.roster.seats.changes import changing_seats
from evaluation.base.roster.seats.holding import TERM_ENDED, in_open_term, start_of
from evaluation.base.roster.states import Level
from evaluation.base.roster.transitions import CHANGE_OTHER_TERM, RECORD_OTHER_TERM, TAKE_BACK_OTHER_TERM


@action(RECORD_OTHER_TERM)
def record_other_term(
    *, congress: Congress, level: Level, number: int, by: Membership, place: str = "", started_on: date | None = None
) -> Logged[OtherTerm]:
    """State or correct the latest term of a level on the running roster. Raises NoTerm, TermBackwards.

    If it follows another one, the seats that began or ended with the change move with its first day.
    """
    roster, of_level = running_term(congress), congress.other_terms.filter(level=level)
    term = of_level.filter(rosters=roster).last() or of_level.filter(number=number).first()
    term = term or OtherTerm(congress=congress, level=level)
    earlier = of_level.exclude(pk=term.pk)
    _check_follows(earlier.last(), number, started_on or term.started_on)
    if term.started_on and started_on and earlier.filter(rosters=roster).exists():
        _move_change(term, started_on)
    term.number, term.place, term.started_on = number, place or term.place, started_on or term.started_on
    term.save()
    term.rosters.add(roster)
    return Logged(term, {"level": level, "number": number}, term)


@action(CHANGE_OTHER_TERM)
def change_other_term(
    *, congress: Congress, level: Level, number: int, started_on: date, re_elected: Collection[Mandate], by: Membership
) -> Logged[OtherTerm]:
    """Start the next term of a level. Who was elected again keeps the seat, and the others leave office.

    Raises NoTerm, TermBackwards.
    """
    roster, previous = running_term(congress), congress.other_terms.filter(level=level).last()
    _check_follows(previous, number, started_on)
    place = previous.place if previous else ""
    term = OtherTerm.objects.create(congress=congress, level=level, place=place, number=number, started_on=started_on)
    term.rosters.add(roster)
    leaving = roster.mandates.filter(level=level, ended_on=None).exclude(pk__in=[seat.pk for seat in re_elected])
    day = max(started_on, roster.started_on)
    for seat in leaving.exclude(started_on__gt=day):
        end_mandate(mandate=seat, ended_on=day, reason=gettext("The term ended."), by=by)
    return Logged(term, {"level": level, "number": number}, term)


@action(TAKE_BACK_OTHER_TERM)
def take_back_other_term(*, term: OtherTerm, by: Membership) -> Logged[None]:
    """Delete the latest term of a level. The deputies who left office when it began are in office again."""
    for seat in _ended_by(term):
        resume_mandate(mandate=seat, by=by)
    facts: Facts = {"level": term.level, "number": term.number}
    term.delete()
    return Logged(None, facts, term.congress)


def _check_follows(previous: OtherTerm | None, number: int, started_on: date | None) -> None:
    if previous is None:
        return
    is_too_early = started_on and previous.started_on and started_on <= previous.started_on
    if number <= previous.number or is_too_early:
        raise TermBackwards


def _seats_of(term: OtherTerm) -> QuerySet[Mandate]:
    return Mandate.objects.filter(in_open_term(), term__other_terms=term, level=term.level)


def _ended_by(term: OtherTerm) -> QuerySet[Mandate]:
    """Return the seats that ended because this term began."""
    if term.started_on is None:
        return Mandate.objects.none()
    day = Greatest(Value(term.started_on), "term__started_on", output_field=DateField())
    return _seats_of(term).filter(ended_on=day, end_reason__in=TERM_ENDED)


def _move_change(term: OtherTerm, day: date) -> None:
    with changing_seats(term.congress_id):
        for seat in _ended_by(term).select_related("term"):
            seat.ended_on = max(day, start_of(seat))
            seat.save(update_fields=["ended_on"])
        _seats_of(term).filter(started_on=term.started_on).update(started_on=day)
