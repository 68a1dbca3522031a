"""The clerk sets up each group's meeting on one sheet, and downloads one pack."""

from django.urls import reverse

from tests.evaluation.cycle.single.test_from_the_plan import year
from tests.evaluation.cycle.single.typed import day
from tests.golden.reading_back import lines_of

__all__ = ["year"]


def test_a_years_meetings_are_set_up_with_one_save(people, desk, phone, year):
    places = {people.first_group: "东河联络站", people.second_group: "西坪联络站"}
    phone(people.insider).opens(reverse("meetings_sheet", args=[year.code]))
    clerk = desk(people.insider).opens(f"{reverse('meetings')}?plan={year.code}").presses("一表筹备各场会议")
    clerk.page.fill("[name=day]", day(3).isoformat())
    for group, place in places.items():
        clerk.writes(f"{group.name} 地点", place)
        clerk.page.locator("tbody", has_text=group.name).locator("[name$=-voters]").fill("30")
    clerk.presses("生成各场会议").sees("各场会议已安排")
    with clerk.page.expect_download() as pack:
        clerk.control("下载各场会议材料").click()
    text = "".join(lines_of(pack.value.path().read_bytes()))
    assert [place for place in places.values() if place not in text] == []
