"""Few voters on one way, and few ballots in all: what the run sheet says, and where it leads."""

from collections.abc import Callable

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.papers.year_results import year_results
from evaluation.cycle.meeting.actions.vote_steps import PaperCount, count_vote, end_vote, open_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_record
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.results import feedback_letter, result_sheet, tally_sheet
from tests.evaluation.cycle.ballots.test_corrected_votes import said
from tests.evaluation.cycle.meeting.hall import PIN, Hall
from voting.models.ballot import Ballot, Envelope
from voting.states import State

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

Make = Callable[..., Hall]
SignIn = Callable[[Membership], Client]


@pytest.fixture
def here(hall: Make) -> Hall:
    """Eight people may vote by slip or on paper; the vote is open."""
    here = hall(voters=8).to_speeches().print_paper(6).speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    return here


def address(name: str, meeting: Meeting) -> str:
    return reverse(name, args=[meeting.code])


def officers(here: Hall, *, two: bool = False) -> dict[str, object]:
    keys = here.keys[: 2 if two else 1]
    named = {f"officer{place}": key.officer_id for place, key in enumerate(keys, start=1)}
    return {**named, **{f"pin{place}": PIN for place in range(1, len(keys) + 1)}}


def test_two_scrutineers_are_led_through_casting_the_few(here: Hall, signed_in: SignIn) -> None:
    browser, end = signed_in(here.people.insider), address("officers_action", here.meeting)
    here.cast(*["00"] * 6)
    answer = browser.post(end, {"issued": 2, "returned": 2, "moved": 0, "cast": 0, **officers(here)})
    assert (answer.status_code, here.open_kind) == (409, "close_vote")
    assert "请用无人领取的投票码代投2张纸质测评票" in answer.content.decode()
    assert "?tablet&amp;copy" in answer.content.decode()
    asked = {name: answer.context["officers_form"][name].value() for name in ("issued", "returned", "moved", "cast")}
    early = browser.post(end, {**asked, **officers(here, two=True)})
    assert "还有2张纸质测评票没有用投票码投出" in early.content.decode()
    here.cast("11", "11", after=6)
    assert browser.post(end, {**asked, **officers(here, two=True)}).status_code == 302
    unused = here.poll.printed_figures.printed - 8 - 2
    sheet = browser.get(address("run_sheet", here.meeting)).text
    assert f"当众销毁0张，代投纸质票用去投票码2张；还有{unused}张没有去向" in sheet
    for name in ("print_slips", "reconciliation"):
        assert "代投纸质票用去的投票码" in browser.get(reverse(name, args=[here.poll.code])).text
    here.destroy_the_rest()
    assert browser.post(end, officers(here, two=True)).status_code == 302
    assert here.certify().poll.state == State.CERTIFIED
    assert [(c.channel, c.issued, c.returned) for c in here.poll.channels.all()] == [("slip", 8, 8), ("paper", 0, 0)]


def test_papers_tell_of_paper_ballots_that_were_cast_with_slips(hall: Make) -> None:
    here = hall("county", voters=8).to_speeches().print_paper(6).speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.cast(*["00"] * 8)
    paper = PaperCount(issued=6, returned=6, moved=6, cast=8)
    end_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], paper=paper, by=here.by)
    here.destroy_the_rest()
    count_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.certify()
    announce_results(meeting=here.meeting, by=here.by)
    meeting, results = here.fresh(), Result.objects.all()
    sheet, tally = said(result_sheet(meeting)), said(tally_sheet(meeting))
    assert "收回票中，纸质票6张，手机票2张。" in sheet
    unused = here.poll.printed_figures.printed - 8 - 6
    assert f"发出8张，代投纸质票用去投票码6张，当众销毁{unused}张。" in sheet
    assert "手机票及代投的纸质票" in tally
    for text in (sheet, tally):
        assert "为保密，6张纸质票由两名监票人用多余投票码代投" in text
    way = year_results(meeting.plan, results)["way"]
    for text in (sheet, said(meeting_record(meeting)), feedback_letter(results[0]).way, way):
        assert "手机扫码和纸质投票" in text


def test_a_page_that_was_lost_asks_for_no_ballot_that_is_cast_already(here: Hall, signed_in: SignIn) -> None:
    browser, end = signed_in(here.people.insider), address("officers_action", here.meeting)
    here.cast(*["00"] * 6)
    counted = {"issued": 2, "returned": 2, "moved": 0, "cast": 0, **officers(here)}
    browser.post(end, counted)
    here.cast("11", "11", after=6)
    answer = browser.post(end, counted)  # the tablet was off meanwhile, and the count is typed again
    asked = {name: answer.context["officers_form"][name].value() for name in ("issued", "returned", "moved", "cast")}
    assert browser.post(end, {**asked, **officers(here, two=True)}).status_code == 302
    assert here.poll.state == State.ENDED


def test_a_box_with_too_few_ballots_is_void_and_the_sheet_says_what_to_do(here: Hall, signed_in: SignIn) -> None:
    browser, press = signed_in(here.people.insider), address("officers_action", here.meeting)
    here.cast("00")
    sheet = address("run_sheet", here.meeting)
    assert "目前收回1张；不足5张的，票箱不打开" in browser.get(sheet).content.decode()
    browser.post(press, {"issued": 0, "returned": 0, "moved": 0, "cast": 0, **officers(here)})
    wall = browser.get(address("wall", here.meeting)).context["version"]
    assert browser.post(press, officers(here, two=True)).status_code == 302
    page = browser.get(sheet).content.decode()
    assert "只收回1张测评票，无记名投票至少需要5张" in page
    assert "本轮测评无效，现在重新进行测评" in page
    assert press not in page
    assert "本轮测评无效" in browser.get(address("wall_now", here.meeting), {"version": wall}).content.decode()
    assert address("call_vote", here.meeting) in page
    assert here.poll.state == State.VOID
    assert not Envelope.objects.exists()
    assert not Ballot.objects.exists()
    browser.post(address("call_vote", here.meeting), {"back": "run_sheet"})
    assert (here.poll.round, here.open_kind) == (2, "scrutineers")


def test_the_number_of_paper_ballots_is_put_right_before_the_count(hall: Make, signed_in: SignIn) -> None:
    here = hall(voters=8).to_speeches().print_paper(7).speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    browser, recount = signed_in(here.people.insider), address("recount_paper", here.meeting)
    counted = {"issued": 6, "returned": 6, "moved": 0, "cast": 0, **officers(here)}
    browser.post(address("officers_action", here.meeting), counted)
    assert recount in browser.get(address("run_sheet", here.meeting)).content.decode()
    for returned, status in (("", 422), (9, 409), (7, 302)):
        said = {f"recount-{name}": value for name, value in {**counted, "issued": 7, "returned": returned}.items()}
        answer = browser.post(recount, said)
        assert answer.status_code == status, answer.context["refusal"]
    assert (here.poll.paper_issued, here.poll.paper_returned) == (7, 7)


def test_the_desk_leads_few_people_who_want_paper_to_the_tablet(hall: Make, signed_in: SignIn) -> None:
    here = hall().to_speeches().print_paper(5).speak()
    page = signed_in(here.people.insider).get(address("run_sheet", here.meeting)).content.decode()
    assert "至少5人需要时才发纸质测评票" in page
    assert f"{reverse('vote', args=[here.poll.code])}?tablet" in page


def test_the_fewest_phone_ballots_are_named_before_printing_and_handing_out(hall: Make, signed_in: SignIn) -> None:
    here = hall().to_speeches().print_paper(5).speak()
    browser = signed_in(here.people.insider)
    for page in (f"{reverse('print_slips', args=[here.poll.code])}?by=both", address("run_sheet", here.meeting)):
        assert "手机票不足5张的" in browser.get(page).text
