"""The server's part in drafts: an account's key, and the receipt for a save. Drafts stay in the browser (keep.js)."""

import re
from base64 import b64encode
from dataclasses import dataclass
from datetime import timedelta

from django.http import HttpRequest, HttpResponse
from django.utils.crypto import salted_hmac

from evaluation.administration.account import second_factor
from evaluation.base.roster.middleware import activity_seconds
from evaluation.base.roster.requests import DRAFT

LIFE = timedelta(days=7)  # as in draft_store.js
_ID = re.compile(r"[a-z0-9]{1,32}(?= )")
_SENT = re.compile(r"sent_draft_([a-z0-9]{1,32})")  # the name of a cookie that keep.js sets
_RECEIPT = "saved_draft_"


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


def sent_draft(request: HttpRequest) -> str:
    """Return the id of the draft that the browser keeps of the posted form, or "" if it keeps none."""
    draft_id = _ID.match(request.POST.get(DRAFT, ""))
    return draft_id[0] if draft_id else ""


def unanswered_drafts(request: HttpRequest) -> list[str]:
    """Return the ids of the drafts that the browser has sent, and for which it has no receipt."""
    sent = (match[1] for match in map(_SENT.fullmatch, request.COOKIES) if match)
    return [draft_id for draft_id in sent if f"{_RECEIPT}{draft_id}" not in request.COOKIES]


def give_receipt(request: HttpRequest, response: HttpResponse, draft_id: str) -> None:
    """Tell the browser that a view took the form, so that it drops the draft."""
    life = LIFE if request.user.is_authenticated else None
    response.set_cookie(f"{_RECEIPT}{draft_id}", "yes", life, samesite="Strict", secure=request.is_secure())
