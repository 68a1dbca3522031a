"""The pages on which an own step is added and changed."""

import re
from functools import partial

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.forms.own_step import OwnStepForm
from evaluation.cycle.plan.models import OwnStep, Plan
from evaluation.cycle.plan.own_steps import actions, transitions
from evaluation.cycle.plan.views.common import page_for, plans_for


def step_for(request: MemberRequest, code: str) -> OwnStep:
    """Return the step with this code, if it is of a plan of the reader's office that they may open. Raises Http404."""
    plans = plans_for(request).filter(congress=request.membership.congress_id)
    return get_object_or_404(OwnStep.objects.select_related("plan__congress"), plan__in=plans, code=code)


@require_http_methods(["GET", "HEAD", "POST"])
def add_own_step(request: MemberRequest, code: str) -> HttpResponse:
    """Add a step. With `?clause=`, it is made of a clause of the scheme, and leads back to the scheme's check."""
    plan = page_for(request, code, transitions.ADD_OWN_STEP).plan
    source = _clause(plan, request.GET.get("clause", ""))
    back = redirect("confirm_scheme" if source and not plan.published_at else "plan", code)
    return answer(
        request,
        partial(actions.add_own_step, plan=plan, source=source),
        OwnStepForm(posted(request), plan),
        template="plan/own_step_form.html",
        facts={"plan": plan, "source": source, "back": back.url},
        message=_("Step saved."),
        then=back,
        edits=False,
    )


def _clause(plan: Plan, span: str) -> str:
    """Return the part of the scheme's text that a span such as "120-158" names. Raises Http404 if there is none."""
    if not span:
        return ""
    ends = re.fullmatch(r"([0-9]{1,7})-([0-9]{1,7})", span)
    clause = plan.scheme_text.text[int(ends[1]) : int(ends[2])] if ends and hasattr(plan, "scheme_text") else ""
    if not clause:
        raise Http404
    return clause


@require_http_methods(["GET", "HEAD", "POST"])
def change_own_step(request: MemberRequest, code: str) -> HttpResponse:
    step = step_for(request, code)
    check_form(request, transitions.CHANGE, step)
    back = redirect("plan", step.plan.code)
    return answer(
        request,
        partial(actions.change_own_step, step=step),
        OwnStepForm(posted(request), step.plan, step),
        template="plan/own_step_form.html",
        facts={"plan": step.plan, "step": step, "source": step.source, "back": back.url},
        message=_("Step saved."),
        then=back,
    )
