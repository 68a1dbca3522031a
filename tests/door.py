"""The door to the hall, for tests that ask the site without `serve`."""

from datetime import timedelta

from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.installation import door
from evaluation.base.roster.actions.accounts import make_personal_link

DOOR, PHONE = "127.0.0.2", "127.0.0.3"


def as_a_laptop(settings, monkeypatch, folder):
    """As `serve` starts the site, on a computer whose only network is at DOOR."""
    settings.DATA_DIR, settings.LISTENS_ON, settings.DOOR_ADDRESS = folder, "127.0.0.1", DOOR
    monkeypatch.setenv("PHONE_HOST", DOOR)
    door._is_on.cache_clear()


def open_door(purpose=door.Purpose.POSTERS, days=0, address=DOOR):
    door.add_opening(door.Opening.here(address, purpose, timezone.localdate() + timedelta(days=days)))


def a_phone():
    return Client(REMOTE_ADDR=PHONE)


def with_card(membership, by):
    """Return a phone on which this person has signed in by card."""
    until = timezone.now() + timedelta(days=1)
    _link, secret = make_personal_link(congress=membership.congress, user=membership.user, expires_at=until, by=by)
    phone = a_phone()
    assert phone.post(reverse("enter"), {"code": secret}).url == "/"
    return phone
