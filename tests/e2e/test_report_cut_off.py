"""A deputy of 65 writes on a cheap telephone whose line is cut again and again, and loses no word."""

import pytest
from playwright.sync_api import expect

from evaluation.cycle.report.actions import remark_on_passage, return_report, save_draft
from evaluation.cycle.report.models import DutyReport, PassageRemark
from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.e2e.givens import report_being_written, report_handed_in
from tests.people import People

pytestmark = pytest.mark.django_db(transaction=True)

FIRST, SECOND = "一年来，我走访选民四十二户。", "参加视察三次，提出建议两件。"


def _session(visitor: Visitor) -> str:
    """Who is signed in at this window."""
    return next(cookie["value"] for cookie in visitor.page.context.cookies() if cookie["name"] == "sessionid")


def _sits_down(visitor: Visitor, session: str) -> None:
    visitor.page.context.add_cookies([{"name": "sessionid", "value": session, "url": visitor.home}])


def test_words_typed_without_a_connection_save_themselves_when_it_is_back(people: People, phone: Opens) -> None:
    assessment = report_being_written(people)
    deputy = phone(people.deputy).opens(f"/reports/{assessment.code}/write/")
    text, page = deputy.page.locator("textarea"), deputy.page
    text.press_sequentially(FIRST)
    expect(page.get_by_text("已保存")).to_be_visible()

    page.context.set_offline(True)
    text.press_sequentially(SECOND)
    page.get_by_role("button", name="保存", exact=True).click()
    expect(page.get_by_text("网络断开")).to_be_visible()
    expect(text).to_have_value(FIRST + SECOND)  # the page stays

    page.context.set_offline(False)  # and no key is pressed
    expect(page.get_by_text("已保存")).to_be_visible()
    assert DutyReport.objects.get().text == FIRST + SECOND
    deputy.looks()


def test_words_that_never_arrived_come_back_and_only_to_their_writer(people: People, phone: Opens) -> None:
    assessment = report_being_written(people)
    address = f"/reports/{assessment.code}/write/"
    deputy = phone(people.deputy).opens(address)
    deputy.page.evaluate("() => { window.fetch = () => Promise.reject(new TypeError('no line')); }")
    deputy.page.locator("textarea").press_sequentially(FIRST)
    deputy.page.goto("about:blank")  # the telephone closes the page

    # somebody else at the same telephone sees nothing of it
    own, other = _session(deputy), _session(phone(people.insider))
    _sits_down(deputy, other)
    deputy.opens(address)
    expect(deputy.page.locator("textarea")).to_have_value("")

    _sits_down(deputy, own)
    deputy.opens(address)
    expect(deputy.page.locator("textarea")).to_have_value(FIRST)
    expect(deputy.page.get_by_text("已保存")).to_be_visible()
    assert DutyReport.objects.get().text == FIRST

    deputy.presses("保存并提交").presses("提交报告").sees("第1稿")
    assert deputy.page.evaluate("localStorage.length") == 0


def test_pressing_while_it_saves_itself_is_no_conflict(people: People, phone: Opens) -> None:
    assessment = report_being_written(people)
    deputy = phone(people.deputy).opens(f"/reports/{assessment.code}/write/")
    deputy.page.locator("textarea").press_sequentially(FIRST)
    with deputy.page.expect_request("**/autosave/"):  # now it is under way
        pass
    deputy.presses("保存并提交").sees("提交后")
    assert DutyReport.objects.get().text == FIRST


def test_two_people_choose_what_the_report_says(people: People, desk: Opens) -> None:
    assessment = report_being_written(people)
    deputy = desk(people.deputy).opens(f"/reports/{assessment.code}/write/")
    save_draft(report=DutyReport.objects.get(), text=f"{FIRST}\n办公室补充。", lock_version=0, by=people.insider)
    deputy.page.locator("textarea").press_sequentially(SECOND)
    expect(deputy.page.get_by_text("另有人也改了这份报告")).to_be_visible()
    deputy.presses("查看两份文字").sees("办公室补充。").sees(SECOND)
    deputy.chooses("两段都保留").presses("保存").sees("已按您的选择保存")
    expect(deputy.page.locator("textarea")).to_have_value(f"{FIRST}\n办公室补充。\n{SECOND}")


def test_a_remark_leads_from_the_passage_to_its_revision(people: People, desk: Opens, phone: Opens) -> None:
    assessment = report_handed_in(people)
    leader = desk(people.colleague).opens(f"/reports/{assessment.code}/review/")
    leader.page.get_by_text("走访外出务工的选民还不够。").first.select_text()
    expect(leader.page.get_by_label("要标记的文字")).to_have_value("走访外出务工的选民还不够。")
    leader.writes("意见内容", "请写明准备怎么改进。")
    leader.page.get_by_role("button", name="添加这条意见").click()
    expect(leader.page.locator(".passage .remark").filter(has_text="请写明准备怎么改进")).to_be_visible()
    leader.looks().presses("附意见退回").sees("退回修改")

    deputy = phone(people.deputy).opens(f"/reports/{assessment.code}/write/").sees("请写明准备怎么改进。")
    deputy.presses("在文中找到")
    assert deputy.page.evaluate("getSelection().toString()") == "走访外出务工的选民还不够。"
    deputy.presses("已处理").sees("还没处理好")
    assert PassageRemark.objects.get().resolved_at


def test_a_remark_whose_passage_was_rewritten_stands_on_top(people: People, phone: Opens) -> None:
    assessment = report_handed_in(people)
    report = DutyReport.objects.get()
    remark_on_passage(report=report, quote="二、存在问题", text="写具体", by=people.colleague)
    report = return_report(report=report, remarks="", by=people.colleague)
    save_draft(report=report, text="全部重写。", lock_version=report.lock_version, by=people.deputy)
    phone(people.deputy).opens(f"/reports/{assessment.code}/write/").sees("原文已改").sees("写具体")
