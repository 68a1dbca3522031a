"""Settings from the environment, and the data folder. What is wrong with them ends the program with a sentence."""

import errno
import shutil
import sqlite3
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import environ
from django.core.exceptions import ImproperlyConfigured

from documents.disk import is_disk_full
from evaluation.base.core.installation.damage import DAMAGED, is_damage

NO = ("", "no", "n", "false", "off", "0")
MISTYPED = (
    "The setting {name} must be {english}. Correct it and start again.\n设置项 {name} 应为{chinese}。请改正后重新启动。"
)
WHOLE_NUMBER = ("a whole number", "整数")
NUMBER = ("a number", "数字")
YES_OR_NO = ("yes or no", " yes 或 no")
FULL = (
    "The disk with the data folder {folder} is full. Free some space and start again.\n"
    "数据文件夹 {folder} 所在的磁盘已满。请腾出空间后重新启动。"
)
UNWRITABLE = (
    "The data folder {folder} cannot be written ({reason}). Allow this account to write there, or name another folder "
    "with DATA_DIR=folder.\n"
    "无法写入数据文件夹 {folder}。请为当前用户开放写入权限，或用 DATA_DIR=文件夹 另选一个。"
)


def mistyped(name: str, expected: tuple[str, str]) -> SystemExit:
    """`expected`: in English and Chinese. The value is not repeated, since it may hold a password."""
    return SystemExit(MISTYPED.format(name=name, english=expected[0], chinese=expected[1]))


@contextmanager
def reading(name: str, expected: tuple[str, str]) -> Iterator[None]:
    try:
        yield
    except ValueError, KeyError, ImproperlyConfigured:
        raise mistyped(name, expected) from None


class Environment(environ.Env):  # type: ignore[misc]  # the library has no types
    def get_value(self, var: str, cast: Any = None, *rest: Any, **more: Any) -> Any:
        # the library takes every word that it does not know for no; other programs set DEBUG to words of their own
        if cast is bool and var != "DEBUG":
            typed = self.ENVIRON.get(var, "").strip().lower()
            if typed not in {*NO, *self.BOOLEAN_TRUE_STRINGS} and not typed.isdecimal():
                raise mistyped(var, YES_OR_NO)
        if cast not in (int, float):
            return super().get_value(var, cast, *rest, **more)
        with reading(var, WHOLE_NUMBER if cast is int else NUMBER):
            return super().get_value(var, cast, *rest, **more)


@contextmanager
def preparing(folder: Path) -> Iterator[None]:
    """For a block that touches nothing but the data folder."""
    try:
        yield
    except OSError as error:
        sentence = FULL if is_disk_full(error) else UNWRITABLE
        raise SystemExit(sentence.format(folder=folder, reason=error.strerror)) from None


def folder_trouble(error: Exception, folder: Path) -> str:
    """The sentence for an error of a full, read-only or damaged data folder; empty for any other error."""
    if isinstance(error, OSError):
        if isinstance(error.filename, str | Path) and not Path(error.filename).is_relative_to(folder):
            return ""
        is_unwritable = error.errno == errno.EROFS or (isinstance(error, PermissionError) and bool(error.filename))
    else:
        code = getattr(error.__cause__, "sqlite_errorcode", 0) & 0xFF  # without the extended part
        if not code:
            return ""
        if is_damage(error):
            return DAMAGED.format(detail=error)
        is_unwritable = code in {sqlite3.SQLITE_READONLY, sqlite3.SQLITE_CANTOPEN}
        if code == sqlite3.SQLITE_FULL or (not is_unwritable and not shutil.disk_usage(folder).free):
            return FULL.format(folder=folder)  # without room for its index of the log, SQLite says "I/O error"
    if is_disk_full(error):
        return FULL.format(folder=folder)
    return UNWRITABLE.format(folder=folder, reason=error) if is_unwritable else ""
