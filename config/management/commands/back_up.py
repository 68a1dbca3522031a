"""`python manage.py back_up FOLDER`: database and files in one encrypted file, while the site runs."""

import subprocess
import sys
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management import BaseCommand, CommandError

from config.backups import departure, disks, second_place, shelf
from config.backups import file as backup
from config.backups.damage import find_damage
from config.backups.errors import DatabaseDamaged
from config.backups.keys import key_in_use, mark_of
from config.backups.second_place import Location
from config.backups.working import remove_remains
from config.places import program
from documents.errors import Refusal
from evaluation.base.core.installation.damage import DAMAGED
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
REPLACES = """Another computer wrote backups of this office there, such as {file}.
该位置有另一台电脑为本单位保存的备份。
Does this computer replace it, and take them over? Type yes / 本机取代那台电脑并接管这些备份的，请输入 yes: """
WHICH_DISK = """The system cannot tell which disk this folder is on. 系统无法判断该文件夹在哪块磁盘上。
Is it on another disk or another computer? Type yes / 在另一块磁盘或另一台电脑上的，请输入 yes: """
SAME_DISK = """WARNING: this folder is not known to be on another disk. System status will go on warning.
注意：不能确定该文件夹在另一块磁盘上，“系统运行情况”将继续提醒。"""
NOTHING_TO_SAVE = 3  # exit status: `duty upgrade` goes on
EMPTY = """Nothing was saved: no office is set up in {folder}. If your data is elsewhere, set DATA_DIR to its folder.
未备份：{folder} 中还没有建立单位。数据在别处的，请用 DATA_DIR 指明文件夹。"""
NO_FOLDER = """Nothing was saved: there is no folder {folder}. Plug in the drive, or create the folder first.
未备份：没有 {folder} 这个文件夹。请插上U盘，或先建好文件夹。"""
NOT_DELIVERED = """The backup is saved, but could not be copied to the second place: {error}. Nothing there was deleted.
备份已保存，但未能存入第二存放位置，该处原有的备份未受影响。"""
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
        parser.add_argument("--keep", type=int, metavar="N", help="delete all but the last N backups in the folder")
        parser.add_argument(
            "--months", type=int, default=0, metavar="N", help="with --keep: also keep one of each of N earlier months"
        )
        parser.add_argument("--second-place", type=Path, metavar="FOLDER", help="choose where second copies go")
        parser.add_argument(
            "--take-over",
            action="store_true",
            help="with --second-place: this computer replaces the one that wrote there",
        )
        parser.add_argument(
            "--off-disk", action="store_true", help="the folder is on another disk, if the system cannot tell"
        )
        parser.add_argument("--also-there", action="store_true", help="copy the file to the second place, if chosen")
        parser.add_argument("--accept-missing", action="store_true", help="stop expecting files that are missing now")

    def handle(self, *_args: Any, **options: Any) -> None:
        if min(options["keep"] or 0, options["months"]) < 0:
            raise CommandError("--keep and --months take the number of backups to keep. Nothing was saved or deleted.")
        folder = options["folder"]
        if not (folder or options["new_key"] or options["second_place"]):
            raise CommandError(f"Name the folder for the backup: {program()} back_up FOLDER\n请写明存放备份的文件夹。")
        if folder:
            _refuse_what_cannot_be_saved(folder)
        if options["second_place"]:
            self._choose(
                options["second_place"].absolute(), take_over=options["take_over"], off_disk=options["off_disk"]
            )
        if options["new_key"]:
            self._make_key()
        if folder:
            self._back_up(folder, options)

    def _back_up(self, folder: Path, options: dict[str, Any]) -> None:
        for name in backup.accept_missing() if options["accept_missing"] else ():
            self.stdout.write(f"Accepted as lost: {name}")
        saved = self._save(folder)
        is_off = disks.is_off_the_disk(folder)
        if is_off or (is_off is None and options["off_disk"]):
            departure.note_departure()
        if options["keep"]:
            shelf.keep_last(folder, options["keep"], months=options["months"])
        if options["also_there"] and second_place.chosen_folder():
            self._deliver(saved)

    def _make_key(self) -> None:
        self._warn_of_replacing()
        if backup.PUBLIC_KEY.exists() and backup.records_runs():
            key_replaced()
        key = backup.make_key()
        self.stdout.write(NEW_KEY.format(key=key, mark=mark_of(key_in_use())))

    def _choose(self, place: Path, *, take_over: bool, off_disk: bool) -> None:
        other = second_place.latest_of_another_computer(place)
        is_replaced = other and (take_over or _says_yes(REPLACES.format(file=other.path)))
        is_off = off_disk or (second_place.cannot_be_located(place) and _says_yes(WHICH_DISK))
        try:
            folder = second_place.choose(place, replacing=other if is_replaced else None, said_off_the_disk=is_off)
        except Refusal as refusal:
            raise CommandError(str(refusal)) from refusal
        self.stdout.write(f"Second copies go to {folder}.\n第二份备份将存入上述文件夹。")
        if second_place.location() != Location.OFF_THE_DISK:
            self.stderr.write(SAME_DISK)

    def _deliver(self, saved: Path) -> None:
        try:
            self.stdout.write(f"Copied to {second_place.deliver_file(saved)}.")
        except OSError as error:
            raise CommandError(NOT_DELIVERED.format(error=error)) from error

    def _warn_of_replacing(self) -> None:
        """A person is asked. A script is only warned, since it cannot answer."""
        if public := key_in_use():
            self.stderr.write(REPLACING.format(mark=mark_of(public)))
            if sys.stdin.isatty() and not _says_yes("Replace the key? Type yes / 确定更换密钥请输入 yes: "):
                raise CommandError("The key was not replaced, and nothing was saved.\n密钥未更换，也未备份。")

    def _save(self, folder: Path) -> Path:
        if not key_in_use():
            raise CommandError(
                f"There is no key for backups yet. Make one first: {program()} back_up --new-key\n"
                "还没有备份密钥，请先用上面的命令生成。"
            )
        remove_remains()
        try:
            shelf.claim_unmarked_names()
            target = shelf.next_in(folder)
            incomplete = folder / target.name.replace(".tar", "-incomplete.tar")
            missing = backup.back_up(target, incomplete)
        except (OSError, subprocess.CalledProcessError) as error:
            raise CommandError(f"Nothing was saved: {error}\n未备份，原因见上方。") from error
        except DatabaseDamaged as damage:
            raise CommandError(DAMAGED.format(**damage.facts)) from damage
        if missing:
            self.stderr.write("\n".join(missing))
            raise CommandError(INCOMPLETE.format(count=len(missing), file=incomplete, folder=folder))
        if backup.records_runs():
            backed_up()
        self.stdout.write(f"Saved {target} ({target.stat().st_size / 1024**2:.1f} MB).\n备份已保存。")
        return target


def _says_yes(question: str) -> bool:
    """Ask the person at the terminal. A script cannot answer, which counts as no."""
    return sys.stdin.isatty() and input(question).strip().lower() == "yes"


def _refuse_what_cannot_be_saved(folder: Path) -> None:
    if detail := find_damage():
        raise CommandError(DAMAGED.format(detail=detail))
    if not backup.has_office():
        raise CommandError(EMPTY.format(folder=settings.DATA_DIR), returncode=NOTHING_TO_SAVE)
    if not folder.is_dir():
        raise CommandError(NO_FOLDER.format(folder=folder))
