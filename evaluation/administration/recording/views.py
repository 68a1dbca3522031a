"""The list of recordings, and one with its scans and dispute."""

from functools import partial

from django.http import FileResponse, Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe

from evaluation.administration.log.labels import words_of
from evaluation.administration.recording import actions
from evaluation.administration.recording.forms import AnswerForm, DisputeForm, ScansForm
from evaluation.administration.recording.queries import is_sealed, listed_for, may_read, may_read_papers, recordings
from evaluation.administration.recording.tables import RecordingsTable
from evaluation.administration.recording.transitions import ANSWER, CHANGE_SCANS, DISPUTE
from evaluation.base.core.models import Recording
from evaluation.base.core.tables import render_list
from evaluation.base.core.transitions import allowed
from evaluation.base.core.views import answer
from evaluation.base.roster.requests import MemberRequest

PAGE = "recording/recording.html"


@require_safe
def list_recordings(request: MemberRequest) -> HttpResponse:
    table = RecordingsTable(listed_for(request.membership).order_by("-pk"))
    return render_list(request, table, "recording/list_recordings.html")


def _readable(request: MemberRequest, code: str) -> Recording:
    entry = get_object_or_404(recordings(), code=code)
    if not may_read(request.membership, entry):
        raise Http404
    return entry


def _context(request: MemberRequest, entry: Recording) -> dict[str, object]:
    with_papers = may_read_papers(request.membership, entry)
    may_change = with_papers and allowed(request.membership, CHANGE_SCANS, entry) and not is_sealed(entry)
    details = [
        (_("Recorded for"), entry.owner),
        (_("Relates to"), entry.about),
        (_("Day on which it happened"), date_format(entry.happened_on)),
        (_("Entered by"), entry.entered_by.user),
        (_("Entered on"), date_format(timezone.localtime(entry.entered_at), "DATETIME_FORMAT")),
        (_("Note on the entry"), entry.note if with_papers else ""),
    ]
    return {
        "recording": entry,
        "with_papers": with_papers,
        "what": words_of(entry.action),
        "details": [(name, value) for name, value in details if value],
        "dispute_form": DisputeForm() if allowed(request.membership, DISPUTE, entry) else None,
        "scans_form": ScansForm(recording=entry) if may_change else None,
        "answer_form": AnswerForm() if allowed(request.membership, ANSWER, entry) else None,
    }


@require_safe
def recording(request: MemberRequest, code: str) -> HttpResponse:
    return render(request, PAGE, _context(request, _readable(request, code)))


@require_safe
def recording_scan(request: MemberRequest, code: str, number: int) -> FileResponse:
    """Photos were encoded anew, so they may be shown. Everything else is a download."""
    entry = _readable(request, code)
    if not may_read_papers(request.membership, entry):
        raise Http404
    scan = get_object_or_404(entry.scans, pk=number)
    return FileResponse(scan.file.open("rb"), as_attachment=not scan.is_photo, filename=scan.name)


@require_POST
def dispute_recording(request: MemberRequest, code: str) -> HttpResponse:
    entry = _readable(request, code)
    DISPUTE.permit(request.membership, entry)
    return answer(
        request,
        partial(actions.dispute_recording, recording=entry),
        DisputeForm(request.POST),
        template=PAGE,
        facts=partial(_context, request, entry),
        name="dispute_form",
        message=_("The office has been asked to check this entry."),
        then=redirect("recording", code),
    )


@require_POST
def answer_dispute(request: MemberRequest, code: str) -> HttpResponse:
    entry = _readable(request, code)
    ANSWER.permit(request.membership, entry)
    return answer(
        request,
        partial(actions.answer_dispute, recording=entry),
        AnswerForm(request.POST),
        template=PAGE,
        facts=partial(_context, request, entry),
        name="answer_form",
        message=_("Answer submitted."),
        then=redirect("recording", code),
    )


@require_POST
def change_scans(request: MemberRequest, code: str) -> HttpResponse:
    entry = _readable(request, code)
    CHANGE_SCANS.permit(request.membership, entry)
    if not may_read_papers(request.membership, entry):
        raise Http404
    return answer(
        request,
        partial(actions.change_scans, recording=entry),
        ScansForm(request.POST, request.FILES, recording=entry),
        template=PAGE,
        facts=partial(_context, request, entry),
        name="scans_form",
        message=_("Scans saved."),
        then=redirect("recording", code),
    )
