"""Passes from the worker to the pages whether the system refused to keep the screen on during a vote."""

from contextlib import suppress
from pathlib import Path

from django.conf import settings


def _marker() -> Path:
    return Path(settings.DATA_DIR) / "wake-lock-refused"


def note(*, is_refused: bool) -> None:
    """Note that the system has refused, or that this no longer holds."""
    with suppress(OSError):  # the disk may be full
        if is_refused:
            _marker().touch()
        else:
            _marker().unlink(missing_ok=True)


def was_refused() -> bool:
    """Return whether the system has refused for the vote that is under way."""
    return bool(settings.LISTENS_ON) and _marker().exists()
