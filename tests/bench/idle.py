"""Memory of `serve` when nobody works: all its processes together, as PSS, which counts shared pages once.

    python -m tests.bench.idle

An office without data on SQLite, after its first page and the first sweeps.
"""

import os
import re
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from tests.bench.budgets import IDLE_MEGABYTES
from tests.throwaway import children, free_port, wait_until_answers

SETTLED = 35  # seconds


def megabytes(pid):
    return int(re.search(r"^Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text(), re.MULTILINE)[1]) / 1024


def family(pid):
    return [pid, *(member for child in sorted(children(pid)) for member in family(child))]


def main():
    port = free_port()
    with tempfile.TemporaryDirectory() as folder:
        environment = {"PATH": os.environ["PATH"], "DATA_DIR": folder, "PORT": str(port), "DEMO": "no"}
        with subprocess.Popen(
            [sys.executable, "manage.py", "serve"], env=environment, stdout=subprocess.DEVNULL
        ) as site:
            try:
                wait_until_answers(port, site, seconds=240)
                urllib.request.urlopen(f"http://127.0.0.1:{port}/set-up/", timeout=120).close()
                time.sleep(SETTLED)
                each = [megabytes(pid) for pid in family(site.pid)]
            finally:
                site.terminate()
    sys.stdout.write(
        f"idle: {' + '.join(f'{size:.0f}' for size in each)} = {sum(each):.0f} MB (budget: {IDLE_MEGABYTES})\n"
    )
    return 0 if sum(each) <= IDLE_MEGABYTES else 1


if __name__ == "__main__":
    raise SystemExit(main())
