"""Recording the stages of a running plan that were done on paper."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.forms.paper_stages import PaperStagesForm
from evaluation.cycle.plan.transitions import RECORD_PAPER_STAGES
from evaluation.cycle.plan.views.common import page_for


@require_http_methods(["GET", "POST"])
def record_paper_stages(request: MemberRequest, code: str) -> HttpResponse:
    page = page_for(request, code, RECORD_PAPER_STAGES)
    return answer(
        request,
        partial(actions.record_paper_stages, plan=page.plan),
        PaperStagesForm(posted(request), plan=page.plan),
        template="plan/record_paper_stages.html",
        facts={"page": page},
        message=_("Stages done on paper saved. To-dos have been updated."),
        then=redirect("year_of", code),
    )
