"""What every start does with the data folder: in `prepare_site`, or in the web server if nothing has to be prepared."""

import os
from contextlib import suppress
from pathlib import Path

from django.conf import settings
from django.db import connection

from config.background.settings import EMBEDDED
from config.backups import copies, shelf
from config.backups.erasures import remember_erased
from config.backups.repairing import repair_from_copies
from config.backups.working import remove_remains
from config.serving import greeting
from config.serving.programs import ADDRESS, ANSWER
from evaluation.base.core.installation.demonstration import is_demonstration


def do_if_asked() -> None:
    """Do them in a web worker, if `serve` waits for that. A worker that replaces another finds nobody waiting."""
    if ANSWER not in os.environ:
        return
    answer = Path(os.environ[ANSWER])
    if answer.exists() or not answer.parent.exists():
        return
    remove_remains()
    repair_files()
    update_notes()
    empty_queue()
    prepared = greeting.for_site(os.environ[ADDRESS], is_demo=is_demonstration())
    connection.close()  # this thread answers no request
    with suppress(FileNotFoundError, PermissionError):  # another worker was first
        prepared.write(answer)


def repair_files() -> None:
    with copies.alone():
        copies.delete_unused_files()  # of a copy that was killed
        with suppress(OSError):  # on a full disk the site starts all the same, and tries again before each copy
            if settings.KEEPS_COPIES:
                repair_from_copies()


def update_notes() -> None:
    with suppress(OSError):
        shelf.claim_unmarked_names()
    if settings.KEEPS_COPIES:
        remember_erased()  # also those of earlier releases


def empty_queue() -> None:
    """Delete the messages of an earlier run. The sweeper queues their jobs again."""
    if settings.CELERY_BROKER_URL == EMBEDDED:
        for message in (settings.DATA_DIR / "queue" / "messages").iterdir():
            message.unlink(missing_ok=True)
