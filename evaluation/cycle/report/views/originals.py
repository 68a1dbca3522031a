"""Downloading the file in which a report arrived, and adding it to an earlier report."""

from django.core.files.uploadedfile import UploadedFile
from django.http import FileResponse
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from documents.finals import media_type
from evaluation.base.core.forms.scans import is_document
from evaluation.base.core.pages.action_page import ActionPage
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.report import actions
from evaluation.cycle.report.actions import read_report
from evaluation.cycle.report.forms import OriginalForm
from evaluation.cycle.report.models import DutyReport
from evaluation.cycle.report.transitions import ADD_ORIGINAL
from evaluation.cycle.report.views.reading import page_of


@require_safe
def report_original(request: MemberRequest, code: str, number: int) -> FileResponse:
    """For whoever reads the report, and only ever as a download."""
    original = get_object_or_404(page_of(request, code).report.originals, pk=number)
    name = original.name
    return FileResponse(original.file.open("rb"), as_attachment=True, filename=name, content_type=media_type(name))


def _add_file(*, report: DutyReport, file: UploadedFile[bytes], by: Membership) -> None:
    name, data = file.name or "", file.read()
    if not is_document(name, data):
        read_report(data, name)  # refuses what is no text either
    actions.add_original(report=report, data=data, file_name=name, by=by)


add_original = ActionPage(
    _add_file,
    OriginalForm,
    row=lambda request, code: page_of(request, code).report,
    transition=ADD_ORIGINAL,
    title=lambda report: _("Add the original of %(name)s's report") % {"name": report.assessment.subject.name},
    button=_("Add the original"),
    back=lambda report: reverse("report", args=[report.assessment.code]),
    trail=_("Back to report"),
    message=_("The original has been added."),
)
