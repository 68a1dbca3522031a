"""Namesakes are told apart in public by what is public anyway."""

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from evaluation.base.roster.models import Constituency, Deputy, Mandate
from evaluation.base.roster.public_names import public_name_of
from evaluation.base.roster.saving.rows import mark_namesakes
from evaluation.cycle.opinion.actions.posters import make_poster
from evaluation.outcomes.public.states import Part
from evaluation.work.station.models import Station
from tests.evaluation.outcomes.public.test_public_pages import MOST_QUERIES, addresses, switch  # noqa: F401 - a fixture
from tests.factories import make_assessment, make_plan, make_result
from tests.people import make_deputy, sign_in

POST = "示例商贸公司总经理"


def namesake_of(people, **place):
    other = make_deputy(people.town, people.term, people.deputy_mandate.deputy.name, **place)
    Deputy.objects.filter(pk=people.deputy_mandate.deputy_id).update(employer_title=POST)
    mark_namesakes(people.town)
    return other


def names(*mandates):
    return [public_name_of(Mandate.objects.get(pk=mandate.pk)).partition("（")[2] for mandate in mandates]


def test_namesakes_differ_by_constituency_then_by_group_then_by_number(people):
    first = people.deputy_mandate
    second = namesake_of(people, constituency=Constituency.objects.create(congress=people.town, name="河东选区"))
    assert names(first, second, people.leader_mandate) == [f"{people.constituency}）", "河东选区）", ""]
    Mandate.objects.filter(pk=second.pk).update(constituency=people.constituency, group=people.second_group)
    assert names(first, second) == [f"{people.first_group}）", f"{people.second_group}）"]
    Mandate.objects.filter(pk=second.pk).update(group=people.first_group)
    assert names(first, second) == ["1）", "2）"]


@pytest.mark.slow
def test_no_public_page_tells_a_namesake_by_the_employer(people, addresses):  # noqa: F811
    switch(people, *Part)
    namesake_of(people)
    about = make_assessment(make_plan(people.town, announce="on_the_spot", channels=["web"]), people.deputy_mandate)
    station = Station.objects.get().code
    make_result(about, ("满意", 28), notified_at=timezone.now(), state="announced")
    poster = make_poster(plan=about.plan, assessment=about, by=people.insider).code
    naming = [addresses[f"public_{page}"] for page in ("deputies", "deputy", "term", "suggestions", "suggestion")]
    naming += [addresses["public_results"], reverse("post_opinion", args=[poster])]
    naming += [reverse("meet", args=[station]), reverse("rota_file", args=[station])]
    naming += [reverse("station_screen", args=[station], query={"show": "days"})]
    pages = {address: Client().get(address).content.decode() for address in {*naming, *addresses.values()}}
    for printed in (reverse("poster_picture", args=[poster, "svg"]), reverse("station_poster", args=[station])):
        pages[printed] = sign_in(people.insider).get(printed).content.decode()
    assert [address for address, page in pages.items() if POST in page] == []
    assert [address for address in naming if f"（{people.constituency}）" not in pages[address]] == []
    for address in addresses.values():
        with CaptureQueriesContext(connection) as queries:
            Client().get(address)
        assert len(queries) <= MOST_QUERIES, address
