"""An extra voter, spare slips, a deputy who is dropped and a tie: none of them is a fault."""

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.attendees import set_entitled
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.changes import changes_of
from evaluation.cycle.meeting.queries import agenda_of, attendance_of, open_step, poll_of
from evaluation.cycle.plan.actions.assessments import defer_assessment, rejoin_round
from evaluation.cycle.single.actions import prepare_phones
from evaluation.cycle.single.taking_back import delete_meeting
from tests.evaluation.cycle.ballots.counted import add_vote, hold_with, page_text, record, standings
from tests.evaluation.cycle.meeting.hall import ORGANISER, PIN
from tests.evaluation.cycle.single.typed import NAMES, answers, day, hold, pack, paper
from voting.actions.cast_ballot import cast_ballot
from voting.actions.print_slips import confirm_batch, print_slips
from voting.book import is_frozen
from voting.codes import new_tracker
from voting.models import Poll
from voting.queries.results import book_bytes, certified_tally, totals_bytes
from voting.verify import verify

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
FORM = "application/x-www-form-urlencoded"
USUAL = {"voting_by": "phone", "voters": "6", "reporting": "、".join(NAMES[:3])}


class Day:
    """A single meeting for six voters with eight slips, led through its pages."""

    def __init__(self, client, meeting):
        self.client, self.meeting = client, meeting

    @property
    def poll(self):
        self.meeting.refresh_from_db()
        return poll_of(self.meeting)

    def print(self):
        printed = print_slips(poll=self.poll, by=ORGANISER, count=8)
        self.slips = list(printed.secrets)
        confirm_batch(poll=self.poll, by=ORGANISER, batch_id=printed.batch_id)
        return self

    def press(self, route="short_step", status=302, **typed):
        page = self.client.post(reverse(route, args=[self.meeting.code]), {"step": open_step(self.meeting).key} | typed)
        assert page.status_code == status, page.context and page.context.get("refusal")
        return page

    def begin(self, count=6):
        self.press(count=count)
        self.press("name_officers", officer0="简票", officer1="王兰", no_relative="on")
        return self

    def confirm(self, **typed):
        first, second = self.poll.officers.all()
        pins = {"officer1": first.pk, "pin1": PIN, "officer2": second.pk, "pin2": PIN}
        self.press("officers_action", **pins, **typed)

    def open(self, count=6):
        if open_step(self.meeting).kind == "questions":
            self.press("do_step")
        self.press(count=count)
        self.confirm()

    def cast(self, *ballots):
        for slip, marks in zip(self.slips, ballots, strict=False):
            cast_ballot(code=self.poll.code, secret=slip, marks=marks, trackers=[new_tracker() for _mark in marks])

    def count(self):
        self.confirm(destroyed="on", spares=len(self.slips) - self.poll.roll.filter(drawn=True).count())
        self.confirm()


@pytest.fixture
def client(people, signed_in):
    return signed_in(people.insider)


@pytest.fixture
def printed(people, client):
    def make(**changed):
        meeting = hold(client, day=day(0), **USUAL | changed)
        prepare_phones(meeting=meeting, by=people.insider)
        return Day(client, meeting).print()

    return make


def test_one_voter_more_than_expected_takes_a_spare_slip(printed):
    here = printed()
    digest = here.poll.frozen_sha256
    here.press(count=9, status=422)
    here.begin(7).press()
    here.open(7)
    here.press("admit_voter", name="迟到")
    here.press("hand_out_slips", person=here.meeting.attendees.get(name="迟到").code)
    here.press("admit_voter", name="再来", status=409)
    here.cast(*["012"] * 8)
    here.count()
    count = certified_tally(here.poll)
    assert (count.due, count.present, count.total.valid, here.poll.frozen_sha256) == (8, 8, 8, digest)
    assert verify(book_bytes(here.poll), totals_bytes(here.poll)) == []


def test_a_higher_number_on_the_page_keeps_the_slips(printed, client):
    here = printed()
    code = here.poll.code
    page = client.post(
        reverse("revise_meeting", args=[here.meeting.code]), answers(day=day(0), **USUAL | {"voters": 7})
    )
    assert page.status_code == 302
    assert (here.poll.code, here.poll.state, here.poll.roll.filter(may_vote=True).count()) == (code, "printed", 7)


def test_a_head_count_that_was_too_high_is_taken_back(printed):
    here = printed()
    here.press(count=8)
    here.press("undo_step", step="sign_in")
    here.press(count=6)
    assert (attendance_of(here.meeting).due, here.poll.roll.filter(may_vote=True).count()) == (6, 6)
    assert is_frozen(here.poll)


def test_an_admission_is_signed_and_can_be_taken_back(printed, people):
    here = printed().begin()
    here.press("admit_voter", name=NAMES[0], status=409)
    here.press("admit_voter", name="迟到")
    here.press("admit_voter", name="迟到", status=409)
    for votes in (False, True, False):
        if votes:
            here.press("admit_voter", name="迟到")
        else:
            set_entitled(attendee=here.meeting.attendees.get(name="迟到"), votes=False, by=people.insider)
        assert (here.poll.roll.filter(may_vote=True).count(), is_frozen(here.poll)) == (6 + votes, True)
    here.poll.roll.create(order=99, name="混入")
    assert not is_frozen(here.poll)


def test_spare_slips_are_no_discrepancy(printed, client):
    here = printed().begin()
    here.press()
    here.open()
    here.cast(*["012"] * 6)
    here.confirm()
    page = page_text(client, "reconciliation", here.poll.code)
    assert ("票数对不上" in page, "还有2份未发出" in page) == (False, True)


def drop(here, by, order=2):
    about = agenda_of(here.meeting).get(order=order).assessment
    defer_assessment(assessment=about, reason="请假", by=by)
    return about


def skipped(client, here):
    return page_text(client, "vote", here.poll.code).count("hidden disabled")


def test_the_wall_does_not_call_a_deputy_who_is_absent(printed, client):
    here = printed().begin()

    def doing():
        return client.get(reverse("wall", args=[here.meeting.code])).context["scene"].words

    assert doing() == "即将述职"
    here.meeting.attendees.filter(name=NAMES[0]).update(presence="leave")
    assert doing() == "尚未到会"


def test_phones_and_the_page_of_slips_call_the_ballot_of_a_decision_as_the_chair_does(printed, client):
    here = printed(subjects="matter", ballot_kind="choose", seats=1, evaluators="committee")
    for route in ("vote", "print_slips"):
        words = page_text(client, route, here.poll.code, lang="zh-hans")
        assert ("表决票" in words, "测评票" in words) == (True, False), route


def test_phones_skip_a_deputy_who_was_dropped(printed, client, people):
    here = printed()
    pack(client, here.meeting)
    code = here.begin().poll.code
    assert skipped(client, here) == 0
    about = drop(here, people.insider)
    assert (here.poll.code, skipped(client, here)) == (code, 1)
    assert not {"meeting_notice", "agenda", "sign_in_sheet"} & set(changes_of(here.meeting).papers)
    assert "已印制的票继续有效" in page_text(client, "run_sheet", here.meeting.code)
    review = client.post(reverse("review_ballot", args=[code]), "q1=0&q3=1", content_type=FORM)
    assert [words in review.text for words in (NAMES[0], NAMES[1], 'class="missing"')] == [True, False, False]
    rejoin_round(assessment=about, reason="已到会", by=people.insider)
    assert skipped(client, here) == 0
    Poll.objects.filter(code=code).update(skipped="1")
    assert skipped(client, here) == 0, "only what the server has signed is skipped"


def test_whom_phones_may_have_skipped_does_not_return_to_the_ballot(printed, people):
    here = printed().begin()
    about = drop(here, people.insider)
    here.press()
    here.open()
    rejoin_round(assessment=about, reason="已到会", by=people.insider)
    assert agenda_of(here.meeting).count() == 2


def test_nobody_is_skipped_where_a_blank_row_voids_the_ballot(printed, client, people):
    here = printed(blank_is="invalid", void_scope="ballot").begin()
    drop(here, people.insider)
    assert skipped(client, here) == 0


@pytest.fixture
def tied(printed, client):
    first = printed(ballot_kind="choose", seats=1).begin()
    first.press()
    first.open()
    first.cast(*["0--", "-0-"] * 3)
    first.count()
    first.press("announce_results", back="run_sheet")
    first.press("add_vote", run_off="yes")
    return first, Day(client, Meeting.objects.latest("pk"))


def test_a_run_off_is_held_within_the_meeting(tied, client):
    first, again = tied
    assert (open_step(again.meeting).kind, attendance_of(again.meeting).present) == ("slips", 6)
    assert [(each.name, each.awaits_pin) for each in again.poll.officers.all()] == [("简票", False), ("王兰", False)]
    sheet = page_text(client, "run_sheet", again.meeting.code)
    assert ("并列，现在进行再次投票" in sheet, "现在开会" in sheet) == (True, False)
    first.press("do_step", status=409)
    again.print().open()
    wall = client.get(reverse("wall_now", args=[first.meeting.code]))
    assert (wall.context["scene"].kind, "再次投票" in wall.text) == ("vote", True)
    asked = {"version": wall.context["version"]}
    assert client.get(reverse("wall_now", args=[first.meeting.code]), asked).status_code == 204
    again.cast(*["0-", "-0", "-0"] * 2)
    assert client.get(reverse("wall_now", args=[first.meeting.code]), asked).status_code == 200
    again.count()
    again.press("announce_results", back="run_sheet")
    assert client.get(reverse("run_sheet", args=[again.meeting.code])).url.endswith(f"/{first.meeting.code}/run/")
    assert [(each.chosen, each.run_offs) for each in standings(first.meeting)][:2] == [(False, [2]), (True, [4])]
    assert client.get(reverse("wall", args=[first.meeting.code])).context["scene"].result.has_run_off
    first.press("do_step")
    assert {each.pin_hash for here in tied for each in here.poll.officers.all()} == {""}


def test_a_run_off_that_was_begun_by_mistake_is_deleted(tied, people):
    first, again = tied
    step, run_off = first.meeting.steps_done.count(), again.meeting.pk
    delete_meeting(meeting=again.meeting, by=people.insider)
    assert not Meeting.objects.filter(pk=run_off).exists()
    first.press("do_step")
    assert first.meeting.steps_done.count() == step + 1


def test_the_chair_has_a_script_for_a_run_off_on_paper(client):
    first = hold_with(client, None, 2, voters=6, ballot_kind="choose", seats=1)
    assert "如因并列不能确定" in paper(client, first, "host_script")
    record(client, first, 6, [3], [3])
    script = paper(client, add_vote(client, first, run_off="yes"), "host_script")
    assert "并列，现在进行再次投票" in script
    assert not [words for words in ("现在开会", "宣布开会", "同意的请举手", "散会", "签到") if words in script]
