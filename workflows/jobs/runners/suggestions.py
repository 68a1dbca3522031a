"""The Word files of a session's suggestions are read in the background."""

from django.utils import translation

from evaluation.suggestion.intake.files import READ_FILES, read_files
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.work import Work


@runner(READ_FILES, style=Style.LONG)
def read(work: Work) -> Ending | None:
    with translation.override(work.facts["language"]):
        read_files(work.facts["intake"], work.progress)
    return None
