"""The entered days as this process knows them. One query every few seconds at most, and only while they are used."""

from contextlib import suppress
from dataclasses import dataclass
from math import inf
from pathlib import Path
from time import monotonic

from django.db import connection

from evaluation.administration.holiday.models import HolidayEntry
from evaluation.base.core.calendar import Arrangement

MAX_AGE: float = 5  # seconds until every process has a new entry


@dataclass(slots=True)
class Memory:
    entries: tuple[Arrangement, ...] = ()
    read_at: float = -inf


memory = Memory()


def current() -> tuple[Arrangement, ...]:
    """All entries, oldest first. Where the database cannot be asked, those that were read last."""
    if monotonic() - memory.read_at > MAX_AGE:
        with suppress(Exception):  # before `migrate`, or in a program that uses the calendar without a database
            if _database_exists():
                reload()
    return memory.entries


def reload() -> None:
    memory.entries = tuple(entry.arrangement for entry in HolidayEntry.objects.defer("text"))
    memory.read_at = monotonic()


def _database_exists() -> bool:
    """Connecting would create SQLite's file, and a folder that has one takes no backup."""
    is_file = connection.vendor == "sqlite" and connection.connection is None
    return not is_file or Path(connection.settings_dict["NAME"]).exists()
