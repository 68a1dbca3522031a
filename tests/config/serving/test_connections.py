"""Idle connections of a full hall keep nobody waiting, also where a program starts with room for 1,024 files."""

import os
import resource
import signal
import subprocess
from contextlib import ExitStack, closing, contextmanager
from functools import partial
from http.client import HTTPConnection

import pytest

from config.serving.programs import CONNECTIONS, Web
from documents.portable import allow_open_files
from tests.once import ROOT
from tests.throwaway import free_port, wait_until_answers
from tests.tools import is_strict

pytestmark = pytest.mark.slow
HELD = CONNECTIONS + 1000
BEFORE_IDLE_ONES_END = 25  # seconds; after 30 granian closes them, and anybody would get in
OPENS_A_FILE = """
def application(environ, start):
    with open(__file__, "rb"):
        start("200 OK", [])
    return [b"here"]
"""


@contextmanager
def serving(folder, open_files):
    (folder / "opens_a_file.py").write_text(OPENS_A_FILE)
    port = free_port()
    server = subprocess.Popen(
        [*Web(port=port).command(one_worker=True)[:-1], "opens_a_file:application"],
        cwd=ROOT,
        env=os.environ | {"PYTHONPATH": str(folder)},
        start_new_session=True,
        preexec_fn=partial(resource.setrlimit, resource.RLIMIT_NOFILE, open_files),  # noqa: PLW1509 - takes no lock
    )
    try:
        wait_until_answers(port, server, seconds=120)
        with ExitStack() as connections:
            yield lambda: connections.enter_context(closing(HTTPConnection("127.0.0.1", port, BEFORE_IDLE_ONES_END)))
    finally:
        os.killpg(server.pid, signal.SIGKILL)
        server.wait()


def page(connection):
    connection.request("GET", "/")
    return connection.getresponse().read()


def test_files_still_open_beside_more_connections_than_expected(tmp_path):
    if (allowed := allow_open_files(2 * HELD)) < 2 * HELD:
        (pytest.fail if is_strict() else pytest.skip)(f"This system allows only {allowed} open files (ulimit -Hn).")
    with serving(tmp_path, (1024, allowed)) as connect:
        phones = [connect() for _ in range(HELD)]
        assert {page(phone) for phone in phones} == {b"here"}
        assert page(phones[0]) == b"here", "the first was not kept open"
