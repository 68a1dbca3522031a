"""The checksum that each of a laptop's stored files had when it was saved. The storage checks a file by it on opening.

A file that is missing or has changed is put back from the copies. A file that was deleted on purpose has no checksum.
"""

import logging
import re
import shutil
from contextlib import suppress
from hashlib import sha256
from pathlib import Path
from tempfile import mkdtemp

from django.conf import settings
from django.db import connection

from config.backups import notes
from config.backups.shared_files import content_path, sha256_of
from config.backups.working import put_in_place, working_folder

ASIDE = "damaged"  # in the data folder

logger = logging.getLogger(__name__)


def _record_of(name: str) -> Path:
    return notes.copies_folder() / "checksums" / sha256(Path(name).as_posix().encode()).hexdigest()


def expected(name: str) -> str:
    """Return the checksum that a stored file must have; nothing if none is known."""
    with suppress(OSError, ValueError):
        checksum = _record_of(name).read_text(encoding="ascii")
        return checksum if re.fullmatch(r"[0-9a-f]{64}", checksum) else ""
    return ""


def are_kept() -> bool:
    """Return whether this is a laptop with copies. The machines of a server share files, and would not share these."""
    return connection.vendor == "sqlite" and notes.copies_folder().is_dir()


def remember(name: str, checksum: str) -> None:
    with suppress(OSError):  # on a full disk the file is saved all the same, and the next copy gives it its checksum
        _record_of(name).parent.mkdir(mode=0o700, exist_ok=True)
        _record_of(name).write_text(checksum, encoding="ascii")


def forget(name: str) -> None:
    with suppress(FileNotFoundError, NotADirectoryError):
        _record_of(name).unlink()


def check_and_repair(name: str, path: Path) -> None:
    """Make sure that the file at `path` is the one that was saved. If no copy has that, no file is left there."""
    checksum = expected(name) if are_kept() else ""
    if not checksum or _has(path, checksum) or expected(name) != checksum:  # the last: it was deleted meanwhile
        return
    _set_aside(path)
    if not _has(content_path(checksum), checksum):
        logger.error("the stored file %s is lost or damaged, and is in no copy", name)
        return
    path.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    with working_folder() as folder:
        part = shutil.copyfile(content_path(checksum), folder / "part")
        part.chmod(0o600)
        put_in_place(part, path)
    logger.warning("the stored file %s was put back from the copies", name)
    notes.note_repair(name)


def _has(path: Path, checksum: str) -> bool:
    try:
        return sha256_of(path) == checksum
    except FileNotFoundError:
        return False


def _set_aside(path: Path) -> None:
    """Keep a spoilt file, since a technician may rescue a part of it."""
    if path.exists():
        (aside := Path(settings.DATA_DIR) / ASIDE).mkdir(mode=0o700, exist_ok=True)
        with suppress(FileNotFoundError):  # another reader was quicker
            shutil.move(path, mkdtemp(dir=aside, prefix="file-"))
