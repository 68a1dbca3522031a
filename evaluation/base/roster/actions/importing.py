"""Keep an uploaded roster, import it as previewed, and undo the import."""

from collections.abc import Collection
from datetime import timedelta

from django.utils import timezone

from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.accounts.lapsing import following_leaders, restoring_leaders
from evaluation.base.roster.comparing.preview import LISTED, Preview, preview_of
from evaluation.base.roster.comparing.steps import Answers
from evaluation.base.roster.errors import OpenQuestions, PreviewStale, TableErrors
from evaluation.base.roster.models import Congress, KnownColumn, KnownRepeat, Membership, RosterImport, UploadedTable
from evaluation.base.roster.parsing import ParsedTable
from evaluation.base.roster.saving.rows import mark_namesakes, record_correction, save_deputies, save_listed
from evaluation.base.roster.saving.undoing import difference, revert, rows_of
from evaluation.base.roster.seats.changes import changing_seats, release_seats
from evaluation.base.roster.standing_aside import stays_aside
from evaluation.base.roster.transitions import (
    ANSWER_TABLE,
    DISCARD_TABLE,
    IMPORT,
    MATCH_COLUMN,
    STORE_TABLE,
    UNDO_IMPORT,
)
from evaluation.base.table_reader.headers import plain_word

# -- Stores an uploaded table between preview and confirmation.


RETENTION = timedelta(days=1)


@action(STORE_TABLE)
def store_table(*, congress: Congress, file_name: str, data: bytes, by: Membership) -> Logged[UploadedTable]:
    """Keep a table until it is confirmed. The person's earlier one and those a day old are removed."""
    UploadedTable.objects.filter(by=by.user, congress=congress).delete()
    UploadedTable.objects.filter(made_at__lt=timezone.now() - RETENTION).delete()
    table = UploadedTable.objects.create(congress=congress, by=by.user, file_name=file_name[-120:], data=data)
    return Logged(table, {"size": len(data)})


@action(ANSWER_TABLE)
def answer_table(
    *, table: UploadedTable, answers: Answers, by: Membership, undone: Collection[str] = (), kind: str = ""
) -> Logged[None]:
    """Store the user's answers from the preview. They are applied on import.

    `undone` are answers that are taken back, `kind` is what the table holds.
    """
    table.answers = {key: answer for key, answer in {**table.answers, **answers}.items() if key not in undone}
    table.kind = kind or table.kind
    table.save(update_fields=["answers", "kind"])
    return Logged(None, {"answers": len(answers)}, table.congress)


@action(MATCH_COLUMN)
def match_column(*, congress: Congress, word: str, field: str, by: Membership) -> Logged[None]:
    """Save a column-to-field mapping for this office. An empty `field` means the column is ignored."""
    word = clean_text(plain_word(word), 60)
    KnownColumn.objects.update_or_create(congress=congress, word=word, defaults={"field": field})
    return Logged(None, {"word": word, "field": field})


@action(DISCARD_TABLE)
def discard_table(*, table: UploadedTable, by: Membership) -> Logged[None]:
    """Delete an upload that was imported or abandoned."""
    table.delete()
    return Logged(None, about=table.congress)


# -- Imports a spreadsheet atomically, exactly as previewed.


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


@action(UNDO_IMPORT)
@stays_aside
def undo_import(*, done: RosterImport, by: Membership) -> Logged[None]:
    """Undo a whole import. Raises ImportInUse if other data already depends on it."""
    release_seats(done.congress_id, [int(pk) for pk in done.created.get("Mandate", ())])
    with restoring_leaders(done.congress_id, by, done.made_at), changing_seats(done.congress_id):
        revert(done)
    done.undone_at = timezone.now()
    done.save(update_fields=["undone_at"])
    return Logged(None, {"number": done.pk}, done.congress)
