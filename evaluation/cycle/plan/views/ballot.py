"""The page on which a draft chooses its ballot."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.forms.ballot import BallotForm
from evaluation.cycle.plan.transitions import EDIT
from evaluation.cycle.plan.views.common import page_for


@require_http_methods(["GET", "POST"])
def edit_ballot(request: MemberRequest, code: str) -> HttpResponse:
    page = page_for(request, code, EDIT)
    return answer(
        request,
        partial(actions.edit_plan, plan=page.plan),
        BallotForm(
            posted(request),
            parameters=page.plan.parameters,
            lock_version=page.plan.lock_version,
            subjects=page.plan.subjects,
        ),
        template="plan/edit_ballot.html",
        facts={"page": page},
        message=_("Ballot saved."),
        then=redirect("edit_grading", code),
    )
