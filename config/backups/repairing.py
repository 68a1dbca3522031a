"""Puts back from the copies what is missing or spoilt in the data folder. It runs at each start and before a copy."""

import os
from contextlib import suppress

from django.conf import settings
from django.core.files.storage import default_storage

from config.backups import checksums, copies, notes, shared_files
from config.backups import file as backup
from config.backups.copies import Copy
from config.backups.shared_files import Listing
from config.backups.transfer import referenced_files
from config.options import secret_key
from documents.portable import write_whole
from evaluation.base.core.installation import hall_certificate

MISSING = "missing-files"  # a note: the names that the last check could not put back


def repair_from_copies() -> None:
    """Check the secret key, the certificate and the stored files. Call it `copies.alone`."""
    latest = copies.latest_copy()
    _repair_secret_key()
    if latest:
        _repair_certificate(latest)
    _repair_files(latest.files() if latest else {})


def missing_files() -> list[str]:
    """Return the files that no copy could put back, unless they have come back or were given up since."""
    names = set(notes.read(MISSING).splitlines()) - backup.lost_for_good()
    return sorted(name for name in names if not default_storage.exists(name))


def _repair_secret_key() -> None:
    """A running site still knows its key, so the next copy must not get a spoilt file."""
    if not os.environ.get("SECRET_KEY") and secret_key.is_spoilt(settings.DATA_DIR, true_key=settings.SECRET_KEY):
        secret_key.put_back(settings.DATA_DIR, settings.SECRET_KEY)


def note_secret_key() -> None:
    """Note the checksum of the key that was just checked. A changed key is then put back from the copies."""
    notes.write(secret_key.CHECKSUM, secret_key.checksum_of(secret_key.read_secret_key(settings.DATA_DIR)))


def _repair_certificate(latest: Copy) -> None:
    if hall_certificate.is_usable():
        hall_certificate.removal_mark().unlink(missing_ok=True)
    elif not hall_certificate.removal_mark().exists() and hall_certificate.is_usable(latest.folder):
        for file in hall_certificate.files():
            write_whole(file, (latest.folder / file.name).read_bytes())
        notes.note_repair(hall_certificate.files()[0].name)


def _repair_files(copied: Listing) -> None:
    """Open each file that does not look as it did in the latest copy: the storage then checks and repairs it."""
    names = referenced_files()
    present = shared_files.list_files(names, copied)
    missing = set()
    for name in names:
        now, then = present.get(name), copied.get(name)
        # Earlier releases recorded no checksums. A file with another content may have been saved anew by them.
        if then and then.sha256 and not checksums.expected(name) and (now is None or now == then or not now.size):
            checksums.remember(name, then.sha256)
        if now is None or now != then:
            with suppress(FileNotFoundError):
                default_storage.open(name).close()
            if not default_storage.exists(name):
                missing.add(name)
    notes.write(MISSING, "\n".join(sorted(missing and missing & referenced_files())))  # a row may have gone meanwhile
