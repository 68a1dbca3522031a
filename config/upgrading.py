"""Before and around migrating: whose data this is, and a copy of a laptop's database to fall back on."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from pathlib import Path

from django.apps import apps
from django.conf import settings
from django.core.management import CommandError
from django.db.backends.base.base import BaseDatabaseWrapper
from django.db.migrations.loader import MigrationLoader
from django.utils import timezone

from config.format_one import FORMAT_TWO, is_format_one, refuse_unfinished_votes
from documents.portable import write_whole

OURS = ("workflows", "evaluation", "voting")
COPIES = "before-upgrade"  # in the data folder
COPIES_KEPT = 3
UNFINISHED = "unfinished"  # beside the copies: names the copy of an upgrade that has begun and not ended
HALFWAY = "halfway.sqlite3"  # what a resumed upgrade falls back on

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
    """Copy a SQLite database, and put the copy back unless the block ends well. Raises CommandError.

    After an upgrade that was killed, its copy stays the one that is named: a new one would be half upgraded.
    """
    first = _copy_of_interrupted_upgrade(connection)
    fallback = _copy(connection, HALFWAY if first else f"db-{timezone.localtime():%Y%m%d-%H%M%S-%f}.sqlite3")
    copy = first or fallback
    try:
        write_whole(copy.with_name(UNFINISHED), copy.name.encode())
        yield copy
    except BaseException as error:
        _put_back(connection, fallback)
        if not first:
            end_upgrade()
        if isinstance(error, CommandError) or not isinstance(error, Exception):
            raise
        sentence = STILL_HALFWAY if first else UNDONE
        raise CommandError(sentence.format(error=f"{type(error).__name__}: {error}", copy=copy)) from error
    end_upgrade()
    earlier = sorted(set(copy.parent.glob("db-*.sqlite3")) - {copy}, reverse=True)
    for old in earlier[COPIES_KEPT - 1 :]:
        old.unlink()


def end_upgrade() -> None:
    """None is under way, so the next one makes a copy of its own."""
    for name in (UNFINISHED, HALFWAY):
        with suppress(FileNotFoundError, NotADirectoryError):
            (settings.DATA_DIR / COPIES / name).unlink()


def _copy_of_interrupted_upgrade(connection: BaseDatabaseWrapper) -> Path | None:
    """None also if it was killed before its first step, or somebody went back to the copy and worked on."""
    folder: Path = settings.DATA_DIR / COPIES
    if not (folder / UNFINISHED).is_file():
        return None
    copy = folder / (folder / UNFINISHED).read_text()
    return copy if copy.is_file() and _migrations(copy) != _migrations(connection.settings_dict["NAME"]) else None


def _migrations(file: Path) -> set[tuple[str, str]]:
    with closing(sqlite3.connect(file)) as database:
        return set(database.execute("SELECT app, name FROM django_migrations"))


def _copy(connection: BaseDatabaseWrapper, name: str) -> Path:
    folder = settings.DATA_DIR / COPIES
    copy = folder / name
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
