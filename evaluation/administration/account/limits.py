"""How many wrong passwords are too many (AXES_HANDLER).

Failures lock whoever makes them, and nobody beside them: not the colleague at the next desk, who shares the address,
and not a hall of people behind one router.
"""

from collections.abc import Sequence
from typing import Any

from axes.attempts import get_cool_off_threshold
from axes.handlers.database import AxesDatabaseHandler
from axes.helpers import get_client_username
from axes.models import AccessAttempt
from django.db.models import Model, QuerySet, Sum
from django.http import HttpRequest

from evaluation.administration.account import devices
from evaluation.base.roster.models import User

# multiples of the usual failure limit that lock out all unknown devices
OF_AN_ACCOUNT = 4  # guessed at from many addresses
OF_AN_ADDRESS = 20  # which tries many accounts; a hall shares one, too


class Limits(AxesDatabaseHandler):
    def is_allowed(self, request: HttpRequest, credentials: dict[str, Any] | None = None) -> bool:
        """Count failures separately for a device on which this account has signed in before."""
        username = get_client_username(request, credentials) or ""
        request.known_device = devices.known(request, username)  # type: ignore[attr-defined]  # read below
        if request.known_device:  # type: ignore[attr-defined]
            request.axes_user_agent = request.known_device  # type: ignore[attr-defined]
        return bool(super().is_allowed(request, credentials))

    def filter_user_attempts(
        self, request: HttpRequest, credentials: dict[str, Any] | None = None
    ) -> list[QuerySet[AccessAttempt]]:
        tried = AccessAttempt.objects.filter(username=get_client_username(request, credentials))
        if getattr(request, "known_device", ""):
            return [tried.filter(user_agent=request.axes_user_agent)]  # type: ignore[attr-defined]
        return [tried.filter(ip_address=request.axes_ip_address)]  # type: ignore[attr-defined]

    def get_failures(self, request: HttpRequest, credentials: dict[str, Any] | None = None) -> int:
        own = int(super().get_failures(request, credentials))
        if getattr(request, "known_device", ""):
            return own
        recent = AccessAttempt.objects.filter(attempt_time__gte=get_cool_off_threshold(request))
        account = recent.filter(username=get_client_username(request, credentials))
        address = recent.filter(ip_address=request.axes_ip_address)  # type: ignore[attr-defined]
        return max(own, _failures(account) // OF_AN_ACCOUNT, _failures(address) // OF_AN_ADDRESS)


def unlock(user: User) -> None:
    """Forget the account's wrong passwords. Their log stays."""
    AccessAttempt.objects.filter(username=user.username).delete()


def unlock_on_reset(action: str, targets: Sequence[Model], **_kwargs: object) -> None:
    """Audit listener: a new password is of no use while the account is locked."""
    if action == "roster.reset_password":
        for user in targets:
            if isinstance(user, User):
                unlock(user)


def _failures(attempts: QuerySet[AccessAttempt]) -> int:
    return int(attempts.aggregate(found=Sum("failures_since_start"))["found"] or 0)
