"""The checked copies that a laptop keeps in its own data folder. They are not encrypted, so they need no key.

Each is a folder with a running number. It holds the database, the installation's own files, and a list of the stored
files, whose contents all copies share (`shared_files`). The keys of votes are in none.
"""

import json
import os
import shutil
import sqlite3
import tarfile
from collections.abc import Collection, Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.utils import timezone

from config.backups import file as backup
from config.backups import retention, shared_files
from config.backups.errors import NoRoom
from config.backups.notes import copies_folder
from config.backups.shared_files import Entry, Listing, sha256_of
from config.backups.transfer import referenced_files
from config.backups.working import sync_file, working_folder
from documents.disk import LEAST_FREE
from documents.portable import locked, sync_folder
from voting.states import UNDER_WAY

FORMAT = 1
FACTS, FILES = "copy.json", "files.json"
# The public key is left out: the one in use goes with every copy, also with one from before it was replaced.
OWN = tuple(name for name in backup.OWN if name != backup.PUBLIC_KEY.name)


class Reason(StrEnum):
    DAILY = "daily"
    COUNT = "count"
    ERASURE = "erasure"
    UPGRADE = "upgrade"


@dataclass(frozen=True, slots=True)
class Copy:
    """A checked copy of the data.

    `rows`: the checksum by which a change of the data is noticed.
    `may_stay`: false for a copy that holds no office, or a vote that is under way.
    """

    folder: Path
    made_at: datetime
    reason: Reason
    rows: str
    database_sha256: str
    may_stay: bool

    @property
    def serial(self) -> int:
        """Return a number that is higher for each copy that is made."""
        return int(self.folder.name)

    @property
    def database(self) -> Path:
        return self.folder / backup.SQLITE

    def files(self) -> Listing:
        """Return the stored files; none if their list is damaged."""
        with suppress(OSError, ValueError, TypeError):
            return {name: Entry(*entry) for name, entry in json.loads((self.folder / FILES).read_bytes()).items()}
        return {}

    def is_good(self) -> bool:
        """Return whether the database is still the one that was checked, and the list of files can be read."""
        with suppress(OSError, ValueError):
            json.loads((self.folder / FILES).read_bytes())
            return sha256_of(self.database) == self.database_sha256
        return False


def _folders() -> list[Path]:
    numbered = (folder for folder in copies_folder().glob("[0-9]*") if folder.name.isdecimal())
    return sorted(numbered, key=lambda folder: int(folder.name))


def read_copy(folder: Path) -> Copy | None:
    try:
        facts = json.loads((folder / FACTS).read_bytes())
        del facts["format"], facts["number"]
        facts |= {"made_at": datetime.fromisoformat(facts["made_at"]), "reason": Reason(facts["reason"])}
        return Copy(folder, **facts)
    except OSError, ValueError, KeyError, TypeError:
        return None


def kept_copies() -> list[Copy]:
    """Return the copies in the order in which they were made."""
    return [copy for copy in map(read_copy, _folders()) if copy and copy.may_stay]


def latest_copy() -> Copy | None:
    return next(reversed(kept_copies()), None)


def latest_good_copy() -> Copy | None:
    return next((copy for copy in reversed(kept_copies()) if copy.is_good()), None)


@contextmanager
def alone(*, wait: bool = True) -> Iterator[None]:
    """Keep other threads and programs from making, reading and deleting copies.

    Raises BlockingIOError if one of them is at work and is not to be waited for.
    """
    copies_folder().mkdir(mode=0o700, exist_ok=True)
    with (copies_folder() / "lock").open("ab") as file, locked(file, wait=wait):
        yield


def make_copy(reason: Reason, *, rows: str = "") -> Copy:
    """Make a copy and check it. Call it `alone`, and `keep_only` afterwards. Raises DatabaseDamaged, NoRoom."""
    made_at, latest = timezone.now(), latest_copy()
    earlier = latest.files() if latest else {}
    unread = shared_files.list_files(backup.stored_files(), earlier)
    has_room = _make_room(_database_size() + sum(entry.size for entry in unread.values() if not entry.sha256))
    if not has_room and reason != Reason.UPGRADE:
        raise NoRoom
    with working_folder() as folder:
        database = backup.save_database(folder)
        listing = shared_files.list_files(backup.stored_files(), earlier)
        if has_room:  # an upgrade needs only the database to fall back on
            listing = shared_files.keep_files(listing)
        lost = referenced_files() - listing.keys()  # the earlier copy may hold the last of them
        listing |= {name: entry for name, entry in earlier.items() if name in lost}
        for path in (settings.DATA_DIR / name for name in OWN):
            if path.exists():
                shutil.copy(path, folder)
        serial = max((int(other.name) for other in _folders()), default=0) + 1
        facts = {
            "format": FORMAT,
            "number": serial,  # read only by 0.7.0, to which an office may go back
            "made_at": made_at.isoformat(),
            "reason": reason,
            "rows": rows,
            "database_sha256": sha256_of(database),
            "may_stay": _may_stay(database),
        }
        (folder / FACTS).write_text(json.dumps(facts), encoding="ascii")
        (folder / FILES).write_text(json.dumps(listing), encoding="ascii")
        os.utime(database, (made_at.timestamp(),) * 2)  # by this a restore knows the day
        return _put_among_copies(folder, serial)


def _put_among_copies(folder: Path, serial: int) -> Copy:
    for path in folder.iterdir():
        sync_file(path)
    sync_folder(folder)
    copy = read_copy(folder.rename(copies_folder() / f"{serial:06d}"))
    sync_folder(copies_folder())
    if copy is None:
        message = "The copy that was just written cannot be read."
        raise OSError(message)
    return copy


def _may_stay(database: Path) -> bool:
    """Ask the copy itself, since a vote may have opened while it was made. Its tables may be of any release."""
    with closing(sqlite3.connect(database)) as saved:
        tables = {name for (name,) in saved.execute("SELECT name FROM sqlite_master")}
        has_office = "roster_congress" in tables and saved.execute("SELECT 1 FROM roster_congress").fetchall()
        states = saved.execute("SELECT state FROM voting_poll").fetchall() if "voting_poll" in tables else []
    return bool(has_office) and not any(state in UNDER_WAY for (state,) in states)


def _database_size() -> int:
    with connection.cursor() as cursor:
        pages, page_size = (cursor.execute(f"PRAGMA {name}").fetchone()[0] for name in ("page_count", "page_size"))
    return int(pages * page_size)


def _make_room(needed: int) -> bool:
    """Return whether so many bytes leave the office room to work. The oldest copies give way if that is enough."""
    lacking = needed + LEAST_FREE - shutil.disk_usage(settings.DATA_DIR).free
    copies = kept_copies()
    if lacking <= 0:
        return True
    for count, oldest in enumerate(copies[:-1], 1):
        lacking -= sum(path.stat().st_size for path in oldest.folder.iterdir())
        if lacking <= 0:
            keep_only(copies[count:])
            return True
    return False


def keep_only(copies: Collection[Copy]) -> None:
    """Delete all other copies, and the files that only they hold."""
    for folder in set(_folders()) - {copy.folder for copy in copies}:
        (folder / FACTS).unlink(missing_ok=True)  # first: half a copy is none
        shutil.rmtree(folder)
    delete_unused_files()


def keep_days(*, is_date_in_doubt: bool) -> None:
    """Keep the last good copy of each of the last seven days, and the copies from before an upgrade on those days.

    While the date is in doubt, no day is dropped.
    """
    days = retention.periods(filter(Copy.is_good, kept_copies()), lambda copy: timezone.localdate(copy.made_at))
    recent = days if is_date_in_doubt else days[-retention.DAYS :]
    keep_only([copy for day in recent for copy in day if copy == day[-1] or copy.reason == Reason.UPGRADE])


def delete_unused_files() -> None:
    copies = filter(None, map(read_copy, _folders()))
    shared_files.delete_all_but({entry.sha256 for copy in copies for entry in copy.files().values()})


def _own_files(copy: Copy) -> list[Path]:
    return [path for name in (backup.SQLITE, *OWN) if (path := copy.folder / name).exists()]


def pack(copy: Copy, archive: tarfile.TarFile) -> None:
    """Add a copy to the archive of a backup file."""
    for path in (*_own_files(copy), backup.PUBLIC_KEY):
        archive.add(path, path.name)
    for name, entry in copy.files().items():
        if content := shared_files.open_file(name, entry):
            with content:
                backup.add_content(archive, name, content)


def unpack(copy: Copy, folder: Path) -> None:
    """Fill a folder as a backup file of this copy would."""
    for path in _own_files(copy):
        shutil.copy(path, folder)
    os.utime(folder / backup.SQLITE, (copy.made_at.timestamp(),) * 2)
    for name, entry in copy.files().items():
        if content := shared_files.open_file(name, entry):
            path = folder / "files" / name
            path.parent.mkdir(parents=True, exist_ok=True)
            with content, path.open("wb") as file:
                shutil.copyfileobj(content, file)
