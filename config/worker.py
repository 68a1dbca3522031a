"""Celery's worker and its clock in one process, as `serve` runs them: `python -m config.worker`.

Celery's command line would load an interactive shell of 10 MB. Its `--beat` forks a process, and refuses on Windows.
"""

from typing import TYPE_CHECKING, cast

from celery.beat import EmbeddedService

from config.celery import app

if TYPE_CHECKING:
    from threading import Thread


def main() -> None:
    worker = app.Worker(
        pool_cls="threads",  # the work waits for files and other programs, and one process is enough for SQLite
        concurrency=4,
        without_gossip=True,
        without_mingle=True,
        without_heartbeat=True,
        loglevel="WARNING",
        quiet=True,
    )
    clock = cast("Thread", EmbeddedService(app, thread=True, scheduler_cls=app.conf.beat_scheduler))
    clock.start()
    worker.start()
    raise SystemExit(worker.exitcode)


if __name__ == "__main__":
    main()
