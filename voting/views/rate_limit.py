"""Limits refused ballots by address, in memory only, so that nobody can keep the server busy with invalid slips.

Guessing a slip is impossible anyway (80 random bits). An unused slip is accepted even from a blocked address
(`voting.views.booth`): a whole hall may share one. Each server process counts for itself.

No library does this, because only refusals may count and no voter's address may be stored.
"""

import threading
import time
from collections import deque

MAX_REFUSALS = 20
PERIOD = 60.0  # seconds
_MAX_ADDRESSES = 10_000

_lock = threading.Lock()
_refusals: dict[str, deque[float]] = {}


def is_blocked(address: str) -> bool:
    """Whether MAX_REFUSALS ballots from this address were refused within the last PERIOD."""
    with _lock:
        times = _refusals.get(address)
        return times is not None and len(times) == MAX_REFUSALS and times[0] >= time.monotonic() - PERIOD


def record_refusal(address: str) -> None:
    with _lock:
        if len(_refusals) >= _MAX_ADDRESSES:
            _refusals.clear()
        _refusals.setdefault(address, deque(maxlen=MAX_REFUSALS)).append(time.monotonic())
