"""Twelve Word files in one go: read in the background, matched, asked where in doubt, saved and handed in."""

import io
import zipfile
from collections.abc import Callable
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.actions import open_reports, save_draft, submit_report
from evaluation.cycle.report.forms import OwnersForm
from evaluation.cycle.report.matching import Doubt
from evaluation.cycle.report.models import DutyReport, ReportBatch
from evaluation.cycle.report.owners import DOUBTS, BatchPage
from tests.factories import make_assessment, make_plan
from tests.people import People
from tests.replay import replayed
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


def sent(browser: Client, plan: Plan, **files: bytes) -> str:
    """Send the files and let them be read; the address of the table. `唐小溪_docx` is sent as 唐小溪.docx."""
    documents = [SimpleUploadedFile(".".join(name.rsplit("_", 1)), data) for name, data in files.items()]
    browser.post(reverse("upload_reports", args=[plan.code]), {"documents": documents})
    run_due()
    return reverse("report_batch", args=[plan.code, ReportBatch.objects.get().pk])


def text_of(name: str) -> str:
    return DutyReport.objects.get(assessment__mandate__deputy__name=name).text


def chosen(batch: ReportBatch, **names: str) -> dict[str, Any]:
    """What the person chooses in the table: file name without ending → deputy."""
    fields = {}
    for file in batch.files.all():
        who = names[file.name.split(".")[0]]
        report = DutyReport.objects.filter(assessment__mandate__deputy__name=who).first()
        fields[f"file-{file.pk}"] = str(report.pk) if report else who
    return fields


def test_clear_files_are_saved_and_handed_in_at_once(plan: Plan, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    address = sent(browser, plan, 唐小溪_docx=word("走访选民。"), 报告_docx=word("述职报告", "苏映荷", "参加视察。"))
    assert browser.get(address).url == reverse("report_sheet", args=[plan.code])
    assert "全部文件都已对应到代表" in browser.post(address).text
    given = chosen(ReportBatch.objects.get(), 唐小溪="唐小溪", 报告="苏映荷")
    assert {
        field.name: field.initial for field in OwnersForm(page=BatchPage(ReportBatch.objects.get()))
    }.items() >= given.items()
    told = browser.post(address, given | {"then": "hand_in"}, follow=True).content.decode()
    assert "已保存2份报告" in told
    assert "其中2份已提交" in told
    assert set(DutyReport.objects.exclude(draft="").values_list("state", flat=True)) == {"submitted"}
    assert not ReportBatch.objects.exists()


def test_doubtful_and_refused_files_say_why(plan: Plan, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    address = sent(
        browser, plan, 无名_docx=word("走访选民。"), 照片_docx=b"\x89PNG\r\n\x1a\n" + b"\0" * 99, 空_docx=b""
    )
    page = browser.post(address).content.decode()
    for words in ("没有找到代表姓名", "照片或PDF", "文件是空的", "有1个文件拿不准"):
        assert words in page
    file = ReportBatch.objects.get().files.get(name="无名.docx")
    assert browser.post(address, {f"file-{file.pk}": ""}).status_code == 422
    assert browser.post(address, {f"file-{file.pk}": "skip"}).status_code == 302
    assert not DutyReport.objects.exclude(draft="").exists()


def test_two_files_for_one_deputy_are_refused(plan: Plan, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    address = sent(browser, plan, 唐小溪一_docx=word("一稿"), 唐小溪_docx=word("二稿"))
    given = chosen(ReportBatch.objects.get(), 唐小溪一="唐小溪", 唐小溪="唐小溪")
    assert "请只保留一个" in browser.post(address, given).content.decode()
    assert text_of("唐小溪") == ""


def test_one_over_the_limit_is_saved_and_does_not_stop_the_others(
    plan: Plan, people: People, signed_in: SignIn
) -> None:
    browser = signed_in(people.insider)
    address = sent(browser, plan, 唐小溪_docx=word("字" * 31), 苏映荷_docx=word("参加视察。"))
    given = chosen(ReportBatch.objects.get(), 唐小溪="唐小溪", 苏映荷="苏映荷") | {"then": "hand_in"}
    told = browser.post(address, given, follow=True).content.decode()
    assert "其中1份已提交" in told
    assert "唐小溪：" in told
    assert text_of("唐小溪") == "字" * 31


def test_a_report_that_was_handed_in_is_not_replaced(plan: Plan, people: People, signed_in: SignIn) -> None:
    report = DutyReport.objects.get(assessment__mandate=people.deputy_mandate)
    submit_report(report=save_draft(report=report, text="原稿", lock_version=0, by=people.deputy), by=people.deputy)
    browser = signed_in(people.insider)
    address = sent(browser, plan, 唐小溪_docx=word("新稿"))
    assert "唐小溪的报告不能再改" in browser.post(address).content.decode()
    file = ReportBatch.objects.get().files.get()
    assert browser.post(address, {f"file-{file.pk}": str(report.pk)}).status_code == 422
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
    address = sent(signed_in(people.insider), plan, 唐小溪_docx=word("走访选民。"))
    assert signed_in(people.colleague).get(address).status_code == 403
    assert signed_in(people.stranger).get(address).status_code == 404


def test_a_file_for_an_accepted_report_is_not_called_unmatched_and_keeps_its_doubt(plan, people, signed_in):
    DutyReport.objects.update(state="accepted")
    browser = signed_in(people.insider)
    page = browser.post(sent(browser, plan, 唐小溪_docx=word("走访选民。", "述职人：苏映荷"))).text
    assert ("拿不准" in page, "不能再改" in page, str(DOUBTS[Doubt.CONTRADICTION]) in page) == (False, True, True)
