"""Every kind of ballot on a phone without JavaScript and at the tellers' desk."""

import re

import pytest
from django.test import Client

from tests.voting.hall import PIN
from tests.voting.kinds import CAST, RULES
from tests.voting.test_kinds_voted import ended, opened
from tests.voting.views.phones import form
from tests.voting.views.test_paper_desk import _staff_access  # noqa: F401 - a fixture
from voting.count.marks import score_marks
from voting.models.ballot import Envelope
from voting.models.paper import FIRST, RESOLVED
from voting.paper.entries import open_entries
from voting.presenters.slips import _how_to_mark, slip_wording

pytestmark = [pytest.mark.django_db, pytest.mark.once]
SCORES = {"q1-1": "60", "q1-2": "４０", "q2-1": "50", "q2-2": "30", "q3-1": "0", "q3-2": "0"}
FILLED = {  # gives CAST[kind][0]
    "ranked": {"q1": "0", "q2": "1", "q3": "2"},
    "criteria": {f"q{subject}-{row}": str(subject - 1) for subject in (1, 2, 3) for row in (1, 2, 3)},
    "score": SCORES,
    "for_against": {"q1": "0", "q2": "0", "q3": "1"},
    "choose": {"q1": "0", "q2": "0"},
}


def review(room, filled):
    return form(f"/v/{room.poll.code}/review/?lang=en", filled)


@pytest.mark.parametrize("kind", RULES)
def test_each_kind_is_cast_without_scripts_and_nothing_is_preselected(hall, kind):
    room = opened(hall, kind)
    page = Client().get(f"/v/{room.poll.code}/").content.decode()
    assert all(f'name="{field}"' in page for field in FILLED[kind])
    assert not re.search(r'<input[^>]*( checked|type="number"[^>]* value=)', page)
    assert "代表" not in re.sub(r"代表(\d|述职测评)", "", page.partition("<body")[2])
    sent = dict(re.findall(r'type="hidden" name="(\w+)" value="([^"]*)"', review(room, FILLED[kind]).content.decode()))
    assert sent["marks"] == CAST[kind][0]
    receipt = form(f"/v/{room.poll.code}/cast/", sent | {"slip": room.slips[0]}).content.decode()
    assert (receipt.count("<code>"), Envelope.objects.count()) == (room.poll.questions.count(), 1)


def test_a_wrong_score_brings_the_form_back_with_all_that_was_entered_and_to_nobody_else(hall):
    room = opened(hall, "score", remarks=True)
    for typed in ("61", "-1", "8.5", "九", "9" * 5000, ""):
        answer = review(room, SCORES | {"q2-1": typed, "r3": "望改进"})
        page = answer.content.decode()
        assert answer.status_code == 422
        assert ("enter a whole number from 0 to 60" if typed else "依法履职 has no score") in page
        assert all(kept in page for kept in ("scores for 代表2.", 'value="30"', "望改进"))
        assert 'name="slip"' not in page
        assert "no-store" in answer.headers["Cache-Control"]
    assert "望改进" not in Client().get(f"/v/{room.poll.code}/?lang=en").content.decode()
    assert "would be void" not in review(room, SCORES).content.decode()
    assert "would be void" in review(room, dict.fromkeys(SCORES, "30")).content.decode()


def test_too_many_choices_bring_the_form_back(hall):
    room = opened(hall, "choose")
    answers = [review(room, {f"q{n + 1}": "0" for n in range(chosen)}) for chosen in (1, 2, 3)]
    assert [answer.status_code for answer in answers] == [200, 200, 422]
    assert "in favour of 3, but at most 2" in answers[2].content.decode()
    assert answers[2].content.decode().count(" checked>") == 3
    assert "left blank" not in answers[0].content.decode()


@pytest.mark.slow
def test_tellers_type_scores_as_they_stand_and_the_chief_retypes_only_what_differs(hall, people, signed_in):
    room = ended(hall, "score", paper=5)
    address, client = f"/votes/{room.poll.code}/paper/", signed_in(people.insider)

    def sit(name):
        client.post(f"{address}leave/")
        client.post(address, {"officer": room.poll.officers.get(name=name).pk, "pin": PIN})

    def enter(*typed):
        return client.post(address, {"number": 1, **{f"q{n}": key for n, key in enumerate(typed, 1)}}).status_code

    sit("计一")
    assert "totals/" not in client.get(address).content.decode()
    assert enter("8.5", "40", "-", "-", "/", "7") != 302
    assert enter("61", "40", "-", "-", "/", "7") == 302
    sit("计二")
    assert enter("51", "40", "-", "-", "/", "07") == 302
    assert open_entries(room.poll)[1][FIRST][0] == "061040------xxx007"
    sit("总监立")
    assert "?   40\n-   -\n/   7</textarea>" in client.get(address).content.decode()
    offered = {"number": 1, "reason": "看原票", "marks": "? 40 - - / 7"}
    assert client.post(f"{address}resolve/", offered).status_code != 302
    assert client.post(f"{address}resolve/", offered | {"take": "second"}).status_code == 302
    assert open_entries(room.poll)[1][RESOLVED][0] == score_marks([51, 40, None, None, -1, 7])


def test_a_slip_says_how_its_own_ballot_is_marked(hall):
    assert "逐项打分" in slip_wording(hall(voters=13, **RULES["score"]).poll).steps[1]
    assert len({_how_to_mark(rules["ballot"].kind) for rules in RULES.values()}) == len(RULES)
    assert "填好后输入" in slip_wording(hall().poll).typing
