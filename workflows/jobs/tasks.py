"""Celery tasks. Messages carry job IDs, not job data.

Urgent jobs, bulk jobs and outgoing messages have separate queues, so exports and e-mail do not delay documents.
"""

import logging
from collections import defaultdict
from collections.abc import Sequence
from functools import cache
from queue import SimpleQueue
from threading import Thread

from celery import shared_task

from evaluation.base.core.installation import damage
from evaluation.base.core.models import Job
from workflows.jobs import claim, sweeper
from workflows.jobs.registry import URGENT, find
from workflows.jobs.run import run

logger = logging.getLogger(__name__)

_woken: SimpleQueue[Sequence[Job]] = SimpleQueue()


@shared_task(name="jobs.run")
def run_jobs(ids: Sequence[int], queue: str) -> None:
    """Run the first of these jobs that is still due, and requeue the rest for a free worker.

    While workers are down, every sweep sends the same IDs again. Those duplicate messages do nothing once the jobs are
    done.
    """
    if damage.is_marked():
        return
    waiting = list(claim.due().filter(pk__in=ids).values_list("pk", flat=True))
    if others := waiting[1:]:
        _send(others, queue)
    if waiting:
        run(waiting[0])


@shared_task(name="jobs.sweep")
def sweep() -> None:
    if not damage.is_marked():
        sweeper.sweep(wake_workers)


def wake_workers(jobs: Sequence[Job], **_kwargs: object) -> None:
    """Queue jobs without waiting for the broker, which may be down or silent."""
    _woken.put(jobs)
    _messenger()


@cache
def _messenger() -> Thread:
    """Start this process's thread for sending messages to the broker. The cache ensures that it starts only once."""
    thread = Thread(target=_send_woken, name="messages to workers", daemon=True)
    thread.start()
    return thread


def _send_woken() -> None:
    """Batch the pending jobs into one broker message per queue."""
    while True:
        woken = [*_woken.get()]
        while not _woken.empty():
            woken += _woken.get()
        by_queue = defaultdict(list)
        for job in woken:
            by_queue[runner.queue if (runner := find(job.kind)) else URGENT].append(job.pk)
        for queue, ids in by_queue.items():
            _send(ids, queue)


def _send(ids: Sequence[int], queue: str) -> None:
    try:
        run_jobs.apply_async((ids, queue), queue=queue, retry=False)
    except Exception as error:  # noqa: BLE001 - whatever it is, the thread must go on
        logger.warning("the broker does not answer (%s); %s jobs wait for the sweeper", error, len(ids))
