"""After the meeting a town's clerk enters the remarks and hands over the letters, and her clicks are counted."""

import pytest
from django.urls import reverse

from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.result.models import Handover
from tests.e2e.counting import Effort
from tests.e2e.opinions import reads_each_row
from tests.e2e.pasting import paste
from tests.evaluation.cycle.result.raised.town import OTHER, TANG, Town
from tests.evaluation.cycle.result.sheets import days_ago

pytestmark = pytest.mark.django_db(transaction=True)
SAID = (
    (TANG, "村口路灯坏了半年没人修", "履职问题"),
    (TANG, "建议多关注校车安全", "履职问题"),
    (TANG, "办事很热心，但是水渠一直没人清", "表扬"),
    (OTHER, "灌溉渠多年没有清淤", "履职问题"),
    (OTHER, "常到村里义诊", "表扬"),
    (OTHER, "希望多开坝坝会", "建议"),
    (OTHER, "垃圾清运不及时", "履职问题"),
)


def test_seven_remarks_reach_the_letters_in_five_clicks(people, desk, phone):
    town = Town(people, None, stages=["feedback", "rectification"]).meets()
    clerk = desk(people.insider, first_visit=True)
    effort, page = Effort(clerk), clerk.page
    clerk.opens(reverse("telling_sheet", args=[town.plan.code])).presses("录入会上评议")
    paste(page.locator("[name=new0-about]"), SAID)
    clerk.presses("保存并通过").sees("其中7条已审核通过")
    page.locator("[name=day]").fill(str(days_ago(5)))
    clerk.ticks_all().presses("已反馈")
    assert effort.clicks <= 6, effort
    assert [len(handover.told) for handover in Handover.objects.all()] == [3, 4]
    assert all(text in town.letter(town.tang if name == TANG else town.other) for name, text, _nature in SAID)

    Opinion.objects.create(
        assessment=town.tang, channel="web", heard_on=days_ago(30), text="王大爷说戏少", state="unread", is_problem=True
    )
    sheet = reverse("opinion_sheet", args=[town.plan.code])
    phone(people.insider).opens(sheet).sees("含姓名")
    reads_each_row(clerk.opens(sheet), lambda _text: {"text": "文化活动偏少"})
    assert "文化活动偏少" in town.letter(number=2)
