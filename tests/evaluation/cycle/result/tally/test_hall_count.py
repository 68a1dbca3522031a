"""Counting in the hall: piles, a second entry in any order, and the chair's words at the end."""

import re

import pytest
from django.urls import reverse

from evaluation.cycle.meeting.actions.prepare import set_agenda
from evaluation.cycle.meeting.models import RecordedTally
from evaluation.cycle.result.models import Result
from evaluation.cycle.single.counts import withdraw_tally
from tests.evaluation.cycle.ballots.counted import add_vote, page_text
from tests.evaluation.cycle.single.typed import day, hold, pack, paper, words_in
from tests.tabs import Tab

pytestmark = pytest.mark.slow
PILES = "11*3\n２１×２\n30\n**2"


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def held(clerk, **changed):
    return hold(clerk, **{"reporting": "柳承安、石晚晴", "day": day(0), "voters": "9", "rule": "majority"} | changed)


def opened(clerk, meeting, **chosen):
    """A function that sends the page as it was shown, with what is typed."""
    address = reverse("count_ballots", args=[meeting.code])
    form = clerk.get(address, chosen).context["form"]
    shown = {field.html_name: field.value() for field in form if field.value() is not None}
    heads = {"present": 8, "issued": 8, "returned": 8, "scrutineers": "简票、王兰", "ballots": PILES}
    return lambda **typed: clerk.post(address, shown | heads | typed, follow=True)


def votes():
    return {row.assessment.subject.name: row.counts for row in RecordedTally.objects.get().rows.all()}


def test_piles_end_in_the_chairs_words_before_anything_is_announced(clerk):
    meeting = held(clerk)
    page = opened(clerk, meeting)()
    assert votes() == {"柳承安": [3, 2, 1], "石晚晴": [5, 0, 0]}
    assert not Result.objects.exclude(notified_at=None).exists()
    for words in (page.text, paper(clerk, meeting, "host_script")):
        assert "收回8张" in words
        assert "“满意”3票、“基本满意”2票、“不满意”1票" in words
        assert "____票" not in words
    assert "由主持人当场宣布" in paper(clerk, meeting, "result_sheet")
    assert "满意" not in clerk.get(reverse("wall", args=[meeting.code])).text
    clerk.post(reverse("announce_results", args=[meeting.code]))
    assert RecordedTally.objects.get().announced_at_meeting


def test_private_results_are_not_in_the_chairs_words(clerk):
    meeting = held(clerk, announce="private")
    for words in (opened(clerk, meeting)().text, paper(clerk, meeting, "host_script")):
        assert ("收回8张" in words, "“满意”3票" in words, "主持人已宣布" in words) == (True, False, False)


def test_a_second_entry_is_checked_in_any_order(clerk):
    send = opened(clerk, held(clerk))
    assert send(ballots_again="30\n11", check_only="yes").json()["wrong"] == {}
    assert "31 × 1" in send(ballots_again="11\n31", check_only="yes").json()["wrong"]["ballots_again"]
    assert "还少：21 × 2" in send(ballots_again="99\n30\n*\n11*3").text
    assert not RecordedTally.objects.exists()
    send(ballots_again="99\n21\n11\n30\n*\n11*2\n21")
    assert RecordedTally.objects.get().times_typed == 2


@pytest.mark.parametrize(
    ("typed", "field"),
    [
        ({"ballots": "11*7"}, "returned"),
        ({"ballots": "11*0"}, "ballots"),
        ({"ballots": "11*9999\n12*9999"}, "ballots"),
        ({"ballots": ""}, "ballots"),
    ],
)
def test_a_count_that_cannot_be_right_comes_back_as_typed(clerk, typed, field):
    page = opened(clerk, held(clerk))(**typed)
    form = page.context["form"]
    assert (page.status_code, list(form.errors), form["ballots"].value()) == (422, [field], typed["ballots"])


def test_marks_stay_with_their_names_when_the_agenda_is_reordered_meanwhile(people, clerk):
    meeting = held(clerk)
    send = opened(clerk, meeting)
    set_agenda(meeting=meeting, assessments=meeting.plan.assessments.order_by("-order"), by=people.insider)
    send()
    assert votes()["柳承安"] == [3, 2, 1]


def test_somebody_who_is_not_rated_takes_no_key(clerk):
    meeting = held(clerk)
    opened(clerk, meeting, **{f"{meeting.deputies.first().assessment.code}-row": "not_rated"})(ballots="2*8")
    assert votes() == {"石晚晴": [0, 8, 0]}


def test_a_count_that_is_typed_on_a_later_day_asks_whether_it_was_announced(clerk):
    opened(clerk, held(clerk, day=day(-2)))()
    assert RecordedTally.objects.get().notified_on == day(-2)


def test_the_script_with_the_figures_is_not_the_one_that_was_printed_blank(clerk):
    meeting = held(clerk)
    assert "收回____张" in pack(clerk, meeting)
    link = re.search(r'href="([^"]+)">填好票数的主持词', opened(clerk, meeting)().text)
    assert "“满意”3票、“基本满意”2票、“不满意”1票" in words_in(clerk.get(link[1]))
    assert "收回____张" in paper(clerk, meeting, "host_script")  # the archive keeps what was used in the hall


def test_the_wall_waits_for_the_announcement(clerk):
    meeting = held(clerk)
    opened(clerk, meeting)()
    wall = page_text(clerk, "wall", meeting.code)
    assert ("即将宣布" in wall, "会议结束" in wall) == (True, False)


def tied(clerk):
    """The first vote, its read-out, and the run-off."""
    first = held(clerk, subjects="matter", ballot_kind="choose", seats=1, reporting="修路\n养老", rule="votes")
    words = opened(clerk, first)(ballots="10*4\n01*4", tellers="林芳", chief="钱素芬").text
    return first, words, add_vote(clerk, first, run_off="yes")


def test_a_run_off_is_signed_announced_and_shown_like_any_vote(clerk):
    first, words, run_off = tied(clerk)
    assert "并列第1名，待定" in words
    clerk.post(reverse("announce_results", args=[first.code]))
    form = clerk.get(reverse("count_ballots", args=[run_off.code])).context["form"]
    assert [form[name].value() for name in ("scrutineers", "tellers", "chief")] == ["简票、王兰", "林芳", "钱素芬"]
    page = opened(clerk, run_off)(ballots="10*3\n01*5")
    assert all(part in page.text for part in ("主持人宣读", "养老：赞成5", "主持人已宣布"))
    assert clerk.get(reverse("paper", args=[first.plan.code, f"result_sheet-{run_off.code}"])).status_code == 200
    assert "在大屏显示结果" not in page_text(clerk, "single_meeting", run_off.code)
    page = clerk.post(reverse("announce_results", args=[run_off.code]), follow=True)
    assert page.context["meeting"] == first
    link = re.search(r'href="([^"]+)">在大屏显示结果', page_text(clerk, "single_meeting", run_off.code))
    assert "养老" in clerk.get(link[1]).text


def test_announcing_the_whole_result_announces_its_run_off(clerk):
    first, _words, run_off = tied(clerk)
    opened(clerk, run_off)(ballots="10*3\n01*5")
    clerk.post(reverse("announce_results", args=[first.code]))
    assert "养老" in page_text(clerk, "wall", run_off.code)


def test_entries_that_differ_name_the_odd_ballot_of_each(clerk):
    said = opened(clerk, held(clerk))(ballots_again="11*3\n21*2\n33\n**2", check_only="yes").json()["wrong"]
    assert "第一遍多出：30 × 1；第二遍多出：33 × 1" in said["ballots_again"]


@pytest.mark.parametrize("page", ["count_ballots", "results"])
def test_a_count_that_was_entered_anew_is_not_announced_from_the_page_of_the_first(people, clerk, page):
    meeting = held(clerk)
    opened(clerk, meeting)()
    tab = Tab(clerk, reverse(page, args=[meeting.code]))
    withdraw_tally(meeting=meeting, reason="录成了另一场的票", by=people.insider)
    opened(clerk, meeting)(ballots="31*8", fault="typing")
    refused = tab.press()
    assert (refused.status, Result.objects.exclude(notified_at=None).count()) == (409, 0)
    withdraw_tally(meeting=meeting, reason="又录错了", by=people.insider)
    opened(clerk, meeting)(ballots="13*8", fault="typing")
    refused = refused.press()
    assert (refused.status, Result.objects.exclude(notified_at=None).count()) == (409, 0)
    assert (refused.press().status, Result.objects.exclude(notified_at=None).count()) == (302, 2)
