"""Before and around migrating: whose data this is, and a copy of a laptop's database to fall back on."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from django.apps import apps
from django.conf import settings
from django.core.management import CommandError
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from config.format_one import FORMAT_TWO, is_format_one, refuse_unfinished_votes

OURS = ("workflows", "evaluation", "voting")
COPIES = "before-upgrade"  # in the data folder
COPIES_KEPT = 3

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
    """Copy a SQLite database, and put the copy back unless the block ends well. Raises CommandError."""
    copy = _copy(connection)
    try:
        yield copy
    except BaseException as error:
        _put_back(connection, copy)
        if isinstance(error, CommandError) or not isinstance(error, Exception):
            raise
        raise CommandError(UNDONE.format(error=f"{type(error).__name__}: {error}")) from error
    earlier = sorted(set(copy.parent.glob("db-*.sqlite3")) - {copy}, reverse=True)
    for old in earlier[COPIES_KEPT - 1 :]:
        old.unlink()


def _copy(connection: BaseDatabaseWrapper) -> Path:
    folder = settings.DATA_DIR / COPIES
    copy = folder / f"db-{timezone.localtime():%Y%m%d-%H%M%S-%f}.sqlite3"
    unfinished = folder / "db.part"
    try:
        folder.mkdir(mode=0o700, exist_ok=True)
        unfinished.unlink(missing_ok=True)
        with closing(sqlite3.connect(connection.settings_dict["NAME"])) as database:
            database.execute("VACUUM INTO ?", [str(unfinished)])  # without what was deleted
        unfinished.replace(copy)
    except (OSError, sqlite3.Error) as error:
        if unfinished.exists():
            unfinished.unlink()
        raise CommandError(NO_COPY.format(error=error)) from error
    return copy


def _put_back(connection: BaseDatabaseWrapper, copy: Path) -> None:
    """Through SQLite, which does it whole or not at all and knows of its log file."""
    file = connection.settings_dict["NAME"]
    connection.close()
    try:
        with closing(sqlite3.connect(copy)) as source, closing(sqlite3.connect(file)) as target:
            source.backup(target)
    except sqlite3.Error as error:
        raise CommandError(NOT_UNDONE.format(error=error, file=file, copy=copy)) from error
    copy.unlink()
