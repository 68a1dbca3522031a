"""The drafting pages for the ballot and the grades, as amendments of a published plan."""

from typing import Any

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from documents.forms.fields import ReasonField
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.errors import VoteFixesRules
from evaluation.cycle.plan.forms.ballot import BallotForm
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.queries import has_printed_ballots
from evaluation.cycle.plan.transitions import AMEND
from evaluation.cycle.plan.views.common import page_for
from evaluation.cycle.plan.views.grading_page import GradingPage


def _page(request: MemberRequest, code: str) -> PlanPage:
    page = page_for(request, code, AMEND)
    if request.method == "GET" and has_printed_ballots(page.plan):
        raise VoteFixesRules
    return page


def _amended() -> str:
    return _("Amendment recorded. If you have printed blank ballots or tally sheets, print them again.")


@require_http_methods(["GET", "POST"])
def amend_grading(request: MemberRequest, code: str) -> HttpResponse:
    page, tries = _page(request, code), "try" in request.POST
    grading = GradingPage(page.plan, posted(request), tries=tries, reason=ReasonField())
    context = {"page": page, "grading": grading, "tries": tries}
    if tries:
        return render(request, "plan/grading_live.html" if request.htmx else "plan/edit_grading.html", context)

    def amend(by: Membership, reason: str, **_typed: Any) -> None:
        actions.amend_plan(plan=page.plan, reason=reason, by=by, **grading.form.changes())

    return answer(
        request,
        amend,
        grading.form,
        template="plan/edit_grading.html",
        facts=context,
        message=_amended(),
        then=redirect("plan", code),
    )


@require_http_methods(["GET", "POST"])
def amend_ballot(request: MemberRequest, code: str) -> HttpResponse:
    page = _page(request, code)
    plan = page.plan
    form = BallotForm(
        posted(request), parameters=plan.parameters, lock_version=plan.lock_version, subjects=plan.subjects
    )
    form.fields["reason"] = ReasonField()

    def amend(by: Membership, parameters: dict[str, Any], lock_version: int) -> None:
        of_ballot = {key: entry for key, entry in parameters.items() if key != "evaluators"}  # who votes is frozen
        reason = request.POST["reason"]
        actions.amend_plan(plan=plan, lock_version=lock_version, parameters=of_ballot, reason=reason, by=by)

    return answer(
        request,
        amend,
        form,
        template="plan/edit_ballot.html",
        facts={"page": page},
        message=_amended(),
        then=redirect("plan", code),
    )
