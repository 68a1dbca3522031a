from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.cycle.plan.actions.assessments import defer_assessment
from evaluation.cycle.plan.actions.ending import cancel_plan
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.report.actions import accept_report, save_draft, submit_report
from evaluation.cycle.report.compare import compare
from evaluation.cycle.report.models import DutyReport
from tests.factories import make_assessment, make_plan, open_report
from tests.people import People
from tests.replay import replayed

SignIn = Callable[[Membership], Client]


@pytest.fixture
@replayed
def report(people: People) -> DutyReport:
    plan = make_plan(people.town, word_limit=30, minutes_limit=10)
    return open_report(assessment=make_assessment(plan, people.deputy_mandate), by=people.insider)


def url(name: str, report: DutyReport, *more: int) -> str:
    return reverse(name, args=[report.assessment.code, *more])


def test_nobody_is_asked_to_write_for_a_cancelled_round(report: DutyReport, people: People, signed_in: SignIn) -> None:
    DutyReport.objects.filter(pk=report.pk).update(due_on=timezone.localdate() - timedelta(days=40))
    Plan.objects.update(published_at=timezone.now())  # as of every plan that has to-dos
    cancel_plan(plan=report.assessment.plan, reason="重新制定", by=people.insider)
    for page in (url("report", report), reverse("list_reports")):
        said = signed_in(people.deputy).get(page).content.decode()
        assert "逾期" not in said
        assert "请您撰写" not in said


@pytest.mark.slow
def test_a_deputy_writes_saves_and_hands_in(report: DutyReport, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.deputy)
    page = browser.get(url("write_report", report))
    assert page.status_code == 200
    answer = browser.post(
        url("write_report", report), {"text": "一年来走访选民。", "lock_version": 0, "then": "hand_in"}, follow=True
    )
    assert answer.redirect_chain == [(url("submit_report", report), 302)]
    assert "8" in answer.content.decode()
    answer = browser.post(url("submit_report", report), {"covered": [1, 2]}, follow=True)
    assert answer.redirect_chain == [(url("receipt", report), 302)]
    report.refresh_from_db()
    assert report.state == "submitted"


@pytest.mark.slow
def test_a_leader_takes_the_own_report_back_as_a_deputy_only(people: People, signed_in: SignIn) -> None:
    own = open_report(assessment=make_assessment(make_plan(people.town), people.leader_mandate), by=people.insider)
    page, take_back = url("report", own), url("withdraw_report", own)
    leader = signed_in(people.colleague)
    assert url("write_report", own) not in leader.get(page).content.decode()
    save_draft(report=own, text="一、学习\n认真学习。", lock_version=0, by=people.colleague_as_deputy)
    own.refresh_from_db()
    submit_report(report=own, by=people.colleague_as_deputy)
    shown = leader.get(page).content.decode()
    assert take_back not in shown
    assert leader.post(take_back).status_code == 403
    assert f'value="{people.colleague_as_deputy.pk}"' in shown.split("这是您本人的述职报告。")[1]
    for who in (people.colleague_as_deputy, people.insider):
        allowed = signed_in(who).get(page).content.decode()
        assert take_back in allowed
        assert "这是您本人的述职报告。" not in allowed


def test_over_the_limit_says_by_how_much(report: DutyReport, people: People, signed_in: SignIn) -> None:
    save_draft(report=report, text="字" * 31, lock_version=0, by=people.deputy)
    answer = signed_in(people.deputy).post(url("submit_report", report))
    assert answer.status_code == 422
    assert "31" in answer.content.decode()


def test_a_text_over_the_limit_is_flagged_before_the_button_is_pressed(
    report: DutyReport, people: People, signed_in: SignIn
) -> None:
    deputy, view = signed_in(people.deputy), '<button class="primary">提交报告</button>'
    save_draft(report=report, text="字" * 31, lock_version=0, by=people.deputy)
    page = deputy.get(url("submit_report", report)).content.decode()
    assert "请至少压缩" in page
    assert view not in page
    save_draft(report=report, text="字" * 9, lock_version=1, by=people.deputy)
    page = deputy.get(url("submit_report", report)).content.decode()
    assert "请至少压缩" not in page
    assert view in page


@pytest.mark.slow
def test_a_leader_returns_and_accepts(report: DutyReport, people: People, signed_in: SignIn) -> None:
    save_draft(report=report, text="初稿", lock_version=0, by=people.deputy)
    submit_report(report=report, by=people.deputy)
    browser = signed_in(people.colleague)
    assert browser.get(url("review_report", report)).status_code == 200
    assert browser.post(url("return_report", report), {"remarks": ""}).status_code == 409
    answer = browser.post(url("return_report", report), {"remarks": "请补充不足", "missing": [8]}, follow=True)
    assert "请补充不足" in answer.content.decode()
    page = signed_in(people.deputy).get(url("write_report", report)).content.decode()
    assert "请补充不足" in page
    assert "审阅人认为缺少" in page
    submit_report(report=report, by=people.deputy)
    browser.post(url("accept_report", report), {})
    report.refresh_from_db()
    assert report.state == "accepted"
    assert signed_in(people.deputy).get(url("write_report", report)).status_code == 302


@pytest.mark.slow
def test_what_was_accepted_by_mistake_is_returned_by_the_page(
    report: DutyReport, people: People, signed_in: SignIn
) -> None:
    saved = save_draft(report=report, text="一年来走访。", lock_version=0, by=people.deputy)
    accept_report(report=submit_report(report=saved, by=people.deputy), by=people.colleague)
    office = signed_in(people.insider)
    assert "误点通过？" in office.get(url("report", report)).content.decode()
    page = office.get(url("review_report", report)).content.decode()
    assert url("return_report", report) in page
    assert url("accept_report", report) not in page
    office.post(url("return_report", report), {"remarks": "误点通过，请补充不足。"})
    report.refresh_from_db()
    assert report.state == "returned"
    assert "误点通过？" not in signed_in(people.deputy).get(url("report", report)).content.decode()


@pytest.mark.slow
def test_taking_back_and_a_later_date(report: DutyReport, people: People, signed_in: SignIn) -> None:
    save_draft(report=report, text="初稿", lock_version=0, by=people.deputy)
    submit_report(report=report, by=people.deputy)
    assert signed_in(people.deputy).post(url("withdraw_report", report)).status_code == 302
    browser = signed_in(people.insider)
    assert browser.post(url("extend_report", report), {"due_on": "2026-11-19", "reason": "x"}).status_code == 409
    assert browser.post(url("extend_report", report), {"due_on": "2026-11-25", "reason": "住院"}).status_code == 302
    assert "住院" in browser.get(url("report", report)).content.decode()


@pytest.mark.slow
def test_two_versions_side_by_side(report: DutyReport, people: People, signed_in: SignIn) -> None:
    save_draft(report=report, text="走访选民，提出建议。", lock_version=0, by=people.deputy)
    submit_report(report=report, by=people.deputy)
    browser = signed_in(people.insider)
    browser.post(url("return_report", report), {"remarks": "写具体"})
    save_draft(report=report, text="走访选民三十户，提出建议。", lock_version=1, by=people.deputy)
    submit_report(report=report, by=people.deputy)
    review = browser.get(url("review_report", report)).content.decode()
    assert "写具体" in review
    assert url("compare_versions", report, 1, 2) in review
    answer = browser.get(url("compare_versions", report, 1, 2)).content.decode()
    assert "<ins>走访选民三十户，</ins>" in answer
    assert "<del>走访选民，</del>" in answer


def test_a_deferred_deputy_is_not_asked_to_write(report: DutyReport, people: People, signed_in: SignIn) -> None:
    save_draft(report=report, text="一年来走访。", lock_version=0, by=people.deputy)
    defer_assessment(assessment=report.assessment, reason="住院", by=people.insider)
    browser = signed_in(people.deputy)
    page = browser.get(url("report", report)).content.decode()
    assert "今年不需要提交述职报告：缓述" in page
    assert url("write_report", report) not in page
    assert "提交期限" not in page
    browser.post(url("submit_report", report))
    report.refresh_from_db()
    assert report.state == "drafting"


def test_comparison_loses_nothing() -> None:
    old, new = "一、学习。\n二、走访，建议。", "一、学习。\n二、走访，调研，建议！"
    segments = compare(old, new)
    assert "".join(s.text for s in segments if s.kind != "added") == old
    assert "".join(s.text for s in segments if s.kind != "removed") == new


def test_the_list_finds_by_name(report: DutyReport, people: People, signed_in: SignIn) -> None:
    browser = signed_in(people.insider)
    assert "唐小溪" in browser.get(reverse("list_reports"), {"q": "小溪"}).content.decode()
    assert report.assessment.code not in browser.get(reverse("list_reports"), {"q": "无此人"}).content.decode()


@pytest.mark.parametrize("who", ["stranger", "superior", "other_deputy", "other_leader", "collector", "teller"])
def test_others_do_not_even_learn_that_it_exists(
    report: DutyReport, people: People, signed_in: SignIn, who: str
) -> None:
    browser = signed_in(getattr(people, who))
    for name in ("report", "write_report", "submit_report", "review_report", "extend_report"):
        assert browser.get(url(name, report)).status_code == 404
