"""kill -9 of the web server or of the database loses no acknowledged ballot and doubles none.

The tests start their own processes, a temporary PostgreSQL with durable settings, and a SQLite file.
"""

import json
import subprocess
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor, as_completed
from contextlib import ExitStack
from functools import cache
from typing import Any

import pytest

from tests.throwaway import Postgres
from tests.voting.installation import TIMEOUT, Installation, Vote, Web, cast_all, prepare

pytestmark = [pytest.mark.slow, pytest.mark.first]
VOTERS, FEW_VOTERS = 40, 12
POINTS = [
    "closing._open_box",  # before an envelope is opened
    "closing._write_ballots",  # opened in memory, nothing written
    "closing._rewrite_slips",  # ballots written, not committed
    "closing.finish_closing",  # committed, the key still there
    "key_folder._overwrite",  # in the middle of destroying the key
]
DATABASES = [pytest.param("sqlite", marks=pytest.mark.once), pytest.param("pg", marks=pytest.mark.services)]
# SQLite has no server process
VICTIMS = [
    pytest.param("sqlite", "process", marks=pytest.mark.once),
    pytest.param("pg", "process", marks=pytest.mark.services),
    pytest.param("pg", "database", marks=pytest.mark.services),
]


@pytest.fixture(scope="module")
def installed(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Callable[[str], Installation]]:
    """One installation for each kind of database, whatever the order of the tests."""
    with ExitStack() as stack:

        @cache
        def install(kind: str) -> Installation:
            installation = Installation(
                tmp_path_factory.mktemp("kill"), stack.enter_context(Postgres()) if kind == "pg" else None
            )
            stack.callback(installation.end)
            return installation

        yield install


@pytest.fixture
def installation(request: pytest.FixtureRequest, installed: Callable[[str], Installation]) -> Installation:
    return installed(request.param)


def finish(installation: Installation, vote: Vote) -> dict[str, Any]:
    """The book contains the trackers of every voter once, and no others."""
    [end] = installation.run("finish", vote.code)
    assert end["errors"] == []
    assert end["box_errors"] == 0
    assert end["cast"] == len(vote.ballots)
    assert not end["key_left"]
    assert end["files_left"] == []
    for question, listed in enumerate(end["trackers"]):
        assert sorted(listed) == sorted(ballot["trackers"][question] for ballot in vote.ballots)
    return end


def kill(installation: Installation, victim: str, process: subprocess.Popen[str]) -> None:
    if victim == "process":
        process.kill()
    else:
        assert installation.server
        installation.server.kill()
        installation.server.start()


@pytest.mark.parametrize(("installation", "victim"), VICTIMS, indirect=["installation"])
def test_killed_in_the_middle_of_casting(installation: Installation, victim: str) -> None:
    """After the crash every voter sends again, with the same trackers."""
    vote = prepare(installation, VOTERS)
    process = installation.start("cast", vote.code)
    assert process.stdin
    assert process.stdout
    process.stdin.write(vote.lines())
    process.stdin.flush()
    answered = [json.loads(process.stdout.readline()) for _ in range(VOTERS // 3)]
    kill(installation, victim, process)
    rest, _ = process.communicate(timeout=TIMEOUT)
    answered += [json.loads(line) for line in rest.splitlines() if line.endswith("}")]
    acknowledged = {a["slip"] for a in answered}

    again = {a["slip"]: a["answer"] for a in cast_all(installation, vote)}
    assert set(again) == {ballot["slip"] for ballot in vote.ballots}
    assert {again[slip] for slip in acknowledged} == {"already counted"}, "no acknowledged ballot is lost"
    assert [a["answer"] for a in cast_all(installation, vote)] == ["already counted"] * VOTERS
    finish(installation, vote)


@pytest.mark.parametrize("installation", DATABASES, indirect=True)
def test_web_server_killed_while_many_cast(installation: Installation) -> None:
    """Eight phones cast at once, the server dies, everybody sends again. Its debug log contains no secret."""
    vote = prepare(installation, VOTERS)
    web = Web(installation)
    with ThreadPoolExecutor(8) as phones:
        answers = [phones.submit(web.cast, vote, ballot) for ballot in vote.ballots]
        next(as_completed(answers)).result()
        web.kill()
    first = [answer.result() for answer in answers]
    second = [answer["answer"] for answer in cast_all(installation, vote)]
    assert set(first) <= {"counted", "lost"}
    assert "counted" in first
    assert {new for old, new in zip(first, second, strict=True) if old == "counted"} == {"already counted"}

    logs = [file for file in installation.folder.rglob("*") if file.suffix in {".txt", ".log", ".jsonl"}]
    text = "".join(file.read_text(errors="replace") for file in logs)
    assert text, "the server writes a log"
    for ballot in vote.ballots:
        assert ballot["slip"] not in text
        assert not [tracker for tracker in ballot["trackers"] if tracker in text]
    assert "/cast/" not in text
    finish(installation, vote)


@pytest.mark.parametrize(("installation", "victim"), VICTIMS, indirect=["installation"])
@pytest.mark.parametrize("point", POINTS)
def test_killed_in_the_middle_of_closing(installation: Installation, victim: str, point: str) -> None:
    vote = prepare(installation, FEW_VOTERS)
    cast_all(installation, vote)
    process = installation.start("close", vote.code, point)
    assert process.stdout
    assert json.loads(process.stdout.readline()) == {"reached": True}
    kill(installation, victim, process)
    process.communicate("go on\n" if victim == "database" else None, timeout=TIMEOUT)
    end = finish(installation, vote)
    after_commit = point in {"closing.finish_closing", "key_folder._overwrite"}
    assert (end["state"], end["envelopes"]) == (("closed", 0) if after_commit else ("open", FEW_VOTERS))
