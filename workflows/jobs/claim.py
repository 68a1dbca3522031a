"""Changes the state of a job. Each change is a conditional UPDATE, which does nothing if the worker lost the job.

`attempts` is a fencing token that is incremented on each claim. So a worker whose lease has expired cannot finish a job
that another worker has taken over. Leases use the database clock; otherwise a server whose clock is ahead would declare
all other workers dead.
"""

from datetime import timedelta

from django.conf import settings
from django.db.models import F, Q, QuerySet
from django.db.models.functions import Now
from django.utils import timezone

from evaluation.base.core.installation.clock import LONGEST_JUMP, Clock, read_clock
from evaluation.base.core.models import Job
from workflows.jobs.registry import kinds_on_any_date

State = Job.State
LONGEST_WAIT = timedelta(hours=1)


def lease() -> timedelta:
    """Return how long a claim lasts without a heartbeat."""
    return timedelta(seconds=settings.JOB_LEASE_SECONDS)


def backoff(attempts: int) -> timedelta:
    """Return the delay after this many failed attempts: 10 s, 40 s, 160 s, … up to an hour."""
    return timedelta(seconds=min(10 * 4 ** (attempts - 1), LONGEST_WAIT.total_seconds()))


def not_held(clock: Clock) -> QuerySet[Job]:
    """Return the jobs that may run. While the date is in doubt, those are only what people ask for, and backups.

    The installation's scheduled jobs belong to no congress, so they wait whichever dates the clock has shown.
    """
    if not clock.is_in_doubt:
        return Job.objects.all()
    asked_for = Job.objects.filter(Q(congress__isnull=False) | Q(kind__in=kinds_on_any_date()))
    if clock.believed and clock.is_ahead:  # what was left from before the jump would take the wrong date for today
        return asked_for.filter(due_at__gt=clock.believed + LONGEST_JUMP)
    return asked_for


def due() -> QuerySet[Job]:
    return not_held(read_clock()).filter(state=State.WAITING, due_at__lte=timezone.now())


def claim(job_id: int) -> Job | None:
    """Claim a waiting job and return it. Return None if another worker has it or it is not due."""
    if not due().filter(pk=job_id).update(state=State.CLAIMED, claimed_at=Now(), attempts=F("attempts") + 1):
        return None
    return Job.objects.get(pk=job_id)


def _claimed(job: Job) -> QuerySet[Job]:
    return Job.objects.filter(pk=job.pk, state=State.CLAIMED, attempts=job.attempts)


def abandoned() -> QuerySet[Job]:
    """Return the claimed jobs whose lease has expired."""
    return not_held(read_clock()).filter(state=State.CLAIMED, claimed_at__lt=Now() - lease())


def renew(job: Job) -> bool:
    """Renew the lease. Return False if the claim is lost."""
    return bool(_claimed(job).update(claimed_at=Now()))


def report(job: Job, done: int, of: int) -> bool:
    """Save the progress and renew the lease. Return False if the claim is lost."""
    return bool(_claimed(job).update(done=done, of=of, claimed_at=Now()))


def finish(job: Job) -> bool:
    """Mark the job as done. Return False if the claim is lost; the caller must then roll back."""
    return bool(_claimed(job).update(state=State.DONE, finished_at=timezone.now(), error=""))


def retry_later(job: Job, error: str, wait: timedelta | None = None) -> bool:
    """Requeue the job to run after `wait`, or after the usual backoff."""
    later = timezone.now() + (wait or backoff(job.attempts))
    return bool(_claimed(job).update(state=State.WAITING, claimed_at=None, due_at=later, error=error))


def release(job: Job) -> bool:
    """Requeue a dead worker's job immediately. Not for EXTERNAL jobs."""
    return bool(_claimed(job).update(state=State.WAITING, claimed_at=None, due_at=timezone.now()))


def fail(job: Job, error: str) -> bool:
    """Fail permanently; `error` is shown to users."""
    return bool(_claimed(job).update(state=State.FAILED, finished_at=timezone.now(), error=error))


def mark_uncertain(job: Job, error: str) -> bool:
    """Flag an interrupted send for a person to check."""
    return bool(_claimed(job).update(state=State.UNCERTAIN, finished_at=timezone.now(), error=error))
