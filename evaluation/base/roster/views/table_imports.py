"""The preview, confirmation, replacing and undoing of every table."""

import re
from functools import partial
from typing import cast

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.db import transaction
from django.db.models import Q
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST

from documents.errors import Refusal
from documents.forms.answering import posted
from evaluation.base.core.models import Job
from evaluation.base.core.views import answer
from evaluation.base.roster.actions import table_imports as actions
from evaluation.base.roster.errors import DoneBefore, PreviewGone, UnreadableTable
from evaluation.base.roster.forms.table_answers import answers_given
from evaluation.base.roster.forms.tables import TableForm, UndoForm
from evaluation.base.roster.importers import RosterImporter
from evaluation.base.roster.importing.importer import BaseImporter, Importer, importer_of
from evaluation.base.roster.importing.replacing import Replacement, ReplacingImporter
from evaluation.base.roster.models import TableImport
from evaluation.base.roster.presenters.table_import import MOST_LOST, AdditionPage, ImportPage, digest_of
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.transitions import UNDO_TABLE_IMPORT
from evaluation.base.roster.views.imported import say_saved
from evaluation.base.roster.views.tables import review_roster
from evaluation.base.table_reader.records import Reading

IMPORT_ID = re.compile(r"[0-9]{1,18}")


def receive_table(importer: Importer, file_name: str, data: bytes, replaces: TableImport | None = None) -> HttpResponse:
    """Answer an upload with its preview. Raises UnreadableTable."""
    importer, data = importer.receiver_of(data)
    reading = importer.read(data, checked=False)
    if (target := importer.target_of(reading)) != importer.target:
        importer = type(importer)(importer.by, target)
        importer.read(data, checked=False)  # its own reading may refuse the file
    table = actions.keep_upload(importer, file_name, data, replaces)
    return redirect("table_import", table.pk)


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
    if isinstance(importer, RosterImporter):
        return review_roster(request, importer, table)
    return _review(request, cast("Importer", importer), table)


def _review(request: MemberRequest, importer: Importer, table: TableImport) -> HttpResponse:
    """Show a waiting table's preview, or take what was sent from it."""
    if request.method == "GET":
        return _preview(request, importer, table)
    shown = request.POST.get("confirm", request.POST.get("replace"))
    was_unread = _keep_answers(request, importer, table)
    if shown is not None:
        return _confirm(request, importer, table, shown)
    if was_unread:  # the answers may have named the columns that tell its year
        target = importer.target_of(importer.read(bytes(table.data), table.answers, checked=False))
        TableImport.objects.filter(pk=table.pk).update(target=target)
    return redirect("table_import", table.pk)


def _keep_answers(request: MemberRequest, importer: Importer, table: TableImport) -> bool:
    """Keep what was typed or chosen, and return whether no row could be read without it."""
    is_confirmed = "confirm" in request.POST or "replace" in request.POST
    reading = importer.read(bytes(table.data), table.answers, checked=not is_confirmed)
    answers = answers_given(request.POST, reading)
    if chosen := request.POST.getlist("instead") or request.POST.getlist(actions.REPLACES):  # a button, or the ticks
        answers[actions.REPLACES] = ",".join(filter(IMPORT_ID.fullmatch, chosen))
    actions.keep_answers(importer, table, answers, request.POST.getlist("undo"))
    return not reading.records


def _confirm(request: MemberRequest, importer: Importer, table: TableImport, shown: str) -> HttpResponse:
    """Save only what the preview showed."""
    reading, replacement = actions.read_upload(importer, table)
    if not reading.is_settled or shown != digest_of(reading, replacement):
        messages.warning(request, _why_another_look(table))
    elif importer.at_once is None or len(reading.records) <= importer.at_once:
        return _save(request, importer, table, reading, replacement)
    else:
        actions.save_later(table, shown)
    return redirect("table_import", table.pk)


def _why_another_look(table: TableImport) -> str:
    alike = TableImport.objects.filter(UNDO_TABLE_IMPORT.who(table.by), kind=table.kind, target=table.target)
    since = alike.filter(saved_at__gt=table.made_at, undone_at=None).exclude(by=table.by)
    if last := since.order_by("saved_at").last():
        return _(
            "Nothing was imported yet. %(name)s imported “%(file)s” after your upload. "
            "Your spreadsheet may undo those corrections: check the preview again."
        ) % {"name": last.by.user.name, "file": last.file_name}
    return _("Nothing was imported yet. Your changes are in the preview: check it again.")


def _saved_or_saving(request: MemberRequest, importer: BaseImporter, table: TableImport) -> HttpResponse | None:
    """None while the table waits in its preview, which then says why a worker could not save it."""
    may_be_long = isinstance(importer, Importer) and importer.at_once
    job = actions.saving_job(table) if may_be_long and not table.saved_at else None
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


def _obstacle(importer: BaseImporter, done: TableImport) -> str:
    """Why the import can no longer be undone."""
    try:
        if done.has_undo:
            actions.check_order_of_undoing(importer, done)
            if done.undo:
                importer.check_undo(done)
            if done.removed and isinstance(importer, ReplacingImporter):
                importer.check_put_back(done)
    except Refusal as refusal:
        return str(refusal)
    return ""


def _preview(request: MemberRequest, importer: Importer, table: TableImport, status: int = 200) -> HttpResponse:
    reading, replacement = actions.read_upload(importer, table)
    addition = None
    if isinstance(importer, ReplacingImporter) and not replacement:
        addition = AdditionPage(importer.repeats(reading), importer.standing())
    earlier, most_lost = actions.earlier_answers(table), None if "all" in request.GET else MOST_LOST
    remembered = importer.remembered()
    page = ImportPage(reading, table.answers, remembered, replacement, earlier, addition=addition, most_lost=most_lost)
    errors = [(error.place, error.column, error.reason) for error in page.errors]
    context = {"table": table, "importer": importer, "page": page, "errors": errors}
    return render(request, "roster/table_import.html", context, status=status)


def _save(
    request: MemberRequest, importer: Importer, table: TableImport, reading: Reading, replacement: Replacement | None
) -> HttpResponse:
    if shown := importer.show(request, reading):
        table.delete()
        return shown
    try:
        saved = actions.save_upload(importer, table, reading, replacement)
    except DoneBefore:
        return redirect("table_import", table.pk)
    except Refusal as refusal:
        messages.error(request, str(refusal))
        return _preview(request, importer, table, status=refusal.status)
    say_saved(request, table, saved.message, can_be_undone=bool(saved.undo or saved.removed))
    return redirect(importer.back)


@require_http_methods(["GET", "POST"])
def replace_table_import(request: MemberRequest, number: int) -> HttpResponse:
    """Take the corrected file that is to replace this import, and lead to its preview."""
    by = request.membership
    done = get_object_or_404(TableImport.objects.defer("data"), UNDO_TABLE_IMPORT.who(by), pk=number)
    importer = importer_of(done, by)
    if not isinstance(importer, ReplacingImporter) or not done.is_standing:
        return redirect("table_import", number)

    @transaction.atomic
    def receive(*, file_name: str, data: bytes, **_typed: object) -> HttpResponse:
        importer.prepare_replacing(done)
        try:
            return receive_table(importer, file_name, data, replaces=done)
        except UnreadableTable as refusal:
            raise ValidationError({"table": str(refusal)}) from refusal

    form, facts = TableForm(posted(request), request.FILES or None), {"table": done, "importer": importer}
    return answer(
        request, receive, form, template="roster/replace_import.html", facts=facts, then=lambda preview: preview
    )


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
