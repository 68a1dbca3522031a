"""Word files that came in one go are read in the background: old .doc files take some seconds each."""

from django.utils import translation

from evaluation.cycle.report.actions import read_files
from evaluation.cycle.report.models import ReportBatch
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


@runner("report.read_files", style=Style.LONG)
def read(work: Work) -> Ending | None:
    batch = ReportBatch.objects.filter(pk=work.facts["batch"]).first()
    if batch is not None:  # else it was replaced by another one meanwhile
        with translation.override(work.facts["language"]):
            read_files(batch=batch, progress=work.progress)
    return None
