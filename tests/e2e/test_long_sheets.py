"""A sheet with more cells than the server takes fields, and a file that is chosen in the editor."""

import pytest

from evaluation.cycle.plan.sheets.forms import Sheet
from tests.evaluation.cycle.report.test_batches import word
from tests.factories import make_assessment, make_plan, open_report
from tests.sample_sheet import make_sheet, saved

pytestmark = pytest.mark.urls("tests.sample_sheet")


def test_a_sheet_of_three_thousand_rows_is_refused_corrected_and_saved(people, desk):
    plan = make_sheet(people, [f"代表{number}" for number in range(3000)])
    clerk = desk(people.insider)
    page, last = clerk.page, f"row{plan.assessments.get(order=3000).pk}"
    page.set_default_timeout(240_000)
    page.goto(f"{clerk.home}/notes/")
    page.locator(f"[name={last}-kind]").fill("表扬")
    for text, status in (("拒绝", 422), ("走访\n十户", 200)):
        page.locator(f"[name={last}-text]").fill(text)
        with page.expect_navigation() as answer:
            page.keyboard.press("Control+Enter")
        assert answer.value.status == status
    assert [line.rsplit("|", 2)[0] for line in saved(plan)] == ["代表2999|走访\n十户|praise"]


@pytest.mark.parametrize("device", ["desk", "phone"])
def test_past_its_limit_a_sheet_says_so_and_keeps_the_entries(people, desk, phone, device, monkeypatch):
    monkeypatch.setattr(Sheet, "most_cells", 10)
    plan, clerk = make_sheet(people), (desk if device == "desk" else phone)(people.insider).opens("/notes/")
    clerk.page.get_by_label("闻书远 内容").fill("义诊")
    clerk.control("保存").click()
    clerk.sees("一次最多保存10个单元格").looks()
    assert (clerk.page.get_by_label("闻书远 内容").input_value(), saved(plan)) == ("义诊", [])


@pytest.mark.parametrize("button", ["保存", "保存并提交"])
def test_a_deputy_chooses_a_file_and_presses_another_button_than_its_own(people, phone, button):
    about = make_assessment(make_plan(people.town), people.deputy_mandate)
    report = open_report(assessment=about, by=people.insider)
    deputy = phone(people.deputy).opens(f"/reports/{about.code}/write/")
    file = {"name": "述职.docx", "mimeType": "application/octet-stream", "buffer": word("走访选民十户。")}
    deputy.page.locator("input[type=file]").set_input_files(file)
    with deputy.page.expect_navigation():
        deputy.page.get_by_role("button", name=button, exact=True).click()
    deputy.sees("述职.docx").looks()
    report.refresh_from_db()
    assert report.text == "走访选民十户。"
