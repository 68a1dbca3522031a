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
BEYOND_REPAIR = "\nbeyond repair"  # ends the mark once a rebuild has been tried


def _mark() -> Path:
    return Path(settings.DATA_DIR) / "database-damaged"


def is_marked() -> bool:
    """Return whether all work must stop, because the database is damaged or the secret key is lost."""
    return is_database_marked() or (settings.KEEPS_COPIES and settings.SECRET_KEY_IS_LOST)


def is_database_marked() -> bool:
    return settings.KEEPS_COPIES and _mark().exists()


def may_be_repaired() -> bool:
    """Return whether the damage was met while the site ran, so that no rebuild has been tried yet."""
    with suppress(FileNotFoundError):
        mark = _mark().read_text(encoding="utf-8", errors="replace")
        return bool(mark) and not mark.endswith(BEYOND_REPAIR)  # it is empty on a full disk, where no rebuild fits
    return False


def mark_beyond_repair(detail: str) -> None:
    mark(detail + BEYOND_REPAIR)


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
