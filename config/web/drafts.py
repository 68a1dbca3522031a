"""The server's part in drafts: an account's key, and the receipt for a save. Drafts stay in the browser (keep.js)."""

import re
from base64 import b64encode
from dataclasses import dataclass
from datetime import timedelta
from http import HTTPStatus

from django.contrib import messages
from django.http import HttpRequest, HttpResponse
from django.utils.crypto import salted_hmac

from evaluation.administration.account import second_factor
from evaluation.base.roster.middleware import activity_seconds
from evaluation.base.roster.requests import DRAFT

_LIFE = timedelta(days=7)  # as in draft_store.js
_ID = re.compile(r"[a-z0-9]{1,32}(?= )")


@dataclass(frozen=True, slots=True)
class DraftAccount:
    """What the scripts are told of a signed-in person. `seconds` is the time between two signs of typing."""

    key: str
    membership: int
    seconds: float


def draft_account(request: HttpRequest | None) -> DraftAccount | None:
    """Return the key of the person's drafts, or None until the sign-in is complete."""
    membership = getattr(request, "membership", None)
    if request is None or membership is None or request.session.get(second_factor.DUE):
        return None
    key = salted_hmac("config.web.drafts", str(request.user.pk), algorithm="sha256").digest()
    return DraftAccount(b64encode(key).decode(), membership.pk, activity_seconds())


def confirm_draft(request: HttpRequest, response: HttpResponse) -> None:
    """Tell the browser that the view took the form, so that it drops the draft."""
    draft_id = _ID.match(request.POST.get(DRAFT, ""))
    if not draft_id or response.status_code >= HTTPStatus.BAD_REQUEST or _has_error_message(request):
        return
    life = _LIFE if request.user.is_authenticated else None
    response.set_cookie(f"saved_draft_{draft_id[0]}", "yes", life, samesite="Strict", secure=request.is_secure())


def _has_error_message(request: HttpRequest) -> bool:
    """Return whether a refusal waits to be shown on the next page."""
    waiting = messages.get_messages(request)
    if getattr(waiting, "used", True):
        return False
    has_error = any(message.level == messages.ERROR for message in waiting)
    waiting.used = False  # type: ignore[union-attr]  # Django's way to look without taking them
    return has_error
