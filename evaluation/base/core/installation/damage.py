"""A mark in the data folder says that a laptop's database is damaged. No page and no job uses it while it is there."""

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
    """Stop all work on the database, until it is restored or the next start finds it sound."""
    if settings.KEEPS_COPIES:
        with suppress(OSError):  # the disk may be full
            _mark().write_text(detail, encoding="utf-8")


def clear_mark() -> None:
    _mark().unlink(missing_ok=True)


def is_damage(error: BaseException) -> bool:
    """Return whether SQLite says by this error that its file is damaged."""
    code = getattr(error.__cause__ or error, "sqlite_errorcode", 0) & 0xFF  # without the extended part
    return code in {sqlite3.SQLITE_CORRUPT, sqlite3.SQLITE_NOTADB}


class MarkOnDamage(logging.Handler):
    """Pages, jobs and sweeps all log the errors that they cannot handle, so the log is where damage is noticed."""

    def emit(self, record: logging.LogRecord) -> None:
        error = record.exc_info[1] if record.exc_info else None
        # `serve` has migrated the database, so a table can only be missing from a file that was emptied since
        if error and (is_damage(error) or str(error).startswith("no such table")):
            mark(str(error))
