"""`python manage.py restore FILE`: a backup into an empty installation."""

import subprocess
import sys
from argparse import ArgumentParser
from contextlib import ExitStack
from datetime import datetime
from getpass import getpass
from pathlib import Path
from typing import Any

import pyrage
from django.conf import settings
from django.core.management import BaseCommand, CommandError, call_command
from django.db import connection
from django.db.migrations.loader import MigrationLoader

from config import backup, format_one, transfer
from config.backups.keys import read_key
from config.programs import only_program
from config.upgrading import refuse_unknown_data, unfinished_votes
from voting.models import Poll
from voting.states import State
from workflows.health import backed_up

NOT_UPGRADED = """The backup is restored in {folder}, but not upgraded: this version cannot continue these votes.
{votes}
Start version 0.1.0 on this data, void each vote and end each practice there. Then start this version."""


class Command(BaseCommand):
    help = "Restores a backup into an empty installation. Asks for the key that `back_up --new-key` showed."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path)

    def handle(self, *_args: Any, **options: Any) -> None:
        with only_program(settings.DATA_DIR, otherwise="The site runs. Stop it first."):
            if full := backup.occupied():
                raise CommandError(
                    f"This installation already holds data ({', '.join(full[:5])}). Nothing was changed. Set DATA_DIR "
                    "and DATABASE_URL to an empty folder and an empty database."
                )
            key = getpass("Key of the backups: ") if sys.stdin.isatty() else sys.stdin.readline()
            made_at = _restore(options["file"], read_key(key) or key.strip())
            loader = MigrationLoader(connection)
            refuse_unknown_data(loader)  # restored, for the version that made it
            if format_one.is_format_one(loader.applied_migrations) and (votes := unfinished_votes(connection)):
                raise CommandError(NOT_UPGRADED.format(folder=settings.DATA_DIR, votes="\n".join(votes)))
            if transfer.lacks_migrations("default"):  # a backup of an older version
                call_command("migrate", verbosity=0, interactive=False, stdout=self.stdout)
            backed_up(made_at)
        self.stdout.write("Everything is restored.")
        if lost := Poll.objects.filter(state__in=(State.OPEN, State.ENDED)).order_by("pk"):
            self.stdout.write("The keys of these votes are in no backup. Void them, and vote again:")
            for poll in lost:
                self.stdout.write(f"  {poll.code} {poll.title}")


def _restore(file: Path, key: str) -> datetime:
    with ExitStack() as stack:
        try:
            folder = stack.enter_context(backup.unpacked(file, key))
        except (pyrage.IdentityError, pyrage.DecryptError, OSError, subprocess.CalledProcessError) as error:
            raise CommandError(f"Nothing was restored: {error}. Check the key and the file.") from error
        try:
            return backup.restore(folder)
        except Exception as error:  # each kind of storage has errors of its own
            raise CommandError(
                f"The restore is unfinished: {error}. Check the file storage, the database and the free disk space. "
                "Then run this command again before anyone uses the site."
            ) from error
