"""Runs before and after every view of a signed-in person: a code or the password where they are due, exports on
record, and no page left in the browser's store.
"""

from collections.abc import Callable
from datetime import timedelta
from typing import TYPE_CHECKING, Any, cast

from django.contrib.auth import BACKEND_SESSION_KEY
from django.db.models import Q
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone

from evaluation.administration.account import devices, second_factor
from evaluation.administration.account.signing_in import confirm, is_fresh
from evaluation.base.core.audit import log_event
from evaluation.base.core.tables import wants_excel
from evaluation.base.roster.middleware import DIRECTORY
from evaluation.base.roster.requests import MemberRequest, page_before, safe_path
from evaluation.base.roster.states import GUARDED_ROLES
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.states import HELD, MeetingState

if TYPE_CHECKING:
    from evaluation.base.roster.models import Membership

FIELD = "password_again"
A_DAY = 12 * 60  # minutes
SENT_ANEW = {FIELD, "looked", "cancel_to", "csrfmiddlewaretoken"}
# views that give access to an account or extend its rights, and downloads started by a button
NEEDS_PASSWORD = frozenset(
    {
        "create_user",
        "reset_password",
        "make_personal_links",
        "grant_role",
        "create_congress",
        "second_factor",
        "stop_second_factor",
        "my_data",
        "erase_user",
        "save_event_log",
        "back_up",
        "backup_key",
        "officers",  # in the place of two scrutineers with new PINs one person alone could certify a vote
    }
)
AT_A_MEETING = frozenset({"agree_scrutineers", "helper_card", "name_officers"})
WITHOUT_CODE = frozenset({"sign_out", "ask_code"})
WITHOUT_FACTOR = WITHOUT_CODE | {"second_factor", "change_password", "switch_membership"}


class Safeguards:
    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        by: Membership | None = getattr(request, "membership", None)
        if by is not None:
            if by.role in GUARDED_ROLES and request.method == "GET" and _is_in_bulk(response):
                response = _guarded(request, response)
            # "Back" shows nothing on a shared computer after signing out
            response.headers.setdefault("Cache-Control", "no-store, private")
            if response.headers.get("Content-Disposition", "").startswith("attachment"):
                log_event(by, "account.export", by.user, address=request.path)
        if username := getattr(request, "opened_account", ""):
            devices.remember(request, response, username)
        return response

    def process_view(
        self, request: HttpRequest, view: Callable[..., HttpResponse], _args: tuple[Any, ...], _kwargs: dict[str, Any]
    ) -> HttpResponse | None:
        by: Membership | None = getattr(request, "membership", None)
        name = request.resolver_match.url_name if request.resolver_match else None
        if by is None or name in WITHOUT_CODE or not getattr(view, "login_required", True):
            return None
        if request.session.get(second_factor.DUE):
            return redirect("ask_code")
        lacking = second_factor.is_demanded(by) and not request.session.get(second_factor.GIVEN)
        if lacking and name not in WITHOUT_FACTOR:
            return redirect("second_factor")
        table = (wants_excel(request) and by.role in GUARDED_ROLES) or "looked" in request.POST
        asks = table or (name in NEEDS_PASSWORD | AT_A_MEETING and request.method == "POST")
        return _ask_password(request) if asks else None


def _is_in_bulk(response: HttpResponse) -> bool:
    """Whether this is a spreadsheet or ZIP download. Uses the file name, as content types vary by OS."""
    return response.headers.get("Content-Disposition", "").rstrip('"').endswith((".xlsx", ".zip"))


def _guarded(request: HttpRequest, file: HttpResponse) -> HttpResponse:
    """Replace any view's download with the password prompt if reauthentication is due."""
    question = _ask_password(request)
    if question is None:
        return file
    if stream := getattr(file, "file_to_stream", None):  # `file.close()` would also signal the end of the request
        stream.close()
    return question


def _ask_password(request: HttpRequest) -> HttpResponse | None:
    """The password prompt, or None if the password was entered recently enough."""
    view = request.resolver_match
    if view is None or is_fresh(request):
        return None
    if view.url_name not in NEEDS_PASSWORD and _hall_waits(request, view.kwargs.get("code", "")):
        return None
    if request.session.get(BACKEND_SESSION_KEY) == DIRECTORY:  # which alone knows the password
        back = request.get_full_path() if request.method == "GET" else page_before(request)
        return redirect(reverse("ask_directory", query={"next": back}))
    return _asked_again(cast("MemberRequest", request))


def _hall_waits(request: HttpRequest, code: str) -> bool:
    """Whether this is about a meeting of today that is ready or under way: for it the password counts the whole day.

    A browser that nobody uses is signed out all the same, and to certify a vote takes two officers with their PINs.
    """
    now, near = timezone.now(), timedelta(minutes=A_DAY)
    today = Q(state=MeetingState.UNDER_WAY) | Q(state__in=HELD, starts_at__range=(now - near, now + near))
    held = Meeting.objects.filter(Q(code=code) | Q(poll_code=code), today)
    return bool(code) and is_fresh(request, minutes=A_DAY) and held.exists()


def _asked_again(request: MemberRequest) -> HttpResponse | None:
    """A password prompt that resubmits the original form data; None once the password is correct."""
    typed = request.POST.get(FIELD)
    if typed and confirm(request, typed):
        return redirect(request.get_full_path()) if "looked" in request.POST else None
    fields = [(name, value) for name, values in request.POST.lists() for value in values if name not in SENT_ANEW]
    facts = {
        "fields": fields,
        "wrong": typed is not None,
        "looked": request.method == "GET" or "looked" in request.POST,
    }
    cancel_to = safe_path(request, request.POST.get("cancel_to") or page_before(request))
    return render(request, "account/ask_password.html", facts | {"cancel_to": cancel_to})
