"""Manages phone access: a second listener of `serve`, through which phones on one network reach a laptop's site.

The file `open-to-phones` lists the purposes for which the office has opened it. `open_now` works out from that
list, the date and the current network whether it is open. `config/serving/phone_access.py` starts and stops the
listener, and `config/web/phone_access.py` decides which requests it accepts.

Voters use http on the site's port. Whatever needs a card or a PIN uses https on a second port. An office with a
certificate of its own choosing uses https for everything, on the site's port.
"""

import json
import os
import time
from collections.abc import Iterable
from contextlib import suppress
from dataclasses import asdict, dataclass
from datetime import date
from functools import lru_cache
from pathlib import Path
from threading import Lock
from typing import Final
from urllib.parse import urlsplit

from django.conf import settings
from django.db.models import TextChoices
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext_lazy as _

from documents.portable import write_whole
from evaluation.base.core.installation import hall_certificate
from evaluation.base.core.installation.addresses import ANYWHERE, THIS_COMPUTER, in_url, is_own, own_addresses
from evaluation.base.core.installation.ports import https_port
from evaluation.base.core.installation.routers import router_of

OPENINGS: Final = "open-to-phones"  # this and the next two are files in the data folder
REFUSED: Final = "phones-refused"  # holds the address and port on which `serve` cannot listen
REACHED: Final = "phone-has-connected"  # exists if a phone has connected since the listener started
_NETWORK_SECONDS: Final = 5  # how long the result of a network check is cached
_checking_network = Lock()  # requests that wait share one check, which on Windows starts two programs


class Purpose(TextChoices):
    MEETING = "meeting", _("a meeting")
    POSTERS = "posters", _("posters")
    STATIONS = "stations", _("liaison stations")
    CARDS = "cards", _("cards and calendars")


@dataclass(frozen=True, slots=True)
class Opening:
    """A permission for phones to connect, for one purpose and until `last_day`.

    `address` and `router` identify the network. `meeting` is the code of the meeting whose end also ends the opening.
    """

    address: str
    router: str
    purpose: Purpose
    last_day: date
    meeting: str = ""

    @classmethod
    def here(cls, address: str, purpose: Purpose, last_day: date, meeting: str = "") -> Opening:
        """Return an opening for the network on which the computer has this address now."""
        return cls(address, router_of(address), purpose, last_day, meeting)


def marker(name: str) -> Path:
    return Path(settings.DATA_DIR) / name


def has_phone_access() -> bool:
    """Return whether this installation has phone access: it listens only on localhost and is not behind a proxy."""
    return settings.LISTENS_ON in THIS_COMPUTER and not settings.BEHIND_PROXY


def came_by_phone_access(request: HttpRequest) -> bool:
    """Return whether the phones' listener got the request from another device."""
    own = settings.PHONE_ACCESS_ADDRESS
    return bool(own) and request.META.get("REMOTE_ADDR") not in {own, *THIS_COMPUTER}


def network_addresses() -> list[str]:
    """Return the addresses at which phone access can be opened now."""
    named = os.environ.get("PHONE_HOST", "")
    return [named] if named and named not in ANYWHERE else own_addresses()


def openings() -> list[Opening]:
    """Return the openings that have not expired, newest last. If the file cannot be read, there are none."""
    try:
        stored = [_opening(**entry) for entry in json.loads(marker(OPENINGS).read_bytes())]
    except OSError, ValueError, TypeError:
        return []
    return [opening for opening in stored if opening.last_day >= timezone.localdate()]


def _opening(address: str, router: str, purpose: str, last_day: str, meeting: str) -> Opening:
    return Opening(address, router, Purpose(purpose), date.fromisoformat(last_day), meeting)


def open_now() -> list[Opening]:
    """Return the openings that apply now. Phone access is closed if there are none.

    If the computer is on two networks, only the network of the newest opening counts.
    """
    moment = int(time.monotonic() / _NETWORK_SECONDS)
    stored = openings()
    with _checking_network:
        here = [opening for opening in stored if _is_on(opening.address, opening.router, moment)]
    return [opening for opening in here if opening.address == here[-1].address]


@lru_cache(maxsize=16)
def _is_on(address: str, router: str, _moment: int) -> bool:
    """Return whether the computer is on this network. An unknown router is ignored, because a hall may have none."""
    return is_own(address) and (not router or router_of(address) in {router, ""})


def open_address() -> str:
    """Return the address at which phone access is open; empty if it is closed."""
    return next((opening.address for opening in open_now()), "")


def add_opening(new: Opening) -> None:
    """Store the opening, replacing any earlier one for the same purpose and meeting."""
    others = [old for old in openings() if (old.purpose, old.meeting) != (new.purpose, new.meeting)]
    keep_openings([*others, new])


def keep_openings(kept: Iterable[Opening]) -> None:
    """Replace the stored openings with these."""
    if entries := [asdict(opening) for opening in kept]:
        write_whole(marker(OPENINGS), json.dumps(entries, default=date.isoformat).encode())
    else:
        marker(OPENINGS).unlink(missing_ok=True)


def uses_https() -> bool:
    """Return whether voters, too, reach the site by https."""
    if settings.VOTERS_PORT:
        return False
    return settings.TLS or (has_phone_access() and hall_certificate.is_usable())


def has_second_port() -> bool:
    """Return whether cards and PINs have a port of their own, because voters use http."""
    return has_phone_access() and not uses_https()


def voters_port(request: HttpRequest) -> int:
    """Return the port for printed addresses, whichever listener got the request."""
    return settings.VOTERS_PORT or int(request.get_port())


def https_origin(request: HttpRequest) -> str:
    """Return the origin at which the phone that sent this request can use a card."""
    return f"https://{in_url(settings.PHONE_ACCESS_ADDRESS)}:{https_port(voters_port(request))}"


def origin_at(address: str, port: int | str) -> str:
    """Return the origin (scheme, host and port) at which voters reach the site on this address."""
    return f"{'https' if uses_https() else 'http'}://{in_url(address)}:{port}"


def public_url() -> str:
    """Return the base URL for links in messages: PUBLIC_URL, or that of phone access if PUBLIC_URL is localhost."""
    own = urlsplit(settings.PUBLIC_URL)
    if has_phone_access() and own.hostname in THIS_COMPUTER and own.port and (address := open_address()):
        return origin_at(address, own.port)
    return settings.PUBLIC_URL


def refused_port() -> str:
    """Return the port on which `serve` cannot open phone access; empty if it can."""
    with suppress(OSError):
        return marker(REFUSED).read_text(encoding="utf-8").rpartition(":")[2]
    return ""
