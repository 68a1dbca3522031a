"""The job that reads a batch of uploaded reports. An old .doc file takes several seconds."""

from django.utils import translation

from evaluation.cycle.report.actions import read_files
from evaluation.cycle.report.models import ReportBatch
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


@runner("report.read_files", style=Style.LONG)
def read(work: Work) -> Ending | None:
    batch = ReportBatch.objects.filter(pk=work.facts["batch"]).first()
    if batch is not None:  # None if a newer batch has replaced it
        with translation.override(work.facts["language"]):
            read_files(batch=batch, progress=work.progress)
    return None
