"""Keeps the computer that runs `serve` awake, and its screen on, while ballots are being cast or entered."""

import logging
from threading import Event, Thread

from django.conf import settings

from evaluation.base.core.installation import wake_lock
from voting.models import Poll
from voting.states import State
from workflows.jobs.sweeper import on_sweep

logger = logging.getLogger(__name__)
_may_sleep = Event()
_may_sleep.set()


def stay_awake_during_votes() -> None:
    if not (settings.LISTENS_ON and Poll.objects.filter(state__in=(State.OPEN, State.ENDED)).exists()):
        _may_sleep.set()
        wake_lock.note(is_refused=False)
    elif _may_sleep.is_set():
        _may_sleep.clear()
        Thread(target=_stay_awake, daemon=True).start()


def _stay_awake() -> None:
    """Hold the wake lock until `_may_sleep` is set. It needs its own thread: one thread must acquire and release it."""
    from wakepy import keep  # noqa: PLC0415 - servers never need it

    # `keep.running` is not enough: UOS does not offer it, and Kylin and some laptops sleep once the screen is idle
    with keep.presenting(on_fail="pass") as presenting:
        wake_lock.note(is_refused=not presenting.active)
        if presenting.active:
            _may_sleep.wait()
            return
    logger.warning("the screen of this computer cannot be kept on")
    with keep.running(on_fail="pass"):
        _may_sleep.wait()


on_sweep(stay_awake_during_votes, on_any_date=True)
