"""A clerk uploads two halls' score sheets, answers one question, and records the tally."""

import pytest
from django.urls import reverse

from tests.evaluation.cycle.ballots.counted import hold_with, standings
from tests.evaluation.cycle.ballots.test_uploaded_sheets import FIRST, SECOND, hall
from tests.table_habits import xlsx


@pytest.mark.e2e
@pytest.mark.django_db(transaction=True)
def test_score_sheets_fill_the_tally_form(desk, people, signed_in, tmp_path):
    meeting = hold_with(signed_in(people.insider), "", 2, voters=12, ballot_kind="score", criteria="履职 100")
    second = hall(60, 70)
    second[3][1] = "样例甲冬"
    means = [["姓名", "平均分"], [FIRST, 75], [SECOND, 71]]
    (tmp_path / "评分.xlsx").write_bytes(xlsx(hall(90, 70), second, means))
    clerk = desk(people.insider).opens(reverse("record_tally", args=[meeting.code]))
    clerk.page.locator("input[name=table]").set_input_files(tmp_path / "评分.xlsx")
    clerk.presses("核对表格").chooses("票面上没有", FIRST).presses("记住").sees("1人一致，1人不一致")
    clerk.presses("填入计票统计表").sees("尚未保存")
    for label, typed in {"应到": "12", "实到": "12", "发出": "12", "签字的监票人": "简票"}.items():
        clerk.writes(label, typed)
    clerk.presses("录入计票结果").sees("75.00")
    assert [each.score for each in standings(meeting)] == ["75.00", "70.00"]
