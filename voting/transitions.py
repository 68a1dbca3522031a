"""`@action` turns a function into an action of the vote: who may do it, when, and which state it leads to.

The rules are in `voting.states.CHART`. Every action runs in one transaction.
"""

import functools
import inspect
from annotationlib import Format
from typing import TYPE_CHECKING, Any, cast

from django.contrib.auth.hashers import check_password
from django.db import transaction
from django.db.models import F

from voting.errors import (
    ConflictOfInterest,
    PinLocked,
    PinNotChosen,
    ReasonMissing,
    SecondPersonNeeded,
    WrongPin,
    WrongRole,
    WrongState,
)
from voting.hooks import IS_RATED
from voting.models import Officer, Poll, PollEvent
from voting.signals import poll_opening
from voting.states import CHART, Role, Rule, State

if TYPE_CHECKING:
    from collections.abc import Callable

    from voting.specs import Actor, SecondOfficer


MAX_WRONG_PINS = 5


def action[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    """Make `function` the action of its name in the chart.

    It takes keyword arguments only: `poll`, `by` and, where the chart asks for two people, `second`. The row of the
    poll is locked; afterwards the caller's `poll` object is up to date. Raises WrongState, WrongRole,
    ConflictOfInterest, SecondPersonNeeded, WrongPin, PinLocked, and what `function` raises.
    """
    rule = CHART[function.__name__]
    parameters = inspect.signature(function, annotation_format=Format.STRING).parameters
    required = {"poll", "by"} | ({"second"} if rule.needs_two else set())
    if not required <= set(parameters) or any(p.kind is not p.KEYWORD_ONLY for p in parameters.values()):
        message = f"{function.__name__}: an action of the vote takes keywords only, {sorted(required)} among them"
        raise TypeError(message)

    @functools.wraps(function)
    def wrapper(*args: P.args, **kwargs: P.kwargs) -> R:
        arguments = cast("dict[str, Any]", kwargs)
        poll: Poll = arguments["poll"]
        check_role(poll, arguments["by"], rule)
        if rule.needs_two:
            check_state(Poll.objects.get(pk=poll.pk), rule)  # before a PIN is checked, and again under the lock
            check_second(poll, arguments["by"], arguments["second"], rule)
        if rule.leads_to == State.OPEN:
            poll_opening.send(type(poll), poll=poll)
        with transaction.atomic():
            locked = Poll.objects.select_for_update().get(pk=poll.pk)
            check_state(locked, rule)
            arguments["poll"] = locked
            before = locked.state
            result = function(*args, **kwargs)
            if rule.leads_to is not None and locked.state == before:  # closing may void the poll instead
                locked.state = rule.leads_to
            locked.save()
        vars(poll).update(vars(locked))  # as it was saved just now
        return result

    return wrapper


def check_state(poll: Poll, rule: Rule) -> None:
    """Raises WrongState."""
    if poll.state not in rule.within:
        raise WrongState(state=State(poll.state).label)


def check_role(poll: Poll, by: Actor, rule: Rule) -> None:
    """The caller has authenticated the organiser; everybody else must be an officer of this poll.

    Raises WrongRole, ConflictOfInterest.
    """
    check_not_rated(poll, by.ref)
    if by.role not in rule.roles:
        raise WrongRole
    if by.role is not Role.ORGANISER and not poll.officers.filter(pk=by.officer_id, role=by.role).exists():
        raise WrongRole


def check_not_rated(poll: Poll, ref: str) -> None:
    """Raises ConflictOfInterest for a person who is rated in this vote."""
    if ref and IS_RATED.answer(poll, ref):
        raise ConflictOfInterest


def check_second(poll: Poll, by: Actor, second: SecondOfficer, rule: Rule) -> None:
    """The second must be another person, have a role that may confirm this action, and prove to be present.

    Raises SecondPersonNeeded, ConflictOfInterest, WrongPin, PinLocked.
    """
    officer = poll.officers.filter(pk=second.officer_id, role__in=rule.seconds).first()
    if officer is None or officer.pk == by.officer_id or (officer.ref and officer.ref == by.ref):
        raise SecondPersonNeeded
    check_not_rated(poll, officer.ref)
    check_pin(officer, second.pin)


def check_pin(officer: Officer, pin: str) -> None:
    """Raises WrongPin, or PinLocked after MAX_WRONG_PINS. Call it outside of a transaction, or the count is lost."""
    if officer.awaits_pin:
        raise PinNotChosen(name=officer.name)
    # the attempt is counted before the PIN is compared: parallel requests get no more attempts than others
    unlocked = Officer.objects.filter(pk=officer.pk, wrong_pins__lt=MAX_WRONG_PINS).exclude(pin_hash="")
    if not unlocked.update(wrong_pins=F("wrong_pins") + 1):
        raise PinLocked
    if not check_password(pin, officer.pin_hash):
        raise WrongPin(name=officer.name)
    Officer.objects.filter(pk=officer.pk).update(wrong_pins=0)


def log_event(
    poll: Poll,
    by: Actor,
    action_name: str,
    *,
    second: SecondOfficer | None = None,
    **facts: str | int | bool | list[int] | None,
) -> None:
    """Add an entry to the log of the poll. `facts` must contain no secret, no grade and no tracker."""
    second_name = poll.officers.get(pk=second.officer_id).name if second else ""
    PollEvent.objects.create(
        poll=poll, action=action_name, name=by.name, role=by.role, ref=by.ref, second=second_name, facts=facts
    )


def require_reason(reason: str) -> str:
    """The reason without surrounding spaces. Raises ReasonMissing."""
    if not reason.strip():
        raise ReasonMissing
    return reason.strip()
