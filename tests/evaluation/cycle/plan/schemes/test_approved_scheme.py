"""An office starts from a scheme that its meeting has already passed."""

from datetime import date

import pytest

from evaluation.cycle.plan.actions.choosing import choose_deputies
from evaluation.cycle.plan.actions.editing import edit_plan
from evaluation.cycle.plan.actions.read_plan import read_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.recognition import clean, recognise
from tests.evaluation.cycle.plan.ballots.test_rule_editor import SATISFIED, Editor, graded
from tests.evaluation.cycle.plan.recognition.test_read_plan import typed

BOTH_ENDS = "满意票超过半数的为满意，不满意票超过半数的为不满意，其余为基本满意。"
TEXT = f"""青禾镇2026年人大代表述职评议方案
（2026年8月20日青禾镇第十八届人大主席团第四十五次会议通过）
一、述职内容
（一）出席会议的情况；
（二）联系选民的情况。
二、方法步骤
（一）撰写报告（9月11日至10月20日）。述职报告不少于1500字。
（二）述职评议（11月1日至11月30日）。测评分为满意、基本满意、不满意三个等次。{BOTH_ENDS}测评结果当场宣布。
"""


@pytest.mark.parametrize(
    "heading",
    [
        "（二）述职评议（%s）。",
        "2.民主测评：%s。",
        "（二）会议述职与评议（%s）",
        "第三阶段是述职评议（%s）。",
        "第三步，民主测评（%s）。",
    ],
)
def test_a_heading_dates_the_meeting(heading):
    days = recognise(clean("方案\n" + heading % "11月1日至11月30日"), 2026).schedule["meeting"]
    assert (days.first, days.last) == (date(2026, 11, 1), date(2026, 11, 30))


@pytest.mark.slow
def test_the_worst_grade_by_majority_is_read_kept_and_can_be_chosen(people, signed_in):
    plan = read_plan(congress=people.town, text=TEXT, year=2026, by=people.insider)
    clerk, address = signed_in(people.insider), f"/plans/{plan.code}/confirm/"
    assert clerk.post(address, typed(clerk.get(address), ask__grading="0")).url.endswith("/deputies/")
    plan.refresh_from_db()
    as_read, editor = plan.parameters["grading"], Editor(plan, clerk)
    assert [graded(plan, *counts) for counts in ((11, 0, 9), (10, 0, 10), (9, 0, 11))] == SATISFIED.split()
    assert editor.save() == []
    assert plan.parameters["grading"] == as_read
    for card, rest in (("majority", "不满意"), ("both_ends", "基本满意")):
        assert (editor.save(grading__known=card), editor.shown["grading__known"]) == (["__all__"], card)
        assert editor.save() == []
        assert plan.parameters["grading"]["value"]["otherwise"] == rest
    assert plan.parameters["grading"]["value"] == as_read["value"]


@pytest.mark.slow
def test_publishing_knows_what_the_text_says_and_what_was_recorded(people, signed_in):
    unread = "满意率位列前30%的为满意。"
    plan = read_plan(congress=people.town, text=TEXT.replace(BOTH_ENDS, unread), year=2026, by=people.insider)
    clerk, address = signed_in(people.insider), f"/plans/{plan.code}/"
    assert clerk.post(f"{address}confirm/", typed(clerk.get(f"{address}confirm/"))).url == f"{address}grading/"
    choose_deputies(plan=plan, mandates=[people.deputy_mandate], by=people.insider)
    page = clerk.get(f"{address}publish/")
    assert f'<blockquote lang="zh-Hans">{unread}' in page.content.decode()
    assert page.context["page"].steps[0]["state"] == "next"
    assert "送审稿" not in page.content.decode()
    assert "方案样式" not in page.content.decode()
    met = page.context["approval"].initial
    assert (met["body"], met["number"], met["decided_on"]) == ("青禾镇第十八届人大主席团会议", 45, date(2026, 8, 20))
    clerk.post(f"{address}approval/", met | {"number": 46})
    edit_plan(plan=plan, lock_version=Plan.objects.get().lock_version, step="edit_grading", by=people.insider)
    page = clerk.get(f"{address}publish/")
    assert "第46次会议" in page.content.decode()
    assert page.context["approval"].initial["number"] == 46
    assert unread not in page.content.decode()
