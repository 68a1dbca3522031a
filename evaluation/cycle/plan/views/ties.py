"""Tying a plan's bare names to the roster, and taking that back."""

from functools import partial

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.forms.ties import TiesForm
from evaluation.cycle.plan.queries import assessments_opened_by
from evaluation.cycle.plan.selection.matching import Matching, bare_names
from evaluation.cycle.plan.selection.proposal import heard_on
from evaluation.cycle.plan.transitions import TIE_NAMES
from evaluation.cycle.plan.views.common import page_for


@require_http_methods(["GET", "POST"])
def tie_names(request: MemberRequest, code: str) -> HttpResponse:
    plan = page_for(request, code, TIE_NAMES).plan
    names, matching = list(bare_names(plan)), Matching(plan)
    untied = [assessment for assessment in names if assessment.mandate_id is None]
    tied = [assessment for assessment in names if assessment.mandate_id]
    has_deputies = bool(matching.mandates or (matching.waiting and matching.placed))
    return answer(
        request,
        partial(actions.tie_names, plan=plan),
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
    assessment = actions.untie_name(assessment=assessment, by=request.membership)
    messages.success(request, _("%(name)s is no longer linked to the roster.") % {"name": assessment})
    return redirect("tie_names", assessment.plan.code)
