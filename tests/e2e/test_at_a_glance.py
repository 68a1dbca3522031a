"""The clerk reads the year, a deputy, the reports and every paper without downloading anything."""

import io
from types import SimpleNamespace

import docx
import pytest
import time_machine
from django.urls import reverse
from docx.opc.constants import RELATIONSHIP_TYPE
from docx.oxml import OxmlElement
from docx.oxml.ns import qn
from playwright.sync_api import expect

from documents.facts import KINDS
from documents.papers import render
from documents.samples import sample
from evaluation.cycle.report import actions
from evaluation.cycle.report.models import DutyReport, PassageRemark
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.golden.three_halls import TODAY, ThreeHalls

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_leaders_questions_take_at_most_one_click(people, desk, phone):
    with time_machine.travel(f"{TODAY} 10:00+08:00"):
        plan = ThreeHalls(people).play().plan
        for clerk in (desk(people.insider), phone(people.insider)):
            clerk.opens(reverse("year_of", args=[plan.code]))
            clerk.page.get_by_role("button", name="复制情况简报").click()
            clerk.looks().sees("已复制").sees("较差2人").sees("饮水").sees("镇人民政府")
            clerk.presses("甲五").sees("已约谈").sees("每月走访").presses("下一位").sees("乙一")
            clerk.opens(reverse("list_papers", args=[plan.code])).presses("述职评议工作报告").sees("一、基本情况")
            clerk.opens("/")


def test_reports_are_read_marked_and_decided_beside_the_sheet(people, desk):
    plan = make_plan(people.town)
    writers = {people.deputy_mandate: "我推动修好了村口的路。", people.other_mandate: "我在厂里搞了技改。"}
    writers[people.leader_mandate] = "我走访了选民。"
    actions.open_reports(assessments=[make_assessment(plan, mandate) for mandate in writers], by=people.insider)
    plan.assessments.update(reviewer=None)
    for report, text in zip(DutyReport.objects.order_by("assessment__order"), writers.values(), strict=True):
        draft = actions.save_draft(report=report, text=text, lock_version=report.lock_version, by=people.insider)
        actions.submit_report(report=draft, by=people.insider)

    clerk = desk(people.insider).opens(reverse("report_sheet", args=[plan.code]))
    page, chosen = clerk.page, clerk.page.locator("[data-chosen]")
    page.get_by_role("link", name="正文", exact=True).first.press("Enter")
    expect(chosen).to_contain_text("村口的路")
    chosen.locator("select").select_option(index=1)
    chosen.get_by_role("button", name="标为履职事例").click()
    chosen.get_by_role("button", name="取消标记").wait_for()
    clerk.looks().page.get_by_role("button", name="通过，看下一份").press("Enter")
    expect(chosen).to_contain_text("技改")
    page.get_by_role("button", name="退回").press("Enter")
    page.keyboard.type("请写履职情况")
    page.get_by_role("button", name="退回").press("Enter")
    expect(chosen).to_contain_text("走访了选民")
    comment = chosen.locator("textarea")
    comment.fill("请核实户数")
    page.get_by_role("link", name="正文", exact=True).first.click()
    page.get_by_role("button", name="保存", exact=True).click()
    expect(comment).to_be_focused()
    expect(comment).to_have_value("请核实户数")
    comment.fill("")
    clerk.looks().presses("保存")
    states = DutyReport.objects.order_by("assessment__order").values_list("state", flat=True)
    assert list(states) == ["accepted", "returned", "submitted"]
    assert PassageRemark.objects.get().quote == "我推动修好了村口的路。"


@pytest.fixture
def shows(people, desk, monkeypatch):
    """`shows(data)` opens the page that draws this Word file, and returns its frame."""
    clerk, served = desk(people.insider), SimpleNamespace(record=None)
    monkeypatch.setattr("evaluation.cycle.archive.views.viewing.paper_asked_for", lambda *_asked: served)

    def show(data):
        served.record = ("文书.docx", data)
        if clerk.page.frames[1:]:
            clerk.page.frames[1].goto(clerk.page.frames[1].url)
        else:
            clerk.opens(reverse("read_paper", args=["office", "any"]))
        return clerk.drawn_frames[0]

    return show


def test_every_kind_of_paper_is_drawn_from_its_first_line_to_its_last(shows):
    def bare(text):
        return "".join(text.replace("|", "").split())

    in_word_art = ("name_cards", "name_plates")  # which the library cannot draw
    for kind in in_word_art:
        expect(shows(render(sample(kind))).locator("body")).to_contain_text("请下载后阅读")
    for kind in (kind for kind in KINDS if kind not in in_word_art):
        data = render(sample(kind))
        drawn, lines = bare(shows(data).locator("#paper").inner_text()), lines_of(data)
        assert (bare(lines[0]) in drawn, bare(lines[-1]) in drawn, "—1—" in drawn) == (True, True, False), kind


def test_a_files_links_lead_nowhere_and_a_damaged_file_says_so(shows):
    document, saved = docx.Document(), io.BytesIO()
    paragraph, link = document.add_paragraph(), OxmlElement("w:hyperlink")
    link.set(qn("r:id"), document.part.relate_to("/settings/", RELATIONSHIP_TYPE.HYPERLINK, is_external=True))
    link.append(paragraph.add_run("点这里")._r)
    paragraph._p.append(link)
    document.save(saved)
    frame = shows(saved.getvalue())
    assert (frame.locator("a").inner_text(), frame.locator("a[href]").count()) == ("点这里", 0)
    expect(shows(b"no Word file").locator("body")).to_contain_text("请下载后阅读")
