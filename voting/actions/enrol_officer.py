"""Enrol the officers of a vote, each with a PIN for this meeting."""

import secrets
from collections.abc import Mapping

from django.contrib.auth.hashers import make_password
from django.db import transaction

from voting.errors import AlreadyEnrolled, BadPin, PinChosen, WrongRole
from voting.models import Officer, Poll
from voting.specs import Actor, EnrolledOfficer
from voting.states import Role
from voting.transitions import action, check_not_rated, check_pin, log_event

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
    enrolled = poll.officers.filter(name=name.strip()) | poll.officers.exclude(ref="").filter(ref=ref)
    if not name.strip() or enrolled.exists():
        raise AlreadyEnrolled
    new_pin = _check_pin(pin) if pin else "" if pin_later else _random_pin()
    pin_hash = make_password(new_pin or None)
    officer = Officer.objects.create(poll=poll, name=name.strip(), role=role, ref=ref, pin_hash=pin_hash)
    log_event(poll, by, "enrol_officer", officer=officer.name, office=officer.role)
    return EnrolledOfficer(officer.pk, new_pin)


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
