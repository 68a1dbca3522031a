"""The screens and the Word script have the same lines, also at a 票决 that ties twice."""

import re
from functools import partial

import pytest
from django.urls import reverse
from lxml import etree

from documents.statements.count import BLANK
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.presenters.wall import scene_of
from evaluation.cycle.meeting.queries import open_step
from evaluation.cycle.single.actions import prepare_phones
from tests.evaluation.cycle.ballots.counted import add_vote, record
from tests.evaluation.cycle.single.test_ordinary_events import Day
from tests.evaluation.cycle.single.typed import day, hold, pack, paper

pytestmark = [pytest.mark.django_db, pytest.mark.slow]
PROJECTS = {"subjects": "matter", "ballot_kind": "choose", "seats": 2, "evaluators": "committee"}
NOT_SPOKEN = re.compile(r"（|\w、|再次投票$|第三次投票$|主持人：")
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
        assert not page_of(clerk, "run_sheet", meeting).xpath("//button[@name='run_off']")
        assert clerk.post(reverse("add_vote", args=[meeting.code]), {"run_off": "yes"}).status_code != 302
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
    assert [line for line in script if line and not NOT_SPOKEN.match(line)] == read

    assert [vote.title.rpartition("（")[2] for vote in meeting.additions.order_by("pk")] == [
        "再次投票）",
        "第三次投票）",
    ]
    for kind in ("meeting_record", "result_sheet"):
        assert re.search(".*".join(TOLD_IN_MINUTES), paper(clerk, meeting, kind), re.DOTALL), kind
    assert "投票" not in paper(clerk, meeting, "meeting_record").partition("主持人宣布散会")[2]
    assert ("主持人宣布散会" in paper(clerk, meeting, "meeting_record")) == (play is by_phone)


def spoken_in_word(clerk, meeting):
    script = paper(clerk, meeting, "host_script").partition("（会前）\n")[2].splitlines()
    return [line for line in script if line and (line.startswith("主任、") or not NOT_SPOKEN.match(line))]


def read_at_each_step(clerk, meeting, complete):
    """Return the lines of each step. `complete` does what a kind of step needs; else its button is pressed."""
    read, walls = [], []
    while step := open_step(meeting):
        if step.kind == "scrutineers" and "officers" in complete:
            complete["officers"]()
        read += chair_reads(clerk, "run_sheet", meeting)
        if step.kind == "questions":
            walls.append(scene_of(meeting).words)
        complete.get(step.kind, lambda: None)()
        if open_step(meeting) == step:
            route = {"announce": "announce_results", "private": "keep_results_private"}.get(step.kind, "do_step")
            assert clerk.post(reverse(route, args=[meeting.code]), {"step": step.key}).status_code == 302, step
        meeting.refresh_from_db()
    assert len(walls) <= 1, "the wall takes the questions once"
    return read


@pytest.mark.parametrize("announce", ["on_the_spot", "private"])
@pytest.mark.parametrize(
    ("scheme", "rules"),
    [
        ("town", {}),
        ("county", {}),
        ("county", {"sequence": ["investigation", "report", "vote", "questions", "pledge"]}),
    ],
)
def test_the_full_run_sheet_has_every_line_of_the_script_in_its_order(hall, clerk, scheme, rules, announce):
    here = hall(scheme, announce=announce, **rules).prepare().call().arrive()
    complete = {
        "officers": here.enrol,
        "slips": here.hand_out,
        "open_vote": lambda: open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by),
        "close_vote": lambda: here.cast(*["01"] * 6).count(),
        "certify": here.certify,
    }
    assert read_at_each_step(clerk, here.meeting, complete) == spoken_in_word(clerk, here.meeting)


OCCASIONS = {
    "deputies": {"leadership_remarks": "on"},
    "private": {"announce": "private"},
    "departments": {"subjects": "department", "evaluators": "committee"},
    "projects": PROJECTS | {"held_by": "organiser"},
    "session": PROJECTS | {"held_by": "session", "evaluators": ""},
}


@pytest.mark.parametrize("occasion", OCCASIONS)
def test_the_short_run_sheet_has_every_line_of_the_script_in_its_order(clerk, people, occasion):
    typed = {"reporting": "甲样例\n乙样例\n丙样例", "voters": "6", "day": day(0), "voting_by": "phone"}
    meeting = hold(clerk, **typed | OCCASIONS[occasion])
    prepare_phones(meeting=meeting, by=people.insider)
    here = Day(clerk, meeting).print()
    end = partial(here.confirm, destroyed="on", spares=2)
    complete = {
        "sign_in": lambda: here.press(count=6),
        "scrutineers": lambda: here.press("name_officers", officer0="简票", officer1="王兰", no_relative="on"),
        "slips": lambda: here.press(count=6),
        "open_vote": here.confirm,
        "close_vote": lambda: here.cast(*["00-" if "held_by" in OCCASIONS[occasion] else "001"] * 6) or end(),
        "certify": here.confirm,
    }
    read = read_at_each_step(clerk, meeting, complete)
    blank = BLANK * 2
    word = "\n".join(spoken_in_word(clerk, meeting)).replace("简票", blank).replace("王兰", blank).splitlines()
    assert read == word


@pytest.mark.parametrize("occasion", OCCASIONS)
def test_after_a_count_on_paper_the_screen_has_the_lines_of_the_script(clerk, occasion):
    meeting = hold(clerk, **{"reporting": "甲样例\n乙样例\n丙样例", "voters": "6", "day": day(0)} | OCCASIONS[occasion])
    record(clerk, meeting, 6, *([(6,), (5,), (1,)] if "held_by" in OCCASIONS[occasion] else [(4, 1, 1)] * 3))
    read = chair_reads(clerk, "count_ballots", meeting)
    assert "收回6张" in read[0]
    assert "\n".join(read) in "\n".join(spoken_in_word(clerk, meeting))


def test_a_stored_meeting_that_is_past_its_reports_is_not_sent_back_to_the_questions(hall):
    here = hall().to_speeches().speak().hand_out().do("slips")
    here.meeting.steps_done.filter(step="questions").delete()
    assert here.open_kind == "open_vote"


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
