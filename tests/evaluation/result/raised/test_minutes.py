"""The minutes tell each step of the agenda as far as it is known."""

import pytest

from documents.papers import render
from evaluation.meeting.models import Meeting
from evaluation.meeting.papers.minutes import meeting_record, meeting_summary
from tests.golden.reading_back import lines_of

pytestmark = pytest.mark.slow


@pytest.mark.parametrize("minutes", [meeting_record, meeting_summary])
def test_an_unrecorded_step_is_neither_left_out_nor_asserted_and_a_guest_has_his_name(town, minutes):
    town(sequence=["investigation", "report", "questions", "vote", "pledge"]).meets()
    meeting = Meeting.objects.get()
    meeting.attendees.create(name="路远", title="县委副书记", votes=False, presence="present")
    text = "\n".join(lines_of(render(minutes(meeting))))
    assert [step for step in ("听取调查报告", "提问和评议", "表态发言") if f"会议议程安排了{step}。" not in text] == []
    assert ("听取了调查报告" in text, "听取了表态发言" in text, "县委副书记路远" in text) == (False, False, True)
