"""Phone access, for tests that ask the site without `serve`."""

from datetime import timedelta

from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.installation import phone_access
from evaluation.base.roster.actions.accounts import make_personal_link

LAPTOP, PHONE = "127.0.0.2", "127.0.0.3"


def as_a_laptop(settings, monkeypatch, folder):
    """As `serve` starts the site, on a computer whose only network is at LAPTOP."""
    settings.DATA_DIR, settings.LISTENS_ON, settings.PHONE_ACCESS_ADDRESS = folder, "127.0.0.1", LAPTOP
    monkeypatch.setenv("PHONE_HOST", LAPTOP)
    phone_access._is_on.cache_clear()


def open_phone_access(purpose=phone_access.Purpose.POSTERS, days=0, address=LAPTOP):
    phone_access.add_opening(phone_access.Opening.here(address, purpose, timezone.localdate() + timedelta(days=days)))


class _ByHttps(Client):
    def generic(self, *arguments, **options):
        return super().generic(*arguments, **options | {"secure": True})


def a_phone():
    """Return a phone that uses https, as the holder of a card does."""
    return _ByHttps(REMOTE_ADDR=PHONE)


def a_voters_phone():
    """Return a phone that uses http, as every printed code tells it to."""
    return Client(REMOTE_ADDR=PHONE)


def with_card(membership, by):
    """Return a phone on which this person has signed in by card."""
    until = timezone.now() + timedelta(days=1)
    _link, secret = make_personal_link(congress=membership.congress, user=membership.user, expires_at=until, by=by)
    phone = a_phone()
    assert phone.post(reverse("enter"), {"code": secret}).url == "/"
    return phone
