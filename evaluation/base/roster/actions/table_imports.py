"""Tables between upload and confirmation, and their undoing. Saving is each module's own action."""

from collections import ChainMap
from collections.abc import Collection, Mapping
from dataclasses import replace
from datetime import timedelta
from uuid import uuid4

from django.db import transaction
from django.utils import timezone, translation
from django.utils.translation import gettext as _

from evaluation.base.core import jobs
from evaluation.base.core.models import Job
from evaluation.base.core.texts import clean_text
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.errors import DoneBefore, ImportBuiltOn, PreviewChanged
from evaluation.base.roster.importing.importer import BaseImporter, Importer, Saved, importer_of
from evaluation.base.roster.importing.replacing import Replacement, ReplacingImporter
from evaluation.base.roster.models import KnownAnswer, Membership, TableImport
from evaluation.base.roster.transitions import UNDO_TABLE_IMPORT
from evaluation.base.table_reader.headers import is_known_by_place
from evaluation.base.table_reader.records import Reading

RETENTION = timedelta(days=1)  # of a table that is not confirmed
_MOST_RECALLED = 20  # files whose answers are proposed
SAVE_TABLE = "tables.save"
REPLACES = "replaces"  # among the answers: the IDs of the imports that the clerk chose to replace, with commas


def keep_upload(
    importer: BaseImporter, file_name: str, data: bytes, replaces: TableImport | None = None
) -> TableImport:
    """Keep a table until it is confirmed. The person's earlier one of this kind and those a day old are removed."""
    by, waiting = importer.by, TableImport.objects.filter(saved_at=None)
    waiting.filter(by=by, kind=importer.kind, target=importer.target).delete()
    delete_expired_previews()
    return TableImport.objects.create(
        congress_id=by.congress_id,
        by=by,
        kind=importer.kind,
        target=importer.target,
        file_name=clean_text(file_name[-120:], 120),
        data=data,
        answers={REPLACES: str(replaces.pk)} if replaces else {},
    )


def delete_expired_previews() -> None:
    """Delete the tables that nobody has confirmed within a day, with their files."""
    TableImport.objects.filter(saved_at=None, made_at__lt=timezone.now() - RETENTION).delete()


def remember(congress_id: int, memory: str, answers: Mapping[str, str], undone: Collection[str] = ()) -> None:
    """Keep what columns and values mean, for the office's later tables. `undone` are asked again."""
    for question, answer in answers.items():
        KnownAnswer.objects.update_or_create(
            congress_id=congress_id, memory=memory, question=question, defaults={"answer": answer}
        )
    KnownAnswer.objects.filter(congress=congress_id, memory=memory, question__in=undone).delete()


@transaction.atomic
def keep_answers(
    importer: BaseImporter, table: TableImport, answers: Mapping[str, str], undone: Collection[str]
) -> None:
    """Answers about columns and values are remembered for the office's later tables; the others are for this one."""
    # an empty cell ("value:FIELD:") means something else in every table
    lasting = {key for key in answers if key.startswith(("column:", "value:")) and not key.endswith(":")}
    lasting = {key for key in lasting if importer.remembers(key) and not is_known_by_place(key.removeprefix("column:"))}
    remember(table.congress_id, importer.memory, {key: answers[key] for key in lasting})
    importer.known_answers().filter(question__in=undone).delete()
    own = table.answers | {key: answer for key, answer in answers.items() if key not in lasting}
    table.answers = {question: answer for question, answer in own.items() if question not in {*undone, *lasting}}
    table.save(update_fields=["answers"])


def earlier_answers(table: TableImport) -> dict[str, str]:
    """Return what was answered for the office's last files of this kind, the later answer prevailing."""
    saved = TableImport.objects.filter(congress=table.congress_id, kind=table.kind, undone_at=None)
    latest = saved.exclude(saved_at=None).order_by("-saved_at", "-pk").values_list("answers", flat=True)
    return dict(ChainMap(*latest[:_MOST_RECALLED]))


def read_upload(importer: Importer, table: TableImport) -> tuple[Reading, Replacement | None]:
    """Read a waiting table. It is added, unless the clerk has chosen imports for it to replace."""
    data, chosen = bytes(table.data), {int(pk) for pk in table.answers.get(REPLACES, "").split(",") if pk}
    replacement = None
    if chosen and isinstance(importer, ReplacingImporter):
        replacement = importer.replacement(data, table.answers, chosen)
    return replacement.reading if replacement else importer.read(data, table.answers), replacement


@transaction.atomic
def save_upload(
    importer: Importer, table: TableImport, reading: Reading, replacement: Replacement | None = None
) -> Saved:
    """Save the records once, and forget the file. Without a `replacement` they are added.

    Raises DoneBefore, PreviewChanged, and the refusals of the importer.
    """
    now, answers = timezone.now(), {key: answer for key, answer in table.answers.items() if key.startswith("value:")}
    if not TableImport.objects.filter(pk=table.pk, saved_at=None).update(saved_at=now, data=b"", answers=answers):
        raise DoneBefore
    if replacement and isinstance(importer, ReplacingImporter):
        saved = _replace(importer, table, replacement)
    else:
        saved = importer.save(reading)
    removed = {"removed": saved.removed} if saved.removed else {}
    TableImport.objects.filter(pk=table.pk).update(undo=saved.undo or {}, summary=saved.message[:200], **removed)
    return saved


def _replace(importer: ReplacingImporter, table: TableImport, replacement: Replacement) -> Saved:
    earlier = TableImport.objects.filter(pk__in=[done.pk for done in replacement.replaced])
    if earlier.filter(undone_at=None, replaced_by=None).update(replaced_by=table) != len(replacement.replaced):
        raise PreviewChanged
    saved, differences = importer.replace(replacement), replacement.differences
    if not saved.undo and not saved.removed:
        earlier.update(replaced_by=None)
        if differences.staying:
            return Saved(_("Nothing was changed: the records that differ from the spreadsheet stay as they are."))
        return Saved(_("Nothing was changed: the earlier import already had all of it."))
    counts = {"new": len(differences.new), "changed": len(differences.visibly_changed), "gone": len(differences.gone)}
    message = _("Earlier import replaced. Added: %(new)s. Changed: %(changed)s. Removed: %(gone)s.")
    return replace(saved, message=message % counts)


def save_later(table: TableImport, digest: str) -> None:
    """Leave the saving to a worker. `digest` stands for the preview that was confirmed."""
    jobs.enqueue(
        kind=SAVE_TABLE,
        key=f"table:{table.pk}:{uuid4().hex[:12]}",
        congress_id=table.congress_id,
        facts={"table": table.pk, "digest": digest, "language": translation.get_language()},
    )


def saving_job(table: TableImport) -> Job | None:
    """The latest attempt to save it in the background."""
    return Job.objects.filter(congress=table.congress_id, key__startswith=f"table:{table.pk}:").order_by("pk").last()


def check_order_of_undoing(importer: BaseImporter, done: TableImport) -> None:
    """Raise ImportBuiltOn for an import that was replaced, or whose removed rows a later one may have brought back."""
    later = done.replaced_by
    if later is None and isinstance(importer, ReplacingImporter) and done.replaced.exists():
        since = (
            importer.imports()
            .filter(saved_at__gte=done.saved_at, undone_at=None)
            .exclude(undo={}, removed__isnull=True)
        )
        later = since.exclude(pk=done.pk).exclude(saved_at=done.saved_at, pk__lt=done.pk).first()
    if later:
        why = _("“%(name)s” has since been imported.") % {"name": later.file_name or _("Spreadsheet")}
        raise ImportBuiltOn(why=why, now=_("Undo that import first, or replace it with a corrected spreadsheet."))


@action(UNDO_TABLE_IMPORT)
def undo_table_import(*, done: TableImport, by: Membership) -> Logged[None]:
    """Undo a whole import. Raises ImportBuiltOn if something has changed since, or was issued on its strength."""
    importer = importer_of(done, by)
    check_order_of_undoing(importer, done)
    if done.undo:
        importer.undo(done)
    if done.removed and isinstance(importer, ReplacingImporter):
        importer.put_back(done)
    done.replaced.update(replaced_by=None)
    done.undone_at = timezone.now()
    done.save(update_fields=["undone_at"])
    return Logged(None, {"number": done.pk, "kind": done.kind}, done.congress)
