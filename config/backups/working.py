"""Where backups and restores keep what is unfinished, so that the remains of a killed one can be found and removed.

Each has a note in the data folder, which is locked for as long as its process lives.
"""

import os
import shutil
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from tempfile import mkstemp

from django.conf import settings

from documents.portable import locked, sync_folder

PREFIX, NOTE, PART = "working-", ".lock", ".part"


@contextmanager
def _note(part: Path | None = None) -> Iterator[Path]:
    handle, name = mkstemp(dir=settings.DATA_DIR, prefix=PREFIX, suffix=NOTE)
    try:
        with os.fdopen(handle, "wb", buffering=0) as note:
            note.write(os.fsencode(part or ""))
            note.seek(0)
            with locked(note):
                yield Path(name)
    finally:
        Path(name).unlink(missing_ok=True)


@contextmanager
def working_folder() -> Iterator[Path]:
    """Yield an empty folder inside the data folder. The block may rename it to keep it."""
    with _note() as note:
        folder = note.with_suffix("")
        try:
            folder.mkdir(mode=0o700)
            yield folder
        finally:
            shutil.rmtree(folder, ignore_errors=True)


@contextmanager
def part_of(target: Path) -> Iterator[Path]:
    """Yield the name under which `target` is written. The block ends with `put_in_place`."""
    part = target.absolute().with_name(f"{target.name}{PART}")
    with _note(part):
        try:
            yield part
        finally:
            with suppress(OSError):  # it is in place, or its drive is gone
                part.unlink()


def put_in_place(part: Path, target: Path) -> None:
    """Rename a file once all of it is on the disk."""
    sync_file(part)
    part.replace(target)
    sync_folder(target.parent)


def sync_file(path: Path) -> None:
    with path.open("rb+") as file:
        os.fsync(file.fileno())


def remove_remains() -> None:
    """Remove what killed backups and restores have left. Those that still run are not disturbed."""
    data = Path(settings.DATA_DIR)
    for note in data.glob(f"{PREFIX}*{NOTE}"):
        with suppress(OSError):  # it is locked
            _remove_noted(note)
    for folder in data.glob("tmp????????"):  # the working folders of earlier releases
        if any((folder / name).exists() for name in ("db.sqlite3", "db.dump")):
            shutil.rmtree(folder, ignore_errors=True)


def _remove_noted(note: Path) -> None:
    with note.open("rb+", buffering=0) as file, locked(file, wait=False):
        part = Path(os.fsdecode(file.read()))
        file.seek(0)
    shutil.rmtree(note.with_suffix(""), ignore_errors=True)
    if part.suffix == PART:
        if not part.parent.is_dir():  # the note stays until the drive is back
            return
        part.unlink(missing_ok=True)
    note.unlink()
