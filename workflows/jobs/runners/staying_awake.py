"""Keeps the computer that runs `serve` awake while ballots are being cast or entered."""

import logging
from threading import Event, Thread

from django.conf import settings

from voting.models import Poll
from voting.states import State
from workflows.jobs.sweeper import on_sweep

logger = logging.getLogger(__name__)
_may_sleep = Event()
_may_sleep.set()


def stay_awake_during_votes() -> None:
    if not (settings.LISTENS_ON and Poll.objects.filter(state__in=(State.OPEN, State.ENDED)).exists()):
        _may_sleep.set()
    elif _may_sleep.is_set():
        _may_sleep.clear()
        Thread(target=_stay_awake, daemon=True).start()


def _stay_awake() -> None:
    """Hold the wake lock until `_may_sleep` is set. It needs its own thread: one thread must acquire and release it."""
    from wakepy import keep  # noqa: PLC0415 - servers never need it

    with keep.running(on_fail=lambda _result: logger.warning("this computer cannot be kept from sleeping")):
        _may_sleep.wait()


on_sweep(stay_awake_during_votes, on_any_date=True)
