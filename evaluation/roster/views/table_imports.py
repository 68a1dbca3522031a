"""The preview, confirmation and undoing of every table but the rosters, which are also compared with the lists."""

from functools import partial

from django.contrib import messages
from django.db.models import Q
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils.html import format_html
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from documents.errors import Refusal
from evaluation.core.models import Job
from evaluation.core.views import answer
from evaluation.roster.actions import table_imports as actions
from evaluation.roster.errors import DoneBefore, PreviewGone
from evaluation.roster.forms.table_answers import answers_given
from evaluation.roster.forms.tables import UndoForm
from evaluation.roster.importing import Importer, importer_of
from evaluation.roster.models import TableImport
from evaluation.roster.parsing.records import Reading
from evaluation.roster.presenters.table_import import ImportPage
from evaluation.roster.requests import MemberRequest
from evaluation.roster.transitions import UNDO_TABLE_IMPORT
from evaluation.roster.wording import reason_with_cell

MOST_WARNINGS = 5


def receive_table(request: MemberRequest, importer: Importer, file_name: str, data: bytes) -> HttpResponse:
    """Answer an upload with its preview. Raises UnreadableTable.

    The pages send `preview`. A program that does not has a table without errors saved at once.
    """
    reading = importer.read(data, checked="preview" not in request.POST)
    table = actions.keep_upload(importer, file_name, data)
    if "preview" in request.POST:
        return redirect("table_import", table.pk)
    if reading.errors:
        return _preview(request, importer, table, reading, status=422)
    for finding in reading.warnings[:MOST_WARNINGS]:
        messages.warning(request, reason_with_cell(finding, reading.findings))
    return _save(request, importer, table, reading)


@never_cache
@require_http_methods(["GET", "POST"])
def table_import(request: MemberRequest, number: int) -> HttpResponse:
    """The preview. Whichever button is pressed, all that was typed or chosen is kept."""
    by = request.membership
    table = TableImport.objects.filter(
        Q(by=by) | Q(UNDO_TABLE_IMPORT.who(by), saved_at__isnull=False), pk=number
    ).first()
    if table is None:
        raise PreviewGone
    importer = importer_of(table, by)
    if page := _saved_or_saving(request, importer, table):
        return page
    if "discard" in request.POST:
        table.delete()
        messages.info(request, _("The spreadsheet was not imported."))
        return redirect(importer.back)
    reading = importer.read(bytes(table.data), table.answers, checked="confirm" not in request.POST)
    if request.method == "GET":
        return _preview(request, importer, table, reading)
    actions.keep_answers(importer, table, answers_given(request.POST, reading), request.POST.getlist("undo"))
    if "confirm" in request.POST:
        reading = importer.read(bytes(table.data), table.answers)
        if not reading.errors and request.POST["confirm"] == ImportPage(reading, {}, {}).digest:
            if importer.at_once is None or len(reading.records) <= importer.at_once:
                return _save(request, importer, table, reading)
            actions.save_later(table, request.POST["confirm"])
        else:
            messages.warning(request, _("Nothing was imported yet. Your changes are in the preview: check it again."))
    return redirect("table_import", number)


def _saved_or_saving(request: MemberRequest, importer: Importer, table: TableImport) -> HttpResponse | None:
    """None while the table waits in its preview, which then says why a worker could not save it."""
    job = actions.saving_job(table) if importer.at_once and not table.saved_at else None
    is_polled = "HX-Request" in request.headers
    if job and job.state in {Job.State.WAITING, Job.State.CLAIMED}:
        template = "roster/saving_job.html" if is_polled else "roster/table_saving.html"
        return render(request, template, {"table": table, "job": job})
    if is_polled:
        return HttpResponse(headers={"HX-Refresh": "true"})
    if table.saved_at:
        context = {"table": table, "importer": importer, "obstacle": _obstacle(importer, table)}
        return render(request, "roster/table_imported.html", context)
    if job and job.error and request.method == "GET":
        messages.error(request, _("The last attempt saved nothing: %(reason)s") % {"reason": _(job.error)})
    return None


def _obstacle(importer: Importer, done: TableImport) -> str:
    """Why the import can no longer be undone."""
    try:
        if done.undo and not done.undone_at:
            importer.check_undo(done)
    except Refusal as refusal:
        return str(refusal)
    return ""


def _preview(
    request: MemberRequest, importer: Importer, table: TableImport, reading: Reading, status: int = 200
) -> HttpResponse:
    page = ImportPage(reading, table.answers, importer.remembered())
    errors = [(error.place, error.column, error.reason) for error in page.errors]
    context = {"table": table, "importer": importer, "page": page, "errors": errors}
    return render(request, "roster/table_import.html", context, status=status)


def _save(request: MemberRequest, importer: Importer, table: TableImport, reading: Reading) -> HttpResponse:
    if shown := importer.show(request, reading):
        table.delete()
        return shown
    try:
        saved = actions.save_upload(importer, table, reading)
    except DoneBefore:
        return redirect("table_import", table.pk)
    except Refusal as refusal:
        messages.error(request, str(refusal))
        return _preview(request, importer, table, reading, status=refusal.status)
    link = reverse("table_import", args=[table.pk])
    undoable = format_html('{} <a href="{}">{}</a>', saved.message, link, _("Undo import"))
    messages.success(request, undoable if saved.undo else saved.message)
    return redirect(importer.back)


@require_POST
def undo_table_import(request: MemberRequest, number: int) -> HttpResponse:
    by = request.membership
    done = get_object_or_404(TableImport, UNDO_TABLE_IMPORT.who(by), pk=number)
    importer = importer_of(done, by)
    can_be_undone = done.undo and not done.undone_at and not _obstacle(importer, done)
    return answer(
        request,
        partial(actions.undo_table_import, done=done),
        UndoForm(request.POST, doubts=importer.doubts_about_undoing(done) if can_be_undone else ()),
        template="roster/table_imported.html",
        facts={"table": done, "importer": importer},
        message=_("Import undone."),
        then=redirect(importer.back),
    )
