"""The sentences around the figures are true of the ballot and the boxes that were used."""

import pytest

from tests.evaluation.ballots.counted import hold_with
from tests.evaluation.single.typed import paper

pytestmark = pytest.mark.pages


def test_the_agenda_of_a_vote_by_scores_names_its_criteria_and_no_grades(clerk):
    meeting = hold_with(clerk, "", 2, ballot_kind="score", criteria="德 50\n绩 50")
    agenda = paper(clerk, meeting, "agenda")
    assert "对德（满分50分）、绩（满分50分）打分" in agenda
    assert "等次" not in agenda
