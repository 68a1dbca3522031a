"""Views to upload, preview and confirm an import."""

from typing import TYPE_CHECKING

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from documents.forms.answering import posted
from evaluation.base.core.tables import as_excel, wants_excel
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.core.wording import join_clauses
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import importing
from evaluation.base.roster.actions.other_terms import record_other_term
from evaluation.base.roster.actions.table_imports import keep_upload, remember
from evaluation.base.roster.comparing.preview import Preview, preview_of
from evaluation.base.roster.errors import NoTerm, PreviewGone, PreviewStale, TermBackwards, UnreadableTable
from evaluation.base.roster.forms.other_terms import ProposedTermForm
from evaluation.base.roster.forms.tables import KINDS, TableForm, answers_in, columns_in, values_in
from evaluation.base.roster.importing.importer import importer_recognising
from evaluation.base.roster.importing.read_for import MEMORY, read_for, read_uploaded
from evaluation.base.roster.models import Mandate, Membership, RosterImport, UploadedTable
from evaluation.base.roster.presenters.preview import PreviewPage
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Level

if TYPE_CHECKING:
    from documents.tables import Value

CONFIRMED, MOST_CONFIRMED = "confirmed_tables", 50
_FOR_THE_YEAR = "table_for_the_year"  # in the session: the upload after which the steps to a first year go on
LIST_OF = {"deputies": "deputies", "voters": "voter_reps", "attendance": "standing_members"}


@require_http_methods(["GET", "POST"])
@only_who_may(transitions.IMPORT)
def import_roster(request: MemberRequest) -> HttpResponse:
    def store(*, file_name: str, data: bytes, by: Membership, **_typed: object) -> HttpResponse:
        try:
            read_for(by.congress, data)
        except UnreadableTable as refusal:
            raise ValidationError({"table": str(refusal)}) from refusal
        if Mandate.objects.filter(term__congress=by.congress_id).exists() and (other := importer_recognising(data, by)):
            return redirect("table_import", keep_upload(other, file_name, data).pk)
        table = importing.store_table(congress=by.congress, file_name=file_name, data=data, by=by)
        if request.GET.get("for") == "year":
            request.session[_FOR_THE_YEAR] = table.pk
        return redirect("preview_table", number=table.pk)

    return answer(
        request,
        store,
        TableForm(posted(request), request.FILES or None),
        template="roster/import_roster.html",
        facts={"imports": RosterImport.objects.filter(congress=request.membership.congress).select_related("by__user")},
        then=lambda preview: preview,
    )


@never_cache
@require_safe
@only_who_may(transitions.IMPORT)
def preview_table(request: MemberRequest, number: int) -> HttpResponse:
    if number in _confirmed(request):  # somebody went back with the browser
        return _confirmed_before(request)
    table = _own_table(request, number)
    try:
        preview = _preview_of(table)
    except NoTerm:
        return _ask_for_term(table)
    if wants_excel(request):
        return _excel_of(preview)
    row = request.GET.get("row", "")
    page = PreviewPage(preview, table.answers, row=int(row) if row.isdecimal() else 0)
    facts = {
        "table": table,
        "page": page,
        "preview": preview,
        "kinds": KINDS,
        "term_forms": _term_forms(table, preview),
    }
    return render(request, "roster/preview_table.html", facts)


def _ask_for_term(table: UploadedTable) -> HttpResponse:
    """An office that began with a single meeting has no term yet. The table waits."""
    return redirect(reverse("open_term", query={"table": table.pk}))


def _excel_of(preview: Preview) -> HttpResponse:
    """Everything that the preview found, to be worked off beside the table; the page shows the first hundred lines."""
    page = PreviewPage(preview, shown=None)
    findings = [(_("Errors"), page.errors), (_("Warnings"), page.warnings)]
    lines = [(_("Changed"), page.changed), (_("Created"), page.created)]
    rows: list[list[Value]] = [
        [what, each.place, each.column, each.reason] for what, found in findings for each in found
    ]
    rows += [[what, line.place, line.name, join_clauses(line.what)] for what, found in lines for line in found]
    heading = [_("What"), _("Row"), _("Column or name"), _("Reason or change")]
    return as_excel(_("Spreadsheet preview"), heading, rows)


@require_POST
@only_who_may(transitions.IMPORT)
def confirm_table(request: MemberRequest, number: int) -> HttpResponse:
    """Import exactly what the preview showed."""
    if number in _confirmed(request):
        return _confirmed_before(request)
    table = _own_table(request, number)
    shown = request.POST.get("shown", "-")
    term_forms = {}
    if "kind" in request.POST:  # the page's own form, with whatever was typed in it
        before = _preview_of(table)
        _store_answers(request, table)
        table.refresh_from_db()
        try:
            after = _preview_of(table)
        except NoTerm:
            return _ask_for_term(table)
        term_forms = {level: form for level, form in _term_forms(table, after).items() if form.is_bound}
        if _needs_a_look(before, after) or not all(form.is_valid() for form in term_forms.values()):
            messages.warning(request, _("Nothing was imported yet. Your changes are in the preview: check it again."))
            return redirect("preview_table", number=number)
        shown = after.digest if shown == before.digest else shown
    try:
        done = importing.import_roster(
            congress=table.congress,
            parsed=read_uploaded(table),
            shown=shown,
            answers=table.answers,
            by=request.membership,
            file_name=table.file_name,
        )
    except PreviewStale as refusal:
        messages.error(request, str(refusal))
        return redirect("preview_table", number=number)
    for level, form in term_forms.items():
        if form.cleaned_data["number"]:
            _record_term(request, level, form)
    importing.discard_table(table=table, by=request.membership)
    _remember_confirmed(request, number)
    numbers = {"created": len(done.created), "changed": len(done.changed)}
    messages.success(request, _("Spreadsheet imported: %(created)s created, %(changed)s changed.") % numbers)
    if request.session.pop(_FOR_THE_YEAR, None) == number:
        return redirect("start_year")
    is_ahead = done.term is not None and done.term.started_on > timezone.localdate()
    return redirect(
        reverse(LIST_OF[done.kind or "deputies"], query={"term": done.term.number} if done.term and is_ahead else None)
    )


def _term_forms(table: UploadedTable, preview: Preview) -> dict[Level, ProposedTermForm]:
    """Return a form for each unknown term of a higher congress, with what was typed or what the title proposes."""
    term_forms = {}
    for level in preview.levels_without_term:
        named = preview.parsed.terms.get(level)
        typed = table.answers if f"own_term:{level}:number" in table.answers else None
        term_forms[level] = ProposedTermForm(typed, prefix=level, initial=named._asdict() if named else {})
    return term_forms


def _record_term(request: MemberRequest, level: Level, form: ProposedTermForm) -> None:
    """A term that is refused does not hold up the roster: the home page asks for it again."""
    try:
        record_other_term(congress=request.membership.congress, level=level, by=request.membership, **form.cleaned_data)
    except TermBackwards as refusal:
        messages.warning(request, str(refusal))


def _needs_a_look(before: Preview, after: Preview) -> bool:
    """Whether what was typed raises something that the person has not seen."""
    news = any(warning not in before.warnings for warning in after.warnings)
    others = [step.person for step in after.steps] != [step.person for step in before.steps]
    return bool(after.errors or after.unanswered or after.doubted_term or news or others or after.kind != before.kind)


@require_POST
@only_who_may(transitions.IMPORT)
def answer_table(request: MemberRequest, number: int) -> HttpResponse:
    """Whatever was chosen or typed in the preview: the table is read again with it at once."""
    if number in _confirmed(request):
        return _confirmed_before(request)
    _store_answers(request, _own_table(request, number))
    return redirect("preview_table", number=number)


def _store_answers(request: MemberRequest, table: UploadedTable) -> None:
    by, parsed = request.membership, read_uploaded(table)
    for word, field in columns_in(request.POST, parsed).items():
        importing.match_column(congress=table.congress, word=word, field=field, by=by)
    remember(table.congress_id, MEMORY, values_in(request.POST), request.POST.getlist("undo"))
    kind = next((kind for kind, _label in KINDS if kind == request.POST.get("kind")), table.kind)
    importing.answer_table(
        table=table, answers=answers_in(request.POST, parsed), undone=request.POST.getlist("undo"), kind=kind, by=by
    )


@require_POST
@only_who_may(transitions.IMPORT)
def undo_import(request: MemberRequest, number: int) -> HttpResponse:
    by = request.membership
    importing.undo_import(done=get_object_or_404(RosterImport, pk=number, congress=by.congress), by=by)
    messages.success(request, _("Import undone. The lists are back as they were."))
    return redirect("import_roster")


@require_POST
@only_who_may(transitions.IMPORT)
def discard_table(request: MemberRequest, number: int) -> HttpResponse:
    if number in _confirmed(request):
        return _confirmed_before(request)
    importing.discard_table(table=_own_table(request, number), by=request.membership)
    _remember_confirmed(request, number)
    messages.info(request, _("The spreadsheet was not imported."))
    return redirect("import_roster")


def _own_table(request: MemberRequest, number: int) -> UploadedTable:
    """The table that this person handed in for this congress. Raises PreviewGone."""
    table = UploadedTable.objects.filter(
        pk=number, by=request.membership.user, congress=request.membership.congress
    ).first()
    if table is None:
        raise PreviewGone
    return table


def _confirmed(request: MemberRequest) -> list[int]:
    """IDs of the uploads imported or discarded in this session."""
    numbers: list[int] = request.session.get(CONFIRMED, [])
    return numbers


def _remember_confirmed(request: MemberRequest, number: int) -> None:
    request.session[CONFIRMED] = [*_confirmed(request), number][-MOST_CONFIRMED:]


def _confirmed_before(request: MemberRequest) -> HttpResponse:
    messages.info(request, _("This spreadsheet has already been imported or discarded. Nothing was repeated."))
    return redirect("import_roster")


def _preview_of(table: UploadedTable) -> Preview:
    """What importing the table would change now."""
    return preview_of(table.congress, read_uploaded(table), table.answers)
