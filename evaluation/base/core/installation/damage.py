"""Marks a laptop's database as damaged, by a file in the data folder. While it exists, no page or job uses the data."""

import logging
import sqlite3
from contextlib import suppress
from pathlib import Path

from django.conf import settings

DAMAGED = (
    "The database is damaged ({detail}). Nothing was saved or changed. Start the site: it offers to restore a backup.\n"
    "数据库已损坏，未作任何改动。请启动系统，按页面提示恢复备份。"
)


def _mark() -> Path:
    return Path(settings.DATA_DIR) / "database-damaged"


def is_marked() -> bool:
    return settings.KEEPS_COPIES and _mark().exists()


def mark(detail: str) -> None:
    """Write the marker file. It stops all work until the database is restored or passes the check at the next start."""
    if settings.KEEPS_COPIES:
        with suppress(OSError):  # the disk may be full
            _mark().write_text(detail, encoding="utf-8")


def clear_mark() -> None:
    _mark().unlink(missing_ok=True)


def is_damage(error: BaseException) -> bool:
    """Return whether this error means that the SQLite file is corrupt."""
    code = getattr(error.__cause__ or error, "sqlite_errorcode", 0) & 0xFF  # the primary result code
    return code in {sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB}


class MarkOnDamage(logging.Handler):
    """A log handler that marks the database as damaged. Pages, jobs and sweeps all log their unhandled errors."""

    def emit(self, record: logging.LogRecord) -> None:
        error = record.exc_info[1] if record.exc_info else None
        # `serve` has migrated the database, so a missing table means that the file was emptied afterwards.
        if error and (is_damage(error) or str(error).startswith("no such table")):
            mark(str(error))
