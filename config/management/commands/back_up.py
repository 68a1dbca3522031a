"""`python manage.py back_up FOLDER`: database and files in one encrypted file, while the site runs."""

import subprocess
import sys
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import BaseCommand, CommandError
from django.db import connection
from django.utils import timezone

from config.backups import file as backup
from config.backups.errors import DatabaseDamaged
from config.backups.keys import key_in_use, mark_of
from config.places import program
from workflows.health import backed_up, key_replaced

NEW_KEY = """The key of your backups, shown only now. Nobody can restore one without it:
备份密钥只显示这一次，没有它就无法恢复备份：

  {key}

Its number is {mark}. Print it or save it on a stick, and keep it in the safe, not on this computer.
密钥编号为 {mark}。请打印或存入U盘，放进保险柜，不要留在这台电脑上。
"""
REPLACING = """WARNING: there is a key already (number {mark}). The new one replaces it for later backups.
Earlier backups open only with the old key: keep it as long as you keep them.
注意：已有密钥（编号 {mark}），此后的备份将改用新密钥。以前的备份只能用旧密钥打开，请继续保管。"""
NOTHING_TO_SAVE = 3  # exit status: `duty upgrade` goes on
EMPTY = """Nothing was saved: no office is set up in {folder}. If your data is elsewhere, set DATA_DIR to its folder.
未备份：{folder} 中还没有建立单位。数据在别处的，请用 DATA_DIR 指明文件夹。"""
NO_FOLDER = """Nothing was saved: there is no folder {folder}. Plug in the drive, or create the folder first.
未备份：没有 {folder} 这个文件夹。请插上U盘，或先建好文件夹。"""
INCOMPLETE = """The backup is incomplete. Missing files, listed above: {count}.
Everything else was saved to {file}. No older backup was deleted.
Put the files back from an older backup. If they are lost for good, run this once: back_up {folder} --accept-missing
备份不完整，缺少上列 {count} 个文件；其余已保存，旧备份均未删除。
请从旧备份中找回；确已丢失的，加上 --accept-missing 再运行一次。"""


class Command(BaseCommand):
    help = "Saves database and files as one encrypted file in a folder, without the keys of open votes."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("folder", nargs="?", type=Path, help="where to put the file")
        parser.add_argument("--new-key", action="store_true", help="make the key that opens later backups, and show it")
        parser.add_argument("--keep", type=int, metavar="N", help="delete all but the newest N backups in the folder")
        parser.add_argument("--accept-missing", action="store_true", help="stop expecting files that are missing now")

    def handle(self, *_args: Any, **options: Any) -> None:
        if options["keep"] is not None and options["keep"] < 0:
            raise CommandError("--keep takes the number of backups to keep. Nothing was saved or deleted.")
        if options["folder"] and not backup.has_office():
            raise CommandError(EMPTY.format(folder=settings.DATA_DIR), returncode=NOTHING_TO_SAVE)
        if options["folder"] and not options["folder"].is_dir():
            raise CommandError(NO_FOLDER.format(folder=options["folder"]))
        if options["new_key"]:
            self._warn_of_replacing()
            if key_in_use() and _records_runs():
                key_replaced()
            key = backup.make_key()
            self.stdout.write(NEW_KEY.format(key=key, mark=mark_of(key_in_use())))
        if folder := options["folder"]:
            for name in backup.accept_missing() if options["accept_missing"] else ():
                self.stdout.write(f"Accepted as lost: {name}")
            self._save(folder, options["keep"])
        elif not options["new_key"]:
            raise CommandError(f"Name the folder for the backup: {program()} back_up FOLDER\n请写明存放备份的文件夹。")

    def _warn_of_replacing(self) -> None:
        """A person is asked. A script is only warned, since it cannot answer."""
        if public := key_in_use():
            self.stderr.write(REPLACING.format(mark=mark_of(public)))
            if (
                sys.stdin.isatty()
                and input("Replace the key? Type yes / 确定更换密钥请输入 yes: ").strip().lower() != "yes"
            ):
                raise CommandError("The key was not replaced, and nothing was saved.\n密钥未更换，也未备份。")

    def _save(self, folder: Path, keep: int | None) -> None:
        if not key_in_use():
            raise CommandError(
                f"There is no key for backups yet. Make one first: {program()} back_up --new-key\n"
                "还没有备份密钥，请先用上面的命令生成。"
            )
        target = folder / f"duty-{timezone.localtime():%Y%m%d-%H%M%S}.tar.gz.age"
        incomplete = folder / target.name.replace(".tar", "-incomplete.tar")
        try:
            missing = backup.back_up(target, incomplete)
        except (OSError, subprocess.CalledProcessError) as error:
            raise CommandError(f"Nothing was saved: {error}\n未备份，原因见上方。") from error
        except DatabaseDamaged as damage:
            raise CommandError(f"{damage.what} {damage.why} {damage.now}") from damage
        if missing:
            self.stderr.write("\n".join(missing))
            raise CommandError(INCOMPLETE.format(count=len(missing), file=incomplete, folder=folder))
        if _records_runs():
            backed_up()
        self.stdout.write(f"Saved {target} ({target.stat().st_size / 1024**2:.1f} MB).\n备份已保存。")
        if keep:
            _rotate(target, keep)


def _records_runs() -> bool:
    """Data of the first release does not."""
    return "core_lastrun" in connection.introspection.table_names()


def _rotate(new: Path, keep: int) -> None:
    """Delete what is older than the newest `keep` complete backups. `new` is the newest, whatever the clock said."""
    backups = [*sorted(set(new.parent.glob("duty-*.tar.gz.age")) - {new}), new]
    newest = [file for file in backups if "incomplete" not in file.name][-keep:]
    for old in backups[: backups.index(newest[0])]:
        old.unlink()
