"""The clerk of the office brings twelve Word files as they came by e-mail, and is done in four clicks."""

import io
from pathlib import Path

import docx
import pytest
from django.urls import reverse

from evaluation.cycle.plan.models import Assessment
from evaluation.cycle.report.actions import open_reports
from evaluation.cycle.report.models import DutyReport
from tests.e2e.conftest import Opens
from tests.factories import make_assessment, make_plan
from tests.people import People, make_deputy
from workflows.jobs.run import run_due

pytestmark = pytest.mark.django_db(transaction=True)

NAMES = ("张伟", "张伟", "李𬀩", "王芳", "赵敏", "刘洋", "陈建华", "杨柳青", "黄河清", "周启明", "吴桂花")


def _file(folder: Path, name: str, *paragraphs: str) -> Path:
    document, path = docx.Document(), folder / name
    for paragraph in paragraphs:
        document.add_paragraph(paragraph)
    written = io.BytesIO()
    document.save(written)
    path.write_bytes(written.getvalue())
    return path


def test_twelve_files_are_recorded_and_accepted_together(people: People, desk: Opens, tmp_path: Path) -> None:
    plan = make_plan(people.town)
    mandates = [make_deputy(people.town, people.term, name, group=people.first_group) for name in NAMES]
    open_reports(
        assessments=[make_assessment(plan, one) for one in (people.deputy_mandate, *mandates)], by=people.insider
    )
    body = "一年来，我走访选民四十二户，和王芳代表一起视察三次。"
    files = [_file(tmp_path, f"{name}述职报告.docx", "述职报告", name, body, "请予评议。") for name in NAMES[2:]]
    files += [
        _file(tmp_path, "述职报告（终稿）.docx", "述职报告", "唐 小 溪", body),
        _file(tmp_path, "张伟.docx", "述职报告", body),  # which of the two?
        _file(tmp_path, "张伟(1).docx", "述职报告", "张伟", body),
    ]
    plan.assessments.update(reviewer=None)
    clerk = desk(people.insider).opens("/reports/").presses("报告收审表")
    clerk.page.get_by_label("Word文件").set_input_files(files)
    clerk.presses("读取文件").sees("可以离开")
    run_due()
    clerk.page.get_by_text("有几位代表同名").first.wait_for()  # the page goes on by itself
    clerk.looks()

    for number, name in enumerate(("张伟.docx", "张伟(1).docx")):
        report = DutyReport.objects.get(assessment__mandate=mandates[number])
        clerk.page.locator(f"#row{report.pk}").get_by_label("收到的报告").fill(name)
    clerk.presses("保存").sees("已保存12份报告")
    assert clerk.page.url.endswith(reverse("year_of", args=[plan.code]))
    assert DutyReport.objects.filter(state="accepted", accepted__original__isnull=False).count() == 12


def test_after_one_review_comes_the_next(people: People, desk: Opens) -> None:
    plan = make_plan(people.town)
    for mandate in (people.deputy_mandate, people.other_mandate):
        make_assessment(plan, mandate)
    open_reports(assessments=list(plan.assessments.all()), by=people.insider)
    DutyReport.objects.update(draft="一年来走访选民。", state="submitted")
    for report in DutyReport.objects.all():
        report.versions.create(
            number=1, text_in_row=report.text, words_low=8, words_high=8, saved_by=people.deputy, submitted=True
        )
    first, second = Assessment.objects.order_by("order")
    clerk = desk(people.insider).opens(f"/reports/{first.code}/review/").presses("通过报告")
    clerk.sees(f"下一份：{second}").presses("审阅下一份").presses("通过报告").sees_not("下一份")
    assert DutyReport.objects.filter(state="accepted").count() == 2
