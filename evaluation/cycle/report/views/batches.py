"""Bulk upload views: the files for the sheet, and the older page that saves them without a review."""

from functools import partial

from django.contrib import messages
from django.core.files.uploadedfile import UploadedFile
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from evaluation.base.core.models import Job
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import plans_opened_by
from evaluation.cycle.report import actions
from evaluation.cycle.report.actions.batches import TakenFile
from evaluation.cycle.report.forms import BatchForm, OwnersForm
from evaluation.cycle.report.models import ReportBatch
from evaluation.cycle.report.owners import BatchPage
from evaluation.cycle.report.transitions import TAKE_FILES


def _plan_of(request: MemberRequest, code: str) -> Plan:
    plan = get_object_or_404(plans_opened_by(request.membership), code=code)
    check_form(request, TAKE_FILES, plan)
    return plan


@require_http_methods(["GET", "POST"])
def upload_reports(request: MemberRequest, code: str) -> HttpResponse:
    """Take many Word files in one go; they are read in the background, and shown on the sheet."""
    plan = _plan_of(request, code)

    def keep(*, documents: list[UploadedFile], by: Membership) -> ReportBatch:
        given = [(file.name or "", file.read()) for file in documents]
        return actions.store_files(plan=plan, files=given, by=by, adds=True)

    return answer(
        request,
        keep,
        BatchForm(posted(request), request.FILES or None),
        template="report/upload_reports.html",
        facts={"plan": plan},
        then=redirect("report_sheet", code),
    )


@never_cache
@require_http_methods(["GET", "POST"])
def report_batch(request: MemberRequest, code: str, number: int) -> HttpResponse:
    """Take the POST of a page that the sheet has replaced: each file's deputy, and whether to submit."""
    plan = _plan_of(request, code)
    batch = ReportBatch.objects.filter(plan=plan, by=request.membership, pk=number).first()
    if batch is None:  # e.g. after the browser's Back button
        messages.info(request, _("These files have already been imported or replaced. They were not imported again."))
        return redirect("report_sheet", code)
    if request.method != "POST":
        return redirect("report_sheet", code)
    page = BatchPage(batch)
    if not page.is_read:
        return render(request, "report/batch_progress.html", {"plan": plan, "page": page})
    return answer(
        request,
        partial(actions.take_batch, batch=batch, hand_in=request.POST.get("then") == "hand_in"),
        OwnersForm(posted(request), page=page),
        template="report/report_batch.html",
        facts={"plan": plan, "page": page},
        then=partial(_show_summary, request),
        edits=False,
    )


@require_safe
def batch_progress(request: MemberRequest, code: str, number: int) -> HttpResponse:
    """The progress fragment polled while files are read."""
    batch = get_object_or_404(ReportBatch, plan=_plan_of(request, code), by=request.membership, pk=number)
    job = Job.objects.filter(key=batch.job_key).first()
    if "HX-Request" in request.headers and job and job.state == Job.State.DONE:
        return HttpResponse(headers={"HX-Redirect": reverse("report_sheet", args=[code])})
    return render(request, "report/batch_job.html", {"batch": batch, "job": job})


def _show_summary(request: MemberRequest, taken: list[TakenFile]) -> HttpResponse:
    saved, handed_in = sum(one.saved for one in taken), sum(one.handed_in for one in taken)
    message = ngettext("%(count)s report saved.", "%(count)s reports saved.", saved) % {"count": saved}
    if handed_in:
        addition = ngettext("%(count)s has been submitted.", "%(count)s have been submitted.", handed_in)
        message = f"{message} {addition % {'count': handed_in}}"
    messages.success(request, message)
    for one in taken:
        if one.refusal is not None:
            deputy = one.report.assessment.subject.name
            messages.warning(request, _("%(name)s: %(reason)s") % {"name": deputy, "reason": one.refusal})
    return redirect("list_reports")
