"""A full disk is no fault of the program: people read what to do about it."""

import shutil
from errno import EDQUOT, ENOSPC

from django.conf import settings
from django.utils.translation import gettext_lazy as _

from documents.errors import Refusal

LEAST_FREE = 500 * 1024 * 1024  # bytes; with less, the papers of one meeting may not fit


class DiskFull(Refusal):
    code = "disk.full"
    status = 507
    what = _("Nothing was saved.")
    why = _("The server disk is full.")
    now = _("Contact your IT support, then try again. Anything saved earlier is safe.")


def is_disk_full(error: Exception) -> bool:
    """Files say it by a number, SQLite and PostgreSQL in words."""
    words = str(error)
    full = "disk is full" in words or "No space left on device" in words
    return full or (isinstance(error, OSError) and error.errno in {ENOSPC, EDQUOT})


def is_short_of_room() -> bool:
    """Return whether the disk with the data folder is full, or nearly so."""
    return shutil.disk_usage(settings.DATA_DIR).free < LEAST_FREE
