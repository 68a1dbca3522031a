"""Tells a waiting page that its file has arrived. A browser gives scripts no event for a download (ui.js)."""

from collections.abc import Callable
from secrets import token_hex

from django.http import HttpRequest
from django.http.response import HttpResponseBase

COOKIE = "file_arrived"

type Answer = Callable[[HttpRequest], HttpResponseBase]


def middleware(get_response: Answer) -> Answer:
    """Give a signed-in person a new value of the cookie with each download. The value means nothing."""

    def answer(request: HttpRequest) -> HttpResponseBase:
        response = get_response(request)
        if response.headers.get("Content-Disposition", "").startswith("attachment") and request.user.is_authenticated:
            response.set_cookie(COOKIE, token_hex(4), samesite="Strict", secure=request.is_secure())
        return response

    return answer
