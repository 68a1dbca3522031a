"""A tally is corrected after the report went out; a final version comes back with hidden text."""

import pytest
from django.urls import reverse

from evaluation.cycle.archive.actions.final_versions import upload_final
from evaluation.cycle.archive.actions.seal_bundle import report_upward, seal_bundle
from evaluation.cycle.archive.actions.wording import type_sections
from evaluation.cycle.plan.models import Plan
from tests.evaluation.cycle.archive.comparing.test_kept_copies import NAMES, correct, count, issue
from tests.evaluation.cycle.archive.signed import PDF, download, edited
from tests.evaluation.cycle.review.test_reviews import failed_review
from tests.evaluation.cycle.review.test_sealed_review import passed_at_second
from tests.evaluation.cycle.single.typed import day, hold, pack
from tests.evaluation.outcomes.appraisal.test_commending import choose

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_the_clerk_is_led_from_the_to_do_to_a_decision(settings, tmp_path, people, signed_in, desk, phone, size):
    settings.MEDIA_ROOT = tmp_path
    client = signed_in(people.insider)
    meeting = hold(client, reporting=NAMES, day=day(0))
    pack(client, meeting)
    count(client, meeting)
    issue(people.insider)
    code, key = meeting.plan.code, f"result_sheet-{meeting.code}"
    sheet = download(client, code, key)
    download(client, code, f"meeting_record-{meeting.code}")
    correct(client, meeting, 9)

    clerk = (desk if size == "desk" else phone)(people.insider)
    clerk.opens("/").sees("已发文书与现状不符")
    clerk.opens(f"{reverse('list_papers', args=[code])}?meeting={meeting.code}").sees("会议记录")
    clerk.page.locator("summary", has_text="其他文书").click()
    clerk.sees("会议纪要")
    clerk.opens(reverse("seal_bundle", args=[code])).presses("述职评议工作报告").sees("该文书印发后情况有变")
    clerk.writes("理由", "已电话说明").presses("维持原件").sees("撤销此决定")
    clerk.presses("发更正件").sees("撤回")

    added = "<w:p><w:r><w:t>已经主席团审定</w:t></w:r></w:p>"
    files = [("定稿.docx", edited(sheet, ("<w:body>", f"<w:body>{added}")))]
    upload_final(congress=people.town, plan=Plan.objects.get(), key=key, files=files, by=people.insider)
    clerk.opens(reverse("final_version", args=[code, key])).sees("已经主席团审定").sees("未比对：图片")


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_a_review_is_corrected_and_sealed(settings, tmp_path, people, desk, phone, size):
    settings.MEDIA_ROOT, by = tmp_path, people.insider
    plan, tally = passed_at_second(by)
    letter = issue(by, plan=plan)
    report_upward(plan=plan, by=by, document_number=str(letter.number))
    key = f"meeting_record-{tally.meeting.code}"
    upload_final(congress=people.town, plan=plan, key=key, files=[("记录.pdf", PDF)], by=by)
    type(tally.meeting).objects.update(place="二楼会议室")

    clerk = (desk if size == "desk" else phone)(by)
    clerk.opens(reverse("seal_bundle", args=[plan.code])).sees("请上传更正后的定稿")
    clerk.opens(f"{reverse('letter', args=[plan.code, 'upward'])}?correct=1").sees("请先撤回本件")
    clerk.writes("理由", "票数有误").presses("撤回").sees("本件替代青人〔2026〕1号")
    issue(by, 2, plan=plan)
    clerk.opens(reverse("archive", args=[plan.code])).sees("尚未登记上报").presses("登记上报更正件")
    seal_bundle(plan=plan, by=by)
    clerk.opens(reverse("single_meeting", args=[tally.meeting.code])).sees("一并封存")
    clerk.opens(reverse("archive", args=[failed_review(by)[0].code])).sees("须安排再次测评")


@pytest.mark.parametrize("size", ["desk", "phone"])
def test_a_commendation_is_given_out_with_one_click(settings, tmp_path, people, desk, phone, size):
    settings.MEDIA_ROOT = tmp_path
    choose(people, people.deputy_mandate)
    clerk = (desk if size == "desk" else phone)(people.insider)
    clerk.opens(reverse("commend", args=[2025])).sees("此文书按现有记录生成")
    clerk.presses("登记已发出").sees("此后下载的都是这份留存件")


def test_back_brings_no_tick_that_the_page_has_ceased_to_propose(settings, tmp_path, people, desk):
    settings.MEDIA_ROOT, by = tmp_path, people.insider
    plan, _tally = passed_at_second(by)
    report_upward(plan=plan, by=by)
    clerk = desk(by).opens(reverse("correct_upward", args=[plan.code]))
    box = clerk.page.get_by_label("重新生成并留存报告")
    assert box.is_checked()

    clerk.opens("/")
    type_sections(plan=plan, key="upward", texts={"effects": "尚未报出。"}, by=by)
    clerk.page.go_back()
    assert not box.is_checked()

    box.check()
    clerk.opens("/").page.go_back()
    assert box.is_checked()  # her own tick comes back with the draft
