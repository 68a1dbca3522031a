"""Stores ballots that arrive at the same time in one batch.

The first thread writes for all threads that wait; each gets its answer after the commit that contains its ballot.
SQLite then waits for the disk once a batch, PostgreSQL runs one statement a batch, and a commit says less about who
voted beside whom.
"""

import threading
import uuid
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from django.db import connection

if TYPE_CHECKING:
    from collections.abc import Callable, Sequence


@dataclass(slots=True, repr=False)
class SealedBallot:
    """One slip to mark as used, and the envelope to store if it was usable. `slip` and `box_key` are public keys."""

    slip: str
    poll_id: int
    box_key: str
    sealed: bytes
    envelope_id: uuid.UUID = field(default_factory=uuid.uuid4)
    stored: bool = False
    error: Exception | None = None
    done: bool = False
    wake: threading.Event = field(default_factory=threading.Event)


class BatchWriter:
    """`store_ballots` commits a batch and returns the ids of the envelopes that it stored."""

    def __init__(self, store_ballots: Callable[[Sequence[SealedBallot]], set[uuid.UUID]]) -> None:
        self._store_ballots = store_ballots
        self._pending: list[SealedBallot] = []
        self._writing = False
        self._lock = threading.Lock()

    def write(self, ballot: SealedBallot) -> bool:
        """Whether the slip was usable and the envelope is committed. Raises what the database raises."""
        if connection.in_atomic_block:  # the caller commits later, so no other ballot may join
            return ballot.envelope_id in self._store_ballots([ballot])
        if not self._enqueue(ballot):
            ballot.wake.wait()  # until another thread has stored it, or until this thread is the next writer
        if not ballot.done:
            self._write_pending()
        if ballot.error:
            raise ballot.error
        return ballot.stored

    def _enqueue(self, ballot: SealedBallot) -> bool:
        """Add the ballot to the next batch. True: no thread is writing, so the caller must write the batch."""
        with self._lock:
            self._pending.append(ballot)
            is_writer, self._writing = not self._writing, True
        return is_writer

    def _write_pending(self) -> None:
        with self._lock:
            batch, self._pending = self._pending, []
        try:
            if not self._store(batch) and len(batch) > 1:
                for ballot in batch:  # one ballot's error must not fail the others
                    self._store([ballot])
        finally:
            self._finish(batch)

    def _finish(self, batch: Sequence[SealedBallot]) -> None:
        """Wake the next writer first, then the threads whose ballots are done."""
        with self._lock:
            next_writer = self._pending[0] if self._pending else None
            self._writing = next_writer is not None
        if next_writer:
            next_writer.wake.set()
        for ballot in batch:
            ballot.done = True
            ballot.wake.set()

    def _store(self, batch: Sequence[SealedBallot]) -> bool:
        """Whether the database accepted the batch; fills in the result of each ballot."""
        error: Exception | None = None
        stored: set[uuid.UUID] = set()
        try:
            stored = self._store_ballots(batch)
        except Exception as raised:  # noqa: BLE001 - raised again in the thread of each ballot
            error = raised
            connection.close_if_unusable_or_obsolete()
        for ballot in batch:
            ballot.stored, ballot.error = ballot.envelope_id in stored, error
        return error is None
