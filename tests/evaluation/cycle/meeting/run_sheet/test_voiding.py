"""When a round can be voided, and what waits until it is void."""

import pytest
from django.test import Client
from django.urls import reverse

from evaluation.cycle.meeting.actions.attendees import record_leave
from evaluation.cycle.meeting.actions.practice import start_practice
from evaluation.cycle.meeting.actions.prepare import cancel_meeting
from evaluation.cycle.meeting.actions.roll import organiser
from evaluation.cycle.meeting.actions.vote import call_vote
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.errors import BallotsInBox
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.queries import poll_of
from evaluation.cycle.meeting.steps import SCRUTINEERS, RunSheetStep
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.errors import VoteOpen
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.models import Result
from tests.evaluation.cycle.meeting.hall import PIN, Hall
from tests.evaluation.cycle.meeting.views import Make, SignedIn
from voting.actions.begin_trial import begin_trial
from voting.actions.enrol_officer import enrol_officer
from voting.actions.void_poll import void_poll
from voting.key_errors import VoteAltered
from voting.keys import store as keys
from voting.queries.results import certified_tally
from voting.specs import SecondOfficer
from voting.states import Role

BALLOTS = ("00", "00", "00", "00", "00", "00", "00")


def void(here: Hall) -> None:
    chief, second = here.poll.officers.all()
    void_poll(poll=here.poll, by=chief.actor, second=SecondOfficer(second.pk, PIN), reason="停电")


@pytest.mark.slow
def test_two_officers_void_a_certified_count_after_the_meeting_and_its_results_go(
    hall: Make, signed_in: SignedIn
) -> None:
    here = hall("county").to_certified(*BALLOTS)
    announce_results(meeting=here.meeting, by=here.by)
    browser, page = signed_in(here.by), reverse("void_poll", args=[here.poll.code])
    assert browser.get(page).status_code == 200
    here.do("leadership", "close")
    chief, second = here.poll.officers.all()
    form = {"first": chief.pk, "first_pin": PIN, "second": second.pk, "second_pin": PIN, "reason": "停电"}
    assert page in browser.get(reverse("meeting", args=[here.meeting.code])).text
    assert browser.post(page, form).status_code != 302
    renewing = reverse("officers", args=[here.poll.code])
    assert renewing in browser.get(page).text
    for officer in (chief, second):
        browser.post(renewing, {"officer": officer.pk, "pin": PIN})
    assert browser.post(page, form | {"second": chief.pk}).status_code != 302
    assert (here.poll.state, Result.objects.exists()) == ("announced", True)
    shown = browser.post(page, form, follow=True).text
    assert (here.poll.state, Result.objects.exists()) == ("void", False)
    assert all(text in shown for text in ("已确认的计票已作废", "停电", "收回", "/tally/"))
    answer = browser.post(page, form)
    assert (answer.status_code, "会议已经结束" in answer.text) == (409, True)


@pytest.mark.slow
def test_a_plan_is_not_cancelled_while_phones_can_vote(hall: Make) -> None:
    here = hall("county").to_speeches().speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    with pytest.raises(VoteOpen):
        cancel_plan(plan=here.plan, reason="换届提前", by=here.by)
    void(here)
    assert cancel_plan(plan=here.plan, reason="换届提前", by=here.by).state == "cancelled"


def test_a_plan_is_not_cancelled_while_phones_practise(hall: Make) -> None:
    here = hall("county").prepare()
    poll = poll_of(start_practice(meeting=here.meeting, by=here.by))
    assert poll is not None
    begin_trial(poll=poll, by=organiser(here.by), count=1)
    with pytest.raises(VoteOpen):
        cancel_plan(plan=here.plan, reason="换届提前", by=here.by)


def test_a_meeting_is_not_cancelled_during_a_trial(hall: Make) -> None:
    here = hall("county").prepare().call()
    begin_trial(poll=here.poll, by=organiser(here.by), count=1)
    with pytest.raises(BallotsInBox):
        cancel_meeting(meeting=here.meeting, reason="停电", by=here.by)


@pytest.mark.slow
@pytest.mark.parametrize(("comes", "present"), [(True, 7), (False, 7)])
def test_only_recused_members_who_came_are_no_part_of_those_present(hall: Make, *, comes: bool, present: int) -> None:
    """Seven others came and voted, whether the member who reports came too or is on leave."""
    here = hall("county", own_line="recused")
    here.plan.parameters["grading"]["value"]["base"] = "present"
    here.plan.save()
    here.prepare().meeting.attendees.filter(name="苏映荷").update(votes=True)
    here.meeting = here.meeting.__class__.objects.get(pk=here.meeting.pk)
    here.call().arrive()
    if not comes:
        record_leave(attendee=here.meeting.attendees.get(name="苏映荷"), reason="公务出差", by=here.by)
    here.do("sign_in", "quorum").enrol().do("scrutineers", "box").speak().hand_out().do("slips")
    here.vote(*BALLOTS, *(["0-"] if comes else [])).certify()
    tally = certified_tally(here.poll)
    assert tally.present == present + comes
    assert [asked.bases["present"] for asked in tally.questions] == [present + comes, present]


@pytest.mark.slow
def test_the_host_names_tellers_only_if_there_are_any(hall: Make) -> None:
    here = hall("county").prepare()
    call_vote(meeting=here.meeting, by=here.by)
    here.print().arrive().do("sign_in", "quorum").enrol()
    assert "计票人" not in sentence(here.fresh(), RunSheetStep(SCRUTINEERS))
    enrol_officer(poll=here.poll, by=organiser(here.by), name="江浸月", role=Role.TELLER, pin=PIN)
    assert "江浸月担任计票人" in sentence(here.meeting, RunSheetStep(SCRUTINEERS))


@pytest.mark.slow
def test_an_open_vote_from_a_backup_says_at_once_that_it_must_be_voided(hall, signed_in):
    here = hall(voters=8).to_speeches().speak().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    browser, page = signed_in(here.people.insider), reverse("run_sheet", args=[here.meeting.code])
    assert "作废后重新投票" not in browser.get(page).text
    keys.destroy_all(here.poll.code)
    assert "作废后重新投票" in browser.get(page).text
    assert "现在不能投票" in Client().get(reverse("vote", args=[here.poll.code])).text
    with pytest.raises(VoteAltered):
        here.cast("00")
