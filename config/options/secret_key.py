"""The installation's secret key: from the environment, or made once and kept beside the data.

Votes and the audit log are signed with it, so a new one is never made beside an office's data.
"""

import re
import sqlite3
import sys
from contextlib import closing, suppress
from hashlib import sha256
from pathlib import Path

import environ
from django.core.management.utils import get_random_secret_key

from config.backups.notes import COPIES, note_repair
from documents.portable import write_whole

NAME = "secret.key"
CHECKSUM = "secret-key-checksum"  # a note, by which a changed key is told from the true one
LOST = (
    "{file} is missing or damaged, and no automatic backup has it. The data was left as it is. Put that file back "
    "from a backup. Without one, write 50 random letters into it: votes in progress must then be held again, and "
    "earlier seals of the log appear broken.\n"
    "密钥文件 {file} 丢失或损坏，自动备份中也没有，数据未作改动。请从备份中取回该文件。"
    "没有备份的，在其中写入 50 个随机字母即可作为新密钥，但进行中的投票须重新举行，操作日志原有的封存会显示为异常。"
)
_CONTROL_CHARACTER = re.compile(r"[\x00-\x08\x0e-\x1f\x7f]")


def secret_key(env: environ.Env, folder: Path) -> str:
    """Return the key. One that is missing, spoilt or cut short is put back from the automatic copies.

    Returns nothing if it is lost and the site can start with the page that explains this. Otherwise raises SystemExit.
    """
    if given := env("SECRET_KEY", default=""):
        return str(given)
    if is_spoilt(folder, true_key=(copied := _key_in_copies(folder))):
        put_back(folder, copied)
    if key := read_secret_key(folder):
        return key
    if not _may_hold_an_office(env, folder):
        return make_secret_key(folder)
    can_recover = sys.argv[1:2] in (["serve"], ["restore"]) or env.bool("RUN_BY_SERVE", default=False)
    if "DATABASE_URL" in env or not can_recover:
        raise SystemExit(LOST.format(file=folder / NAME))
    return ""


def read_secret_key(folder: Path) -> str:
    """Return the key in a data folder or a copy; nothing if its file is missing, empty or no text."""
    with suppress(FileNotFoundError, UnicodeDecodeError):
        key = (folder / NAME).read_text(encoding="utf-8")
        if key.strip() and not _CONTROL_CHARACTER.search(key):
            return key
    return ""


def is_spoilt(folder: Path, *, true_key: str) -> bool:
    """Return whether the file holds no key, a part of the true one, or another than the one that was last in use."""
    key = read_secret_key(folder)
    return key != true_key and (true_key.startswith(key) or _was_in_use(folder, true_key))


def checksum_of(key: str) -> str:
    return sha256(key.encode()).hexdigest()


def _was_in_use(folder: Path, key: str) -> bool:
    with suppress(OSError):
        return (folder / COPIES / CHECKSUM).read_bytes() == checksum_of(key).encode()
    return False


def make_secret_key(folder: Path) -> str:
    write_whole(folder / NAME, get_random_secret_key().encode())
    return read_secret_key(folder)


def put_back(folder: Path, key: str) -> None:
    write_whole(folder / NAME, key.encode())
    note_repair(NAME, data=folder)


def _key_in_copies(folder: Path) -> str:
    """Return the key that was last in use if a copy has it, or else the newest one."""
    newest_first = sorted(folder.glob(f"{COPIES}/[0-9]*"), reverse=True)
    keys = list(filter(None, map(read_secret_key, filter(Path.is_dir, newest_first))))
    return max(keys, key=lambda key: _was_in_use(folder, key), default="")


def _may_hold_an_office(env: environ.Env, folder: Path) -> bool:
    """A first start that failed may have left a database without an office. A server is judged by its data folder."""
    if "DATABASE_URL" in env:
        return (folder / NAME).exists() or (folder / "backup.key").exists() or any(folder.glob("files/*"))
    if not (file := folder / "db.sqlite3").exists():
        return False
    try:
        with closing(sqlite3.connect(file)) as database:
            return bool(database.execute("SELECT 1 FROM roster_congress LIMIT 1").fetchall())
    except sqlite3.Error as error:
        return "no such table" not in str(error)
