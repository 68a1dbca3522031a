"""One deputy's year in a browser: the report, forty opinions, the vote, five problems, and the report upward."""

from datetime import timedelta
from functools import partial

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from evaluation.base.roster.queries.people import system_membership
from evaluation.cycle.meeting.actions.run_sheet import do_step
from evaluation.cycle.meeting.queries import open_step
from evaluation.cycle.opinion.actions.posters import make_poster, post_opinion
from evaluation.cycle.opinion.queries import summary
from evaluation.cycle.result.actions import acknowledge_result, feed_back
from tests.e2e import problems
from tests.e2e.opinions import reads_each_row
from tests.e2e.test_deputy_writes import writes_from_the_start
from tests.e2e.test_meeting_day import confirms
from tests.e2e.test_voter import chooses, is_counted
from tests.evaluation.cycle.meeting.hall import Hall
from tests.factories import open_report

pytestmark = pytest.mark.django_db(transaction=True)
# the office's wording → what voters wrote
MATTERS = {
    "通村公路破损": ("村道坑坑洼洼，骑车要摔跤", "路烂了一年也没人修", "希望把土路硬化一下", "路面全是坑"),
    "主路照明不足": ("路灯一半不亮", "晚上黑灯瞎火的，不敢出门", "建议多装几盏路灯", "路灯坏了没人换"),
    "供水不稳定": ("自来水三天两头停", "水压小，楼上没有水", "一到夏天就断水", "自来水发浑"),
    "卫生室无人值守": ("卫生室总是锁着门", "村医不在，拿不到药", "看病要跑到镇上", "卫生室缺药"),
    "班车班次少": ("班车一天只有两趟", "公交不到我们村", "班车下午就没有了", "希望加开班车"),
}
ROAD, LAMPS, WATER, CLINIC, BUS = MATTERS
UNTIDY = (
    "我是三组的王桂兰，电话13912345678，门前的路灯坏了",
    "唐小溪收了包工头的红包",
    "什么狗屁代表",
    "无抵押当天放款，加微信详询",
)
PRAISE = ("代表很热心，感谢", "对代表很满意", "代表认真负责", "  代表办事公道 \n！！")


def forty_arrive(about, people):
    """Returns the code of a voter for each matter."""
    poster = make_poster(plan=about.plan, assessment=about, by=people.insider)
    again = [f"{text}！再说一遍" for texts in MATTERS.values() for text in texts][:12]
    texts = [*(text for texts in MATTERS.values() for text in texts), *again, *UNTIDY, *PRAISE]
    assert len(texts) == 40
    nobody = system_membership(people.town)
    sends = partial(post_opinion, poster=poster, assessment=about, by=nobody)
    codes = {text: sends(text=text, nature="praise" if text in PRAISE else "problem").private_code for text in texts}
    return {matter: codes[texts[0]] for matter, texts in MATTERS.items()}


def reads_opinions(clerk):
    def topic_of(text):
        if text == UNTIDY[0]:
            return LAMPS
        return next((wording for wording, texts in MATTERS.items() if text.startswith(texts)), None)

    clerk.opens("/").presses("审核整理群众意见")
    reads_each_row(clerk, lambda text: {"topic": topic_of(text)} if topic_of(text) else {}).sees("37条已审核通过")


def votes(hall, clerk, phone):
    hall.prepare().call().arrive()
    clerk.opens(reverse("run_sheet", args=[hall.meeting.code]))
    clerk.presses("签到完毕，会议开始").presses("宣布到会人数符合规定")
    hall.enrol().do("scrutineers", "box").speak_on().hand_out().do("slips")
    expect(clerk.page.locator("h1")).to_contain_text("开始投票")
    confirms(clerk, "开始投票", 1, 2)
    voter = phone().opens(f"/v/{hall.poll.code}/#{hall.slips[0]}")
    chooses(voter, 1, "优秀")
    is_counted(voter.presses("核对并投票").presses("投出测评票"))
    hall.cast("0", "0", "0", "1", "2", after=1)
    clerk.page.get_by_label("已当众销毁").check()
    confirms(clerk, "结束投票", 1, 2)
    confirms(clerk, "确认计票结果", 1, 2)
    clerk.presses("会后反馈")
    while step := open_step(hall.fresh()):
        do_step(meeting=hall.meeting, step=step.key, by=hall.by)


def test_from_the_empty_editor_to_the_report_upward(people, desk, phone, settings, tmp_path):
    settings.DATA_DIR = tmp_path
    hall = Hall.make(people, "town", 7, channels=["web"])
    about = hall.assessments[0]
    hall.assessments = [about]
    open_report(assessment=about, by=people.insider)
    deputy, clerk, voter = phone(people.deputy), desk(people.insider), phone()

    writes_from_the_start(deputy.opens(reverse("write_report", args=[about.code])))
    clerk.opens(reverse("review_report", args=[about.code])).sees("分钟").presses("通过报告")

    codes = forty_arrive(about, people)
    deputy.opens("/opinions/mine/").sees_not("路灯")
    reads_opinions(clerk)
    assert set(MATTERS) <= dict(summary(about)).keys()
    deputy.opens("/opinions/mine/").sees(LAMPS).sees_not("王桂兰").sees_not("红包")

    votes(hall, clerk, phone)
    about.refresh_from_db()
    acknowledge_result(result=feed_back(result=about.result, text="请抓好整改。", by=people.insider), by=people.deputy)

    ends = timezone.localdate() + timedelta(days=40)
    about.plan.schedule.filter(stage="rectification").update(due_on=ends)
    problems.proposes(deputy, about, [ROAD, LAMPS, CLINIC, BUS])  # and leaves out the water
    for matter in (ROAD, LAMPS, CLINIC, BUS):
        problems.plans(deputy, about, matter, ends)
    problems.decides(clerk, about, {matter: matter for matter in MATTERS}, {}, ends)
    problems.plans(deputy, about, WATER, ends)
    for matter in MATTERS:
        problems.hands_in(deputy, about, matter, "已办好。")
    problems.signs_off_all(clerk)
    problems.disputes(voter, codes[ROAD], "坡下还有坑")
    problems.upholds(clerk, about, "现场查看，已全部填平")
    problems.looks_up(voter, codes[WATER]).sees(WATER)
    problems.closes(clerk, about)

    report = problems.reads_report_upward(clerk, about)
    assert "共梳理问题6项，已办结4项，销号后群众有异议1项" in report  # the sixth was referred
    assert all(matter in report for matter in MATTERS)
