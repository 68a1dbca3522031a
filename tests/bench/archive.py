"""Filing and sealing the papers of a year in which 50 deputies report, against one with 5.

    python -m tests.bench.archive

Each year is played in a process of its own, on a throwaway SQLite and without PDF copies, which LibreOffice makes.
The time is that of the processor for filing and sealing; the memory is the peak of the whole year.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from unittest.mock import patch

from tests.bench.budgets import MOST_MEGABYTES, TENFOLD
from tests.bench.memory import peak_kilobytes
from tests.bench.pages import set_up

USUAL = 5


def play(deputies, folder):
    os.environ.pop("DATABASE_URL", None)
    set_up(folder)
    from workflows.rehearsal import names, paper_work  # noqa: PLC0415 - after django.setup()
    from workflows.rehearsal.year import play_year  # noqa: PLC0415

    spent = []

    def timed(action):
        def run(**arguments):
            started = time.process_time()
            action(**arguments)
            spent.append(time.process_time() - started)

        return run

    names.DEPUTIES_A_GROUP = deputies  # a third of three groups report
    with patch.multiple(
        paper_work, file_papers=timed(paper_work.file_papers), seal_bundle=timed(paper_work.seal_bundle)
    ):
        plan = play_year(
            "town",
            year=2026,
            seed=1,
            out=folder,
            tables=(None, None),
            password="Qingfeng-2026-yu",
            on_progress=lambda *_progress: None,
        ).plan
    return plan.assessments.count(), plan.papers.count(), sum(spent), peak_kilobytes() / 1024


def measure(deputies):
    command = [sys.executable, "-m", "tests.bench.archive", str(deputies)]
    answer = subprocess.run(command, check=True, stdout=subprocess.PIPE, text=True).stdout
    reporting, papers, seconds, megabytes = json.loads(answer.splitlines()[-1])
    sys.stdout.write(f"{reporting} deputies, {papers} papers: {seconds:.1f} s, {megabytes:.0f} MB\n")
    return seconds, megabytes


def main():
    (few_seconds, few_megabytes), (seconds, megabytes) = measure(USUAL), measure(USUAL * TENFOLD)
    times = seconds / few_seconds, megabytes / few_megabytes
    sys.stdout.write(f"time × {times[0]:.1f}, memory × {times[1]:.1f} (budget: × {TENFOLD}, {MOST_MEGABYTES} MB)\n")
    return 0 if max(times) <= TENFOLD and megabytes <= MOST_MEGABYTES else 1


if __name__ == "__main__":
    if len(sys.argv) == 1:
        raise SystemExit(main())
    with tempfile.TemporaryDirectory() as throwaway:
        sys.stdout.write(json.dumps(play(int(sys.argv[1]), Path(throwaway))))
