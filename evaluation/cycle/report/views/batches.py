"""The upload of many files for the sheet, and the progress of reading them."""

from django.core.files.uploadedfile import UploadedFile
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, render
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from evaluation.base.core.models import Job
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.core.undoing.reversals import page_by_code
from evaluation.base.core.views import check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.queries import plans_opened_by
from evaluation.cycle.report import actions
from evaluation.cycle.report.forms import BatchForm
from evaluation.cycle.report.models import ReportBatch
from evaluation.cycle.report.transitions import TAKE_FILES


def _plan_of(request: MemberRequest, code: str) -> Plan:
    return get_object_or_404(plans_opened_by(request.membership), code=code)


def _store_files(*, plan: Plan, documents: list[UploadedFile[bytes]], by: Membership) -> ReportBatch:
    """Store many Word files. They are read in the background, and shown on the sheet."""
    return actions.store_files(plan=plan, files=[(file.name or "", file.read()) for file in documents], by=by)


upload_reports = ActionPage(
    _store_files,
    BatchForm,
    row=_plan_of,
    transition=TAKE_FILES,
    title=lambda plan: _("Bulk import reports for %(year)s") % {"year": plan.year},
    button=_("Read files"),
    back=page_by_code("report_sheet"),
    trail=_("Reports received and reviewed"),
)


@require_safe
def batch_progress(request: MemberRequest, code: str, number: int) -> HttpResponse:
    """The progress fragment polled while files are read."""
    plan = _plan_of(request, code)
    check_form(request, TAKE_FILES, plan)
    batch = get_object_or_404(ReportBatch, plan=plan, by=request.membership, pk=number)
    job = Job.objects.filter(key=batch.job_key).first()
    if "HX-Request" in request.headers and job and job.state == Job.State.DONE:
        return HttpResponse(headers={"HX-Redirect": reverse("report_sheet", args=[code])})
    return render(request, "report/batch_job.html", {"batch": batch, "job": job})
