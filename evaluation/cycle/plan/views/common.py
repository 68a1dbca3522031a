"""What every view of a plan does first."""

from django.db.models import QuerySet
from django.http import Http404
from django.shortcuts import get_object_or_404

from evaluation.base.core.transitions import Transition
from evaluation.base.core.views import check_form
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.presenters.plan import PlanPage
from evaluation.cycle.plan.queries import OPENING, plans_seen_by


def plans_for(request: MemberRequest) -> QuerySet[Plan]:
    """The plans that the user may open. Raises Http404 for roles without access to the plan list."""
    if request.membership.role not in OPENING:
        raise Http404
    return plans_seen_by(request.membership)


def page_of(request: MemberRequest, code: str) -> PlanPage:
    """The plan behind a code, if this reader may see it. Raises Http404."""
    plan = get_object_or_404(plans_for(request).select_related("scheme_text"), code=code)
    step = request.resolver_match.url_name if request.resolver_match else ""
    return PlanPage(plan, request.membership, request.GET.get("page", "1"), step or "")


def page_for(request: MemberRequest, code: str, transition: Transition[Plan]) -> PlanPage:
    """The plan whose form for `transition` is opened or sent. Raises the refusal of a form that cannot be used."""
    page = page_of(request, code)
    check_form(request, transition, page.plan)
    return page
