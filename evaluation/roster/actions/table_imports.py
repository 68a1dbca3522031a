"""Tables of other modules between upload and confirmation, and their undoing. Saving is each module's own action."""

from collections.abc import Collection, Mapping
from uuid import uuid4

from django.db import transaction
from django.utils import timezone, translation

from evaluation.core import jobs
from evaluation.core.models import Job
from evaluation.core.texts import clean_text
from evaluation.core.transitions import Logged, action
from evaluation.roster.actions.tables import RETENTION
from evaluation.roster.errors import DoneBefore
from evaluation.roster.importing import Importer, Saved, importer_of
from evaluation.roster.models import KnownAnswer, Membership, TableImport
from evaluation.roster.parsing.records import Reading
from evaluation.roster.transitions import UNDO_TABLE_IMPORT

SAVE_TABLE = "tables.save"


def keep_upload(importer: Importer, file_name: str, data: bytes) -> TableImport:
    """Keep a table until it is confirmed. The person's earlier one of this kind and those a day old are removed."""
    by, waiting = importer.by, TableImport.objects.filter(saved_at=None)
    waiting.filter(by=by, kind=importer.kind, target=importer.target).delete()
    waiting.filter(made_at__lt=timezone.now() - RETENTION).delete()
    return TableImport.objects.create(
        congress_id=by.congress_id, by=by, kind=importer.kind, target=importer.target,
        file_name=clean_text(file_name[-120:], 120), data=data,
    )  # fmt: skip


def remember(congress_id: int, memory: str, answers: Mapping[str, str], undone: Collection[str] = ()) -> None:
    """Keep what columns and values mean, for the office's later tables. `undone` are asked again."""
    for question, answer in answers.items():
        KnownAnswer.objects.update_or_create(
            congress_id=congress_id, memory=memory, question=question, defaults={"answer": answer}
        )
    KnownAnswer.objects.filter(congress=congress_id, memory=memory, question__in=undone).delete()


@transaction.atomic
def keep_answers(importer: Importer, table: TableImport, answers: Mapping[str, str], undone: Collection[str]) -> None:
    """Answers about columns and values are remembered for the office's later tables; the others are for this one."""
    # an empty cell ("value:FIELD:") means something else in every table
    lasting = {key for key in answers if key.startswith(("column:", "value:")) and not key.endswith(":")}
    remember(table.congress_id, importer.memory, {key: answers[key] for key in lasting}, undone)
    own = table.answers | {key: answer for key, answer in answers.items() if key not in lasting}
    table.answers = {question: answer for question, answer in own.items() if question not in undone}
    table.save(update_fields=["answers"])


@transaction.atomic
def save_upload(importer: Importer, table: TableImport, reading: Reading) -> Saved:
    """Save the records once, and forget the file. Raises DoneBefore, and the refusals of the importer."""
    now = timezone.now()
    if not TableImport.objects.filter(pk=table.pk, saved_at=None).update(saved_at=now, data=b"", answers={}):
        raise DoneBefore
    saved = importer.save(reading)
    TableImport.objects.filter(pk=table.pk).update(undo=saved.undo or {}, summary=saved.message[:200])
    return saved


def save_later(table: TableImport, digest: str) -> None:
    """Leave the saving to a worker. `digest` stands for the preview that was confirmed."""
    jobs.enqueue(
        kind=SAVE_TABLE, key=f"table:{table.pk}:{uuid4().hex[:12]}", congress_id=table.congress_id,
        facts={"table": table.pk, "digest": digest, "language": translation.get_language()},
    )  # fmt: skip


def saving_job(table: TableImport) -> Job | None:
    """The latest attempt to save it in the background."""
    return Job.objects.filter(congress=table.congress_id, key__startswith=f"table:{table.pk}:").order_by("pk").last()


@action(UNDO_TABLE_IMPORT)
def undo_table_import(*, done: TableImport, by: Membership) -> Logged[None]:
    """Undo a whole import. Raises ImportBuiltOn if something has changed since, or was issued on its strength."""
    importer_of(done, by).undo(done)
    done.undone_at = timezone.now()
    done.save(update_fields=["undone_at"])
    return Logged(None, {"number": done.pk, "kind": done.kind}, done.congress)
