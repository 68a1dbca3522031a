"""One deputy's result: both replies stand together, and the office goes on to the next deputy."""

import re

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Mandate
from evaluation.cycle.result.actions import feed_back
from tests.factories import make_assessment, make_plan, make_result

pytestmark = pytest.mark.slow


@pytest.fixture
def results(people):
    plan = make_plan(people.town)
    mandates = [people.deputy_mandate, Mandate.objects.get(deputy=people.other_deputy.deputy)]
    return [make_result(make_assessment(plan, mandate), ("优秀", 28), grade="优秀") for mandate in mandates]


def address(result):
    return reverse("result", args=[result.assessment.code])


def test_agreeing_and_objecting_stand_side_by_side(results, people, signed_in):
    feed_back(result=results[0], text="履职认真。", by=people.insider)
    deputy = signed_in(people.deputy)
    choices = re.search(r'<section class="next">.*?</section>', deputy.get(address(results[0])).text, re.DOTALL)[0]
    assert all(words in choices for words in ("我已知悉测评结果", "我对结果有异议", "即表示对结果没有异议"))
    page = deputy.get(address(results[0]) + "?objecting").text
    assert page.index("<textarea") < page.index("履职认真")


def test_feedback_leads_to_the_next_deputy_whom_this_reader_has_to_tell(results, people, signed_in):
    clerk, (first, last) = signed_in(people.insider), results
    assert f'href="{address(first)}"' in clerk.get(address(last)).text
    assert "下一位" not in signed_in(people.colleague).get(address(first)).text  # the other is of another group
    feed_back(result=first, text="履职认真。", by=people.insider)
    assert "下一位" not in clerk.get(address(last)).text
    assert f"下一位：{last.assessment.subject.name}" in clerk.get(address(first)).text
