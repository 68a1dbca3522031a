"""A photograph as it is kept: upright, small, and without anything that the camera wrote into it.

Pictures are opened in a separate process (`documents.sandbox.picture`), and reach it through a pipe. That takes up to
some seconds: do it before a transaction begins.
"""

import json
import sys
from dataclasses import dataclass
from datetime import date
from threading import BoundedSemaphore
from typing import Final

from documents import isolation
from documents.sandbox import kinds, limits

LARGEST_FILE: Final = limits.MAX_PHOTO
MOST_PIXELS: Final = limits.MAX_PIXELS
SANDBOX: Final = (sys.executable, "-m", "documents.sandbox.picture")
TIMEOUT: Final = 40  # seconds; the process itself limits its processor time
AT_ONCE: Final = 2  # in one web process: voters send photos without signing in
WAIT_SECONDS: Final = 15
_METADATA: Final = (b"Exif", b"eXIf", b"EXIF", b"xmpmeta", b"ns.adobe.com/xap", b"XML:com.adobe", b"Raw profile")
_turns: Final = BoundedSemaphore(AT_ONCE)


class UnreadablePhotograph(Exception):  # noqa: N818 - the refusal is worded by the action
    """`cause`: `damaged` (or no photograph), a limit (`bytes`, `pixels`, `effort`), or `busy`."""

    def __init__(self, cause: str = "damaged") -> None:
        super().__init__(cause)
        self.cause = cause


@dataclass(frozen=True, slots=True)
class Photograph:
    jpeg: bytes
    taken_on: date | None


def shrink(data: bytes) -> Photograph:
    """Raises UnreadablePhotograph."""
    answer, jpeg = _run("shrink", data)
    return Photograph(jpeg, date.fromisoformat(answer["taken_on"]) if answer["taken_on"] else None)


def remove_position(data: bytes) -> tuple[str, bytes] | None:
    """Ending and bytes of a copy that does not say where it was taken; None for a file that can be kept as it is.

    Raises UnreadablePhotograph.
    """
    kind = kinds.kind_of(data)
    if kind != "TIFF" and not (kind in kinds.PHOTOS and any(mark in data for mark in _METADATA)):
        return None
    answer, picture = _run("remove_position", data)
    return (answer["ending"], picture) if picture else None


def _run(task: str, data: bytes) -> tuple[dict[str, str], bytes]:
    if len(data) > LARGEST_FILE:
        raise UnreadablePhotograph(cause="bytes")
    if not _turns.acquire(timeout=WAIT_SECONDS):
        raise UnreadablePhotograph(cause="busy")
    try:
        status, output = isolation.run((*isolation.isolated(), *SANDBOX, task), stdin=data, seconds=TIMEOUT)
    except TimeoutError as error:
        raise UnreadablePhotograph(cause="effort") from error
    finally:
        _turns.release()
    if status != 0:  # ended by its limits
        raise UnreadablePhotograph(cause="effort")
    line, _end, picture = output.partition(b"\n")
    answer: dict[str, str] = json.loads(line)
    if "error" in answer:
        raise UnreadablePhotograph(answer["error"])
    return answer, picture
