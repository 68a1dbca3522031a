"""Makes the stored data of a release: `python -m tests.upgrade.make NAME CHECKOUT [FOLDER …]`.

Runs `releases/NAME/write.py` on the code in CHECKOUT, with that checkout's `.venv` (`make setup` there first).
"""

import json
import os
import re
import shutil
import sqlite3
import subprocess
import sys
import tarfile
from contextlib import closing
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.throwaway import Postgres
from tests.upgrade.digests import digests_of_migrations
from tests.upgrade.stored import BACKED_UP, FIRST, FOLDERS, PACKED, RELEASES

MADE_ANEW = {"static", "queue", "serve.lock", "db.sqlite3-lock"}
SECRET_KEY = "the key of a made-up office, published with the tests"


def make(release: Path, checkout: Path, folder: str) -> None:
    with TemporaryDirectory() as scratch, Postgres(durable=False) as postgres:
        work, data = Path(scratch), Path(scratch, "data")
        (data / "static").mkdir(parents=True)
        data.chmod(0o700)
        (data / "secret.key").write_text(SECRET_KEY)
        environment = {
            "PATH": os.environ["PATH"],
            "LANG": "C.UTF-8",
            "PYTHONPATH": str(checkout),
            "DJANGO_SETTINGS_MODULE": "config.settings",
            "DATA_DIR": str(data),
            "CELERY_BROKER_URL": "memory://localhost",
        }

        def run(*arguments: str | Path, **more: str) -> bytes:
            command = [checkout / ".venv/bin/python", "-B", *arguments]
            return subprocess.check_output(command, cwd=checkout, env=environment | more)

        (work / "known.json").write_bytes(run(release / "write.py", folder))
        run("manage.py", "move_data", "--skip-checks", "--from", data, DATABASE_URL=postgres.url())
        dump = [Postgres.program("pg_dump"), "--no-owner", "--no-privileges", postgres.url()]
        # an older psql does not know \restrict
        (work / "postgresql.sql").write_bytes(re.sub(rb"(?m)^\\(un)?restrict .*\n", b"", subprocess.check_output(dump)))
        with closing(sqlite3.connect(data / "db.sqlite3")) as database:
            database.execute("VACUUM")
        _refuse_paths(work, checkout, release, Path(sys.prefix))
        with tarfile.open(release / f"{folder}{PACKED}", "w:xz", preset=9) as packed:
            for entry in sorted(work.iterdir()):
                packed.add(entry, entry.name, filter=_of_nobody)
        if folder == BACKED_UP and release.name != FIRST:  # which had no such command
            shown = run("manage.py", "back_up", "--skip-checks", "--new-key").decode()
            (release / "backup.txt").write_text(re.search(r"AGE-SECRET-KEY-\w+", shown)[0] + "\n")
            for database, url in (("sqlite", {}), ("postgresql", {"DATABASE_URL": postgres.url()})):
                run("manage.py", "back_up", "--skip-checks", work, **url)
                shutil.move(next(work.glob("*.age")), release / f"backup-{database}.age")


def _refuse_paths(work: Path, *others: Path) -> None:
    for file in filter(Path.is_file, work.rglob("*")):
        for path in (work, *others):
            if bytes(path) in file.read_bytes():
                raise SystemExit(f"{file.name} names {path}, a path of this machine.")


def _of_nobody(entry: tarfile.TarInfo) -> tarfile.TarInfo | None:
    entry.uid, entry.gid, entry.uname, entry.gname, entry.mtime = 0, 0, "", "", 0
    return None if entry.name.removeprefix("data/") in MADE_ANEW else entry


def main(name: str, source: str, *folders: str) -> None:
    release, checkout = RELEASES.resolve() / name, Path(source).resolve()
    if name != FIRST:  # whose migrations the converter replaces
        (release / "migrations.json").write_text(json.dumps(digests_of_migrations(checkout), indent=1) + "\n")
    for folder in folders or FOLDERS[name]:
        make(release, checkout, folder)


if __name__ == "__main__":
    if len(sys.argv) < 3:
        raise SystemExit(__doc__)
    main(*sys.argv[1:])
