"""A draft written as its text."""

from functools import partial

from django.http import HttpResponse
from django.shortcuts import redirect
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.core.views import answer
from evaluation.plan import actions
from evaluation.plan.forms.writing import OwnTextForm, WritingForm
from evaluation.plan.transitions import EDIT
from evaluation.plan.views.common import page_for
from evaluation.roster.requests import MemberRequest


@require_http_methods(["GET", "POST"])
def write_plan(request: MemberRequest, code: str) -> HttpResponse:
    """The sentences of the 实施方案, with its blanks to fill. `?text=own`: the office's own text, to be revised."""
    page = page_for(request, code, EDIT)
    if request.GET.get("text") == "own" and page.has_former_text:
        own = OwnTextForm(posted(request), plan=page.plan)
        return answer(
            request,
            partial(actions.edit_plan, plan=page.plan),
            own,
            template="plan/write_plan.html",
            facts=lambda: {"page": page, "to_check": own.to_check()},
            then=redirect("plan", code),
            edits=page.own_scheme is not None,
        )
    form = WritingForm(posted(request), plan=page.plan)
    return answer(
        request,
        lambda by, **_typed: actions.edit_plan(plan=page.plan, by=by, step="edit_schedule", **form.changes()),
        form,
        template="plan/write_plan.html",
        facts={"page": page},
        then=redirect("choose_deputies", code),
    )
