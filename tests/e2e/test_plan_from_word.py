"""The organiser brings last year's 实施方案 and publishes this year's: read, confirmed, approved, issued."""

import tomllib
from datetime import date, timedelta
from pathlib import Path

import docx
import pytest

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from tests.e2e.conftest import Opens
from tests.people import People

pytestmark = pytest.mark.django_db(transaction=True)

SCHEME = Path(__file__).parents[1] / "evaluation/cycle/plan/recognition/samples/table_of_days.toml"
ABOUT = ("不得超过1500字", "1500字左右")  # can be meant as a limit or not


def test_last_years_word_file_becomes_this_years_plan(people: People, desk: Opens, tmp_path: Path) -> None:
    file, today = tmp_path / "2023年述职活动方案.docx", date.today()  # noqa: DTZ011 - the days of a made-up plan
    document = docx.Document()
    for line in tomllib.loads(SCHEME.read_text("utf-8"))["text"].replace(*ABOUT).strip().splitlines():
        document.add_paragraph(line)
    document.add_paragraph("本方案经主席团会议通过后施行。")  # no approval is asked for unless the scheme has one
    document.save(str(file))

    clerk = desk(people.insider).opens("/plans/").presses("制定方案").presses("用本单位的方案制定")
    clerk.page.get_by_label("Word文件").set_input_files(file)
    clerk.presses("读取方案").sees("1500字左右").sees("好、较好、一般、较差、差").sees("个方面")

    clerk.page.locator("#id_ask__word_limit").get_by_label("1500").check()
    clerk.presses("核对无误").sees("下面确定述职代表")
    clerk.presses("保存名单").sees("送审稿")

    clerk.writes("会议次数", "5").writes("会议日期", (today - timedelta(days=1)).isoformat())
    clerk.presses("登记审议情况").sees("青禾镇人大主席团第5次会议")
    clerk.presses("发布方案").sees("方案已发布")

    plan = Plan.objects.get()
    assert clerk.opens(f"/plans/{plan.code}/").control("下载印发通知").is_visible()
    clerk.sees("青禾镇人大主席团第5次会议")
    assert plan.state == PlanState.RUNNING
    assert plan.parameters["word_limit"]["value"] == 1500
