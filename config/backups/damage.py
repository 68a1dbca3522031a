"""Finds out whether a laptop's database is damaged, and keeps damaged data aside when it is replaced."""

import shutil
from pathlib import Path
from tempfile import mkdtemp

from django.conf import settings
from django.db import connection, connections
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from config.backups import copies
from config.backups import file as backup
from config.backups.checksums import ASIDE
from config.backups.errors import DatabaseDamaged
from config.backups.integrity import check_integrity
from config.backups.notes import copies_folder
from config.backups.rebuilding import rebuild_database
from config.upgrading import refuse_unknown_data
from documents.portable import sync_folder
from evaluation.base.core.installation import damage, demonstration
from voting.keys import folder as vote_keys

EMPTY = "it is empty or missing, beside the files of an office"


def find_damage() -> str:
    """Return what is wrong with the database; nothing if it is sound, or on a server. Raises CommandError."""
    if connection.vendor != "sqlite":
        return ""
    file = Path(connection.settings_dict["NAME"])
    if not file.exists() or not file.stat().st_size:
        return EMPTY if _has_files_of_an_office() else ""
    try:
        check_integrity()
    except DatabaseDamaged as error:
        return str(error.facts["detail"])
    # a demonstration that was killed before its first office was saved begins anew
    may_be_empty = demonstration.is_demonstration() and not copies.kept_copies()
    if backup.has_office() or may_be_empty or not _has_files_of_an_office():
        return ""
    refuse_unknown_data(MigrationLoader(connection))  # another version may keep its offices in another table
    return EMPTY


def repair_if_damaged() -> str:
    """Rebuild a damaged database from its rows, and return what is still wrong. No program may be using it."""
    if (detail := find_damage()) and rebuild_database():
        damage.clear_mark()
        return find_damage()
    return detail


def _has_files_of_an_office() -> bool:
    return bool(copies.kept_copies()) or (Path(settings.MEDIA_ROOT).is_dir() and any(backup.stored_files()))


def set_aside(*, with_copies: bool = False) -> None:
    """Move the damaged database and the stored files into a folder of their own. No program may be using them.

    The keys of votes are destroyed first, since they would open the sealed ballots in that database.
    """
    for name in {key.stem for key in vote_keys.folder().iterdir()}:
        vote_keys.destroy(name)
    connections.close_all()
    data = Path(settings.DATA_DIR)
    paths = [Path(f"{connection.settings_dict['NAME']}{ending}") for ending in ("-wal", "-shm", "")]
    if not (data / backup.RESTORING).exists():  # else these are of a restore that goes on now
        paths += [Path(settings.MEDIA_ROOT), data / demonstration.MARKER, data / backup.LOST_FILES]
    paths += [copies_folder()] if with_copies else []
    if not (paths := [path for path in paths if path.exists()]):
        return
    (data / ASIDE).mkdir(mode=0o700, exist_ok=True)
    folder = Path(mkdtemp(dir=data / ASIDE, prefix=f"{timezone.localtime():%Y%m%d-%H%M%S}-"))
    if (data / "secret.key").exists():
        shutil.copy(data / "secret.key", folder)
    for path in paths:
        shutil.move(path, folder / path.name)
    sync_folder(folder)


def delete_what_was_set_aside() -> None:
    if (folder := Path(settings.DATA_DIR) / ASIDE).exists():
        shutil.rmtree(folder)
