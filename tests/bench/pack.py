"""Seconds from the button of the one page to the whole pack as a Word file, against the limit of two,
and for the largest pack that the form allows as PDF, against the limit of fifteen.

    python -m tests.bench.pack

Each round makes a new meeting through the pages, on a throwaway SQLite. The first also compiles the templates.
"""

import os
import statistics
import sys
import tempfile
import time
from pathlib import Path

import django

LIMIT, PDF_LIMIT, ROUNDS = 2.0, 15.0, 3
SIZES = ((6, 30), (25, 300))  # who report, who vote


def seconds_for_packs() -> tuple[dict[tuple[int, int], list[float]], list[float]]:
    from django.test import Client  # noqa: PLC0415 - after django.setup()
    from django.urls import reverse  # noqa: PLC0415

    from evaluation.cycle.single.forms import MOST_REPORTING, MOST_VOTERS  # noqa: PLC0415
    from tests.evaluation.cycle.single.typed import hold  # noqa: PLC0415
    from tests.people import PASSWORD  # noqa: PLC0415

    clerk = Client(headers={"host": "127.0.0.1:8000"})
    clerk.post(
        "/set-up/", {"name": "青禾镇人民代表大会", "user_name": "何清", "username": "heqing", "password": PASSWORD}
    )
    seconds: dict[tuple[int, int], list[float]] = {size: [] for size in SIZES}
    for reporting, voters in SIZES * ROUNDS:
        names = "\n".join(f"柳承{chr(ord('安') + number)}" for number in range(reporting))
        started = time.perf_counter()
        meeting = hold(clerk, reporting=names, voters=str(voters))
        assert clerk.get(reverse("meeting_pack", args=[meeting.code])).content.startswith(b"PK")
        seconds[reporting, voters].append(time.perf_counter() - started)
    names = "\n".join(f"柳承{chr(ord('安') + number)}" for number in range(MOST_REPORTING))
    largest = reverse("meeting_pack", args=[hold(clerk, reporting=names, voters=str(MOST_VOTERS)).code])
    as_pdf = []
    for _round in range(ROUNDS):
        started = time.perf_counter()
        assert clerk.get(largest, {"as": "pdf"}).content.startswith(b"%PDF")
        as_pdf.append(time.perf_counter() - started)
    return seconds, as_pdf


def main() -> int:
    with tempfile.TemporaryDirectory() as folder:
        os.environ |= {
            "DJANGO_SETTINGS_MODULE": "config.settings",
            "DATA_DIR": folder,
            "CELERY_BROKER_URL": "memory://",
            "DATABASE_URL": f"sqlite:///{Path(folder) / 'db.sqlite3'}",
        }
        django.setup()
        from django.core.management import call_command  # noqa: PLC0415 - after django.setup()

        call_command("migrate", verbosity=0)
        seconds, as_pdf = seconds_for_packs()
    for (reporting, voters), rounds in seconds.items():
        each = ", ".join(f"{spent:.2f}" for spent in rounds)
        sys.stdout.write(f"pack: {reporting} names, {voters} ballots: {each} s (limit {LIMIT})\n")
    sys.stdout.write(f"largest pack as PDF: {', '.join(f'{spent:.1f}' for spent in as_pdf)} s (limit {PDF_LIMIT})\n")
    return 0 if max(map(max, seconds.values())) <= LIMIT and statistics.median(as_pdf) <= PDF_LIMIT else 1


if __name__ == "__main__":
    raise SystemExit(main())
