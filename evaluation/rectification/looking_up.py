"""Public pages where a voter tracks an opinion by its look-up code, without an account."""

from django.contrib.auth.decorators import login_not_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods

from documents.forms import posted
from evaluation.opinion.actions import look_up as opinion_of
from evaluation.opinion.errors import UnknownCode
from evaluation.opinion.queries import last_look_up_day
from evaluation.rectification import actions
from evaluation.rectification.forms import LookUpForm, ResolvedForm
from evaluation.rectification.presenters import history_of
from evaluation.rectification.raised import is_followed, items_of
from evaluation.roster.queries import system_membership
from evaluation.roster.requests import name_office
from evaluation.station.queries import slip_of
from evaluation.suggestion.presenters import public_history


@login_not_required
@never_cache
@sensitive_post_parameters("code")
@require_http_methods(["GET", "POST"])
def look_up(request: HttpRequest) -> HttpResponse:
    """Show an opinion, the items created from it and their progress.

    A station slip's code redirects to its own page, so one form works for both kinds of code.
    """
    form = LookUpForm(posted(request))
    if request.method != "POST" or not form.is_valid():
        return render(request, "rectification/look_up.html", {"form": form})
    if slip := slip_of(form.cleaned_data["code"]):
        return redirect("slip", slip)
    return _shown(request, form.cleaned_data["code"], form)


@login_not_required
@never_cache
@sensitive_post_parameters("code")
@require_http_methods(["POST"])
def confirm_resolved(request: HttpRequest) -> HttpResponse:
    form = ResolvedForm(request.POST)
    if form.is_valid():
        try:
            opinion = opinion_of(form.cleaned_data["code"])
        except UnknownCode as refusal:
            return render(request, "rectification/look_up.html", {"form": LookUpForm(), "refusal": refusal}, status=404)
        actions.confirm_resolved(by=system_membership(opinion.assessment.plan.congress), **form.cleaned_data)
        return _shown(
            request, form.cleaned_data["code"], form, resolved=ResolvedForm(initial=form.cleaned_data), answered=True
        )
    return _shown(request, request.POST.get("code", ""), form, resolved=form)


def _shown(
    request: HttpRequest, code: str, form: LookUpForm, *, resolved: ResolvedForm | None = None, answered: bool = False
) -> HttpResponse:
    """Render the opinion and its items. `answered`: the voter just said whether it is resolved."""
    try:
        opinion = opinion_of(code)
    except UnknownCode as refusal:
        return render(request, "rectification/look_up.html", {"form": form, "refusal": refusal}, status=404)
    name_office(request, opinion.assessment.plan.congress)
    facts = {
        "opinion": opinion,
        "last_day": last_look_up_day(opinion),
        "items": [
            (item, list(history_of(item, outside=True)), public_history(item.taken_up_as)) for item in items_of(opinion)
        ],
        "resolved": resolved or ResolvedForm(initial={"code": code}),
        "answered": answered,
        "is_open": is_followed(opinion),
        "code": code,
    }
    return render(request, "rectification/looked_up.html", facts)
