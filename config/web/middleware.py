"""Middleware: addresses behind a proxy, refusals as pages, the content security policy."""

import logging
import re
from collections.abc import Callable, Iterator
from contextlib import suppress
from http import HTTPStatus
from ipaddress import ip_address

from django.db import DataError, IntegrityError
from django.http import HttpRequest, HttpResponse
from django.http.response import HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext_lazy as _

from config.ui.folds import unfold_errors
from documents.busy import DatabaseBusy, is_busy
from documents.disk import DiskFull, is_disk_full
from documents.errors import Refusal
from evaluation.base.roster.requests import DRAFT, page_before

logger = logging.getLogger(__name__)


class AddressBehindProxy:
    """Takes the address that the proxy saw, which it adds last to X-Forwarded-For. Only with BEHIND_PROXY=yes.

    Locks and rate limits count by address: without this all the world would share the proxy's. What a client
    writes into the header itself stands before, and is not believed.
    """

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponseBase]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponseBase:
        seen = request.headers.get("X-Forwarded-For", "").rpartition(",")[2].strip()
        if address := _address(seen):
            request.META["REMOTE_ADDR"] = address
        return self.get_response(request)


def _address(seen: str) -> str:
    """Without the port that some gateways add (1.2.3.4:5678, [2001:db8::1]:5678); empty for what is no address."""
    host = seen.partition("]")[0].lstrip("[") if seen.startswith("[") else seen
    for words in (host, host.rpartition(":")[0]):
        with suppress(ValueError):
            return str(ip_address(words))
    return ""


SECRETS = {"password", "pin", "code", "token", "secret", "csrfmiddlewaretoken", DRAFT}  # as words in a field's name
SHORTEST_SHOWN_AGAIN = 20  # signs: what is shorter is typed again faster than copied


class ValueRejected(Refusal):
    """A form limits what it takes; what got past it meets the columns of the database (PostgreSQL's alone refuse).

    A number that no column holds raises OverflowError on SQLite.
    """

    code = "typed.over_limit"
    status = 422
    what = _("Nothing was saved or searched for.")
    why = _("The text is too long or contains a character that cannot be saved.")
    now = _("Shorten it, remove any special characters and try again.")


class SavedMeanwhile(Refusal):
    """Two people passed the same check at once, and a unique constraint stopped the second."""

    code = "typed.saved_meanwhile"
    status = 409
    what = _("Nothing was saved.")
    why = _("Someone else has just saved the same name or entry.")
    now = _("Reload the page and check before you try again.")


class FileLost(Refusal):
    code = "storage.file_lost"
    status = 500
    what = _("A file that this page needs is missing.")
    why = _("It may have been deleted from the server, or its disk may be disconnected.")
    now = _("Ask the administrator to check the file storage or restore the file from a backup.")


class Refusals:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        if response.status_code == HTTPStatus.METHOD_NOT_ALLOWED and request.method == "GET":
            return _only_a_button_leads_here(request, response)
        if _was_sent_to_sign_in(request, response) and (typed := list(typed_texts(request))):
            return render(request, "errors/signed_out.html", {"typed": typed, "back": page_before(request)}, status=403)
        if request.method == "POST":
            unfold_errors(response)
        return response

    def process_exception(self, request: HttpRequest, exception: Exception) -> HttpResponse | None:
        if isinstance(exception, DataError | OverflowError):
            return refused(request, ValueRejected())
        if isinstance(exception, IntegrityError) and _is_duplicate(exception):
            logger.warning(
                "a unique constraint refused a request to %s", getattr(request.resolver_match, "view_name", "")
            )
            return refused(request, SavedMeanwhile())
        if isinstance(exception, FileNotFoundError):
            logger.error("a file is missing", exc_info=exception)
            return refused(request, FileLost())
        if is_busy(exception):
            return refused(request, DatabaseBusy())
        if is_disk_full(exception):
            logger.error("the disk is full: %s", exception)
            return refused(request, DiskFull())
        return refused(request, exception) if isinstance(exception, Refusal) else None


def _was_sent_to_sign_in(request: HttpRequest, response: HttpResponse) -> bool:
    """Whether a browser that keeps no draft sent a form after the sign-in had ended. The redirect would drop it."""
    view = request.resolver_match.func if request.resolver_match else None
    return (
        request.method == "POST"
        and "text/html" in request.headers.get("Accept", "")
        and getattr(view, "login_required", True)
        and response.get("Location", "").startswith(f"{reverse('sign_in')}?")
        and DRAFT not in request.POST
    )


def _is_duplicate(error: IntegrityError) -> bool:
    """PostgreSQL says so by a code, SQLite in words."""
    return getattr(error.__cause__, "sqlstate", "") == "23505" or str(error).startswith("UNIQUE")


def _only_a_button_leads_here(request: HttpRequest, bare: HttpResponse) -> HttpResponse:
    """The address of an action, opened by hand, from the history or after a new sign-in: a page."""
    page = render(request, "errors/405.html", {"back": page_before(request)}, status=bare.status_code)
    page["Allow"] = bare["Allow"]
    return page


def refused(request: HttpRequest, refusal: Refusal) -> HttpResponse:
    """The answer to an action that was refused. Nothing was changed, and nothing typed is lost."""
    status = refusal.status
    if getattr(request, "htmx", False):
        response = render(request, "ui/refusal.html", {"refusal": refusal}, status=status)
        response["HX-Retarget"] = "#notices"
        response["HX-Reswap"] = "innerHTML show:top"
        return response
    facts = {"refusal": refusal, "typed": list(typed_texts(request)), "back": page_before(request)}
    return render(request, "refused.html", facts, status=status)


def typed_texts(request: HttpRequest) -> Iterator[str]:
    """The texts of a posted form that are worth copying; never a secret."""
    for name, value in request.POST.items():
        words = str(value)
        secret = SECRETS.intersection(re.findall("[a-z]+", name.lower()))
        if len(words) >= SHORTEST_SHOWN_AGAIN and not secret:
            yield words


ALLOWED = {
    "default-src": "'none'",
    "script-src": "'self'",
    "style-src": "'self'",
    "img-src": "'self'",
    "font-src": "'self'",
    "connect-src": "'self'",
    "manifest-src": "'self'",
    "form-action": "'self'",
    "frame-ancestors": "'none'",
    "base-uri": "'none'",
}
POLICY = "; ".join(f"{what} {whom}" for what, whom in ALLOWED.items())
WITH_FRAMES = frozenset({"list_papers", "write_paper", "read_paper", "kept_copy"})  # the pages that draw a paper


class ContentSecurityPolicy:
    """Sends the strict policy with every answer: no inline script, no inline style, no other host."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        has_frame = request.resolver_match is not None and request.resolver_match.url_name in WITH_FRAMES
        response.headers.setdefault("Content-Security-Policy", f"{POLICY}; frame-src 'self'" if has_frame else POLICY)
        response.headers.setdefault("Permissions-Policy", "camera=(), geolocation=(), microphone=()")
        return response
