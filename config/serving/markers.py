"""Files in the data folder by which `serve` and the entries of a desktop's menu speak to each other."""

from contextlib import suppress
from pathlib import Path
from typing import Final

RUNS_AT: Final = "runs-at"  # holds the address for this computer's browser, from when the site answers
STOP: Final = "stop"  # asks `serve` to stop: Windows has no signal for a program without a window


def running_address(folder: Path) -> str:
    """Return where the site answers; empty while it starts. It may be left from a site that was killed."""
    with suppress(OSError):
        return (folder / RUNS_AT).read_text(encoding="utf-8")
    return ""


def clear_markers(folder: Path) -> None:
    for name in (RUNS_AT, STOP):
        with suppress(FileNotFoundError, PermissionError):  # Windows deletes no file that is being read
            (folder / name).unlink()
