"""Memory of `serve` when nobody works: all its processes together, as PSS, which counts shared pages once.

    python -m tests.bench.idle
    python -m tests.bench.idle f43b4510b    # also ÷ that commit, or a checkout of it

An office without data on SQLite, after its first page and the first sweeps.
"""

import os
import re
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from tests.bench.budgets import IDLE_MEGABYTES
from tests.bench.sources import manage, sources
from tests.throwaway import children, free_port, wait_until_answers

SETTLED = 35  # seconds


def megabytes(pid):
    return int(re.search(r"^Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text(), re.MULTILINE)[1]) / 1024


def family(pid):
    return [pid, *(member for child in sorted(children(pid)) for member in family(child))]


def idle(source: Path) -> list[float]:
    """Return the megabytes of each process."""
    port = free_port()
    with tempfile.TemporaryDirectory() as folder:
        environment = {"PATH": os.environ["PATH"], "DATA_DIR": folder, "PORT": str(port), "DEMO": "no"}
        with manage(source, "serve", environment) as site:
            try:
                wait_until_answers(port, site, seconds=240)
                urllib.request.urlopen(f"http://127.0.0.1:{port}/set-up/", timeout=120).close()
                time.sleep(SETTLED)
                return [megabytes(pid) for pid in family(site.pid)]
            finally:
                site.terminate()


def main(earlier: str = "") -> int:
    with sources(earlier) as codes:
        each, *before = map(idle, codes)  # one after the other, or they would share pages
    sys.stdout.write(
        f"idle: {' + '.join(f'{size:.0f}' for size in each)} = {sum(each):.0f} MB (budget: {IDLE_MEGABYTES})\n"
    )
    if earlier:
        sys.stdout.write(f"idle ÷ {earlier}: {sum(each) / sum(before[0]):.2f} (before: {sum(before[0]):.0f} MB)\n")
    return 0 if sum(each) <= IDLE_MEGABYTES else 1


if __name__ == "__main__":
    raise SystemExit(main(*sys.argv[1:]))
