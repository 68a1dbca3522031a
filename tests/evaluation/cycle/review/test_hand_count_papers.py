"""Minutes and letters after a count by hand say what the office stated, and no more."""

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.papers import render
from evaluation.cycle.archive.papers.year import result_bulletin
from evaluation.cycle.meeting.actions.attendees import invite_attendees
from evaluation.cycle.meeting.attendees.invitees import Invitee
from evaluation.cycle.meeting.forms.changes import AfterwardsForm
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.papers.scheme import implementation_plan
from evaluation.cycle.result.follow_up.actions import publish_results
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.outgoing import cover_letter
from evaluation.cycle.result.papers.results import feedback_letter
from tests.evaluation.cycle.archive.test_report_upward import rule
from tests.evaluation.cycle.ballots.counted import page_text, record
from tests.evaluation.cycle.review.reviews import rate, running_review
from tests.evaluation.cycle.single.typed import day, hold, paper
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow
MINUTES = ("meeting_record", "meeting_summary")


def said(facts):
    return "".join(lines_of(render(facts)))


def test_the_minutes_name_the_guests_and_the_leader_who_comments(people, signed_in):
    clerk, leader = signed_in(people.insider), {"commenting_leader": "沈长河"}
    meeting = hold(clerk, reporting="柳承安", day=day(0), leadership_remarks="on", **leader)
    invite_attendees(meeting=meeting, people=[Invitee("许志强", "镇党委副书记")], by=people.insider)
    record(clerk, meeting, 30, (20, 10), **leader)
    for kind in MINUTES:
        words = paper(clerk, meeting, kind)
        assert ("镇党委副书记许志强" in words, "沈长河作了点评。" in words, "表态" in words) == (True, True, False)


def test_a_leader_who_did_not_comment_is_struck_out_with_the_tally(people, signed_in):
    clerk = signed_in(people.insider)
    meeting = hold(clerk, reporting="柳承安", day=day(0), leadership_remarks="on", commenting_leader="沈长河")
    field = clerk.get(reverse("record_tally", args=[meeting.code])).context["form"]["commenting_leader"]
    assert (field.is_hidden, field.value(), "无人点评的，请清空" in field.help_text) == (False, "沈长河", True)
    record(clerk, meeting, 30, (20, 10), commenting_leader="")
    assert "沈长河" not in paper(clerk, meeting, "meeting_record")
    assert not AfterwardsForm(meeting=Meeting.objects.get())["commenting_leader"].is_hidden


def test_the_minutes_of_a_review_say_nothing_of_speeches_that_were_not_recorded(people, signed_in):
    rate(running_review(people.insider), people.insider, 20)
    for kind in MINUTES:
        words = paper(signed_in(people.insider), Meeting.objects.get(), kind)
        assert ("测评" in words, "调查报告" in words, "表态" in words, "点评" in words) == (True, False, False, False)


def test_a_review_asks_for_its_publication_and_the_bulletin_counts_all_who_reported(people, signed_in):
    plan = running_review(people.insider)
    rate(plan, people.insider, 20)
    rule(plan, published_later=True)
    asks = reverse("publish_results", args=[plan.code])
    assert asks in signed_in(people.insider).get(reverse("review", args=[plan.code])).text
    publish_results(plan=plan, day=timezone.localdate(), way="网站", by=people.insider)
    whole, withheld = result_bulletin(plan), Result.objects.last()
    Result.objects.filter(pk=withheld.pk).update(publication=None)
    part = result_bulletin(plan)
    assert (part.business, len(part.results), part.unpublished) == (whole.business, len(whole.results) - 1, 1)
    assert withheld.assessment.subject.name not in said(part)


def test_letters_hand_over_no_opinions_where_there_are_none(people):
    rate(running_review(people.insider), people.insider, 5)
    result = Result.objects.last()
    assert "现将测评结果交你单位" in said(feedback_letter(result))
    assert "请对照测评结果制定整改方案" in said(cover_letter(result))
    result.feedback_text = "水渠年久失修。"
    assert "现将测评结果和评议意见交你单位" in said(feedback_letter(result))
    assert "请对照评议意见制定整改方案" in said(cover_letter(result))


def test_the_plan_of_a_review_states_the_days_that_its_letters_give(people):
    assert "30日内对照评议意见" in said(implementation_plan(running_review(people.insider)))


@pytest.mark.parametrize(("name", "link"), [("", "填写记录人"), ("林芳", "变更会议安排")])
def test_the_minute_taker_is_asked_for_until_there_is_one(people, signed_in, name, link):
    clerk = signed_in(people.insider)
    meeting = hold(clerk, reporting="柳承安", day=day(0))
    record(clerk, meeting, 30, (20, 10), minute_taker=name)
    page = page_text(clerk, "single_meeting", meeting.code)
    assert f'{reverse("change_meeting", args=[meeting.code])}">{link}' in page
