"""Downloading the file in which a report arrived, and adding it to an earlier report."""

from django.core.files.uploadedfile import UploadedFile
from django.http import FileResponse, HttpResponse
from django.shortcuts import get_object_or_404, redirect
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_safe

from documents.finals import media_type
from documents.forms.answering import posted
from evaluation.base.core.forms.scans import is_document
from evaluation.base.core.views import answer, check_form
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.report import actions
from evaluation.cycle.report.actions import read_report
from evaluation.cycle.report.forms import OriginalForm
from evaluation.cycle.report.transitions import ADD_ORIGINAL
from evaluation.cycle.report.views.reading import page_of


@require_safe
def report_original(request: MemberRequest, code: str, number: int) -> FileResponse:
    """For whoever reads the report, and only ever as a download."""
    original = get_object_or_404(page_of(request, code).report.originals, pk=number)
    name = original.name
    return FileResponse(original.file.open("rb"), as_attachment=True, filename=name, content_type=media_type(name))


@require_http_methods(["GET", "POST"])
def add_original(request: MemberRequest, code: str) -> HttpResponse:
    page = page_of(request, code)
    check_form(request, ADD_ORIGINAL, page.report)

    def add(*, file: UploadedFile[bytes], by: Membership) -> None:
        name, data = file.name or "", file.read()
        if not is_document(name, data):
            read_report(data, name)  # refuses what is no text either
        actions.add_original(report=page.report, data=data, file_name=name, by=by)

    return answer(
        request,
        add,
        OriginalForm(posted(request), request.FILES or None),
        template="report/add_original.html",
        facts={"page": page},
        message=_("The original has been added."),
        then=redirect("report", code),
    )
