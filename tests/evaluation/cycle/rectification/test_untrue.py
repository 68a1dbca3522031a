"""A listed problem that turns out to be untrue is not taken up, with a reason."""

import pytest
from django.urls import reverse

from evaluation.base.roster.models import Congress
from evaluation.cycle.rectification.problems.account import account_of
from tests.evaluation.cycle.rectification.five import LAMPS, ROAD, handed_in, listed, planned, raise_five
from tests.people import sign_in

pytestmark = pytest.mark.slow


def test_the_deputy_learns_whom_to_tell_and_the_clerk_decides_on_the_items_page(assessment, people):
    Congress.objects.filter(pk=people.town.pk).update(contact="何样例", phone="0000-1234567")
    five, office, deputy = raise_five(assessment), sign_in(people.insider), sign_in(people.deputy)
    item = planned(listed(five[ROAD], people.insider), people.deputy)
    page, address = reverse("item", args=[item.code]), reverse("unlist_item", args=[item.code])
    assert "不属实的，请联系何样例 0000-1234567" in deputy.get(page).text
    assert 'name="reason"' in office.get(page).text
    deputy.post(address, {"reason": "不属实"})
    office.post(address, {"reason": " "})
    begun = handed_in(listed(five[LAMPS], people.insider), people.deputy)
    office.post(reverse("unlist_item", args=[begun.code]), {"reason": "不属实"})
    assert (len(account_of(assessment).items), account_of(assessment).decisions) == (2, [])

    office.post(address, {"reason": "经查不属实"})
    account = account_of(assessment)
    assert [(row.problem, row.reason) for row in account.not_taken_up] == [(ROAD, "经查不属实")]
    assert (account.items, account.counts.raised) == ([begun], 5)
