"""What happened in a made-up street in 2026: its files, and what its deputies and voters do on their phones."""

import re
from datetime import date

from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.opinion.models import OpinionPoster
from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.rectification.actions.items import hand_in_item, plan_item
from evaluation.cycle.rectification.models import Item
from evaluation.cycle.rectification.states import ItemState
from evaluation.cycle.report.actions import save_draft, submit_report
from evaluation.cycle.result.actions import acknowledge_result
from tests.e2e.paper_town import ITEMS
from tests.tables import workbook

GROUP = "柳岸代表小组"
FIVE = ("陈示川", "沈示禾", "高示山", "周示兰", "钱示远")  # the last is found 不称职
OTHERS = [f"{surname}示{given}" for surname in "柏常" for given in "松竹梅云月"]
GRADING = (
    "优秀票超过到会人数三分之二的评为优秀；优秀、称职票合计超过到会人数半数的评为称职；"
    "优秀、称职、基本称职票合计超过到会人数半数的评为基本称职；其余为不称职。"
)
SCHEME = (
    "关于开展区人大代表向选民述职活动的实施方案",
    "为密切代表与原选区选民的联系，经街道人大工委研究，决定在2026年开展区人大代表述职活动。",
    "一、述职对象",
    "每位代表在届内述职一次，三年内完成。每年确定三分之一的区人大代表进行述职。",
    "二、述职内容",
    *(f"（{number}）{item}；" for number, item in zip("一二三四五六七八", ITEMS, strict=True)),
    "三、述职方式",
    "代表向选民述职，选民进行民主测评。参加述职大会的选民代表一般在30人左右。",
    "述职报告不少于400字，不超过1200字。每人述职时间不超过4分钟。",
    "四、具体步骤",
    "（一）准备阶段（11月上旬至11月下旬）",
    "1.述职代表撰写书面述职报告，于11月25日前上交街道人大工委审阅。",
    "2.通过走访、召开座谈会和张贴二维码，征求选区选民对述职代表的意见建议。",
    "（二）述职阶段（11月下旬）",
    "召开代表述职大会，以无记名方式进行民主测评，测评分优秀、称职、基本称职、不称职四个等次。",
    GRADING,
    "测评结果不进行现场公布，会后向代表本人反馈。",
    "（三）整改总结阶段（12月）",
    "1.述职代表根据评议意见，制定整改措施。整改完成后，由街道人大工委验收销号。",
    "2.街道人大工委归档述职活动资料，并将测评结果和评议情况报区人大常委会。",
)
LAMP, LORRIES = "巷口的路灯坏了两个月", "工地夜里施工，噪音吵得睡不着"
# About each deputy: what five voters write on the poster's form, then three lines of the office's list.
HEARD = {
    "陈示川": (
        LAMP, "路灯不亮，晚上不敢出门", "我是三2班吕小宝的奶奶，学校后面路灯太暗", "陈书记很热心，感谢",
        "无抵押当天放款，加微信详询",
        "垃圾桶满了没人清运", "楼下垃圾堆了好几天", "  代表很热心 \n\n有事肯帮忙！！",
    ),
    "沈示禾": (
        "社区医院常用药不全", "卫生站看病排队太久", "看病难，我电话13912345678", "感谢沈医生上门义诊",
        "什么狗屁代表，都是饭桶",
        "小区电梯老是坏", "电梯停了一个星期没人修", "沈医生工作认真负责，值得表扬",
    ),
    "高示山": (
        "公交车班次太少", "等公交要四十分钟", "公交末班车收得太早", "感谢高师傅接送老人", "能不能多来社区坐坐？",
        "下雨天路口积水", "下水道堵了，一下雨就积水", "高师傅热心，值得表扬",
    ),
    "周示兰": (
        "小区停车位不够", "车乱停，消防通道都堵了", "楼下开理发店的丁美华也说停车难", "感谢周代表帮忙",
        "下次开会是什么时候？",
        "张有福（五保户）说养老金太少", "养老金认证老人不会弄", "周代表办事认真，值得表扬",
    ),
    "钱示远": (
        LORRIES, "半夜噪音太大", "噪音扰民没人管", "钱示远收了包工头的红包", "感谢他给敬老院捐款",
        "联系卡上的电话打不通", "从来没见过这个代表，联系不上", "捐资助学，值得表扬",
    ),
}  # fmt: skip
BY_POSTER = 5
PRAISE = ("肯帮忙", "陈书记", "义诊", "认真负责", "接送老人", "师傅热心", "周代表帮忙", "办事认真", "敬老院", "捐资")


def roster() -> bytes:
    """Five reported last year, five report now, and five next year."""
    years = {**dict.fromkeys(OTHERS[:5], 2025), **dict.fromkeys((*FIVE, *OTHERS[5:]))}
    rows = ((name, GROUP, "区人大代表", year) for name, year in years.items())
    return workbook(("姓名", "代表小组", "代表层级", "已述职年度"), *rows)


def voters(names: list[str]) -> bytes:
    return workbook(("选民代表名单",), ("姓名", "所属小组", "身份"), *((name, GROUP, "居民") for name in names))


def notes_of_visits() -> bytes:
    rows = ((name, "走访", "2026-11-15", text) for name, texts in HEARD.items() for text in texts[BY_POSTER:])
    return workbook(("代表", "方式", "日期", "意见"), *rows)


def deputies_write() -> None:
    parts = zip("一二三四五六七八", ITEMS, strict=True)
    text = "\n".join(f"{number}、{item}\n{'一年来，我认真做好了这方面的工作。' * 4}" for number, item in parts)
    for about, deputy in _deputies():
        report = save_draft(report=about.report, text=text, lock_version=about.report.lock_version, by=deputy)
        submit_report(report=report, covered=range(1, len(ITEMS) + 1), by=deputy)


def voters_write() -> dict[str, str]:
    """Returns the look-up code of each text."""
    address, codes = reverse("post_opinion", args=[OpinionPoster.objects.get().code]), {}
    for about, _deputy in _deputies():
        for text in HEARD[about.subject.name][:BY_POSTER]:
            receipt = Client().post(address, {"assessment": about.pk, "text": text})
            codes[text] = re.findall(r"(?:[0-9A-Z]{4} ){3}[0-9A-Z]{4}", receipt.text)[0]
    return codes


def deputies_agree() -> None:
    for about, deputy in _deputies():
        acknowledge_result(result=about.result, by=deputy)


def deputies_plan() -> None:
    for about, deputy in _deputies():
        for item in about.items.all():
            measure = {"measure": "联系有关单位办理，结果告知群众。", "responsible": about.subject.name}
            plan_item(item=item, **measure, due_on=date(2026, 12, 20), lock_version=item.lock_version, by=deputy)


def deputies_hand_in() -> None:
    for about, deputy in _deputies():
        for item in Item.objects.filter(assessment=about, state__in=(ItemState.UNDER_WAY, ItemState.RETURNED)):
            hand_in_item(item=item, text="已办好。", by=deputy)


def voter_disputes(code: str, note: str) -> None:
    assert "待核实" in Client().post(reverse("confirm_resolved"), {"code": code, "resolved": "no", "note": note}).text


def _deputies() -> list[tuple[Assessment, Membership]]:
    accounts = Membership.objects.filter(role=Role.DEPUTY)
    return [(about, accounts.get(deputy=about.mandate.deputy)) for about in Assessment.objects.order_by("order")]
