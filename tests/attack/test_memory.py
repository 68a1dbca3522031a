"""Somebody with root reads the memory of the web server, during the vote and after it."""

import multiprocessing
import os
import re
import signal
import socket
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from itertools import groupby
from pathlib import Path
from secrets import token_hex
from types import SimpleNamespace
from typing import Any
from urllib.parse import urlencode

import pytest

from tests.attack.desk import enter_paper
from tests.scanning import runs_of
from tests.voting.hall import Hall
from tests.voting.installation import TIMEOUT, Installation, Vote, Web, prepare
from tests.voting.views.phones import form
from voting import workers
from voting.codes import KEY, new_tracker

pytestmark = [pytest.mark.slow, pytest.mark.first]
VOTERS = 8
PAPER = 5
UNUSED = bytes(2**16)  # most of the memory: stacks of threads, and what is kept in reserve
FORM = "application/x-www-form-urlencoded"


@pytest.fixture
def installation(tmp_path: Path) -> Iterator[Installation]:
    installed = Installation(tmp_path, None)
    installed.run("collect")
    yield installed
    installed.end()


def processes_of(group: int) -> set[Path]:
    found = set()
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(ProcessLookupError):
            if os.getpgid(int(process.name)) == group:
                found.add(process)
    return found


def is_worker(process: Path) -> bool:
    """Not granian itself, nor the resource tracker of `multiprocessing`. Their memory is searched all the same."""
    return b"spawn_main" in (process / "cmdline").read_bytes()


def found_in_memory(group: int, words: list[str]) -> set[str]:
    """Which of these words stand in the memory of any process of this group."""
    pattern = re.compile("|".join(map(re.escape, words)).encode())
    letters, shortest = "".join(words).encode(), min(map(len, words))
    found: set[str] = set()
    for process in processes_of(group):
        with suppress(FileNotFoundError, ProcessLookupError):  # it has just ended
            runs = {run for part in memory_of(process) for run in runs_of(letters, part, at_least=shortest)}
            found |= {word.decode() for run in runs for word in pattern.findall(run)}
    return found


def memory_of(process: Path) -> Iterator[bytes]:
    with (process / "mem").open("rb", buffering=0) as memory:
        for line in (process / "maps").read_text().splitlines():
            place, rights, *_rest = line.split()
            start, end = (int(address, 16) for address in place.split("-"))
            if rights.startswith("rw"):
                with suppress(OSError, OverflowError):  # pages of the kernel
                    places = range(start, end, len(UNUSED))
                    pieces = (os.pread(memory.fileno(), min(len(UNUSED), end - at), at) for at in places)
                    yield from (b"".join(stretch) for unused, stretch in groupby(pieces, UNUSED.__eq__) if not unused)


@pytest.mark.django_db
def test_late_ballots_have_the_workers_replaced_once_in_five_minutes(
    hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch
) -> None:
    """They are not counted, but what they say is as secret; and nobody can keep the server busy with them."""
    started: list[object] = []
    monkeypatch.setattr(workers, "_is_worker", lambda: True)
    monkeypatch.setattr(workers, "_delays", set())
    monkeypatch.setattr(workers, "_polls", set())
    monkeypatch.setattr(workers, "Thread", lambda **how: SimpleNamespace(start=lambda: started.append(how.get("args"))))
    room = hall().print().hand_out(30).open()
    for slip in room.slips[:5]:
        room.cast(slip, "000")
    room.close()
    assert workers._polls == {room.poll.code}, "opening and closing show the key of the box"
    workers._polls.clear()
    started.clear()
    typed = {"slip": room.slips[9], "marks": "000", "trackers": ",".join(new_tracker() for _ in range(3))}
    for page in ("review", "cast", "cast"):
        form(f"/v/NOSUCHVOTE/{page}/", typed)
        form(f"/v/{room.poll.code}/{page}/", typed)
    assert started == [(workers.LATE,)]


def test_a_worker_ends_although_signals_are_lost_or_granian_is_killed(
    monkeypatch: pytest.MonkeyPatch, settings: Any, tmp_path: Path
) -> None:
    settings.BEHIND_PROXY, settings.DATA_DIR = True, tmp_path
    (tmp_path / "vote-over").mkdir()  # cannot be written, as on a full disk
    alive, sent = iter([True, True, False]), []
    granian = SimpleNamespace(is_alive=lambda: next(alive))
    monkeypatch.setattr(multiprocessing, "parent_process", lambda: granian)
    monkeypatch.setattr(workers, "_ending", workers.Event())
    monkeypatch.setattr(workers, "Event", lambda: SimpleNamespace(wait=lambda _seconds: None))
    monkeypatch.setattr(os, "kill", lambda process, number: sent.append((process, number)))
    workers._replace_workers()
    again = (os.getppid(), signal.SIGHUP)
    assert sent == [again, again, (os.getpid(), signal.SIGKILL)]


@pytest.mark.once
def test_memory_ties_no_ballot_to_a_phone_and_forgets_what_the_server_sealed(installation: Installation) -> None:
    """The server seals without scripts, on a tablet without scripts, and for the tellers who type paper ballots."""
    vote = prepare(installation, VOTERS, PAPER)
    web = Web(installation, "tests.attack.desk_settings")
    group = web.process.pid
    try:
        own_phone, tablet, *phones = vote.ballots
        secrets = [cast_without_script(web, vote, own_phone), cast_without_script(web, vote, tablet, "?tablet")]
        assert {web.cast(vote, ballot) for ballot in phones} == {"counted"}

        sent_by_phones = [word for ballot in phones for word in (ballot["slip"], *ballot["own"], *ballot["trackers"])]
        assert found_in_memory(group, sent_by_phones) == set()
        box_key = phones[0]["message"]["key"]
        assert found_in_memory(group, [box_key]), "the attack reads the right memory"

        [casting] = installation.run("end", vote.code, PAPER)
        for teller in casting["tellers"]:
            secrets += enter_paper(web, vote, teller, PAPER)
        assert found_in_memory(group, secrets), "until the vote is over"

        # whether a ballot that the server sealed is still there is chance: its workers must be gone, also if somebody
        # holds on to one with half a request
        with socket.create_connection(("127.0.0.1", web.port)) as slow:
            slow.sendall(b"POST /v/ HTTP/1.1\r\nHost: hall\r\nContent-Length: 9\r\n\r\nhalf")
            workers_of_the_vote = set(filter(is_worker, processes_of(group)))
            assert workers_of_the_vote
            installation.run("finish", vote.code)
            deadline = time.monotonic() + TIMEOUT
            while (left := workers_of_the_vote & processes_of(group)) and time.monotonic() < deadline:
                time.sleep(0.2)
        assert left == set()
        assert found_in_memory(group, secrets) == set()
        assert web.cast(vote, phones[0]) != "lost", "the server still answers"
    finally:
        web.kill()


def cast_without_script(web: Web, vote: Vote, ballot: dict[str, str], query: str = "") -> str:
    """Returns the letters of the slip, which arrive together with the marks."""
    typed = {"slip": ballot["slip"], "marks": "012", "trackers": ",".join(new_tracker() for _ in range(3))}
    typed["once"] = token_hex(KEY)
    assert "<code>" in web.post(vote, urlencode(typed), FORM, query), "counted, with trackers"
    return ballot["slip"]
