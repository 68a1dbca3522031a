"""Says something to the person at the desktop, who sees no terminal."""

import subprocess
import sys
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Final

from config.desktop.entries import TITLE
from documents.portable import UNIX

_BOX: Final = "import ctypes, sys; ctypes.windll.user32.MessageBoxW(None, sys.argv[1], sys.argv[2], int(sys.argv[3]))"
_IN_FRONT: Final = 0x10000
_ICONS: Final = {"error": 0x10, "info": 0x40}


class Trouble(Exception):  # noqa: N818 - the answer, worded for a clerk
    """Says in Chinese what did not happen, why, and what to do now."""


def tell(text: str, kind: str = "info") -> None:
    """Show a text, and wait until it is closed. `kind`: info or error."""
    print(text, flush=True)  # noqa: T201 - does nothing where there is no output
    _show(text, kind).wait()


@contextmanager
def telling_meanwhile(text: str) -> Iterator[None]:
    window = _show(text, "info")
    try:
        yield
    finally:
        window.terminate()
        window.wait()


def _show(text: str, kind: str) -> subprocess.Popen[bytes]:
    if UNIX:
        command = ["sh", str(Path(__file__).with_name("tell.sh")), kind, text]
    else:
        command = [sys.executable, "-c", _BOX, text, TITLE, str(_ICONS[kind] | _IN_FRONT)]
    quiet = subprocess.DEVNULL
    return subprocess.Popen(command, stdin=quiet, stdout=quiet, stderr=quiet)  # noqa: S603 - a fixed command
