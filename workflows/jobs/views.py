"""The views for a background export: its progress and its file. Only the user who requested it can open them."""

from django.core.files.storage import default_storage
from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.views.decorators.http import require_safe

from evaluation.base.core.lists.long_exports import MAKE_LIST
from evaluation.base.core.models import Job
from evaluation.base.roster.requests import MemberRequest


@require_safe
def list_file(request: MemberRequest, number: int) -> HttpResponse:
    job = _job(request, number)
    if request.htmx and job.state == Job.State.DONE:  # reload, since the full page has the download link
        return HttpResponse(headers={"HX-Refresh": "true"})
    return render(request, "lists/progress.html" if request.htmx else "lists/list_file.html", {"job": job})


@require_safe
def save_list_file(request: MemberRequest, number: int) -> FileResponse:
    job = _job(request, number)
    if "file" not in job.facts:
        raise Http404
    file = default_storage.open(job.facts["file"], "rb")
    return FileResponse(file, as_attachment=True, filename=f"{job.facts['title']}.xlsx")


def _job(request: MemberRequest, number: int) -> Job:
    return get_object_or_404(Job, pk=number, kind=MAKE_LIST, facts__by=request.membership.pk)
