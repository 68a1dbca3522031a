"""The clerk hands public matters over, splits one and records a reply, all on one sheet."""

import pytest
from django.urls import reverse

from tests.workflows.test_public_matters import LAMPS, WEAK, YELLOW, Office, day

pytestmark = pytest.mark.django_db(transaction=True)


def test_matters_are_handed_over_split_and_answered(people, desk, phone):
    office = Office(people)
    clerk = desk(people.insider).opens(reverse("measures_sheet", args=[office.plan.code])).presses("交办事项")
    above, rows = clerk.page.locator(".sheet-controls"), clerk.page.locator("tbody")
    above.get_by_label("交办或答复日期").fill(str(day(-10)))
    above.get_by_label("承办单位").fill("镇人民政府")
    above.get_by_label("办理期限").fill(str(day(-3)))
    clerk.looks().presses("保存").sees("逾期3天")
    rows.first.get_by_role("button", name="更多").click()
    rows.first.get_by_label(WEAK).check()
    rows.first.get_by_label("调整勾选的意见").fill("拆出")
    rows.last.get_by_label("答复（选民可以看到）").fill("已更换灯具")
    rows.last.get_by_label("已办结").check()
    clerk.looks().presses("保存").sees("交办事项已保存")
    clerk.page.get_by_text("催办逾期单位").click()
    clerk.sees("复制催办文字").looks()
    phone(people.insider).opens(office.address)
    assert office.matters("wording", "is_done") == [(YELLOW, False), (LAMPS, True), (WEAK, False)]
