"""The place outside the data folder to which every copy is written, encrypted.

In the place that the office chose, the program makes one folder with a name of its own, and writes only there. So
another stick under the same drive letter, or the empty mount point of a missing drive, gets nothing.
"""

import os
import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from enum import StrEnum
from errno import EFBIG, ENOSPC
from functools import partial
from itertools import takewhile
from pathlib import Path
from secrets import token_hex
from string import ascii_uppercase
from typing import IO, cast

from django.conf import settings
from django.utils import timezone

from config.backups import copies, departure, disks, notes, retention, shelf
from config.backups import file as backup
from config.backups.copies import Copy
from config.backups.errors import NothingToCarry, PlaceInsideData, PlaceMissing, PlaceUnwritable
from config.backups.keys import key_in_use, mark_of
from config.backups.shelf import Saved
from config.backups.working import PART, part_of, put_in_place
from documents.disk import LEAST_FREE, is_disk_full
from workflows.health import last_backup_for_key_in_use

FOLDER = "duty-backups-"  # how the name of the program's folder begins
LEAST_KEPT = 2  # backups that stay on a full stick
LARGEST_CLUSTER = 128 * 1024  # bytes that a file may take beyond its size
CHOSEN, TROUBLE, LOCATION = "second-place", "second-place-trouble", "second-place-location"  # notes
MOUNTS = ("media/*", "media/*/*", "run/media/*/*", "mnt/*")

type Writer = Callable[[IO[bytes]], object]


class Trouble(StrEnum):
    FULL = "full"
    UNWRITABLE = "unwritable"
    GONE = "gone"
    TOO_LARGE = "too_large"  # for one file of a FAT32 stick


class Location(StrEnum):
    OFF_THE_DISK = "off"
    SAME_DISK = "same"
    UNKNOWN = ""


def chosen_folder() -> Path | None:
    return Path(path) if (path := notes.read(CHOSEN)) else None


def last_trouble() -> Trouble | None:
    """Return why the last attempt to write there failed, if it did."""
    return next((trouble for trouble in Trouble if trouble == notes.read(TROUBLE)), None)


def location() -> Location:
    """Return where the chosen place lies, as the system last found or, where it could not tell, as the clerk said."""
    return next((known for known in Location if known == notes.read(LOCATION)), Location.UNKNOWN)


def _note_location(folder: Path, *, said_off_the_disk: bool | None = None) -> None:
    if (is_off := disks.is_off_the_disk(folder)) is None:
        is_off = said_off_the_disk
    if is_off is not None:
        notes.write(LOCATION, Location.OFF_THE_DISK if is_off else Location.SAME_DISK)
    if is_off is False:
        departure.distrust_earlier_note()


def other_drives() -> list[Path]:
    """Return the volumes other than the data's that can be written to: letters on Windows, mount points elsewhere."""
    letters = (Path(f"{letter}:/") for letter in ascii_uppercase[2:])
    mounted = (path for pattern in MOUNTS for path in sorted(Path("/").glob(pattern)) if os.path.ismount(path))
    drives = []
    for path in (*filter(Path.is_absolute, letters), *mounted):
        with suppress(OSError):
            if not disks.is_beside_data(path) and os.access(path, os.W_OK):
                drives.append(path)
    return drives


def drives_to_offer() -> list[Path]:
    """Return the other drives, without the partitions of the data's own disk."""
    return [drive for drive in other_drives() if disks.is_off_the_disk(drive) is not False]


def cannot_be_located(place: Path) -> bool:
    """Return whether only a person can say if a place is off the disk. False for one that cannot be chosen anyway."""
    with suppress(OSError):
        return place.is_absolute() and place.is_dir() and disks.is_off_the_disk(place) is None
    return False


def _folders_in(place: Path) -> list[Path]:
    """Return the folders that this program has made in a place, on any computer."""
    return [folder for folder in (place, *sorted(place.glob(f"{FOLDER}*"))) if folder.name.startswith(FOLDER)]


def backups_at_hand() -> list[Saved]:
    """Return the backups in the chosen place and on all connected drives, the newest first."""
    chosen = chosen_folder()
    places = dict.fromkeys([*([chosen.parent] if chosen else []), *other_drives()])
    return shelf.newest_first(dict.fromkeys(folder for place in places for folder in (place, *_folders_in(place))))


def latest_of_another_computer(place: Path) -> Saved | None:
    """Return the newest backup in a place that another computer wrote for this office, which the key tells."""
    chosen, key = chosen_folder(), mark_of(key_in_use())
    for saved in shelf.newest_first(_folders_in(place)):
        folder = saved.path.parent
        is_own = chosen is not None and chosen.name == folder.name and saved in shelf.own_in(folder)
        if saved.key == key and not (is_own or saved.is_download or saved.computer == shelf.this_computer()):
            return saved
    return None


def choose(place: Path, *, replacing: Saved | None = None, said_off_the_disk: bool | None = None) -> Path:
    """Make the program's folder in a place, and return it. Raises PlaceMissing, PlaceInsideData, PlaceUnwritable.

    `replacing`: a backup there of the computer that this one replaces. Its folder and its backups are taken over.
    `said_off_the_disk`: a person's answer, which counts only where the system cannot tell.
    """
    try:
        if not (place.is_absolute() and place.is_dir()):
            raise PlaceMissing(place=place)
        if place.resolve().is_relative_to(settings.DATA_DIR):
            raise PlaceInsideData
        folder = replacing.path.parent if replacing else _own_folder_in(place)
        folder.mkdir(exist_ok=True)
        with part_of(folder / "trial") as trial:
            trial.touch()  # empty, since a full stick may give up old backups
        if replacing:
            shelf.take_over(folder, replacing.computer)
    except OSError as error:
        raise PlaceUnwritable(place=place) from error
    notes.write(LOCATION, Location.UNKNOWN)
    notes.write(CHOSEN, str(folder))
    _note_location(folder, said_off_the_disk=said_off_the_disk)
    notes.write(TROUBLE, "")
    return folder


def _own_folder_in(place: Path) -> Path:
    """Return the folder with this computer's backups of this office, or else one named as on its other sticks."""
    for saved in shelf.newest_first(_folders_in(place)):
        if saved.computer == shelf.this_computer() and saved.key == mark_of(key_in_use()):
            return saved.path.parent
    former = chosen_folder()
    name = former.name if former else f"{FOLDER}{token_hex(3)}"
    return place if place.name == name else place / name


def present_folder() -> Path | None:
    """Return the program's folder if it is there. A stick may have come back under another letter."""
    if (folder := chosen_folder()) is None:
        return None
    with suppress(OSError):
        if folder.is_dir():
            return folder
        alike = (drive / folder.name for drive in other_drives() if (drive / folder.name).is_dir())
        return next((other for other in alike if disks.is_off_the_disk(other) is not False), None)
    return None


def missing_in(folder: Path) -> list[Copy]:
    """Return each day's last copy since the latest one that is there, in the order in which they were made."""
    there = shelf.own_in(folder)
    days = retention.periods(reversed(copies.kept_copies()), lambda copy: timezone.localdate(copy.made_at))
    missing = takewhile(lambda copy: not any(_holds(saved, copy) for saved in there), (day[0] for day in days))
    return list(missing)[::-1]


def _holds(saved: Saved, copy: Copy) -> bool:
    """Return whether a file is the unspoilt backup of a copy, for the key in use."""
    is_same_copy = saved.made_at == copy.made_at.replace(microsecond=0) and saved.copy in {copy.serial, None}
    return is_same_copy and saved.is_complete and saved.key == mark_of(key_in_use()) and saved.is_unchanged()


def deliver_copies() -> None:
    """Write the copies that are missing there, if the place is present. Call it `copies.alone`."""
    if not key_in_use() or (folder := present_folder()) is None:
        return
    with suppress(OSError), _noting_trouble(folder):  # the pages say what went wrong
        shelf.claim_unmarked_names()
        for saved in shelf.own_in(folder):
            if saved.path.suffix == PART:  # the stick was pulled out while it was written
                saved.path.unlink()
        numbered = list(enumerate(missing_in(folder), shelf.last_number(folder) + 1))
        for number, copy in reversed(numbered):  # the latest first: the stick may be pulled out at any moment
            if copy.is_good():
                _deliver(copy, folder / shelf.name_for(copy.made_at, number, copy=copy.serial))
        _note_location(folder)
        if location() == Location.OFF_THE_DISK and (delivered := _latest_copy_in(folder)):
            departure.note_departure(delivered.made_at)
        shelf.keep_days(folder)


def _latest_copy_in(folder: Path) -> Copy | None:
    """Return the latest copy if the folder holds it."""
    latest = copies.latest_copy()
    return latest if latest and any(_holds(saved, latest) for saved in shelf.own_in(folder)) else None


def note_carried_away() -> None:
    """Record the clerk's word that she has taken the newest backup file away. Raises NothingToCarry."""
    moments = [saved] if (saved := last_backup_for_key_in_use()) else []
    with suppress(OSError):
        if (folder := present_folder()) and (delivered := _latest_copy_in(folder)):
            moments.append(delivered.made_at)
    if not moments:
        raise NothingToCarry
    departure.note_departure(max(moments))


def _deliver(copy: Copy, target: Path) -> None:
    """Write one copy. Only the latest makes room for itself; an older one that does not fit is left out."""
    write = partial(backup.write_archive, pack=partial(copies.pack, copy))
    if copy == copies.latest_copy():
        _write_making_room(target, write)
    else:
        try:
            _write(target, write)
        except OSError as error:
            if is_disk_full(error):
                return
            raise
    shelf.add_checksum(target)


def deliver_file(source: Path) -> Path:
    """Copy a server's backup file to the chosen place, and return where it is. Raises OSError."""

    def write(file: IO[bytes]) -> None:
        with source.open("rb") as content:
            shutil.copyfileobj(content, file)

    folder = present_folder() or Path(notes.read(CHOSEN))
    with _noting_trouble(folder):
        target = shelf.next_in(folder)
        _write_making_room(target, write)
        _note_location(folder)
        if location() == Location.OFF_THE_DISK:
            departure.note_departure()
        shelf.keep_days(folder)
    return target


def _write(target: Path, write: Writer) -> None:
    if disks.is_beside_data(target.parent) and _room_in(target.parent) < _size_of(write):
        raise OSError(ENOSPC, os.strerror(ENOSPC))
    with part_of(target) as part:
        with part.open("wb") as file:
            write(file)
        put_in_place(part, target)


def _write_making_room(target: Path, write: Writer) -> None:
    try:
        _write(target, write)
    except OSError as error:
        if not (is_disk_full(error) and _make_room(target.parent, _size_of(write))):
            raise
        _write(target, write)


def _room_in(folder: Path) -> int:
    """Return the bytes that backups may still take. On the data's own volume they leave the office room to work."""
    return shutil.disk_usage(folder).free - (LEAST_FREE if disks.is_beside_data(folder) else 0)


def _make_room(folder: Path, size: int) -> bool:
    """Delete this computer's oldest backups, down to two, if that makes enough room. Return whether it did."""
    lacking = size + LARGEST_CLUSTER - _room_in(folder)
    if lacking <= 0:  # there seems to be room, so what is deleted may not help
        return False
    spare = [saved for saved in shelf.own_in(folder) if saved.is_complete][:-LEAST_KEPT]
    for count, oldest in enumerate(spare, 1):
        lacking -= oldest.path.stat().st_size
        if lacking <= 0:
            for saved in spare[:count]:
                saved.path.unlink()
            return True
    return False


class _ByteCounter:
    """Stands for a file, and only counts what is written to it."""

    size = 0

    def write(self, content: bytes) -> int:
        self.size += len(content)
        return len(content)

    def flush(self) -> None:
        """Do nothing, since nothing is kept."""


def _size_of(write: Writer) -> int:
    counter = _ByteCounter()
    write(cast("IO[bytes]", counter))
    return counter.size


@contextmanager
def _noting_trouble(folder: Path) -> Iterator[None]:
    try:
        yield
    except OSError as error:
        notes.write(TROUBLE, _trouble_of(error, folder))
        raise
    notes.write(TROUBLE, "")


def _trouble_of(error: OSError, folder: Path) -> Trouble:
    if is_disk_full(error):
        return Trouble.FULL
    if error.errno == EFBIG:
        return Trouble.TOO_LARGE
    is_there = os.path.isdir(folder)  # noqa: PTH112 - `Path.is_dir` raises for a drive that was pulled out
    return Trouble.UNWRITABLE if is_there else Trouble.GONE
