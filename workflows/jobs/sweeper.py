"""The sweeper, which Celery beat calls every few seconds. It queues due jobs and releases those of dead workers.

All scheduled work starts here, so this is also where it is paused while the computer's date is in doubt.
"""

import logging
from collections.abc import Callable, Sequence
from dataclasses import replace
from datetime import timedelta

from django.db.models import Q
from django.db.models.functions import Now
from django.utils import timezone

from evaluation.base.core.installation.clock import SMALL_CORRECTION, SWEEP, follow_clock, read_clock
from evaluation.base.core.models import Job, LastRun
from workflows.jobs import claim
from workflows.jobs.registry import BULK, OUTGOING, Style, find, kinds
from workflows.jobs.run import INTERRUPTED, PROGRAM_ERROR

logger = logging.getLogger(__name__)
AT_ONCE = 500  # jobs per queue per sweep
CLOCKS_DIFFER = timedelta(minutes=1)  # the normal difference between the clocks of two servers

_functions: list[Callable[[], object]] = []
_on_any_date: set[Callable[[], object]] = set()


def on_sweep(function: Callable[[], object], *, on_any_date: bool = False) -> Callable[[], object]:
    """Register a quick function to be called in every sweep, except while the date is in doubt.

    Pass `on_any_date=True` if a wrong date cannot make the function do harm. It is then always called.
    """
    if on_any_date:
        _on_any_date.add(function)
    if function not in _functions:
        _functions.append(function)
    return function


def sweep(wake_workers: Callable[[Sequence[Job]], object]) -> None:
    """Release abandoned jobs, call the registered functions, queue what is due."""
    follow_clock_set_back()
    is_in_doubt = follow_clock().is_in_doubt
    release_abandoned()
    for function in _functions:
        if is_in_doubt and function not in _on_any_date:
            continue
        try:
            function()
        except Exception:
            logger.exception("%s failed in a sweep", function.__name__)
    due, bulk, outgoing = claim.due(), kinds(BULK), kinds(OUTGOING)
    queues = due.exclude(kind__in=bulk + outgoing), due.filter(kind__in=bulk), due.filter(kind__in=outgoing)
    if due_jobs := [job for queue in queues for job in queue[:AT_ONCE]]:
        wake_workers(due_jobs)


def follow_clock_set_back() -> None:
    """Reschedule jobs if the clock was set back since the last sweep.

    Jobs that were due or awaiting a retry become due now. System jobs have their date in their key, so finished ones
    from the repeated days are deleted to let them run again.
    """
    now = timezone.now()
    if before := LastRun.objects.filter(name=SWEEP, at__gt=now + CLOCKS_DIFFER).first():
        logger.warning("the clock was set back from %s", before.at)
        were_due = Q(due_at__lte=before.at + CLOCKS_DIFFER) | Q(attempts__gt=0)
        not_held = claim.not_held(replace(read_clock(), now=before.at))
        not_held.filter(were_due, state=Job.State.WAITING, due_at__gt=now).update(due_at=now)
        Job.objects.filter(state=Job.State.CLAIMED, claimed_at__gt=Now()).update(claimed_at=Now())
        if before.at > now + SMALL_CORRECTION:  # not merely another server's clock
            Job.objects.filter(congress=None, state=Job.State.DONE, finished_at__gt=now).delete()


def release_abandoned() -> int:
    """Requeue or fail jobs whose lease has expired; return how many."""
    return sum(_release(job) for job in claim.abandoned()[:AT_ONCE])


def _release(job: Job) -> bool:
    runner = find(job.kind)
    logger.warning("job %s (%s): its worker died in attempt %s", job.pk, job.kind, job.attempts)
    if runner is not None and runner.style is Style.EXTERNAL:
        return claim.mark_uncertain(job, INTERRUPTED)
    if runner is not None and job.attempts >= runner.attempts:
        return claim.fail(job, PROGRAM_ERROR)  # the job itself probably crashes the worker
    return claim.release(job)
