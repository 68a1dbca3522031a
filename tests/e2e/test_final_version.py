"""A leader changes the report upward; it is sent before sealing, and its stamped copy comes after."""

from pathlib import Path

import pytest
from django.utils import timezone

from evaluation.cycle.archive.actions.seal_bundle import seal_bundle
from evaluation.cycle.rectification.actions.lists import add_item
from tests.evaluation.cycle.archive.signed import PDF, edited
from tests.factories import make_assessment, make_plan, make_result

pytestmark = pytest.mark.django_db(transaction=True)


def uploads(clerk, data):
    clerk.page.get_by_label("Word文件").set_input_files({"name": "定稿", "mimeType": "text/plain", "buffer": data})
    return clerk.presses("上传定稿")


def test_the_signed_report_is_sent_sealed_and_supplemented(people, desk, phone):
    plan = make_plan(people.town)
    plan.on_paper = dict.fromkeys(("drafting", "review"), str(timezone.localdate()))
    plan.save()
    about = make_assessment(plan, people.deputy_mandate)
    votes = ("优秀", 20), ("称职", 8), ("基本称职", 0), ("不称职", 0)
    make_result(about, *votes, grade="优秀", state="fed_back", notified_at=timezone.now())
    add_item(assessment=about, problem="走访偏少", by=people.insider)
    clerk = desk(people.insider).opens(f"/archive/{plan.code}/").presses("登记上报").presses("上传定稿")
    with clerk.page.expect_download() as draft:
        clerk.control("下载草稿").click()
    changed = edited(Path(draft.value.path()).read_bytes(), (">20<", ">21<"), ("特此报告", "以上报告，请予审议"))
    uploads(clerk, changed).sees("数字或等次与系统记录不一致").presses("编号发文").sees("按上传的原样发出")
    clerk.opens(f"/archive/{plan.code}/report-upward/").presses("登记上报").opens(f"/archive/{plan.code}/")
    clerk.sees("封存档案后").presses("封存本年档案").sees("封存后继续办理的事项").sees("仍可对结果提出异议")
    seal_bundle(plan=plan, by=people.insider, cut_off=True)
    clerk = phone(people.insider).opens(f"/papers/{plan.code}/").sees("定稿待核对")
    clerk.presses("述职评议工作报告").presses("比对或更换")
    uploads(clerk, PDF).sees("未作比对").opens(f"/archive/{plan.code}/").sees("下载补充卷1")
