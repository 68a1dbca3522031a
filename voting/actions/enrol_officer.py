"""Enrol the officers of a vote, each with a PIN for this meeting."""

import secrets
from collections.abc import Mapping

from django.contrib.auth.hashers import make_password
from django.db import transaction

from documents.spelling import comparable
from voting.errors import AlreadyEnrolled, BadPin, PinChosen, WrongRole, WrongState
from voting.models import Officer, Poll
from voting.specs import Actor, EnrolledOfficer
from voting.states import BEFORE_OPENING, CHART, Role, State
from voting.transitions import action, check_not_rated, check_pin, check_role, check_state, log_event

MIN_DIGITS, MAX_DIGITS = 6, 12


@action
def enrol_officer(
    *, poll: Poll, by: Actor, name: str, role: Role, pin: str = "", ref: str = "", pin_later: bool = False
) -> EnrolledOfficer:
    """Without `pin` a random one is made, or none with `pin_later`. `ref`: the person's user account, if there is one.

    Raises AlreadyEnrolled (nobody holds two offices), BadPin, ConflictOfInterest, and WrongRole for an organiser.
    """
    if role is Role.ORGANISER:
        raise WrongRole
    check_not_rated(poll, ref)
    enrolled = poll.officers.values_list("name", "ref")
    is_enrolled = any(comparable(other) == comparable(name) or (ref and ref == its_ref) for other, its_ref in enrolled)
    if not name.strip() or is_enrolled:
        raise AlreadyEnrolled
    new_pin = _check_pin(pin) if pin else "" if pin_later else _random_pin()
    pin_hash = make_password(new_pin or None)
    officer = Officer.objects.create(poll=poll, name=name.strip(), role=role, ref=ref, pin_hash=pin_hash)
    log_event(poll, by, "enrol_officer", officer=officer.name, office=officer.role)
    return EnrolledOfficer(officer.pk, new_pin)


@transaction.atomic
def carry_officers(*, poll: Poll, by: Actor, earlier: Poll, refs: Mapping[str, str]) -> None:
    """The officers of an earlier vote of the same meeting go on, with their PINs. `refs`: their new references."""
    for officer in earlier.officers.all():
        ref = refs.get(officer.ref, officer.ref)
        enrolled = enrol_officer(poll=poll, by=by, name=officer.name, role=Role(officer.role), ref=ref, pin_later=True)
        if officer.pin_hash:  # else it was deleted with the announcement, and is chosen again
            poll.officers.filter(pk=enrolled.officer_id).update(
                pin_hash=officer.pin_hash, wrong_pins=officer.wrong_pins
            )
    log_event(poll, by, "carry_officers", earlier=earlier.code)


def dismissable(poll: Poll) -> list[Officer]:
    """Anybody until the vote is opened; afterwards a teller who has not even chosen a PIN, until it is counted."""
    if poll.state in BEFORE_OPENING:
        return list(poll.officers.all())
    tellers = poll.officers.filter(role=Role.TELLER) if poll.state in {State.OPEN, State.ENDED} else ()
    return [teller for teller in tellers if teller.awaits_pin]


@transaction.atomic
def remove_officer(*, poll: Poll, by: Actor, officer_id: int) -> None:
    """Take back an enrolment, under the chart's rule for enrolling. Raises WrongState unless `dismissable`."""
    locked, rule = Poll.objects.select_for_update().get(pk=poll.pk), CHART["enrol_officer"]
    check_role(locked, by, rule)
    check_state(locked, rule)
    officer = next((officer for officer in dismissable(locked) if officer.pk == officer_id), None)
    if officer is None:
        raise WrongState(state=State(locked.state).label)
    log_event(locked, by, "remove_officer", officer=officer.name, office=officer.role)
    officer.delete()


@action
def renew_pin(*, poll: Poll, by: Actor, officer_id: int, pin: str = "") -> EnrolledOfficer:
    """Replace a forgotten or locked PIN. Raises BadPin."""
    officer = poll.officers.get(pk=officer_id)
    new_pin = _check_pin(pin) if pin else _random_pin()
    officer.pin_hash, officer.wrong_pins = make_password(new_pin), 0
    officer.save()
    log_event(poll, by, "renew_pin", officer=officer.name)
    return EnrolledOfficer(officer.pk, new_pin)


@action
def choose_pin(*, poll: Poll, by: Actor, officer_id: int, pin: str) -> None:
    """An officer who was enrolled by name types a PIN for the first time. Raises PinChosen, BadPin."""
    officer = poll.officers.get(pk=officer_id)
    if not officer.awaits_pin:
        raise PinChosen(name=officer.name)
    officer.pin_hash = make_password(_check_pin(pin))
    officer.save()
    log_event(poll, by, "choose_pin", officer=officer.name)


@transaction.atomic
def choose_first_pins(poll: Poll, by: Actor | None, typed: Mapping[int, str]) -> None:
    """What these officers typed becomes their PIN if they have none yet, for all or for none. Raises BadPin.

    `by`: the organiser who is signed in on the device. On other devices no PIN is chosen.
    """
    for officer in poll.officers.filter(pk__in=typed):
        if by is not None and officer.awaits_pin:
            choose_pin(poll=poll, by=by, officer_id=officer.pk, pin=typed[officer.pk])


def identify_officer(*, poll: Poll, officer_id: int, pin: str) -> Actor:
    """The officer who typed their PIN on this device. Raises WrongPin, PinLocked."""
    officer = poll.officers.get(pk=officer_id)
    check_pin(officer, pin)
    return officer.actor


def _check_pin(pin: str) -> str:
    if not (MIN_DIGITS <= len(pin) <= MAX_DIGITS and pin.isascii() and pin.isdigit() and len(set(pin)) > 1):
        raise BadPin
    return pin


def _random_pin() -> str:
    while True:
        pin = f"{secrets.randbelow(10**MIN_DIGITS):0{MIN_DIGITS}d}"
        if len(set(pin)) > 1:
            return pin
