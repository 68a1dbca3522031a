"""A laptop does not sleep during a vote."""

import time

import pytest
import wakepy

from tests.voting.hall import make_poll
from voting.models import Poll
from voting.states import State
from workflows.jobs.runners.staying_awake import stay_awake_during_votes


def holds_after_a_sweep(count):
    stay_awake_during_votes()
    deadline = time.monotonic() + 5
    while wakepy.modecount() != count and time.monotonic() < deadline:
        time.sleep(0.01)
    return wakepy.modecount() == count


@pytest.mark.django_db
def test_the_system_is_asked_once_for_as_long_as_a_vote_is_open(settings, monkeypatch):
    monkeypatch.setenv("WAKEPY_FAKE_SUCCESS", "yes")
    settings.LISTENS_ON = "127.0.0.1"
    make_poll()
    for state, holds in ((State.PRINTED, 0), (State.OPEN, 1), (State.ENDED, 1), (State.CLOSED, 0)):
        Poll.objects.update(state=state)
        assert holds_after_a_sweep(holds), state
