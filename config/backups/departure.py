"""The record of the latest data that has left this computer's disk. The status is judged by it."""

import json
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime

from django.utils import timezone

from config.backups import copies, notes
from config.backups.file import records_runs
from config.backups.keys import key_in_use
from evaluation.base.core.installation.clock import record_run

NOTE = "departure.json"
EARLIER_NOTE = "left-the-disk.json"  # of 0.7.0, which took a second partition for another disk
LEFT_THE_DISK = "left_the_disk"  # in `LastRun`, which all machines of a server share


@dataclass(frozen=True, slots=True)
class Departure:
    """A backup that has left the disk.

    `at`: the moment of its data, which may be long before it left.
    `rows`: the checksum of the latest copy whose data it has; empty if that is unknown.
    `key`: the public half of the key that opens it.
    """

    at: datetime
    rows: str
    key: str


def last_departure() -> Departure | None:
    with suppress(ValueError, TypeError):
        at, rows, key = json.loads(notes.read(NOTE))
        return Departure(datetime.fromisoformat(at), rows, key)
    with suppress(ValueError, TypeError):
        at, _serial, key = json.loads(notes.read(EARLIER_NOTE))
        return Departure(datetime.fromisoformat(at), "", key)
    return None


def note_departure(at: datetime | None = None) -> None:
    """Record that the data as it was at that moment, or as it is now, has left the disk."""
    at, latest = at or timezone.now(), copies.latest_copy()
    rows = latest.rows if latest and latest.made_at <= at else ""
    notes.write(NOTE, json.dumps([at.isoformat(), rows, key_in_use()]))
    if records_runs():
        record_run(LEFT_THE_DISK, at)


def distrust_earlier_note() -> None:
    notes.write(EARLIER_NOTE, "")
