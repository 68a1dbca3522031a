"""The upload of many files for the sheet, and the progress of reading them."""

from django.core.files.uploadedfile import UploadedFile
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import posted
from evaluation.base.core.models import Job
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import plans_opened_by
from evaluation.cycle.report import actions
from evaluation.cycle.report.forms import BatchForm
from evaluation.cycle.report.models import ReportBatch
from evaluation.cycle.report.transitions import TAKE_FILES


def _plan_of(request: MemberRequest, code: str) -> Plan:
    plan = get_object_or_404(plans_opened_by(request.membership), code=code)
    check_form(request, TAKE_FILES, plan)
    return plan


@require_http_methods(["GET", "POST"])
def upload_reports(request: MemberRequest, code: str) -> HttpResponse:
    """Take many Word files in one go; they are read in the background, and shown on the sheet."""
    plan = _plan_of(request, code)

    def keep(*, documents: list[UploadedFile[bytes]], by: Membership) -> ReportBatch:
        given = [(file.name or "", file.read()) for file in documents]
        return actions.store_files(plan=plan, files=given, by=by)

    return answer(
        request,
        keep,
        BatchForm(posted(request), request.FILES or None),
        template="report/upload_reports.html",
        facts={"plan": plan},
        then=redirect("report_sheet", code),
    )


@require_safe
def batch_progress(request: MemberRequest, code: str, number: int) -> HttpResponse:
    """The progress fragment polled while files are read."""
    batch = get_object_or_404(ReportBatch, plan=_plan_of(request, code), by=request.membership, pk=number)
    job = Job.objects.filter(key=batch.job_key).first()
    if "HX-Request" in request.headers and job and job.state == Job.State.DONE:
        return HttpResponse(headers={"HX-Redirect": reverse("report_sheet", args=[code])})
    return render(request, "report/batch_job.html", {"batch": batch, "job": job})
