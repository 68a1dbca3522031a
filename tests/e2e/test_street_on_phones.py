"""A street's clerk leads a year in which deputies and voters use their phones, from an empty site to the report upward.

She opens one address, and her clicks are counted. What the others do is in `phone_street.py`.
"""

from pathlib import Path

import pytest
from django.conf import LazySettings
from playwright.sync_api import Locator
from time_machine import TimeMachineFixture

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.states import ItemState
from tests.e2e import phone_street as street
from tests.e2e import test_street_meeting as hall
from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.e2e.counting import Effort
from tests.e2e.opinions import reads_each_row
from tests.e2e.paper_town import word_file
from tests.e2e.test_town_on_paper import OFFICE, downloads, fills, goes_on, picks
from tests.golden.reading_back import lines_of
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db(transaction=True)

MOST_CLICKS = 130  # and one for each opinion: a voter's words are passed on only by the tick in their row
FIGURES = (  # counted by hand from the story
    "柳人工〔2026〕1号",
    "区人大常委会：",
    "区人大代表15名",
    "述职5名",
    "到会29人",
    "意见38条",  # two of the forty are set aside
    "有1条转交有关机关处理",
    "肯定性意见10条",
    "问题和建议26条",  # with the one that was referred
    "5名代表均已",
    "测评票29张",
    "有效票29张",
    "145票次",
    "优秀87票次、称职29票次",
    "不称职29票次",
    "“优秀”的3人，“称职”的1人，“不称职”的1人",
    f"{street.FIVE[-1]} | 区人大代表 | 0 | 0 | 0 | 29 | 0 | 0 | 不称职 | 3 | 3",
    "问题13项",
    "销号后群众有异议1项（其中经核实维持销号1项）",  # the other dispute came before the sign-off
)


@pytest.fixture(autouse=True)
def _day_of_the_meeting(
    time_machine: TimeMachineFixture, settings: LazySettings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Without LibreOffice: PDF copies cost no click, but minutes."""
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)
    time_machine.move_to("2026-11-25 09:00+08:00")
    settings.DATA_DIR = tmp_path


def test_a_year_from_an_empty_site_to_the_report_upward(desk: Opens, monkeypatch: pytest.MonkeyPatch) -> None:
    clerk, slips = desk(first_visit=True), hall.read_off_the_slips(monkeypatch)
    effort = Effort(clerk)
    effort.begins("set-up and cards")
    sets_up(clerk)
    effort.begins("plan")
    publishes(clerk)
    effort.begins("poster and import")
    codes = collects(clerk)
    effort.begins("reviews")
    reviews(clerk)
    effort.begins("reading opinions")
    reads_opinions(clerk)
    effort.begins("meeting set-up")
    hall.sets_up(goes_on(clerk, "筹备会议"))
    hall.holds_the_meeting(clerk, effort, slips)
    effort.begins("telling")
    tells(clerk)
    effort.begins("rectification")
    lists_problems(clerk)
    effort.begins("two disputes")
    signs_off(clerk, codes)
    effort.begins("report upward")
    text = "\n".join(lines_of(reports_upward(clerk)))
    print(f"\n{effort}")  # noqa: T201 - shown with -s

    assert [words for words in FIGURES if words not in text] == [], text
    assert set(Item.objects.values_list("state", flat=True)) == {ItemState.CLOSED}
    assert Plan.objects.get().on_paper == {}, "no stage was skipped"
    assert effort.clicks <= MOST_CLICKS + Opinion.objects.count(), effort


def main_of(clerk: Visitor) -> Locator:
    return clerk.page.locator("main")


def goes_home(clerk: Visitor) -> Visitor:
    return clerk.goes_to("我的事项")


def sets_up(clerk: Visitor) -> None:
    fills(clerk.opens("/"), OFFICE | {"全称": "江湾区人大常委会柳岸街道工作委员会"}).presses("完成设置")
    for step, table in (("导入名册", street.roster()), ("导入选民代表名单", street.voters(hall.VOTERS))):
        picks(clerk.presses(step), {"名单.xlsx": table}).presses("预览表格").presses("导入", within=main_of(clerk))
    clerk.presses("开设账号").presses("为全部代表").presses("制作卡片").sees(street.FIVE[-1]).presses("打印本页")


def publishes(clerk: Visitor) -> None:
    goes_home(clerk).presses("制定并发布方案").presses("用本单位的方案制定")
    picks(clerk, {"实施方案.docx": word_file(*street.SCHEME)}).presses("读取方案")
    clerk.chooses("上一级人大常委会").presses("核对无误").presses("保存名单")
    clerk.presses("发布方案").sees("方案已发布")
    run_due()


def collects(clerk: Visitor) -> dict[str, str]:
    goes_on(clerk, "登记选民意见").presses("匿名填写海报").presses("打印海报").presses("征求到的意见")
    picks(clerk.presses("从Excel导入"), {"走访记录.xlsx": street.notes_of_visits()})
    clerk.presses("导入", within=main_of(clerk)).presses("导入", within=main_of(clerk))
    return street.voters_write()


def reviews(clerk: Visitor) -> None:
    street.deputies_write()
    goes_on(goes_home(clerk), "登记、审阅述职报告").sees("认真做好了").presses("保存")


def reads_opinions(clerk: Visitor) -> None:
    def kind_of(text: str) -> str:
        if any(words in text for words in ("能不能多来", "什么时候")):
            return "一般意见"
        return "表扬" if any(words in text for words in street.PRAISE) else "履职问题"

    reads_each_row(goes_on(clerk, "登记选民意见"), lambda text: {"nature": kind_of(text)})
    goes_on(clerk.looks(), "登记选民意见").chooses("意见已收齐").presses("保存并通过")


def tells(clerk: Visitor) -> None:
    goes_on(goes_home(clerk), "登记反馈情况")
    assert "不称职" in "".join(lines_of(downloads(clerk, "署此日期")))
    clerk.ticks_all().presses("保存")
    street.deputies_agree()


def lists_problems(clerk: Visitor) -> None:
    """She reads and ticks each problem that has a mark, and later approves the deadlines that the deputies propose."""
    rows = goes_on(clerk, "登记问题和整改措施").page.locator("table.grid > tbody")
    for row in rows.filter(has=clerk.page.locator("mark")).all():
        row.locator("input[name$=-listed]").check()
    clerk.presses("保存").sees("已保存")
    street.deputies_plan()
    goes_on(goes_home(clerk), "审定整改事项和完成时限").presses("保存").sees("已保存")
    street.deputies_hand_in()


def signs_off(clerk: Visitor, codes: dict[str, str]) -> None:
    """One voter objects before the sign-off, and is right. Another objects after it, and is not."""

    def rules(words: str, finding: str, verdict: str) -> None:
        row = clerk.page.locator("tbody").filter(has_text=words)
        row.get_by_label("核实情况").fill(finding)
        row.get_by_label("状态").fill(verdict)

    street.voter_disputes(codes[street.LORRIES], "夜里还在施工")
    goes_home(clerk).presses("群众反映问题还没有解决").chooses("状态", "已办结").page.get_by_label("同时办结").uncheck()
    rules("夜里还在施工", "夜间查看，仍在施工", "继续整改")
    clerk.presses("保存")
    street.deputies_hand_in()
    street.voter_disputes(codes[street.LAMP], "还有一盏不亮")
    goes_home(clerk).presses("群众反映问题还没有解决").chooses("状态", "已办结")
    rules("还有一盏不亮", "现场查看，路灯已全部修复", "已办结")
    clerk.presses("保存")


def reports_upward(clerk: Visitor) -> bytes:
    goes_on(clerk, "上报").presses("改为具名报送").presses("编号发文")
    days = dict.fromkeys(("signed_on", "printed_on"), "2026-11-25")
    for name, words in {"signed_by": "尚书远", "code": "柳人工", **days}.items():
        clerk.page.locator(f"[name={name}]").fill(words)
    report = downloads(clerk.presses("编号发文"), "下载报告")
    clerk.presses("登记上报")
    return report
