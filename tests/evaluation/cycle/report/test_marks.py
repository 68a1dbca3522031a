"""The office marks examples and shortcomings in a report, with the form that takes a reviewer's comment."""

import pytest
from django.urls import reverse

from evaluation.cycle.report.actions import accept_report, mark_passage, return_report, save_draft, submit_report
from evaluation.cycle.report.citing import marked_passages
from evaluation.cycle.report.errors import RemarksNeeded
from evaluation.cycle.report.models import PassageRemark
from evaluation.cycle.report.presenters.passages import remarks_to_answer
from tests.factories import make_assessment, make_plan, open_report
from tests.people import sign_in

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
DEED = "针对灌溉用水不足的情况，我争取资金12.5万元修了水渠。"
VISITS = "今年走访群众46户。"


@pytest.fixture
def report(people):
    report = open_report(assessment=make_assessment(make_plan(people.town), people.deputy_mandate), by=people.insider)
    report = save_draft(report=report, text=f"{DEED}{VISITS}", lock_version=0, by=people.deputy)
    return submit_report(report=report, by=people.deputy)


def examples(report):
    return marked_passages(report.assessment.plan).get((report.assessment.code, "example"), ())


def post(by, report, **sent):
    return sign_in(by).post(reverse("remark_on_passage", args=[report.assessment.code]), sent, follow=True)


def test_an_accepted_report_is_marked_on_its_page_and_the_deputy_sees_no_mark(people, report):
    accept_report(report=report, by=people.insider)
    assert f"<mark>{DEED}</mark>" in post(people.insider, report, kind="example", quote=DEED).text
    assert examples(report) == (DEED,)
    assert "<mark>" not in sign_in(people.deputy).get(reverse("report", args=[report.assessment.code])).text
    assert post(people.deputy, report, kind="example", quote=VISITS).status_code == 403
    post(people.insider, report, take_back=PassageRemark.objects.get().pk)
    assert examples(report) == ()


@pytest.mark.parametrize(("kind", "quote"), [("example", "修了三条路"), ("example", ""), ("praise", DEED)])
def test_only_words_of_the_report_can_be_marked(people, report, kind, quote):
    accept_report(report=report, by=people.insider)
    assert (post(people.insider, report, kind=kind, quote=quote).status_code, examples(report)) == (422, ())


def test_passages_are_quoted_once_in_the_order_of_the_report(people, report):
    for quote in (VISITS, "修了水渠", DEED, DEED):
        mark_passage(report=report, kind="example", quote=quote, by=people.insider)
    assert examples(report) == (DEED, VISITS)


def test_a_mark_is_no_comment_and_goes_with_the_passage_that_is_revised(people, report):
    for quote in (DEED, VISITS):
        mark_passage(report=report, kind="example", quote=quote, by=people.insider)
    with pytest.raises(RemarksNeeded):
        return_report(report=report, remarks="", by=people.insider)
    report = return_report(report=report, remarks="户数不对", by=people.insider)
    assert remarks_to_answer(report) == []
    revised = save_draft(report=report, text=f"{DEED}走访40户。", lock_version=report.lock_version, by=people.deputy)
    submit_report(report=revised, by=people.deputy)
    assert examples(report) == (DEED,)
