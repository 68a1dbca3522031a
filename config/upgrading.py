"""Before and around migrating: whose data this is, and a copy of a laptop's data to fall back on."""

import sqlite3
from collections.abc import Iterator
from contextlib import ExitStack, closing, contextmanager, suppress
from pathlib import Path

from django.apps import apps
from django.conf import settings
from django.core.management import CommandError
from django.db import DatabaseError
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.loader import MigrationLoader

from config.backups import copies
from config.backups.errors import DatabaseDamaged
from config.backups.file import records_runs, save_database
from config.backups.notes import copies_folder
from config.backups.working import working_folder
from config.format_one import FORMAT_TWO, is_format_one, refuse_unfinished_votes
from documents.portable import write_whole
from evaluation.base.core.installation.clock import is_date_in_doubt
from evaluation.base.core.installation.damage import DAMAGED

OURS = ("workflows", "evaluation", "voting")
UNFINISHED = "upgrade-unfinished"  # beside the copies: names the copy of an upgrade that has begun and not ended

NEWER = (
    "This data was written by a newer version ({migration}) and was left as it is. Install that or a later version.\n"
    "这些数据由更新的版本写入，未作任何改动。请安装该版本或更高版本。"
)
TRIAL = (
    "The data in {folder} is of a trial version that was never released. It was left as it is. Start with another "
    "folder: DATA_DIR=folder\n"
    "这些数据出自未正式发布的试用版，无法升级，未作任何改动。请换一个数据文件夹启动。"
)
NO_COPY = (
    "Nothing was changed: the database could not be copied before the upgrade ({error}). Free some disk space and "
    "start again.\n"
    "数据未作任何改动：升级前无法留存数据库副本。请腾出磁盘空间后重新启动。"
)
UNDONE = (
    "The upgrade failed ({error}). The data is as it was, and the previous version still opens it.\n"
    "升级失败。数据已恢复原状，仍可用原来的版本打开。"
)
STILL_HALFWAY = (
    "The upgrade failed ({error}). The data is as the interrupted upgrade left it. The previous version opens the copy "
    "from before that: {copy}\n"
    "升级失败。数据仍是上次升级中断时的状态。升级之前的副本是 {copy}，可用原来的版本打开。"
)
NOT_UNDONE = (
    "The upgrade failed, and the data could not be put back ({error}). Free some disk space, delete {file} with its "
    "-wal and -shm files, and copy {copy} there.\n"
    "升级失败，且未能自动恢复。请腾出磁盘空间，删除 {file} 及其 -wal、-shm 文件，再把 {copy} 复制到该位置。"
)


def trial_version() -> CommandError:
    return CommandError(TRIAL.format(folder=settings.DATA_DIR))


def refuse_unknown_data(loader: MigrationLoader) -> None:
    """Raises CommandError for data with migrations that this version neither has nor converts."""
    applied = set(loader.applied_migrations)
    libraries = {app.label for app in apps.get_app_configs() if not app.name.startswith(OURS)} | {"sessions"}
    unknown = sorted(key for key in applied - set(loader.disk_migrations) if key[0] not in libraries)
    if unknown and not is_format_one(applied):
        raise CommandError(NEWER.format(migration=".".join(unknown[0]))) if applied >= FORMAT_TWO else trial_version()


def unfinished_votes(connection: BaseDatabaseWrapper) -> list[str]:
    """The votes for which data of the first release would be refused."""
    try:
        refuse_unfinished_votes(connection)
    except CommandError as refusal:  # the converter, which never changes, names them in indented lines
        return [line.strip() for line in str(refusal).splitlines() if line.startswith("  ")]
    return []


@contextmanager
def copy_kept(connection: BaseDatabaseWrapper) -> Iterator[Path]:
    """Keep a copy of a laptop's data, and put its database back unless the block ends well. Raises CommandError.

    After an upgrade that was killed, its copy stays the one that is named: a new one would be half upgraded.
    """
    with ExitStack() as stack:
        try:
            stack.enter_context(copies.alone())
            first = _copy_of_interrupted_upgrade(connection)
            copy = first or copies.make_copy(copies.Reason.UPGRADE)
            fallback = save_database(stack.enter_context(working_folder())) if first else copy.database
            write_whole(copies_folder() / UNFINISHED, copy.folder.name.encode())
        except DatabaseDamaged as damage:
            raise CommandError(DAMAGED.format(**damage.facts)) from damage
        except (OSError, DatabaseError) as error:
            raise CommandError(NO_COPY.format(error=error)) from error
        try:
            yield copy.database
        except BaseException as error:
            _put_back(connection, fallback, named=copy.database)
            if not first:  # starts that fail again and again must not push out the other copies
                end_upgrade()
                copies.keep_only([other for other in copies.kept_copies() if other != copy])
            if isinstance(error, CommandError) or not isinstance(error, Exception):
                raise
            sentence = STILL_HALFWAY if first else UNDONE
            raise CommandError(sentence.format(error=f"{type(error).__name__}: {error}", copy=copy.database)) from error
        end_upgrade()
        copies.keep_days(is_date_in_doubt=records_runs() and is_date_in_doubt())


def end_upgrade() -> None:
    """None is under way, so the next one makes a copy of its own."""
    with suppress(FileNotFoundError, NotADirectoryError):
        (copies_folder() / UNFINISHED).unlink()


def _copy_of_interrupted_upgrade(connection: BaseDatabaseWrapper) -> copies.Copy | None:
    """None also if it was killed before its first step, or somebody went back to the copy and worked on."""
    if not (mark := copies_folder() / UNFINISHED).is_file():
        return None
    copy = copies.read_copy(copies_folder() / mark.read_text())
    return copy if copy and _migrations(copy.database) != _migrations(connection.settings_dict["NAME"]) else None


def _migrations(file: Path) -> set[tuple[str, str]]:
    with closing(sqlite3.connect(file)) as database:
        return set(database.execute("SELECT app, name FROM django_migrations"))


def _put_back(connection: BaseDatabaseWrapper, database: Path, *, named: Path) -> None:
    """Through SQLite, which does it whole or not at all and knows of its log file."""
    file = connection.settings_dict["NAME"]
    connection.close()
    try:
        with closing(sqlite3.connect(database)) as source, closing(sqlite3.connect(file)) as target:
            source.backup(target)
    except sqlite3.Error as error:
        raise CommandError(NOT_UNDONE.format(error=error, file=file, copy=named)) from error
