"""English pages explain each grade. What is stored stays Chinese, whoever presses the button."""

import pytest
from django.utils import translation

from evaluation.cycle.meeting.actions.run_sheet import add_remark, add_speech
from evaluation.cycle.meeting.count.standing_words import counts_table, results_table
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.presenters.result import named_standings, rule_of
from evaluation.cycle.result.queries import results_of
from evaluation.cycle.single.taking_back import withdraw_meeting
from tests.evaluation.cycle.ballots.counted import hold_with, record

pytestmark = pytest.mark.slow


@pytest.fixture
def ranked(clerk):
    meeting = hold_with(clerk, "ranked_grades", 2, scale="满意、基本满意、不满意", rule="majority")
    record(clerk, meeting, 30, (20, 6, 4), (16, 10, 4))
    return meeting


def test_summaries_and_tables_gloss_their_grades(ranked):
    results = list(results_of(ranked))
    with translation.override("en"):
        assert Result(grade="满意").summary == "满意 (satisfied)"
        assert "满意 (satisfied)" in results[0].summary
        assert "otherwise: 不满意 (dissatisfied)" in rule_of(results[0])
        for table in (counts_table, results_table):
            assert "不满意 (dissatisfied)" in table(named_standings(results)).columns


def test_a_withdrawal_keeps_all_that_was_said_and_in_chinese(ranked, people):
    by, summary = people.insider, results_of(ranked)[0].summary
    said = {"kind": "question", "text": "走访几次？", "raised_by": "林溪", "answer": "六次。"}
    add_remark(agenda_item=ranked.deputies.first(), by=by, **said)
    add_speech(meeting=ranked, kind="leadership", speaker="何清", by=by)
    with translation.override("en"):
        withdraw_meeting(meeting=ranked, reason="试办", by=by)
    lines = [text for _about, text in ranked.withdrawals.get().lines]
    assert [text for text in lines if text.endswith(f"结果：{summary}")]
    assert {"林溪发言：走访几次？ 答复：六次。", "何清讲话"} <= set(lines)
