"""Bulk replies by a handling unit or recorded by the office, on one page or by spreadsheet."""

import re
from functools import partial
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.downloads import download
from documents.errors import Refusal
from documents.forms.limits import check_upload
from documents.sandbox.tables.grid import LARGEST_FILE
from documents.tables import MEDIA_TYPE
from evaluation.base.core.forms.recording import add_recording_fields, take_recording
from evaluation.base.core.recording import entry_of, recording
from evaluation.base.roster.errors import UnreadableTable
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.views.table_imports import receive_table
from evaluation.work.suggestion.actions.departments import answer
from evaluation.work.suggestion.forms.moves import AnswerForm
from evaluation.work.suggestion.importers import PaperRepliesImporter, RepliesImporter, confirmation
from evaluation.work.suggestion.queries import RuleBook
from evaluation.work.suggestion.recording import reply_before_receipt
from evaluation.work.suggestion.replies import answer_sheet
from evaluation.work.suggestion.transitions import ANSWER

A_PAGE = 20  # suggestions shown at once; more appear as these are answered


@require_http_methods(["GET", "POST"])
def answer_several(request: MemberRequest) -> HttpResponse:
    """Submit each reply that has text or files. Replies that fail, or come too late, are shown again."""
    by = _acting(request)
    with_files = {name.partition("-")[0] for name in request.FILES}
    written = {
        name.removesuffix("-text"): text
        for name, text in request.POST.dict().items()
        if re.fullmatch(r"[0-9]+-text", name) and (text.strip() or name.partition("-")[0] in with_files)
    }
    waiting = ANSWER.open_to(by).order_by("clock_from", "pk")
    build = partial(_form, by=by)
    sent = [
        build(request.POST, request.FILES, suggestion=one, prefix=str(one.pk)) for one in waiting.filter(pk__in=written)
    ]
    too_late = [text for number, text in written.items() if number not in {form.prefix for form in sent}]
    failed = [form for form in sent if not _answered(form)]
    if done := len(sent) - len(failed):
        messages.success(request, confirmation(done))
    for warning in filter(None, (reply_before_receipt(form.suggestion) for form in sent if form not in failed)):
        messages.warning(request, warning)
    if request.method == "POST" and not (failed or too_late):
        return redirect("answer_several")
    blank = [build(suggestion=one, prefix=str(one.pk)) for one in waiting.exclude(pk__in=written)[:A_PAGE]]
    status = 409 if too_late else 422 if failed else 200
    facts = {"forms": [*failed, *blank], "too_late": too_late, "on_paper": entry_of(by) is not None}
    return render(request, "suggestion/answer_several.html", facts, status=status)


def _acting(request: MemberRequest) -> Membership:
    """The unit's member, or the office as a recorder. Raises NotAllowed."""
    by = request.membership
    recorder = recording(by, on=timezone.localdate())
    if ANSWER.role_may(recorder):
        return recorder
    ANSWER.permit_role(by)
    return by


def _form(*posted: Any, by: Membership, **options: Any) -> AnswerForm:
    form = AnswerForm(*posted, by=by, use_required_attribute=False, **options)
    if entry_of(by):
        add_recording_fields(form, day=_("Date of the reply"))
    return form


def _answered(form: AnswerForm) -> bool:
    if form.is_valid():
        try:
            answer(suggestion=form.suggestion, by=take_recording(form.by, form.cleaned_data), **form.cleaned_data)
        except Refusal as refusal:
            form.add_error(None, str(refusal))
    return not form.errors


@require_http_methods(["GET", "POST"])
def answer_by_table(request: MemberRequest) -> HttpResponse:
    """GET downloads a spreadsheet of pending suggestions. POST imports its replies, all or nothing."""
    by = _acting(request)
    on_paper = entry_of(by) is not None
    waiting = ANSWER.open_to(by).order_by("clock_from", "pk")
    rules = RuleBook(by.congress_id).on()
    if request.method == "GET":
        contact = "" if on_paper else f"{by.user.name} {by.user.phone}".strip()
        table = answer_sheet(waiting, rules, contact, on_paper=on_paper)
        return download(table, _("Replies to suggestions") + ".xlsx", MEDIA_TYPE)
    sent = request.FILES.get("file")
    if sent is None:
        messages.error(
            request, _("No replies were found. Download the spreadsheet, fill in the “答复” column and upload it.")
        )
        return redirect("answer_several")
    try:
        check_upload(sent, LARGEST_FILE)
        importer = (PaperRepliesImporter if on_paper else RepliesImporter)(request.membership)
        return receive_table(importer, sent.name or "", sent.read())
    except ValidationError as error:
        messages.error(request, error.messages[0])
        return redirect("answer_several")
    except UnreadableTable as refusal:
        messages.error(request, str(refusal))
        return redirect("answer_several")
