"""Work, sticks, clocks and restores in any order: the newest backups stay, and the status never flatters.

The office's data is one number, which each change raises. Everything else is the product's own code on real folders.
"""

import errno
import os
import shutil
import sqlite3
from contextlib import closing
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from pathlib import Path
from random import Random
from types import SimpleNamespace

import pytest
import time_machine
from django.db import connection
from django.utils import timezone

from config.backups import copies, disks, keys, routine, second_place, signs, working
from config.backups import file as backup
from evaluation.base.core.installation.clock import believe_date, follow_clock, is_date_in_doubt
from evaluation.base.roster.models import Congress

pytestmark = [
    pytest.mark.django_db,
    pytest.mark.once,
    pytest.mark.skipif(connection.vendor != "sqlite", reason="only a laptop keeps copies"),
]
KEY = keys.new_key()
HOUR, DAY = timedelta(hours=1), timedelta(days=1)


def version_in(database):
    with closing(sqlite3.connect(database)) as saved:
        return saved.execute("SELECT version FROM roster_congress").fetchone()[0]


@dataclass
class Office:
    """Drives the product, and is the model of what must be true of it."""

    root: Path
    settings: object
    clock: object
    chance: Random
    version: int = 0
    copied_at: dict[int, datetime] = field(default_factory=dict)  # by version: what the clock showed at its last copy
    days: list[tuple[object, int]] = field(default_factory=list)  # each day's last version on this computer, in order
    contents: dict[str, int] = field(default_factory=dict)  # the version in each file that was ever on the stick
    foreign: set[str] = field(default_factory=set)  # files of computers that this one has not replaced
    newest_on_stick: int = 0
    is_full: bool = False

    @property
    def stick(self):
        return self.root / "stick"

    @property
    def safe(self):
        """Where the stick lies while it is pulled out."""
        return self.root / "safe"

    def files(self):
        return {file.name: file for place in (self.stick, self.safe) for file in place.glob("*/*.age")}

    def save_database(self, folder):
        self.copied_at[self.version] = timezone.now()
        if self.days and self.days[-1][0] == timezone.localdate():
            self.days.pop()
        self.days.append((timezone.localdate(), self.version))
        with closing(sqlite3.connect(folder / backup.SQLITE)) as saved:
            saved.executescript(
                f"PRAGMA synchronous=OFF; CREATE TABLE roster_congress AS SELECT {self.version} version"
            )
        return folder / backup.SQLITE

    def put_on_stick(self, part, target):
        if self.is_full:
            raise OSError(errno.ENOSPC, "full")
        working.put_in_place(part, target)

    def new_computer(self):
        folder = self.root / f"data-{len(list(self.root.glob('data-*')))}"
        self.settings.DATA_DIR, self.settings.MEDIA_ROOT = folder, folder / "files"
        self.foreign = set(self.files())
        return folder

    # -- What may happen.

    def work(self):
        self.clock.shift(self.chance.choice([HOUR / 12, HOUR, DAY, DAY, DAY, 5 * DAY]))
        self.version += 1

    def idle(self):
        self.clock.shift(9 * DAY)

    def set_the_clock(self):
        self.clock.shift(self.chance.choice([-6200, -3, -1, 40, 365]) * DAY)

    def confirm_the_date(self):
        believe_date()

    def pull_or_plug(self):
        self.stick.rename(self.safe) if self.stick.exists() else self.safe.rename(self.stick)

    def fill_or_free_the_stick(self):
        self.is_full = not self.is_full

    def delete_the_copies(self):
        for folder in self.settings.DATA_DIR.glob("copies/0*"):
            shutil.rmtree(folder)
        self.days.clear()

    def copy_the_data_folder(self):
        shutil.copytree(self.settings.DATA_DIR, self.new_computer())

    def restore_on_another_computer(self):
        if not (self.stick.exists() and (offered := second_place.backups_at_hand())):
            return
        self.new_computer().mkdir()
        self.days.clear()
        self.clock.shift(timedelta(seconds=41))  # no two computers make a copy in the same second
        self.version += 1  # the restore is logged
        other = second_place.latest_of_another_computer(self.stick)
        assert other == offered[0]
        if replacing := self.chance.choice([other, None]):
            self.foreign = {name for name in self.foreign if f"-pc{other.computer}" not in name}
        second_place.choose(self.stick, replacing=replacing)

    # -- What must hold.

    def check(self):
        kept = [version_in(copy.database) for copy in copies.kept_copies() if copy.is_good()]
        assert kept[-7:] == [version for _day, version in self.days[-7:]], "the last copy of each of seven days"
        assert kept[-1] == self.version

        files = self.files()
        assert self.foreign <= files.keys(), "a computer deletes only its own files"
        for name in files.keys() - self.contents.keys():
            with backup.unpacked(files[name], KEY) as folder:
                self.contents[name] = version_in(folder / backup.SQLITE)
        on_stick = {self.contents[name] for name in files}
        assert max(on_stick, default=0) >= self.newest_on_stick, "the newest backup is never deleted"
        self.newest_on_stick = max(on_stick, default=0)

        is_well = all(sign.well for sign in signs.copy_signs())
        if self.stick.exists() and not self.is_full:
            assert (self.version in on_stick, is_well) == (True, True), "a stick that works gets the data"
        if is_well and self.version not in on_stick:
            assert not is_date_in_doubt()
            assert abs(timezone.now() - self.copied_at[self.newest_on_stick]) < 7 * DAY, "well only if it is recent"


EVENTS = {
    Office.work: 14,
    Office.idle: 1,
    Office.set_the_clock: 2,
    Office.confirm_the_date: 2,
    Office.pull_or_plug: 3,
    Office.fill_or_free_the_stick: 1,
    Office.delete_the_copies: 1,
    Office.copy_the_data_folder: 1,
    Office.restore_on_another_computer: 1,
}


@pytest.fixture
def office(tmp_path, settings, monkeypatch):
    with time_machine.travel(timezone.localtime().replace(hour=8), tick=False) as clock:
        office = Office(tmp_path, settings, clock, Random())  # noqa: S311 - no secret
        office.new_computer().mkdir()
        office.stick.mkdir()
        settings.KEEPS_COPIES = True
        monkeypatch.setattr(os, "fsync", lambda _handle: None)
        monkeypatch.setattr(shutil, "disk_usage", lambda _path: SimpleNamespace(free=100 * 2**30))
        monkeypatch.setattr(backup, "PUBLIC_KEY", tmp_path / "backup.key")
        monkeypatch.setattr(backup, "save_database", office.save_database)
        monkeypatch.setattr(routine, "_rows_checksum", lambda: str(office.version))
        monkeypatch.setattr(copies, "referenced_files", set)
        monkeypatch.setattr(second_place, "put_in_place", office.put_on_stick)
        monkeypatch.setattr(second_place, "other_drives", lambda: [office.stick])
        monkeypatch.setattr(disks, "is_off_the_disk", lambda _folder: True)
        monkeypatch.setattr(disks, "is_beside_data", lambda _folder: False)
        Congress.objects.create(code="qinghe", level="town")
        backup.use_key(keys.public_half(KEY))
        second_place.choose(office.stick)
        yield office


@pytest.mark.parametrize("story", [0, 1, *(pytest.param(number, marks=pytest.mark.slow) for number in range(2, 12))])
def test_the_newest_backups_stay_and_the_status_is_true(office, story):
    office.chance.seed(f"{os.environ['TEST_SEED']} {story}")
    for event in office.chance.choices(list(EVENTS), list(EVENTS.values()), k=20 if story < 2 else 80):
        print(event.__name__)  # noqa: T201 - the story of a failure
        event(office)
        follow_clock()
        routine.copy_and_deliver()
        office.check()


def test_a_copy_reaches_the_stick_while_the_clock_shows_a_year_before_1970(office):
    office.clock.move_to(timezone.now().replace(year=1968))
    office.work()
    follow_clock()
    routine.copy_and_deliver()
    office.check()
    assert list(office.contents.values()) == [1]
