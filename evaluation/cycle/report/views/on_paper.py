"""Recording one report that arrived on paper, with its scans."""

from django import forms
from django.contrib import messages
from django.http import HttpResponse
from django.shortcuts import redirect
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from documents.forms.answering import posted
from documents.rollback import atomic_with_files
from evaluation.base.core.forms.recording import DAY, offer_recording
from evaluation.base.core.recording import THE_OFFICE, happened_on, recording
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.report import actions
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.transitions import SUBMIT
from evaluation.cycle.report.views.reading import page_of


@atomic_with_files()
def _record(request: MemberRequest, report: DutyReport, by: Membership) -> None:
    """Submit it, and accept it too if that button was pressed: as the clerk's own review, on the same day."""
    submitted = actions.submit_report(report=report, on_paper=True, by=by)
    if request.POST.get("then") == "accept" and not submitted.accepted:
        clerk = recording(by, on=happened_on(by), owner=THE_OFFICE)
        actions.accept_report(report=report, by=clerk)


@require_http_methods(["GET", "POST"])
def record_paper_report(request: MemberRequest, code: str) -> HttpResponse:
    page = page_of(request, code)
    clerk = recording(request.membership, on=timezone.localdate())
    (SUBMIT.permit if request.method == "POST" else SUBMIT.check)(clerk, page.report)
    form = offer_recording(forms.Form(posted(request)), request, SUBMIT, page.report, day=_("Submitted on"))
    form.fields[DAY].required = True
    return answer(
        request,
        lambda by: _record(request, page.report, by),
        form,
        template="report/record_paper_report.html",
        facts={"page": page},
        message=_("Paper reports recorded: %(count)s") % {"count": 1},
        then=redirect("report", code),
    )


@require_POST
def take_back_submission(request: MemberRequest, code: str) -> HttpResponse:
    actions.take_back_submission(report=page_of(request, code).report, by=request.membership)
    messages.success(request, _("The entry has been taken back."))
    return redirect("report", code)
