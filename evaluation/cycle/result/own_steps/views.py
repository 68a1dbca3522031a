"""The page of an own step: a sheet for the office, and for everybody else the records that they may read."""

from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from evaluation.base.core.transitions import allowed_among
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.own_steps.declaring import counted_deadline
from evaluation.cycle.plan.own_steps.transitions import CHANGE
from evaluation.cycle.plan.own_steps.wording import counted_words
from evaluation.cycle.plan.states import IN_FORCE
from evaluation.cycle.plan.views.own_steps import step_for
from evaluation.cycle.result.own_steps.queries import files_of, records_visible_to
from evaluation.cycle.result.own_steps.sheet import StepSheet
from evaluation.cycle.result.own_steps.transitions import RECORD_STEP


@require_http_methods(["GET", "HEAD", "POST"])
def own_step(request: MemberRequest, code: str) -> HttpResponse:
    by, step = request.membership, step_for(request, code)
    possible, due = allowed_among(by, (RECORD_STEP, CHANGE), step), counted_deadline(step)
    facts = {
        "step": step,
        "counted": counted_words(due) if due else "",
        "may_change": CHANGE in possible,
        "has_table": RECORD_STEP.role_may(by) and step.plan.state in IN_FORCE,
    }
    if request.method == "POST":
        RECORD_STEP.permit(by, step)
    elif RECORD_STEP not in possible:
        records = (
            records_visible_to(by).filter(step=step).select_related("step", "assessment__mandate__deputy", "group")
        )
        files = files_of(records)
        rows = [(record, files.get(record.pk, ())) for record in records]
        return render(request, "result/own_step.html", {**facts, "records": rows})
    sheet = StepSheet(request, step)
    return answer(
        request,
        sheet.save,
        sheet,
        template="result/own_step.html",
        facts=facts,
        message=_("Entry saved."),
        then=redirect("own_step", code),
    )
