"""A report that arrived as a file stays byte for byte, and is what the archive files."""

from datetime import date
from pathlib import Path

import pytest
import time_machine
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from evaluation.administration.account.own_data import sheets_of
from evaluation.base.core.recording import recording
from evaluation.cycle.archive.actions.destroying import destroy_material
from evaluation.cycle.archive.actions.filing import file_papers
from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.archive.bundles.retention import retained_material
from evaluation.cycle.archive.models import Supplement
from evaluation.cycle.report import actions
from evaluation.cycle.report.errors import HasOriginal, NoAddedOriginal
from evaluation.cycle.report.models import ReportOriginal
from tests.evaluation.cycle.archive.signed import files_in
from tests.evaluation.cycle.report.test_batches import sent, sheet, word
from tests.factories import make_assessment, make_plan, make_result, open_report

pytestmark = pytest.mark.slow
FIRST, SECOND = word("走访选民。"), word("走访选民十二户。")


@pytest.fixture
def report(people):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    return open_report(assessment=about, by=people.insider)


def upload(report, by, data=FIRST):
    report.refresh_from_db()
    actions.upload_draft(report=report, data=data, file_name="我的报告.docx", lock_version=report.lock_version, by=by)
    report.refresh_from_db()


def accept(report, people):
    report = actions.submit_report(report=report, by=people.deputy)
    return actions.accept_report(report=report, by=people.insider)


def seal(report, people):
    """The reports in the sealed bundle by their names, and its index."""
    plan = report.assessment.plan
    make_result(report.assessment, ("优秀", 28), state="fed_back", notified_at=timezone.now())
    file_papers(plan=plan, by=people.insider, pdf=False)
    files = files_in(seal_bundle(plan=plan, by=people.insider, cut_off=True))
    return {name: data for name, data in files.items() if "述职报告" in name}, files["归档目录.csv"].decode()


@pytest.mark.parametrize("road", ["editor", "sheet"])
def test_the_file_is_what_readers_download_and_the_archive_files(report, people, signed_in, road):
    plan, code = report.assessment.plan, report.assessment.code
    if road == "editor":
        upload(report, people.deputy)
        accept(report, people)
    else:
        clerk = signed_in(people.insider)
        sent(clerk, plan, 我的报告_docx=FIRST)
        sheet(clerk, plan).enter(f"row{report.pk}-received", "我的报告.docx").press()
        actions.accept_report(report=report, by=people.colleague)
    address, deputy = reverse("report_original", args=[code, ReportOriginal.objects.get().pk]), signed_in(people.deputy)
    assert address in deputy.get(reverse("report", args=[code])).text
    assert deputy.get(address).getvalue() == FIRST
    assert signed_in(people.insider).get(reverse("paper", args=[plan.code, f"duty_report-{code}"])).content == FIRST
    assert [plan.year, "我的报告.docx", address] in [
        row for sheet in sheets_of(people.deputy.user) for row in sheet.rows
    ]
    filed, index = seal(report, people)
    assert filed == {"述职报告（唐小溪）-01.docx": FIRST}
    assert [("原件" in line, "补制" in line) for line in index.splitlines() if "述职报告（" in line] == [(True, False)]


@pytest.mark.parametrize(("more", "is_filed"), [("", True), ("又补了一句。", False)])
def test_the_file_stands_for_the_report_only_while_the_text_is_its_own(report, people, more, is_filed):
    upload(report, people.deputy)
    actions.submit_report(report=report, by=people.deputy)
    report = actions.return_report(report=report, remarks="请再看一遍", by=people.insider)
    actions.save_draft(report=report, text=report.text + more, lock_version=report.lock_version, by=people.deputy)
    (filed,) = seal(accept(report, people), people)[0].values()
    assert (filed == FIRST, ReportOriginal.objects.count()) == (is_filed, 1)


def test_every_original_is_destroyed_with_the_reports(report, people, django_capture_on_commit_callbacks):
    upload(report, people.deputy)
    upload(report, people.deputy, SECOND)
    assert list(seal(accept(report, people), people)[0].values()) == [SECOND]
    paths = [Path(original.file.path) for original in ReportOriginal.objects.all()]
    assert 2 in [row.files for row in retained_material(people.insider)]
    with time_machine.travel(date(2060, 1, 1)), django_capture_on_commit_callbacks(execute=True):
        destroy_material(
            plan=report.assessment.plan,
            retention_class="report",
            reason="期满",
            witness=people.presidium,
            by=people.insider,
        )
    assert ([path.exists() for path in paths], ReportOriginal.objects.exists()) == ([False, False], False)


@pytest.mark.parametrize("is_sealed", [False, True])
def test_the_file_of_an_earlier_report_is_added(report, people, signed_in, is_sealed):
    actions.replace_text(report=report, text="走访选民。", lock_version=0, by=people.insider, file_name="唐小溪.docx")
    report = accept(report, people)
    if is_sealed:
        seal(report, people)
    clerk, address = signed_in(people.insider), reverse("add_original", args=[report.assessment.code])
    assert address in clerk.get(reverse("report", args=[report.assessment.code])).text
    assert clerk.post(address, {"file": SimpleUploadedFile("唐小溪.docx", b"MZ\0\0" * 99)}).status_code == 422
    assert clerk.post(address, {"file": SimpleUploadedFile("唐小溪.docx", FIRST)}).status_code == 302
    filed = files_in(Supplement.objects.get()) if is_sealed else seal(report, people)[0]
    assert filed["述职报告（唐小溪）-01.docx"] == FIRST


def test_a_file_that_came_with_its_text_is_neither_replaced_nor_removed(report, people):
    upload(report, people.deputy)
    report = accept(report, people)
    with pytest.raises(HasOriginal):
        actions.add_original(report=report, data=SECOND, file_name="另一份.docx", by=people.insider)
    with pytest.raises(NoAddedOriginal):
        actions.remove_original(report=report, by=people.insider)


def test_a_paper_report_that_is_taken_back_leaves_no_file(report, people, django_capture_on_commit_callbacks):
    actions.submit_report(report=report, on_paper=True, by=recording(people.insider, on=timezone.localdate()))
    path = Path(actions.add_original(report=report, data=FIRST, file_name="a.docx", by=people.insider).file.path)
    with django_capture_on_commit_callbacks(execute=True):
        actions.take_back_submission(report=report, by=people.insider)
    assert (path.exists(), ReportOriginal.objects.exists()) == (False, False)
