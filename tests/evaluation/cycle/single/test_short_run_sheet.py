"""The short run sheet records what the clerk says happened, and no more."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.proceedings.course import proceedings
from evaluation.cycle.meeting.queries import attendance_of, open_step
from evaluation.cycle.single.actions import prepare_phones
from tests.evaluation.cycle.single.typed import NAMES, day, hold

pytestmark = [pytest.mark.django_db, pytest.mark.slow]


@pytest.fixture
def sheet(people, signed_in):
    client = signed_in(people.insider)
    meeting = hold(client, voting_by="phone", day=day(0), voters="6")
    prepare_phones(meeting=meeting, by=people.insider)
    meeting.refresh_from_db()

    def press(route="short_step", **typed):
        return client.post(reverse(route, args=[meeting.code]), {"step": open_step(meeting).key} | typed)

    return meeting, press


@pytest.mark.parametrize(("count", "present"), [(0, 0), (5, 5), (6, 6), (7, 0)])
def test_no_more_are_counted_than_the_vote_was_prepared_for(sheet, count, present):
    meeting, press = sheet
    assert press(count=count).status_code == (302 if present else 422)
    assert attendance_of(meeting).present == present


def test_somebody_who_is_evaluated_cannot_scrutinise(sheet):
    meeting, press = sheet
    press(count=6)
    refused = press("name_officers", officer0="简票", officer1=NAMES[0], no_relative="on")
    assert f"{NAMES[0]}是本次评议的对象" in refused.text
    assert 'value="简票"' in refused.text
    assert open_step(meeting).kind == "scrutineers"


def test_all_reports_at_once_stop_at_somebody_who_did_not_come(sheet):
    meeting, press = sheet
    press(count=6, missing=meeting.attendees.get(name=NAMES[2]).code)
    press("name_officers", officer0="简票", officer1="王兰", no_relative="on")
    press()
    assert open_step(meeting).key == "report:3"
    press(step="report:1")  # from a page that the meeting has left behind
    assert open_step(meeting).key == "report:3"


@pytest.fixture
def at_absent(sheet):
    meeting, press = sheet
    press(count=6, missing=meeting.attendees.get(name=NAMES[0]).code)
    assert "实到6人。现在开会" in sentence(meeting, open_step(meeting))
    press("name_officers", officer0="简票", officer1="王兰", no_relative="on")
    return sheet


def named(meeting, kind):
    return [row.name for row in proceedings(meeting)[kind]]


@pytest.mark.parametrize(("choice", "kind"), [("came", "reporting"), ("written", "written"), ("left_out", "left_out")])
def test_the_clerk_says_what_becomes_of_somebody_absent(at_absent, choice, kind):
    meeting, press = at_absent
    press("do_step")
    press()
    assert open_step(meeting).key == "report:1"
    press(absent=choice)
    press()
    assert open_step(meeting).kind == "questions"
    assert [each for each in ("reporting", "written", "silent", "left_out") if NAMES[0] in named(meeting, each)] == [
        kind
    ]
    assert proceedings(meeting)["opened"]


def test_somebody_who_was_left_out_and_arrives_is_put_back(at_absent):
    meeting, press = at_absent
    code = meeting.deputies.first().assessment.code
    press(absent="left_out")
    press(back_in=code)
    assert (open_step(meeting).key, named(meeting, "left_out")) == ("report:1", [])
