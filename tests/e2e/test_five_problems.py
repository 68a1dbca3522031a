"""Five problems go to their end: the deputy leaves two out, a voter disputes one, and the report accounts for all."""

from datetime import timedelta

from django.urls import reverse
from django.utils import timezone

from evaluation.cycle.plan.states import Stage
from tests.e2e import problems
from tests.e2e.conftest import Opens
from tests.evaluation.cycle.rectification.five import CLINIC, CODES, EXIT, LAMPS, ROAD, WATER, raise_five
from tests.factories import make_assessment, make_plan, make_result
from tests.people import People

WORDED = {ROAD: "通村公路积水", LAMPS: "广场照明损坏", CLINIC: "村卫生室无人值守", WATER: "供水压力不足"}


def test_five_problems_go_to_their_end(people: People, desk: Opens, phone: Opens) -> None:
    # given a result that was told, and five problems that the office has released
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
    raise_five(about)
    ends = timezone.localdate() + timedelta(days=40)
    about.plan.schedule.filter(stage=Stage.RECTIFICATION).update(due_on=ends)
    deputy, clerk, voter = phone(people.deputy), desk(people.insider), phone()

    # when the deputy proposes three, one with a deadline long after the plan's
    problems.proposes(deputy, about, [ROAD, LAMPS, CLINIC])
    for problem, days in ((ROAD, 150), (LAMPS, -5), (CLINIC, -5)):
        problems.plans(deputy, about, problem, ends + timedelta(days=days))

    # then the office sees all five, words them, and sets the deadline
    problems.opens_list(phone(people.insider), about).sees(WATER).sees_not("办结本年清单")
    problems.opens_list(phone(people.colleague), about).presses("确定处理意见").sees("晚于实施方案")
    problems.decides(clerk, about, WORDED, {EXIT: "属省级规划事项，已向上级反映"}, ends)
    problems.looks_up(voter, CODES[EXIT]).sees("未列入整改").sees("属省级规划事项")

    # and when the work is done and signed off, and a voter disagrees
    problems.plans(deputy, about, WORDED[WATER], ends)
    problems.hands_in(deputy, about, WORDED[ROAD], "边沟已疏通，联系人电话13912345678。", photos=2)
    for problem in (LAMPS, CLINIC, WATER):
        problems.hands_in(deputy, about, WORDED[problem], "已办好。")
    problems.signs_off_all(clerk)
    problems.disputes(voter, CODES[ROAD], "我是王桂兰，坡下还是积水")
    voter.sees("边沟已疏通").sees_not("13912345678")
    for office in (clerk, phone(people.insider)):
        office.opens(reverse("list_items")).presses("整改总览").sees("共提出问题5项").presses("按小组")
    problems.upholds(clerk, about, "现场查看，边沟已全部疏通")
    problems.looks_up(voter, CODES[ROAD]).sees("维持销号").sees("现场查看")
    problems.closes(clerk, about)

    # then the report upward accounts for all five, in the office's words
    report = problems.reads_report_upward(clerk, about)
    assert "共梳理问题5项，已办结3项，销号后群众有异议1项（其中经核实维持销号1项），未列入整改1项。" in report
    assert all(wording in report for wording in WORDED.values())
    assert not [raw for raw in (*WORDED, EXIT) if raw in report]
