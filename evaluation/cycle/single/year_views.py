"""What joins meetings and a year: a deputy who is added to both, and a single meeting that is to count in it."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions.editing import amend_plan
from evaluation.cycle.plan.actions.single_meetings import joinable_years, on_both_lists
from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.plan.transitions import ADD_ASSESSMENT, AMEND, JOIN_YEAR
from evaluation.cycle.plan.views.common import page_for, page_of
from evaluation.cycle.single import actions
from evaluation.cycle.single.plan_forms import JoinForm, NewcomerForm
from evaluation.cycle.single.presenters import single_meetings


@require_http_methods(["GET", "POST"])
def add_assessment(request: MemberRequest, code: str) -> HttpResponse:
    """`?meeting=`: with a place on that agenda."""
    plan = page_for(request, code, ADD_ASSESSMENT).plan
    form = NewcomerForm(posted(request), plan=plan, meeting=request.GET.get("meeting", ""))

    def added(_assessment: object) -> HttpResponse:
        meeting = form.cleaned_data.get("meeting")
        return redirect("meeting", meeting.code) if meeting else redirect("plan", code)

    return answer(
        request,
        partial(actions.add_to_year, plan=plan),
        form,
        template="single/add_assessment.html",
        facts={"plan": plan},
        message=_("Added to the list. If they have no account, tell them yourself."),
        then=added,
        edits=False,
    )


@require_http_methods(["GET", "POST"])
def join_year(request: MemberRequest, code: str) -> HttpResponse:
    meeting = get_object_or_404(single_meetings(request.membership), code=code)
    check_form(request, JOIN_YEAR, meeting.plan)
    years = list(joinable_years(meeting.plan))
    context = {
        "meeting": meeting,
        "years": years,
        "is_to_come": actions.is_still_to_come(meeting),
        "on_both": [heard.subject.name for year in years for _about, heard in on_both_lists(meeting.plan, year)],
    }
    return answer(
        request,
        partial(actions.move_to_year, meeting=meeting),
        JoinForm(posted(request), years=years),
        template="single/join_year.html",
        facts=context,
        message=_("The meeting now counts in the year."),
        then=lambda moved: redirect("meeting", moved.code),
        edits=False,
    )


@require_POST
def rate_by_constituency(request: MemberRequest, code: str) -> HttpResponse:
    """Amend a plan so that voters rate only their own deputies, and go back to its meeting's form."""
    plan = page_of(request, code).plan
    AMEND.permit(request.membership, plan)
    if not rules_of(plan).own_constituency_only:
        rule, reason = {"own_constituency_only": {"value": True}}, _("Decided when the first meeting was set up.")
        amend_plan(plan=plan, lock_version=plan.lock_version, reason=reason, parameters=rule, by=request.membership)
    return redirect(reverse("hold_meeting", query={"plan": plan.code}))
