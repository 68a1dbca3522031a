"""Decides what phones may open: the listed pages without sign-in, ballots, and the work of card holders."""

from collections.abc import Callable
from contextlib import suppress
from http import HTTPStatus
from typing import Any, Final

from django.conf import settings
from django.contrib.auth import logout
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse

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
        return self.get_response(request)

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
        if _may_pass(request, view):
            return None
        return render(request, "errors/at_the_computer.html", status=HTTPStatus.FORBIDDEN)


def _came_by_card(request: HttpRequest) -> bool:
    roles = {membership.role for membership in getattr(request, "memberships", ())}
    return bool(request.session.get(BY_LINK)) and roles <= CARD_ROLES


def _may_pass(request: HttpRequest, view: Callable[..., HttpResponse]) -> bool:
    """Behind the sign-in, each page's own guard then decides what the card's role may do."""
    name = request.resolver_match.view_name if request.resolver_match else ""
    needs_sign_in = getattr(view, "login_required", True)
    is_open = name not in AT_THE_COMPUTER if needs_sign_in else name in WITHOUT_SIGN_IN
    return is_open and not any("password" in field for field in request.POST)
