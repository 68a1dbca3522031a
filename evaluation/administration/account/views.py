"""The user's account pages: active sessions, second factor and personal data."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import Http404, HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import answer_form, posted
from evaluation.administration.account import second_factor as factor
from evaluation.administration.account.forms import CodeForm
from evaluation.administration.account.models import Session
from evaluation.administration.account.own_data import sheets_of
from evaluation.administration.account.signing_in import DEVICE
from evaluation.base.core.audit import log_event
from evaluation.base.core.drawings import qr
from evaluation.base.core.tables import send_excel
from evaluation.base.core.wording import join_sentences
from evaluation.base.roster.middleware import BY_LINK, SEEN
from evaluation.base.roster.requests import MemberRequest, safe_path
from voting.codes import grouped


@dataclass(frozen=True, slots=True)
class ActiveSession:
    """An active session. `handle` identifies it on the page without exposing the session key."""

    handle: str
    device: str
    seen: datetime
    here: bool


def _open_in(request: MemberRequest) -> Iterator[tuple[Session, ActiveSession]]:
    for session in request.user.sessions.filter(expire_date__gt=timezone.now()).order_by("-expire_date"):
        facts, key = session.get_decoded(), session.session_key
        seen = datetime.fromtimestamp(facts.get(SEEN, 0), tz=timezone.get_current_timezone())
        handle = sha256(key.encode()).hexdigest()[:16]
        yield session, ActiveSession(handle, facts.get(DEVICE, ""), seen, here=key == request.session.session_key)


@require_safe
def account(request: MemberRequest) -> HttpResponse:
    facts = {
        "browsers": [shown for _session, shown in _open_in(request)],
        "has_password": request.user.has_usable_password() and BY_LINK not in request.session,
        "has_factor": factor.is_used(request.user),
        "must_have_factor": any(map(factor.is_demanded, request.memberships)),
    }
    return render(request, "account/account.html", facts)


@require_POST
def end_session(request: MemberRequest) -> HttpResponse:
    """Sign out elsewhere: in one browser, or in all others."""
    wanted = request.POST.get("browser", "")
    for session, shown in _open_in(request):
        if not shown.here and wanted in {shown.handle, "others"}:
            session.delete()
            log_event(request.membership, "account.end_session", request.user)
    messages.success(request, _("Device signed out."))
    return redirect("account")


@require_POST
def my_data(request: MemberRequest) -> HttpResponse:
    return send_excel(_("My data"), list(sheets_of(request.user)))


def _with_clock(refusal: str) -> str:
    """A laptop without internet has no time server, and no code fits while its clock is wrong."""
    words = _("The system's clock shows %(time)s. If your phone differs by a minute or more, correct the wrong clock.")
    return str(join_sentences(refusal, words % {"time": f"{timezone.localtime():%Y-%m-%d %H:%M:%S}"}))


@require_http_methods(["GET", "POST"])
def ask_code(request: MemberRequest) -> HttpResponse:
    def accept(*, code: str) -> None:
        if not factor.accept(request, request.user, code):
            raise ValidationError(
                {"code": _with_clock(_("This code is not valid. Wait for the next one and enter it."))}
            )

    then = redirect(safe_path(request, request.GET.get("next", "/")))
    return answer_form(request, accept, CodeForm(posted(request)), template="account/ask_code.html", then=then)


@require_http_methods(["GET", "POST"])
def second_factor(request: MemberRequest) -> HttpResponse:
    """Enrol an authenticator app. Its first code proves that it has the key."""
    if BY_LINK in request.session:
        raise Http404  # whoever finds a card must not lock its owner out

    def begin(*, code: str) -> list[str]:
        if codes := factor.begin(request, request.membership, code):
            return codes
        raise ValidationError(
            {"code": _with_clock(_("Incorrect code. Scan the QR code again, then enter the latest code."))}
        )

    def offer() -> dict[str, object]:
        address = factor.offered(request, request.user).config_url
        return {"square": qr(address), "key": grouped(address.partition("secret=")[2].partition("&")[0])}

    return answer_form(
        request,
        begin,
        CodeForm(posted(request)),
        template="account/second_factor.html",
        facts=offer,
        then=lambda codes: render(request, "account/recovery_codes.html", {"codes": map(grouped, codes)}),
    )


@require_POST
def stop_second_factor(request: MemberRequest) -> HttpResponse:
    if any(map(factor.is_demanded, request.memberships)):
        raise Http404
    factor.stop(request.user)
    log_event(request.membership, "account.stop_second_factor", request.user)
    messages.success(request, _("You can now sign in with just your password."))
    return redirect("account")
