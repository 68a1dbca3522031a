"""The 信息 after a meeting, and its way to the news."""

import re
from dataclasses import replace

import pytest
from django.urls import reverse
from django.utils import timezone

from documents.samples import sample
from evaluation.cycle.archive.filing.finals import lines_of
from evaluation.cycle.archive.models import KeptCopy
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.papers.outgoing import joint_brief, news_brief
from evaluation.outcomes.public.models import Article
from tests.evaluation.cycle.single.typed import NAMES, confirming, day, hold, sheet
from tests.people import sign_in

pytestmark = pytest.mark.slow
GOOD, POOR = NAMES[:2]


@pytest.fixture
def clerk(people, settings, tmp_path):
    settings.MEDIA_ROOT = tmp_path
    return sign_in(people.insider)


def brief_page(clerk, **changed):
    meeting = hold(clerk, reporting=f"{GOOD}、{POOR}", rule="majority", day=day(0), hour="00:00", **changed)
    told = {"notified": "not_yet"} if changed else {}
    confirming(clerk, reverse("record_tally", args=[meeting.code]), sheet(meeting, (24, 3, 1), (2, 3, 23), **told))
    page = reverse("write_paper", args=[meeting.plan.code, f"news_brief-{meeting.code}"])
    assert page in clerk.get(reverse("single_meeting", args=[meeting.code])).text
    return page


def test_one_button_makes_a_draft_news_item_that_names_nobody(clerk):
    page = brief_page(clerk)
    for _click in range(2):
        opened = clerk.post(page, {"highlights": "选民最关心村道照明。", "news": ""}, follow=True)
    article = Article.objects.get()
    assert opened.redirect_chain[-1][0] == reverse("edit_article", args=[article.code])
    assert (article.published_at, KeptCopy.objects.get().kind) == (None, "news_brief")
    assert "选民最关心村道照明。\n会议对2名代表进行民主测评。" in article.text
    assert [word for word in (GOOD, POOR, "满意") if word in article.text] == []


def test_a_poorly_rated_deputy_cannot_be_typed_in(clerk):
    page = brief_page(clerk)
    refused = clerk.post(page, {"highlights": f"{POOR}谈了养老。", "news": ""})
    assert (refused.context["refusal"].code, f"{POOR}谈了养老。" in refused.text) == ("archive.names_barred", True)
    assert not Article.objects.exists()
    assert clerk.post(page, {"highlights": f"{GOOD}获评满意。"}).status_code == 302


def test_a_private_result_cannot_be_typed_in(clerk):
    page = brief_page(clerk, announce="private")
    assert clerk.post(page, {"highlights": f"{GOOD}获评满意。"}).context["refusal"].code == "archive.names_barred"
    assert clerk.post(page, {"highlights": f"{GOOD}谈了养老。"}).status_code == 302


def test_feedback_is_promised_only_until_all_are_told_and_outdates_no_copy(clerk):
    brief_page(clerk, announce="private")
    meeting, briefs = Meeting.objects.get(), []
    for result in Result.objects.all():
        briefs.append(news_brief(meeting))
        Result.objects.filter(pk=result.pk).update(notified_at=timezone.now())
    briefs += [news_brief(meeting), joint_brief([meeting])]
    assert ["将反馈" in brief.text for brief in briefs] == [True, True, False, False]
    assert lines_of(briefs[0]) == lines_of(briefs[2])


def test_who_reported_in_writing_is_counted_and_said_to_have(clerk):
    brief_page(clerk)
    meeting = Meeting.objects.get()
    meeting.plan.assessments.filter(pk=meeting.deputies.last().assessment_id).update(delivery="written")
    for brief in (news_brief(meeting), joint_brief([meeting])):
        to_voters = replace(brief, round=sample("news_brief", "town").round)
        assert "2名人大代表向选民述职" in to_voters.headline
        assert re.search("2名.{0,5}代表向选民报告履职情况（其中1名书面述职）", to_voters.text)
        assert "1名代表以书面形式述职" in replace(brief, round=sample("news_brief", "county").round).text
