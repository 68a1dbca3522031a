"""Keeping the Word files that come with a list, and reading their text in the background."""

from collections.abc import Callable, Sequence
from datetime import date, timedelta
from typing import Final

from django.db import transaction
from django.utils import timezone
from django.utils.translation import get_language

from documents.errors import Refusal
from documents.extraction import extract_text, unpack
from documents.forms.limits import MAX_REQUEST, UploadsTooLarge
from evaluation.base.core import jobs
from evaluation.base.roster.models import Membership
from evaluation.work.suggestion.models import Intake, IntakeFile
from evaluation.work.suggestion.transitions import IMPORT

READ_FILES: Final = "suggestion.read_files"
RETENTION: Final = timedelta(days=1)


@transaction.atomic
def keep_intake(by: Membership, series: str, files: Sequence[tuple[str, bytes]] = (), **days: date | None) -> Intake:
    """Replace this member's earlier one, and queue the reading. Raises a FileRefused for a bad zip, UploadsTooLarge."""
    IMPORT.permit(by, by.congress)
    Intake.objects.filter(by=by).delete()
    Intake.objects.filter(made_at__lt=timezone.now() - RETENTION).delete()
    intake, size, count = Intake.objects.create(by=by, series=series, **days), 0, 0
    for name, data in files:
        inside = unpack(data)
        for each, content in [(name, data)] if inside is None else inside:
            size, count = size + len(content), count + 1
            if size > MAX_REQUEST:
                raise UploadsTooLarge(limit=MAX_REQUEST >> 20)
            IntakeFile.objects.create(intake=intake, name=each[-200:], data=content)
    if count:
        facts: dict[str, str | int | None] = {"intake": intake.pk, "language": get_language()}
        jobs.enqueue(kind=READ_FILES, key=intake.job_key, congress_id=by.congress_id, facts=facts, of=count)
    return intake


def read_files(intake_id: int, progress: Callable[[int, int], None]) -> None:
    """Each file is saved in turn, so that a retry resumes."""
    files = IntakeFile.objects.filter(intake=intake_id)
    numbers = list(files.values_list("pk", flat=True))
    for done, number in enumerate(numbers, 1):
        if file := files.filter(pk=number, is_read=False).first():
            try:
                outcome = {"text": extract_text(bytes(file.data), file.name).with_short_rows()}
            except Refusal as refusal:
                outcome = {"refusal": str(refusal)}
            files.filter(pk=number).update(is_read=True, **outcome)
        progress(done, len(numbers))
