"""The upload of a roster, and its part in the preview that all imports share."""

from typing import TYPE_CHECKING

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods

from documents.forms.answering import posted
from evaluation.base.core.tables import as_excel, wants_excel
from evaluation.base.core.views import answer, only_who_may
from evaluation.base.core.wording import join_clauses
from evaluation.base.roster import transitions
from evaluation.base.roster.actions import importing
from evaluation.base.roster.actions.other_terms import record_other_term
from evaluation.base.roster.actions.table_imports import keep_answers, keep_upload
from evaluation.base.roster.comparing.preview import Preview, preview_of
from evaluation.base.roster.errors import DoneBefore, NoTerm, PreviewStale, TermBackwards, UnreadableTable
from evaluation.base.roster.forms.other_terms import ProposedTermForm
from evaluation.base.roster.forms.tables import KINDS, TableForm, answers_in, columns_in, values_in
from evaluation.base.roster.importers import RosterImporter
from evaluation.base.roster.importing.importer import importer_recognising
from evaluation.base.roster.importing.read_for import LISTS, read_for, read_uploaded
from evaluation.base.roster.models import Mandate, Membership, TableImport
from evaluation.base.roster.presenters.preview import PreviewPage
from evaluation.base.roster.requests import MemberRequest
from evaluation.base.roster.states import Level
from evaluation.base.roster.views.imported import say_saved
from evaluation.base.table_reader.excerpts import FileColumn
from evaluation.base.table_reader.headers import is_known_by_place

if TYPE_CHECKING:
    from documents.tables import Value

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
        table = keep_upload(RosterImporter(by), file_name, data)
        if request.GET.get("for") == "year":
            request.session[_FOR_THE_YEAR] = table.pk
        return redirect("table_import", table.pk)

    return answer(
        request,
        store,
        TableForm(posted(request), request.FILES or None),
        template="roster/import_roster.html",
        then=lambda preview: preview,
    )


def review_roster(request: MemberRequest, importer: RosterImporter, table: TableImport) -> HttpResponse:
    """Show a waiting roster's preview, or take what was sent from it."""
    try:
        if request.method == "GET":
            return _show(request, importer, table)
        if "confirm" in request.POST:
            return _confirm(request, importer, table)
    except NoTerm:  # an office that began with a single meeting has none yet. The table waits
        return redirect(reverse("open_term", query={"table": table.pk}))
    _keep_answers(request, importer, table)
    return redirect("table_import", table.pk)


def _show(request: MemberRequest, importer: RosterImporter, table: TableImport) -> HttpResponse:
    preview = _preview_of(table)
    if wants_excel(request):
        return _excel_of(preview)
    row = request.GET.get("row", "")
    facts = {
        "table": table,
        "importer": importer,
        "page": PreviewPage(preview, table.answers, row=int(row) if row.isdecimal() else 0),
        "preview": preview,
        "kinds": KINDS,
        "term_forms": _term_forms(table, preview),
    }
    return render(request, "roster/table_import.html", facts)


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


def _confirm(request: MemberRequest, importer: RosterImporter, table: TableImport) -> HttpResponse:
    """Import what the preview showed, with whatever was typed in it, unless that raises something new."""
    before, shown = _preview_of(table), request.POST["confirm"] or "-"
    _keep_answers(request, importer, table)
    after = _preview_of(table)
    term_forms = {level: form for level, form in _term_forms(table, after).items() if form.is_bound}
    if _needs_a_look(before, after) or not all(form.is_valid() for form in term_forms.values()):
        messages.warning(request, _("Nothing was imported yet. Your changes are in the preview: check it again."))
        return redirect("table_import", table.pk)
    try:
        done = importing.import_roster(
            congress=table.congress,
            parsed=read_uploaded(table),
            shown=after.digest if shown == before.digest else shown,
            answers=table.answers,
            by=request.membership,
            table=table,
        )
    except (PreviewStale, DoneBefore) as refusal:
        messages.error(request, str(refusal))
        return redirect("table_import", table.pk)
    for level, form in term_forms.items():
        if form.cleaned_data["number"]:
            _record_term(request, level, form)
    say_saved(request, table, table.summary, can_be_undone=table.has_undo)
    if request.session.pop(_FOR_THE_YEAR, None) == table.pk:
        return redirect("start_year")
    is_ahead = done.term is not None and done.term.started_on > timezone.localdate()
    return redirect(
        reverse(LIST_OF[done.kind or "deputies"], query={"term": done.term.number} if done.term and is_ahead else None)
    )


def _term_forms(table: TableImport, preview: Preview) -> dict[Level, ProposedTermForm]:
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
    is_read_otherwise = after.kind != before.kind or _columns_read(after) != _columns_read(before)
    return bool(after.errors or after.unanswered or after.doubted_term or news or others or is_read_otherwise)


def _columns_read(preview: Preview) -> list[FileColumn]:
    return [column for excerpt in preview.parsed.account.excerpts for column in excerpt.columns if column.field]


def _keep_answers(request: MemberRequest, importer: RosterImporter, table: TableImport) -> None:
    parsed = read_uploaded(table)
    answers = answers_in(request.POST, parsed) | values_in(request.POST)
    earlier = [*table.answers, *(f"column:{known.word}" for known in table.congress.known_columns.all())]
    for question, field in columns_in(request.POST, parsed, earlier).items():
        if is_known_by_place(word := question.removeprefix("column:")):
            answers[question] = field
        else:
            importing.match_column(congress=table.congress, word=word, field=field, by=request.membership)
    if request.POST.get("kind") in dict(KINDS):
        answers[LISTS] = request.POST["kind"]
    keep_answers(importer, table, answers, request.POST.getlist("undo"))


def _preview_of(table: TableImport) -> Preview:
    """What importing the table would change now."""
    return preview_of(table.congress, read_uploaded(table), table.answers)
