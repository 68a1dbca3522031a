"""Takes the data of a portable folder into this installation. The portable folder is only read."""

import re
import shutil
import sqlite3
from contextlib import closing, suppress
from pathlib import Path
from time import strftime
from typing import Final
from urllib.parse import unquote

from config.desktop import site
from config.desktop.commands import Logged
from config.desktop.telling import Trouble
from config.serving.programs import is_used
from evaluation.base.core.installation.ports import PORT

_DATABASE: Final = "db.sqlite3"
_NOT_COPIED: Final = ("serve.lock", site.LOCK, "before-upgrade", "copies", "damaged")
_NO_DATA: Final = "“{typed}”中没有找到数据，未作任何改动。请选择原来放有“开始使用”和 data 的那个文件夹。"
_SAME: Final = "这就是本程序正在使用的数据，不必导入。"
_RUNS: Final = "原来的程序仍在运行，未作任何改动。请先关闭它的窗口或重新启动电脑，再导入。"
_FULL: Final = "磁盘空间不足，未作任何改动。导入需要 {megabytes} MB，请腾出空间后再试。"


def data_in(typed: str) -> Path:
    """Return the data folder in what was typed or dragged into a terminal. Raises Trouble."""
    name = typed.strip().strip("\"'")
    given = Path(unquote(name.removeprefix("file://")) if name.startswith("file://") else name).expanduser()
    given = given.parent if given.is_file() else given
    for folder in (given / "data", given / "var", given):
        if name and (folder / _DATABASE).is_file():
            return folder.resolve()
    raise Trouble(_NO_DATA.format(typed=name))


def offices_in(folder: Path) -> list[str]:
    if (folder / _DATABASE).is_file():
        with suppress(sqlite3.Error), closing(sqlite3.connect(folder / _DATABASE)) as database:
            return [name for (name,) in database.execute("SELECT name FROM roster_congress")]
    return []


def take_over(source: Path, folder: Path) -> Path | None:
    """Upgrade a copy, and only then put it in the place of `folder`. Return where that is kept. Raises Trouble."""
    _check(source, folder)
    copy = folder.with_name(f"{folder.name}-importing")
    shutil.rmtree(copy, ignore_errors=True)
    try:
        _copy(source, copy)
        log = folder.with_name(f"{folder.name}-import.log")
        if failure := Logged(copy, "prepare_site", "--for-office", log=log).failure():
            raise Trouble(f"未能导入，两边的数据都未作改动。\n{failure.replace(str(copy), str(source))}")
        log.unlink(missing_ok=True)
        site.stop(folder)
        aside = folder.with_name(f"{folder.name}-{strftime('%Y%m%d-%H%M%S')}")
        kept = folder.rename(aside) if folder.exists() else None
        copy.rename(folder)
    finally:
        shutil.rmtree(copy, ignore_errors=True)
    return kept


def _check(source: Path, folder: Path) -> None:
    if source == folder:
        raise Trouble(_SAME)
    with suppress(OSError):  # on a stick that cannot be written, nothing runs
        if (source / "serve.lock").exists() and is_used(source):
            raise Trouble(_RUNS)
    folder.parent.mkdir(parents=True, exist_ok=True)
    copied = (path for path in source.rglob("*") if path.relative_to(source).parts[0] not in _NOT_COPIED)
    needed = sum(file.stat().st_size for file in (*copied, source / _DATABASE))  # the upgrade copies that once more
    if shutil.disk_usage(folder.parent).free < needed:
        raise Trouble(_FULL.format(megabytes=needed // 2**20 + 1))


def _copy(source: Path, copy: Path) -> None:
    """Copy the contents alone: the modes on a stick let everybody read, or nobody write."""
    copy.mkdir(mode=0o700)
    for path in source.rglob("*"):
        if (name := path.relative_to(source)).parts[0] in _NOT_COPIED:
            continue
        if path.is_dir():
            (copy / name).mkdir(mode=0o700)
        else:
            shutil.copyfile(path, copy / name)
    for script in (source.with_name("开始使用.bat"), source.with_name("start.sh")):  # where earlier releases had it
        if script.is_file() and (port := re.search(rb"PORT=(\d+)", script.read_bytes())):
            (copy / PORT).write_bytes(port[1])
