"""The assignment meeting (交办会): choose units for each suggestion, then assign them in bulk."""

from django.contrib import messages
from django.db.models import Max
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.html import format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods

from documents.errors import Refusal
from evaluation.roster.models import Department
from evaluation.roster.requests import MemberRequest
from evaluation.suggestion import actions
from evaluation.suggestion.earlier import proposals
from evaluation.suggestion.queries import visible_to
from evaluation.suggestion.states import WITH_THE_DEPARTMENT
from evaluation.suggestion.transitions import HAND_OVER

A_TABLE = 50  # suggestions shown at once; more appear as these are assigned


@require_http_methods(["GET", "POST"])
def hand_over_meeting(request: MemberRequest) -> HttpResponse:
    """`lead-17` is suggestion 17's lead unit and `help-17` a supporting unit. Rows with no lead unit are skipped."""
    by = request.membership
    HAND_OVER.permit_role(by)
    waiting = HAND_OVER.open_to(by).order_by("series", "number")
    departments = {str(one.pk): one for one in Department.objects.filter(congress=by.congress_id).order_by("name")}
    if request.method == "POST":
        done = 0
        for one in waiting.filter(pk__in=[name[5:] for name in request.POST if name[5:].isdecimal()]):
            lead = departments.get(request.POST.get(f"lead-{one.pk}", ""))
            other = departments.get(request.POST.get(f"help-{one.pk}", ""))
            if lead is None:
                continue
            try:
                actions.hand_over(suggestion=one, lead=lead, others=[other] if other else [], by=by)
            except Refusal:  # a colleague got there first; keep their decision
                continue
            done += 1
        messages.success(request, ngettext("%d suggestion assigned.", "%d suggestions assigned.", done) % done)
        return redirect("hand_over_meeting")
    names = format_html_join("", '<option value="{}">{}</option>', ((pk, one.name) for pk, one in departments.items()))
    lines = [(line, _chosen(names, line.department_id)) for line in proposals(by.congress, waiting[:A_TABLE])]
    given = visible_to(by).filter(state__in=WITH_THE_DEPARTMENT).aggregate(last=Max("clock_from"))
    notice = f"hand_over-{given['last']:%Y%m%d}" if given["last"] else ""
    facts = {"lines": lines, "departments": names, "notice": notice}
    return render(request, "suggestion/hand_over_meeting.html", facts)


def _chosen(names: SafeString, department_id: int | None) -> SafeString:
    """Select one of the prerendered options. This avoids rendering forty units for each of fifty rows."""
    return SafeString(names.replace(f'value="{department_id}"', f'value="{department_id}" selected'))
