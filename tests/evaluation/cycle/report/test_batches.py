"""Many Word files in one go: read in the background, matched, and shown on the sheet with each doubt."""

import io
import zipfile
from collections.abc import Callable

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.actions import open_reports, save_draft, submit_report
from evaluation.cycle.report.matching import Doubt
from evaluation.cycle.report.models import DutyReport, ReportBatch
from evaluation.cycle.report.owners import DOUBTS
from tests.factories import make_assessment, make_plan
from tests.people import People
from tests.replay import replayed
from tests.tabs import Tab
from workflows.jobs.run import run_due

pytestmark = pytest.mark.slow
SignIn = Callable[[Membership], Client]


@pytest.fixture
@replayed
def plan(people: People) -> Plan:
    """唐小溪, 苏映荷 and 阿依古丽·买买提 report, with a limit of 30 words."""
    plan = make_plan(people.town, word_limit=30)
    mandates = (people.deputy_mandate, people.leader_mandate, people.other_mandate)
    open_reports(assessments=[make_assessment(plan, mandate) for mandate in mandates], by=people.insider)
    return plan


def word(*paragraphs: str) -> bytes:
    file, document = io.BytesIO(), docx.Document()
    for paragraph in paragraphs:
        document.add_paragraph(paragraph)
    document.save(file)
    return file.getvalue()


def sent(browser: Client, plan: Plan, **files: bytes) -> None:
    """Send the files and let them be read. `唐小溪_docx` is sent as 唐小溪.docx."""
    documents = [SimpleUploadedFile(".".join(name.rsplit("_", 1)), data) for name, data in files.items()]
    browser.post(reverse("upload_reports", args=[plan.code]), {"documents": documents})
    run_due()


def sheet(browser: Client, plan: Plan) -> Tab:
    return Tab(browser, reverse("report_sheet", args=[plan.code]), "page_token")


def received(name: str) -> str:
    """Return the name of the cell that says what this deputy handed in."""
    return f"row{DutyReport.objects.get(assessment__mandate__deputy__name=name).pk}-received"


def text_of(name: str) -> str:
    return DutyReport.objects.get(assessment__mandate__deputy__name=name).text


def test_files_are_matched_by_their_name_or_their_text(plan: Plan, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    sent(browser, plan, 唐小溪_docx=word("走访选民。"), 报告_docx=word("述职报告", "苏映荷", "参加视察。"))
    tab = sheet(browser, plan)
    assert (tab[received("唐小溪")], tab[received("苏映荷")]) == (["唐小溪.docx"], ["报告.docx"])
    assert tab.press().status == 302
    assert (text_of("唐小溪"), "参加视察。" in text_of("苏映荷")) == ("走访选民。", True)
    assert DutyReport.objects.filter(state__in=["submitted", "accepted"]).count() == 2
    assert not ReportBatch.objects.exists()


def test_doubtful_and_refused_files_say_why(plan: Plan, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    sent(browser, plan, 无名_docx=word("走访选民。"), 照片_docx=b"\x89PNG\r\n\x1a\n" + b"\0" * 99, 空_docx=b"")
    tab = sheet(browser, plan)
    for words in ("没有找到本表所列的代表姓名", "照片或PDF", "文件是空的"):
        assert words in tab.text
    tab.press()
    assert set(DutyReport.objects.values_list("state", flat=True)) == {"drafting"}


def test_neither_of_two_files_for_one_deputy_is_proposed(plan: Plan, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    sent(browser, plan, 唐小溪述职报告_docx=word("一稿"), 唐小溪_docx=word("二稿"))
    tab = sheet(browser, plan)
    assert (str(DOUBTS[Doubt.TWO_FILES]) in tab.text, tab[received("唐小溪")]) == (True, [""])
    tab.press()
    assert text_of("唐小溪") == ""


def test_one_over_the_limit_is_marked_and_does_not_stop_the_others(
    plan: Plan, people: People, signed_in: SignIn
) -> None:
    browser = signed_in(people.insider)
    sent(browser, plan, 唐小溪_docx=word("字" * 31), 苏映荷_docx=word("参加视察。"))
    tab = sheet(browser, plan)
    assert "超出1字" in tab.text
    assert tab.enter("decision", "later").press().status == 302
    assert (text_of("唐小溪"), text_of("苏映荷")) == ("字" * 31, "参加视察。")


def test_a_report_that_was_handed_in_is_not_replaced(plan: Plan, people: People, signed_in: SignIn) -> None:
    report = DutyReport.objects.get(assessment__mandate=people.deputy_mandate)
    submit_report(report=save_draft(report=report, text="原稿", lock_version=0, by=people.deputy), by=people.deputy)
    browser = signed_in(people.insider)
    sent(browser, plan, 唐小溪_docx=word("新稿"))
    tab = sheet(browser, plan)
    assert "唐小溪的报告不能再改" in tab.text
    browser.post(tab.address, dict(tab.entries()) | {received("唐小溪"): "唐小溪.docx"})
    assert text_of("唐小溪") == "原稿"


class WindowsEntry(zipfile.ZipInfo):
    """Named in GB18030, without the flag that would say so."""

    def _encodeFilenameFlags(self) -> tuple[bytes, int]:  # noqa: N802 - the library's own name
        return self.filename.encode("gb18030"), 0


@pytest.mark.parametrize("entry", [WindowsEntry, zipfile.ZipInfo])
def test_a_zip_is_read_file_by_file(
    plan: Plan, people: People, signed_in: SignIn, entry: type[zipfile.ZipInfo]
) -> None:
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        for name in ("述职报告/唐小溪.docx", "述职报告/~$唐小溪.docx", "__MACOSX/._唐小溪.docx"):
            archive.writestr(entry(name), word("走访选民。"))
    sent(signed_in(people.insider), plan, 报告_zip=packed.getvalue())
    assert [file.name for file in ReportBatch.objects.get().files.all()] == ["述职报告/唐小溪.docx"]


def test_nobody_else_sees_the_files(plan: Plan, people: People, signed_in: SignIn) -> None:
    sent(signed_in(people.insider), plan, 唐小溪_docx=word("走访选民。"))
    assert "唐小溪.docx" not in signed_in(people.colleague).get(reverse("report_sheet", args=[plan.code])).text
    address = reverse("batch_progress", args=[plan.code, ReportBatch.objects.get().pk])
    assert signed_in(people.colleague).get(address).status_code == 403
    assert signed_in(people.stranger).get(address).status_code == 404


def test_a_file_for_an_accepted_report_keeps_its_doubt(plan, people, signed_in):
    DutyReport.objects.filter(assessment__mandate=people.deputy_mandate).update(state="accepted")
    browser = signed_in(people.insider)
    sent(browser, plan, 唐小溪_docx=word("走访选民。", "述职人：苏映荷"))
    assert str(DOUBTS[Doubt.CONTRADICTION]) in sheet(browser, plan).text
