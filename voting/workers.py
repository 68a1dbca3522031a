"""Replaces the web server's workers when a vote ends that they saw secrets of.

Some things pass through a worker in the clear: ballots of browsers without scripts, typed paper ballots, PINs, the key
of the box. They stay in the memory of the process for hours, beside the addresses of phones. So every worker that saw
any of it asks its granian, a few seconds after the box was opened, to replace all workers one by one. On Windows
there is one worker, and the site pauses until its successor is up: there it waits until nobody is working.
"""

import multiprocessing
import os
import signal
import sys
from contextlib import suppress
from pathlib import Path
from threading import Event, Lock, Thread, get_ident
from time import monotonic, sleep
from typing import TYPE_CHECKING, Any

from django.conf import settings
from django.core.signals import request_started
from django.db import Error, connection

from documents.portable import UNIX, locked
from voting.models import Poll
from voting.states import BEFORE_CLOSING

if TYPE_CHECKING:
    from collections.abc import Callable, Collection

    from django.http import HttpRequest, HttpResponse

LOOKS = 3.0  # seconds between two looks at the state of the vote
AGAIN = 60.0  # granian can lose a signal while it replaces workers, so it gets another one after so many seconds
START = 10.0  # seconds that a new worker may need on a busy laptop
LATE = 300.0  # whoever sends late ballots all day long has the workers replaced this often, in seconds
QUIET = 60.0  # seconds in which nobody opened a page or sent a form
QUIET_AT_LATEST = 600.0  # seconds after which the worker ends although people go on working
FINISH = 45.0  # seconds that it then leaves to requests that have begun
ON_PURPOSE = (
    "To wipe the ballots from memory, the web worker is replaced. The next line is no fault.\n"
    "为清除内存中的测评票，正在更换网站进程，约需十秒。下一行提示不是故障。\n"
)
_polls: set[str] = set()
_delays: set[float] = set()
_lock = Lock()
_ending = Event()
_answering: set[int] = set()  # threads


def middleware(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    """A worker that is about to end keeps no connection open: the next request on it could meet its closing."""

    def respond(request: HttpRequest) -> HttpResponse:
        _answering.add(get_ident())
        try:
            response = get_response(request)
        finally:
            _answering.discard(get_ident())
        if _ending.is_set():
            response["Connection"] = "close"
        return response

    return respond


def end_with(code: str) -> None:
    """The process is about to see secrets of the poll with this code. Does nothing outside of granian's workers."""
    if not _is_worker() or code in _polls:
        return
    if _is_over({code}):
        end_soon(after=LATE)
        return
    with _lock:
        if not _polls:
            Thread(target=_watch, daemon=True).start()
        _polls.add(code)


def end_soon(after: float = LOOKS) -> None:
    """The process has seen what must not stay in its memory, not even until a vote is over."""
    if not _is_worker():
        return
    with _lock:
        if after not in _delays:
            _delays.add(after)
            Thread(target=_replace_workers, args=(after,), daemon=True).start()


def _is_worker() -> bool:
    return multiprocessing.current_process().name == "granian-worker"


def _watch() -> None:
    while not _has_ended():
        Event().wait(LOOKS)
    _replace_workers()


def _has_ended() -> bool:
    with _lock:
        codes = set(_polls)
    try:
        return _is_over(codes)
    except Error:  # restarting: look again
        return False
    finally:
        connection.close()


def _is_over(codes: Collection[str]) -> bool:
    """Whether one of these votes has been closed, voided or deleted."""
    return Poll.objects.filter(code__in=codes, state__in=BEFORE_CLOSING).count() < len(codes)


def _replace_workers(after: float = 0) -> None:
    """Does not return: the process ends."""
    Event().wait(after)
    if settings.BEHIND_PROXY:
        with suppress(OSError):  # a full disk must not keep the workers alive
            (Path(settings.DATA_DIR) / "vote-over").write_text("")  # the proxy forgets, too: duty-proxy.path
    if not UNIX:
        _wait_for_a_quiet_moment()
        sys.stderr.write(ON_PURPOSE)
        _finish_requests()
        os.kill(os.getpid(), signal.SIGTERM)  # granian starts another one
        return
    _ending.set()
    granian = multiprocessing.parent_process()
    while granian and granian.is_alive():
        os.kill(os.getppid(), signal.SIGHUP)
        Event().wait(AGAIN)
    # granian itself was killed
    with (Path(settings.DATA_DIR) / "workers.lock").open("ab") as file, locked(file):
        Event().wait(START)  # the lock ends with the process: meanwhile the one before it has a successor
        os.kill(os.getpid(), signal.SIGKILL)


def _wait_for_a_quiet_moment() -> None:
    """Walls and run sheets that ask what is new do not count: they ask again."""
    worked = Event()

    def notice(environ: dict[str, str], **_more: Any) -> None:
        if environ["REQUEST_METHOD"] == "POST" or "text/html" in environ.get("HTTP_ACCEPT", ""):
            worked.set()

    request_started.connect(notice)
    deadline = monotonic() + QUIET_AT_LATEST
    while worked.wait(QUIET) and monotonic() < deadline:
        worked.clear()
    request_started.disconnect(notice)


def _finish_requests() -> None:
    """Windows ends a process at once, with whatever it is answering."""
    _ending.set()
    deadline = monotonic() + FINISH
    while _answering and monotonic() < deadline:
        sleep(0.05)
