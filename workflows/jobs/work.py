"""The context passed to a job runner."""

import logging
import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field
from time import monotonic
from typing import Any

from django.db import DatabaseError, connection
from django.db.models import Model

from evaluation.base.core.models import Job
from workflows.jobs import claim
from workflows.jobs.making_way import make_way

logger = logging.getLogger(__name__)
PROGRESS_EVERY = 0.5  # minimum seconds between progress writes


@dataclass
class Work:
    """A claimed job as its runner sees it, with the job's parameters and a way to report progress."""

    job: Job
    _reported_at: float = field(default=0.0, init=False)

    @property
    def facts(self) -> dict[str, Any]:
        facts: dict[str, Any] = self.job.facts
        return facts

    def progress(self, done: int, of: int) -> None:
        """Report progress; saved twice a second at most. Between transactions, it also makes way for ballots."""
        make_way()
        if done >= of or monotonic() - self._reported_at >= PROGRESS_EVERY:
            self._reported_at = monotonic()
            claim.report(self.job, done, of)


def for_each[M: Model](rows: Sequence[M], step: Callable[[M], object], work: Work | None = None) -> None:
    """Call `step` for every row, even if some calls fail. Then raise the last error, so that the job is retried."""
    failure = None
    for done, row in enumerate(rows, 1):
        try:
            step(row)
        except Exception as error:
            logger.exception("a job failed for %s %s", type(row).__name__, row.pk)
            failure = error
        if work:
            work.progress(done, len(rows))
        else:
            make_way()
    if failure:
        raise failure


@contextmanager
def heartbeat(job: Job) -> Iterator[None]:
    """Renew the claim from a thread while long work runs."""
    over = threading.Event()

    def renew() -> None:
        while not over.wait(claim.lease().total_seconds() / 3):
            try:
                if not claim.renew(job):
                    break
            except DatabaseError:  # the next heartbeat may succeed; without one the job would run twice
                logger.exception("no heartbeat of job %s", job.pk)
            finally:
                connection.close()  # each thread has its own database connection

    thread = threading.Thread(target=renew, name=f"job-{job.pk}", daemon=True)
    thread.start()
    try:
        yield
    finally:
        over.set()
        thread.join()
