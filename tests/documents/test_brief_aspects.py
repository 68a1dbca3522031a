"""The news brief names only duties that the plan's content items have."""

from dataclasses import replace

from documents.samples import sample
from documents.statements.news import outcome


def test_studying_the_law_is_no_training_and_the_session_is_a_meeting():
    items = ("学习宣传和贯彻执行宪法、法律、法规的情况", "参加人代会期间审议各项工作报告的情况")
    assert "围绕出席会议等方面" in outcome(replace(sample("news_brief", "town"), items=items))
