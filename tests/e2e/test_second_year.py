"""A town's second year, from the home page to the report upward. Its clicks are counted, and nothing is typed twice."""

from dataclasses import replace
from datetime import date

import pytest
from django.conf import LazySettings
from time_machine import TimeMachineFixture

from evaluation.base.roster.models import Mandate
from evaluation.cycle.archive.models import UpwardReport
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.e2e.conftest import Opens
from tests.e2e.counting import Effort
from tests.e2e.test_town_on_paper import downloads, fills, goes_on
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.people import People, make_deputy
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db(transaction=True)

AREAS = {"东岭选区": "东岭村委会", "西溪选区": "西溪礼堂"}
ADDRESSEE = "云岚区人大常委会代表工委"


@pytest.fixture(autouse=True)
def _office_in_december(time_machine: TimeMachineFixture, settings: LazySettings, tmp_path: object) -> None:
    time_machine.move_to("2026-12-09 09:00+08:00")
    settings.DATA_DIR = tmp_path


def first_year(people: People) -> None:
    """One deputy of each constituency reported. Three of each are left, one of them deferred."""
    once = {"every_years": 0, "once_a_term": True, "share_a_year": ""}
    rules = {"announce": "on_the_spot", "reviewed_by": "office", "objections": False, "stages": []}
    plan = make_plan(people.town, year=2025, by_constituency=True, coverage=once, reporting_level=["town"], **rules)
    Mandate.objects.update(level="district")
    for name, place in AREAS.items():
        area = people.town.constituencies.create(name=name)
        seats = [make_deputy(people.town, people.term, f"安{name[0]}{each}", constituency=area) for each in "春夏秋冬"]
        sheet = signed_sheet([make_assessment(plan, seats[0])], held_on=date(2025, 11, 25), place=place)
        record_held_meeting(plan=plan, sheet=replace(sheet, host_name="祝溪", minute_taker="何清"), by=people.insider)
    defer_assessment(assessment=make_assessment(plan, seats[1]), reason="住院", by=people.insider)
    UpwardReport.objects.create(plan=plan, addressee=ADDRESSEE, reported_on=date(2025, 12, 9), by=people.insider)
    Plan.objects.update(state=PlanState.FINISHED, term=people.term)


def test_the_second_year_starts_from_the_first(people: People, desk: Opens) -> None:
    first_year(people)
    clerk = desk(people.insider, first_visit=True)
    effort = Effort(clerk)
    effort.begins("plan")
    goes_on(clerk.opens("/").sees("2025年缓述：安西夏"), "开始下一年度").presses("复制方案")
    clerk.presses("已在线下完成").presses("下一步确定代表").presses("保存名单")
    clerk.writes("会议日期", "2026-10-30").presses("登记审议情况").presses("发布方案").sees("方案已发布")
    run_due()
    plan = Plan.objects.get(year=2026)
    effort.begins("reports")
    goes_on(clerk, "登记、审阅述职报告").page.locator("[name=day]").fill("2026-11-18")
    clerk.page.locator("select[name=received]").select_option("paper")
    clerk.presses("保存")
    effort.begins("meetings")
    goes_on(clerk, "筹备会议")
    for (area, place), way_on in zip(AREAS.items(), ("准备下一场会议", plan.title), strict=True):
        clerk.writes("会议日期", "2026-11-25").presses("生成会议材料")
        pack = "".join(lines_of(downloads(clerk, "下载全套材料")))
        assert all(words in pack for words in (area, place, "祝溪"))
        clerk.presses(way_on)
    effort.begins("tallies")
    goes_on(clerk, "录入计票结果")
    for area, way_on in zip(AREAS, ("录入下一场", plan.title), strict=True):
        fills(clerk, dict.fromkeys(("实到", "发出", "收回"), 30))
        fills(clerk, {f"安{area[0]}{each} · 优秀": 30 for each in "夏秋冬"}).presses("录入计票结果").presses(way_on)
    effort.begins("report")
    report = "".join(lines_of(downloads(goes_on(clerk, "上报"), "下载报告")))
    clerk.presses("登记上报")
    print(f"\n{effort}")  # noqa: T201 - shown with -s

    assert (plan.upward_report.addressee, "累计已有8名代表述职" in report) == (ADDRESSEE, True)
    assert effort.clicks <= 30, effort
