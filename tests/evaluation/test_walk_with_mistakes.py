"""An office goes through a winter twice, once with mistakes that it takes back. WALK_SEED=7 gives another winter."""

import os
from difflib import unified_diff

import pytest
import time_machine

from tests.walker.walker import undone
from tests.walker.winter.mistakes import MISTAKES
from tests.walker.winter.story import YEAR
from tests.walker.winter.walk import Walk, mistakes_of, story_of

SEEDS = (1,)


def differences(plain, mistaken):
    for name in sorted(plain.keys() | mistaken.keys()):
        yield from unified_diff(plain.get(name, []), mistaken.get(name, []), name, "with mistakes", n=0, lineterm="")


@pytest.mark.sweep
@pytest.mark.parametrize("seed", [int(os.environ["WALK_SEED"])] if "WALK_SEED" in os.environ else SEEDS)
def test_a_walk_whose_mistakes_were_taken_back_ends_like_one_without(people, seed, settings, tmp_path, monkeypatch):
    settings.DATA_DIR = tmp_path
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    with time_machine.travel(0, tick=False) as clock:
        plain = Walk(people, clock.move_to, story_of(seed))
        mistaken = Walk(people, clock.move_to, story_of(seed) + mistakes_of(seed))
        with undone():
            expected = plain.play()
        ended = mistaken.play()
    asked = {when: plain.asked[when] for when in mistaken.asked}
    faults = "\n".join(
        [*plain.faults, *mistaken.faults, *differences(asked, mistaken.asked), *differences(expected, ended)]
    )
    assert not faults, "\n".join([*map(str, mistaken.moves), faults])


def test_the_seeds_hold_every_mistake_and_cross_a_new_year():
    moves = [move for seed in SEEDS for move in mistakes_of(seed)]
    assert {move.mistake.play for move in moves} == {each.play for each in MISTAKES}
    for seed in SEEDS:
        assert {move.at.year for move in story_of(seed)} == {YEAR, YEAR + 1}
