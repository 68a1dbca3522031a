"""A transaction that takes its files with it: a rollback by itself leaves them in the storage."""

import logging
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from typing import Any

from django.core.files.storage import Storage
from django.db import transaction

logger = logging.getLogger(__name__)

_written: ContextVar[list[tuple[Storage, str]] | None] = ContextVar("written", default=None)


class NotesNewFiles(Storage):
    """Mixed into the file storage: tells `atomic_with_files` of each file, which always gets a name of its own."""

    def save(self, *given: Any, **named: Any) -> str:
        name = super().save(*given, **named)
        delete_on_rollback(self, name)
        return name


def delete_on_rollback(storage: Storage, name: str) -> None:
    """Let the innermost `atomic_with_files` take this file with it, even if it was stored before that began."""
    if (written := _written.get()) is not None:
        written.append((storage, name))


@contextmanager
def atomic_with_files() -> Iterator[None]:
    """Like `transaction.atomic`, and delete the files that were stored inside it if it ends with an exception."""
    outer = _written.get()
    written: list[tuple[Storage, str]] = []
    with transaction.atomic():
        token = _written.set(written)
        try:
            yield
        except BaseException:
            _delete(written)
            raise
        finally:
            _written.reset(token)
    if outer is not None:
        outer += written


def _delete(written: list[tuple[Storage, str]]) -> None:
    for storage, name in written:
        try:
            storage.delete(name)
        except Exception:  # each storage has errors of its own, and the refusal must reach the person
            logger.exception("the file of a refused save could not be deleted")
