"""The pages for a plan's list of deputies or other subjects."""

from collections.abc import Callable
from functools import partial

from django import forms
from django.contrib import messages
from django.http import HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from documents.forms.stale_pages import remember
from evaluation.base.core.forms.fields import ReasonForm
from evaluation.base.core.transitions import Transition, allowed_among
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions import assessments, choosing
from evaluation.cycle.plan.actions import tie_names as tie_names_actions
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.forms.deputies import DeliveryForm, LeaveForm, RemoveForm, ReplaceForm, ReviewerForm
from evaluation.cycle.plan.forms.subjects import SubjectsForm, as_lines
from evaluation.cycle.plan.forms.ties import TiesForm
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.queries import acting_reviewers, assessments_opened_by
from evaluation.cycle.plan.selection.matching import Matching, bare_names
from evaluation.cycle.plan.selection.proposal import heard_on, replacements
from evaluation.cycle.plan.selection.reviewers import Reviewing
from evaluation.cycle.plan.states import Participation, PlanState
from evaluation.cycle.plan.transitions import (
    CHOOSE_SUBJECTS,
    DEFER,
    NAME_REVIEWER,
    REJOIN,
    REMOVE,
    REPLACE,
    SET_DELIVERY,
    TIE_NAMES,
    WITHDRAW,
)
from evaluation.cycle.plan.views.common import page_for

# -- One deputy in a plan: the page, and the actions that are forms on it.


FORMS: dict[str, Transition[Assessment]] = {
    "defer": DEFER,
    "withdraw": WITHDRAW,
    "rejoin": REJOIN,
    "replace": REPLACE,
    "remove": REMOVE,
    "reviewer": NAME_REVIEWER,
    "delivery": SET_DELIVERY,
}


def _assessment(request: MemberRequest, code: str) -> Assessment:
    people = ("mandate__deputy", "reviewer__user", "replaced_by__mandate__deputy", "report", "result")
    return get_object_or_404(
        assessments_opened_by(request.membership).select_related("plan__congress", "group", *people), code=code
    )


def _form(
    name: str, about: Assessment, data: QueryDict | None = None, reviewing: Reviewing | None = None
) -> forms.Form:
    """One of the forms on the page, with ids of its own."""
    ids = f"{name}_%s"
    if name == "replace":
        return ReplaceForm(data, mandates=replacements(about), auto_id=ids)
    if name == "remove":
        has_place = about.participation == Participation.ACTIVE
        return RemoveForm(data, mandates=replacements(about) if has_place else None, auto_id=ids)
    if name == "reviewer":
        reviewing = reviewing or Reviewing(about.plan, only=about)
        people = reviewing.among(reviewing.fit_for([about])).select_related("congress")
        aside = reviewing.standing_aside(about)
        return ReviewerForm(data, reviewers=people, aside=aside, initial={"reviewer": about.reviewer}, auto_id=ids)
    if name == "delivery":
        return DeliveryForm(data, initial={"delivery": about.delivery}, auto_id=ids)
    return (ReasonForm if name == "rejoin" else LeaveForm)(data, auto_id=ids)


def _facts(request: MemberRequest, about: Assessment, **sent: forms.Form) -> dict[str, object]:
    """The page with a form for everything that the reader may do now, and the one that was sent."""
    page = PlanPage(about.plan, request.membership)
    if page.is_draft:
        about.reviewer = page.reviewing.of(about)
    possible = allowed_among(request.membership, FORMS.values(), about)
    reviewing = page.reviewing if page.is_draft else None
    offered = {name: _form(name, about, reviewing=reviewing) for name, able in FORMS.items() if able in possible}
    for name in offered.keys() & {"reviewer", "delivery"}:
        remember(request, offered[name], name, address=reverse("assessment", args=[about.code]))
    reviewer = acting_reviewers([about])[0] if about.plan.state == PlanState.RUNNING else about.reviewer
    facts = {"assessment": about, "page": page, "reviewer": reviewer, "forms": {**offered, **sent}}
    return facts | _neighbours(request, about)


def _neighbours(request: MemberRequest, about: Assessment) -> dict[str, object]:
    """Return the codes of the subjects before and after this one, among those whose page the reader may open."""
    listed = assessments_opened_by(request.membership).filter(plan=about.plan_id).order_by("order", "pk")
    codes = ["", *listed.values_list("code", flat=True), ""]
    place = codes.index(about.code)
    return {"previous": codes[place - 1], "following": codes[place + 1]}


@require_safe
def assessment(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, "plan/assessment.html", _facts(request, _assessment(request, code)))


def _answer(request: MemberRequest, code: str, name: str, do: Callable[..., Assessment], message: str) -> HttpResponse:
    """Do an action and go on to the page of the deputy who reports now."""
    about = _assessment(request, code)
    FORMS[name].permit(request.membership, about)
    form = _form(name, about, request.POST)
    return answer(
        request,
        partial(do, assessment=about),
        form,
        template="plan/assessment.html",
        facts=lambda: _facts(request, about, **{name: form}),
        message=message,
        then=lambda reporting: redirect("assessment", reporting.code),
    )


@require_POST
def defer_assessment(request: MemberRequest, code: str) -> HttpResponse:
    message = _("Deferral recorded. The round continues without this deputy.")
    return _answer(request, code, "defer", assessments.defer_assessment, message)


@require_POST
def withdraw_assessment(request: MemberRequest, code: str) -> HttpResponse:
    message = _("Deputy withdrawn from the round.")
    return _answer(request, code, "withdraw", assessments.withdraw_assessment, message)


@require_POST
def rejoin_round(request: MemberRequest, code: str) -> HttpResponse:
    message = _("Deputy reinstated. Both changes are on record.")
    return _answer(request, code, "rejoin", assessments.rejoin_round, message)


@require_POST
def replace_assessment(request: MemberRequest, code: str) -> HttpResponse:
    message = _("The replacement is on the list. If they have no account, tell them yourself.")
    return _answer(request, code, "replace", assessments.replace_assessment, message)


@require_POST
def remove_assessment(request: MemberRequest, code: str) -> HttpResponse:
    about = _assessment(request, code)
    REMOVE.permit(request.membership, about)
    form = _form("remove", about, request.POST)
    return answer(
        request,
        partial(assessments.remove_assessment, assessment=about),
        form,
        template="plan/assessment.html",
        facts=lambda: _facts(request, about, remove=form),
        message=_("%(name)s is off the list. Documents that were already issued stay as they are.") % {"name": about},
        then=redirect("plan", about.plan.code),
    )


@require_POST
def name_reviewer(request: MemberRequest, code: str) -> HttpResponse:
    message = _("Pending reviews have been handed over to the person you chose.")
    return _answer(request, code, "reviewer", assessments.name_reviewer, message)


@require_POST
def set_delivery(request: MemberRequest, code: str) -> HttpResponse:
    return _answer(request, code, "delivery", assessments.set_delivery, _("Form of report saved."))


# -- The list of a draft whose subjects are not deputies.


@require_http_methods(["GET", "POST"])
def choose_subjects(request: MemberRequest, code: str) -> HttpResponse:
    """Answers at the address of `choose_deputies`."""
    page = page_for(request, code, CHOOSE_SUBJECTS)
    listed = as_lines(TypedName(about.name, about.post) for about in page.plan.assessments.all())
    return answer(
        request,
        partial(choosing.choose_subjects, plan=page.plan),
        SubjectsForm(posted(request), subjects=page.plan.subjects, initial={"names": listed}),
        template="plan/choose_subjects.html",
        facts={"page": page},
        then=redirect("publish_plan", code),
    )


# -- Tying a plan's bare names to the roster, and taking that back.


@require_http_methods(["GET", "POST"])
def tie_names(request: MemberRequest, code: str) -> HttpResponse:
    plan = page_for(request, code, TIE_NAMES).plan
    names, matching = list(bare_names(plan)), Matching(plan)
    untied = [assessment for assessment in names if assessment.mandate_id is None]
    tied = [assessment for assessment in names if assessment.mandate_id]
    has_deputies = bool(matching.mandates or (matching.waiting and matching.placed))
    return answer(
        request,
        partial(tie_names_actions.tie_names, plan=plan),
        TiesForm(posted(request), names=untied, matching=matching),
        template="plan/tie_names.html",
        facts={"plan": plan, "tied": tied, "has_deputies": has_deputies, "day": heard_on(plan)},
        message=_("Linked. The meeting counts as these deputies' report for the term."),
        then=redirect("tie_names", code),
        edits=False,
    )


@require_POST
def untie_name(request: MemberRequest, code: str) -> HttpResponse:
    assessment = get_object_or_404(assessments_opened_by(request.membership), code=code)
    assessment = tie_names_actions.untie_name(assessment=assessment, by=request.membership)
    messages.success(request, _("%(name)s is no longer linked to the roster.") % {"name": assessment})
    return redirect("tie_names", assessment.plan.code)
