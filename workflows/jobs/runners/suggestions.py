"""The jobs for suggestions: reading uploaded Word files, and closing overdue ratings every day."""

from django.utils import timezone, translation

from evaluation.base.core import jobs
from evaluation.base.roster.models import Congress
from evaluation.work.suggestion.actions.office import close_overdue_ratings, partly_rated
from evaluation.work.suggestion.intake.files import READ_FILES, read_files
from workflows.jobs.registry import Ending, Style, runner
from workflows.jobs.sweeper import on_sweep
from workflows.jobs.work import Work


@runner(READ_FILES, style=Style.LONG)
def read(work: Work) -> Ending | None:
    with translation.override(work.facts["language"]):
        read_files(work.facts["intake"], work.progress)
    return None


@on_sweep
def close_ratings_every_day() -> None:
    if partly_rated().exists():
        jobs.enqueue(kind="suggestion.close_ratings", key=f"ratings:{timezone.localdate()}", congress_id=None)


@runner("suggestion.close_ratings", style=Style.LONG)
def close_ratings(work: Work) -> Ending | None:
    congresses = Congress.objects.filter(pk__in=partly_rated().values("congress"))
    for number, congress in enumerate(congresses, 1):
        close_overdue_ratings(congress)
        work.progress(number, len(congresses))
    return None
