"""Session state set at sign-in: password freshness, the device, and whether a code is required."""

from typing import Any

from django.conf import settings
from django.contrib.auth import authenticate
from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.administration.account import devices, second_factor
from evaluation.base.core.installation.phone_access import came_by_phone_access
from evaluation.base.core.notices import announce
from evaluation.base.roster.models import User
from evaluation.base.roster.queries.people import memberships_of

PASSWORD_AT = "password_at"  # session: when the password was typed, in seconds  # noqa: S105 - a name
DEVICE = "device"  # session: browser and system in words
A_MINUTE = 60
NEW_DEVICE = gettext_noop(
    "Someone signed in to your account on a new device: %(device)s. If this was not you, change your password."
)


def begun(sender: object, request: HttpRequest, user: User, **_facts: Any) -> None:  # noqa: ARG001 - a signal's
    """Called when somebody has signed in."""
    request.session.update({PASSWORD_AT: _now(), DEVICE: devices.named(request)})
    second_factor.ask_if_used(request, user)
    by_password = request.resolver_match is not None and request.resolver_match.url_name == "sign_in"
    if by_password:
        request.opened_account = user.username  # type: ignore[attr-defined]  # the middleware has the answer to mark
    if not by_password or user.must_change_password or devices.known(request, user.username):
        return
    if (mine := memberships_of(user).first()) is not None:
        announce(
            congress_id=mine.congress_id,
            to=[user.pk],
            key=f"new-device:{_now()}",
            text=NEW_DEVICE,
            facts={"device": devices.named(request)},
            link="/account/",
            outward=False,
        )


def is_fresh(request: HttpRequest, minutes: int = 0) -> bool:
    """Whether the password was entered recently or within `minutes`. True where none can be asked for."""
    if came_by_phone_access(request):
        return True
    limit = max(minutes, settings.PASSWORD_AGAIN_MINUTES) * A_MINUTE
    if not limit or not request.user.is_authenticated or not request.user.has_usable_password():
        return True
    return bool(_now() - request.session.get(PASSWORD_AT, 0) < limit)


def password_typed(request: HttpRequest) -> None:
    request.session[PASSWORD_AT] = _now()


def confirm(request: HttpRequest, password: str) -> bool:
    """Check the current user's password. Wrong attempts count as failed sign-ins."""
    if (
        not request.user.is_authenticated
        or authenticate(request, username=request.user.username, password=password) is None
    ):
        return False
    password_typed(request)
    return True


def _now() -> int:
    return int(timezone.now().timestamp())
