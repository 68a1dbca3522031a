"""The list of a draft whose subjects are not deputies."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.actions.bare_names import TypedName
from evaluation.cycle.plan.forms.subjects import SubjectsForm, as_lines
from evaluation.cycle.plan.transitions import CHOOSE_SUBJECTS
from evaluation.cycle.plan.views.common import page_for


@require_http_methods(["GET", "POST"])
def choose_subjects(request: MemberRequest, code: str) -> HttpResponse:
    """Answers at the address of `choose_deputies`."""
    page = page_for(request, code, CHOOSE_SUBJECTS)
    listed = as_lines(TypedName(about.name, about.post) for about in page.plan.assessments.all())
    return answer(
        request,
        partial(actions.choose_subjects, plan=page.plan),
        SubjectsForm(posted(request), subjects=page.plan.subjects, initial={"names": listed}),
        template="plan/choose_subjects.html",
        facts={"page": page},
        then=redirect("publish_plan", code),
    )
