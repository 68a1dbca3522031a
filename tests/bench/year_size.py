"""What a year leaves in the database: bytes in use for one deputy who is evaluated, as megabytes for 10,000.

    python -m tests.bench.year_size

Plays the whole year of a town with 45 of 135 deputies (minutes), lets two years go by, and prunes.
"""

import os
import sys
import tempfile
from collections import Counter
from datetime import timedelta
from pathlib import Path

import django

A_GROUP, CITY = 45, 10_000
OF_THE_OFFICE = ("auth_", "django_", "roster_", "sqlite_")  # there without any evaluation
USED = """
SELECT tbl_name, used FROM sqlite_master JOIN (SELECT name, sum(pgsize - unused) AS used FROM dbstat GROUP BY name)
USING (name)
"""


def used() -> Counter[str]:
    """Bytes in use by table, its indexes included."""
    from django.db import connection  # noqa: PLC0415 - after django.setup()

    found: Counter[str] = Counter()
    with connection.cursor() as cursor:
        cursor.execute(USED)
        for table, count in cursor.fetchall():
            found[table] += 0 if table.startswith(OF_THE_OFFICE) else count
    return found


def main() -> None:
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name)
        os.environ |= {
            "DJANGO_SETTINGS_MODULE": "config.settings", "DATA_DIR": name, "CELERY_BROKER_URL": "memory://",
            "DATABASE_URL": f"sqlite:///{folder / 'db.sqlite3'}",
            "EMAIL_URL": "dummymail://", "EMAIL_FROM": "duty@npc.example.org",
        }  # fmt: skip
        (folder / "static").mkdir()
        django.setup()
        import time_machine  # noqa: PLC0415
        from django.core.management import call_command  # noqa: PLC0415 - after django.setup()
        from django.utils import timezone  # noqa: PLC0415

        from evaluation.log.sealing import seal_log  # noqa: PLC0415
        from workflows.pruning.runners import delete_what_is_over  # noqa: PLC0415
        from workflows.rehearsal import names  # noqa: PLC0415
        from workflows.rehearsal.year import play_year  # noqa: PLC0415

        call_command("migrate", verbosity=0)
        empty, names.DEPUTIES_A_GROUP = used(), A_GROUP
        world = play_year(
            "town", year=2026, seed=1, out=folder, tables=(None, None), password="Qingfeng-2026-yu",
            on_progress=lambda *_progress: None,
        )  # fmt: skip
        deputies = world.plan.assessments.count()
        after = used() - empty
        now = timezone.now()
        with time_machine.travel(now + timedelta(days=1)):
            seal_log(world.plan.congress)  # as every night
        with time_machine.travel(now + timedelta(days=800)):
            delete_what_is_over()
        kept = used() - empty
    for title, sizes in (("after the year", after), ("two years later", kept)):
        largest = ", ".join(f"{table} {size * CITY / deputies / 1e6:.0f}" for table, size in sizes.most_common(6))
        sys.stdout.write(f"{title}: {sizes.total() * CITY / deputies / 1e6:.0f} MB for {CITY} deputies ({largest})\n")


if __name__ == "__main__":
    main()
