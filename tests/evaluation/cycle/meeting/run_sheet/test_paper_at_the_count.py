"""Two tellers who differ keep the box shut: the run sheet says so, and where to decide it, before it asks for a PIN."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers
from evaluation.cycle.meeting.actions.vote_steps import PaperCount, count_vote, end_vote, open_vote
from evaluation.cycle.meeting.errors import StepUnmet
from tests.evaluation.cycle.meeting.hall import PIN, Hall
from tests.evaluation.cycle.meeting.views import Make, SignedIn, address
from voting.actions.enter_paper import enter_paper, resolve_paper_difference
from voting.models import PaperEntry
from voting.states import Role

pytestmark = pytest.mark.slow
PIN_FIELD = 'name="pin1"'


@pytest.fixture
def here(hall: Make) -> Hall:
    """Casting has ended; five people voted on paper, and two tellers have typed their ballots, one of them wrongly."""
    here = hall().to_speeches().print_paper(5)
    tellers = [AgreedOfficer(person, Role.TELLER, PIN, no_relative=True) for person in here.voters[:2]]
    enrolled = agree_scrutineers(meeting=here.meeting, people=tellers, by=here.by)
    here.speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    end_vote(meeting=here.meeting, first=here.keys[0], paper=PaperCount(issued=5, returned=5), by=here.by)
    here.destroy_the_rest()
    for officer, second_ballot in zip(enrolled, ("01", "00"), strict=True):
        teller = here.poll.officers.get(pk=officer.officer_id).actor
        for number, marks in enumerate(("00", second_ballot, "00", "00", "00"), start=1):
            enter_paper(poll=here.poll, by=teller, number=number, marks=marks)
    return here


def test_a_difference_of_the_tellers_stands_on_the_run_sheet_before_any_pin(here: Hall, signed_in: SignedIn) -> None:
    browser = signed_in(here.people.insider)
    page = browser.get(address("run_sheet", here)).content.decode()
    assert "第2张不一致，须由总监票人对照原票裁定" in page
    assert reverse("enter_paper", args=[here.poll.code]) in page
    assert PIN_FIELD not in page
    with pytest.raises(StepUnmet, match="第2张不一致"):
        count_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)


def test_the_second_teller_is_told_who_decides_what_differs(here: Hall, signed_in: SignedIn) -> None:
    browser, typing = signed_in(here.people.insider), reverse("enter_paper", args=[here.poll.code])
    first = here.poll.officers.filter(role=Role.TELLER).order_by("pk")[0]
    browser.post(typing, {"officer": first.pk, "pin": PIN})
    assert "两人录入的不一致" in browser.get(typing).content.decode()
    PaperEntry.objects.exclude(officer=first).delete()
    alone = browser.get(typing).content.decode()
    assert "两人录入的不一致" not in alone
    assert "另一位计票人也录完以后" in alone


def test_once_it_is_decided_the_page_asks_for_the_pins(here: Hall, signed_in: SignedIn) -> None:
    browser, now = signed_in(here.people.insider), address("run_sheet_now", here)
    shown = {"step": "count", "waits": "yes"}
    assert "HX-Redirect" not in browser.get(now, shown).headers
    chief = here.poll.officers.get(role=Role.CHIEF).actor
    resolve_paper_difference(poll=here.poll, by=chief, number=2, content="01", reason="原票如此")
    assert browser.get(now, shown).headers["HX-Redirect"] == address("run_sheet", here), "the whole page follows"
    page = browser.get(address("run_sheet", here)).content.decode()
    assert "不一致" not in page
    assert PIN_FIELD in page
