"""An accusation does not reach the accused because a clerk ticked every row."""

import pytest

from tests.evaluation.cycle.result.raised.public import said
from tests.evaluation.cycle.result.raised.town import Town

pytestmark = pytest.mark.slow
ACCUSATION = "举报他把扶贫款私分了"


@pytest.fixture
def town(people, signed_in):
    town = Town(people, signed_in)
    for text in (ACCUSATION, "走访少"):
        said(town, text, "problem", town.tang, state="unread")
    return town


def states_of(town):
    return [raised.state for raised in town.raised()]


def test_a_ticked_accusation_comes_back_once(town):
    asked = town.sheet().tick_column("passes").press()
    assert (asked.status, states_of(town)) == (422, ["waiting", "waiting"])
    assert "这条意见疑似检举" in asked.response.text
    asked.press()
    assert states_of(town) == ["passed_on", "passed_on"]


def test_it_can_be_referred_from_that_question(town):
    asked, row = town.sheet().tick_column("passes").press(), f"row{town.raised()[0].key}"
    asked.enter(f"{row}-outcome", "referred").enter(f"{row}-reason", "镇纪委").press()
    assert states_of(town) == ["referred", "passed_on"]
