"""The one button that starts a plan from that of the congress above."""

from django.contrib import messages
from django.http import Http404, HttpResponse
from django.shortcuts import redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from evaluation.base.core.views import only_who_may
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.actions.take_over_plan import take_over_plan as take_over
from evaluation.cycle.plan.from_above import plans_from_above
from evaluation.cycle.plan.transitions import CREATE


@require_POST
@only_who_may(CREATE)
def take_over_plan(request: MemberRequest, code: str) -> HttpResponse:
    by = request.membership
    plan = next((offered for offered in plans_from_above(by.congress) if offered.code == code), None)
    if plan is None:
        raise Http404
    draft = take_over(plan=plan, by=by)
    messages.success(request, _("Rules and dates taken over. Now choose the deputies."))
    return redirect("choose_deputies", draft.code)
