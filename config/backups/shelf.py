"""The backup files in one folder: their names, whose they are, and which of them stay.

A name ends in a running number, which gives the order in the folder whatever the clock said. It also names the computer
that wrote the file, and only that computer deletes it.
"""

import platform
import re
from collections.abc import Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass
from datetime import datetime
from functools import lru_cache
from hashlib import sha256
from heapq import merge
from operator import attrgetter
from pathlib import Path

from django.conf import settings
from django.utils import timezone

from config.backups import notes, retention
from config.backups.file import records_runs
from config.backups.keys import key_in_use, mark_of
from config.backups.shared_files import sha256_of
from config.backups.working import put_in_place
from evaluation.base.core.installation.clock import is_date_in_doubt

# Up to 0.7.0 no name had a computer, a copy or a checksum, and up to 0.6.0 none had a number.
NAME = re.compile(
    r"duty-(?P<time>\d{8}-\d{6})(-key(?P<key>\d{4})(-pc(?P<computer>[0-9a-f]{6}))?(-c(?P<copy>\d+))?"
    r"(-x(?P<checksum>[0-9a-f]{8}))?(-n(?P<number>\d+))?)?"
    r"(?P<incomplete>-incomplete)?\.tar\.gz\.age(?P<part>\.part)?"
)
TIME = "%Y%m%d-%H%M%S"
FIRST_COMPUTER = "first-computer"  # a note: the computer to which the names without a computer belong


@dataclass(frozen=True, order=True, slots=True)
class Saved:
    """A backup file, as its name describes it. `copy` is the serial number of the automatic copy that it holds."""

    number: int
    path: Path
    made_at: datetime
    key: str
    computer: str
    copy: int | None
    is_complete: bool
    checksum: str = ""

    @property
    def is_download(self) -> bool:
        """Return whether a person saved it from the browser. Such a file is never deleted."""
        return bool(self.key) and not self.number

    def is_unchanged(self) -> bool:
        """Return whether the file still has the checksum in its name, if any. It is read once after each start."""
        if not self.checksum:
            return True
        with suppress(OSError):
            status = self.path.stat()
            return _checksum_of(self.path, status.st_size, status.st_mtime_ns) == self.checksum
        return False


@lru_cache
def _checksum_of(path: Path, _size: int, _changed_at: int) -> str:
    return sha256_of(path)[:8]


def add_checksum(path: Path) -> None:
    """Put the checksum of a backup that was just written into its name."""
    start, _mark, number = path.name.rpartition("-n")
    put_in_place(path, path.with_name(f"{start}-x{sha256_of(path)[:8]}-n{number}"))


def this_computer() -> str:
    """Return a mark of this data folder on this computer. A copy of the folder has another, wherever it lies."""
    try:
        machine = Path("/etc/machine-id").read_bytes().strip()
    except OSError:
        machine = b""
    return sha256(repr((machine or platform.node(), str(settings.DATA_DIR))).encode()).hexdigest()[:6]


def _read_name(path: Path) -> Saved | None:
    if (match := NAME.fullmatch(path.name)) is None:
        return None
    try:
        made_at = datetime.strptime(match["time"], TIME).replace(tzinfo=timezone.get_default_timezone())
    except ValueError:
        return None
    return Saved(
        number=int(match["number"] or 0),
        path=path,
        made_at=made_at,
        key=match["key"] or "",
        computer=match["computer"] or "",
        copy=int(match["copy"]) if match["copy"] else None,
        is_complete=not (match["incomplete"] or match["part"]),
        checksum=match["checksum"] or "",
    )


def saved_in(folder: Path) -> list[Saved]:
    """Return the backups of all computers, in the order in which they were written."""
    return sorted(filter(None, map(_read_name, folder.iterdir())))


def own_in(folder: Path) -> list[Saved]:
    """Return the backups that this computer wrote or took over, in the order in which they were written."""
    computer = this_computer()
    marks = {computer, ""} if notes.read(FIRST_COMPUTER) in {computer, ""} else {computer}
    return [saved for saved in saved_in(folder) if saved.computer in marks and not saved.is_download]


def claim_unmarked_names() -> None:
    """Note that the files of earlier releases are this computer's, so that a copy of its data leaves them alone."""
    if not notes.read(FIRST_COMPUTER):
        notes.write(FIRST_COMPUTER, this_computer())


def take_over(folder: Path, computer: str) -> None:
    """Make the backups of a computer that this one replaces its own. Those of earlier releases come with them."""
    notes.write(FIRST_COMPUTER, this_computer())
    for saved in saved_in(folder):
        if computer and saved.computer == computer:
            saved.path.rename(saved.path.with_name(saved.path.name.replace(f"-pc{computer}", f"-pc{this_computer()}")))


def last_number(folder: Path) -> int:
    return max((saved.number for saved in saved_in(folder)), default=0)


def name_for(made_at: datetime, number: int, *, copy: int | None = None) -> str:
    origin = f"pc{this_computer()}" if copy is None else f"pc{this_computer()}-c{copy}"
    return f"duty-{timezone.localtime(made_at):{TIME}}-key{mark_of(key_in_use())}-{origin}-n{number}.tar.gz.age"


def next_in(folder: Path) -> Path:
    """Return the path of a backup that is made now."""
    return folder / name_for(timezone.now(), last_number(folder) + 1)


def newest_first(folders: Iterable[Path]) -> list[Saved]:
    """Return the complete backups in some folders. Numbers order those of one folder, and dates the rest."""
    series: list[list[Saved]] = []
    for folder in folders:
        with suppress(OSError):
            complete = [saved for saved in reversed(saved_in(folder)) if saved.is_complete]
            series.append([saved for saved in complete if saved.number])
            series.append([saved for saved in complete if not saved.number])
    return list(merge(*series, key=attrgetter("made_at"), reverse=True))


def keep_days(folder: Path) -> None:
    """Keep this computer's last backup of each of seven days and six earlier months."""
    complete = _own_complete(folder)
    days = retention.periods(complete, lambda saved: saved.made_at.date())
    recent = days if _is_date_in_doubt() else days[-retention.DAYS :]
    _keep_only(folder, [day[-1] for day in recent], months=retention.MONTHS)


def keep_last(folder: Path, count: int, *, months: int) -> None:
    """Keep this computer's last `count` backups, and the last one of each of `months` earlier months."""
    if not _is_date_in_doubt():
        _keep_only(folder, _own_complete(folder)[-count:], months=months)


def _own_complete(folder: Path) -> list[Saved]:
    return [saved for saved in own_in(folder) if saved.is_complete]


def _is_date_in_doubt() -> bool:
    return records_runs() and is_date_in_doubt()


def _keep_only(folder: Path, recent: Collection[Saved], *, months: int) -> None:
    """Delete this computer's other backups. An incomplete one stays for as long as an older, complete one is recent."""
    if not recent:
        return
    earlier_months = retention.periods(_own_complete(folder), lambda saved: f"{saved.made_at:%Y%m}")[:-1]
    monthly = [month[-1] for month in reversed(earlier_months)][:months]
    for saved in own_in(folder):
        stays = saved in recent or saved in monthly or (not saved.is_complete and saved > min(recent))
        if not stays:
            saved.path.unlink()
