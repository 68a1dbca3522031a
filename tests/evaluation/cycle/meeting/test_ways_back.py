"""What was entered by mistake at a meeting is taken back where it is shown."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.attendees import invite_attendees, resolve_namesakes
from evaluation.cycle.meeting.actions.run_sheet import add_remark, start_clock
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.actions.ways_back import dismiss_officer
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.errors import NotTakenBack
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_record
from evaluation.cycle.meeting.queries import unresolved_namesakes
from tests.evaluation.cycle.meeting.attendees.test_attendees import both, doubled  # noqa: F401 - a fixture

pytestmark = pytest.mark.slow


def press(browser, page, name, meeting, *more, **data):
    address = reverse(name, args=[meeting.code, *more])
    assert address in browser.get(reverse(page, args=[meeting.code])).text
    assert browser.post(address, data).status_code == 302


def test_a_remark_a_clock_and_a_guest_are_taken_back_during_the_meeting(hall, signed_in):
    here = hall("county", 7).to_speeches()
    browser, before = signed_in(here.by), meeting_record(here.fresh())
    remark = add_remark(agenda_item=here.place(), kind="question", text="记错了人", by=here.by)
    start_clock(agenda_item=here.place(), by=here.by)
    (guest,) = invite_attendees(meeting=here.fresh(), people=[Invitee("路过")], by=here.by)
    press(browser, "minutes", "remove_remark", here.meeting, 1, remark.pk)
    press(browser, "run_sheet", "reset_clock", here.meeting, 1)
    press(browser, "attendees", "drop_attendee", here.meeting, guest.code)
    assert (meeting_record(here.fresh()), here.place().clock, here.place().running_since) == (before, "waiting", None)


def test_an_officer_is_taken_off_until_the_vote_is_opened(hall, signed_in):
    here = hall("county", 7).to_speeches().speak()
    press(signed_in(here.by), "run_sheet", "dismiss_officer", here.meeting, here.keys[0].officer_id)
    assert here.open_kind == "scrutineers"
    dismiss_officer(meeting=here.fresh(), officer=here.keys[1].officer_id, by=here.by)
    here.enrol().do("scrutineers").hand_out().do("slips")
    open_vote(meeting=here.fresh(), first=here.keys[0], second=here.keys[1], by=here.by)
    with pytest.raises(NotTakenBack):
        dismiss_officer(meeting=here.fresh(), officer=here.keys[0].officer_id, by=here.by)


def test_the_answer_about_namesakes_is_changed_either_way(doubled, signed_in):  # noqa: F811
    browser, (voter, deputy) = signed_in(doubled.by), both(doubled)
    resolve_namesakes(attendee=voter, other=deputy, same=False, by=doubled.by)
    press(browser, "attendees", "change_namesakes", doubled.meeting, voter.code, other=deputy.code)
    assert [(person.votes, person.reports) for person in both(doubled)] == [(True, True)]
    press(browser, "attendees", "change_namesakes", doubled.meeting, voter.code)
    assert [(person.votes, person.reports) for person in both(doubled)] == [(True, False), (False, True)]
    assert (unresolved_namesakes(doubled.meeting), both(doubled)[0].member.deputy) == ([], None)


def test_sittings_are_joined_again(hall, signed_in):
    here = hall("town", 7).prepare()
    first, title, people = here.fresh(), here.meeting.title, here.meeting.attendees.count()
    same = {name: getattr(first, name) for name in ("plan", "group", "starts_at", "place")}
    other = Meeting.objects.create(title=f"{title}（西选区）", **same)
    Meeting.objects.filter(pk=first.pk).update(title=f"{title}（东选区）")
    first.deputies.filter(order=2).update(meeting=other)
    first.attendees.filter(pk=here.voters[0].pk).update(meeting=other)
    press(signed_in(here.by), "meeting", "join_sittings", first)
    other.refresh_from_db()
    assert (here.fresh().title, first.deputies.count(), first.attendees.count()) == (title, 2, people)
    assert other.state == "cancelled"
