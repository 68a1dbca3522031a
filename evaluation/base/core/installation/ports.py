"""The ports of a laptop's site: its own, the second one for https, and the previous one if it had to change."""

from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Final

from django.conf import settings
from django.utils import timezone

PORT: Final = "port"  # this and the next are files in the data folder
FORMER_PORT: Final = "former-port"
PORTS: Final = range(1, 65536)
_TO_HTTPS: Final = 443  # 8000 and 8443, as is usual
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


def https_port(port: int) -> int:
    """Return the second port of phone access. It follows from the first, so that a firewall's rule stays right."""
    return port + _TO_HTTPS if port + _TO_HTTPS in PORTS else port - _TO_HTTPS


def recent_port_change() -> PortChange | None:
    former = Path(settings.DATA_DIR) / FORMER_PORT
    if not (before := read_port(former)) or not (now := read_port(former.with_name(PORT))):
        return None
    at = datetime.fromtimestamp(former.stat().st_mtime, UTC)
    return PortChange(before, now, at) if before != now and timezone.now() - at < _TOLD_FOR else None
