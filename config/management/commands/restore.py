"""`python manage.py restore FILE`: a backup into an empty installation, or in the place of damaged data."""

import subprocess
import sys
from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from datetime import datetime
from getpass import getpass
from pathlib import Path
from typing import Any

import pyrage
from django.conf import settings
from django.core.management import CommandError, call_command
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from config import format_one
from config.backups import copies
from config.backups import file as backup
from config.backups.damage import find_damage, set_aside
from config.backups.erasures import erase_again
from config.backups.keys import read_key
from config.backups.routine import forget_requests
from config.backups.working import remove_remains, working_folder
from config.management.repairing import RepairingCommand
from config.serving.programs import only_program
from config.upgrading import refuse_unknown_data, unfinished_votes
from evaluation.base.core.installation import schema
from voting.models import Poll
from voting.states import State
from workflows.health import backed_up

NOT_UPGRADED = """The backup is restored in {folder}, but not upgraded: this version cannot continue these votes.
{votes}
Start version 0.1.0 on this data, void each vote and end each practice there. Then start this version.
备份已恢复，但未升级：本版本无法继续上列投票。请先用 0.1.0 版打开这份数据，作废这些投票、结束演练，再启动本版本。"""
RUNS = "The site runs. Stop it first.\n网站正在运行，请先停止。"
OCCUPIED = (
    "This installation already holds data ({tables}). Nothing was changed. Set DATA_DIR and DATABASE_URL to an empty "
    "folder and an empty database.\n"
    "这里已有数据，未作任何改动。请把 DATA_DIR 和 DATABASE_URL 设为空文件夹和空数据库。"
)
KEY = "Key of the backups / 请输入备份密钥（输入时不显示）："
RESTORED = (
    "Everything is restored. Passwords are those of the day of the backup; reset_password replaces a forgotten one.\n"
    "已全部恢复。请用备份当天的密码登录；忘记的，用 reset_password 命令重设。"
)
LOST_VOTES = (
    "The keys of these votes are in no backup. Void them, and vote again:\n下列投票的密钥不在备份中，请作废后重新投票："
)
NOT_RESTORED = "Nothing was restored: {error}. Check the key and the file.\n未恢复任何数据。请核对备份密钥和备份文件。"
UNFINISHED = (
    "The restore is unfinished: {error}. Check the file storage, the database and the free disk space. Then run this "
    "command again before anyone uses the site.\n"
    "恢复未完成。请检查文件存储、数据库和磁盘空间，在有人使用网站之前重新运行本命令。"
)


class Command(RepairingCommand):
    help = "Restores a backup into an empty or damaged installation. Asks for the key that `back_up --new-key` showed."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, help="a backup file, or a numbered folder in DATA_DIR/copies")

    def handle(self, *_args: Any, **options: Any) -> None:
        with only_program(settings.DATA_DIR, otherwise=RUNS):
            remove_remains()
            is_damaged = bool(find_damage())
            if not is_damaged and (full := backup.occupied()):
                raise CommandError(OCCUPIED.format(tables=", ".join(full[:5])))
            made_at = _restore(options["file"], is_damaged=is_damaged)
            loader = MigrationLoader(connection)
            refuse_unknown_data(loader)  # restored, for the version that made it
            if format_one.is_format_one(loader.applied_migrations) and (votes := unfinished_votes(connection)):
                raise CommandError(NOT_UPGRADED.format(folder=settings.DATA_DIR, votes="\n".join(votes)))
            if schema.lacks_migrations("default"):  # a backup of an older version
                call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
            erase_again()
            forget_requests()
            backed_up(made_at)
        self.stdout.write(RESTORED)
        if lost := Poll.objects.filter(state__in=(State.OPEN, State.ENDED)).order_by("pk"):
            self.stdout.write(LOST_VOTES)
            for poll in lost:
                self.stdout.write(f"  {poll.code} {poll.title}")


@contextmanager
def _unpacked(source: Path) -> Iterator[Path]:
    if (copy := copies.read_copy(source)) and copy.is_good():
        with working_folder() as folder:
            copies.unpack(copy, folder)
            yield folder
        return
    key = getpass(KEY) if sys.stdin.isatty() else sys.stdin.readline()
    with backup.unpacked(source, read_key(key) or key.strip()) as folder:
        yield folder


def _restore(source: Path, *, is_damaged: bool) -> datetime:
    with ExitStack() as stack:
        try:
            folder = stack.enter_context(_unpacked(source))
        except (pyrage.IdentityError, pyrage.DecryptError, OSError, subprocess.CalledProcessError) as error:
            raise CommandError(NOT_RESTORED.format(error=error)) from error
        try:
            if is_damaged:
                set_aside()
            return backup.restore(folder)
        except Exception as error:  # each kind of storage has errors of its own
            raise CommandError(UNFINISHED.format(error=error)) from error
