"""The clerk records for a deputy who stays on paper; the deputy finds the entry on a phone."""

from datetime import timedelta
from io import BytesIO

from django.urls import reverse
from django.utils import timezone
from PIL import Image

from evaluation.base.core.models import Recording
from tests.factories import make_assessment, make_plan, make_result, open_report


def test_a_paper_report_and_a_written_objection(people, desk, phone):
    assessment = make_assessment(make_plan(people.town), people.deputy_mandate)
    open_report(assessment=assessment, by=people.insider)
    scan, day = BytesIO(), str(timezone.localdate() - timedelta(days=3))
    Image.new("RGB", (600, 300), "lightgrey").save(scan, "JPEG")
    clerk = desk(people.insider).opens(reverse("report", args=[assessment.code])).presses("代录纸质已交")
    clerk.page.set_input_files("[type=file]", {"name": "原件.jpg", "mimeType": "image/jpeg", "buffer": scan.getvalue()})
    clerk.writes("实际提交日期", day).presses("登记为已交并审阅通过").sees("纸质已交，没有电子正文")

    make_result(assessment, ("满意", 20), ("基本满意", 5), ("不满意", 3))
    result = reverse("result", args=[assessment.code])
    clerk.opens(result).writes("实际反馈日期", day).presses("已反馈，保存反馈意见").presses("代录代表意见")
    clerk.page.get_by_label("有异议", exact=True).check()
    clerk.writes("异议内容和理由", "票数有误。").presses("保存代录").sees("已代录代表的意见")
    phone(people.insider).opens(result).sees("答复异议")

    entry = Recording.objects.get(action="report.submit_report")
    deputy = phone(people.deputy).opens(reverse("list_recordings")).opens(reverse("recording", args=[entry.code]))
    deputy.page.get_by_text("这条代录与实际不符").click()
    deputy.writes("哪里与实际不符", "是上周一交的。").presses("请经办人核查").sees("已请经办人核查")
