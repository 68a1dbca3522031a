"""Remembers the page on which a sign-in ended. The address on a card is fixed, so it cannot name that page."""

from datetime import timedelta

from django.http import HttpRequest, HttpResponse
from django.urls import reverse

from evaluation.base.roster.requests import safe_path

COOKIE = "return_page"
KEPT_FOR = timedelta(minutes=30)  # enough to fetch the card


def remember_page(request: HttpRequest, response: HttpResponse) -> HttpResponse:
    """Keep the `next` of a sign-in page for a card that is scanned on this device, and return the response."""
    if page := request.GET.get("next"):
        response.set_signed_cookie(
            COOKIE,
            page,
            max_age=KEPT_FOR,
            path=reverse("enter"),
            httponly=True,
            samesite="Lax",
            secure=request.is_secure(),
        )
    return response


def remembered_page(request: HttpRequest) -> str:
    """Return the page to which a card leads: the one in the address, else the remembered one, else the home page."""
    return safe_path(request, request.GET.get("next") or request.get_signed_cookie(COOKIE, "/", max_age=KEPT_FOR) or "")


def forget_page(response: HttpResponse) -> HttpResponse:
    response.delete_cookie(COOKIE, path=reverse("enter"), samesite="Lax")
    return response
