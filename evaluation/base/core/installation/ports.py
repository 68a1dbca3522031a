"""Reads the port that a laptop's site uses, and the previous port if the site had to change it."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final

from django.conf import settings
from django.utils import timezone

PORT: Final = "port"  # this and the next are files in the data folder
FORMER_PORT: Final = "former-port"
PORTS: Final = range(1, 65536)
_TOLD_FOR: Final = timedelta(days=14)


@dataclass(frozen=True, slots=True)
class PortChange:
    before: int
    now: int
    at: datetime


def read_port(file: Path) -> int | None:
    """Return the port stored in the file, or None if the file is missing or holds no valid port."""
    try:
        port = int(file.read_text(encoding="utf-8-sig"))
    except OSError, ValueError:
        return None
    return port if port in PORTS else None


def recent_port_change() -> PortChange | None:
    former = Path(settings.DATA_DIR) / FORMER_PORT
    if not (before := read_port(former)) or not (now := read_port(former.with_name(PORT))):
        return None
    at = datetime.fromtimestamp(former.stat().st_mtime, UTC)
    return PortChange(before, now, at) if before != now and timezone.now() - at < _TOLD_FOR else None
