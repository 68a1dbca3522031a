"""One evening in a city: ballots come in while 500 walls and 500 run sheets ask every second what is new.

    python -m tests.bench.evening [--rounds 3]

As on servers the vote has a program of its own, which goes before the others. Casts go on at the pace of an evening, by
turns with the polls and without them: their 99th percentile with polls is what counts. A third
turn has no polls, but another hall closes and counts its vote every second.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path

from tests.bench.budgets import CAST_P99_MS
from tests.bench.casting import Site, cpu_of, hand, program, serve
from tests.throwaway import Postgres, free_port

HALLS, CASTS = 500, 2_500
PHONES, PAUSE = 16, "50"  # about 300 casts a second: 15,000 ballots within a minute
SECONDS = 12  # a little longer than the casts
CLOSINGS = 8  # in a turn


def other_halls(vote: Site, count: int) -> subprocess.Popen[str]:
    command = ["nice", "-n", "5", sys.executable, "-m", "tests.bench.box", "closings", str(count)]
    halls = subprocess.Popen(command, env=vote.env, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, bufsize=1)
    assert halls.stdout
    assert halls.stdout.readline() == "ready\n"
    return halls


def cast_while_others_close(vote: Site, halls: subprocess.Popen[str]) -> None:
    assert halls.stdin
    assert halls.stdout
    halls.stdin.write("close\n" * CLOSINGS)
    cast = vote.cast(CASTS, clients=PHONES)
    closing = statistics.median(float(halls.stdout.readline()) for _ in range(CLOSINGS))
    sys.stdout.write(
        f"    with closings of {closing:.1f} s: {cast.rate:.0f} casts/s, p99 {cast.p99:.0f} ms; {cast.wrong} wrong\n"
    )


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests.bench.evening")
    parser.add_argument("--rounds", type=int, default=3)
    rounds = parser.parse_args().rounds
    os.environ["PAUSE"] = PAUSE
    alone, among = [], []
    with ExitStack() as stack:
        server = stack.enter_context(Postgres())
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="duty-bench-")))
        assert server.process
        vote = Site(server.url(), folder / "site", CASTS * (3 * rounds + 1), server.process.pid)
        stack.callback(vote.stop)
        addresses = folder / "addresses"
        addresses.write_text("\n".join(hand(vote.env, "halls", str(HALLS))["addresses"]) + "\n")
        port = free_port()
        pages = serve(vote.env, port, niceness=5)  # a third of the weight, as the units of a server have it
        stack.callback(pages.wait)
        stack.callback(pages.terminate)
        others = stack.enter_context(other_halls(vote, CLOSINGS * rounds))
        vote.cast(CASTS, clients=PHONES)  # warm
        for number in range(1, rounds + 1):
            quiet = vote.cast(CASTS, clients=PHONES)
            before = cpu_of([pages.pid])
            polls = subprocess.Popen(
                [
                    "nice",
                    "-n",
                    "5",
                    program("wrk"),
                    "-t",
                    "1",
                    "-c",
                    str(2 * HALLS),
                    "-d",
                    f"{SECONDS}s",
                    "--timeout",
                    "60s",
                    "-s",
                    str(Path(__file__).with_name("polls.lua")),
                    f"http://127.0.0.1:{port}",
                    "--",
                    str(addresses),
                ],
                stdout=subprocess.PIPE,
                text=True,
            )
            time.sleep(1)  # all of them are there
            busy = vote.cast(CASTS, clients=PHONES)
            told = json.loads(polls.communicate()[0].splitlines()[-1])
            spent = (cpu_of([pages.pid]) - before) * 1000 / told["polls"]
            alone.append(quiet.p99)
            among.append(busy.p99)
            sys.stdout.write(
                f"  round {number}: {quiet.rate:.0f} casts/s, p99 {quiet.p99:.0f} ms; with "
                f"{told['polls'] / told['seconds']:.0f} polls/s {busy.rate:.0f} casts/s, p99 {busy.p99:.0f} ms; "
                f"a poll {spent:.2f} ms CPU, p99 {told['p99']:.0f} ms; "
                f"{quiet.wrong + busy.wrong + told['wrong']} wrong\n"
            )
            cast_while_others_close(vote, others)
            sys.stdout.flush()
        is_whole = vote.is_whole("evening")
    p99 = statistics.median(among)
    sys.stdout.write(
        f"evening: p99 of casts beside {2 * HALLS} live pages {p99:.0f} ms (budget: {CAST_P99_MS}), "
        f"{p99 / statistics.median(alone):.2f} times that without them\n"
    )
    return 0 if is_whole and p99 <= CAST_P99_MS else 1


if __name__ == "__main__":
    raise SystemExit(main())
