"""Play one story in an empty installation, and say how it ended."""

import time
from dataclasses import dataclass
from datetime import UTC, datetime

import time_machine
from django.core.management import call_command

from tests.simulation.clerk import Desk, RefusedError
from tests.simulation.page import FaultError
from tests.simulation.story import Story


@dataclass(frozen=True)
class Outcome:
    story: Story
    steps: tuple[str, ...]
    is_refused: bool = False
    error: Exception | None = None
    last_page: str = ""
    todos_seen: frozenset[str] = frozenset()

    @property
    def fault(self):
        """Return what went wrong, in words that are the same for the same fault; empty if nothing did."""
        if self.error is None:
            return ""
        return (
            self.error.kind
            if isinstance(self.error, FaultError)
            else f"{type(self.error).__name__}: {self.error}"[:100]
        )

    @property
    def command(self):
        return f"make simulate STORY={self.story.code}"

    def __str__(self):
        steps = (f"{number:3} {step}" for number, step in enumerate(self.steps, 1))
        parts = (repr(self.error), str(self.story), "\n".join(steps), self.last_page, f"To repeat: {self.command}")
        return "\n\n".join(parts)


def play(story):
    call_command("flush", interactive=False, verbosity=0)
    with time_machine.travel(datetime.now(UTC)) as clock:
        desk = Desk(story, clock)
        try:
            desk.play()
        except RefusedError:
            return Outcome(story, tuple(desk.steps), is_refused=True)
        except Exception as error:  # noqa: BLE001 - a page that crashes is a finding like any other
            page = desk.last_page
            seen = f"The last page, {page.address}: {page.words[:1200]}" if page else ""
            return Outcome(story, tuple(desk.steps), error=error, last_page=seen)
    return Outcome(story, tuple(desk.steps), todos_seen=frozenset(desk.todos_seen))


def shrink(failed, seconds, play=play):
    """Return the plainest outcome with the same fault that is found in this time.

    Hypothesis shrinks only what it has just drawn, and by hundreds of tries. This takes away half of what is unusual
    at a time, then quarters, down to single values.
    """
    ends, size = time.monotonic() + seconds, len(failed.story.unusual)
    while size > 1:
        size = (size + 1) // 2
        names = [name for name, _value in failed.story.unusual]
        for first in range(0, len(names), size):
            if time.monotonic() >= ends:
                return failed
            tried = play(failed.story.without(names[first : first + size]))
            failed = tried if tried.fault == failed.fault else failed
    return failed
