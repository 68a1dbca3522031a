"""The jobs that read uploaded reports. An old .doc file takes several seconds."""

from django.utils import translation

from evaluation.cycle.report.actions import READ_ORIGINAL, read_files
from evaluation.cycle.report.collection import content_of
from evaluation.cycle.report.models import ReportBatch, ReportOriginal
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


@runner("report.read_files", style=Style.LONG)
def read(work: Work) -> Ending | None:
    batch = ReportBatch.objects.filter(pk=work.facts["batch"]).first()
    if batch is not None:  # None if a newer batch has replaced it
        with translation.override(work.facts["language"]):
            read_files(batch=batch, progress=work.progress)
    return None


@runner(READ_ORIGINAL, style=Style.LONG)
def read_original(work: Work) -> Ending | None:
    """Read a report's tables and pictures now, so that nobody waits for it when downloading the collected reports."""
    if original := ReportOriginal.objects.filter(pk=work.facts["original"]).first():
        content_of(original)
    return None
