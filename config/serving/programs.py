"""The command lines of the site's programs. That of the web server is the same on a laptop and on servers."""

import json
import os
import sys
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import asdict, dataclass
from pathlib import Path

from django.core.management import CommandError

from documents.portable import UNIX, locked, write_whole

# not only PYTHONUTF8: in the portable folder granian's worker ignores the environment, and would read files as GBK
PYTHON = (sys.executable, "-X", "utf8")
WORKER = (*PYTHON, "-m", "config.worker")
THREADS = 16  # of all processes of the web server together
# that may wait to be accepted or answered: a phone opens up to six to load the ballot
CONNECTIONS = 4096
# variables by which `serve` asks the web server for a `Prepared`: the file to write, and the address to name in it
ANSWER, ADDRESS = "SERVE_ANSWER", "SERVE_ADDRESS"


@dataclass(frozen=True)
class Prepared:
    """What `prepare_site` or the web server tells `serve`; the words are in the language of the terminal."""

    first_page: str
    greeting: str
    farewell: str

    @classmethod
    def read(cls, file: Path) -> Prepared:
        return cls(**json.loads(file.read_bytes()))

    def write(self, file: Path) -> None:
        write_whole(file, json.dumps(asdict(self)).encode())


@dataclass(frozen=True)
class Web:
    host: str = "127.0.0.1"
    port: int = 8000
    certificate: str = ""
    key: str = ""

    def command(self, *, one_worker: bool = False) -> list[str]:
        """granian, without an access log: with the order of casting it could name a voter.

        One worker is enough for a hall, and each holds the whole site in memory. On Windows granian has no more.
        """
        # each thread keeps one database connection; more than 16 in all cost speed, while with too few of them hardly
        # any ballots wait to go into the box together
        workers = 1 if one_worker or not UNIX else min(os.cpu_count() or 1, 4)
        threads = THREADS // workers
        line = [*PYTHON, "-m", "config.web_server", "--interface", "wsgi", "--host", self.host]
        line += ["--port", str(self.port)]
        line += ["--workers", str(workers), "--blocking-threads", str(threads), "--respawn-failed-workers"]
        line += ["--backlog", str(CONNECTIONS), "--backpressure", str(-(-CONNECTIONS // workers))]
        # After a vote the workers are replaced. The old one answers for 10 seconds more; if its successor is later,
        # requests wait. Then it finishes what it has begun, but half a request that somebody keeps open must not keep
        # alive what it knows. Several workers are replaced in turn, so each has less time.
        line += ["--respawn-interval", "10", "--workers-kill-timeout", "45" if workers == 1 else "20"]
        # its one warning at this level is that so many threads are many
        line += ["--no-access-log", "--log-level", "error", "--no-ws", "--http", "1"]
        if self.certificate:
            line += ["--ssl-certificate", self.certificate, "--ssl-keyfile", self.key]
        return [*line, "config.wsgi:application"]


def is_used(folder: Path) -> bool:
    """Whether a program runs on this data folder."""
    try:
        with only_program(folder, otherwise=""):
            return False
    except CommandError:
        return True


@contextmanager
def only_program(folder: Path, *, otherwise: str) -> Iterator[None]:
    """Keep other programs off a data folder. Raises CommandError `otherwise` while another one runs on it."""
    with (folder / "serve.lock").open("a") as file, ExitStack() as held:
        try:
            held.enter_context(locked(file, wait=False))
        except BlockingIOError:
            raise CommandError(otherwise) from None
        yield
