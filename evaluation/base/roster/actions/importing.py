"""Import a roster as previewed, and undo the import."""

from typing import Any

from django.utils import timezone
from django.utils.translation import gettext as _

from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.lapsing import following_leaders, restoring_leaders
from evaluation.base.roster.comparing.preview import LISTED, Preview, preview_of
from evaluation.base.roster.comparing.steps import Answers
from evaluation.base.roster.errors import DoneBefore, OpenQuestions, PreviewStale, TableErrors
from evaluation.base.roster.models import Congress, KnownColumn, KnownRepeat, Membership, RosterImport, TableImport
from evaluation.base.roster.parsing import ParsedTable
from evaluation.base.roster.saving.rows import mark_namesakes, record_correction, save_deputies, save_listed
from evaluation.base.roster.saving.undoing import difference, revert, rows_of
from evaluation.base.roster.seats.changes import changing_seats, release_seats
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.transitions import IMPORT, MATCH_COLUMN, UNDO_IMPORT
from evaluation.base.table_reader.headers import plain_word


@action(MATCH_COLUMN)
def match_column(*, congress: Congress, word: str, field: str, by: Membership) -> Logged[None]:
    """Save a column-to-field mapping for this office. An empty `field` means the column is ignored."""
    word = clean_text(plain_word(word), 60)
    KnownColumn.objects.update_or_create(congress=congress, word=word, defaults={"field": field})
    return Logged(None, {"word": word, "field": field})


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
    table: TableImport | None = None,
) -> Logged[Preview]:
    """Save a parsed table and return the changes made.

    `shown` is the digest of the preview that a person confirmed, and `table` its upload. Raises TableErrors (nothing
    is saved), OpenQuestions while it is doubtful who votes or who is meant, NoTerm, DoneBefore, and PreviewStale when
    somebody changed the roster in between.
    """
    if table and not TableImport.objects.filter(pk=table.pk, saved_at=None).exists():
        raise DoneBefore
    preview = preview_of(congress, parsed, answers)
    if preview.errors or preview.kind is None:
        raise TableErrors(count=len(preview.errors))
    if preview.unanswered:
        raise OpenQuestions(count=preview.unanswered)
    if shown and shown != preview.digest:
        raise PreviewStale
    _correct_names(preview, by)
    before = rows_of(congress)
    for was, now in preview.renamed_groups.items():
        congress.groups.filter(name=was).update(name=now)
    if preview.kind == "deputies" and preview.term is not None:
        with following_leaders(congress.pk, by), changing_seats(congress.pk):
            save_deputies(congress, preview.term, preview.steps)
    else:
        save_listed(LISTED[preview.kind], congress, preview.steps, preview.absent_members if preview.leaving else ())
    mark_namesakes(congress)
    repeats = [KnownRepeat(congress=congress, digest=digest) for digest in set(preview.identified.one_person)]
    KnownRepeat.objects.bulk_create(repeats, ignore_conflicts=True)
    changes = difference(before, rows_of(congress))
    table = table or TableImport(congress=congress, by=by, kind=RosterImport.KIND, file_name=file_name[-120:])
    _keep_as_saved(table, preview, changes)
    counts = {name: len(getattr(preview, name)) for name in ("created", "changed", "left_alone", "warnings")}
    return Logged(preview, {"kind": preview.kind, **counts})


def _keep_as_saved(table: TableImport, preview: Preview, changes: dict[str, dict[str, Any]]) -> None:
    """Forget the file and what was typed, and keep what is needed to undo the import."""
    numbers = {"created": len(preview.created), "changed": len(preview.changed)}
    table.summary = _("Spreadsheet imported: %(created)s created, %(changed)s changed.") % numbers
    table.saved_at, table.data, table.answers = timezone.now(), b"", {}
    table.undo = changes if any(any(rows.values()) for rows in changes.values()) else {}
    table.save()
    older = RosterImport.objects.filter(congress=table.congress_id).values_list("pk", flat=True)[UNDOABLE_IMPORTS:]
    TableImport.objects.filter(pk__in=list(older)).delete()


def _correct_names(preview: Preview, by: Membership) -> None:
    """A corrected name also reaches accounts and papers, so undoing the import keeps it."""
    names = {step.person: step.row.name for step in preview.steps if step.person and step.person.name != step.row.name}
    for person, name in names.items():
        record_correction(person, was=person.name, now=name, by=by)
        person.refresh_from_db()


@action(UNDO_IMPORT)
@stays_aside
def undo_import(*, done: RosterImport, by: Membership) -> Logged[None]:
    """Undo a whole import. Raises ImportInUse if other data already depends on it."""
    release_seats(done.congress_id, [int(pk) for pk in done.created.get("Mandate", ())])
    with restoring_leaders(done.congress_id, by, done.saved_at or done.made_at), changing_seats(done.congress_id):
        revert(done)
    done.undone_at = timezone.now()
    done.save(update_fields=["undone_at"])
    return Logged(None, {"number": done.pk}, done.congress)
