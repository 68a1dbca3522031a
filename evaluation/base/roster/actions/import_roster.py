"""Imports a spreadsheet atomically, exactly as previewed."""

from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.lapsing import following_leaders
from evaluation.base.roster.comparing import Answers, Preview, preview_of
from evaluation.base.roster.comparing.preview import LISTED
from evaluation.base.roster.errors import OpenQuestions, PreviewStale, TableErrors
from evaluation.base.roster.models import Congress, KnownRepeat, Membership, RosterImport
from evaluation.base.roster.parsing import ParsedTable
from evaluation.base.roster.saving import mark_namesakes, save_deputies, save_listed
from evaluation.base.roster.saving.names import record_correction
from evaluation.base.roster.saving.undoing import difference, rows_of
from evaluation.base.roster.seats.changes import changing_seats
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.transitions import IMPORT

UNDOABLE_IMPORTS = 5  # imports that can be undone: they hold telephone numbers, so older ones are removed


@action(IMPORT)
@stays_aside
def import_roster(
    *,
    congress: Congress,
    parsed: ParsedTable,
    by: Membership,
    shown: str = "",
    answers: Answers | None = None,
    file_name: str = "",
) -> Logged[Preview]:
    """Save a parsed table and return the changes made.

    `shown` is the digest of the preview that a person confirmed. Raises TableErrors (nothing is saved),
    OpenQuestions while it is doubtful who votes or who is meant, NoTerm, and PreviewStale when somebody changed
    the roster in between.
    """
    preview = preview_of(congress, parsed, answers)
    if preview.errors or preview.kind is None:
        raise TableErrors(count=len(preview.errors))
    if preview.unanswered:
        raise OpenQuestions(count=preview.unanswered)
    if shown and shown != preview.digest:
        raise PreviewStale
    _correct_names(preview, by)
    before = rows_of(congress)
    if preview.kind == "deputies" and preview.term is not None:
        with following_leaders(congress.pk, by), changing_seats(congress.pk):
            save_deputies(congress, preview.term, preview.steps)
        mark_namesakes(congress)
    else:
        save_listed(LISTED[preview.kind], congress, preview.steps, preview.absent_members if preview.leaving else ())
    repeats = [KnownRepeat(congress=congress, digest=digest) for digest in set(preview.identified.one_person)]
    KnownRepeat.objects.bulk_create(repeats, ignore_conflicts=True)
    changes = difference(before, rows_of(congress))
    if any(any(rows.values()) for rows in changes.values()):
        RosterImport.objects.create(congress=congress, by=by, file_name=file_name, **changes)
        older = RosterImport.objects.filter(congress=congress).values_list("pk", flat=True)[UNDOABLE_IMPORTS:]
        RosterImport.objects.filter(pk__in=list(older)).delete()
    counts = {name: len(getattr(preview, name)) for name in ("created", "changed", "left_alone", "warnings")}
    return Logged(preview, {"kind": preview.kind, **counts})


def _correct_names(preview: Preview, by: Membership) -> None:
    """A corrected name also reaches accounts and papers, so undoing the import keeps it."""
    names = {step.person: step.row.name for step in preview.steps if step.person and step.person.name != step.row.name}
    for person, name in names.items():
        record_correction(person, was=person.name, now=name, by=by)
        person.refresh_from_db()
