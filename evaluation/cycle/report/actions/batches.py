"""Bulk upload: store the files, and extract their text in the background for the sheet of reports."""

from collections.abc import Callable, Sequence
from datetime import timedelta

from django.utils import timezone
from django.utils.translation import get_language

from documents.conversion.libreoffice import ConversionFailed, LibreOfficeMissing
from documents.errors import Refusal
from documents.extraction import unpack
from documents.forms.limits import MAX_REQUEST, UploadsTooLarge
from evaluation.base.core import jobs
from evaluation.base.core.forms.scans import is_document
from evaluation.base.core.transitions import Logged, action
from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.actions.writing import read_report, text_of
from evaluation.cycle.report.errors import TooManyFiles
from evaluation.cycle.report.models import ReportBatch, ReportFile
from evaluation.cycle.report.transitions import TAKE_FILES

READ_FILES = "report.read_files"
RETENTION = timedelta(days=2)
MOST_FILES = 300


def store_files(*, plan: Plan, files: Sequence[tuple[str, bytes]], by: Membership) -> ReportBatch:
    """Store the files, unpacking zips, and queue text extraction. Raises TooManyFiles, UploadsTooLarge.

    Zips are opened before the transaction begins, so that nobody waits for them.
    The files that this user sent before stay, unless one of these has the same name.
    """
    TAKE_FILES.check(by, plan)
    rows: list[ReportFile] = []
    for name, data in files:
        rows += _documents(name, data)
        if sum(len(row.data) for row in rows) > MAX_REQUEST:  # zips may unpack to much more than was sent
            raise UploadsTooLarge(limit=MAX_REQUEST >> 20)
    if len(rows) > MOST_FILES:
        raise TooManyFiles(count=len(rows), limit=MOST_FILES)
    return store_unpacked(plan=plan, unpacked=rows, by=by)


@action(TAKE_FILES)
def store_unpacked(*, plan: Plan, unpacked: Sequence[ReportFile], by: Membership) -> Logged[ReportBatch]:
    """Deletes this user's previous batch for the plan and all expired batches. Raises TooManyFiles."""
    ReportBatch.objects.filter(made_at__lt=timezone.now() - RETENTION).delete()
    batch = ReportBatch.objects.create(plan=plan, by=by)
    earlier = ReportBatch.objects.filter(plan=plan, by=by).exclude(pk=batch.pk)
    staying = ReportFile.objects.filter(batch__in=earlier).exclude(name__in=[row.name for row in unpacked])
    if (total := staying.update(batch=batch) + len(unpacked)) > MOST_FILES:
        raise TooManyFiles(count=total, limit=MOST_FILES)
    earlier.delete()
    for row in unpacked:
        row.batch = batch
    ReportFile.objects.bulk_create(unpacked)
    facts: dict[str, str | int | bool | None] = {"batch": batch.pk, "language": get_language()}
    jobs.enqueue(kind=READ_FILES, key=batch.job_key, congress_id=plan.congress_id, facts=facts, of=len(unpacked))
    return Logged(batch, {"files": len(unpacked)})


def _documents(name: str, data: bytes) -> list[ReportFile]:
    try:
        inside = unpack(data, name)
    except Refusal as refusal:
        return [ReportFile(name=name[-120:], data=b"", refusal=str(refusal), read_at=timezone.now())]
    return [
        ReportFile(name=each[-120:], data=content)
        for each, content in (inside if inside is not None else [(name, data)])
    ]


def read_files(*, batch: ReportBatch, progress: Callable[[int, int], None]) -> None:
    """Extract text from unread files, saving each in turn so that a retry can resume."""
    files = batch.files.defer("data", "text")
    for done, file in enumerate(files, 1):
        if file.read_at is None:
            try:
                file.text = text_of(read_report(file.content(), file.name))
            except (LibreOfficeMissing, ConversionFailed) as refusal:  # nothing speaks against keeping it
                file.refusal = "" if is_document(file.name, file.content()) else str(refusal)
            except Refusal as refusal:
                file.text, file.refusal = "", str(refusal)
            file.read_at = timezone.now()
            file.save(update_fields=["text", "refusal", "read_at"])
        progress(done, len(files))
