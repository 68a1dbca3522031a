"""Two scrutineers type their PINs three times: to open, to end and open the box, and to certify."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.prepare import set_hall_address
from evaluation.cycle.meeting.actions.vote import AgreedOfficer, agree_scrutineers, call_vote
from evaluation.cycle.meeting.actions.vote_steps import OfficerPin, count_released_vote, end_vote
from tests.evaluation.cycle.meeting.hall import ORGANISER, Hall
from tests.evaluation.cycle.meeting.views import Make, SignedIn, address
from voting.actions.enrol_officer import choose_first_pins, choose_pin, identify_officer
from voting.errors import BadPin, BoxNotReleased, PinChosen, PinNotChosen
from voting.models import Poll
from voting.states import Role, State

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

PINS = ("271828", "314159")
BALLOTS = ("00", "00", "00", "01", "12")


def at_opening(hall: Make, paper: int = 0) -> Hall:
    """Everybody is enrolled by name only."""
    here = hall("county", 12 if paper else 7).prepare().call()
    if paper:
        here.print_paper(paper)
    here.arrive().do("sign_in", "quorum")
    offices = (Role.CHIEF, Role.SCRUTINEER, Role.TELLER, Role.TELLER)
    people = [AgreedOfficer(person, role, no_relative=True) for person, role in zip(here.voters, offices, strict=False)]
    agree_scrutineers(meeting=here.meeting, people=people, by=here.by)
    return here.do("scrutineers", "box", "report:1", "report:2", "questions").hand_out().do("slips")


def confirm(browser, here: Hall, pins=PINS, **more):
    first, second = here.poll.officers.all()[:2]
    typed = {"officer1": first.pk, "pin1": pins[0], "officer2": second.pk, "pin2": pins[1]}
    return browser.post(address("officers_action", here), typed | more)


def test_three_entries_lead_from_the_opening_to_the_certified_count(hall: Make, signed_in: SignedIn) -> None:
    here = at_opening(hall)
    browser = signed_in(here.by)
    assert "第一次输入时自定" in browser.get(address("run_sheet", here)).text
    confirm(browser, here)
    here.cast(*BALLOTS)
    assert "无人领取的3张" in browser.get(address("run_sheet", here)).text
    confirm(browser, here, destroyed="on", spares=3)
    assert (here.open_kind, here.poll.destroyed) == ("certify", 3)
    confirm(browser, here)
    assert here.poll.state == State.CERTIFIED
    stored = str([list(Poll.objects.values()), list(here.poll.events.values()), dict(browser.session)])
    assert not any(pin in stored for pin in PINS)


@pytest.mark.parametrize("pins", [("999998", PINS[1]), (PINS[0], "999998")])
def test_a_wrong_pin_of_either_leaves_the_vote_open(hall: Make, signed_in: SignedIn, pins) -> None:
    here = at_opening(hall)
    browser = signed_in(here.by)
    confirm(browser, here)
    assert confirm(browser, here, pins).status_code >= 400
    assert here.poll.state == State.OPEN


def test_spares_that_nobody_says_were_destroyed_keep_the_box_shut(hall: Make, signed_in: SignedIn) -> None:
    here = at_opening(hall)
    browser = signed_in(here.by)
    confirm(browser, here)
    confirm(browser, here.cast(*BALLOTS), spares=3)
    assert (here.poll.state, here.poll.destroyed) == (State.ENDED, 0)
    here.destroy_the_rest()
    assert 'name="pin1"' not in browser.get(address("run_sheet", here)).text
    browser.post(address("officers_action", here))
    assert here.open_kind == "certify"


def test_tellers_identify_themselves_once_and_the_box_then_opens_without_pins(hall: Make, signed_in: SignedIn) -> None:
    here = at_opening(hall, paper=6)
    browser = signed_in(here.by)
    confirm(browser, here)
    confirm(browser, here.cast(*BALLOTS, "00", "00"), issued=5, returned=5, moved=0, cast=0)
    here.destroy_the_rest()
    assert browser.post(address("officers_action", here)).status_code == 409, "the paper is not entered yet"
    desk = reverse("enter_paper", args=[here.poll.code])
    for teller in here.poll.officers.filter(role=Role.TELLER):
        browser.post(desk, {"officer": teller.pk, "pin": "161803"})
        for number in range(1, 6):
            browser.post(desk, {"number": number, "q1": "1", "q2": "2"})
        browser.post(reverse("leave_desk", args=[here.poll.code]))
    browser.post(address("officers_action", here))
    assert here.open_kind == "certify"
    assert sum(here.poll.channels.values_list("returned", flat=True)) == 12


def test_consent_that_was_planted_in_the_database_opens_no_box(hall: Make, signed_in: SignedIn) -> None:
    here = at_opening(hall)
    confirm(signed_in(here.by), here)
    first = here.poll.officers.first()
    here.cast(*BALLOTS)
    end_vote(meeting=here.meeting, first=OfficerPin(first.pk, PINS[0]), by=here.by)
    here.destroy_the_rest()
    signatures = here.poll.signatures
    Poll.objects.update(signatures=signatures | {"release": signatures["frozen"]})
    with pytest.raises(BoxNotReleased):
        count_released_vote(meeting=here.fresh(), by=here.by)
    assert here.poll.state == State.ENDED


def test_a_first_pin_is_chosen_once_on_the_organisers_computer_and_for_both_or_neither(hall: Make) -> None:
    poll = at_opening(hall).poll
    first, second = (officer.pk for officer in poll.officers.all()[:2])
    choose_first_pins(poll, None, {first: PINS[0]})
    with pytest.raises(BadPin):
        choose_first_pins(poll, ORGANISER, {first: PINS[0], second: "12345"})
    with pytest.raises(PinNotChosen):
        identify_officer(poll=poll, officer_id=first, pin=PINS[0])
    choose_first_pins(poll, ORGANISER, {first: PINS[0]})
    with pytest.raises(PinChosen):
        choose_pin(poll=poll, by=ORGANISER, officer_id=first, pin=PINS[1])
    assert identify_officer(poll=poll, officer_id=first, pin=PINS[0]).officer_id == first


def test_paper_ballots_are_on_record_only_with_their_file(hall: Make, signed_in: SignedIn) -> None:
    here = hall("county", 7).prepare()
    call_vote(meeting=here.meeting, by=here.by)
    browser, page = signed_in(here.by), reverse("print_slips", args=[here.poll.code])
    asked = browser.get(page).text
    assert "用什么方式投票" in asked
    assert 'name="count"' not in asked
    on_paper = browser.get(page, {"by": "paper"}).text
    assert 'name="paper"' in on_paper
    assert 'name="count"' not in on_paper
    assert "试一试地址" not in on_paper
    browser.get(page, {"by": "both"})
    assert browser.post(page, {"paper": 9}).getvalue().startswith(b"PK")
    assert here.poll.printed_paper == 9
    assert "都已下载" not in browser.get(page).text, "the slips are missing"
    assert "都已下载" in browser.get(page, {"by": "paper"}).text


def test_too_few_ballots_are_not_destroyed_by_the_button_that_ends_the_vote(hall: Make, signed_in: SignedIn) -> None:
    here = at_opening(hall)
    browser = signed_in(here.by)
    confirm(browser, here)
    confirm(browser, here.cast(*BALLOTS[:4]), destroyed="on", spares=3)
    assert here.poll.state == State.ENDED


@pytest.mark.parametrize(("issued", "state"), [("", State.OPEN), (1, State.OPEN), (2, State.ENDED)])
def test_paper_ballots_are_counted_before_the_vote_ends(hall: Make, signed_in: SignedIn, issued, state) -> None:
    """Twelve people drew, and ten slips exist."""
    here = at_opening(hall, paper=6)
    browser = signed_in(here.by)
    confirm(browser, here)
    assert browser.get(address("run_sheet", here)).context["officers_form"]["returned"].value() is None
    confirm(browser, here.cast(*BALLOTS), issued=issued, returned=0, moved=0, cast=0)
    assert here.poll.state == state


@pytest.mark.parametrize(("slips", "status"), [(6, 422), (7, 200), (8, 200)])
def test_beside_paper_there_is_a_slip_for_every_voter(hall: Make, signed_in: SignedIn, slips, status) -> None:
    here = hall("county", 7).prepare()
    set_hall_address(meeting=here.meeting, address="http://127.0.0.1:8000", by=here.by)
    call_vote(meeting=here.meeting, by=here.by)
    browser, page = signed_in(here.by), reverse("print_slips", args=[here.poll.code])
    browser.get(page, {"by": "both"})
    answer = browser.post(page, {"count": slips})
    assert (answer.status_code, answer.getvalue().startswith(b"%PDF")) == (status, status == 200)
