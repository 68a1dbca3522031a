"""Seconds from `serve` to its first page: the first start with the demonstration, and a later one.

python -m tests.bench.first_start
"""

import os
import subprocess
import sys
import tempfile
import time
import urllib.request
from pathlib import Path

from evaluation.base.core.installation.demonstration import PROGRESS
from tests.bench.budgets import FIRST_START
from tests.throwaway import free_port, wait_until_answers

WITHIN = 300  # seconds


def start(folder):
    """Seconds to the first page, and to the whole demonstration."""
    port, began = free_port(), time.monotonic()
    environment = {"PATH": os.environ["PATH"], "DATA_DIR": folder, "PORT": str(port)}
    with subprocess.Popen([sys.executable, "manage.py", "serve"], env=environment, stdout=subprocess.DEVNULL) as site:
        try:
            wait_until_answers(port, site, seconds=WITHIN)
            with urllib.request.urlopen(f"http://127.0.0.1:{port}/", timeout=WITHIN) as page:
                assert b"qinghe-organiser" in page.read()
            first_page = time.monotonic() - began
            while (Path(folder) / PROGRESS).exists():
                assert time.monotonic() - began < WITHIN
                time.sleep(0.2)
            return first_page, time.monotonic() - began
        finally:
            site.terminate()


def main():
    with tempfile.TemporaryDirectory() as folder:
        (first, whole), (later, _whole) = start(folder), start(folder)
    sys.stdout.write(
        f"first page: {first:.1f} s at the first start, {later:.1f} s later, ratio {first / later:.1f} "
        f"(budget: {FIRST_START}); whole demonstration: {whole:.0f} s\n"
    )
    return 0 if first / later <= FIRST_START else 1


if __name__ == "__main__":
    raise SystemExit(main())
