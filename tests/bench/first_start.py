"""Seconds from `serve` to its first page: the first start with the demonstration, and later ones.

    python -m tests.bench.first_start
    python -m tests.bench.first_start f43b4510b    # also ÷ that commit, or a checkout of it

A later start and `manage.py check` take turns, and so do the two codes. Each is also given in processor time.
"""

import os
import resource
import statistics
import sys
import tempfile
import time
import urllib.request
from pathlib import Path
from typing import NamedTuple

from evaluation.base.core.installation.demonstration import PROGRESS
from tests.bench.budgets import FIRST_START, LATER_START
from tests.bench.idle import family
from tests.bench.sources import manage, sources
from tests.throwaway import free_port, wait_until_answers

WITHIN = 600  # seconds
ROUNDS = 3


class Seconds(NamedTuple):
    clock: float
    processor: float


class Site:
    def __init__(self, source: Path, data: Path) -> None:
        self.source, self.data, self.port = source, data, free_port()
        self.environment = {"PATH": os.environ["PATH"], "DATA_DIR": str(data), "PORT": str(self.port)}

    def start(self) -> tuple[Seconds, float]:
        """Return the time to the first page, and the seconds to the whole demonstration."""
        began = time.monotonic()
        with manage(self.source, "serve", self.environment) as site:
            try:
                wait_until_answers(self.port, site, seconds=WITHIN)
                with urllib.request.urlopen(f"http://127.0.0.1:{self.port}/", timeout=WITHIN) as page:
                    assert b"qinghe-organiser" in page.read()
                first_page = Seconds(time.monotonic() - began, sum(map(processor_seconds, family(site.pid))))
                while (self.data / PROGRESS).exists():
                    assert time.monotonic() - began < WITHIN
                    time.sleep(0.2)
                return first_page, time.monotonic() - began
            finally:
                site.terminate()

    def check(self) -> Seconds:
        began, before = time.monotonic(), sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])
        assert manage(self.source, "check", self.environment).wait() == 0
        return Seconds(time.monotonic() - began, sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2]) - before)


def processor_seconds(pid: int) -> float:
    """Of a process, and of its children that have ended."""
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    return sum(map(int, fields[11:15])) / os.sysconf("SC_CLK_TCK")


def median(rounds: list[Seconds]) -> Seconds:
    return Seconds(*map(statistics.median, zip(*rounds, strict=True)))


def ratio(one: Seconds, other: Seconds) -> str:
    return (
        f"{one.clock / other.clock:.2f} ({one.clock:.1f} s ÷ {other.clock:.1f}), in processor time "
        f"{one.processor / other.processor:.2f} ({one.processor:.1f} s ÷ {other.processor:.1f})"
    )


def main(earlier: str = "") -> int:
    with sources(earlier) as codes, tempfile.TemporaryDirectory() as folder:
        sites = [Site(source, Path(folder) / str(number)) for number, source in enumerate(codes)]
        for site in sites:
            site.check()  # compiles the modules
        (first, whole), *first_before = (site.start() for site in sites)
        rounds = [[*(site.start()[0] for site in sites), sites[0].check()] for _ in range(ROUNDS)]
    later, *later_before, check = (median(list(each)) for each in zip(*rounds, strict=True))
    lines = [
        f"first start ÷ later start: {ratio(first, later)}; budget: {FIRST_START}",
        f"later start ÷ manage.py check: {ratio(later, check)}; budget: {LATER_START}",
        f"whole demonstration: {whole:.0f} s",
    ]
    if earlier:
        lines.append(f"first start ÷ {earlier}: {ratio(first, first_before[0][0])}")
        lines.append(f"later start ÷ {earlier}: {ratio(later, later_before[0])}")
    sys.stdout.write("\n".join(lines) + "\n")
    return 0 if first.clock / later.clock <= FIRST_START and later.clock / check.clock <= LATER_START else 1


if __name__ == "__main__":
    raise SystemExit(main(*sys.argv[1:]))
