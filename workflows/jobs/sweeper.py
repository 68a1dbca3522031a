"""Called every few seconds by Celery beat: queues jobs that are due and releases those of dead workers."""

import logging
from collections.abc import Callable, Sequence
from datetime import timedelta

from django.db.models import Q
from django.db.models.functions import Now
from django.utils import timezone

from evaluation.base.core.models import Job, LastRun
from workflows.jobs import claim
from workflows.jobs.registry import BULK, OUTGOING, Style, find, kinds
from workflows.jobs.run import INTERRUPTED, PROGRAM_ERROR

logger = logging.getLogger(__name__)
AT_ONCE = 500  # jobs per queue per sweep
CLOCKS_DIFFER = timedelta(minutes=1)  # on two machines, without anything being wrong

_functions: list[Callable[[], object]] = []


def on_sweep(function: Callable[[], object]) -> Callable[[], object]:
    """Register a quick function to be called in every sweep."""
    if function not in _functions:
        _functions.append(function)
    return function


def sweep(wake_workers: Callable[[Sequence[Job]], object]) -> None:
    """Release abandoned jobs, call the registered functions, queue what is due."""
    follow_clock_set_back()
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


def follow_clock_set_back() -> None:
    """Jobs that were due, or waiting for another attempt, do not wait until the clock shows that time again."""
    now = timezone.now()
    if before := LastRun.objects.filter(name="sweep", at__gt=now + CLOCKS_DIFFER).first():
        logger.warning("the clock was set back from %s", before.at)
        were_due = Q(due_at__lte=before.at + CLOCKS_DIFFER) | Q(attempts__gt=0)
        Job.objects.filter(were_due, state=Job.State.WAITING, due_at__gt=now).update(due_at=now)
        Job.objects.filter(state=Job.State.CLAIMED, claimed_at__gt=Now()).update(claimed_at=Now())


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
