"""Simulated offices live through two years. docs/develop/run-the-tests.md says how to play more of them."""

import ast
import os
import sys
from pathlib import Path

import pytest
from django.utils.text import slugify

from tests.golden.todo_log import assert_as_recorded
from tests.simulation import beyond_one_deputy, model
from tests.simulation.page import FaultError
from tests.simulation.playing import Outcome, play, shrink
from tests.simulation.story import CONTRADICTIONS, Story, all_pairs, draw

IN_THE_SLICES = 24  # drawn offices in a run that does not ask for a number
ASKED = os.environ.get("STORY", "").split()
OFFICES = len(ASKED) or int(os.environ.get("OFFICES") or IN_THE_SLICES)
TOWN = "constituency=meets,announce=on_the_spot,opinions=visits,rectification=yes,deferral=yes,measures=left_open"
FOUND = {  # stories of faults that drawn offices have met
    "a leader hands letters over": "announce=on_the_spot,reviewed_by=group_leader,accounts=yes",
    "unread at the seal": "evaluators=deputies,held_by=groups,constituency=meets,written=unrated,announce=on_the_spot,"
    "opinions=poster,feedback=no,reviewed_by=person,peers_review=yes,objections=five_days,start=late,accounts=yes",
    "who is not rated has problems too": "coverage=once_a_term,written=unrated,announce=on_the_spot,opinions=visits,"
    "feedback=no,rectification=yes,reviewed_by=group_leader,start=late,accounts=yes,deputies=5",
    "a poor result without a problem": "announce=on_the_spot,rectification=yes,hands_over_letters=no,grading=majority",
    "opinions follow a deferred deputy": "opinions=visits,rectification=yes,reviewed_by=group_leader,accounts=yes,"
    "deferral=yes",
    "a county's scheme": "evaluators=committee,announce=on_the_spot,feedback=no,demanded=none,accounts=yes,"
    "commends=yes,other_level=outlasts",
    "the only problem is about somebody who resigns": "opinions=poster,rectification=yes,resignation=before_meeting,"
    "reviewed_by=person,peers_review=yes,accounts=yes,ballot=score,deputies=6,voters=6,luck=98",
    "a feedback is taken back": "objections=five_days,start=late,slip=feedback_taken_back",
    "a second report is poor too": "after_poor=second_report,accounts=yes,luck=1",
}
PUBLIC_MATTERS = "announce=on_the_spot,opinions=poster,public_matters=yes,rectification=yes,deputies=6,deferral=yes"
FIXED = {"a town on paper": TOWN, "public matters": PUBLIC_MATTERS, **FOUND}


@pytest.fixture
def _installation(transactional_db, settings, tmp_path, monkeypatch):
    """Without LibreOffice: the archive's PDF copies take minutes."""
    settings.DATA_DIR = tmp_path
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)


def _passes(outcome):
    if outcome.error:
        raise AssertionError(str(outcome)) from outcome.error


@pytest.mark.sweep
@pytest.mark.usefixtures("_installation")
@pytest.mark.parametrize("name", FIXED)
def test_a_fixed_office_lives_through_two_years(name):
    outcome = play(Story.read(FIXED[name]))
    _passes(outcome)
    assert not outcome.is_refused
    assert_as_recorded(f"office-{slugify(name)}", sorted(outcome.todos_seen))


@pytest.mark.slow
@pytest.mark.usefixtures("_installation")
def test_rules_that_contradict_each_other_are_refused_at_the_plan():
    assert [play(Story.of(dict(pair))).is_refused for pair in CONTRADICTIONS] == [True] * len(CONTRADICTIONS)


@pytest.mark.sweep
@pytest.mark.usefixtures("_installation")
@pytest.mark.parametrize("number", range(OFFICES))
def test_a_drawn_office_lives_through_two_years(number, request):
    story = Story.read(ASKED[number]) if ASKED else draw(OFFICES, os.environ["TEST_SEED"])[number]
    outcome = play(story)
    if outcome.error:
        outcome = shrink(outcome, float(os.environ.get("SHRINK") or 0))
    facts = {
        "story": story.code,
        "is_refused": outcome.is_refused,
        "fault": outcome.fault,
        "command": outcome.command,
    }
    request.node.user_properties.extend(facts.items())
    _passes(outcome)


@pytest.mark.slow
def test_sixty_drawn_stories_hold_every_pair_of_values():
    stories = draw(60, "any seed")
    assert set().union(*(story.contradictions or story.pairs for story in stories)) == all_pairs()


def test_a_failing_story_shrinks_to_what_causes_the_fault():
    def fails_for_namesakes(story):
        return Outcome(story, (), error=FaultError("mixed up") if story.namesakes == "yes" else None)

    failed = fails_for_namesakes(Story.read(f"{TOWN},namesakes=yes,voters=7"))
    assert shrink(failed, 60, fails_for_namesakes).command == "make simulate STORY=namesakes=yes"
    assert shrink(failed, 0, fails_for_namesakes) == failed


@pytest.mark.parametrize("part", [model, beyond_one_deputy], ids=lambda part: part.__name__)
def test_the_model_is_short_and_imports_only_the_standard_library(part):
    source = Path(part.__file__).read_text(encoding="utf-8")
    nodes = list(ast.walk(ast.parse(source)))
    imported = {node.module for node in nodes if isinstance(node, ast.ImportFrom)}
    imported |= {alias.name for node in nodes if isinstance(node, ast.Import) for alias in node.names}
    assert imported <= sys.stdlib_module_names
    assert len(source.splitlines()) <= 300
