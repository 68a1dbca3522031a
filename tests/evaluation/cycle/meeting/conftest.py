"""A meeting of the town's first group, as far on as a test wants it."""

from collections.abc import Callable
from copy import copy, deepcopy
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest
from django.conf import LazySettings

from tests.evaluation.cycle.meeting.hall import Hall
from tests.people import People
from tests.replay import run_or_replay


class ReplayedHall(Hall):
    """The long stretches with which most tests begin are walked once: see tests/replay.py."""

    def prepare(self) -> Hall:
        return self._walk(Hall.prepare)

    def to_speeches(self) -> Hall:
        return self._walk(Hall.to_speeches)

    def speak(self) -> Hall:
        return self._walk(Hall.speak)

    def to_certified(self, *ballots: str) -> Hall:
        return self._walk(Hall.to_certified, *ballots)

    def _walk(self, stretch: Callable[..., Hall], *ballots: str) -> Hall:
        def changes() -> dict[str, Any]:
            twin = copy(self)  # what the test holds stays as untouched as in a replay
            twin.meeting = deepcopy(self.meeting)
            stretch(twin, *ballots)
            return {name: value for name, value in vars(twin).items() if value is not vars(self).get(name)}

        given = tuple(row.pk for row in (self.meeting, self.by, *self.assessments))
        vars(self).update(run_or_replay((stretch, ballots, given), changes))
        return self


@pytest.fixture(autouse=True)
def own_keys(settings: LazySettings, tmp_path: Path) -> None:
    """Key files of a test lie in a folder of the test."""
    settings.DATA_DIR = tmp_path


@pytest.fixture
def hall(people: People) -> Callable[..., Hall]:
    """Make a meeting that is being prepared."""

    def make(scheme: str = "town", voters: int = 7, **wishes: Any) -> Hall:
        name = ReplayedHall, scheme, voters, repr(wishes)
        made = run_or_replay(name, lambda: ReplayedHall.make(people, scheme, voters, **wishes))
        return replace(made, people=people, by=people.insider)

    return make
