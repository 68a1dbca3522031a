"""The printed way in: reusable until the cycle ends, revocable, consumed by no mere GET."""

from collections.abc import Callable
from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.actions.accounts import grant_role, make_personal_link, revoke_personal_link
from evaluation.base.roster.errors import NotAllowed
from evaluation.base.roster.models import Deputy, Mandate, Membership, PersonalLink
from evaluation.base.roster.states import Role
from tests.people import People, make_deputy

SignedIn = Callable[[Membership], Client]


def card(people: People, who: Membership | None = None) -> tuple[PersonalLink, str]:
    return make_personal_link(
        user=(who or people.deputy).user,
        congress=people.town,
        expires_at=timezone.now() + timedelta(days=60),
        by=people.insider,
    )


def test_looking_signs_nobody_in_and_the_button_does(people: People, client: Client) -> None:
    _link, secret = card(people)
    client.get("/enter/")
    assert "_auth_user_id" not in client.session
    assert client.post("/enter/", {"code": secret}).headers["Location"] == "/"
    assert client.get("/password/").wsgi_request.membership == people.deputy  # type: ignore[attr-defined]
    assert AuditEvent.objects.filter(action="roster.enter_by_link", user=people.deputy.user).count() == 1


def test_a_card_works_again_and_as_it_is_typed(people: People, client: Client) -> None:
    _link, secret = card(people)
    for typed in (secret, secret.lower(), secret.replace("-", " ")):
        client.logout()
        assert client.post("/enter/", {"code": typed}).status_code == 302


def test_the_secret_is_kept_nowhere(people: People) -> None:
    link, secret = card(people)
    assert secret.replace("-", "") not in str(PersonalLink.objects.filter(pk=link.pk).values())
    assert not AuditEvent.objects.filter(facts__icontains=secret).exists()


def test_a_revoked_card_opens_nothing_and_ends_the_visit(people: People, client: Client) -> None:
    link, secret = card(people)
    client.post("/enter/", {"code": secret})
    revoke_personal_link(link=link, by=people.insider)
    assert client.get("/password/").headers["Location"].startswith("/sign-in/")
    assert client.post("/enter/", {"code": secret}).status_code == 409


def test_a_card_ends_with_the_cycle(people: People, client: Client) -> None:
    _link, secret = card(people)
    with time_machine.travel(timezone.now() + timedelta(days=61), tick=False):
        assert client.post("/enter/", {"code": secret}).status_code == 409


def test_a_new_card_replaces_the_old_one(people: People, client: Client) -> None:
    _link, old = card(people)
    _link, new = card(people)
    assert client.post("/enter/", {"code": old}).status_code == 409
    assert client.post("/enter/", {"code": new}).status_code == 302


def test_a_card_opens_its_own_congress_only(people: People, client: Client) -> None:
    term = people.neighbour.terms.get()
    abroad = make_deputy(people.neighbour, term, "唐小溪（白石）")
    Membership.objects.create(
        user=people.deputy.user, congress=people.neighbour, role=Role.DEPUTY, deputy=abroad.deputy
    )
    _link, secret = card(people)
    client.post("/enter/", {"code": secret})
    roles = client.get("/password/").wsgi_request.memberships  # type: ignore[attr-defined]
    assert [m.congress for m in roles] == [people.town]


def test_the_office_never_comes_by_a_card(people: People) -> None:
    with pytest.raises(NotAllowed):
        card(people, people.insider)
    grant_role(user=people.teller.user, congress=people.town, role=Role.ORGANISER, by=people.administrator)
    with pytest.raises(NotAllowed):
        card(people, people.teller)


def test_strangers_get_no_card_here(people: People) -> None:
    with pytest.raises(NotAllowed):
        card(people, people.strange_deputy)
    with pytest.raises(NotAllowed):
        make_personal_link(user=people.deputy.user, congress=people.town, expires_at=timezone.now(), by=people.stranger)


def test_a_card_opens_nothing_once_its_owner_works_in_the_office(people: People, client: Client) -> None:
    _link, secret = card(people)
    client.post("/enter/", {"code": secret})
    grant_role(user=people.deputy.user, congress=people.town, role=Role.ORGANISER, by=people.administrator)
    assert client.get("/password/").headers["Location"].startswith("/sign-in/")
    assert client.post("/enter/", {"code": secret}).status_code == 409


@pytest.mark.slow
def test_namesakes_are_told_apart_on_cards_and_among_accounts(people: People, signed_in: SignedIn) -> None:
    for unit in ("石桥小学", "柳湾卫生院"):
        mandate = make_deputy(people.town, people.term, "王芳")
        Deputy.objects.filter(pk=mandate.deputy_id).update(employer_title=unit)
    office = signed_in(people.insider)
    office.post("/cards/deputies/")
    sheet = office.post("/cards/make/", {"role": Role.DEPUTY, "until": timezone.localdate() + timedelta(days=60)})
    for page in (sheet, office.get("/cards/"), office.get("/people/")):
        text = page.content.decode()
        assert "王芳（石桥小学）" in text
        assert "王芳（柳湾卫生院）" in text


def test_cards_for_the_deputies_of_one_group(people: People, signed_in: SignedIn) -> None:
    group = people.deputy_mandate.group
    Mandate.objects.filter(pk=people.other_mandate.pk).update(group=None)
    Membership.objects.filter(role=Role.DEPUTY).update(group=None)
    until = timezone.localdate() + timedelta(days=60)
    signed_in(people.insider).post("/cards/make/", {"role": Role.DEPUTY, "group": group.pk, "until": until})
    holders = {link.user for link in PersonalLink.objects.all()}
    assert (people.deputy.user in holders, people.other_deputy.user in holders) == (True, False)


@pytest.mark.parametrize("asked_at", ["/sign-in/", "/enter/"])  # a laptop's phone access leads to the second
def test_a_card_leads_back_once_to_the_page_on_which_the_sign_in_ended(
    people: People, client: Client, asked_at: str
) -> None:
    _link, secret = card(people)
    sent_to = client.post("/password/", {"draft": "abc123 /results/?year=2027"})["Location"]
    assert "刚才的内容没有保存" in client.get(sent_to.replace("/sign-in/", asked_at)).text
    client.get("/enter/")
    assert [client.post("/enter/", {"code": secret})["Location"] for _ in range(2)] == ["/results/?year=2027", "/"]


def test_a_card_leads_to_no_other_site(people: People, client: Client) -> None:
    client.get("/sign-in/", {"next": "https://elsewhere.example/"})
    assert client.post("/enter/", {"code": card(people)[1]})["Location"] == "/"
