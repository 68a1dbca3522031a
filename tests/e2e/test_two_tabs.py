"""A page that was left open undoes nothing, and turning a page drops no mark."""

from collections import Counter
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.outcomes.public.actions import switch_parts
from evaluation.outcomes.public.models import Site
from tests.factories import make_activity, make_plan
from tests.people import make_deputy

pytestmark = pytest.mark.django_db(transaction=True)


def two_tabs(window, people, name, *arguments):
    return [window(people.insider).opens(reverse(name, args=arguments)) for _tab in range(2)]


def attendance_of(activity):
    rows = activity.attendances.values_list("mandate__deputy__name", "presence", "answer")
    return {name: "excused" if answer == "excused" else presence for name, presence, answer in rows}


def test_an_open_attendance_list_leaves_a_leave_that_was_recorded_since(people, desk):
    activity = make_activity(people.insider, hours=-4)
    colleague = desk(people.insider).opens(reverse("attendance", args=[activity.code]))
    colleague.writes("一句话", "全部到会").page.locator("button.primary").click()
    colleague.looks()
    clerk = desk(people.insider).opens(reverse("tick_attendance", args=[activity.code]))
    colleague.opens(reverse("attendance", args=[activity.code]))
    colleague.writes("一句话", "唐小溪请假").page.locator("button.primary").click()
    colleague.looks()
    clerk.presses("保存名单").sees("名单已保存")
    assert attendance_of(activity)["唐小溪"] == "excused"


def test_a_postponed_meeting_keeps_its_new_day(people, desk):
    begins = timezone.localtime().replace(second=0, microsecond=0) + timedelta(days=5)
    plan = make_plan(people.town, year=begins.year)
    meeting = create_meeting(plan=plan, title="述职评议会", place="镇政府", starts_at=begins, by=people.insider)
    first, second = two_tabs(desk, people, "change_meeting", meeting.code)
    later = begins + timedelta(days=2)
    first.page.locator("[name=starts_at]").fill(f"{later:%Y-%m-%dT%H:%M}")
    first.presses("保存改动")
    second.writes("记录人", "纪文").presses("保存改动").sees("改动已保存")
    meeting.refresh_from_db()
    assert meeting.starts_at == later
    expect(second.opens(reverse("change_meeting", args=[meeting.code])).page.get_by_label("记录人")).to_have_value(
        "纪文"
    )


def test_what_was_taken_off_the_public_pages_stays_off(people, desk):
    switch_parts(congress=people.town, by=people.insider, parts=["deputies", "phones", "honours"])
    for tab, part in zip(two_tabs(desk, people, "public_site"), ("phones", "honours"), strict=True):
        tab.page.locator(f"[name=parts][value={part}]").uncheck()
        tab.page.locator("form:has([name=parts]) button").click()
        tab.looks()
    assert list(Site.objects.get().parts) == ["deputies"]


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_the_office_keeps_its_new_phone_and_a_conflict_shows_both_values(people, desk, phone, size):
    window = desk if size == "desk" else phone
    first, second = two_tabs(window, people, "set_office")
    third = window(people.insider).opens(reverse("set_office"))
    first.writes("联系电话", "0710-5550101").presses("保存")
    second.writes("全宗号", "12").presses("保存")
    expect(second.page.get_by_label("联系电话")).to_have_value("0710-5550101")
    third.writes("联系电话", "0710-5550102").presses("保存").sees("现已保存为“0710-5550101”，您填写的是“0710-5550102”")
    third.presses("保存")
    people.town.refresh_from_db()
    assert (people.town.phone, people.town.fonds_number) == ("0710-5550102", "12")


@pytest.mark.parametrize(("size", "scripted"), [("desk", True), ("phone", False)])
def test_marks_on_the_first_page_are_saved_from_the_second(people, desk, phone, size, scripted):
    for number in range(127 - people.term.mandates.count()):
        make_deputy(people.town, people.term, f"测试代表{number}", group=people.first_group)
    activity = make_activity(people.insider, hours=-4)
    clerk = (desk if size == "desk" else phone)(people.insider, scripted=scripted)
    marks = clerk.opens(reverse("tick_attendance", args=[activity.code])).page.locator("tbody select")
    for row in range(3):
        marks.nth(row).select_option(label="请假")
    clerk.presses("下一页")
    marks.first.select_option(label="无故缺席")
    clerk.chooses("仍是“—”的人", "到会").writes("姓名、拼音", "唐小溪").presses("搜索")
    expect(marks).to_have_count(1)
    clerk.presses("保存名单").sees("名单已保存")
    assert Counter(attendance_of(activity).values()) == {"present": 123, "excused": 3, "absent": 1}
