"""The clerk ticks the substance of the papers on one page, and copies a reminder by keyboard."""

import pytest
from django.urls import reverse

from tests.evaluation.cycle.single.county_story import DEMANDS, PROBLEM, make_county
from tests.workflows.conftest import committed, town_plan

__all__ = ["committed", "town_plan"]
pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_what_is_ticked_once_stands_in_the_next_paper(settings, tmp_path, desk, phone, size):
    settings.MEDIA_ROOT = tmp_path
    county = make_county()
    clerk = (desk if size == "desk" else phone)(county.by)
    clerk.opens(county.form_address).sees("列席人员")
    clerk.opens(reverse("single_meeting", args=[county.sets_up_meeting().meeting.code])).sees("座签")
    clerk.opens(reverse("record_tally", args=[county.meeting.code])).sees("未到会的列席人员")
    clerk.opens(county.votes().page("meeting_summary"))
    deputy = clerk.page.locator("details", has_text="陈立新")
    deputy.locator("summary").click()
    clerk.looks().presses("到报告中标记", within=deputy)
    clerk.page.locator("[data-passage]", has_text="农贸市场").select_text()
    clerk.page.locator(".passage #new-remark").wait_for()
    clerk.looks().page.get_by_role("button", name="标为履职事例").click()
    clerk.page.get_by_role("button", name="取消标记").wait_for()
    clerk.looks().opens(county.page("meeting_summary"))
    deputy.locator("summary").click()
    clerk.chooses(PROBLEM).writes("领导要求", DEMANDS).looks().presses("保存并预览").sees(f"主要意见是：{PROBLEM}")
    clerk.presses("述职评议工作报告").sees("陈立新代表在述职报告中说：“我推动建成城南农贸市场。”").sees(
        f"作点评，要求：{DEMANDS}"
    )


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_a_reminder_is_copied_by_keyboard_without_the_clipboard_of_https(town_plan, people, desk, phone, size):
    clerk = (desk if size == "desk" else phone)(people.insider)
    clerk.page.add_init_script("delete Navigator.prototype.clipboard")
    clerk.opens(reverse("my_todos")).opens(reverse("remind_people", args=[town_plan.code]))
    for name, begins in (
        ("复制发到微信群的催办文字", "各位同志： 请有关代表尽快撰写"),
        ("复制催办文字 唐小溪", "唐小溪代表，您好！"),
    ):
        clerk.page.get_by_role("button", name=name).press("Enter")
        assert clerk.page.evaluate("document.activeElement.nextElementSibling.textContent") == "已复制。"
        clerk.looks().opens(reverse("find"))
        field = clerk.page.locator("main input[name=q]")
        field.press("Control+V")
        assert field.input_value().startswith(begins)
        clerk.opens(reverse("remind_people", args=[town_plan.code]))
