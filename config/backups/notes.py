"""Small text files beside the copies. They are about this computer, so backups and restores leave them out."""

import time
from contextlib import suppress
from pathlib import Path

from django.conf import settings

from documents.portable import write_whole

COPIES = "copies"  # in the data folder
REPAIRS = "repairs"


def copies_folder() -> Path:
    return Path(settings.DATA_DIR) / COPIES


def read(name: str) -> str:
    """Return the note, or nothing if it is missing or damaged."""
    with suppress(OSError, ValueError):
        return (copies_folder() / name).read_text(encoding="utf-8")
    return ""


def write(name: str, text: str) -> None:
    """Replace the note, unless it says that already."""
    if read(name) != text:
        copies_folder().mkdir(mode=0o700, exist_ok=True)
        write_whole(copies_folder() / name, text.encode())


def note_repair(name: str, *, data: Path | None = None) -> None:
    """Record that a file was put back or rebuilt. `data`: the data folder, while the settings are still being read."""
    folder = data / COPIES if data else copies_folder()
    with suppress(OSError):  # the repair itself matters more
        folder.mkdir(mode=0o700, exist_ok=True)
        with (folder / REPAIRS).open("a", encoding="utf-8") as repairs:
            repairs.write(f"{int(time.time())} {name}\n")


def repairs_since(seconds: float) -> list[str]:
    """Return the names of the files that were repaired after that Unix time."""
    entries = (line.partition(" ") for line in read(REPAIRS).splitlines())
    return list(dict.fromkeys(name for at, _space, name in entries if at.isdecimal() and int(at) > seconds))
