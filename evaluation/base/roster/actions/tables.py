"""Stores an uploaded table between preview and confirmation."""

from collections.abc import Collection
from datetime import timedelta

from django.utils import timezone

from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.comparing import Answers
from evaluation.base.roster.models import Congress, KnownColumn, Membership, UploadedTable
from evaluation.base.roster.transitions import ANSWER_TABLE, DISCARD_TABLE, MATCH_COLUMN, STORE_TABLE
from evaluation.base.table_reader.headers import plain_word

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
