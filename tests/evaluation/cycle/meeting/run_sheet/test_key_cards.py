"""A plan whose ballot box opens only with key cards: they are made in the hall and typed at the count."""

import re

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.vote_steps import end_vote, open_vote
from tests.evaluation.cycle.meeting.hall import PIN
from tests.evaluation.cycle.meeting.views import Make, SignedIn, address
from tests.people import People
from voting.states import State


@pytest.mark.slow
def test_two_cards_are_typed_where_the_box_is_opened(hall: Make, people: People, signed_in: SignedIn) -> None:
    here = hall("county", key_cards=True, receipts=False).prepare().call().arrive().do("sign_in", "quorum").enrol()
    here.do("scrutineers")
    browser = signed_in(people.insider)
    cards = reverse("key_cards", args=[here.poll.code])
    assert f'href="{cards}"' in browser.get(address("run_sheet", here)).content.decode(), "the box waits for them"
    letters = re.findall(r"<code>([\w ]{19})</code>", browser.post(cards).content.decode())
    assert len(letters) == 3
    assert letters[0] not in browser.get(cards).content.decode(), "shown once"

    here.do("box").speak().hand_out().do("slips")
    chief, other = here.keys
    open_vote(meeting=here.meeting, first=chief, second=other, by=here.by)
    here.cast("00", "01", "00", "00", "01")
    end_vote(meeting=here.meeting, first=chief, by=here.by)
    here.destroy_the_rest()
    said = {"officer1": chief.officer_id, "pin1": PIN, "officer2": other.officer_id, "pin2": PIN}
    assert browser.post(address("officers_action", here), said).status_code == 422
    wrong = browser.post(address("officers_action", here), {**said, "card1": letters[0], "card2": letters[0]})
    assert (wrong.status_code, here.poll.state) == (409, State.ENDED)
    right = browser.post(address("officers_action", here), {**said, "card1": letters[2], "card2": letters[0]})
    assert (right.status_code, here.poll.state) == (302, State.COUNTED)
