"""What the flows declare about their stages."""

import pytest

from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.processes import stages_of
from evaluation.cycle.plan.schemes.shipped import preset_named
from evaluation.cycle.plan.stages import dated_after, known_stages


def plan_of(scheme, process):
    """An unsaved plan: any query fails these tests."""
    plan = Plan(code="abc", process=process, parameters=preset_named(scheme).parameters)
    plan.has_own_steps = False
    return plan


@pytest.mark.parametrize(
    ("scheme", "process", "lines"),
    [
        ("town", "cycle", "实施方案 述职报告 征求意见 评议会议 结果反馈 整改 上报归档"),
        ("county", "cycle", "实施方案 述职报告 评议会议 优秀代表 上报归档"),
        ("town", "meeting", "评议会议 结果反馈 整改 上报归档"),
        ("department", "review", "实施方案 调查研究 述职报告 征求意见 评议会议 结果反馈 整改 再次测评 上报归档"),
    ],
)
def test_a_plans_stages_give_its_menu_lines_in_order(scheme, process, lines):
    plan = plan_of(scheme, process)
    menu = list(dict.fromkeys(stage.menu for stage in stages_of(plan)))
    assert [str(line.label) for line in menu] == lines.split()
    assert all(("abc" in line.url(plan)) == line.takes_code for line in menu)


def test_the_stages_of_a_review_are_in_the_order_of_its_steps():
    keys = [stage.key for stage in stages_of(plan_of("department", "review"))]
    assert keys[:7] == ["deployment", "investigation", "drafting", "review", "opinions", "circulation", "meeting"]


@pytest.mark.parametrize("process", ["cycle", "meeting"])
def test_the_stages_of_other_flows_are_placed_among_a_flows_own(process):
    before = "deployment investigation drafting review opinions circulation"
    after = "feedback rectification rating_again commendation archive reporting"
    assert list(known_stages(process)) == f"{before} meeting {after}".split()


@pytest.mark.parametrize(
    ("stage", "earlier"),
    [
        ("drafting", ""),
        ("review", "drafting"),
        ("meeting", "deployment investigation drafting review opinions circulation"),
        ("rating_again", "rectification"),
        ("archive", "meeting"),
    ],
)
def test_a_stage_is_dated_after_the_meeting_or_after_the_stage_that_it_names(stage, earlier):
    assert dated_after(stage, "review") == earlier.split()
