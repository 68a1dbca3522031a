"""granian stops the old worker after a fixed time, and a new one listens as soon as `config.wsgi` is read."""

import runpy
from unittest.mock import patch

from django.urls import clear_url_caches, get_resolver

from config.programs import Web
from voting.workers import AGAIN, LOOKS


def test_the_only_worker_waits_long_for_its_successor_and_is_gone_within_a_minute() -> None:
    line = Web().command(one_worker=True)
    waits, ends = (int(line[line.index(flag) + 1]) for flag in ("--respawn-interval", "--workers-kill-timeout"))
    assert waits >= 30
    assert LOOKS + waits + ends < AGAIN


def test_a_worker_has_its_views_before_it_listens() -> None:
    clear_url_caches()
    with patch("threading.Thread"), patch("django.core.wsgi.get_wsgi_application"):
        runpy.run_module("config.wsgi")
    assert get_resolver()._populated
