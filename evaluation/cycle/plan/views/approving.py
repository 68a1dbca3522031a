"""Records a draft's approval. The form is on the publishing page."""

from functools import partial
from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.forms.deputies import ApprovalForm
from evaluation.cycle.plan.from_above import is_left_to_towns
from evaluation.cycle.plan.papers.scheme import approving_body
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.queries import draft_fingerprint
from evaluation.cycle.plan.recognition.approval import passed_by
from evaluation.cycle.plan.transitions import RECORD_APPROVAL
from evaluation.cycle.plan.views.common import page_for


def approval_form(page: PlanPage, data: Any = None) -> ApprovalForm:
    """Uses prefixed field IDs because the page may contain another form."""
    seen = {"seen": draft_fingerprint(page.plan), "body": approving_body(page.plan)}
    known = page.lapsed_approval or (passed_by(page.own_scheme.text) if page.own_scheme else None)
    met = {"body": known.body, "number": known.number, "decided_on": known.decided_on} if known else {}
    return ApprovalForm(data, initial=seen | met, auto_id="approval_%s")


@require_POST
def record_approval(request: MemberRequest, code: str) -> HttpResponse:
    """Which meeting approved the draft, and when."""
    page = page_for(request, code, RECORD_APPROVAL)
    return answer(
        request,
        partial(actions.record_approval, plan=page.plan),
        form := approval_form(page, request.POST),
        template="plan/publish_plan.html",
        facts={"page": page, "approval": form},
        message=_("Approval recorded."),
        then=redirect(reverse("publish_plan", args=[code], query={"down": 1} if is_left_to_towns(page.plan) else None)),
    )
