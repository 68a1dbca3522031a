"""The first page of a new installation: which office, which term, who looks after it."""

from django.conf import settings
from django.contrib.auth import login
from django.contrib.auth.decorators import login_not_required
from django.db import connection
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from documents.forms.answering import answer_form, posted
from evaluation.base.roster.actions.accounts import change_password
from evaluation.base.roster.actions.setting_up import is_set_up_code, set_up_congress
from evaluation.base.roster.backend import BACKEND
from evaluation.base.roster.forms.set_up import SetUpForm
from evaluation.base.roster.models import Congress
from evaluation.base.roster.requests import opened_here_only

LOOPBACK = {"127.0.0.1", "::1"}


@login_not_required
@sensitive_post_parameters()
@never_cache
@require_http_methods(["GET", "POST"])
def set_up(request: HttpRequest) -> HttpResponse:
    """Available until a congress exists, from localhost or with the code shown at startup."""
    if refused := turned_away(request):
        return refused
    form = SetUpForm(posted(request))

    def begin(*, password: str, **_others: object) -> None:
        user, _made = set_up_congress(**form.facts())
        # typed by its owner, so it is no initial password
        change_password(user=user, password=password, by=user.memberships.earliest("pk"))
        login(request, user, backend=BACKEND)

    home = "start_year" if request.POST.get("term") else "/"  # the term is asked for the year's work alone
    then = redirect("hold_meeting" if "meeting" in request.POST else home)
    facts = {"may_restore": connection.vendor == "sqlite"}
    return answer_form(request, begin, form, template="roster/set_up.html", facts=facts, then=then)


def turned_away(request: HttpRequest) -> HttpResponse | None:
    """The answer for whoever may not set this installation up, or None."""
    if Congress.objects.exists():
        return redirect("sign_in")
    code = request.GET.get("code", "")
    if not (sits_at_this_computer(request) or is_set_up_code(code)):
        return render(request, "roster/set_up_code.html", {"wrong": bool(code)}, status=403)
    return None


def sits_at_this_computer(request: HttpRequest) -> bool:
    """Always false for proxied requests, since they all appear to come from localhost."""
    handed_on = settings.BEHIND_PROXY or "X-Forwarded-For" in request.headers or "Forwarded" in request.headers
    return not handed_on and opened_here_only(request) and request.META.get("REMOTE_ADDR") in LOOPBACK
