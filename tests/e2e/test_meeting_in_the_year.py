"""With a year running, the one page holds its meeting; the grades change first, and a deputy comes on the day."""

import pytest
from playwright.sync_api import expect

from tests.evaluation.cycle.single.test_in_the_year import name, year  # noqa: F401 - a fixture
from tests.evaluation.cycle.single.typed import day

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_paper_meeting_of_the_year(people, year, desk):  # noqa: F811
    clerk = desk(people.insider)
    page = clerk.page
    clerk.opens(f"/plans/{year.code}/").presses("调整等次和评定办法")
    clerk.writes("理由", "按主席团意见").chooses("过半数")
    expect(page.locator("section.summary")).to_contain_text("评定为")  # the conditions are filled in
    page.locator("button.primary:visible").click()
    clerk.sees("调整已记录")

    clerk.opens("/").presses("办一场评议会").chooses("是：计入")
    expect(page.get_by_text("当场宣布")).to_be_hidden()
    clerk.writes("会议日期", str(day(1))).writes("地点", "村委会").writes("述职代表", name(people.deputy_mandate))
    clerk.writes("参加测评的人数", "30")
    with page.expect_download():
        clerk.presses("生成会议材料")
    clerk.presses("增补名单").writes("名册以外的姓名", "柳承安")
    clerk.presses("增补名单").sees("已增补进名单")
    year.refresh_from_db()
    meeting = year.meetings.get()
    assert (meeting.deputies.count(), bool(meeting.plan.parameters["grading"]["value"])) == (2, True)
