"""Whether somebody of another list is a deputy too: people say it, a name alone never does."""

from collections.abc import Callable

import pytest
from django.test import Client

from evaluation.base.roster.actions.listed import resolve_same_person
from evaluation.base.roster.errors import LinkedElsewhere, NotAllowed
from evaluation.base.roster.models import StandingMember, VoterRep
from evaluation.base.roster.queries.lists import open_pairs, pairs_of
from tests.people import People

SignedIn = Callable[[object], Client]


@pytest.fixture
def member(people: People) -> StandingMember:
    return StandingMember.objects.create(congress=people.town, name="唐小溪", title="委员")


def answer(client: Client, page: str, label: str) -> str:
    """Press the first button of this label on the page and return the page that follows."""
    pair = next(pair for pair in client.get(page).context["pairs"] if pair.person.name == label)
    address = f"/same-person/{pair.listed}/{pair.person.pk}/{pair.deputy.pk}/"
    return client.post(address, {"same": "yes"}, follow=True).content.decode()


def test_a_name_alone_links_nobody(people: People, member: StandingMember) -> None:
    (pair,) = pairs_of(people.town)
    assert (pair.person, pair.deputy, pair.same) == (member, people.deputy_mandate.deputy, None)
    assert member.deputy is None


def test_one_click_says_that_a_member_is_a_deputy(people: People, signed_in: SignedIn, member: StandingMember) -> None:
    client = signed_in(people.insider)
    assert "/same-person/" in client.get("/committee/").content.decode()
    assert "同一人" in answer(client, "/same-person/", "唐小溪")
    member.refresh_from_db()
    assert member.deputy == people.deputy_mandate.deputy
    assert "/same-person/" not in client.get("/committee/").content.decode()


def test_an_answer_is_remembered_and_can_be_changed(people: People, member: StandingMember) -> None:
    deputy = people.deputy_mandate.deputy
    resolve_same_person(person=member, deputy=deputy, same=False, by=people.insider)
    assert open_pairs(people.town) == 0
    resolve_same_person(person=member, deputy=deputy, same=True, by=people.insider)
    assert [pair.same for pair in pairs_of(people.town)] == [True]
    resolve_same_person(person=member, deputy=deputy, same=False, by=people.insider)
    assert [pair.same for pair in pairs_of(people.town)] == [False]


def test_the_same_telephone_is_asked_about_too(people: People) -> None:
    VoterRep.objects.create(congress=people.town, name="唐晓溪", phone="13900000001")
    type(people.deputy_mandate.deputy).objects.filter(name="唐小溪").update(phone="13900000001")
    assert [(pair.person.name, pair.deputy.name) for pair in pairs_of(people.town)] == [("唐晓溪", "唐小溪")]


def test_a_deputy_is_one_person_on_a_list(people: People, member: StandingMember) -> None:
    deputy = people.deputy_mandate.deputy
    namesake = StandingMember.objects.create(congress=people.town, name="唐小溪", title="县医院", votes=False)
    resolve_same_person(person=member, deputy=deputy, same=True, by=people.insider)
    with pytest.raises(LinkedElsewhere):
        resolve_same_person(person=namesake, deputy=deputy, same=True, by=people.insider)
    assert open_pairs(people.town) == 0


def test_nobody_links_people_of_another_congress(people: People, member: StandingMember) -> None:
    strange = people.strange_deputy.deputy
    assert strange is not None
    with pytest.raises(NotAllowed):
        resolve_same_person(person=member, deputy=strange, same=True, by=people.insider)
    with pytest.raises(NotAllowed):
        resolve_same_person(person=member, deputy=people.deputy_mandate.deputy, same=True, by=people.stranger)
