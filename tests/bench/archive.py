"""Filing and sealing the papers of a year in which 50 deputies report, against one with 5.

    python -m tests.bench.archive

Each year is played in a process of its own, on a throwaway SQLite and without PDF copies, which LibreOffice makes.
The time is that of the processor for the sealing job; the memory is the peak of the whole year. Beside every job of
the year, a second connection asks for the write lock as a ballot does. No vote is open, so no job makes way for it.
"""

import json
import os
import sqlite3
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path
from threading import Event
from unittest.mock import patch

from tests.bench.budgets import BALLOT_WAIT_SECONDS, MOST_MEGABYTES, TENFOLD
from tests.bench.memory import peak_kilobytes
from tests.bench.pages import set_up

USUAL = 5


def longest_wait(database, over):
    """Take and release the write lock until `over` is set; return the longest wait in seconds."""
    longest = 0.0
    with closing(sqlite3.connect(database, timeout=600, isolation_level=None)) as ballots:
        while not over.wait(0.02):
            began = time.monotonic()
            ballots.execute("BEGIN IMMEDIATE")
            longest = max(longest, time.monotonic() - began)
            ballots.execute("ROLLBACK")
    return longest


def play(deputies, folder):
    os.environ.pop("DATABASE_URL", None)
    os.environ["PATH"] = ""  # without LibreOffice
    set_up(folder)
    from evaluation.base.core.models import Job  # noqa: PLC0415 - after django.setup()
    from evaluation.cycle.archive.actions.seal_bundle import ask_for_sealing  # noqa: PLC0415
    from workflows.jobs.run import run, run_due  # noqa: PLC0415
    from workflows.rehearsal import names, paper_work  # noqa: PLC0415
    from workflows.rehearsal.mishaps import Mishap  # noqa: PLC0415
    from workflows.rehearsal.year import play_year  # noqa: PLC0415

    spent, waits = {}, {}

    def run_beside_ballots(number):
        kind, over, started = Job.objects.get(pk=number).kind, Event(), time.thread_time()
        with ThreadPoolExecutor() as hall:
            wait = hall.submit(longest_wait, folder / "db.sqlite3", over)
            try:
                ran = run(number)
            finally:
                over.set()
        spent[kind], waits[kind] = time.thread_time() - started, max(waits.get(kind, 0), wait.result())
        return ran

    def seal_by_job(*, plan, by):
        ask_for_sealing(plan=plan, by=by, cut_off=True)
        run_due()

    names.DEPUTIES_A_GROUP = deputies  # a third of three groups report
    with (
        patch.multiple(paper_work, file_papers=lambda **_facts: None, seal_bundle=seal_by_job),
        patch("workflows.jobs.run.run", run_beside_ballots),
    ):
        plan = play_year(
            "town",
            year=2026,
            seed=1,
            out=folder,
            tables=(None, None),
            password="Qingfeng-2026-yu",
            on_progress=lambda *_progress: None,
            mishaps=[Mishap.RECTIFICATION_NEXT_YEAR],
        ).plan
    return plan.assessments.count(), plan.papers.count(), spent["archive.seal_bundle"], peak_kilobytes() / 1024, waits


def measure(deputies):
    command = [sys.executable, "-m", "tests.bench.archive", str(deputies)]
    answer = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    reporting, papers, seconds, megabytes, waits = json.loads(answer.splitlines()[-1])
    sys.stdout.write(f"{reporting} deputies, {papers} papers: {seconds:.1f} s, {megabytes:.0f} MB\n")
    longest = ", ".join(f"{kind} {waits[kind]:.2f} s" for kind in sorted(waits, key=waits.get, reverse=True)[:4])
    sys.stdout.write(f"longest waits of a ballot (budget: {BALLOT_WAIT_SECONDS} s): {longest}\n")
    return seconds, megabytes, max(waits.values())


def main():
    (few_seconds, few_megabytes, _wait), (seconds, megabytes, wait) = measure(USUAL), measure(USUAL * TENFOLD)
    times = seconds / few_seconds, megabytes / few_megabytes
    sys.stdout.write(f"time × {times[0]:.1f}, memory × {times[1]:.1f} (budget: × {TENFOLD}, {MOST_MEGABYTES} MB)\n")
    return 0 if max(times) <= TENFOLD and megabytes <= MOST_MEGABYTES and wait <= BALLOT_WAIT_SECONDS else 1


if __name__ == "__main__":
    if len(sys.argv) == 1:
        raise SystemExit(main())
    with tempfile.TemporaryDirectory() as throwaway:
        sys.stdout.write(json.dumps(play(int(sys.argv[1]), Path(throwaway))))
