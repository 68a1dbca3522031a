"""The minutes tell each step of the agenda as far as it is known, and the news brief each opinion."""

import pytest

from documents.papers import render
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.papers.minutes import meeting_record, meeting_summary
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.result.papers.outgoing import news_brief
from tests.evaluation.cycle.result.sheets import days_ago
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("minutes", [meeting_record, meeting_summary])
def test_an_unrecorded_step_has_no_sentence_and_a_guest_has_his_name(town, minutes):
    town(sequence=["investigation", "report", "questions", "vote", "pledge"]).meets()
    meeting = Meeting.objects.get()
    meeting.attendees.create(name="路远", title="县委副书记", votes=False, presence="present")
    text = "\n".join(lines_of(render(minutes(meeting))))
    assert [step for step in ("听取调查报告", "提问和评议", "表态发言") if step in text] == []
    assert ("调查报告" in text, "县委副书记路远" in text) == (False, True)


def test_a_referred_opinion_is_counted_without_its_words(town):
    here = town().meets()
    for text, state in (("路不平", "kept"), ("他收了红包", "referred")):
        Opinion.objects.create(assessment=here.tang, channel="visit", heard_on=days_ago(30), text=text, state=state)
    text = "".join(lines_of(render(news_brief(Meeting.objects.get()))))
    assert ("意见2条。上述意见中，有1条转交有关机关处理。" in text, "红包" in text) == (True, False)
