"""Called every few seconds by Celery beat: queues jobs that are due and releases those of dead workers."""

import logging
from collections.abc import Callable, Sequence

from evaluation.core.models import Job
from workflows.jobs import claim
from workflows.jobs.registry import BULK, OUTGOING, Style, find, kinds
from workflows.jobs.run import INTERRUPTED, PROGRAM_ERROR

logger = logging.getLogger(__name__)
AT_ONCE = 500  # jobs per queue per sweep

_functions: list[Callable[[], object]] = []


def on_sweep(function: Callable[[], object]) -> Callable[[], object]:
    """Register a quick function to be called in every sweep."""
    if function not in _functions:
        _functions.append(function)
    return function


def sweep(wake_workers: Callable[[Sequence[Job]], object]) -> None:
    """Release abandoned jobs, call the registered functions, queue what is due."""
    release_abandoned()
    for function in _functions:
        try:
            function()
        except Exception:
            logger.exception("%s failed in a sweep", function.__name__)
    due, bulk, outgoing = claim.due(), kinds(BULK), kinds(OUTGOING)
    queues = due.exclude(kind__in=bulk + outgoing), due.filter(kind__in=bulk), due.filter(kind__in=outgoing)
    if found := [job for queue in queues for job in queue[:AT_ONCE]]:
        wake_workers(found)


def release_abandoned() -> int:
    """Requeue or fail jobs whose lease has expired; return how many."""
    return sum(_release(job) for job in claim.abandoned()[:AT_ONCE])


def _release(job: Job) -> bool:
    known = find(job.kind)
    logger.warning("job %s (%s): its worker died in attempt %s", job.pk, job.kind, job.attempts)
    if known is not None and known.style is Style.EXTERNAL:
        return claim.mark_uncertain(job, INTERRUPTED)
    if known is not None and job.attempts >= known.attempts:
        return claim.fail(job, PROGRAM_ERROR)  # it seems to kill its workers
    return claim.release(job)
