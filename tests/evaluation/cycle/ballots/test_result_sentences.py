"""The sentences around the figures are true of the ballot and the boxes that were used."""

import re
from dataclasses import replace
from io import BytesIO

import pytest
from django.urls import reverse
from openpyxl import load_workbook

from documents.papers import render
from evaluation.cycle.archive.papers.year import result_bulletin
from evaluation.cycle.meeting.actions.run_sheet import word_host
from evaluation.cycle.meeting.papers.script import host_script
from evaluation.cycle.meeting.presenters.step_words import sentence
from evaluation.cycle.meeting.queries import steps_for
from evaluation.cycle.meeting.steps import RunSheetStep
from evaluation.cycle.result.actions import announce_results
from evaluation.cycle.result.models import RemarkState
from evaluation.cycle.result.papers.results import feedback_letter, result_sheet, tally_sheet
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.single.forms import usual_title
from tests.evaluation.cycle.ballots.counted import add_vote, hold_with, page_text, record
from tests.evaluation.cycle.ballots.test_by_phone import SCORED, SCORES, certified, made
from tests.evaluation.cycle.review.test_reviews import again, failed_review
from tests.evaluation.cycle.review.words import main_of
from tests.evaluation.cycle.single.typed import day, hold, paper
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


def test_the_agenda_of_a_vote_by_scores_names_its_criteria_and_no_grades(clerk):
    meeting = hold_with(clerk, "", 2, ballot_kind="score", criteria="德 50\n绩 50")
    agenda = paper(clerk, meeting, "agenda")
    assert "对德（满分50分）、绩（满分50分）打分" in agenda
    assert "等次" not in agenda


def said(facts):
    return "\n".join(lines_of(render(facts)))


def test_the_minutes_of_two_halls_give_the_ballots_of_both(clerk):
    first = hold_with(clerk, "", 1, voter_groups="主会场\n分会场")
    second = add_vote(clerk, first, group="分会场", voters=6)
    record(clerk, first, 19, (16, 3))
    assert "本会场发出测评票19张，收回19张" in paper(clerk, first, "meeting_summary")
    record(clerk, second, 6, (4, 2))
    for kind in ("meeting_summary", "meeting_record"):
        minutes = paper(clerk, first, kind)
        assert "合计发出测评票25张，收回25张" in minutes
        assert "主会场19张、分会场6张" in minutes
        assert " | 20 | 5 | " in minutes


def test_the_sheet_of_a_joint_count_names_each_way_of_counting(hall, clerk):
    groups = [{"name": "常委", "weight": "3"}, {"name": "群众", "weight": "1"}]
    first = certified(made(hall, replace(SCORES, trim=0), voter_groups=groups).to_speeches().speak(), SCORED)
    public = add_vote(clerk, first.meeting, group="群众", voters=9)
    record(clerk, public, 9, *[(450, 270)] * 2, notified="not_yet")
    result, _other = announce_results(meeting=first.fresh(), by=first.by)
    sheet = said(result_sheet(first.fresh()))
    assert "常委为手机扫码投票，电子计票；群众为人工计票" in sheet
    for facts in (feedback_letter(result), result_bulletin(first.plan)):
        assert ("群众为纸质投票" in facts.way, "电子计票" in said(facts)) == (True, False)
    assert "本会场共印制投票码" in sheet
    assert "群众" not in said(tally_sheet(first.fresh()))


def test_a_further_rating_without_a_computer_has_no_word_of_phone_votes(insider):
    meeting = again(failed_review(insider)[0], insider, 0)
    meeting.voting_by = ""  # as after a first rating that was only recorded
    assert re.findall("手机投票|扫描|投票码|票数为零", said(host_script(meeting))) == []


def test_a_way_of_voting_that_nobody_has_chosen_is_not_stated(hall, db):
    assert re.findall("手机投票|扫描|投票码|票数为零", said(host_script(hall("county").meeting))) == []


def test_a_default_quorum_of_voters_is_not_called_a_rule(hall, db):
    here = hall("town").prepare()
    here.meeting.plan.parameters["quorum"]["source"] = "default"
    assert "规定" not in said(host_script(here.meeting))
    here.meeting.plan.parameters["quorum"]["source"] = "scheme"
    assert "达到规定的" in said(host_script(here.meeting))


def test_the_script_of_a_mixed_vote_hands_out_the_codes(clerk):
    script = paper(clerk, hold(clerk, voting_by="both"), "host_script")
    assert "用手机的抽取一个投票码，其他人领取一张纸质测评票" in script
    assert "每人一张" not in script


def test_the_printed_script_has_the_words_of_the_run_sheet_and_the_offices_own(hall, db):
    here = hall("county").to_speeches()
    own = {"sign_in": "请入座。", "report": "有请{{姓名}}。", "close_vote": "已投{{已投}}票。"}
    word_host(congress=here.people.town, words=own, by=here.by)
    script = said(host_script(here.fresh()))
    assert all(words in script for words in ("请入座。", "有请唐小溪。", "已投____票。"))
    for step in steps_for(here.meeting):
        assert step.kind in {"questions", "close_vote"} or sentence(here.fresh(), step) in script, step


@pytest.mark.parametrize("ballot", [{"ballot_kind": "choose", "seats": 2}, {"ballot_kind": "for_against"}])
def test_a_vote_on_projects_speaks_of_neither_rating_nor_improvement(clerk, people, ballot):
    word_host(congress=people.town, words={"close": "希望各位代表改进不足。"}, by=people.insider)
    meeting = hold(clerk, title=usual_title(), reporting="修路\n养老\n托育", day=day(0), subjects="matter", **ballot)
    texts = [paper(clerk, meeting, kind) for kind in ("agenda", "host_script", "ballot", "blank_result_sheet")]
    assert "对3个候选项目进行票决" in texts[1]
    texts += [sentence(meeting, RunSheetStep(kind, 1)) for kind in ("report", "questions")]
    record(clerk, meeting, 30, *((votes, 30 - votes) for votes in (25, 20, 10)))
    texts += [paper(clerk, meeting, kind) for kind in ("meeting_record", "meeting_summary", "result_sheet")]
    texts += [said(feedback_letter(results_of(meeting)[0])), main_of(page_text(clerk, "wall", meeting.code))]
    assert "票决结果" in texts[-1]
    assert re.findall(".{0,6}(?:测评|评议|述职|等次|改进|整改).{0,6}", "\n".join(texts)) == []


def test_the_page_that_offers_the_letters_shows_unread_comments(clerk):
    meeting = hold_with(clerk, "", 1)
    record(clerk, meeting, 30, (30,))
    assessment = results_of(meeting)[0].assessment
    asking = "choose which to share"
    clerk.post(reverse("set_language"), {"language": "en"})
    assert asking not in page_text(clerk, "single_meeting", meeting.code)
    assessment.voter_remarks.create(text="多来走访", state=RemarkState.UNREAD)
    assert asking in page_text(clerk, "single_meeting", meeting.code)


def test_nobody_is_listed_as_absent_from_a_meeting_without_check_in(clerk):
    meeting = hold_with(clerk, "", 1)
    record(clerk, meeting, 30, (30,))
    sheet = load_workbook(BytesIO(clerk.get(reverse("attendees", args=[meeting.code]), {"format": "xlsx"}).content))
    cells = {cell for row in sheet.worksheets[0].values for cell in row}
    assert ("未记录" in cells, "未到" in cells) == (True, False)
