"""The button beside a problem of the office's list of earlier reports."""

from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from evaluation.base.core.views import only_who_may
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.rectification.actions import earlier
from evaluation.cycle.rectification.queries import earlier_problems
from evaluation.cycle.rectification.transitions import SETTLE_EARLIER


@require_POST
@only_who_may(SETTLE_EARLIER)
def settle_earlier_problem(request: MemberRequest, number: int) -> HttpResponse:
    """Mark the problem as done, with `drop` as discontinued, or with `reopen` as open again."""
    report = get_object_or_404(earlier_problems(request.membership), pk=number, is_rectified=False)
    is_settled = "reopen" not in request.POST
    earlier.settle_earlier_problem(
        report=report, is_settled=is_settled, is_dropped="drop" in request.POST, by=request.membership
    )
    messages.success(
        request,
        _("Recorded. It can be reopened under “All”.") if is_settled else _("The problem is open again."),
    )
    return redirect(reverse("list_items", fragment="earlier"))
