"""Detects that the computer has slept, by a long gap between two ticks of a background thread."""

from threading import Thread
from time import sleep, time

TICK = 5  # seconds
LONGEST_TICK = 60


class SleepWatch:
    def __init__(self) -> None:
        self._ticked_at = 0.0
        self._woke_at = 0.0

    def start(self) -> None:
        Thread(target=self._keep_ticking, name="sleep watch", daemon=True).start()

    def tick(self) -> None:
        self._woke_at, self._ticked_at = self.woke_at(), time()

    def woke_at(self) -> float:
        """Return when the computer last woke, in seconds since 1970; 0 if it has not slept."""
        has_just_woken = self._ticked_at and abs(time() - self._ticked_at) > LONGEST_TICK
        return time() if has_just_woken else self._woke_at

    def _keep_ticking(self) -> None:
        while True:
            self.tick()
            sleep(TICK)
