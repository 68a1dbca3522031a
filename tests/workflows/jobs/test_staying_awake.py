"""A laptop does not sleep during a vote."""

import time
from contextlib import nullcontext
from types import SimpleNamespace

import pytest
import wakepy

from evaluation.base.core.installation import wake_lock
from tests.voting.hall import make_poll
from voting.models import Poll
from voting.states import State
from workflows.jobs.runners import staying_awake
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


def test_the_screen_is_kept_on_and_a_refusal_is_noted(settings, monkeypatch, tmp_path):
    settings.LISTENS_ON, settings.DATA_DIR = "127.0.0.1", tmp_path
    asked, answers = [], [False, True]

    def presenting(**_options):
        asked.append("presenting")
        return nullcontext(SimpleNamespace(active=answers.pop(0)))

    monkeypatch.setattr(wakepy.keep, "presenting", presenting)
    monkeypatch.setattr(wakepy.keep, "running", lambda **_options: nullcontext(asked.append("running")))
    refusals = []
    for _answer in range(2):
        staying_awake._stay_awake()  # no vote is open, so it lets go at once
        refusals.append(wake_lock.was_refused())
    assert (asked, refusals) == (["presenting", "running", "presenting"], [True, False])
