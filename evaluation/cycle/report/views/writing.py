"""Views for writing and submitting a report. They work without JavaScript; `writer.js` adds autosave."""

from typing import TYPE_CHECKING, Any

from django.contrib import messages
from django.forms import BooleanField
from django.http import HttpResponse, JsonResponse
from django.shortcuts import redirect, render
from django.template.loader import render_to_string
from django.utils.formats import date_format
from django.utils.timezone import localtime
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.conversion.libreoffice import ConversionFailed, LibreOfficeMissing
from documents.errors import Refusal
from documents.forms.answering import posted
from documents.forms.kept_uploads import UploadNotKept
from evaluation.base.core.forms.recording import offer_recording
from evaluation.base.core.forms.scans import is_document
from evaluation.base.core.views import answer
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import MemberRequest
from evaluation.cycle.report import actions
from evaluation.cycle.report.compare import passages
from evaluation.cycle.report.errors import EditedElsewhere
from evaluation.cycle.report.forms import DraftForm, HandInForm, PassagesForm
from evaluation.cycle.report.helping import HELP
from evaluation.cycle.report.presenters.report import ReportPage
from evaluation.cycle.report.transitions import SAVE, SUBMIT
from evaluation.cycle.report.views.reading import page_of

if TYPE_CHECKING:
    from collections.abc import Mapping


@never_cache
@require_http_methods(["GET", "POST"])
def write_report(request: MemberRequest, code: str) -> HttpResponse:
    """The editor. Every button saves the text first, and then takes a chosen file."""
    if (page := _page_to_write(request, code)) is None:
        page = page_of(request, code)
        # it was submitted in another window: the action refuses, and what was typed here comes back
        if request.method != "POST" or not SAVE.may(request.membership, page.report):
            return redirect("report", code)
    form = DraftForm(posted(request), request.FILES or None, initial=_written(page))
    if not form.is_valid():
        return _editor(request, page, form)
    try:
        _save(request, page, form)
    except EditedElsewhere:
        if file := form.cleaned_data["file"]:
            messages.warning(request, str(UploadNotKept(name=file.name)))
        return _both_texts(request, page, form.draft["text"])
    except Refusal as refusal:
        return _editor(request, page, form, refusal)
    return _go_on(request, page, form)


@require_POST
def autosave_report(request: MemberRequest, code: str) -> HttpResponse:
    """The autosave endpoint for `writer.js`."""
    page = page_of(request, code)
    form = DraftForm(request.POST)
    if not form.is_valid():
        return JsonResponse({"refusal": " ".join(form.errors)}, status=422)
    try:
        _save(request, page, form)
    except Refusal as refusal:
        conflict = isinstance(refusal, EditedElsewhere)
        return JsonResponse({"refusal": str(refusal), "conflict": conflict}, status=refusal.status)
    at = localtime(page.report.saved_at) if page.report.saved_at else None
    return JsonResponse(
        {
            "lock_version": page.report.lock_version,
            "at": date_format(at, "H:i") if at else "",
            "speech": page.limits_words,
            "questions": render_to_string("report/questions.html", {"page": page}, request),
            "outline": render_to_string("report/outline.html", {"page": page}, request),
        }
    )


def _page_to_write(request: MemberRequest, code: str) -> ReportPage | None:
    """None if the report is read-only for this user; 404 if it is hidden."""
    if report := SAVE.open_to(request.membership).filter(assessment__code=code).first():
        return ReportPage(report, request.membership)
    page_of(request, code)
    return None


def _written(page: ReportPage) -> dict[str, object]:
    return {"text": page.report.text, "lock_version": page.report.lock_version}


def _save(request: MemberRequest, page: ReportPage, form: DraftForm) -> None:
    page.report = actions.save_draft(report=page.report, by=request.membership, **form.draft)


def _go_on(request: MemberRequest, page: ReportPage, form: DraftForm) -> HttpResponse:
    """Handle the button that was pressed, after the text is saved."""
    code, report, by = page.assessment.code, page.report, request.membership
    then, _colon, number = request.POST.get("then", "").partition(":")
    if then in {"resolve", "reopen"} and number.isdecimal():
        actions.resolve_remark(report=report, remark=int(number), resolved=then == "resolve", by=by)
    if then == "take_file" or form.cleaned_data["file"]:
        return _take_file(request, page, form, "submit_report" if then == "hand_in" else "write_report")
    if then == "hand_in":
        return redirect("submit_report", code)
    if then in HELP:
        changed, done, nothing_to_do = HELP[then]
        text = changed(report)
        messages.info(request, nothing_to_do if text == report.text else done)
        actions.save_draft(report=report, text=text, lock_version=report.lock_version, by=by)
    elif not number:
        messages.success(request, _("Text saved."))
    return redirect("write_report", code)


def _take_file(request: MemberRequest, page: ReportPage, form: DraftForm, next_page: str) -> HttpResponse:
    """Take the text out of a Word file; what was written before is kept as a version."""
    file = form.cleaned_data["file"]
    if file is None:
        messages.error(request, _("Choose a Word file first."))
        return redirect("write_report", page.assessment.code)
    data = file.read()
    try:
        actions.upload_draft(
            report=page.report,
            data=data,
            file_name=file.name,
            lock_version=page.report.lock_version,
            by=request.membership,
        )
    except Refusal as refusal:
        is_unread = isinstance(refusal, LibreOfficeMissing | ConversionFailed) and is_document(file.name, data)
        if is_unread and not page.recordable:
            if next_page == "submit_report":
                return _submit_unread(request, page, file.name, data)
            messages.info(
                request, _("To submit the file as it is, choose it again and select the button that submits.")
            )
        return _editor(request, page, DraftForm(initial=_written(page)), refusal)
    messages.success(request, _("Text imported from “%(file)s”. Read it through.") % {"file": file.name})
    return redirect(next_page, page.assessment.code)


def _submit_unread(request: MemberRequest, page: ReportPage, name: str, data: bytes) -> HttpResponse:
    actions.submit_report(report=page.report, unread_file=(name, data), by=request.membership)
    messages.warning(request, _("No text could be read in “%s”. The reviewer gets the file as it is.") % name)
    return redirect("receipt", page.assessment.code)


def _editor(request: MemberRequest, page: ReportPage, form: DraftForm, refusal: Refusal | None = None) -> HttpResponse:
    facts = {"page": page, "form": form, "refusal": refusal}
    status = refusal.status if refusal else 422 if form.is_bound else 200
    return render(request, "report/write_report.html", facts, status=status)


def _both_texts(request: MemberRequest, page: ReportPage, mine: str) -> HttpResponse:
    """Show the edit conflict page, with a choice for each differing passage."""
    page.report.refresh_from_db()
    form = PassagesForm(found=passages(mine, page.report.text), mine=mine, lock_version=page.report.lock_version)
    return render(request, "report/both_texts.html", {"page": page, "form": form}, status=409)


@never_cache
@require_POST
def merge_texts(request: MemberRequest, code: str) -> HttpResponse:
    """Save a resolved edit conflict."""
    page = page_of(request, code)
    mine, seen = request.POST.get("mine", "").replace("\r\n", "\n"), page.report.lock_version
    if request.POST.get("lock_version") != str(seen):  # changed once more
        return _both_texts(request, page, mine)
    form = PassagesForm(request.POST, found=passages(mine, page.report.text), mine=mine, lock_version=seen)

    def merge(by: Membership, **_choices: object) -> None:
        actions.merge_texts(report=page.report, mine=mine, chosen=form.chosen, lock_version=seen, by=by)

    return answer(
        request,
        merge,
        form,
        template="report/both_texts.html",
        facts={"page": page},
        message=_("Your choices have been saved. Both earlier versions are in the version history."),
        then=redirect("write_report", code),
    )


@require_http_methods(["GET", "POST"])
def submit_report(request: MemberRequest, code: str) -> HttpResponse:
    """Show the word count, speaking time and checklist; submit the report on POST."""
    if (page := _page_to_write(request, code)) is None:
        return redirect("report", code)
    facts: Mapping[str, Any] = {"page": page, "refusal": page.questions_left or page.over_limit}
    form = HandInForm(posted(request), items=page.content_items)
    if page.recordable and page.over_limit:
        form.fields["as_received"] = BooleanField(label=_("Record it as received, despite its length"), required=False)
    return answer(
        request,
        lambda **given: actions.submit_report(report=page.report, **given),
        offer_recording(form, request, SUBMIT, page.report, day=_("Submitted on")),
        template="report/submit_report.html",
        facts=facts,
        then=redirect("report" if page.recordable else "receipt", code),
        edits=False,
    )


@require_safe
def receipt(request: MemberRequest, code: str) -> HttpResponse:
    """Show the submission receipt."""
    page = page_of(request, code)
    if page.handed_in is None or page.handed_in.recording:
        return redirect("report", code)
    return render(request, "report/receipt.html", {"page": page})


@require_POST
def withdraw_report(request: MemberRequest, code: str) -> HttpResponse:
    actions.withdraw_report(report=page_of(request, code).report, by=request.membership)
    messages.info(request, _("Report withdrawn. Submit it again when it is ready."))
    return redirect("write_report", code)
