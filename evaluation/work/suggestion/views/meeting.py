"""The assignment meeting (交办会): choose units for each suggestion, then assign them in bulk."""

import re

from django.contrib import messages
from django.db.models import Max
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.html import format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.http import require_http_methods

from documents.errors import Refusal
from evaluation.base.core.forms.recording import DAY
from evaluation.base.core.lists.natural_order import Natural
from evaluation.base.core.recording import recording
from evaluation.base.core.views import do_each
from evaluation.base.roster.models import Department
from evaluation.base.roster.requests import MemberRequest
from evaluation.work.suggestion.actions.office import hand_over
from evaluation.work.suggestion.forms.bulk import RowForm, SharedForm
from evaluation.work.suggestion.hints.similar_titles import proposals
from evaluation.work.suggestion.models import Suggestion
from evaluation.work.suggestion.queries import visible_to
from evaluation.work.suggestion.states import WITH_THE_DEPARTMENT
from evaluation.work.suggestion.transitions import HAND_OVER

A_TABLE = 50  # suggestions shown at once where more than twice as many wait; more appear as these are assigned


@require_http_methods(["GET", "POST"])
def hand_over_meeting(request: MemberRequest) -> HttpResponse:
    """`lead-17` is suggestion 17's lead unit and `help-17` a supporting unit. Rows with no lead unit are skipped."""
    by = request.membership
    HAND_OVER.permit_role(by)
    waiting = HAND_OVER.open_to(by).order_by(Natural("series"), "number")
    departments = {
        str(one.pk): one for one in Department.objects.filter(congress=by.congress_id).order_by(Natural("name"))
    }
    form = SharedForm(request, day=_("Assigned on"))
    if form.is_valid():
        units = {name: departments[value] for name, value in request.POST.dict().items() if value in departments}
        chosen = [name[5:] for name in units if re.fullmatch(r"lead-[1-9][0-9]*", name)]
        by_name = {unit.name: [unit] for unit in departments.values()}

        def assign(one: Suggestion) -> None:
            others = [other] if (other := units.get(f"help-{one.pk}")) else []
            listed = [unit for name in one.listed_units.splitlines() for unit in by_name.get(name, ())]
            if listed[1:2] == others:  # the page has room for one, and names the rest
                others = listed[1:]
            own_day = RowForm({"day": request.POST.get(f"day-{one.pk}")})
            if not own_day.is_valid():
                raise Refusal(what=str(own_day.errors["day"][0]))
            day = own_day.cleaned_data["day"] or form.cleaned_data[DAY] or timezone.localdate()
            acting = by if day == timezone.localdate() else recording(by, on=day)
            hand_over(suggestion=one, lead=units[f"lead-{one.pk}"], others=others, by=acting)

        if done := do_each(request, assign, waiting.filter(pk__in=chosen), chosen=len(chosen)):
            messages.success(request, ngettext("%d suggestion assigned.", "%d suggestions assigned.", done) % done)
        return redirect(form.next_page)
    names = format_html_join("", '<option value="{}">{}</option>', ((pk, one.name) for pk, one in departments.items()))
    total = waiting.count()
    lines = [
        (line, _chosen(names, line.department_id), _chosen(names, line.supporting_id))
        for line in proposals(by.congress, waiting[: total if total <= 2 * A_TABLE else A_TABLE])
    ]
    given = visible_to(by).filter(state__in=WITH_THE_DEPARTMENT).aggregate(last=Max("clock_from"))
    last_day = f"{given['last']:%Y%m%d}" if given["last"] else ""
    facts = {"lines": lines, "form": form, "notice": last_day and f"hand_over-{last_day}", "last_day": last_day}
    facts["more"] = total - len(lines)
    return render(request, "suggestion/hand_over_meeting.html", facts, status=422 if form.errors else 200)


def _chosen(names: SafeString, department_id: int | None) -> SafeString:
    """Select one of the prerendered options. This avoids rendering forty units for each of fifty rows."""
    return SafeString(names.replace(f'value="{department_id}"', f'value="{department_id}" selected'))
