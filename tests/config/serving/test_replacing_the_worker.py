"""granian stops the old worker after a fixed time, and a new one listens as soon as `config.wsgi` is read."""

import os
import runpy
import signal
import subprocess
import sys
import time
from contextlib import closing
from http.client import HTTPConnection
from threading import Event
from unittest.mock import patch

import pytest
from django.template.loader import get_template
from django.urls import clear_url_caches, get_resolver

from config.serving.programs import Web
from tests.once import ROOT
from tests.throwaway import children, free_port, wait_until_answers
from voting import workers
from voting.workers import AGAIN, LOOKS

SLOW_TO_LOAD = """
import os, pathlib, time
while pathlib.Path(__file__).with_name("hold").exists():
    time.sleep(0.05)

def application(environ, start):
    start("200 OK", [])
    return [str(os.getpid()).encode()]
"""


def test_the_only_worker_has_long_to_finish_its_requests_and_is_gone_within_a_minute() -> None:
    line = Web().command(one_worker=True)
    waits, ends = (int(line[line.index(flag) + 1]) for flag in ("--respawn-interval", "--workers-kill-timeout"))
    assert ends >= 45
    assert LOOKS + waits + ends < AGAIN


def test_a_worker_has_its_views_before_it_listens(monkeypatch) -> None:
    monkeypatch.delitem(sys.modules, "config.wsgi", raising=False)
    clear_url_caches()
    # a real watch would outlive this test, and take the travels in time of later ones for sleep
    with (
        patch("threading.Thread"),
        patch("django.core.wsgi.get_wsgi_application"),
        patch("workflows.health.SLEEP") as sleep_watch,
    ):
        runpy.run_module("config.wsgi")
    assert get_resolver()._populated
    sleep_watch.start.assert_called_once_with()


def test_a_worker_compiles_the_templates_of_a_hall_and_leaves_the_others_for_their_first_use() -> None:
    with (
        patch("threading.Thread"),
        patch("django.core.wsgi.get_wsgi_application"),
        patch("workflows.health.SLEEP"),
        patch("django.template.loader.get_template", wraps=get_template) as compiled,
    ):
        runpy.run_module("config.wsgi")["compile_templates"]()
    names = {call.args[0] for call in compiled.call_args_list}
    assert names >= {"voting/booth.html", "meeting/parts/changes.html", "base.html"}
    assert not [name for name in names if name.startswith(("archive/", "viewflow/"))]


@pytest.mark.slow
def test_a_request_waits_for_a_successor_that_is_late(tmp_path):
    (tmp_path / "slow_to_load.py").write_text(SLOW_TO_LOAD)
    port = free_port()
    line = [*Web(port=port).command(one_worker=True)[:-1], "--respawn-interval", "0", "slow_to_load:application"]
    server = subprocess.Popen(line, cwd=ROOT, env=os.environ | {"PYTHONPATH": str(tmp_path)}, start_new_session=True)
    try:
        wait_until_answers(port, server, seconds=120)
        with closing(HTTPConnection("127.0.0.1", port, timeout=120)) as browser:
            browser.request("GET", "/")
            former = int(browser.getresponse().read())
            browser.close()
            (tmp_path / "hold").touch()
            server.send_signal(signal.SIGHUP)
            while former in children(server.pid):
                time.sleep(0.05)
            browser.request("POST", "/", b"announced")
            (tmp_path / "hold").unlink()
            assert int(browser.getresponse().read()) != former
    finally:
        os.killpg(server.pid, signal.SIGKILL)
        server.wait()


def test_a_worker_that_is_about_to_end_keeps_no_connection_open(client, monkeypatch):
    monkeypatch.setattr(workers, "_ending", Event())
    assert "Connection" not in client.get("/healthz")
    workers._ending.set()
    assert client.get("/healthz")["Connection"] == "close"
