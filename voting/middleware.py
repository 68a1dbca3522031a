"""Answers everything under /v/ before the other middleware: without session, cookie, account and CSRF token.

Why casting needs no CSRF token: docs/decisions/0012-no-csrf-token-for-a-ballot.md.
"""

from functools import lru_cache
from typing import TYPE_CHECKING

from django.core.exceptions import SuspiciousOperation
from django.http import HttpResponse
from django.urls import Resolver404, resolve

from voting.views.responses import PRIVATE_HEADERS

if TYPE_CHECKING:
    from collections.abc import Callable

    from django.http import HttpRequest
    from django.urls import ResolverMatch

PREFIX = "/v/"
MAX_BODY = 512 * 1024  # bytes; 99 questions with a remark of 300 characters each need less
MAX_FIELDS = 1_000
CONTENT_TYPES = frozenset({"", "application/json", "application/x-www-form-urlencoded"})
TOO_LARGE, UNSUPPORTED_TYPE = 413, 415


class FastPath:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if not request.path_info.startswith(PREFIX):
            return self.get_response(request)
        response = self._respond(request)
        for name, value in PRIVATE_HEADERS.items():  # also on errors
            response.headers[name] = value
        return response

    def _respond(self, request: HttpRequest) -> HttpResponse:
        try:
            match = _resolve(request.path_info)
        except Resolver404:
            return self.get_response(request)
        request.resolver_match = match
        if status := _body_error(request):
            response = HttpResponse(status=status)
        else:
            try:
                response = match.func(request, *match.args, **match.kwargs)
            except SuspiciousOperation:  # too many fields; Django would log the address and the time
                response = HttpResponse(status=TOO_LARGE)
        # CommonMiddleware is skipped; without a length the connection could not be reused
        response.headers["Content-Length"] = str(len(response.content))
        return response


@lru_cache(maxsize=3_000)
def _resolve(path: str) -> ResolverMatch:
    return resolve(path, "voting.voter_urls")


def _body_error(request: HttpRequest) -> int:
    """The status for a body that none of our pages sends, else 0. Checked before Django reads it: it writes uploaded
    files to the disk.
    """
    if request.method != "POST":
        return 0
    length = request.META.get("CONTENT_LENGTH") or "0"
    if not length.isdecimal() or len(length) > len(str(MAX_BODY)) or int(length) > MAX_BODY:
        return TOO_LARGE
    if request.content_type not in CONTENT_TYPES:
        return UNSUPPORTED_TYPE
    is_form = request.content_type == "application/x-www-form-urlencoded"
    return TOO_LARGE if is_form and request.body.count(b"&") >= MAX_FIELDS else 0
