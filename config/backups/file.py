"""A backup: database and files in one archive, encrypted for a key that is not on this machine.

The format is that of age (age-encryption.org) around a compressed tar archive, so that it opens without this program.
The keys of open votes are never in it: an old copy could open a sealed ballot box.
"""

import gzip
import os
import shutil
import subprocess
import tarfile
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path
from typing import IO, Any

import pyrage
from django.conf import settings
from django.core.files import File
from django.core.files.storage import default_storage
from django.core.management import CommandError
from django.db import connection, connections

from config.backups import notes, transfer
from config.backups.integrity import check_integrity, refusing_damage
from config.backups.transfer import referenced_files
from config.backups.working import part_of, put_in_place, working_folder
from config.options import secret_key
from documents.forms import kept_uploads
from documents.portable import write_whole
from evaluation.base.core.installation import demonstration
from evaluation.base.roster.models import Congress

PUBLIC_KEY = Path(settings.DATA_DIR) / "backup.key"
LOST_FILES = "lost-files.txt"  # in the data folder: names of missing files that no longer fail a backup
RESTORING = "restore-unfinished"  # in the data folder: the stored files are those of a restore that failed
# of the data folder: what makes sessions and personal links valid, and the certificate that phones know
OWN = ("secret.key", "hall.pem", "hall.key", demonstration.MARKER, PUBLIC_KEY.name, LOST_FILES)
SQLITE, POSTGRES = "db.sqlite3", "db.dump"
# options that Django does not pass on to PostgreSQL's programs
VARIABLES = {"connect_timeout": "PGCONNECT_TIMEOUT", "target_session_attrs": "PGTARGETSESSIONATTRS"}


class MovableFile(File):  # type: ignore[type-arg]  # generic in the stubs only
    """Django's storage moves a file that knows its path, and copies any other."""

    def temporary_file_path(self) -> str:
        return str(self.name)


def make_key() -> str:
    """Keep the public half beside the data and return the secret one, which is stored nowhere."""
    identity = pyrage.x25519.Identity.generate()
    use_key(str(identity.to_public()))
    return str(identity)


def use_key(public: str) -> None:
    write_whole(PUBLIC_KEY, public.encode())


def has_office() -> bool:
    """Whether there is anything to back up. Also works on data of earlier releases, and before any table exists."""
    return "roster_congress" in connection.introspection.table_names() and Congress.objects.exists()


def occupied() -> list[str]:
    """The tables and files that a restore would overwrite."""
    files = () if (settings.DATA_DIR / RESTORING).exists() else stored_files()
    return [*transfer.occupied_tables("default"), *files]


def records_runs() -> bool:
    """Data of the first release does not."""
    return "core_lastrun" in connection.introspection.table_names()


def back_up(target: Path, incomplete: Path) -> list[str]:
    """Return the files that rows refer to and that are missing. If there are any, the backup is named `incomplete`."""
    with part_of(target) as part:
        with part.open("wb") as file:
            missing = write_to(file)
        put_in_place(part, incomplete if missing else target)
    return missing


def write_to(file: IO[bytes]) -> list[str]:
    """Return the files that rows refer to and that are missing."""
    return write_archive(file, _pack)


def write_archive[T](file: IO[bytes], pack: Callable[[tarfile.TarFile], T]) -> T:
    """Write an encrypted archive that `pack` fills, and return what that returns."""
    key = pyrage.x25519.Recipient.from_str(PUBLIC_KEY.read_text().strip())
    with (
        _pipe(lambda plain: pyrage.encrypt_io(plain, file, [key]), write=True) as plain,
        # higher levels take ten times as long for a database, and photos and Word files are compressed already
        gzip.GzipFile(filename="", fileobj=plain, mode="wb", compresslevel=3, mtime=0) as compressed,
        tarfile.open(fileobj=compressed, mode="w|") as archive,
    ):
        return pack(archive)


def accept_missing() -> list[str]:
    """Record the files that are missing now as lost for good, and return them."""
    lost = sorted(referenced_files() - set(stored_files()))
    (settings.DATA_DIR / LOST_FILES).write_text("\n".join(lost), "utf-8")
    return lost


def lost_for_good() -> set[str]:
    with suppress(FileNotFoundError):
        return set((settings.DATA_DIR / LOST_FILES).read_text("utf-8", errors="replace").splitlines())
    return set()


def _pack(archive: tarfile.TarFile) -> list[str]:
    """The site may run meanwhile: the database is saved as of one moment, the files after it."""
    expected = referenced_files() - lost_for_good()
    with working_folder() as folder:
        database = save_database(folder)
        archive.add(database, database.name)
    for path in (settings.DATA_DIR / name for name in OWN):
        if path.exists():
            archive.add(path, path.name)
    saved = {name for name in stored_files() if _add_file(archive, name)}
    expected &= referenced_files()  # a file that was deleted with its row meanwhile is not missing,
    return [name for name in sorted(expected - saved) if not _add_file(archive, name)]  # nor one that was replaced


def _add_file(archive: tarfile.TarFile, name: str) -> bool:
    with suppress(FileNotFoundError), default_storage.open(name) as content:
        add_content(archive, name, content)
        return True
    return False


def add_content(archive: tarfile.TarFile, name: str, content: IO[bytes]) -> None:
    entry = tarfile.TarInfo(f"files/{name}")
    content.seek(0, os.SEEK_END)
    entry.size, entry.mode = content.tell(), 0o600
    content.seek(0)
    archive.addfile(entry, content)


@contextmanager
def unpacked(source: Path, key: str) -> Iterator[Path]:
    """The contents of a backup in a temporary folder, once it has proved to be undamaged and to suit this database."""
    identity = pyrage.x25519.Identity.from_str(key)
    with working_folder() as folder, source.open("rb") as file:
        with _pipe(lambda plain: pyrage.decrypt_io(file, plain, [identity]), write=False) as plain:
            with tarfile.open(fileobj=plain, mode="r|gz") as archive:
                _unpack(archive, folder)
            plain.read()  # to the end, where it is signed
        _check_database(folder)
        yield folder


def _check_database(folder: Path) -> None:
    if connection.vendor == "sqlite":
        if not (folder / SQLITE).exists():
            raise CommandError(
                "This is a backup of servers. Nothing was changed. Set DATABASE_URL to a PostgreSQL.\n"
                "这是服务器的备份，未作任何改动。请把 DATABASE_URL 设为一个 PostgreSQL 数据库。"
            )
    elif (folder / POSTGRES).exists():  # an older pg_restore cannot read it
        subprocess.run(["pg_restore", "--list", folder / POSTGRES], check=True, stdout=subprocess.DEVNULL)  # noqa: S603, S607 - our own command
    else:
        raise CommandError(
            "This is a backup of one computer (SQLite). Nothing was changed. Restore it on one computer, then move "
            "the data: docs/operate/move-to-servers.md\n"
            "这是单机（SQLite）的备份，未作任何改动。请先在单机上恢复，再迁移数据：docs/operate/move-to-servers.zh-CN.md"
        )


def restore(folder: Path) -> datetime:
    """Into an empty installation. The database comes last: until it is there, the restore can be repeated.

    Returns when the backup was made, which its own database cannot know.
    """
    database = next((folder / name for name in (SQLITE, POSTGRES) if (folder / name).exists()), folder)
    made_at = datetime.fromtimestamp(database.stat().st_mtime, UTC)
    (settings.DATA_DIR / RESTORING).touch()
    for path in (folder / "files").rglob("*"):
        if path.is_file():
            name = path.relative_to(folder / "files").as_posix()
            default_storage.delete(name)  # an earlier attempt may have left a part of it
            with path.open("rb") as content:
                default_storage.save(name, MovableFile(content, str(path)))
    notes.write(secret_key.CHECKSUM, "")  # the backup's key takes the place of the one in use
    for path in (folder / name for name in OWN):
        if path.exists():
            path.replace(settings.DATA_DIR / path.name)
    _load_database(folder)
    (settings.DATA_DIR / RESTORING).unlink()
    return made_at


def _unpack(archive: tarfile.TarFile, folder: Path) -> None:
    """Files alone, and none outside the folder: Debian 12's Python does not know `extractall(filter="data")` yet."""
    for entry in archive:
        path = (folder / entry.name).resolve()
        if path.is_relative_to(folder.resolve()) and (content := archive.extractfile(entry)):
            path.parent.mkdir(parents=True, exist_ok=True)
            path.touch(mode=0o600)
            with path.open("wb") as file:
                shutil.copyfileobj(content, file)
            if entry.name in {SQLITE, POSTGRES}:
                os.utime(path, (entry.mtime, entry.mtime))


def stored_files(folder: str = "") -> Iterator[str]:
    """The names of all uploaded files and papers, wherever they are stored. Not those of forms that came back."""
    try:
        folders, files = default_storage.listdir(folder)
    except FileNotFoundError:
        return
    yield from (f"{folder}{name}" for name in files)
    for name in folders:
        if f"{folder}{name}" != kept_uploads.FOLDER:
            yield from stored_files(f"{folder}{name}/")


@contextmanager
def _pipe(work: Callable[[IO[bytes]], object], *, write: bool) -> Iterator[IO[bytes]]:
    """One end of a pipe to write to, or to read from; `work` has the other, in a thread of its own."""
    reading, writing = os.pipe()
    ours, theirs = (writing, reading) if write else (reading, writing)

    def run() -> None:
        with os.fdopen(theirs, "rb" if write else "wb") as end:
            work(end)

    with ThreadPoolExecutor(1) as pool:
        ended = pool.submit(run)
        try:
            with os.fdopen(ours, "wb" if write else "rb") as end:
                yield end
        finally:
            ended.result()  # its error is the cause of ours


def save_database(folder: Path) -> Path:
    """Save the database as of one moment, and check the copy. Raises DatabaseDamaged."""
    if connection.vendor == "sqlite":
        _copy_and_check(folder / SQLITE)
        return folder / SQLITE
    _run_postgres("pg_dump", "--format=custom", f"--file={folder / POSTGRES}")
    _check_database(folder)
    return folder / POSTGRES


def _copy_and_check(copy: Path) -> None:
    with refusing_damage(), connection.cursor() as cursor:
        cursor.execute("VACUUM INTO %s", [str(copy)])  # without what was deleted
        cursor.execute("ATTACH %s AS saved", [str(copy)])
        try:
            check_integrity("saved")
        finally:
            cursor.execute("DETACH saved")


def _load_database(folder: Path) -> None:
    if connection.vendor == "sqlite":
        connections.close_all()
        for ending in ("-wal", "-shm"):  # left by a killed program, they would be applied to the restored file
            Path(f"{connection.settings_dict['NAME']}{ending}").unlink(missing_ok=True)
        # Windows renames nothing over a file, so there it is copied; Wine lacks the call that `copy2` makes
        shutil.move(folder / SQLITE, connection.settings_dict["NAME"], copy_function=shutil.copyfile)
        return
    with connection.cursor() as cursor:
        for table in connection.introspection.table_names(cursor):
            cursor.execute(f"DROP TABLE {connection.ops.quote_name(table)} CASCADE")
    with (folder / POSTGRES).open("rb") as dump:
        replace = "--clean", "--if-exists"  # the functions of triggers outlive their tables
        _run_postgres(
            "pg_restore", *replace, "--single-transaction", "--no-owner", "--no-privileges", "--dbname", stdin=dump
        )


def _run_postgres(program: str, *arguments: str, **more: Any) -> None:
    """Never through a pooler: these programs empty `search_path`, and the site would get that connection next."""
    database = settings.DIRECT_DATABASE or connection.settings_dict
    line, environment = connection.client.settings_to_cmd_args_env(database, arguments)  # ends with the database's name
    options = database["OPTIONS"]
    passed = {variable: str(options[name]) for name, variable in VARIABLES.items() if name in options}
    subprocess.run([program, *line[1:]], env=os.environ | passed | (environment or {}), check=True, **more)  # noqa: S603 - our own command
