"""The place outside the data folder to which every copy is written, encrypted.

In the place that the office chose, the program makes one folder with a name of its own, and writes only there. So
another stick under the same drive letter, or the empty mount point of a missing drive, gets nothing.
"""

import json
import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from errno import ENOSPC
from functools import partial
from pathlib import Path
from secrets import token_hex
from string import ascii_uppercase

from django.conf import settings
from django.utils import timezone

from config.backups import copies, shelf
from config.backups import file as backup
from config.backups.copies import Copy
from config.backups.errors import PlaceInsideData, PlaceMissing, PlaceUnwritable
from config.backups.keys import key_in_use
from config.backups.shared_files import copies_folder
from config.backups.working import part_of, put_in_place
from documents.disk import is_disk_full
from documents.portable import write_whole
from workflows.health import LEAST_FREE

MONTHS = 6
CHOSEN, TROUBLE, LEFT = "second-place", "second-place-trouble", "left-the-disk.json"  # beside the copies
MOUNTS = ("media/*", "media/*/*", "run/media/*/*", "mnt/*")


class Trouble(StrEnum):
    FULL = "full"
    UNWRITABLE = "unwritable"
    GONE = "gone"


@dataclass(frozen=True, slots=True)
class Departure:
    """The last time that a copy left the disk. `serial`: of the latest copy at that time. `key`: its public half."""

    at: datetime
    serial: int
    key: str


def _read(name: str) -> str:
    with suppress(OSError, ValueError):
        return (copies_folder() / name).read_text(encoding="utf-8")
    return ""


def _write(name: str, text: str) -> None:
    copies_folder().mkdir(mode=0o700, exist_ok=True)
    write_whole(copies_folder() / name, text.encode())


def chosen_folder() -> Path | None:
    return Path(path) if (path := _read(CHOSEN)) else None


def last_trouble() -> Trouble | None:
    """Return why the last attempt to write there failed, if it did."""
    return next((trouble for trouble in Trouble if trouble == _read(TROUBLE)), None)


def last_departure() -> Departure | None:
    with suppress(ValueError, TypeError):
        at, serial, key = json.loads(_read(LEFT))
        return Departure(datetime.fromisoformat(at), serial, key)
    return None


def note_departure() -> None:
    latest = copies.latest_copy()
    _write(LEFT, json.dumps([timezone.now().isoformat(), latest.serial if latest else 0, key_in_use()]))


def is_on_another_disk(folder: Path) -> bool:
    return folder.stat().st_dev != Path(settings.DATA_DIR).stat().st_dev


def other_drives() -> list[Path]:
    """Return the drives and sticks that can be offered: letters on Windows, mount points elsewhere."""
    letters = (Path(f"{letter}:/") for letter in ascii_uppercase[2:])
    mounted = (path for pattern in MOUNTS for path in sorted(Path("/").glob(pattern)) if os.path.ismount(path))
    drives = []
    for path in (*filter(Path.is_absolute, letters), *mounted):
        with suppress(OSError):
            if is_on_another_disk(path) and os.access(path, os.W_OK):
                drives.append(path)
    return drives


def choose(place: Path) -> Path:
    """Make the program's folder in a place, and return it. Raises PlaceMissing, PlaceInsideData, PlaceUnwritable."""
    former = chosen_folder()
    name = former.name if former else f"duty-backups-{token_hex(3)}"  # the same on each stick of a set
    folder = place if place.name == name else place / name
    try:
        if not (place.is_absolute() and place.is_dir()):
            raise PlaceMissing(place=place)
        if place.resolve().is_relative_to(settings.DATA_DIR):
            raise PlaceInsideData
        folder.mkdir(exist_ok=True)
        with part_of(folder / "trial") as trial:
            trial.write_bytes(b"trial")
    except OSError as error:
        raise PlaceUnwritable(place=place) from error
    _write(CHOSEN, str(folder))
    _write(TROUBLE, "")
    return folder


def present_folder() -> Path | None:
    """Return the program's folder if it is there. A stick may have come back under another letter."""
    if (folder := chosen_folder()) is None:
        return None
    with suppress(OSError):
        if folder.is_dir():
            return folder
        return next((drive / folder.name for drive in other_drives() if (drive / folder.name).is_dir()), None)
    return None


def missing_in(folder: Path) -> list[Copy]:
    """Return the copies that are not there yet, the latest first. After the key was replaced, none is."""
    there = {saved.path.name: saved.number for saved in shelf.saved_in(folder) if saved.is_complete}
    kept = copies.kept_copies()
    last_numbers = sorted({*there.values(), *(copy.number for copy in kept)})[-copies.KEPT :]
    wanted = (copy for copy in reversed(kept) if copy.number in last_numbers)
    return [copy for copy in wanted if shelf.name_for(copy.made_at, copy.number) not in there]


def deliver_copies() -> None:
    """Write the copies that are missing there, if the place is present. Call it `copies.alone`."""
    if not key_in_use() or (folder := present_folder()) is None:
        return
    with suppress(OSError), _noting_trouble(folder):  # the pages say what went wrong
        for copy in filter(Copy.is_good, missing_in(folder)):
            _deliver(copy, folder)
            if copy == copies.latest_copy() and is_on_another_disk(folder):
                note_departure()
        shelf.rotate(folder, keep=copies.KEPT, months=MONTHS)


def _deliver(copy: Copy, folder: Path) -> None:
    _refuse_to_fill_the_disk(folder, copy.database.stat().st_size + sum(entry.size for entry in copy.files().values()))
    target = folder / shelf.name_for(copy.made_at, copy.number)
    with part_of(target) as part:
        with part.open("wb") as file:
            backup.write_archive(file, partial(copies.pack, copy))
        put_in_place(part, target)
    for saved in shelf.saved_in(folder):
        if saved.number == copy.number and saved.path != target:  # an earlier hour of that day, or another key
            saved.path.unlink()


def deliver_file(source: Path) -> Path:
    """Copy a server's backup file to the chosen place, and return where it is. Raises OSError."""
    folder = present_folder() or Path(_read(CHOSEN))
    with _noting_trouble(folder):
        _refuse_to_fill_the_disk(folder, source.stat().st_size)
        target = shelf.next_in(folder)
        with part_of(target) as part:
            shutil.copyfile(source, part)
            put_in_place(part, target)
        shelf.rotate(folder, keep=copies.KEPT, months=MONTHS)
    return target


def _refuse_to_fill_the_disk(folder: Path, size: int) -> None:
    """A folder on the data's own disk must leave the office room to work."""
    if not is_on_another_disk(folder) and shutil.disk_usage(folder).free < size + LEAST_FREE:
        raise OSError(ENOSPC, os.strerror(ENOSPC))


@contextmanager
def _noting_trouble(folder: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        is_there = os.path.isdir(folder)  # noqa: PTH112 - `Path.is_dir` raises for a drive that was pulled out
        _write(TROUBLE, Trouble.FULL if is_disk_full(error) else Trouble.UNWRITABLE if is_there else Trouble.GONE)
        raise
    if last_trouble():
        _write(TROUBLE, "")
