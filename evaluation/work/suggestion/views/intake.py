"""Sending a session's list and its Word files, and waiting while those are read."""

from typing import Any

from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Max
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from documents.forms.answering import answer_form, posted
from evaluation.base.core.models import Job
from evaluation.base.roster.actions.table_imports import keep_upload
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.work.suggestion.forms.intake import IntakeForm
from evaluation.work.suggestion.importers import SuggestionsImporter
from evaluation.work.suggestion.intake.files import keep_intake
from evaluation.work.suggestion.models import Intake, Suggestion
from evaluation.work.suggestion.transitions import IMPORT


@require_http_methods(["GET", "POST"])
def import_suggestions(request: MemberRequest) -> HttpResponse:
    by = request.membership
    importer = SuggestionsImporter(by)

    @transaction.atomic
    def receive(file: Any, texts: list[Any], **session: Any) -> HttpResponse:
        data = file.read()
        session["series"] = session["series"] or importer.series_of(data, session["raised_on"])
        if not session["series"]:
            raise ValidationError({"series": _("Enter the session: the suggestions on record do not tell it.")})
        keep_intake(by, files=[(text.name, text.read()) for text in texts], **session)
        if not texts:
            return receive_table(importer, file.name, data)
        importer.read(data)  # what is no table is refused before the long wait
        keep_upload(importer, file.name, data)
        return redirect("reading_suggestions")

    form = IntakeForm(posted(request), request.FILES or None)
    sessions = Suggestion.objects.filter(congress=by.congress_id).exclude(series="").values("series")
    facts = {"sessions": sessions.annotate(last=Max("pk")).order_by("-last")}
    return answer_form(request, receive, form, template="suggestion/import.html", facts=facts, then=lambda page: page)


@never_cache
@require_safe
def reading_suggestions(request: MemberRequest) -> HttpResponse:
    """Progress, then the preview."""
    by = request.membership
    IMPORT.permit_role(by)
    intake = get_object_or_404(Intake, by=by)
    table = get_object_or_404(TableImport.objects.defer("data"), by=by, kind=SuggestionsImporter.kind, saved_at=None)
    job = Job.objects.filter(key=intake.job_key).first()
    if job and "HX-Request" in request.headers:
        return render(request, "suggestion/reading_job.html", {"job": job})
    if job and intake.files.filter(is_read=False).exists():
        return render(request, "suggestion/reading.html", {"job": job, "table": table})
    return redirect("table_import", table.pk)
