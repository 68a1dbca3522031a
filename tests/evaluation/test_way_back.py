"""Every transition says how a mistake is put right, and what it calls an undo really is one.

The transitions are found by themselves, and tried on the rows and with the arguments of `tests/walker`.
"""

import re

import pytest
import time_machine
from django.template import Context, Template
from django.utils import timezone, translation

from config.catalogues import ROOT
from evaluation.base.core.hooks import REVERSALS
from evaluation.base.core.undoing.way_back import IRREVERSIBLE, Correction, Undo
from tests.evaluation.test_random_walks import cast  # noqa: F401 - a fixture
from tests.walker.undoing import Undoer
from tests.walker.walker import actions_by_model, all_transitions, transition_of
from tests.walker.world import World

# The undo needs the uploaded table, which these actions know nothing of. The named tests undo them.
UNDONE_BY_IMPORTER = {
    "appraisal.take_earlier_years": "tests/evaluation/base/roster/importing/test_table_imports.py",
    "figures.import_reports": "tests/evaluation/outcomes/figures/term/test_earlier_reports.py",
    "suggestion.import_list": "tests/evaluation/work/suggestion/test_intake.py",
}
MODELS = [
    model
    for model, actions in actions_by_model().items()
    if any(isinstance(each.back, Undo) or each.name in REVERSALS for each in map(transition_of, actions))
]


def test_every_transition_declares_its_way_back():
    silent = {transition.name for transition in all_transitions() if transition.back is None}
    assert silent == set(), "give these `back=`: see docs/develop/add-an-action.md"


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
@pytest.mark.parametrize("model", sorted(MODELS, key=lambda model: model.__name__))
def test_after_an_undo_pages_and_papers_say_what_they_said_before(cast, signed_in, model):  # noqa: F811
    with time_machine.travel(timezone.now(), tick=False):  # pages say when something was calculated
        undoer = Undoer(World(cast), model, signed_in, passed_over=UNDONE_BY_IMPORTER)
        undoer.run()
    assert not (faults := "\n".join(undoer.faults)), faults
    assert not undoer.left(), "add a row to tests/walker/world.py with which these succeed"
