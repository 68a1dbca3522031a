"""Recording a suggestion that came on paper."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.recording import recording
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.suggestion.actions.raisers import record_paper, record_revised_paper
from evaluation.work.suggestion.forms.paper import PaperForm
from evaluation.work.suggestion.queries import returned_papers
from evaluation.work.suggestion.transitions import EDIT, WRITE

PAGE = "suggestion/record_paper.html"


@require_http_methods(["GET", "POST"])
def record_paper_suggestion(request: MemberRequest) -> HttpResponse:
    by = request.membership
    WRITE.permit_role(recording(by, on=timezone.localdate()))
    return answer(
        request,
        record_paper,
        PaperForm(posted(request), request.FILES or None, by=by),
        template=PAGE,
        facts=lambda: {"returned": returned_papers(by)},
        message=_("Recorded as submitted."),
        then=lambda submitted: redirect("suggestion", submitted.code),
    )


@require_http_methods(["GET", "POST"])
def record_revised_suggestion(request: MemberRequest, code: str) -> HttpResponse:
    by = request.membership
    draft = get_object_or_404(returned_papers(by), code=code)
    check_form(request, EDIT, draft)
    return answer(
        request,
        partial(record_revised_paper, suggestion=draft),
        PaperForm(posted(request), request.FILES or None, by=by, suggestion=draft),
        template=PAGE,
        facts={"suggestion": draft},
        message=_("Recorded as submitted."),
        then=redirect("suggestion", code),
    )
