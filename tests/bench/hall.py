"""A full hall: 300 phones load the ballot with all its files, wait for the opening, and cast.

    python -m tests.bench.hall [--rounds 3] [--within 5]

The site is `serve` on SQLite, as on a laptop, and listens on this computer only. The phones scan their slips at random
moments `--within` so many seconds. Each has an empty cache, fetches the files over six connections, and keeps them. A
page's time runs from the first connection to the last file. The phones' own work is part of it: they run here too.
"""

import argparse
import asyncio
import gzip
import json
import random
import re
import statistics
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from itertools import pairwise, starmap
from pathlib import Path

from documents.portable import allow_open_files
from tests.bench.budgets import HALL_P99_SECONDS
from tests.bench.casting import HALL, QUESTIONS, cpu_of, environment, hand, serve_as_shipped
from tests.throwaway import children, free_port

CONNECTIONS = 6  # that a browser opens to one host
PAUSE = 3  # seconds between a waiting phone's questions, and up to as many again: waiting.js
LONGEST_ROUND = 180  # seconds
FILES = re.compile(rb'(?:src|href)="(/static/[^"]+)"')


class Connection:
    """As in a browser it stays open, and is opened anew if the server has closed it."""

    def __init__(self, port):
        self.port, self.reader, self.writer = port, None, None

    @property
    def is_open(self):
        return self.reader is not None and not self.reader.at_eof()

    async def ask(self, path, body="", status=200):
        if not self.is_open:
            self.close()
            self.reader, self.writer = await asyncio.open_connection("127.0.0.1", self.port)
        head = f"{'POST' if body else 'GET'} {path} HTTP/1.1\r\nHost: 127.0.0.1\r\nAccept-Encoding: gzip\r\n"
        if body:
            head += f"Content-Type: application/json\r\nContent-Length: {len(body)}\r\n"
        self.writer.write(f"{head}\r\n{body}".encode())
        headers = (await self.reader.readuntil(b"\r\n\r\n")).lower()
        assert headers.startswith(b"http/1.1 %d" % status), (path, headers)
        content = await self.reader.readexactly(int(re.search(rb"content-length: (\d+)", headers)[1]))
        is_packed = b"content-encoding: gzip" in headers and not path.startswith("/static/")
        return gzip.decompress(content) if is_packed else content

    def close(self):
        if self.writer:
            self.writer.close()


class Phone:
    def __init__(self, port, code):
        self.page, self.connections = f"/v/{code}/", [Connection(port) for _ in range(CONNECTIONS)]
        self.files = []

    async def load(self, after):
        """Returns the seconds that the page took."""
        await asyncio.sleep(after)
        start = time.perf_counter()
        page = await self.connections[0].ask(self.page)
        assert b'id="waiting"' in page
        self.files = [path.decode() for path in dict.fromkeys(FILES.findall(page))]
        wanted = iter(self.files)

        async def fetch(connection):
            for path in wanted:
                await connection.ask(path)

        await asyncio.gather(*map(fetch, self.connections))
        return time.perf_counter() - start

    async def wait_for_opening(self, chance):
        phase = b""
        while phase != b"open":
            await asyncio.sleep(PAUSE * (1 + chance.random()))
            phase = await self.connections[0].ask(f"{self.page}phase/")

    async def cast(self, without_key, sealed):
        """Returns the seconds that it took. A page from before the opening is first told the box's key: vote.js."""
        start, ask, path = time.perf_counter(), self.connections[0].ask, f"{self.page}cast/"
        assert json.loads(await ask(path, without_key, status=409))["key"]
        assert json.loads(await ask(path, sealed))["counted"]
        return time.perf_counter() - start


async def fill_the_hall(port, vote, within, open_vote):
    """Returns the seconds of each page and of each cast, and how many connections and files there were."""
    chance = random.Random(300)  # noqa: S311 - made-up moments
    phones = [Phone(port, vote["code"]) for _ in vote["bodies"]]
    connections = [connection for phone in phones for connection in phone.connections]
    loads = [asyncio.create_task(phone.load(chance.uniform(0, within))) for phone in phones]
    opening = asyncio.get_running_loop().create_future()

    async def cast(number, phone):
        await loads[number]
        await phone.wait_for_opening(chance)
        return await phone.cast(vote["bodies"][number], (await opening)["bodies"][number])

    casts = asyncio.gather(*starmap(cast, enumerate(phones)))
    try:
        pages = await asyncio.gather(*loads)
        held = sum(connection.is_open for connection in connections)
        await asyncio.sleep(PAUSE)
        opening.set_result(await asyncio.to_thread(open_vote))
        return pages, await casts, held, len(phones[0].files)
    finally:
        for connection in connections:
            connection.close()


def p99(seconds):
    return statistics.quantiles(seconds, n=100, method="inclusive")[-1]


def processor_time(site):
    return cpu_of([site.pid, *children(site.pid)])


def wait_until_idle(site):
    used = -1.0
    for _ in range(60):
        before, used = used, processor_time(site)
        if used - before < 0.1:
            return
        time.sleep(1)


def one_round(env, port, site, within):
    """Returns the 99th percentile of the pages; None if a ballot is lost or double."""
    command = [sys.executable, "-m", "tests.bench.box", "waiting", str(HALL), str(QUESTIONS)]
    with subprocess.Popen(command, env=env, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as desk:
        vote = json.loads(desk.stdout.readline())
        wait_until_idle(site)
        used = [processor_time(site)]

        def open_vote():
            used.append(processor_time(site))
            return json.loads(desk.communicate("open\n")[0])

        hall = fill_the_hall(port, vote, within, open_vote)
        pages, casts, held, files = asyncio.run(asyncio.wait_for(hall, LONGEST_ROUND))
        loading, casting = ((end - start) * 1000 / HALL for start, end in pairwise([*used, processor_time(site)]))
    box = hand(env, "held", vote["code"])
    sys.stdout.write(
        f"  {HALL} phones within {within:g} s, {files} files each, {held} connections held: page "
        f"{statistics.median(pages):.2f} s, p99 {p99(pages):.2f} s; cast p99 {p99(casts):.2f} s; CPU a phone "
        f"{loading:.1f} ms until the opening, {casting:.1f} after; "
        f"{HALL - box['spent']} lost, {box['envelopes'] - box['spent']} double\n"
    )
    return p99(pages) if box["spent"] == box["envelopes"] == HALL else None


def main():
    parser = argparse.ArgumentParser(prog="tests.bench.hall")
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--within", type=float, default=5)
    told = parser.parse_args()
    if allow_open_files(wanted := HALL * CONNECTIONS + 100) < wanted:
        raise SystemExit(f"The phones need {wanted} open files: raise the hard limit (ulimit -Hn).")
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="duty-bench-")))
        env, port = environment(f"sqlite:///{folder}/db.sqlite3", folder), free_port()
        site = stack.enter_context(serve_as_shipped(env, port))
        stack.callback(site.terminate)
        rounds = [one_round(env, port, site, told.within) for _ in range(told.rounds)]
    if None in rounds:
        return 1
    median = statistics.median(rounds)
    sys.stdout.write(f"hall: p99 of the ballot with its files {median:.2f} s (budget: {HALL_P99_SECONDS})\n")
    return 0 if median <= HALL_P99_SECONDS else 1


if __name__ == "__main__":
    raise SystemExit(main())
