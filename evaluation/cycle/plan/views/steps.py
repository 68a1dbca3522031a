from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.views.decorators.http import require_POST

from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan import actions
from evaluation.cycle.plan.presenters.later_steps import page_of_step
from evaluation.cycle.plan.views.common import plans_for


@require_POST
def add_step(request: MemberRequest, code: str) -> HttpResponse:
    """Take an optional step and go to where it is done."""
    plan = get_object_or_404(plans_for(request), code=code)
    step = actions.add_step(plan=plan, name=request.POST.get("step", ""), by=request.membership)
    return redirect(page_of_step(plan, step.name))


@require_POST
def drop_step(request: MemberRequest, code: str) -> HttpResponse:
    plan = get_object_or_404(plans_for(request), code=code)
    actions.drop_step(plan=plan, name=request.POST.get("step", ""), by=request.membership)
    return redirect(f"{reverse('plan', args=[plan.code])}#later-steps")
