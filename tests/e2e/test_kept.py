"""What somebody has typed is there again after a broken connection, and gone once it has arrived."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.urls import reverse
from django.utils import timezone
from django.utils.formats import date_format
from playwright.sync_api import Route

from evaluation.base.core.models import LastRun
from evaluation.cycle.report.models import ReportBatch
from evaluation.work.duty.models import Record
from tests.e2e.conftest import Opens
from tests.e2e.test_nothing_vanishes import picture
from tests.evaluation.cycle.report.test_batches import word
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People
from tests.sample_sheet import make_sheet, saved


def test_a_form_that_did_not_arrive_is_still_filled_in(people: People, phone: Opens) -> None:
    deputy = phone(people.deputy).opens("/suggestions/write/")
    typed = {"title": "关于修复柳湾村路灯的建议", "situation": "柳湾村的路灯坏了三个月。", "proposal": "请派人修复。"}
    fields = {name: deputy.page.locator(f"[name={name}]") for name in typed}
    for name, words in typed.items():
        fields[name].fill(words)

    # when the line breaks on the way
    def breaks(route: Route) -> None:
        if route.request.method == "POST":
            route.abort("internetdisconnected")
        else:
            route.continue_()

    deputy.page.route("**/suggestions/write/", breaks)
    deputy.page.locator("main .primary").first.click()
    deputy.page.wait_for_url("chrome-error://**")
    deputy.faults.clear()  # the console tells of the line
    deputy.page.unroute("**/suggestions/write/")
    deputy.page.goto(deputy.home + "/suggestions/write/")
    assert {name: field.input_value() for name, field in fields.items()} == typed

    # and once it has arrived the next form is empty
    deputy.page.locator("main .primary").first.click()
    deputy.page.wait_for_url("**/suggestions/*/")
    deputy.opens("/suggestions/write/")
    assert not any(field.input_value() for field in fields.values())


def test_one_forms_button_leaves_the_text_of_another(people, desk):
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    address = reverse("assessment", args=[assessment.code])
    clerk = desk(people.insider).opens(address)
    clerk.page.evaluate("document.querySelectorAll('main details').forEach((part) => { part.open = true; })")
    deferral, withdrawal = (
        clerk.page.locator(f"form[action='{reverse(name, args=[assessment.code])}']")
        for name in ("defer_assessment", "withdraw_assessment")
    )
    deferral.locator("[name=reason]").fill("住院治疗")
    withdrawal.locator("[name=reason]").fill("辞职")
    withdrawal.locator("button").click()
    clerk.looks().opens(address).sees("本页已没有对应的位置").sees("住院治疗")
    clerk.presses("清空这些内容").sees_not("住院治疗")


@pytest.fixture
def sheet(people, settings):
    settings.ROOT_URLCONF = "tests.sample_sheet"
    return make_sheet(people)


def test_a_draft_outlasts_its_tab_and_only_its_account_reads_it(people, sheet, desk, signed_in):
    clerk = desk(people.insider, first_visit=True).opens("/notes/").writes("第5行 内容", "路灯不亮")
    context, closed = clerk.page.context, clerk.page
    closed.goto("about:blank")
    clerk.page = context.new_page()
    closed.close()

    def signs_in(who):
        context.add_cookies(
            [{"name": "sessionid", "value": signed_in(who).cookies["sessionid"].value, "url": clerk.home}]
        )
        return clerk.opens("/notes/").page.get_by_label("第5行 内容").input_value()

    assert signs_in(people.administrator) == ""
    assert clerk.page.evaluate("[localStorage.length, draftStore.read({})]") == [1, []]
    assert "路灯" not in clerk.page.evaluate("JSON.stringify(localStorage)")
    assert signs_in(people.insider) == "路灯不亮"


@pytest.mark.parametrize(("hours", "kept"), [(7 * 24 - 1, "路灯不亮"), (7 * 24 + 1, "")])
def test_a_draft_lasts_seven_days(people, sheet, desk, hours, kept):
    clerk = desk(people.insider, first_visit=True).opens("/notes/").writes("第5行 内容", "路灯不亮").opens("/help/")
    clerk.page.add_init_script(f"{{ const now = Date.now; Date.now = () => now() + {hours} * 3600000; }}")
    assert clerk.opens("/notes/").page.get_by_label("第5行 内容").input_value() == kept
    assert clerk.page.evaluate("localStorage.length") == 1, "the browser's clock alone deletes nothing"


@pytest.mark.parametrize(("days", "kept"), [(8, 0), (365, 1)])
def test_the_home_page_deletes_old_drafts_unless_the_date_is_in_doubt(people, sheet, desk, days, kept):
    clerk = desk(people.insider, first_visit=True).opens("/notes/").writes("第5行 内容", "路灯不亮").opens("/help/")
    clerk.page.evaluate("for (const name of Object.keys(localStorage)) localStorage[name] = `1 ${localStorage[name]}`")
    LastRun.objects.create(name="sweep", at=timezone.now() - timedelta(days=days))
    assert clerk.opens("/").page.evaluate("localStorage.length") == kept
    if kept:
        clerk.presses(f"确认今天是{date_format(timezone.localdate())}").sees("日期已确认")
        assert clerk.page.evaluate("localStorage.length") == 0


def test_a_restored_draft_is_compared_with_the_page_on_which_it_was_typed(people, sheet, desk):
    clerk = desk(people.insider).opens("/notes/").writes("闻书远 内容", "走访")
    sheet.assessments.filter(name="闻书远").update(post="义诊")
    clerk.opens("/notes/").presses("保存").sees("义诊")
    assert (clerk.answer[0], saved(sheet)) == (409, [])
    clerk.presses("保存")
    assert len(saved(sheet)) == 1
    assert clerk.page.evaluate("localStorage.length") == 0


def test_an_entry_whose_row_has_gone_is_shown(people, sheet, desk):
    clerk = desk(people.insider).opens("/notes/").writes("闻书远 内容", "走访")
    sheet.assessments.filter(name="闻书远").delete()
    clerk.opens("/notes/").sees("闻书远 内容：走访")


def test_what_is_typed_after_a_refusal_is_kept_too(people, sheet, desk):
    clerk = desk(people.insider).opens("/notes/").writes("闻书远 内容", "拒绝").presses("保存").sees_not("已恢复")
    clerk.writes("第5行 内容", "路灯不亮").opens("/notes/")
    assert [clerk.page.get_by_label(f"{row} 内容").input_value() for row in ("闻书远", "第5行")] == ["拒绝", "路灯不亮"]


def test_typing_keeps_the_sign_in_and_an_ended_one_is_announced(people, sheet, desk, settings):
    settings.IDLE_MINUTES = 1
    clerk = desk(people.insider, first_visit=True)
    clerk.page.add_init_script("{ const now = Date.now; window.late = 0; Date.now = () => now() + late * 1000; }")
    clerk.opens("/notes/")
    with time_machine.travel(timezone.now()) as clock:

        def types_after(seconds):
            clock.shift(seconds)
            clerk.page.evaluate(f"late += {seconds}")
            with clerk.page.expect_response("**/stay-signed-in/"):
                clerk.page.get_by_label("闻书远 内容").press_sequentially("走")
            return clerk.looks()

        for _ in range(3):
            types_after(30).sees_not("登录已过期")
        types_after(70).sees("登录已过期").presses("重新登录后继续")
        assert clerk.page.url.endswith("/sign-in/?next=/notes/")


def test_a_file_that_never_arrived_is_named_and_one_that_did_comes_back(people, desk):
    address = reverse("add_record")
    clerk = desk(people.insider).opens(address).writes("代表", "唐小西").writes("一句话说明", "走访柳湾村选民")
    clerk.page.locator("[name=kind]").select_option(index=1)
    clerk.page.locator("[name=photos]").set_input_files(picture("走访.png"))
    clerk.opens(address).sees("请重新选择：走访.png")
    clerk.page.locator("[name=photos]").set_input_files(picture("走访.png"))
    clerk.page.locator("main button.primary").click()
    clerk.looks().opens(address).sees("保留已附的“走访.png”").sees_not("请重新选择")
    clerk.writes("代表", "唐小溪").page.locator("main button.primary").click()
    clerk.looks().sees("已登记")
    assert Record.objects.get().photos.count() == 1


def test_a_password_has_no_draft(people, desk):
    clerk = desk(people.insider).opens(reverse("change_password"))
    clerk.page.locator("[type=password]").first.fill("Fictitious-9")
    assert clerk.opens("/").page.evaluate("draftStore.read({})") == []


def test_saving_the_sheet_of_reports_first_reads_a_file_that_was_chosen(people, desk):
    plan = make_plan(people.town)
    report = open_report(assessment=make_assessment(plan, people.deputy_mandate), by=people.insider)
    clerk = desk(people.insider).opens(reverse("report_sheet", args=[plan.code]))
    clerk.page.get_by_role("button", name="唐小溪 更多").click()
    clerk.writes("唐小溪 实际日期", "3月4日")
    file = {"name": "唐小溪.docx", "mimeType": "application/octet-stream", "buffer": word("走访选民。")}
    clerk.page.locator("[name=documents]").set_input_files(file)
    with clerk.page.expect_navigation():
        clerk.page.locator("[data-sheet] .primary").click()
    assert [each.name for each in ReportBatch.objects.get().files.all()] == ["唐小溪.docx"]
    assert not report.versions.exists()
    assert clerk.looks().page.get_by_label("唐小溪 实际日期").input_value() == "3月4日"


def _saves_a_new_row(clerk, press):
    clerk.opens("/notes/").writes("第5行 代表", "闻书远").writes("第5行 内容", "路灯不亮")
    press(clerk.page.locator("main .primary"))


def _is_without_draft(clerk):
    clerk.opens("/notes/")
    return (clerk.page.get_by_label("第5行 内容").input_value(), clerk.page.evaluate("localStorage.length")) == ("", 0)


def test_a_double_click_leaves_no_draft(people, sheet, desk):
    clerk = desk(people.insider)
    with clerk.page.expect_response(lambda answer: answer.request.method == "POST"):
        _saves_a_new_row(clerk, lambda save: save.evaluate("(button) => { button.click(); button.click(); }"))
    clerk.page.get_by_text("已保存").wait_for()
    assert _is_without_draft(clerk)
    assert len(saved(sheet)) == 1


def test_a_save_whose_answer_is_lost_leaves_no_draft(people, sheet, desk):
    clerk = desk(people.insider)

    def loses_the_answer(route: Route) -> None:
        if route.request.method == "GET":
            route.continue_()
            return
        route.fetch(max_redirects=0)
        clerk.page.context.clear_cookies(name=re.compile("saved_draft|messages"))  # they were part of the answer
        route.abort("connectionreset")

    clerk.page.route("**/notes/", loses_the_answer)
    _saves_a_new_row(clerk, lambda save: save.click())
    clerk.page.wait_for_url("chrome-error://**")
    clerk.faults.clear()  # the console tells of the line
    assert _is_without_draft(clerk)
    assert len(saved(sheet)) == 1


def test_going_back_to_a_saved_form_leaves_no_draft(people, desk):
    deputy = desk(people.deputy).opens("/suggestions/write/")
    for name in ("title", "situation", "proposal"):
        deputy.page.locator(f"[name={name}]").fill("关于修复柳湾村路灯的建议")
    deputy.page.locator("main .primary").first.click()
    deputy.page.wait_for_url(re.compile("/suggestions/(?!write)"))
    deputy.page.go_back()
    deputy.page.locator("[name=title]").click()
    assert deputy.page.locator("[name=title]").input_value() == ""
    assert deputy.opens("/help/").page.evaluate("localStorage.length") == 0
