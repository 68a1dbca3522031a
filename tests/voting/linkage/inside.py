"""Runs the attack, in a process with its own database."""

import logging
import os
import random
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

from django.conf import settings
from django.core.management import call_command
from django.db import connection

from tests.throwaway import Postgres
from tests.voting.hall import make_tables
from tests.voting.linkage.evidence import guesses
from tests.voting.linkage.figures import judge, score
from tests.voting.linkage.leaks import LEAKS
from tests.voting.linkage.meeting import Meeting, hold

BACKUPS = 3  # meetings in which a backup is taken in the middle of the vote; no planted leak needs one


def attack(leak_name: str, wanted: int) -> int:
    """Print the verdict; returns 1 when a source is better than chance."""
    loot = Path(tempfile.mkdtemp(prefix="duty-linkage-"))
    try:
        if leak_name == "none":
            call_command("migrate", verbosity=0)
        else:
            make_tables()
        log_everything(loot / "product.log")
        leak = LEAKS[leak_name]()
        leak.prepare()
        meetings = [hold_and_copy(leak_name, number, loot) for number in range(wanted)]
        connection.force_debug_cursor = False
        logging.disable()
        files = collect(loot)
        scores = [score(source, guess, meetings) for source, guess in guesses(meetings, files)]
        verdict = judge(scores, wanted)
        sys.stdout.write(f"{connection.vendor}, leak “{leak_name}”: {verdict}\n")
        return int(verdict.found)
    finally:
        shutil.rmtree(loot, ignore_errors=True)


def log_everything(place: Path) -> None:
    """Write the debug log of all loggers, with all SQL statements, into one file."""
    handler = logging.FileHandler(place)
    handler.setFormatter(logging.Formatter("%(asctime)s %(name)s %(message)s"))
    root = logging.getLogger()
    for logger in (root, *(logging.getLogger(name) for name in root.manager.loggerDict)):
        logger.handlers.clear()
        logger.setLevel(logging.DEBUG)
    root.addHandler(handler)
    connection.force_debug_cursor = True  # every statement with its parameters


def hold_and_copy(leak_name: str, number: int, loot: Path) -> Meeting:
    from tests.voting.linkage import meeting as scene  # noqa: PLC0415 - its hook is replaced

    dice = random.Random(f"{leak_name} {number}")  # noqa: S311 - votes need no secrecy here, trackers have theirs
    connection.queries_log.clear()
    original = scene.copy_the_box

    def with_backup() -> scene.Copied:
        backup(loot / f"backup{number}")
        return original()

    scene.copy_the_box = with_backup if number < BACKUPS and leak_name == "none" else original
    try:
        return hold(LEAKS[leak_name](), dice)
    finally:
        scene.copy_the_box = original


def backup(place: Path) -> None:
    """Copy the database after all have voted and before the vote is closed."""
    if connection.vendor == "sqlite":
        place.mkdir()
        for file in Path(settings.DATA_DIR).glob("db.sqlite3*"):
            shutil.copy(file, place / file.name)
        return
    subprocess.run(
        [
            Postgres.program("pg_basebackup"),
            "-h",
            "127.0.0.1",
            "-p",
            str(connection.settings_dict["PORT"]),
            "-U",
            "postgres",
            "-D",
            str(place / "backup"),
            "-X",
            "fetch",
            "-c",
            "fast",
        ],
        check=True,
    )


def collect(loot: Path) -> list[Path]:
    """Data files, write-ahead log, server log, backups, keys and logs of the product."""
    places = [loot, Path(settings.DATA_DIR)]
    if cluster := os.environ.get("LINKAGE_CLUSTER"):
        with connection.cursor() as cursor:
            cursor.execute("CHECKPOINT")
        places.append(Path(cluster))
    files = [file for place in places for file in place.rglob("*") if file.is_file()]
    return [file for file in files if file.suffix not in {".mo", ".css", ".js"}]
