"""More ballots than were handed out: seen on the run sheet before anybody opens the box, and put right there."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.cycle.meeting.actions.roll import take_back_slip
from evaluation.cycle.meeting.actions.vote_steps import PaperCount, count_vote, end_vote, open_vote
from evaluation.cycle.meeting.errors import StepUnmet
from evaluation.cycle.meeting.queries import early_discrepancies_of
from tests.evaluation.cycle.meeting.hall import PIN, Hall

pytestmark = pytest.mark.slow
Make = Callable[..., Hall]
SignIn = Callable[[Membership], Client]
PIN_FIELD = 'name="pin1"'
WARNING = "票数对不上，请先不要开箱"
FIVE = ("00", "01", "10", "11", "00")


@pytest.fixture
def here(hall: Make) -> Hall:
    """Seven people, seven slips drawn, but one was recorded for nobody; the vote is open."""
    here = hall().to_speeches().speak().hand_out().do("slips")
    take_back_slip(attendee=here.voters[0], by=here.by)
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    return here


def sheet_of(here: Hall, browser: Client) -> str:
    return browser.get(reverse("run_sheet", args=[here.meeting.code])).content.decode()


def test_no_warning_is_shown_while_the_figures_fit(here: Hall, signed_in: SignIn) -> None:
    here.cast(*FIVE, "00")
    assert early_discrepancies_of(here.fresh()) == []
    assert WARNING not in sheet_of(here, signed_in(here.people.insider))


def test_the_surplus_is_seen_while_the_vote_is_open_and_the_page_follows(here: Hall, signed_in: SignIn) -> None:
    browser = signed_in(here.people.insider)
    now, seen = reverse("run_sheet_now", args=[here.meeting.code]), {"step": "close_vote"}
    here.cast(*FIVE, "00")
    before = browser.get(now, seen)
    assert WARNING not in before.content.decode()
    here.cast("00", after=6)
    after = browser.get(now, {**seen, "version": before.context["version"]}).content.decode()
    assert WARNING in after
    assert "已收到7张，而登记发出的只有6张" in after


def test_before_the_box_is_opened_the_missing_record_is_made_good(here: Hall, signed_in: SignIn) -> None:
    here.cast(*FIVE, "00", "00")
    end_vote(meeting=here.meeting, first=here.keys[0], by=here.by)
    browser = signed_in(here.people.insider)
    page = sheet_of(here, browser)
    assert WARNING in page
    assert WARNING in browser.get(reverse("reconciliation", args=[here.poll.code])).content.decode()
    forgotten, others = here.voters[0], here.voters[1:]
    assert f'value="{forgotten.code}"' in page
    assert not any(f'value="{other.code}"' in page for other in others)
    browser.post(reverse("hand_out_slips", args=[here.meeting.code]), {"person": forgotten.code})
    assert WARNING not in sheet_of(here, browser)
    here.destroy_the_rest()
    pins = {"officer1": here.keys[0].officer_id, "pin1": PIN, "officer2": here.keys[1].officer_id, "pin2": PIN}
    assert browser.post(reverse("officers_action", args=[here.meeting.code]), pins).status_code == 302
    assert here.open_kind == "certify"
    assert early_discrepancies_of(here.fresh()) == [], "the box is open: from here on the count speaks"


def test_paper_beyond_what_was_handed_out_is_seen_too(hall: Make) -> None:
    here = hall().to_speeches()
    here.print_paper(6).speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    end_vote(meeting=here.meeting, first=here.keys[0], paper=PaperCount(issued=6, returned=6), by=here.by)
    assert early_discrepancies_of(here.fresh()) == []
    for voter in here.voters[:2]:
        take_back_slip(attendee=voter, by=here.by)
    (said,) = early_discrepancies_of(here.fresh())
    assert "已收到6张，而登记发出的只有5张" in said


def test_the_box_stays_shut_until_every_printed_slip_is_accounted_for(here: Hall, signed_in: SignIn) -> None:
    """Ten printed, six on record as drawn; three lie in the hall, and one is nowhere."""
    browser, slips = signed_in(here.people.insider), reverse("destroy_surplus", args=[here.poll.code])
    here.cast(*FIVE, "00")
    end_vote(meeting=here.meeting, first=here.keys[0], by=here.by)
    page = sheet_of(here, browser)
    assert "印制10张：发出6张，当众销毁0张；还有4张没有去向" in page
    assert PIN_FIELD not in page
    nothing_to_explain = browser.post(slips, {"count": 4, "reason": "找不到"})
    assert 'value="找不到"' in nothing_to_explain.text, "and none of the four is recorded"
    browser.post(slips, {"count": 3})
    assert "还有1张没有去向" in sheet_of(here, browser)
    with pytest.raises(StepUnmet):
        count_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    browser.post(slips, {"reason": "清点两遍未找到"})
    page = sheet_of(here, browser)
    assert "缺少1张，原因已记录：清点两遍未找到" in page
    assert PIN_FIELD in page
    count_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    figures = browser.get(reverse("reconciliation", args=[here.poll.code])).content.decode()
    assert "印制的票有缺少" in figures
    assert "各项数字相符" not in figures
