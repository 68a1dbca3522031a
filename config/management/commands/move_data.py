"""`python manage.py move_data --from FOLDER`: a laptop's data into the database of this installation."""

import shutil
from argparse import ArgumentParser
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.files import File
from django.core.files.storage import default_storage
from django.core.management import BaseCommand, CommandError, call_command
from django.db import connections, transaction
from django.db.migrations.loader import MigrationLoader

from config.backups import transfer
from config.backups.checksums import ASIDE
from config.backups.notes import COPIES
from config.backups.routine import EARLIER_UPGRADE_COPIES
from config.places import program
from config.serving.programs import only_program
from config.upgrading import refuse_unknown_data
from evaluation.base.core.installation import schema

SOURCE = "source"
# made anew by each installation
LEFT_BEHIND = {"db.sqlite3", "db.sqlite3-wal", "db.sqlite3-shm", "static", "queue", "serve.lock"}
LEFT_BEHIND |= {COPIES, EARLIER_UPGRADE_COPIES, ASIDE}


class Command(BaseCommand):
    help = (
        "Moves the data of a laptop (its data folder) into the empty database that DATABASE_URL names: every row and "
        "every file, checked by counts and digests. The laptop's copy is left as it is."
    )

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--from", dest="folder", required=True, type=Path, help="the laptop's data folder")

    def handle(self, *_args: Any, **options: Any) -> None:
        folder = options["folder"].resolve()
        with self._opened(folder):
            call_command("migrate", verbosity=0, interactive=False)
            if full := transfer.occupied_tables("default"):
                raise CommandError(
                    f"The target already holds data ({', '.join(full[:5])}). Nothing was moved. Name an empty database."
                )
            files = self._copy_files(folder)
            with transaction.atomic():
                carried = transfer.copy_rows(SOURCE, "default")
                self._compare()
        self.stdout.write(f"Moved {carried} rows and {files} files. Counts and digests agree.")

    @contextmanager
    def _opened(self, folder: Path) -> Iterator[None]:
        """The laptop's database as a second connection, with its site stopped meanwhile."""
        file = folder / "db.sqlite3"
        if not file.exists():
            raise CommandError(f"There is no {file}. Name the data folder of the laptop (its var/).")
        if str(settings.DATABASES["default"]["NAME"]) == str(file):
            raise CommandError("Source and target are the same database. Set DATABASE_URL to the new one.")
        connections.databases[SOURCE] = {
            **connections.databases["default"],
            "ENGINE": "django.db.backends.sqlite3",
            "NAME": str(file),
            "OPTIONS": {"timeout": 20},
            "HOST": "",
            "PORT": "",
            "USER": "",
            "PASSWORD": "",
        }
        with only_program(folder, otherwise="The laptop's site still runs on this folder. Stop it first (Ctrl-C)."):
            try:
                refuse_unknown_data(MigrationLoader(connections[SOURCE]))
                if schema.lacks_migrations(SOURCE):
                    raise CommandError(
                        "The laptop's data is of an older version. Nothing was moved. Start this version on it once "
                        f"(make run), or upgrade it here without DATABASE_URL: DATA_DIR={folder} {program()} migrate"
                    )
                yield
            finally:
                connections[SOURCE].close()
                del connections[SOURCE]
                del connections.databases[SOURCE]

    def _copy_files(self, folder: Path) -> int:
        """Papers, evidence, keys of open boxes, and the secret that personal links are made with."""
        target = Path(settings.DATA_DIR)
        if target == folder:
            return 0
        copied = 0
        for entry in sorted(folder.rglob("*")):
            inside = entry.relative_to(folder)
            if inside.parts[0] in LEFT_BEHIND or not entry.is_file():
                continue
            if inside.parts[0] == "files":  # which may be on another machine
                with entry.open("rb") as content:
                    default_storage.save(inside.relative_to("files").as_posix(), File(content))
            else:
                goal = target / inside
                goal.parent.mkdir(parents=True, exist_ok=True, mode=0o700)
                shutil.copy2(entry, goal)  # keeps modes: keys stay readable by the owner alone
            copied += 1
        return copied

    def _compare(self) -> None:
        """Raise CommandError, and so undo everything, unless each table holds the same."""
        wrong: list[str] = []
        for model in transfer.tables():
            before, after = transfer.checksum_of(model, SOURCE), transfer.checksum_of(model, "default")
            if before.rows:
                self.stdout.write(f"{model._meta.db_table:40} {after.rows:9} {after.digest[:16]}")  # noqa: SLF001 - Django documents it
            if before != after:
                wrong.append(model._meta.label)  # noqa: SLF001 - as above
        if wrong:
            raise CommandError(
                f"Not the same after moving: {', '.join(wrong)}. Nothing was moved; the target is as empty as before."
            )
