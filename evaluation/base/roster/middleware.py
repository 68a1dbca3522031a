"""Resolves the user's role and checks access before every view.

Every page needs a signed-in person unless its view is marked `login_not_required`
(django.contrib.auth.decorators): a page that somebody forgot to think about is closed.
"""

from collections.abc import Callable
from datetime import timedelta
from typing import Any
from urllib.parse import urlencode

from django.conf import settings
from django.contrib.auth import BACKEND_SESSION_KEY, logout
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.installation.clock import is_date_in_doubt
from evaluation.base.roster.models import Membership, User
from evaluation.base.roster.queries.people import usual_role, valid_links
from evaluation.base.roster.requests import DRAFT, safe_path

SEEN = "seen"  # session: when the person last did something, in seconds
BY_LINK = "by_link"  # session: the personal link the person came by; it opens its own congress only
CHOSEN = "membership"  # session: the role chosen last
A_MINUTE = 60
DIRECTORY = "evaluation.administration.account.directory.Directory"  # its passwords are managed externally
WITHOUT_ROLE = frozenset({"sign_out", "no_role"})
WITH_OLD_PASSWORD = frozenset({"sign_out", "ask_code", "change_password", "switch_membership"})


class MembershipMiddleware:
    """Sets `request.membership` and `request.memberships`, and redirects users who may not proceed."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        mine: list[Membership] = []
        request.was_idle = False  # type: ignore[attr-defined]  # read below, after the view is known
        if request.user.is_authenticated:
            if _idle(request):
                logout(request)
                request.was_idle = True  # type: ignore[attr-defined]
            else:
                mine = _roles(request, request.user)
        request.memberships = mine  # type: ignore[attr-defined]  # MemberRequest says what views may expect
        request.membership = _chosen(request, mine)  # type: ignore[attr-defined]
        return self.get_response(request)

    def process_view(
        self, request: HttpRequest, view: Callable[..., HttpResponse], _args: tuple[Any, ...], _kwargs: dict[str, Any]
    ) -> HttpResponse | None:
        if not getattr(view, "login_required", True):
            return None
        if not request.user.is_authenticated:
            return _send(request, reverse("sign_in") + "?" + urlencode(_why(request)))
        name = request.resolver_match.url_name if request.resolver_match else None
        if request.membership is None:  # type: ignore[attr-defined]
            return None if name in WITHOUT_ROLE else _send(request, reverse("no_role"))
        if name not in WITH_OLD_PASSWORD and must_change_password(request, request.user):
            return _send(request, reverse("change_password"))
        return None


def must_change_password(request: HttpRequest, user: User) -> bool:
    """Whether the password is an initial one or has expired. Card and directory sign-ins are exempt."""
    elsewhere = request.session.get(BACKEND_SESSION_KEY) == DIRECTORY
    if elsewhere or request.session.get(BY_LINK) or not user.has_usable_password():
        return False
    days = settings.PASSWORD_MAX_AGE_DAYS
    changed = user.password_changed_at or user.date_joined
    is_old = days > 0 and changed < timezone.now() - timedelta(days=days)
    return user.must_change_password or (is_old and not is_date_in_doubt())


def activity_seconds() -> float:
    """Return how often a person's activity is noted: often enough for the shortest idle time."""
    return min(A_MINUTE, settings.IDLE_MINUTES * A_MINUTE / 4)


def _idle(request: HttpRequest) -> bool:
    """Whether the idle timeout has passed. Background requests do not count as activity."""
    now = int(timezone.now().timestamp())
    seen = request.session.get(SEEN, now)
    if now - seen > settings.IDLE_MINUTES * A_MINUTE:
        return True
    by_itself = request.method == "GET" and request.headers.get("HX-Request") == "true"
    if SEEN not in request.session or (abs(now - seen) >= activity_seconds() and not by_itself):
        request.session[SEEN] = now
    return False


def _roles(request: HttpRequest, user: User) -> list[Membership]:
    """The roles available in this session. A revoked or expired link ends the sessions it started."""
    link_id = request.session.get(BY_LINK)
    if link_id is None:
        return user.roles_now
    link = valid_links().filter(pk=link_id).first()
    if link is None:
        logout(request)
        return []
    return [role for role in user.roles_now if role.congress_id == link.congress_id]


def _chosen(request: HttpRequest, mine: list[Membership]) -> Membership | None:
    wanted = request.session.get(CHOSEN) if mine else None
    return next((m for m in mine if m.pk == wanted), None) or usual_role(mine)


def _why(request: HttpRequest) -> dict[str, str]:
    words = {"next": request.get_full_path() if request.method == "GET" else _page_of_form(request)}
    if request.was_idle:  # type: ignore[attr-defined]
        words["idle"] = "1"
    if request.POST.get(DRAFT):
        words["unsaved"] = "1"
    return words


def _page_of_form(request: HttpRequest) -> str:
    """Return the address at which the browser restores the form's draft; without a draft, the home page."""
    return safe_path(request, request.POST.get(DRAFT, "").partition(" ")[2])


def _send(request: HttpRequest, url: str) -> HttpResponse:
    """A redirect that htmx follows with the whole page and not with a part of it."""
    if request.headers.get("HX-Request") == "true":
        return HttpResponse(status=204, headers={"HX-Redirect": url})
    return HttpResponseRedirect(url)
