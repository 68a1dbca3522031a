"""The writer: what is typed is saved, whatever else happens at the same moment."""

import io
from collections.abc import Callable
from typing import Any

import docx
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.cycle.report.actions import save_draft, submit_report
from evaluation.cycle.report.compare import passages
from evaluation.cycle.report.models import DutyReport
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People
from tests.replay import replayed

SignIn = Callable[[Membership], Client]


@pytest.fixture
@replayed
def report(people: People) -> DutyReport:
    return open_report(assessment=make_assessment(make_plan(people.town), people.deputy_mandate), by=people.insider)


def url(name: str, report: DutyReport) -> str:
    return reverse(name, args=[report.assessment.code])


def autosave(browser: Client, report: DutyReport, text: str, lock_version: int, **more: str) -> Any:
    return browser.post(url("autosave_report", report), {"text": text, "lock_version": lock_version, **more})


def test_an_autosave_answers_with_the_next_version(report: DutyReport, people: People, signed_in: SignIn) -> None:
    answer = autosave(signed_in(people.deputy), report, "存在的不足：走访不够经常。", 0).json()
    assert answer["lock_version"] == 1
    assert "已写到" in answer["outline"]


def test_autosave_and_button_at_the_same_moment_are_no_conflict(
    report: DutyReport, people: People, signed_in: SignIn
) -> None:
    browser = signed_in(people.deputy)
    autosave(browser, report, "初稿", 0)
    answer = browser.post(url("write_report", report), {"text": "初稿", "lock_version": 0, "then": "hand_in"})
    assert answer.status_code == 302


def test_an_answer_lost_on_the_way_is_no_conflict(report: DutyReport, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.deputy)
    autosave(browser, report, "初稿", 0, attempt="a")  # saved, but the line was cut before the answer
    assert autosave(browser, report, "初稿，续", 0, attempt="b", unanswered="a").json()["lock_version"] == 2
    # a late arrival does not undo what was saved after it
    assert autosave(browser, report, "初", 0, attempt="z").status_code == 409
    report.refresh_from_db()
    assert report.text == "初稿，续"


def test_an_unanswered_attempt_does_not_hide_another_writer(
    report: DutyReport, people: People, signed_in: SignIn
) -> None:
    browser = signed_in(people.deputy)
    autosave(browser, report, "初稿", 0, attempt="a")
    save_draft(report=report, text="办公室改的", lock_version=1, by=people.insider)
    assert autosave(browser, report, "初稿，续", 0, attempt="b", unanswered="a").json()["conflict"]


def test_two_writers_choose_passage_by_passage_and_lose_nothing(
    report: DutyReport, people: People, signed_in: SignIn
) -> None:
    save_draft(report=report, text="一、走访\n办公室写的。\n谢谢。", lock_version=0, by=people.insider)
    browser = signed_in(people.deputy)
    mine = "一、走访\n代表写的。\n谢谢。\n又及。"
    page = browser.post(url("write_report", report), {"text": mine, "lock_version": 0, "then": "stay"})
    assert page.status_code == 409
    for words in ("办公室写的。", "代表写的。", "何清"):
        assert words in page.content.decode()
    given = {"mine": mine, "lock_version": 1}
    assert browser.post(url("merge_texts", report), given).status_code == 422  # nothing chosen yet
    browser.post(url("merge_texts", report), given | {"passage-1": "both", "passage-3": "mine"})
    report.refresh_from_db()
    assert report.text == "一、走访\n办公室写的。\n代表写的。\n谢谢。\n又及。"
    assert {"一、走访\n办公室写的。\n谢谢。", mine} == set(report.versions.values_list("text_in_row", flat=True))


def test_text_and_choices_come_back_if_the_report_was_submitted_meanwhile(
    report: DutyReport, people: People, signed_in: SignIn
) -> None:
    report = save_draft(report=report, text="先交的一稿。", lock_version=0, by=people.deputy)
    submit_report(report=report, covered=[], by=people.deputy)
    report.refresh_from_db()
    browser, typed = signed_in(people.deputy), {"lock_version": report.lock_version}
    editor = browser.post(url("write_report", report), typed | {"text": "另一个窗口写的。"})
    merging = browser.post(url("merge_texts", report), typed | {"mine": "另一个窗口写的。", "passage-0": "both"})
    for page in (editor, merging):
        assert (page.status_code, page.context["refusal"].code) == (409, "report.not_now")
        assert "另一个窗口写的。" in page.text
    assert 'data-say="saved" class="state done" hidden' in editor.text
    assert merging.context["form"]["passage-0"].value() == "both"


@pytest.mark.parametrize(("mine", "theirs"), [("", "一"), ("一\n二", "二\n三"), ("一\n\n二", "一\n二"), ("一", "一")])
@pytest.mark.parametrize("choice", ["mine", "theirs"])
def test_choosing_one_side_everywhere_gives_that_text(mine: str, theirs: str, choice: str) -> None:
    found = [line for passage in passages(mine, theirs) for line in passage.chosen(choice)]  # type: ignore[arg-type]
    assert "\n".join(found) == {"mine": mine, "theirs": theirs}[choice]


def take(browser: Client, report: DutyReport, data: bytes, name: str = "述职报告.txt", **typed: Any) -> Any:
    file = SimpleUploadedFile(name, data)
    given = {"text": report.text, "lock_version": report.lock_version, "then": "take_file", "file": file, **typed}
    return browser.post(url("write_report", report), given, follow=True)


@pytest.mark.slow
def test_a_file_chosen_just_after_typing_loses_nothing(report: DutyReport, people: People, signed_in: SignIn) -> None:
    answer = take(signed_in(people.deputy), report, "新的文字".encode(), text="刚刚输入的文字")
    assert "新的文字" in answer.content.decode()
    assert list(report.versions.values_list("text_in_row", flat=True)) == ["刚刚输入的文字", "新的文字"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("cell", "lines"),
    [("四十二户", ["项目\t次数", "走访\t四十二户"]), ("字" * 200, ["项目\t次数", "走访", "字" * 200])],
)
def test_a_table_keeps_its_rows_and_a_form_its_paragraphs(
    report: DutyReport, people: People, signed_in: SignIn, cell: str, lines: list[str]
) -> None:
    file, document = io.BytesIO(), docx.Document()
    table = document.add_table(2, 2)
    for place, words in zip(table._cells, ("项目", "次数", "走访", cell), strict=True):
        place.text = words
    document.save(file)
    take(signed_in(people.deputy), report, file.getvalue(), "述职报告.docx")
    report.refresh_from_db()
    assert report.text.splitlines() == lines


@pytest.mark.parametrize(("data", "why"), [(b"\x89PNG\r\n\x1a\n" + b"\0" * 100, "照片或PDF"), (b"", "文件是空的")])
def test_a_refused_file_leaves_the_text_as_it_was(
    report: DutyReport, people: People, signed_in: SignIn, data: bytes, why: str
) -> None:
    answer = take(signed_in(people.deputy), report, data, "述职报告.docx", text="旧稿")
    assert answer.status_code == 422
    assert why in answer.content.decode()
    assert "旧稿" in answer.content.decode()
    assert not report.versions.exists()


def test_missing_headings_are_put_into_the_text_once(report: DutyReport, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.deputy)
    for _ in range(2):
        report.refresh_from_db()
        given = {"text": report.text, "lock_version": report.lock_version, "then": "outline"}
        page = browser.post(url("write_report", report), given, follow=True).content.decode()
    report.refresh_from_db()
    assert report.text.count("存在的不足及改进措施") == 1
    assert "8项中已写到0项" in page, "a heading alone says nothing"


def test_the_receipt_says_when_how_long_and_who_reviews(report: DutyReport, people: People, signed_in: SignIn) -> None:
    save_draft(report=report, text="走访选民。" * 80, lock_version=0, by=people.deputy)
    submit_report(report=report, by=people.deputy)
    page = signed_in(people.deputy).get(url("receipt", report)).content.decode()
    for words in ("第1稿", "400字", "分钟", "苏映荷"):
        assert words in page
