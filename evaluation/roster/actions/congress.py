"""A congress and its terms (届)."""

from collections.abc import Mapping
from datetime import date, timedelta
from functools import partial
from types import MappingProxyType

from django.db import transaction
from django.utils.translation import gettext

from evaluation.core import addresses
from evaluation.core.transitions import Logged, action
from evaluation.roster.errors import CodeTaken, TermBackwards, TermOpen
from evaluation.roster.models import Congress, Mandate, Membership, Term
from evaluation.roster.states import Level
from evaluation.roster.transitions import (
    CLOSE_TERM,
    CORRECT_TERM,
    CREATE_CONGRESS,
    OPEN_TERM,
    OPEN_TO_PHONES,
    SET_OFFICE,
)


@action(CREATE_CONGRESS)
def create_congress(
    *,
    parent: Congress,
    code: str,
    name: str,
    level: Level,
    by: Membership,
    office: Mapping[str, str] = MappingProxyType({}),
) -> Logged[Congress]:
    """Add a congress under another. `office`: what is known of its settings. Raises CodeTaken."""
    if Congress.objects.filter(code=code).exists():
        raise CodeTaken(congress=code)
    congress = Congress.objects.create(code=code, name=name, level=level, parent=parent, **office)
    return Logged(congress, {"code": code}, congress)


@action(SET_OFFICE)
def set_office(*, congress: Congress, by: Membership, **office: str) -> Logged[Congress]:
    """Set the office's contact details and the names used on its documents and pages.

    With another `level` the mandates follow, if all of them are of the former one.
    """
    mandates = Mandate.objects.filter(term__congress=congress)
    if office.get("level", congress.level) != congress.level and not mandates.exclude(level=congress.level).exists():
        mandates.update(level=office["level"])
    for name, value in office.items():
        setattr(congress, name, value)
    congress.save(update_fields=list(office))
    return Logged(congress)


@action(OPEN_TO_PHONES)
def open_to_phones(*, congress: Congress, opened: bool, by: Membership) -> Logged[Congress]:
    """Listen on the network so that phones can reach the site, or go back to localhost only.

    `manage.py serve` follows within a second; until then, and for two or three seconds, no page answers.
    """
    marker = addresses.OPEN_TO_PHONES
    transaction.on_commit(marker.touch if opened else partial(marker.unlink, missing_ok=True))
    return Logged(congress, {"opened": opened})


@action(OPEN_TERM)
def open_term(*, congress: Congress, number: int, started_on: date, by: Membership) -> Logged[Term]:
    """Open a new term, which resets mandates and duty report coverage. Raises TermOpen, TermBackwards."""
    last = Term.objects.filter(congress=congress).order_by("-number").first()
    if last is not None:
        if last.ended_on is None:
            raise TermOpen(number=last.number)
        if number <= last.number or started_on <= last.ended_on:
            raise TermBackwards
    term = Term.objects.create(congress=congress, number=number, started_on=started_on)
    return Logged(term, {"number": number}, term)


@action(CORRECT_TERM)
def correct_term(*, term: Term, started_on: date, by: Membership) -> Logged[Term]:
    """Correct the start date of the current term and of mandates that began with it. Logs both dates.

    Raises TermBackwards.
    """
    former = term.started_on
    if Term.objects.filter(congress=term.congress_id, ended_on__gte=started_on).exclude(pk=term.pk).exists():
        raise TermBackwards
    if term.mandates.exclude(started_on=former).filter(ended_on__lt=started_on).exists():
        raise TermBackwards
    term.started_on = started_on
    term.save(update_fields=["started_on"])
    term.mandates.filter(started_on=former).update(started_on=started_on)
    return Logged(term, {"former": former.isoformat(), "now": started_on.isoformat()})


@action(CLOSE_TERM)
def close_term(*, term: Term, ended_on: date, by: Membership) -> Logged[Term]:
    """Close a term (换届) and every mandate that still runs in it. Raises TermBackwards."""
    if ended_on < term.started_on + timedelta(days=1):
        raise TermBackwards
    term.ended_on = ended_on
    term.save(update_fields=["ended_on"])
    closed = Mandate.objects.filter(term=term, ended_on=None).update(
        ended_on=ended_on, end_reason=gettext("The term ended.")
    )
    return Logged(term, {"number": term.number, "mandates": closed})
