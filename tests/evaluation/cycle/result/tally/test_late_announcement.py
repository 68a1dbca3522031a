"""An announcement that is entered after the day of the meeting bears the day on which it was made."""

from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.queries import time_to_object_from
from evaluation.cycle.result.tally.typing_mistakes import was_given_out
from tests.evaluation.cycle.ballots.counted import page_text
from tests.evaluation.cycle.result.tally.test_hall_count import held, opened, tied
from tests.evaluation.cycle.single.typed import day
from tests.people import sign_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow
LABEL = "宣布日期"


def weeks_later():
    return time_machine.travel(timezone.now() + timedelta(days=21))


@pytest.fixture
def meeting(people):
    clerk = sign_in(people.insider)
    meeting = held(clerk)
    assert LABEL not in opened(clerk, meeting)().text + page_text(clerk, "results", meeting.code)
    return meeting


@pytest.mark.parametrize("days", [0, 2, 21])
def test_the_stated_day_is_kept_and_the_time_to_object_runs_from_the_entry(people, meeting, days):
    stated = day(days)
    with weeks_later():
        clerk = sign_in(people.insider)
        assert all(LABEL in page_text(clerk, page, meeting.code) for page in ("results", "count_ballots"))
        clerk.post(reverse("announce_results", args=[meeting.code]), {"announced_on": stated})
        tally, result = RecordedTally.objects.get(), Result.objects.first()
        assert (tally.notified_on, tally.announced_at_meeting) == (stated, days == 0)
        assert (timezone.localdate(result.notified_at), time_to_object_from(result)) == (stated, day(0))
        assert was_given_out(tally)


def test_a_missing_or_impossible_day_is_asked_for_again(people, meeting):
    wrong_days = "", day(-1), day(22)
    with weeks_later():
        clerk = sign_in(people.insider)
        for stated in wrong_days:
            page = clerk.post(reverse("announce_results", args=[meeting.code]), {"announced_on": stated})
            assert not Result.objects.exclude(notified_at=None).exists()
            assert LABEL in page.text


def test_the_day_of_a_run_off_reaches_its_first_vote(people):
    clerk, stated = sign_in(people.insider), day(0)
    _first, _words, run_off = tied(clerk)
    opened(clerk, run_off)(ballots="10*3\n01*5")
    with weeks_later():
        sign_in(people.insider).post(reverse("announce_results", args=[run_off.code]), {"announced_on": stated})
    assert set(RecordedTally.objects.values_list("notified_on", "announced_at_meeting")) == {(stated, True)}


@pytest.mark.parametrize("page", ["results", "count_ballots"])
def test_a_refused_day_is_put_right_on_the_page(people, meeting, page):
    wrong, right = str(day(-1)), str(day(0))
    with weeks_later():
        tab = Tab(sign_in(people.insider), reverse(page, args=[meeting.code]), "announced_on")
        tab = tab.enter("announced_on", wrong).press()
        assert ("会议召开的日期" in tab.refusal, tab["announced_on"]) == (True, [wrong])
        tab.enter("announced_on", right).press()
    assert RecordedTally.objects.get().announced_at_meeting


def test_a_page_without_the_field_is_asked_for_the_day_once_the_meeting_is_past(people, meeting):
    with weeks_later():
        page = sign_in(people.insider).post(reverse("announce_results", args=[meeting.code]))
        assert (page.status_code, 'name="announced_on"' in page.text) == (422, True)
        assert RecordedTally.objects.get().notified_on is None
