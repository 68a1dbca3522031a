"""SQLite has one writer at a time. Whoever has waited too long for their turn reads that, and not an error."""

import sqlite3

from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal


class DatabaseBusy(Refusal):
    code = "database.busy"
    what = _("Not saved yet. Somebody else is saving a large table.")
    now = _("Wait a moment, then try again.")


def is_busy(error: BaseException) -> bool:
    """Return whether this error of Django's means that another writer held the database for the whole wait."""
    return getattr(error.__cause__, "sqlite_errorcode", None) == sqlite3.SQLITE_BUSY
