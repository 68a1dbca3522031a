"""A town's only clerk enters a whole year weeks after it happened, from an empty installation to the sealed archive.

She opens one address, follows the year's main button, and her clicks are counted.
"""

import io
import zipfile
from pathlib import Path

import pytest
from django.conf import LazySettings
from time_machine import TimeMachineFixture

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.e2e.counting import Effort
from tests.e2e.paper_town import GRADES, INVALID, MET_ON, OWN_PROBLEMS, SCHEME, VOTERS, Town, word_file
from tests.e2e.pasting import paste
from tests.golden.reading_back import lines_of
from tests.people import PASSWORD
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db(transaction=True)

OFFICE = {
    "全称": "松溪镇人民代表大会",
    "您的用户名": "heqing",
    "密码": PASSWORD,
    "您的姓名": "何清",
    "本届届数": "15",
    "本届开始日期": "2025-01-10",
}


@pytest.fixture(autouse=True)
def _office_in_december(
    time_machine: TimeMachineFixture, settings: LazySettings, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """Without LibreOffice: the archive's PDF copies cost no click, but minutes."""
    time_machine.move_to("2026-12-29 09:00+08:00")
    settings.DATA_DIR = tmp_path
    monkeypatch.setattr("documents.conversion.libreoffice.find_libreoffice", lambda: None)


@pytest.mark.parametrize(("times", "most_clicks"), [(1, 80), (5, 100)], ids=["six deputies", "thirty deputies"])
def test_a_year_from_an_empty_site_to_the_sealed_archive(desk: Opens, times: int, most_clicks: int) -> None:
    town, clerk = Town(times), desk(first_visit=True)
    effort = Effort(clerk)
    clerk.page.set_default_timeout(120_000)  # the most that a long sheet is waited for on a busy machine
    stages = (sets_up, publishes, records_reports, records_opinions, prints_packs, counts, tells, records_measures)
    for stage in stages:
        effort.begins(stage.__name__.replace("_", " "))
        stage(clerk, town)
    effort.begins("reports upward")
    report = reports_upward(clerk)
    effort.begins("seals")
    bundle = zipfile.ZipFile(io.BytesIO(seals(clerk)))
    print(f"\n{effort}")  # noqa: T201 - shown with -s

    text = "\n".join(lines_of(report))
    assert [words for words in figures(times) if words not in text] == [], text
    archived = {bundle.read(name) for name in bundle.namelist()}
    assert [name for name, data in (town.reports | {"upward": report}).items() if data not in archived] == []
    plan = Plan.objects.get()
    assert (plan.state, plan.on_paper) == (PlanState.FINISHED, {}), "no stage was skipped"
    assert effort.clicks <= most_clicks, effort


def figures(times: int) -> list[str]:
    """Counted by hand from the story."""
    return [
        "松人发〔2026〕1号",
        "11月25日至26日",
        f"代表{18 * times}名",
        f"述职{6 * times}名",
        f"区人大代表{2 * times}名、镇人大代表{4 * times}名",
        "60人次",
        f"{12 * times}名代表述职，占66.7%",
        f"意见{12 * times}条",
        f"肯定性意见{6 * times}条",
        "11月28日",
        f"{6 * times}名代表均已于12月4日制定整改措施",
        "测评票60张",
        "有效票59张",
        f"按收回票数计，共{180 * times}票次",
        f"优秀{95 * times}票次、称职{62 * times}票次",
        "87.2%",
        f"基本称职{15 * times}票次",
        f"不称职{4 * times}票次",
        f"问题{6 * times + 2}项",
        "2027年3月31日",
        "2026年12月9日",
    ]


def fills(clerk: Visitor, fields: dict[str, object]) -> Visitor:
    for label, words in fields.items():
        clerk.writes(label, str(words))
    return clerk


def picks(clerk: Visitor, files: dict[str, bytes]) -> Visitor:
    chosen = [{"name": name, "mimeType": "application/octet-stream", "buffer": data} for name, data in files.items()]
    clerk.page.locator("main [type=file]").first.set_input_files(chosen)
    return clerk


def downloads(clerk: Visitor, words: str) -> bytes:
    with clerk.page.expect_download() as download:
        clerk.control(words, within=clerk.page.locator("main")).click()
    return Path(download.value.path()).read_bytes()


def goes_on(clerk: Visitor, step: str) -> Visitor:
    """The page's only main button is this step."""
    (button,) = clerk.page.locator("main .primary, header .primary").all()
    assert step in (button.text_content() or ""), clerk.text
    return clerk.presses(f"去办理 {step}")


def sets_up(clerk: Visitor, town: Town) -> None:
    fills(clerk.opens("/"), OFFICE).presses("完成设置")
    for step, table in (("导入名册", town.roster()), ("导入选民代表名单", town.voters())):
        picks(clerk.presses(step), {"名单.xlsx": table}).presses("预览表格")
        clerk.presses("导入", within=clerk.page.locator("main")).sees("从这里开始一年的工作")


def publishes(clerk: Visitor, town: Town) -> None:
    goes_on(clerk, "制定并发布方案").presses("用本单位的方案制定")
    picks(clerk, {"实施方案.docx": word_file(*SCHEME)}).presses("读取方案")
    clerk.presses("核对无误").presses("保存名单")
    clerk.writes("会议日期", "2026-10-30").presses("登记审议情况").presses("发布方案").sees("方案已发布")
    run_due()


def records_reports(clerk: Visitor, town: Town) -> None:
    picks(goes_on(clerk, "登记、审阅述职报告"), town.reports).presses("读取文件")
    run_due()
    clerk.page.get_by_text("正文：").first.wait_for()  # the page goes on by itself
    clerk.looks().page.locator("[name=day]").fill("2026-11-18")
    clerk.presses("保存")


def records_opinions(clerk: Visitor, town: Town) -> None:
    """Praise was heard on visits, the problems at a forum. She pastes the table of her notes."""
    page = goes_on(clerk, "登记选民意见").page
    page.locator("[name=day]").fill("2026-11-15")
    praise = [(each.name, each.praise, "表扬", "走访") for each in town.reporters]
    problems = [(each.name, each.problem, "履职问题", "座谈会") for each in town.reporters]
    paste(page.locator("[name=new0-about]"), [*praise, *problems])
    clerk.chooses("意见已收齐").presses("保存并通过")


def prints_packs(clerk: Visitor, town: Town) -> None:
    goes_on(clerk, "筹备会议")
    for group, way_on in enumerate(("准备下一场会议", SCHEME[0])):
        fills(clerk, {"会议日期": MET_ON[group], "地点": "镇政府会议室"}).presses("生成会议材料")
        pack = "".join(lines_of(downloads(clerk, "下载全套材料")))
        assert [each for each in town.reporters if each.name in pack] == town.of_group(group)
        clerk.presses(way_on)


def counts(clerk: Visitor, town: Town) -> None:
    goes_on(clerk, "录入计票结果")
    for group, way_on in enumerate(("录入下一场", SCHEME[0])):
        fills(clerk, dict.fromkeys(("实到", "发出", "收回"), VOTERS[group]))
        clerk.page.locator("[name=invalid]").fill(str(INVALID[group]))
        for each in town.of_group(group):
            fills(clerk, {f"{each.name} · {grade}": n for grade, n in zip(GRADES, each.votes, strict=True) if n})
        clerk.writes("签字的监票人", "简票 王兰").presses("录入计票结果")
        assert town.of_group(group)[0].name in "".join(lines_of(downloads(clerk, "测评结果报告单")))
        clerk.presses(way_on)


def tells(clerk: Visitor, town: Town) -> None:
    goes_on(clerk, "登记反馈情况").page.locator("[name=day]").fill("2026-11-28")
    letters = "".join(lines_of(downloads(clerk, "署此日期")))
    assert all(f"{each.name}代表" in letters and each.problem in letters for each in town.reporters)
    clerk.ticks_all().presses("保存")


def records_measures(clerk: Visitor, town: Town) -> None:
    """The voters' problems stand there already; 祁望山 adds two of his own."""
    page = goes_on(clerk, "登记问题和整改措施").page
    page.locator("[name=day]").fill("2026-12-04")
    page.locator("[name=due_on]").fill("2027-03-31")
    for each in town.reporters:
        page.locator("tbody").filter(has_text=each.name).get_by_label("整改措施").fill(each.measure)
    paste(page.locator("[name=new0-about]"), [("祁望山", *own) for own in OWN_PROBLEMS])
    clerk.presses("保存").sees("剩")


def reports_upward(clerk: Visitor) -> bytes:
    goes_on(clerk, "上报").presses("编号发文")
    for name, words in {"signed_by": "尚书远", "code": "松人发"}.items():
        clerk.page.locator(f"[name={name}]").fill(words)
    for name in ("drafted_on", "signed_on", "printed_on"):
        clerk.page.locator(f"[name={name}]").fill("2026-12-09")
    report = downloads(clerk.presses("编号发文"), "下载报告")
    clerk.presses("登记上报")
    return report


def seals(clerk: Visitor) -> bytes:
    goes_on(clerk, "封存本年档案").presses("封存本年档案")
    run_due()
    clerk.page.get_by_text("SHA-256").first.wait_for()  # the page goes on by itself
    return downloads(clerk.looks(), "下载档案包")
