"""A record of the vote is in view only on the steps that use it, and can be unfolded on the others."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.vote_steps import open_vote
from tests.tabs import Tab

pytestmark = pytest.mark.slow
RECORDS = {"本次投票印制情况", "零票证明", "投票数字核对"}


def test_each_step_shows_the_record_that_it_uses(hall, signed_in):
    here = hall().to_speeches()
    browser = signed_in(here.people.insider)

    def in_view():
        step = Tab(browser, reverse("run_sheet", args=[here.meeting.code])).root
        names = "(//main//a/text() | //main//table/@aria-label)"
        everything, unfolded = (" ".join(step.xpath(names + where)) for where in ("", "[not(ancestor::details)]"))
        assert all(record in everything for record in RECORDS)
        return {record for record in RECORDS if record in unfolded}

    assert in_view() == set()
    here.speak().hand_out()
    assert in_view() == {"本次投票印制情况"}
    here.do("slips")
    assert in_view() == {"零票证明"}
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    assert in_view() == {"投票数字核对"}
