"""All reports of a plan are received and reviewed on one sheet."""

import io
from datetime import timedelta
from pathlib import Path

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone
from PIL import Image

from documents.conversion import libreoffice
from evaluation.base.roster.models import Membership
from evaluation.cycle.report import actions
from evaluation.cycle.report.models import DutyReport, ReportBatch, ReportOriginal, ReportReview
from tests.documents.compoundfiles import compound
from tests.documents.wordfiles import zipped
from tests.evaluation.cycle.report.test_batches import sent, sheet, word
from tests.factories import make_assessment, make_plan
from tests.golden.reading_back import lines_of
from tests.people import make_deputy

pytestmark = pytest.mark.slow
SHORT, LONG, PDF = word("走访选民。"), word("字" * 35), b"%PDF-1.4 signed"


@pytest.fixture
def plan(people):
    """唐小溪, 苏映荷 and 阿依古丽·买买提 report, with a limit of 30 words; the office reviews."""
    plan = make_plan(people.town, word_limit=30)
    mandates = (people.deputy_mandate, people.leader_mandate, people.other_mandate)
    actions.open_reports(assessments=[make_assessment(plan, mandate) for mandate in mandates], by=people.insider)
    plan.assessments.update(reviewer=None)
    return plan


@pytest.fixture
def clerk(people, signed_in):
    return signed_in(people.insider)


def report(place):
    return DutyReport.objects.get(assessment__order=place)


def cell(place, name):
    return f"row{report(place).pk}-{name}"


def states():
    return list(DutyReport.objects.order_by("assessment__order").values_list("state", flat=True))


def content(original):
    return Path(original.file.path).read_bytes()


def days_ago(days):
    return timezone.localdate() - timedelta(days=days)


def written(people, text="我在手机上写的。"):
    draft = actions.save_draft(report=report(1), text=text, lock_version=report(1).lock_version, by=people.deputy)
    actions.submit_report(report=draft, by=people.deputy)


def test_one_save_records_and_accepts_files_and_paper_with_their_days(plan, clerk):
    sent(clerk, plan, 唐小溪_docx=SHORT)
    sent(clerk, plan, 苏映荷述职报告_pdf=PDF, 空_docx=b"")
    tab = sheet(clerk, plan)
    assert (tab[cell(1, "received")], "5 / 30" in tab.text, "文件是空的" in tab.text) == (["唐小溪.docx"], True, True)
    tab.enter("day", str(days_ago(9))).enter(cell(2, "day"), str(days_ago(7))).enter("received", "paper")
    assert tab.press().response["Location"] == reverse("year_of", args=[plan.code])
    assert states() == ["accepted"] * 3
    days = [(review.version.saved_at, review.at) for review in ReportReview.objects.all()]
    assert [set(map(timezone.localdate, pair)) for pair in days] == [{days_ago(9)}, {days_ago(7)}, {days_ago(9)}]
    assert [content(report(place).accepted.original) for place in (1, 2)] == [SHORT, PDF]
    assert (report(1).text, report(3).accepted.on_paper, ReportBatch.objects.exists()) == ("走访选民。", True, False)
    assert "以下文件没有采用：空.docx" in sheet(clerk, plan).text


def test_what_cannot_be_read_is_kept_as_the_original_of_a_report_on_paper(plan, clerk, monkeypatch):
    monkeypatch.setattr(libreoffice, "find_libreoffice", lambda: None)
    unread, pages = compound("WordDocument"), zipped({"OFD.xml": "", "Doc_0/Document.xml": ""})
    files = {"唐小溪_doc": unread, "苏映荷_ofd": pages, "阿依古丽·买买提_doc": compound("WordDocument", "Macros")}
    sent(clerk, plan, **files, 其余_rar=b"Rar!\x1a\x07\x01\x00")
    tab = sheet(clerk, plan)
    assert (tab.text.count("原件照存"), "含有宏" in tab.text, "解压" in tab.text) == (2, True, True)
    tab.enter(cell(2, "decision"), "later").press()
    assert states() == ["accepted", "submitted", "drafting"]
    versions = [report(place).versions.get() for place in (1, 2)]
    assert [(version.on_paper, content(version.original)) for version in versions] == [(True, unread), (True, pages)]


def test_all_faults_are_marked_at_once_and_nothing_is_saved(plan, clerk, settings, tmp_path):
    settings.STORAGES = settings.STORAGES | {"default": {"BACKEND": "django.core.files.storage.FileSystemStorage"}}
    settings.MEDIA_ROOT = tmp_path
    sent(clerk, plan, 唐小溪_docx=SHORT, 苏映荷_docx=LONG)
    tab = sheet(clerk, plan).enter(cell(3, "received"), "纸质").enter(cell(3, "decision"), "退回").press()
    assert "超出5字，请在本行填写审阅结论" in tab.text
    assert (len(tab.root.xpath("//tbody[@data-faulty]")), states()) == (2, ["drafting"] * 3)
    assert not list(tmp_path.rglob("*.docx"))
    assert tab.enter(cell(2, "decision"), "通过").enter(cell(3, "remarks"), "请补充不足").press().status == 302
    assert (states(), len(list(tmp_path.rglob("*.docx")))) == (["accepted", "accepted", "returned"], 2)


def test_a_doubtful_file_is_proposed_for_nobody_and_goes_to_one_deputy(plan, clerk):
    sent(clerk, plan, 报告_docx=word("一年来我和唐小溪一起走访了选民。"))
    tab = sheet(clerk, plan)
    assert (tab[cell(1, "received")], "可能是：报告.docx" in tab.text) == ([""], True)
    assert "请在本行选择收到的报告" in tab.copy().enter("received", "paper").press().text
    tab = tab.enter(cell(1, "received"), "报告.docx").enter(cell(2, "received"), "报告").press()
    assert tab.text.count("也选给了另一位代表") == 2
    tab.enter(cell(1, "received"), "").press()
    assert states() == ["drafting", "accepted", "drafting"]


def test_a_named_reviewer_keeps_the_step_and_takes_it_on_the_sheet(plan, people, clerk, signed_in):
    plan.assessments.filter(order=1).update(reviewer=people.other_leader)
    sent(clerk, plan, 唐小溪_docx=SHORT, 苏映荷_docx=SHORT)
    tab = sheet(clerk, plan)
    assert f"由{people.other_leader.user}审阅" in tab.text
    tab.press()
    assert states() == ["submitted", "accepted", "drafting"]
    tab = sheet(signed_in(people.other_leader), plan)
    assert ("走访选民。" in tab.text, "苏映荷" in tab.text) == (True, False)
    tab.press()
    assert (states()[0], ReportReview.objects.last().by) == ("accepted", people.other_leader)


def test_nobody_records_or_accepts_their_own_report(plan, people, signed_in):
    written(people)
    own = Membership.objects.create(user=people.deputy.user, congress=people.town, role="organiser")
    browser = signed_in(own)
    forged = {"day": days_ago(0), "received": "none", "decision": "accept", cell(1, "decision"): "通过"}
    answer = browser.post(reverse("report_sheet", args=[plan.code]), forged | {cell(1, "seen"): "submitted-1"})
    assert (answer.status_code, cell(1, "decision") in answer.text, states()[0]) == (422, False, "submitted")


def test_a_report_from_a_phone_is_read_in_place_and_a_draft_is_not_called_paper(plan, people, clerk):
    written(people)
    actions.save_draft(report=report(3), text="写到一半", lock_version=0, by=people.other_deputy)
    tab = sheet(clerk, plan)
    assert tab.root.xpath("//details[@open]//article//text()") == ["我在手机上写的。"]
    tab.enter("day", str(days_ago(3))).enter("received", "paper").press()
    assert (states(), report(3).text) == (["accepted", "accepted", "drafting"], "写到一半")


def test_a_text_that_came_after_the_page_was_opened_is_not_accepted_unseen(plan, people, clerk):
    before = sheet(clerk, plan).enter(cell(2, "received"), "纸质已交")
    written(people)
    before.press()
    assert states() == ["submitted", "accepted", "drafting"]
    before = sheet(clerk, plan)
    actions.withdraw_report(report=report(1), by=people.deputy)
    written(people, "改过的文字。")
    again = before.press()
    assert ("这份报告有变动" in again.text, "改过的文字" in again.text, states()[0]) == (True, True, "submitted")
    again.press()
    assert report(1).accepted.text == "改过的文字。"


def test_a_dropped_file_becomes_the_original_of_an_earlier_report_with_its_text(plan, people, clerk):
    for place in (1, 2):
        draft = actions.replace_text(report=report(place), text="走访选民。", lock_version=0, by=people.insider)
        actions.accept_report(report=actions.submit_report(report=draft, by=people.insider), by=people.insider)
    sent(clerk, plan, 唐小溪_docx=SHORT, 苏映荷_docx=LONG)
    tab = sheet(clerk, plan)
    assert "苏映荷的报告不能再改" in tab.text
    tab.press()
    assert [(kept.report, content(kept)) for kept in ReportOriginal.objects.all()] == [(report(1), SHORT)]


def test_queries_do_not_grow_with_the_rows(plan, people, clerk):
    def queries():
        with CaptureQueriesContext(connection) as asked:
            sheet(clerk, plan)
        return len(asked)

    written(people)
    sent(clerk, plan, 苏映荷_docx=SHORT)
    few = min(queries(), queries())
    more = [make_deputy(people.town, people.term, f"代表{name}", group=people.first_group) for name in "甲乙丙丁"]
    actions.open_reports(assessments=[make_assessment(plan, mandate) for mandate in more], by=people.insider)
    plan.assessments.update(reviewer=None)
    sheet(clerk, plan).enter("received", "paper").enter(cell(2, "received"), "未交").enter("decision", "later").press()
    sent(clerk, plan, 苏映荷_docx=SHORT)
    assert (states().count("submitted"), min(queries(), queries())) == (6, few)


def test_the_blank_forms_name_everybody_and_hold_no_text_of_theirs(plan, people, clerk):
    written(people)
    text = "\n".join(lines_of(clerk.get(reverse("blank_reports", args=[plan.code])).content)).replace("\u2060", "")
    assert [name in text for name in ("唐小溪", "苏映荷", "买买提", "手机上写的")] == [True, True, True, False]
    assert text.count("四、提出议案、建议") == 3


def test_a_deputys_page_leads_the_office_to_the_next(plan, people, clerk, signed_in):
    first, last = (reverse("report", args=[report(place).assessment.code]) for place in (1, 3))
    assert ("下一位：苏映荷" in clerk.get(first).text, "下一位" in clerk.get(last).text) == (True, False)
    assert "下一位" not in signed_in(people.deputy).get(first).text


def test_the_day_of_a_decided_report_is_written_for_people(plan, clerk):
    sheet(clerk, plan).enter("day", str(day := days_ago(9))).enter("received", "paper").press()
    shown = sheet(clerk, plan).root.xpath("//tbody//*[@data-kind='day']/text()")
    assert shown == [f"{day.year}年{day.month}月{day.day}日"] * 3


def test_a_refused_sheet_leaves_no_scan_behind(plan, clerk, settings, tmp_path):
    settings.STORAGES = settings.STORAGES | {"default": {"BACKEND": "config.options.storage.DurableFiles"}}
    settings.MEDIA_ROOT = tmp_path
    photo = io.BytesIO()
    Image.new("RGB", (40, 40), "white").save(photo, "JPEG")
    sent(clerk, plan, 唐小溪_jpg=photo.getvalue())
    refused = sheet(clerk, plan).enter(cell(3, "received"), "纸质").enter(cell(3, "decision"), "退回").press()
    assert (refused.status, list(tmp_path.rglob("*.jpg"))) == (422, [])
    assert refused.enter(cell(3, "remarks"), "请补充不足").press().status == 302
    assert len(list(tmp_path.rglob("*.jpg"))) == 1
