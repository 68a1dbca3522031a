"""Saves each sending of a signed-in person's form once, and tells the browser which drafts are saved.

A sending is known by the id of its draft. A sheet without a draft is known by all that was sent, which includes the
CSRF token, and Django masks that token anew for every page. A sending counts as saved if its view redirects without an
error. Any other answer, such as a preview or a file, may be asked for again.
"""

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from hashlib import sha256
from http import HTTPStatus

from django.contrib import messages
from django.db import OperationalError
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.utils import timezone
from django.utils.translation import gettext as _

from config.web.drafts import LIFE, give_receipt, sent_draft, unanswered_drafts
from documents.forms.sent_once import SHEET_MARK
from documents.forms.stale_pages import as_sent
from evaluation.base.core.models import SavedForm
from evaluation.base.roster.requests import DRAFT, safe_path


@dataclass(slots=True)
class _Sending:
    """A form that has reached its view. `key` is empty if a repetition of it cannot be recognised."""

    key: str
    is_recorded: bool = False


class Sendings:
    """Stands after all middleware that can turn a form away, to sign in or to give a password."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        if request.method == "GET" and response.status_code == HTTPStatus.OK:
            _give_lost_receipts(request, response)
        elif request.method == "POST" and (sending := _sending_of(request)):
            _finish(request, response, sending)
        return response

    def process_view(self, request: HttpRequest, view: object, *_arguments: object) -> HttpResponse | None:
        """Lead a sending that is already saved back to its page. It has waited for the lock of the first."""
        if request.method != "POST" or getattr(view, "csrf_exempt", False):
            return None
        sending = vars(request)["_sending"] = _Sending(_key_of(request))
        if not (sending.key and SavedForm.objects.filter(key=sending.key).exists()):
            return None
        sending.key = ""  # its record stays as it is
        messages.info(request, _("These entries were already saved. They were not saved a second time."))
        page = request.POST.get(DRAFT, "").partition(" ")[2] or request.get_full_path()
        return HttpResponseRedirect(safe_path(request, page))


def record_sending(request: HttpRequest, **_signal: object) -> None:
    """Record the sending as saved, if possible in the transaction of its action. Forget those older than any draft.

    This receives `form_saved`.
    """
    sending = _sending_of(request)
    if sending and sending.key and not sending.is_recorded:
        SavedForm.objects.filter(at__lt=timezone.now() - LIFE).delete()
        SavedForm.objects.bulk_create([SavedForm(key=sending.key)], ignore_conflicts=True)
        sending.is_recorded = True


def _sending_of(request: HttpRequest) -> _Sending | None:
    return getattr(request, "_sending", None)


def _key_of(request: HttpRequest) -> str:
    if not request.user.is_authenticated or "sent_once" in request.POST:  # a `SentOnceForm` repeats its first answer
        return ""
    if draft_id := sent_draft(request):
        return _digest(request, draft_id)
    if SHEET_MARK not in request.POST:
        return ""
    files = [(name, file.name, file.size) for name, chosen in request.FILES.lists() for file in chosen]
    return _digest(request, [request.path, list(as_sent(request).lists()), files])


def _digest(request: HttpRequest, content: object) -> str:
    return sha256(json.dumps([request.user.pk, content]).encode()).hexdigest()


def _finish(request: HttpRequest, response: HttpResponse, sending: _Sending) -> None:
    """Give the receipt for a form that the view took, and keep the record only of one that it saved."""
    is_taken = response.status_code < HTTPStatus.BAD_REQUEST and not _has_error_message(request)
    if is_taken and (draft_id := sent_draft(request)):
        give_receipt(request, response, draft_id)
    with suppress(OperationalError):  # a busy database must not turn a save into an error page
        if is_taken and response.status_code == HTTPStatus.FOUND:
            record_sending(request)
        elif sending.is_recorded:
            SavedForm.objects.filter(key=sending.key).delete()


def _give_lost_receipts(request: HttpRequest, response: HttpResponse) -> None:
    drafts = {_digest(request, draft_id): draft_id for draft_id in unanswered_drafts(request)}
    for saved in SavedForm.objects.filter(key__in=drafts) if drafts else ():
        give_receipt(request, response, drafts[saved.key])


def _has_error_message(request: HttpRequest) -> bool:
    """Return whether a refusal waits to be shown on the next page."""
    waiting = messages.get_messages(request)
    if getattr(waiting, "used", True):
        return False
    has_error = False
    for message in waiting:
        message.message = str(message.message)  # Django translates a lazy text only in a message that was never read
        has_error = has_error or message.level == messages.ERROR
    waiting.used = False  # type: ignore[union-attr]  # Django's way to look without taking them
    return has_error
