"""A county's clerk goes from an empty installation to the year's two papers, and her clicks are counted."""

import pytest

from tests.e2e.counting import Effort
from tests.e2e.paper_town import word_file
from tests.e2e.test_town_on_paper import OFFICE, _office_in_december, downloads, fills, goes_on, picks  # noqa: F401
from tests.evaluation.outcomes.figures.county.made_up import deputy_names, return_file, town_name
from tests.golden.reading_back import lines_of
from tests.table_habits import xlsx

pytestmark = pytest.mark.django_db(transaction=True)
TOWNS = range(7)
SCHEME = """关于开展2026年县人大代表向选民述职活动的实施意见
一、述职对象
县人大代表向原选区选民述职，每年述职的代表不少于三分之一。具体人选由各乡镇人大、街道工委确定。
二、述职内容
（一）出席代表大会会议情况；
（二）联系选民情况；
（三）提出议案建议情况。
三、方法步骤
（一）宣传发动阶段（9月1日至20日）。
（二）11月10日至30日召开述职评议会。会议程序为：代表述职，选民评议，民主测评，代表作表态发言。
（三）由选民代表按优秀、称职、基本称职、不称职四个等次测评，结果不当场公布，不向社会公开。
（四）代表应当在会后15日内提出整改措施，3个月内完成。
（五）各乡镇（街道）于12月20日前将活动总结和统计表报县人大常委会代表工委。
县人大常委会办公室和联工委负责有关具体工作。"""


def test_a_county_sends_its_plan_down_and_sums_up_in_thirty_clicks(desk):
    clerk = desk(first_visit=True)
    effort, main = Effort(clerk), clerk.page.locator("main")

    def takes_in(files):
        picks(clerk.presses("收取统计表"), files).page.wait_for_url("**/preview/")
        clerk.presses("保存无误的统计表")

    effort.begins("set-up and roster")
    fills(clerk.opens("/"), OFFICE | {"全称": "云岚县人民代表大会常务委员会"}).presses("完成设置")
    roster = [[name, f"{town_name(town)}第一选区"] for town in range(21) for name in deputy_names(town)]
    picks(clerk.presses("导入名册"), {"名册.xlsx": xlsx([["姓名", "选区"], *roster])}).presses("预览表格")
    clerk.presses("导入", within=main)

    effort.begins("plan and sending")
    goes_on(clerk, "制定并发布方案").presses("用本单位的方案制定")
    picks(clerk, {"实施意见.docx": word_file(*SCHEME.splitlines())}).presses("读取方案")
    clerk.presses("核对无误")
    clerk.writes("添加", "\n".join([*map(town_name, TOWNS), "东湖乡"]))
    clerk.presses("保存并下发")
    downloads(clerk, "下载实施方案")
    downloads(clerk, "下载空白统计表")

    effort.begins("six returns")
    clerk.opens("/").presses("接收、汇总各乡镇的统计表")
    takes_in({f"{town_name(town)}.xlsx": return_file(town, 2026) for town in TOWNS[:-1]})
    clerk.presses("确认代表")

    effort.begins("telephone")
    clerk.presses("东湖乡", within=main)
    for name, figure in {"meetings": 1, "voters": 30, "town_deputies": 40, "town_reported": 2, "votes_0": 41}.items():
        clerk.page.locator(f"[name={name}]").fill(str(figure))
    clerk.presses("保存统计表")

    effort.begins("late, correction, papers")
    takes_in({"迟报.xlsx": return_file(TOWNS[-1], 2026)})
    clerk.presses("确认代表")
    takes_in({"更正.xlsx": return_file(0, 2026, meetings=5)})
    downloads(clerk, "下载汇总表")
    report = "".join(lines_of(downloads(clerk, "下载报告")))
    print(f"\n{effort}")  # noqa: T201 - shown with -s
    assert "实施意见》，全县8个乡镇共召开代表述职会议30场，组织163名人大代表述职" in report
    assert "未达到" not in report, "the scheme asks for a third of the county's deputies, not of the towns' own"
    assert effort.clicks <= 30, effort
