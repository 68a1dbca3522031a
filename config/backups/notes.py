"""Small text files beside the copies. They are about this computer, so backups and restores leave them out."""

from contextlib import suppress
from pathlib import Path

from django.conf import settings

from documents.portable import write_whole

COPIES = "copies"  # in the data folder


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
