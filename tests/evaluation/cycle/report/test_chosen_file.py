"""Every button of the editor takes the file that was chosen."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from documents.conversion import libreoffice
from evaluation.cycle.report.actions import save_draft
from tests.documents.compoundfiles import compound
from tests.evaluation.cycle.report.test_batches import word
from tests.evaluation.cycle.report.test_sheet import content
from tests.factories import make_assessment, make_plan, open_report
from tests.tabs import Tab

pytestmark = pytest.mark.slow


@pytest.fixture
def report(people):
    return open_report(assessment=make_assessment(make_plan(people.town), people.deputy_mandate), by=people.insider)


@pytest.fixture
def tab(report, people, signed_in):
    address = reverse("write_report", args=[report.assessment.code])
    return Tab(signed_in(people.deputy), address, "text").enter("text", "详见附件")


def chosen(data):
    return {"file": SimpleUploadedFile("述职.docx", data)}


@pytest.mark.parametrize(
    ("button", "next_page"),
    [("保存并提交", "submit_report"), *((words, "write_report") for words in ("保存", "从文件导入", "帮我起个头"))],
)
def test_each_button_imports_the_file(report, tab, button, next_page):
    answer = tab.press(button, chosen(word("走访选民。")))
    report.refresh_from_db()
    assert (report.text, answer.response.url) == ("走访选民。", reverse(next_page, args=[report.assessment.code]))


def test_a_report_does_not_go_on_without_a_file_that_cannot_be_read(report, tab):
    answer = tab.press("保存并提交", chosen(b""))
    assert (answer.status, answer["text"], "文件是空的" in answer.refusal) == (422, ["详见附件"], True)


def test_a_file_that_meets_an_edit_conflict_is_named(report, tab, people):
    save_draft(report=report, text="另一稿", lock_version=0, by=people.deputy)
    answer = tab.press("保存并提交", chosen(word("走访选民。")))
    assert (answer.status, "述职.docx" in answer.text) == (409, True)


def test_a_word_file_without_readable_text_goes_to_the_reviewer_as_it_is(report, tab, people, signed_in, monkeypatch):
    monkeypatch.setattr(libreoffice, "find_libreoffice", lambda: None)
    unread = compound("WordDocument")
    answer = tab.press("从文件导入", {"file": SimpleUploadedFile("述职.doc", unread)})
    assert "按原件提交" in answer.text
    answer.press("保存并提交", {"file": SimpleUploadedFile("述职.doc", unread)})
    report.refresh_from_db()
    version = report.versions.last()
    assert (report.state, version.on_paper, content(version.original)) == ("submitted", True, unread)
    for who, page in ((people.deputy, "receipt"), (people.insider, "review_report"), (people.insider, "report")):
        assert "述职.doc" in signed_in(who).get(reverse(page, args=[report.assessment.code])).text
