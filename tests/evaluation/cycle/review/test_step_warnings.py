"""A review points to what the next step would leave behind."""

import pytest
from django.urls import reverse

from evaluation.cycle.archive.models import LetterNumber
from evaluation.cycle.opinion.actions.collecting import add_opinion
from evaluation.cycle.plan.queries import due_on
from evaluation.cycle.review.models import RecordedStep
from evaluation.cycle.review.presenters import ReviewPage
from tests.evaluation.cycle.result.sheets import days_ago
from tests.evaluation.cycle.review.reviews import UNITS, rate, running_review

pytestmark = pytest.mark.slow


def _with_unread_opinion(about, by):
    add_opinion(assessment=about, channel="visit", heard_on=days_ago(0), text="窗口排队太久", by=by)


@pytest.mark.parametrize("for_all", [True, False])
def test_opinions_are_not_called_passed_on_while_one_is_unread(insider, signed_in, for_all):
    about, other = running_review(insider, names=UNITS[:2], days=-40).assessments.all()
    _with_unread_opinion(other, insider)
    clerk, address = signed_in(insider), reverse("record_review_step", args=[about.code])
    typed = {"step": "opinions", "opinions-day": days_ago(0), "opinions-for_all": for_all}
    page = clerk.post(address, typed)
    if for_all:
        assert not RecordedStep.objects.exists()
        [(tick, asks)] = page.context["forms"]["opinions"].fields["confirmed"].choices
        assert other.name in asks
        clerk.post(address, typed | {"opinions-confirmed": tick})
    assert RecordedStep.objects.count() == 1 + for_all


def test_a_letter_gets_no_number_unasked_while_an_opinion_is_unread(insider, signed_in):
    plan = running_review(insider, names=UNITS[:1], days=0)
    about = plan.assessments.get()
    _with_unread_opinion(about, insider)
    rate(plan, insider, best=16, days=0)
    clerk, address = signed_in(insider), reverse("issue_letter", args=[plan.code, f"feedback_letter-{about.code}"])
    typed = {"code": "青人发", "year": days_ago(0).year, "number": 1, "signed_by": "何清"}
    typed |= dict.fromkeys(("signed_on", "printed_on"), days_ago(0))
    page = clerk.post(address, typed)
    assert not LetterNumber.objects.exists()
    [(tick, asks)] = page.context["form"].fields["confirmed"].choices
    assert asks in page.text
    clerk.post(address, typed | {"confirmed": tick})
    assert LetterNumber.objects.exists()


def test_the_day_for_a_second_rating_is_shown_while_the_unit_rectifies(insider):
    plan = running_review(insider, names=UNITS[:1], days=9)
    rate(plan, insider, best=16, days=9)
    [row] = ReviewPage(plan, insider).rows
    assert row.next_steps[1:] == [("再次测评", due_on(plan, "rating_again"))]


def test_the_report_upward_warns_of_unread_opinions_and_a_sheet_leads_back_to_its_review(insider, signed_in):
    plan, clerk = running_review(insider, names=UNITS[:1], days=0), signed_in(insider)
    _with_unread_opinion(plan.assessments.get(), insider)
    rate(plan, insider, best=16, days=0)
    assert "1条意见待审核" in clerk.get(reverse("report_upward", args=[plan.code])).text
    assert clerk.get(reverse("year_of", args=[plan.code])).url == reverse("review", args=[plan.code])
