"""A report that was submitted is in the archive, whatever became of its review."""

import pytest
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.recording import recording
from evaluation.cycle.report.actions import return_report, save_draft, submit_report
from tests.evaluation.cycle.archive.comparing.test_kept_copies import named, sealed
from tests.evaluation.cycle.ballots.counted import record
from tests.evaluation.cycle.single.typed import day, hold
from tests.factories import open_report


@pytest.mark.slow
@pytest.mark.parametrize(
    ("way", "remark"),
    [
        ("typed", "已提交，无审阅记录"),
        ("returned", "已退回修改，未再提交"),
        ("on_paper", "纸质已交，无电子文本；已提交，无审阅记录"),
    ],
)
def test_a_report_without_a_review_is_archived_as_it_was_submitted(plan, people, signed_in, way, remark):
    clerk = signed_in(people.insider)
    meeting = hold(clerk, year=plan.code, reporting="唐小溪", day=day(0))
    report = open_report(assessment=plan.assessments.get(), by=people.insider)
    if way == "on_paper":
        submit_report(report=report, on_paper=True, by=recording(people.insider, on=timezone.localdate()))
    else:
        report = save_draft(report=report, text="一、学习\n认真学习。", lock_version=0, by=people.deputy)
        report = submit_report(report=report, by=people.deputy)
    if way == "returned":
        report = return_report(report=report, remarks="请补充", by=people.insider)
        save_draft(report=report, text="改到一半", lock_version=report.lock_version, by=people.deputy)
    record(clerk, meeting, 30, (20, 10))
    assert "未录入" not in clerk.get(reverse("year_of", args=[plan.code])).text
    texts, index = sealed(people.insider)
    assert ["认真学习" in text for text in named(texts, "述职报告（唐小溪）")] == ([] if way == "on_paper" else [True])
    assert [row.remark.endswith(remark) for row in index if row.author == "唐小溪"] == [True]
