"""The key of a box: guarded while it is needed, destroyed as soon as it is not."""

import errno
import json
import os
from collections.abc import Callable
from unittest.mock import Mock

import pytest

from tests.voting.hall import ORGANISER, Hall, voted
from voting.actions.close_poll import close_poll, finish_closing
from voting.actions.open_poll import make_key_cards
from voting.actions.void_poll import void_poll
from voting.codes import grouped
from voting.key_errors import KeyMissing, KeyNotStored, NoKeyCards, WrongKeyCards
from voting.keys import folder as key_folder
from voting.keys import store as keys
from voting.models.ballot import Ballot, Envelope
from voting.queries.results import (
    tally,
)

pytestmark = pytest.mark.django_db


@pytest.mark.slow
@pytest.mark.django_db(transaction=True)
def test_keys_are_destroyed_at_closing_certification_and_voiding(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    code = room.poll.code
    keys.box_key(code)
    room.close()
    for part in (keys.box_key, keys.paper_key):
        with pytest.raises(KeyMissing):
            part(code)
    assert keys.seed(code)
    keys.destroy_box(code)
    room.count().certify()
    with pytest.raises(KeyMissing):
        keys.seed(code)
    other = voted(hall)
    void_poll(poll=other.poll, by=other.host, second=other.second(), reason="试")
    assert list(key_folder.folder().iterdir()) == []
    keys.destroy_box(other.poll.code)


@pytest.mark.django_db(transaction=True)
def test_a_key_that_survived_a_crash_is_destroyed_by_whoever_comes_next(
    hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch
) -> None:
    room = voted(hall)
    with monkeypatch.context() as crash:
        crash.setattr("voting.actions.close_poll.finish_closing", lambda _: None)
        room.close()
    assert keys.box_key(room.poll.code)
    room.count()
    with pytest.raises(KeyMissing):
        keys.box_key(room.poll.code)


def test_finishing_never_touches_a_box_that_is_still_sealed(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    finish_closing(room.poll)
    assert keys.box_key(room.poll.code)


def test_a_crash_before_the_commit_leaves_the_box_sealed_and_the_key_in_place(
    hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch
) -> None:
    room = voted(hall)
    with monkeypatch.context() as crash:
        crash.setattr("voting.actions.close_poll._rewrite_slips", lambda _: 1 / 0)
        with pytest.raises(ZeroDivisionError):
            room.close()
    assert (Envelope.objects.count(), Ballot.objects.count()) == (9, 0)
    room.poll.refresh_from_db()
    room.close()
    assert (Envelope.objects.count(), Ballot.objects.count()) == (0, 27)


def test_a_missing_key_is_refused_and_nothing_is_lost(hall: Callable[..., Hall]) -> None:
    room = voted(hall)
    place = key_folder.path(room.poll.code)
    content = place.read_text()
    place.unlink()
    with pytest.raises(KeyMissing):
        room.close()
    assert Envelope.objects.count() == 9
    place.write_text(content)
    room.close()


@pytest.mark.slow
def test_any_two_of_three_cards_open_the_box(hall: Callable[..., Hall]) -> None:
    room = hall(key_cards=True).print().hand_out(30)
    with pytest.raises(NoKeyCards):
        room.open()
    old = make_key_cards(poll=room.poll, by=ORGANISER)
    first, lost, reserve = make_key_cards(poll=room.poll, by=ORGANISER)
    room.open()
    for slip in room.slips[:6]:
        room.cast(slip, "012")
    room.destroy_the_rest()
    content = key_folder.path(room.poll.code).read_text()
    assert "box" not in json.loads(content)
    for cards in ([], [first], [first, first], [first, old[1]], old[:2]):
        with pytest.raises(WrongKeyCards):
            close_poll(poll=room.poll, by=room.host, second=room.second(), cards=cards)
    for pair in ([lost, first], [reserve, lost]):
        assert keys.box_key(room.poll.code, cards=pair)
    close_poll(poll=room.poll, by=room.host, second=room.second(), cards=[reserve, grouped(first).lower()])
    assert tally(room.poll).questions[1].grades == (6, 0, 0)


def test_an_opening_that_was_cut_off_can_be_repeated(
    hall: Callable[..., Hall], monkeypatch: pytest.MonkeyPatch
) -> None:
    """The disk was full, or the process killed between keeping the key and the commit: the slips are still good."""
    room = hall().print().hand_out(30)
    with monkeypatch.context() as full:
        full.setattr(os, "fsync", Mock(side_effect=OSError(errno.ENOSPC, "No space left on device")))
        with pytest.raises(KeyNotStored):
            room.open()
    assert list(key_folder.folder().iterdir()) == []
    keys.create(room.poll.code, [])
    room.open()
    for slip in room.slips[:9]:
        room.cast(slip, "012")
    room.close()
    assert tally(room.poll).questions[1].grades == (9, 0, 0)
