"""`python manage.py restore FILE`: a backup into an empty installation."""

import subprocess
import sys
from argparse import ArgumentParser
from getpass import getpass
from pathlib import Path
from typing import Any

import pyrage
from django.conf import settings
from django.core.management import BaseCommand, CommandError, call_command

from config import backup, transfer
from config.programs import only_program
from voting.models import Poll
from voting.states import State


class Command(BaseCommand):
    help = "Restores a backup into an empty installation. Asks for the key that `back_up --new-key` showed."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path)

    def handle(self, *_args: Any, **options: Any) -> None:
        with only_program(settings.DATA_DIR, otherwise="The site runs. Stop it first."):
            if full := [*transfer.occupied_tables("default"), *backup.stored_files()]:
                raise CommandError(
                    f"This installation already holds data ({', '.join(full[:5])}). Nothing was changed. Set DATA_DIR "
                    "and DATABASE_URL to an empty folder and an empty database."
                )
            key = getpass("Key of the backups: ") if sys.stdin.isatty() else sys.stdin.readline()
            try:
                backup.restore(options["file"], key.strip())
            except (pyrage.IdentityError, pyrage.DecryptError, OSError, subprocess.CalledProcessError) as error:
                raise CommandError(f"Nothing was restored: {error}. Check the key and the file.") from error
            if transfer.lacks_migrations("default"):  # a backup of an older version
                call_command("migrate", verbosity=0, interactive=False)
        self.stdout.write("Everything is restored.")
        if lost := Poll.objects.filter(state=State.OPEN).count():
            self.stdout.write(f"Votes that were open: {lost}. Their keys are in no backup: void them, and vote again.")
