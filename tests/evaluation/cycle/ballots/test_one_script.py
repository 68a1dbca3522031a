"""A 票决 that ties twice: the screens, the Word script and the minutes tell one story."""

import re

import pytest
from django.urls import reverse
from lxml import etree

from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.single.actions import prepare_phones
from tests.evaluation.cycle.ballots.counted import add_vote, record
from tests.evaluation.cycle.single.test_ordinary_events import Day
from tests.evaluation.cycle.single.typed import day, hold, pack, paper

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PROJECTS = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "committee"}
STORY = (
    "养老：赞成4票.*待定",
    "现在对并列者进行再次投票",
    "养老：赞成3票.*待定",
    "现在对并列者进行第三次投票",
    "托育：赞成4票",
    "确定的项目是：修路；托育。",
    "现在散会",
)
TOLD_IN_MINUTES = (
    "因并列进行了再次投票，修路得6票、养老得3票、托育得3票，仍有并列。",
    "因并列进行了第三次投票，托育得4票、养老得2票，以得票多者在前。",
)


def decision(clerk, **typed):
    return hold(clerk, reporting="修路\n养老\n托育", voters="6", day=day(0), **PROJECTS | typed)


def page_of(clerk, route, meeting):
    return etree.HTML(clerk.get(reverse(route, args=[meeting.code]), follow=True).text)


def chair_reads(clerk, route, meeting):
    texts = page_of(clerk, route, meeting).xpath("//*[contains(@class, 'script')]//text()")
    return [text.strip() for text in texts if text.strip()]


def by_phone(clerk, people):
    """Return the meeting, and what its run sheets gave the chair from the first result to the close."""
    meeting, read = decision(clerk, voting_by="phone"), []
    prepare_phones(meeting=meeting, by=people.insider)
    vote = first = Day(clerk, meeting).print().begin()
    first.press()
    for ballots in (["00-", "0-0", "-00"] * 2, ["00-", "0-0"] * 3, ["0-", "-0", "-0"] * 2):
        if read:
            assert page_of(clerk, "run_sheet", meeting).xpath("//button[@class='primary']/text()") == ["再次投票"]
            first.press("add_vote", run_off="yes")
            vote = Day(clerk, Meeting.objects.latest("pk")).print()
        vote.open()
        vote.cast(*ballots)
        vote.count()
        read += chair_reads(clerk, "run_sheet", vote.meeting)
        vote.press("announce_results", back="run_sheet")
        read += chair_reads(clerk, "run_sheet", meeting)
    first.press("do_step")
    return meeting, read


def on_paper(clerk, _people):
    """Return the meeting, and what the page of each count gave the chair."""
    vote = meeting = decision(clerk)
    read = []
    for votes in ((4, 4, 4), (6, 3, 3), (2, 4)):
        vote = add_vote(clerk, meeting, run_off="yes") if read else vote
        record(clerk, vote, 6, *zip(votes))
        read += chair_reads(clerk, "count_ballots", vote)
    return meeting, read


@pytest.mark.parametrize("play", [by_phone, on_paper])
def test_a_decision_that_ties_twice_has_the_same_sentences_on_the_screen_and_in_word(clerk, people, play):
    meeting, read = play(clerk, people)
    said = "\n".join(read)
    assert re.search(".*".join(STORY), said, re.DOTALL), said
    assert (said.count("确定的项目是"), said.count("散会")) == (1, 1)

    script = paper(clerk, meeting, "host_script").partition("（监票人签字并报告后）\n")[2].splitlines()
    headings_and_directions = re.compile(r"（|\w、|再次投票$|第三次投票$")
    assert [line for line in script if line and not headings_and_directions.match(line)] == read

    for kind in ("meeting_record", "result_sheet"):
        assert re.search(".*".join(TOLD_IN_MINUTES), paper(clerk, meeting, kind), re.DOTALL), kind
    assert "投票" not in paper(clerk, meeting, "meeting_record").partition("主持人宣布散会")[2]
    assert ("主持人宣布散会" in paper(clerk, meeting, "meeting_record")) == (play is by_phone)


def test_the_pack_of_a_decision_provides_for_a_tie(clerk):
    meeting = decision(clerk)
    printed, ballot = pack(clerk, meeting), paper(clerk, meeting, "run_off_ballot")
    assert printed.count("表决票（再次投票）") == 6 + 2
    assert ("本次应选" in ballot, "修路" in ballot) == (True, False)
    assert re.search("如因并列不能确定结果.*确定的项目是：.*现在散会", printed, re.DOTALL)
    assert "再次投票" not in pack(clerk, hold(clerk, day=day(0)))


def test_spare_slips_are_kept_while_they_may_be_needed(clerk):
    script = paper(clerk, decision(clerk, voting_by="both"), "host_script")
    assert "剩余的请监票人清点保管，开箱计票前当众剪角作废。" in script
