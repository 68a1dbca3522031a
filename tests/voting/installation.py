"""A vote on a database of its own, with the real web server and processes that a test may kill."""

import json
import os
import signal
import subprocess
import sys
from dataclasses import dataclass, field
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from typing import Any

from config.serving import programs
from tests.throwaway import Postgres, free_port, wait_until_answers

TIMEOUT = 120  # seconds


@dataclass
class Installation:
    """A database, a data folder and processes that use them; `helper` prepares votes and checks them."""

    folder: Path
    server: Postgres | None
    environment: dict[str, str] = field(default_factory=dict)
    started: list[subprocess.Popen[str]] = field(default_factory=list)

    def __post_init__(self) -> None:
        url = self.server.url() if self.server else f"sqlite:///{self.folder}/db.sqlite3"
        keep = {name: value for name, value in os.environ.items() if name != "DJANGO_SETTINGS_MODULE"}
        self.environment = {**keep, "DATA_DIR": str(self.folder), "DATABASE_URL": url, "SECRET_KEY": "of this test"}
        self.helper = self.start("serve")
        self.run("migrate")

    def start(self, *action: str) -> subprocess.Popen[str]:
        """Standard error goes into a file: a full pipe would block the process."""
        with self.errors.open("ab") as errors:
            process = subprocess.Popen(
                [sys.executable, "-m", "tests.voting.vote_process", *action],
                stdin=subprocess.PIPE,
                stdout=subprocess.PIPE,
                stderr=errors,
                text=True,
                env=self.environment,
            )
        self.started.append(process)
        return process

    @property
    def errors(self) -> Path:
        return self.folder / "errors.txt"

    def end(self) -> None:
        """End all processes, also after a failed test."""
        for process in self.started:
            process.kill()
            process.communicate()

    def run(self, *action: Any) -> list[dict[str, Any]]:
        """Run one command in the helper; returns its output."""
        assert self.helper.stdin
        assert self.helper.stdout
        self.helper.stdin.write(json.dumps(action) + "\n")
        self.helper.stdin.flush()
        output: list[dict[str, Any]] = []
        for line in self.helper.stdout:
            output.append(json.loads(line))
            if output[-1] == {"done": action[0]}:
                return output[:-1]
        raise AssertionError(self.errors.read_text())


class Web:
    """The web server as the product starts it; kill -9 takes all of it."""

    def __init__(self, installation: Installation, settings: str = "config.settings") -> None:
        self.port, self.log = free_port(), installation.folder / f"web-{free_port()}.txt"
        command = programs.Web(port=self.port).command()
        with self.log.open("wb") as out:
            self.process = subprocess.Popen(
                [*command[:-1], "--log-level", "debug", command[-1]],
                stdout=out,
                stderr=out,
                start_new_session=True,
                env={**installation.environment, "DJANGO_SETTINGS_MODULE": settings},
            )
        try:
            wait_until_answers(self.port, self.process, seconds=TIMEOUT)
        except RuntimeError:
            self.kill()
            raise

    def kill(self) -> None:
        os.killpg(self.process.pid, signal.SIGKILL)
        self.process.wait()

    def cast(self, vote: Vote, ballot: dict[str, Any]) -> str:
        """The code of the answer; "lost" when none came."""
        try:
            reply = json.loads(self.post(vote, json.dumps(ballot["message"]), "application/json"))
        except OSError, HTTPException, json.JSONDecodeError:  # no answer, or the page about a fault
            return "lost"
        return "counted" if reply.get("counted") else str(reply["code"])

    def post(self, vote: Vote, body: str, content_type: str, query: str = "") -> str:
        line = HTTPConnection("127.0.0.1", self.port, timeout=60)
        try:
            line.request("POST", f"/v/{vote.code}/cast/{query}", body, {"Content-Type": content_type})
            answer = line.getresponse()
            assert answer.getheader("Set-Cookie") is None
            return answer.read().decode()
        finally:
            line.close()


@dataclass
class Vote:
    code: str
    ballots: list[dict[str, Any]]

    def lines(self) -> str:
        return "".join(json.dumps(ballot) + "\n" for ballot in self.ballots)


def prepare(installation: Installation, voters: int, paper: int = 0) -> Vote:
    """An open vote. `paper`: so many more people draw a paper ballot."""
    [vote] = installation.run("prepare", str(voters), str(paper))
    return Vote(vote["code"], vote["ballots"])


def cast_all(installation: Installation, vote: Vote) -> list[dict[str, Any]]:
    return installation.run("cast", vote.code, vote.ballots)
