"""A county's office follows its towns from its own home page."""

import pytest
from playwright.sync_api import expect

from tests.e2e.conftest import Opens
from tests.factories import make_assessment, make_plan
from tests.people import People

pytestmark = pytest.mark.django_db(transaction=True)


def test_the_towns_appear_below_the_countys_own_year(people: People, phone: Opens) -> None:
    make_plan(people.superior.congress)
    make_assessment(make_plan(people.town), people.deputy_mandate)
    office = phone(people.superior).opens("/")
    office.page.get_by_role("heading", name="下级人大").scroll_into_view_if_needed()
    expect(office.page.get_by_role("link", name=people.town.name, exact=True)).to_be_visible()
    office.looks()
    phone(people.superior, scripted=False).opens("/").presses("下级人大").sees(people.town.name)
