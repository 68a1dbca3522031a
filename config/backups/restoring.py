"""A restore at the set-up or after damage. The page checks and unpacks the backup; `finish_restore` puts it in place.

In between `serve` stops the site, whose programs hold the old database and its secret key.
"""

import sqlite3
import tarfile
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

import pyrage
from django.conf import settings
from django.core.management import CommandError
from django.db import DatabaseError, connection
from django.db.backends.sqlite3.base import DatabaseWrapper
from django.db.migrations.loader import MigrationLoader

from config import format_one
from config.backups import copies
from config.backups import file as backup
from config.backups.errors import Damaged, NoSecretKey, NotEmpty, OfOtherVersion, OfServers, OtherKey, UnfinishedVotes
from config.backups.keys import mark_of, public_half
from config.backups.working import working_folder
from config.options import secret_key
from config.upgrading import refuse_unknown_data, unfinished_votes
from evaluation.base.core.installation import damage

WAITING = "restore-waiting"  # in the data folder


def waiting_folder() -> Path:
    return Path(settings.DATA_DIR) / WAITING


def prepare_restore(source: Path, key: str) -> None:
    """Raises a Refusal; nothing is kept then."""
    if connection.vendor != "sqlite":
        raise OfServers
    if waiting_folder().exists() or (not damage.is_database_marked() and backup.occupied()):
        raise NotEmpty
    with _unpacked(source, key) as folder:
        _check_version(folder / backup.SQLITE)
        folder.rename(waiting_folder())


def request_restart() -> None:
    """Have `serve` stop the site, repair what it can, and start it again. Nothing is restored."""
    waiting_folder().mkdir(exist_ok=True)


def has_backup_waiting() -> bool:
    return (waiting_folder() / backup.SQLITE).exists()


def take_secret_key(source: Path, key: str) -> None:
    """Put the secret key of a backup file in the place of the lost one. Raises a Refusal."""
    with _unpacked(source, key) as folder:
        if not (secret := secret_key.read_secret_key(folder)):
            raise NoSecretKey
    secret_key.put_back(settings.DATA_DIR, secret)
    request_restart()


def replace_secret_key() -> None:
    secret_key.make_secret_key(settings.DATA_DIR)
    request_restart()


@contextmanager
def _unpacked(source: Path, key: str) -> Iterator[Path]:
    """Yield the contents of a backup file, and turn what is wrong with it into a Refusal."""
    try:
        with backup.unpacked(source, key) as folder:
            yield folder
    except pyrage.DecryptError as error:
        if "No matching keys" in str(error):
            raise OtherKey(mark=mark_of(public_half(key))) from error
        raise Damaged from error
    except CommandError as error:
        raise OfServers from error
    except (tarfile.TarError, sqlite3.DatabaseError, DatabaseError) as error:
        raise Damaged from error
    except OSError as error:
        if error.errno:  # of the disk; age reports a cut or altered file without a number
            raise
        raise Damaged from error


def prepare_copy(copy: copies.Copy) -> None:
    """Raises a Refusal."""
    with working_folder() as folder:
        _check_version(copy.database)
        copies.unpack(copy, folder)
        folder.rename(waiting_folder())


def prepare_new_start() -> None:
    """For an office without any backup: an empty database takes the place of the damaged one."""
    with working_folder() as folder:
        (folder / backup.SQLITE).touch()
        folder.rename(waiting_folder())


def _check_version(database: Path) -> None:
    loader = MigrationLoader(None)
    with closing(sqlite3.connect(database)) as saved:
        loader.applied_migrations = dict.fromkeys(saved.execute("SELECT app, name FROM django_migrations"))  # type: ignore[assignment]  # only the keys are read
    try:
        refuse_unknown_data(loader)
    except CommandError as error:
        raise OfOtherVersion from error
    if format_one.is_format_one(loader.applied_migrations):
        with closing(DatabaseWrapper({**connection.settings_dict, "NAME": database, "OPTIONS": {}}, "backup")) as first:
            if votes := unfinished_votes(first):
                raise UnfinishedVotes(votes="; ".join(votes))
