"""The pages of a county list its towns, say who is late, and lead to the sum and the returns."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.plan.models import Plan
from evaluation.cycle.plan.states import PlanState
from evaluation.outcomes.figures.county.offices import list_offices, names_in
from evaluation.outcomes.figures.models import ReturnedDeputy
from evaluation.outcomes.figures.returns.actions import store_return
from evaluation.outcomes.figures.returns.queries import lower_offices
from tests.evaluation.outcomes.figures.county.office import County, a_return, listed
from tests.factories import make_plan
from tests.people import join, sign_in

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(
    "pasted",
    [
        "石桥乡\n\n柳 岸 街 道\n",
        "1.石桥乡、2.柳岸街道。",
        "石桥乡 柳岸街道",
        "序号\t乡镇（街道）\t联系人\n1\t石桥乡\t何清\n2\t柳岸街道\t林居\n\t合计",
    ],
)
def test_names_are_pasted_as_an_office_has_them(pasted):
    assert names_in(pasted) == ["石桥乡", "柳岸街道"]


def test_a_town_is_listed_once_and_can_be_taken_off_the_list(people):
    county = sign_in(people.superior)
    county.post(reverse("send_down"), {"names": "青禾镇\n石桥乡\n云岚区石桥乡人大主席团\n柳岸街道"})
    listed = lower_offices(people.district)
    assert [office.name for office in listed] == ["青禾镇人大", "白石镇人大", "石桥乡人大", "柳岸街道人大工委"]
    offered = {
        office.name
        for office in listed
        if f"/figures.unlist_office/{office.pk}/" in county.get(reverse("send_down")).text
    }
    assert offered == {"石桥乡人大", "柳岸街道人大工委"}
    county.post(reverse("take_back", args=["figures.unlist_office", listed.last().pk]))
    assert lower_offices(people.district).count() == 3
    assert [row.name for row in county.get(reverse("subordinates")).context["table"].data] == [
        "白石镇人大",
        "青禾镇人大",
    ]


def test_the_page_says_who_is_late_and_an_administrator_reads_no_results(people):
    county = sign_in(people.superior)
    county.post(reverse("send_down"), {"due_on": timezone.localdate() - timedelta(days=3)})
    store_return(sender=people.town, contents=a_return("青禾镇"), by=people.superior)
    page = county.get(reverse("subordinates")).text
    assert all(words in page for words in ("迟报", "未报送，逾期3天", "已报1/2", "85.7%", "75%"))
    keeper = join(people.teller.user, people.district, Role.ADMINISTRATOR)
    assert "85.7" not in sign_in(keeper).get(reverse("subordinates")).text


def test_queries_do_not_grow_with_towns(people):
    county = sign_in(people.superior)

    def queries(names):
        for office in list_offices(congress=people.district, names=names, by=people.superior):
            store_return(sender=office, contents=a_return(office.name), by=people.superior)
        county.get(reverse("subordinates"))
        with CaptureQueriesContext(connection) as asked:
            for name in ("subordinates", "county_report", "returns_summary", "own_return"):
                assert county.get(reverse(name)).status_code == 200
        return len(asked)

    assert queries(["甲镇"]) == queries(["乙镇", "丙镇", "丁镇"])


@pytest.mark.parametrize("is_ours", [True, False])
def test_the_sum_and_the_return_lead_back_to_names_that_are_answered(people, is_ours):
    county = County(people)
    stored = store_return(sender=people.town, contents=listed(county.year, "town"), by=people.superior)
    link = f'href="{reverse("returned_deputies")}?year={county.year}"'

    def links():
        pages = reverse("subordinates"), reverse("office_return", args=[stored.code])
        return [county.browser.get(page).text.count(link) for page in pages]

    assert links() == [0, 0]
    ReturnedDeputy.objects.create(office_return=stored, position=0, mandate=county.seats[3] if is_ours else None)
    assert links() == [1, 1]
    Membership.objects.filter(pk=people.superior.pk).update(role="presidium")
    assert links() == [0, 0]


@pytest.mark.parametrize("route", ["returns_in", "return_typed", "returned_deputies"])
def test_returns_are_taken_in_for_the_year_whose_plan_went_down_last(people, route):
    year = timezone.localdate().year - 1
    Plan.objects.filter(pk=make_plan(people.district, year=year).pk).update(state=PlanState.SENT_DOWN)
    assert sign_in(people.superior).get(reverse(route)).context["year"] == year


@pytest.mark.parametrize("page", ["subordinates", "returns_in", "own_return"])
def test_the_menu_says_where_the_pages_on_returns_are(county, page):
    assert f'href="{reverse("returns_home")}" aria-current="page"' in county.browser.get(reverse(page)).text
