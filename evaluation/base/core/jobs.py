"""Background jobs: an action creates a job in its transaction, and a worker runs it after the commit.

`workflows` receives `jobs_enqueued` and wakes the worker. If that fails (say, the broker is down), the sweeper picks
the job up a few seconds later.
"""

from collections.abc import Mapping
from datetime import datetime, timedelta
from functools import partial
from threading import local
from weakref import ref

from django.db import transaction
from django.utils import timezone
from django.utils.translation import gettext_noop

from evaluation.base.core.models import Job
from evaluation.base.core.signals import jobs_enqueued

LONGEST_REASON = 300
TRIED_AGAIN = gettext_noop("This attempt met a system error. The job will be tried again automatically.")


class NotSent(Exception):  # noqa: N818 - an answer, not an error of the program
    """Raised when a message was certainly not sent, so that a retry cannot send it twice.

    `reason` is the remote server's error message. `for_good` means that a retry would be refused too. `wait` is the
    delay that the server asks for.
    """

    def __init__(self, reason: str = "", *, for_good: bool = False, wait: timedelta | None = None) -> None:
        self.reason, self.for_good, self.wait = " ".join(str(reason).split())[:LONGEST_REASON], for_good, wait
        super().__init__(self.reason)


def enqueue(
    *,
    kind: str,
    key: str,
    congress_id: int | None,
    facts: Mapping[str, str | int | bool | None] | None = None,
    due_at: datetime | None = None,
    of: int = 0,
) -> Job:
    """Create a job in the caller's transaction, unless one with this key exists."""
    values = {
        "kind": kind,
        "congress_id": congress_id,
        "facts": dict(facts or {}),
        "due_at": due_at or timezone.now(),
        "of": of,
    }
    job, created = Job.objects.get_or_create(key=key, defaults=values)
    if created and job.due_at <= timezone.now():
        wake_worker_after_commit(job)
    return job


class _Commit(list[Job]):
    """The jobs of one transaction. Only its on-commit hooks keep it alive, so a rollback discards it.

    Jobs from a rolled-back savepoint may remain; the worker finds no row for them.
    """


_here = local()


def wake_worker_after_commit(job: Job) -> None:
    commit: _Commit | None = getattr(_here, "commit", lambda: None)()
    if commit is None:
        commit = _Commit()
        _here.commit = ref(commit)
    commit.append(job)
    transaction.on_commit(partial(_wake, commit))


def _wake(commit: _Commit) -> None:
    """Send `jobs_enqueued` for all jobs of the transaction. Later on-commit hooks find the list empty."""
    waiting = list(commit)
    commit.clear()
    if waiting:
        jobs_enqueued.send(Job, jobs=waiting)
