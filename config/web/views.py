"""Pages of the site itself: errors, preferences, the design system."""

import sys
from datetime import timedelta
from urllib.parse import urlencode

from django.conf import settings
from django.db import InterfaceError, OperationalError
from django.http import Http404, HttpRequest, HttpResponse, HttpResponseRedirect, QueryDict
from django.shortcuts import render
from django.template.loader import render_to_string
from django.utils import timezone
from django.utils.translation import check_for_language
from django.views.decorators.http import require_POST, require_safe
from django.views.i18n import set_language as switch_language

from config.ui import finding, guides, samples, sizes
from config.ui import office as offices
from config.web import uploads
from config.web.middleware import refused, typed_texts
from documents.busy import DatabaseBusy, is_busy
from documents.disk import DiskFull, is_disk_full
from evaluation.base.core.tables import looked_for
from evaluation.base.roster.models import User
from evaluation.base.roster.requests import page_before, safe_path


def bad_request(request: HttpRequest, exception: Exception) -> HttpResponse:
    if refusal := uploads.refusal_for(exception):
        request.POST = QueryDict(urlencode(uploads.unparsed_fields(request, exception)))
        return refused(request, refusal)
    return render(request, "errors/400.html", status=400)


def forbidden(request: HttpRequest, exception: Exception) -> HttpResponse:  # noqa: ARG001 - Django's handler
    return render(request, "errors/403.html", _for_another_role(request), status=403)


def not_found(request: HttpRequest, exception: Exception) -> HttpResponse:  # noqa: ARG001 - Django's handler
    return render(request, "errors/404.html", _for_another_role(request), status=404)


def _for_another_role(request: HttpRequest) -> dict[str, object]:
    """The role may have been changed in another window, after a form was filled in."""
    if len(getattr(request, "memberships", ())) < 2:  # noqa: PLR2004 - this one and another
        return {}
    onward = request.get_full_path() if request.method == "GET" else page_before(request)
    return {"onward": onward, "typed": list(typed_texts(request))}


def csrf_failure(request: HttpRequest, reason: str = "") -> HttpResponse:
    """A form that came without its proof: an old page, or a browser that keeps no cookie."""
    # a token from before a new sign-in; what another site posts is refused for other reasons, and is not shown
    typed = list(typed_texts(request)) if reason.endswith("incorrect.") else []
    return render(request, "errors/csrf.html", {"back": page_before(request), "typed": typed}, status=403)


def server_error(request: HttpRequest) -> HttpResponse:
    # a database that is away comes back: browsers, proxies and robots may ask again
    error = sys.exc_info()[1]
    if error and is_busy(error):  # in a middleware, such as that which stores the session
        return refused(request, DatabaseBusy())
    away = isinstance(error, InterfaceError | OperationalError)
    refusal = DiskFull() if isinstance(error, Exception) and is_disk_full(error) else None
    # without the request: no context processor may fail a second time
    try:
        page = render_to_string("errors/500.html", {"office": offices.known(request), "cause": refusal})
    except Exception:  # noqa: BLE001 - whatever failed (no collectstatic, say) may fail the page about it, too
        page = render_to_string("errors/plain.html")
    return HttpResponse(page, status=503, headers={"Retry-After": "10"}) if away else HttpResponse(page, status=500)


@require_safe
def components(request: HttpRequest) -> HttpResponse:
    """The design system shown by itself: every token and component, in the language of the reader."""
    return render(request, "ui/gallery.html", samples.everything())


@require_safe
def help_index(request: HttpRequest) -> HttpResponse:
    return render(request, "guides.html", {"groups": guides.grouped_guides()})


@require_safe
def guide(request: HttpRequest, name: str) -> HttpResponse:
    found = guides.read_guide(name)
    if found is None:
        raise Http404
    return render(request, "guide.html", {"guide": found})


@require_safe
def find(request: HttpRequest) -> HttpResponse:
    """One field for everything, from every page."""
    typed = looked_for(request)
    groups = list(finding.find(request, getattr(request, "membership", None), typed)) if typed else []
    return render(request, "find.html", {"typed": typed, "groups": groups})


@require_safe
def stay_signed_in(_request: HttpRequest) -> HttpResponse:
    """Answer a page on which somebody types. The middleware has noted the activity."""
    return HttpResponse(status=204)


@require_POST
def set_language(request: HttpRequest) -> HttpResponse:
    """Django's switch; a signed-in reader also gets letters and papers in the chosen language."""
    chosen = request.POST.get("language", "")
    if check_for_language(chosen) and chosen in dict(settings.LANGUAGES):
        _remember(request, language=chosen)
    return switch_language(request)


@require_POST
def set_text_size(request: HttpRequest) -> HttpResponse:
    chosen = request.POST.get("size", "")
    response = HttpResponseRedirect(safe_path(request, request.POST.get("next", "")))
    if chosen in sizes.SIZES:
        is_secure = request.is_secure() and not settings.VOTERS_PORT  # the ballot on http keeps the size
        response.set_cookie(sizes.COOKIE, chosen, max_age=sizes.YEAR, samesite="Lax", httponly=True, secure=is_secure)
        _remember(request, large_text=chosen != sizes.SIZES[0])
    return response


def _remember(request: HttpRequest, **preference: str | bool) -> None:
    if request.user.is_authenticated:
        User.objects.filter(pk=request.user.pk).update(**preference)


@require_safe
def security_txt(_request: HttpRequest) -> HttpResponse:
    """Whom to tell of a weakness (RFC 9116), where the office has named somebody."""
    if not settings.SECURITY_CONTACT:
        raise Http404
    until = timezone.now() + timedelta(days=180)
    lines = f"Contact: {settings.SECURITY_CONTACT}\nExpires: {until:%Y-%m-%dT00:00:00Z}\nPreferred-Languages: zh, en\n"
    return HttpResponse(lines, content_type="text/plain; charset=utf-8")
