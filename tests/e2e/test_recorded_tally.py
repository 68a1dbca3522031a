"""A clerk who starts late copies a signed sheet: one page from the home page to the results."""

import pytest
from django.utils import timezone

from evaluation.cycle.plan.queries import rules_of
from evaluation.cycle.result.models import Result
from evaluation.cycle.result.tally.actions import record_held_meeting
from tests.evaluation.cycle.result.sheets import signed_sheet
from tests.factories import make_assessment, make_plan

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.e2e
@pytest.mark.parametrize("screen", ["desk", "phone"])
def test_a_sheet_is_copied_mended_and_corrected(screen, request, people):
    plan = make_plan(people.town, "county", own_line="recused")
    for mandate in (people.deputy_mandate, people.other_mandate, people.leader_mandate):
        make_assessment(plan, mandate)
    plan.schedule.filter(stage="meeting").update(starts_on="2026-01-05", due_on="2026-01-06")
    best, second = rules_of(plan).scale[:2]
    clerk = request.getfixturevalue(screen)(people.insider).opens("/").presses("补录计票结果")
    figures = {
        "应到": 32,
        "实到": 31,
        "发出": 31,
        "收回": 30,
        "整张无效": 1,
        f"唐小溪 · {best}": 20,
        f"唐小溪 · {second}": 8,
    }
    words = {
        "会议日期": timezone.localdate(),
        "地点": "三楼会议室",
        "签字的监票人": "简票 王兰",
        f"苏映荷 · {best}": 29,
    }
    for label, typed in (figures | words).items():
        clerk.writes(label, str(typed))
    clerk.presses("录入计票结果").sees("本行合计29票")
    clerk.writes(f"唐小溪 · {second}", "9").presses("录入计票结果").sees("勾选后再次保存")
    clerk.chooses("不在方案安排的").presses("录入计票结果").sees("共2名代表").sees("人工计票")
    clerk.presses("更正票数").writes(f"唐小溪 · {best}", "9").writes(f"唐小溪 · {second}", "20")
    clerk.chooses("签字的计票统计表本身有误")
    clerk.writes("更正原因", "两栏录反").presses("保存更正").sees("唐小溪的异议期限重新计算")
    assert Result.objects.first().grade == second
    if screen == "desk":
        clerk.presses("在大屏显示结果").sees("已更正")


def test_four_grades_with_their_glosses_fit_the_english_page(desk, people):
    plan = make_plan(people.town)
    sheet = signed_sheet([make_assessment(plan, people.deputy_mandate)])
    meeting = record_held_meeting(plan=plan, sheet=sheet, by=people.insider).meeting
    reader = desk(people.insider, language="en").opens(f"/meetings/{meeting.code}/results/").sees("basically competent")
    assert reader.page.locator(".wide").first.evaluate("table => table.scrollWidth <= table.clientWidth")
