"""The clerk of the office brings twelve Word files as they came by e-mail, and is done in four clicks."""

import io
from pathlib import Path

import docx
import pytest

from evaluation.plan.models import Assessment
from evaluation.report.actions import open_reports
from evaluation.report.models import DutyReport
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


def test_twelve_files_are_handed_in_together(people: People, desk: Opens, tmp_path: Path) -> None:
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
    clerk = desk(people.insider).opens("/reports/").presses("批量导入Word报告")
    clerk.page.get_by_label("Word文件").set_input_files(files)
    clerk.presses("读取文件").sees("正在读取文件")
    run_due()
    clerk.page.get_by_role("link", name="查看结果").click()
    clerk.looks().sees("有2个文件拿不准").sees("有几位代表同名")

    for number, label in enumerate(("张伟.docx", "张伟(1).docx")):
        clerk.page.get_by_label(label, exact=True).select_option(
            str(DutyReport.objects.get(assessment__mandate=mandates[number]).pk)
        )
    clerk.presses("全部保存并提交").sees("已保存12份报告").sees("其中12份已提交")
    assert DutyReport.objects.filter(state="submitted").count() == 12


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
