"""A county's clerk runs her scheme from an empty office to the 通报表扬, and her clicks are counted."""

import pytest

from tests.e2e.counting import Effort
from tests.e2e.paper_town import word_file
from tests.e2e.test_town_on_paper import OFFICE, _office_in_december, downloads, fills, goes_on, picks  # noqa: F401
from tests.evaluation.cycle.single.county_story import CATEGORIES, DEMANDS, GUESTS, HEARD, PROBLEM, REPORT, VOTES
from tests.golden.reading_back import lines_of
from tests.table_habits import xlsx
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db(transaction=True)

SCHEME = """2026年述职评议工作实施方案
依照有关法律法规，按照县人大常委会年度工作安排，组织市人大代表向县人大常委会述职并接受评议，方案如下。
一、述职内容
1.学习方针政策、提高履职能力情况；
2.立足本职、发挥带头作用情况；
3.出席代表大会会议情况；
4.参加闭会期间活动情况；
5.联系群众、为群众办实事情况；
6.助力乡村振兴情况；
7.遵纪守法、廉洁自律情况。
二、述职方式及程序
1.县人大常委会召开专题会议，听取市人大代表述职。参加会议的人员为县人大常委会全体组成人员，同时邀请市人大常委会领导、县委领导、乡镇人大主席参加会议。
2.述职评议大会程序为：听取述职报告，代表评议或提问，民主测评，领导点评。
3.县人大常委会全体组成人员按照“满意”、“基本满意”和“不满意”三个层次进行满意度测评，并当场宣布结果。
三、述职代表
今年安排述职的代表共12人，其中公务员2人、企业负责人4人、事业单位负责人2人、农民1人、专业技术人员3人。
四、时间安排
8月，部署述职工作；
9月至10月，代表撰写述职报告；
11月底，召开述职评议大会。
五、有关要求
述职报告的字数不超过2500字，述职的时间控制在10分钟之内。测评结果将作为年度考核和评选优秀代表的重要依据。"""
MEMBERS = [
    ("沈怀远", "主任"),
    ("顾长河", "副主任"),
    *((f"林{name}", "委员") for name in "甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未申酉戌亥春夏秋"),
]
UNHEARD = [f"周{name}" for name in "甲乙丙丁戊己庚辛壬癸子丑寅卯辰巳午未"]
GRADES = ("满意", "基本满意", "不满意")
BEST = HEARD[:3]


def roster():
    """Twelve report now. Of the others, ten did so last year."""
    heard = [
        [name, category, f"云岭县青山单位{category}", ""] for name, category in zip(HEARD, CATEGORIES, strict=True)
    ]
    others = [[name, "农民", "青山村村民", "2025" * (number < 10)] for number, name in enumerate(UNHEARD)]
    return xlsx([["江州市第九届人大代表名册"], ["姓名", "类别", "工作单位及职务", "已述职年度"], *heard, *others])


def test_a_county_hears_the_citys_deputies_and_commends_three(desk):
    clerk = desk(first_visit=True)
    effort = Effort(clerk)
    clerk.page.set_default_timeout(120_000)  # the most that a long sheet is waited for on a busy machine
    for stage in (sets_up, publishes, records_reports, prints_pack, counts, gives_substance, commends, reports_upward):
        effort.begins(stage.__name__.replace("_", " "))
        stage(clerk)
    print(f"\n{effort}")  # noqa: T201 - shown with -s
    assert effort.clicks <= 55, effort


def text_of(data):
    return "".join(lines_of(data))


def sets_up(clerk):
    office = {"全称": "云岭县人民代表大会常务委员会", "本届届数": "18", "本届开始日期": "2021-12-20"}
    fills(clerk.opens("/"), OFFICE | office).presses("完成设置")
    picks(clerk.presses("导入名册"), {"名册.xlsx": roster()}).presses("预览表格")
    clerk.writes("该届首日", "2022-02-15").presses("导入", within=clerk.page.locator("main"))
    members = xlsx([["县人大常委会组成人员名单"], ["姓名", "职务"], *MEMBERS])
    picks(clerk.presses("导入名册"), {"组成人员.xlsx": members}).presses("预览表格")
    clerk.presses("导入", within=clerk.page.locator("main"))


def publishes(clerk):
    goes_on(clerk, "制定并发布方案").presses("用本单位的方案制定")
    picks(clerk, {"实施方案.docx": word_file(*SCHEME.splitlines())}).presses("读取方案")
    clerk.presses("核对无误").sees("方案4人").presses("保存名单")
    clerk.presses("发布方案").sees("方案已发布")
    run_due()


def records_reports(clerk):
    files = {f"{name}述职报告.docx": word_file(*REPORT.format(f"我是{name}。").splitlines()) for name in HEARD}
    picks(goes_on(clerk, "登记、审阅述职报告"), files).presses("读取文件")
    run_due()
    clerk.page.get_by_text("正文：").first.wait_for()  # the page goes on by itself
    clerk.looks().page.locator("[name=day]").fill("2026-10-30")
    clerk.presses("保存")


def prints_pack(clerk):
    meeting = {"会议日期": "2026-11-26", "地点": "县会议中心", "主持人": "沈怀远", "点评领导": "顾长河"}
    fills(goes_on(clerk, "筹备会议"), meeting).page.locator("[name=invited]").fill(GUESTS)
    clerk.presses("生成会议材料")
    pack = text_of(downloads(clerk, "下载全套材料"))
    assert [words for words in ("陆文彬", "夏清和", "顾长河", *HEARD) if words not in pack] == []
    collection = text_of(downloads(clerk, "述职报告汇编"))
    assert [name for name in HEARD if f"我是{name}。" not in collection] == []


def counts(clerk):
    clerk.presses("录入计票结果")
    fills(clerk, dict.fromkeys(("实到", "发出", "收回"), 25))
    for name, votes in zip(HEARD, VOTES, strict=True):
        fills(clerk, {f"{name} · {grade}": count for grade, count in zip(GRADES, votes, strict=True) if count})
    clerk.writes(f"{HEARD[-1]} · 弃权", "1").writes("签字的监票人", "林甲 林乙")
    clerk.presses("录入计票结果")


def gives_substance(clerk):
    """She marks one example, and types the main opinion and the leader's demands, once for all papers."""
    clerk.presses("本次会议的纪要、信息等文书")
    clerk.page.locator("summary", has_text="其他文书").click()
    clerk.presses("会议纪要").presses("撰写和预览")
    clerk.page.locator("summary", has_text=HEARD[0]).click()
    writing = clerk.page.url
    clerk.presses("到报告中标记", within=clerk.page.locator("details", has_text=HEARD[0]))
    clerk.page.locator("[data-passage]", has_text="推动建成城南农贸市场").select_text()
    clerk.page.locator(".passage #new-remark").wait_for()
    clerk.page.get_by_role("button", name="标为履职事例").click()
    clerk.page.get_by_role("button", name="取消标记").wait_for()
    clerk.page.goto(writing)
    fills(clerk, {"主要意见": PROBLEM, "领导要求": DEMANDS}).presses("保存")
    summary = text_of(downloads(clerk, "下载此稿（Word）"))
    assert [words for words in ("陆文彬", PROBLEM, DEMANDS) if words not in summary] == [], summary


def commends(clerk):
    goes_on(clerk.presses("我的事项"), "评选优秀代表")
    for name in BEST:
        clerk.chooses(name)
    clerk.writes("会议日期", "2026-12-10").presses("保存名单")
    notice = text_of(downloads(clerk, "下载通报表扬"))
    assert "关于表扬2026年度优秀市人大代表的通报" in notice
    assert "2026年12月10日云岭县人大常委会主任会议研究，决定对陈立新、许丽娟、郑晓红等3名市人大代表" in notice


def reports_upward(clerk):
    report = text_of(downloads(clerk.presses(SCHEME.partition("\n")[0]), "工作报告"))
    said = (
        "现有市九届人大代表30名",
        "公务员2名、企业负责人4名",
        "累计已有22名代表述职，占73.3%",
        "推动建成城南农贸市场",
        PROBLEM,
        DEMANDS,
        "研究确定陈立新、许丽娟、郑晓红为2026年度优秀市人大代表",
    )
    assert [words for words in said if words not in report] == [], report
    table = text_of(downloads(clerk.presses("届内履职一览表"), "下载一览表"))
    assert (table.startswith("江州市第九届人大代表届内履职一览表"), table.count("优秀代表")) == (True, 3)
