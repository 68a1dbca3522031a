"""A town's scheme has steps that no shipped stage covers: the presidium's 鉴定 and a report back to the voters."""

import io
import zipfile
from datetime import date

import pytest

from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.queries import supplements_of
from evaluation.cycle.plan.actions.editing import record_paper_stages
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.e2e.paper_town import word_file
from tests.e2e.test_town_on_paper import downloads, fills, picks
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.golden.reading_back import lines_of
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db(transaction=True)

GOOD, POOR = "唐小溪", "苏映荷"
MET_ON = date(2027, 1, 9)
SCHEME = (
    "青禾镇2026年度镇人大代表向选民述职评议实施方案",
    "一、述职内容",
    "（一）出席会议的情况；（二）联系选民的情况；（三）不足和打算。",
    "二、工作步骤",
    "（一）准备阶段（2026年12月21日至2027年1月7日）。代表写好述职报告，不少于600字，于2027年1月4日前交人大办公室。",
    "（二）述职评议阶段（2027年1月9日）。召开述职评议会，由选民代表以无记名方式测评，分满意、基本满意、不满意三个等次，当场公布结果。",
    "（三）鉴定和整改阶段。主席团为每名代表写出年度履职鉴定，鉴定分优秀、称职、基本称职、不称职。",
    "代表于会后10日内提出整改措施，3个月内向选民报告整改情况。",
    "满意和基本满意票未过半数的，由主席团约谈，半年内重新述职。",
)


@pytest.fixture(autouse=True)
def _office_in_december(time_machine, settings, tmp_path, monkeypatch):
    time_machine.move_to("2026-12-21 09:00+08:00")
    settings.DATA_DIR = tmp_path
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)


def test_a_scheme_runs_through_its_appraisal_a_second_report_and_the_report_back(people, desk, time_machine):
    clerk = desk(people.insider)
    plan = publishes(clerk)
    time_machine.move_to("2027-01-11 09:00+08:00")
    hear_on_paper(plan, people.insider)

    clerk = desk(people.insider).opens("/").sees("鉴定（2026年度）").goes_to("鉴定")
    clerk.writes(f"{GOOD} 结论", "优秀").writes(f"{GOOD} 情况说明", "常到选区走访，所提建议质量较高。")
    clerk.writes(f"{POOR} 结论", "基本").writes(f"{POOR} 情况说明", "联系选民不够。")
    table = lines_of(downloads(clerk.presses("保存").sees("已登记"), "下载情况表"))
    assert f"2 | {GOOD} | 2027年1月11日 | 优秀 | 常到选区走访，所提建议质量较高。" in table
    desk(people.deputy).opens("/").goes_to("鉴定").sees("常到选区走访").sees_not("联系选民不够")

    seal_bundle(plan=Plan.objects.get(pk=plan.pk), by=people.insider, cut_off=True)
    time_machine.move_to("2027-03-10 09:00+08:00")
    clerk = desk(people.insider)
    holds_second_report(clerk, plan.assessments.get(mandate=people.leader_mandate))

    clerk.opens("/").sees("向选民报告整改情况（2026年度）").goes_to("向选民报告整改情况")
    assert clerk.page.locator("[data-sheet] tbody").count() == 2, "the second report adds no row"
    clerk.sees("4月9日").presses(f"{GOOD} 更多")
    photo = {"name": "座谈记录.pdf", "mimeType": "application/pdf", "buffer": b"%PDF-1.4\n%%EOF\n"}
    clerk.page.get_by_label(f"{GOOD} 扫描件").set_input_files(photo)
    clerk.ticks_all().presses("保存").sees("座谈记录.pdf")
    run_due()
    clerk.opens("/").sees_not("登记环节办理情况")
    with supplements_of(plan).latest("pk").file.open("rb") as file:
        sealed = " ".join(zipfile.ZipFile(io.BytesIO(file.read())).namelist())
    assert "环节办理情况表（向选民报告整改情况）" in sealed
    assert f"向选民报告整改情况环节材料（{GOOD}）" in sealed


def publishes(clerk):
    """Read the scheme, make a step of one clause, publish the plan and add the other step to it."""
    clerk.opens("/plans/").presses("制定方案").presses("用本单位的方案制定")
    picks(clerk, {"实施方案.docx": word_file(*SCHEME)}).presses("读取方案")
    clerk.presses("设为环节", within=clerk.page.locator("li", has_text="鉴定").filter(has_text="设为环节").first)
    clerk.sees("方案依据").writes("环节名称", "鉴定").chooses("涉及", "各述职代表")
    clerk.writes("可选结论", "优秀、称职、基本称职、不称职").presses("保存环节").sees("已设为环节：鉴定")
    for question in clerk.page.locator("main [id^=id_ask__]:has([type=radio])").all():
        question.get_by_role("radio").first.check(force=True)
    clerk.presses("核对无误")
    choosing = clerk.page.url
    clerk.opens(choosing.replace("/deputies/", "/rules/"))
    clerk.page.locator("details:not([open]):has([value=second_report]) > summary").first.click()
    clerk.chooses("限期重新述职").presses("保存").opens(choosing)
    for box in clerk.page.locator("main [name=mandate]").all():
        box.set_checked(any(name in box.locator("xpath=..").inner_text() for name in (GOOD, POOR)), force=True)
    clerk.presses("保存名单").presses("发布方案").sees("方案已发布")
    run_due()

    clerk.goes_to("实施方案").presses("添加环节").writes("环节名称", "向选民报告整改情况").chooses("涉及", "各述职代表")
    clerk.chooses("排在此环节之后", "整改").chooses("办理期限", "会议后一定时间内")
    clerk.writes("时间长度", "3").chooses("时间单位", "个月").looks().presses("保存环节").sees("会议后3个月内")
    return Plan.objects.get()


def holds_second_report(clerk, first):
    clerk.opens("/").presses("安排重新述职").writes("会议日期", "2027-03-10").writes("地点", "村委会")
    clerk.presses("安排重新述职", within=clerk.page.locator("main form")).presses("录入计票结果")
    fills(clerk, dict.fromkeys(("应到", "实到", "发出", "收回"), 20) | {f"{POOR} · 满意": 18, f"{POOR} · 基本满意": 2})
    clerk.writes("签字的监票人", "简票 王兰").presses("录入计票结果", within=clerk.page.locator("main form"))
    assert first.repeated.get().result.grades.first().count == 18


def hear_on_paper(plan, by):
    record_paper_stages(plan=plan, on_paper={"drafting": date(2027, 1, 4)}, by=by)
    for about in plan.assessments.all():
        sheet = signed_sheet([about], 25 if about.subject.name == GOOD else 4, held_on=MET_ON, notified_on=MET_ON)
        record_held_meeting(plan=Plan.objects.get(), sheet=sheet, by=by)
