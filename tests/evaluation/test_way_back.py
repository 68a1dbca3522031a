"""Every transition says how a mistake is put right, and what it calls an undo really is one.

The transitions are found by themselves, and tried on the rows and with the arguments of `tests/walker`.
"""

import re

import pytest
import time_machine
from django.template import Context, Template
from django.utils import timezone, translation

from config.catalogues import ROOT
from evaluation.core.reversals import REVERSALS
from evaluation.core.way_back import IRREVERSIBLE, Correction, Undo
from tests.evaluation.test_random_walks import cast  # noqa: F401 - a fixture
from tests.walker.undoing import Undoer
from tests.walker.walker import actions_by_model, all_transitions, transition_of
from tests.walker.world import World

# These have no way back yet. The list may only shrink: build one, declare it, and delete the line.
NO_WAY_BACK_YET = {
    "archive.ask_for_sealing": "a correction seals the same figures again",
    "archive.file_supplement": "a supplement cannot be withdrawn",
    "archive.seal_bundle": "a correction seals the same figures again",
    "meeting.add_remark": "a remark can be reworded, but not deleted",
    "meeting.add_vote": "a trial or a duplicate can only be cancelled, and not once it is closed",
    "meeting.agree_scrutineers": "an officer cannot be taken off again",
    "meeting.cancel_meeting": "a cancelled meeting cannot be restored",
    "meeting.close_meeting": "a closed meeting cannot be reopened",
    "meeting.create_meeting": "a trial or a duplicate can only be cancelled, and not once it is closed",
    "meeting.do_step": "`meeting.undo_step` takes back only some steps",
    "meeting.invite_attendees": "nobody can be dropped once the meeting has begun",
    "meeting.resolve_namesakes": "the answer cannot be changed at the meeting",
    "meeting.split_meeting": "sittings cannot be joined again",
    "meeting.start_clock": "time on the wrong deputy's clock stays",
    "plan.add_step": "an optional step cannot be dropped",
    "plan.cancel_plan": "a cancelled plan cannot be restored",
    "plan.copy_plan": "a draft cannot be deleted",
    "plan.create_meeting_plan": "a draft cannot be deleted",
    "plan.create_plan": "a draft cannot be deleted",
    "plan.finish_plan": "a finished year cannot be reopened",
    "plan.publish_plan": "grades and the list of deputies are frozen",
    "plan.read_plan": "a draft cannot be deleted",
    "plan.remove_assessment": "no deputy can be added to a published year",
    "rectification.carry_over_item": "an item cannot go back to its year",
    "result.acknowledge_result": "only what the office recorded can be taken back",
    "result.announce_results": "a certified count cannot be voided",
    "result.answer_objection": "an answer cannot be corrected",
    "result.feed_back": "only what the office recorded can be taken back",
    "result.keep_results_private": "a certified count cannot be voided",
    "result.make_results": "a certified count cannot be voided",
    "result.raise_objection": "only what the office recorded can be taken back",
    "result.record_tally": "a tally can be corrected, but not withdrawn",
    "review.record_step": "a step can be corrected, but not removed",
    "roster.add_departments": "a unit cannot be deleted",
    "roster.add_deputy": "a deputy who was entered by hand cannot be deleted",
    "roster.create_congress": "a congress cannot be deleted",
}
# The undo needs the uploaded table, which these actions know nothing of. The named tests undo them.
UNDONE_BY_IMPORTER = {
    "appraisal.take_earlier_years": "tests/evaluation/roster/test_table_imports.py",
    "suggestion.import_list": "tests/evaluation/suggestion/test_intake.py",
}
MODELS = [
    model
    for model, actions in actions_by_model().items()
    if any(isinstance(each.back, Undo) or each.name in REVERSALS for each in map(transition_of, actions))
]


def test_every_transition_declares_its_way_back():
    silent = {transition.name for transition in all_transitions() if transition.back is None}
    assert silent - set(NO_WAY_BACK_YET) == set(), "give these `back=`: see docs/develop/add-an-action.md"
    assert set(NO_WAY_BACK_YET) - silent == set(), "these have a way back now: delete them from NO_WAY_BACK_YET"


def test_an_undo_or_a_correction_names_another_transition():
    names = {transition.name for transition in all_transitions()}
    for transition in all_transitions():
        if isinstance(transition.back, Undo | Correction):
            named = {transition.back.by, getattr(transition.back, "or_by", "")} - {""}
            assert named <= names - {transition.name}, transition.name


@pytest.mark.parametrize("name", sorted(IRREVERSIBLE))
def test_a_step_without_a_way_back_says_so_above_each_of_its_forms(name):
    """The address of such a step is named after it."""
    tag, address = f'{{% no_way_back "{name}" %}}', f'{{% url "{name.partition(".")[2]}"'
    templates = [path.read_text() for layer in ("evaluation", "workflows") for path in (ROOT / layer).rglob("*.html")]
    forms = [text for text in templates if re.search(f'action="{re.escape(address)}', text)]
    assert forms
    assert all(tag in text[: text.index(address)] for text in forms)
    with translation.override("zh-hans"):
        said = Template("{% load way_back %}" + tag).render(Context())
        assert str(IRREVERSIBLE[name].reason) in said
    assert not re.search("[a-z]", str(re.sub("<[^>]*>", "", said)))


@pytest.mark.sweep
@pytest.mark.once
@pytest.mark.parametrize("model", sorted(MODELS, key=lambda model: model.__name__))
def test_after_an_undo_pages_and_papers_say_what_they_said_before(cast, signed_in, model):  # noqa: F811
    with time_machine.travel(timezone.now(), tick=False):  # pages say when something was calculated
        undoer = Undoer(World(cast), model, signed_in, passed_over=UNDONE_BY_IMPORTER)
        undoer.run()
    assert not (faults := "\n".join(undoer.faults)), faults
    assert not undoer.left(), "add a row to tests/walker/world.py with which these succeed"
