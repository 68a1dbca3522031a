"""The minute-taker records the investigation report at its step, and a leader's remarks afterwards."""

from django.urls import reverse

from tests.evaluation.cycle.meeting.run_sheet.test_speeches import at_step, review_meeting


def test_speeches_reach_the_minutes(people, transactional_db, desk, phone):
    meeting = review_meeting(people.insider)
    at_step(meeting, "investigation", people.insider)
    clerk = desk(people.insider).opens(reverse("run_sheet", args=[meeting.code])).sees("请调查组报告调查情况")
    clerk.writes("发言人及职务", "第一调查组组长祝溪").writes("发言要点", "走访了六个村。").presses("保存，再记下一位")
    clerk.sees("走访了六个村").writes("发言人及职务", "第二调查组组长何清").presses("报告完毕，继续")

    later = phone(people.insider).opens(reverse("minutes", args=[meeting.code])).sees("第二调查组组长何清")
    later.page.get_by_text("记录领导点评").click()
    later.page.locator("#speech-text").fill("整改要见实效。")
    later.presses("存入发言记录").sees("已存入会议记录").sees("整改要见实效。")
