"""What a clerk types, pastes or attaches arrives as it was entered, or she is told why not."""

from datetime import timedelta
from io import BytesIO

import pytest
from django.urls import reverse
from django.utils import timezone
from PIL import Image, ImageDraw
from playwright.sync_api import expect

from evaluation.cycle.meeting.actions.prepare import create_meeting
from evaluation.cycle.opinion.models import Opinion
from evaluation.cycle.rectification.actions.items import plan_item
from evaluation.cycle.rectification.actions.lists import add_item
from evaluation.work.duty.models import Record
from evaluation.work.station.actions.concerns import hear
from tests.e2e.givens import report_being_written
from tests.factories import make_assessment, make_plan, make_result, make_station
from tests.people import make_deputy


def picture(name, size=(640, 480)):
    image, data = Image.new("RGB", size, "white"), BytesIO()
    for top in range(0, size[1], 60):
        ImageDraw.Draw(image).text((20, top), f"Line {top // 60}", "black", font_size=36)
    image.save(data, "PNG")
    return {"name": name, "mimeType": "image/png", "buffer": data.getvalue()}


def pastes(visitor, label, text):
    """As from the clipboard, which `maxlength` cuts."""
    field = visitor.page.get_by_label(label).first
    field.focus()
    visitor.page.keyboard.insert_text(text)
    return field


@pytest.fixture
def item(people):
    """A rectification item under way."""
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    make_result(about, ("优秀", 28), grade="优秀", state="acknowledged", notified_at=timezone.now())
    item = add_item(assessment=about, problem="走访外出务工的家庭偏少", by=people.insider)
    return plan_item(
        item=item,
        measure="每月走访。\r\n春节集中走访。",
        responsible="唐小溪",
        lock_version=item.lock_version,
        due_on=timezone.localdate() + timedelta(days=20),
        by=people.insider,
    )


def test_a_measure_is_changed_without_reporting_progress(people, item, desk):
    clerk = desk(people.insider).opens(reverse("item", args=[item.code]))
    clerk.page.get_by_text("修改措施").click()
    clerk.writes("整改措施", "每季度电话回访。").presses("确定措施").sees("每季度电话回访").sees_not("必填")
    assert clerk.answer[0] == 200
    assert not item.steps.filter(action="rectification.report_progress").exists()


@pytest.mark.parametrize("scripted", [True, False])
def test_folded_parts_open_for_an_error_of_the_server_and_a_kept_file(people, item, phone, scripted):
    clerk = phone(people.insider, scripted=scripted).opens(reverse("item", args=[item.code]))
    clerk.page.evaluate("document.querySelector('[name=suggest-title]').value = '加装路灯'")  # typed, then folded
    clerk.page.locator("[name=recorded_scans]").set_input_files(picture("登记表.png"))
    clerk.writes("进展情况", "已走访三户。").presses("登记进展").sees("保留已附的“登记表.png”")
    expect(clerk.page.locator("[name=suggest-proposal]")).to_be_visible()


def test_a_folded_part_opens_for_an_error_of_the_browser(people, item, desk):
    clerk = desk(people.insider).opens(reverse("item", args=[item.code]))
    clerk.page.get_by_text("修改措施").click()
    responsible = pastes(clerk, "责任人", "名" * 61)
    clerk.page.get_by_text("修改措施").click()
    clerk.writes("进展情况", "已走访三户。").presses("登记进展").sees("最多能填60字")
    expect(responsible).to_be_focused()


def test_a_long_screenshot_is_shown_at_its_own_width(people, item, phone):
    deputy = phone(people.deputy).opens(reverse("item", args=[item.code])).writes("进展情况", "已在群里答复。")
    deputy.page.get_by_label("佐证材料").set_input_files(picture("群聊.png", (1080, 12_000)))
    shown = deputy.presses("登记进展").page.locator(".photos img")
    shown.scroll_into_view_if_needed()
    expect(shown).to_have_js_property("naturalWidth", 1080)


def test_a_typed_place_on_the_agenda_is_the_place(people, desk):
    plan, names = make_plan(people.town), ["安一禾", "白二川", "常三立", "丁四海", "鄂五云"]
    for name in names:
        make_assessment(plan, make_deputy(people.town, people.term, name, group=people.first_group))
    meeting = create_meeting(
        plan=plan, title="述职评议会", place="镇政府", starts_at=timezone.now() + timedelta(days=9), by=people.insider
    )
    clerk, page = desk(people.insider), reverse("set_agenda", args=[meeting.code])

    def speakers():
        return clerk.opens(page).page.locator("[data-agenda] strong").all_inner_texts()

    first, second, third, fourth, fifth = speakers()
    clerk.writes(fifth, "1").presses("保存议程")
    assert speakers() == [fifth, first, second, third, fourth]
    clerk.writes(second, "４").presses("保存议程")
    assert speakers() == [fifth, first, third, second, fourth]


def test_a_pasted_reply_past_its_limit_stays_whole(people, phone):
    station = make_station(people.insider, people.deputy_mandate)
    concern = hear(station=station, by=people.insider, text="柳湾村水压不足。").concern
    clerk = phone(people.insider).opens(reverse("concern", args=[concern.code])).presses("答复群众")
    reply = "已核实。" * 250 + "水管将于三月前更换。"
    field = pastes(clerk, "给群众的答复", reply)
    clerk.presses("答复群众").sees("有1010字，这里最多能填1000字")
    assert field.input_value() == reply
    clerk.writes("给群众的答复", reply[12:]).sees_not("最多能填").presses("答复群众").sees("水管将于三月前更换。")


def test_browser_and_server_count_lines_and_rare_characters_alike(people, desk):
    report_being_written(people)
    text = "\n".join(["𠮷" + "路" * 98] * 20) + "。"
    clerk = desk(people.insider).opens("/opinions/add/").chooses("述职代表", "唐小溪").chooses("走访")
    pastes(clerk, "意见", text)
    clerk.presses("保存这条意见").sees("已登记")
    assert (len(text), Opinion.objects.get().text) == (2000, text)


def test_the_mouse_wheel_does_not_change_a_number(people, desk):
    clerk = desk(people.insider).opens(reverse("change_handling_rules"))
    months = clerk.page.get_by_label("答复代表（月）")
    months.click()
    months.fill("3")
    clerk.page.mouse.wheel(0, 100)
    expect(months).to_have_attribute("inputmode", "numeric")
    clerk.looks().writes("依据", "本镇办法第五条").presses("采用")
    assert clerk.opens(reverse("change_handling_rules")).page.get_by_label("答复代表（月）").input_value() == "3"


@pytest.mark.parametrize("on_phone", [False, True])
def test_a_refused_record_keeps_the_photos_that_stay_ticked(people, desk, phone, on_phone):
    clerk = (phone if on_phone else desk)(people.insider).opens(reverse("add_record"))
    clerk.writes("代表", "唐小西").writes("一句话说明", "走访柳湾村选民").page.locator("[name=kind]").select_option(
        index=1
    )
    clerk.page.locator("[name=photos]").set_input_files([picture("走访.png"), picture("选错的.png")])
    clerk.page.locator("main button.primary").click()
    clerk.looks().sees("保留已附的“走访.png”").page.get_by_label("选错的.png").uncheck()
    clerk.writes("代表", "唐小溪").page.locator("main button.primary").click()
    clerk.looks().sees("已登记")
    assert Record.objects.get().photos.count() == 1
