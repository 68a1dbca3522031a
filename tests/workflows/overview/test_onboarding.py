"""The steps of an office to its first year."""

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from evaluation.base.roster.models import Membership
from evaluation.base.roster.seats.own_terms import report_years
from evaluation.cycle.plan.actions.creating import create_plan
from evaluation.cycle.plan.presenters.choosing import Choosing
from tests.evaluation.base.roster.taking import NEW, roster
from tests.people import People, make_deputy, sign_in


@pytest.mark.slow
@pytest.mark.parametrize(("query", "page"), [("?for=year", "start_year"), ("", "deputies")])
def test_an_import_leads_back_to_the_steps_that_asked_for_it(people: People, query: str, page: str) -> None:
    clerk, table = sign_in(people.insider), SimpleUploadedFile("名册.xlsx", roster(NEW))
    preview = clerk.post(reverse("import_roster") + query, {"table": table}, follow=True).context
    confirmed = clerk.post(reverse("table_import", args=[preview["table"].pk]), {"confirm": preview["preview"].digest})
    assert confirmed.url == reverse(page)


def test_an_office_on_paper_is_led_to_its_plan_without_accounts(people: People) -> None:
    Membership.objects.filter(deputy__isnull=False).delete()
    assert sign_in(people.insider).get(reverse("start_year")).context["first_open"].url == reverse("create_plan")


@pytest.mark.parametrize(("years_in", "words"), [(0, "安排3名"), (1, "每年3名；为使全部代表按期述职，建议今年安排4名")])
def test_a_proposal_of_more_than_the_share_says_why(people: People, years_in: int, words: str) -> None:
    group = people.town.groups.create(name="第九代表小组", order=9)
    for number in range(9):
        make_deputy(people.town, people.term, f"代表{number}", group=group)
    year = report_years(people.term)[0] + years_in
    plan = create_plan(congress=people.town, scheme="town", year=year, by=people.insider)
    about = {name: about for name, about, _choices in Choosing(plan, people.insider).groups}[group.name]
    assert words in about
    assert ("比例" in about) == bool(years_in)
