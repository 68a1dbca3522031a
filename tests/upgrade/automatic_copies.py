"""Checks the copies that a release made by itself, in the data folder and on the stick that was its second place."""

import sqlite3
from contextlib import closing
from pathlib import Path

from django.test import override_settings

from config.backups import copies, routine, second_place
from config.backups import file as backup
from config.backups.working import working_folder


def check(recorded: dict, stick: Path) -> None:
    """Open each copy in both places. Then plug the stick in: it gets today's copy, and keeps the others."""
    kept = [copy for copy in copies.kept_copies() if copy.reason != copies.Reason.UPGRADE]
    assert [copy.made_at.isoformat() for copy in kept] == recorded["made_at"]
    assert all(copy.is_good() for copy in kept)
    assert all(entry.is_kept for copy in kept for entry in copy.files().values())
    for copy in kept:
        with working_folder() as unpacked:
            copies.unpack(copy, unpacked)
            assert _offices_in(unpacked / backup.SQLITE) == ["qinghe"]
            assert all((unpacked / "files" / name).is_file() for name in copy.files())

    folder = stick / second_place.chosen_folder().name
    for name in recorded["on_stick"]:
        with backup.unpacked(folder / name, recorded["key"]) as unpacked:
            assert _offices_in(unpacked / backup.SQLITE) == ["qinghe"]

    assert second_place.latest_of_another_computer(stick) is None
    assert second_place.choose(stick) == folder
    assert not set(second_place.missing_in(folder)) & set(kept)
    with override_settings(KEEPS_COPIES=True):
        routine.copy_and_deliver()
    assert [copy for copy in copies.kept_copies() if copy.reason != copies.Reason.UPGRADE][:-1] == kept
    on_stick = {file.name for file in folder.iterdir()}
    assert on_stick > set(recorded["on_stick"]), on_stick


def _offices_in(database: Path) -> list[str]:
    with closing(sqlite3.connect(database)) as saved:
        return [code for (code,) in saved.execute("SELECT code FROM roster_congress")]
