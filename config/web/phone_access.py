"""Decides what phones may open: the listed pages without sign-in, ballots, and the work of card holders.

Over http nobody is signed in, and no page that needs a card is answered. PINs, key cards and paper ballots are all
entered behind the sign-in, so they cross the network by https alone.
"""

from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from typing import Any, Final

from django.conf import settings
from django.contrib.auth import logout
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.cache import add_never_cache_headers

from evaluation.base.core.installation import phone_access
from evaluation.base.roster.middleware import BY_LINK
from evaluation.base.roster.states import Role

CLOSED: Final = "手机访问已关闭。\nPhone access has ended.\n"
CARD_ROLES: Final = frozenset(
    {Role.GROUP_LEADER, Role.COLLECTOR, Role.DEPUTY, Role.TELLER, Role.PRESIDIUM, Role.DEPARTMENT, Role.KEEPER}
)
# A page without sign-in passes only once it stands here. Ballots are answered earlier, by voting.middleware.
WITHOUT_SIGN_IN: Final = frozenset(
    {
        # of the site
        *("components", "enter", "guide", "guides", "security_txt", "set_language", "set_text_size"),
        # of a meeting
        *("arrive", "hall_reached", "speaker_clock", "wall", "wall_now"),
        # of posters, stations and calendars
        *("calendar_file", "confirm_resolved", "look_up", "meet", "post_opinion", "report_for_voters", "rota_file"),
        *("slip", "station_screen"),
        # the public pages
        *("must_be_public", "news_feed", "news_picture", "portrait", "public_article", "public_deputies"),
        *("public_deputy", "public_home", "public_news", "public_plan", "public_promises", "public_results"),
        *("public_suggestion", "public_suggestions", "public_term", "receptions_feed", "suggestions_feed"),
    }
)
# What a role that has a card may otherwise do, but not from another device: its password, and phone access itself.
AT_THE_COMPUTER: Final = frozenset(
    {
        *("change_password", "second_factor", "stop_second_factor"),
        *("allow_in_firewall", "open_hall", "open_to_phones", "set_hall_certificate"),
    }
)

# A cookie without a secret, which http can read: this browser has signed in by https, so it knows the warning.
KNOWS_HTTPS: Final = "knows_https"


class PhoneAccess:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response
        self._was_reached = False

    def __call__(self, request: HttpRequest) -> HttpResponse:
        if not phone_access.came_by_phone_access(request):
            return self.get_response(request)
        if phone_access.open_address() != settings.PHONE_ACCESS_ADDRESS:  # `serve` ends this listener in a moment
            return HttpResponse(CLOSED, content_type="text/plain; charset=utf-8", status=HTTPStatus.FORBIDDEN)
        if not self._was_reached:
            with suppress(OSError):  # the disk may be full
                phone_access.marker(phone_access.REACHED).touch()
                self._was_reached = True
        if not request.is_secure():
            request.COOKIES.pop(settings.SESSION_COOKIE_NAME, None)
        response = self.get_response(request)
        if settings.VOTERS_PORT and settings.SESSION_COOKIE_NAME in response.cookies:
            response.set_cookie(KNOWS_HTTPS, "yes", httponly=True, samesite="Lax")
        return response

    def process_view(
        self, request: HttpRequest, view: Callable[..., HttpResponse], _args: tuple[Any, ...], _kwargs: dict[str, Any]
    ) -> HttpResponse | None:
        if not phone_access.came_by_phone_access(request):
            return None
        if request.user.is_authenticated and not _came_by_card(request):
            logout(request)
            return redirect("enter")
        if request.path == reverse("sign_in"):
            return redirect(reverse("enter", query=request.GET))
        if not _may_pass(request, view):
            return render(request, "errors/at_the_computer.html", status=HTTPStatus.FORBIDDEN)
        if not request.is_secure() and _needs_card(request, view):
            return _lead_to_https(request)
        return None


def _view_name(request: HttpRequest) -> str:
    return request.resolver_match.view_name if request.resolver_match else ""


def _needs_card(request: HttpRequest, view: Callable[..., HttpResponse]) -> bool:
    """Return whether the page takes a card or needs one. An invitation does when the check-in desk scans it."""
    name = _view_name(request)
    is_desk = name == "arrive" and KNOWS_HTTPS in request.COOKIES
    return getattr(view, "login_required", True) or name == "enter" or is_desk


def _lead_to_https(request: HttpRequest) -> HttpResponse:
    """Say how to pass the browser's warning, and link to the same page by https. A form that was sent is dropped."""
    is_reading = request.method in {"GET", "HEAD"}
    address = phone_access.https_origin(request) + (request.get_full_path() if is_reading else reverse("enter"))
    if is_reading and KNOWS_HTTPS in request.COOKIES:
        response: HttpResponse = redirect(address)  # browsers keep the card's secret, which stands behind the #
    else:
        status = HTTPStatus.OK if is_reading else HTTPStatus.FORBIDDEN
        response = render(request, "roster/to_https.html", {"address": address}, status=status)
    add_never_cache_headers(response)
    return response


def _came_by_card(request: HttpRequest) -> bool:
    roles = {membership.role for membership in getattr(request, "memberships", ())}
    return bool(request.session.get(BY_LINK)) and roles <= CARD_ROLES


def _may_pass(request: HttpRequest, view: Callable[..., HttpResponse]) -> bool:
    """Behind the sign-in, each page's own guard then decides what the card's role may do."""
    name = _view_name(request)
    needs_sign_in = getattr(view, "login_required", True)
    is_open = name not in AT_THE_COMPUTER if needs_sign_in else name in WITHOUT_SIGN_IN
    return is_open and not any("password" in field for field in request.POST)
