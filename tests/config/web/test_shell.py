"""What stands around every page: policy, language, text size, and the pages for what went wrong."""

from collections.abc import Callable

import pytest
from django.test import Client, RequestFactory
from django.urls import reverse

from config.ui import sizes
from config.web import views
from evaluation.base.roster.models import Membership
from evaluation.base.roster.requests import name_office, page_before
from tests.menus import addresses_in_menu, areas_on
from tests.people import People, sign_in

pytestmark = pytest.mark.django_db


def test_every_answer_carries_the_strict_policy(client: Client) -> None:
    policy = client.get("/components/")["Content-Security-Policy"]
    assert "default-src 'none'" in policy
    assert "unsafe" not in policy
    assert "http" not in policy
    assert client.get("/no-such-page/")["Content-Security-Policy"] == policy


def test_the_language_is_remembered_with_the_account(people: People, signed_in: Callable[[Membership], Client]) -> None:
    client = signed_in(people.deputy)
    answer = client.post("/language/", {"language": "en", "next": "/components/"})
    assert answer["Location"] == "/components/"
    people.deputy.user.refresh_from_db()
    assert people.deputy.user.language == "en"
    assert '<html lang="en"' in client.get("/components/").content.decode()


def test_an_unknown_language_changes_nothing(people: People, signed_in: Callable[[Membership], Client]) -> None:
    signed_in(people.deputy).post("/language/", {"language": "tlh", "next": "/components/"})
    people.deputy.user.refresh_from_db()
    assert people.deputy.user.language == "zh-hans"


def test_the_text_size_needs_no_account(client: Client) -> None:
    answer = client.post("/text-size/", {"size": "largest", "next": "/components/"})
    assert answer["Location"] == "/components/"
    assert 'data-text="largest"' in client.get("/components/").content.decode()


def test_the_text_size_follows_the_account(people: People, signed_in: Callable[[Membership], Client]) -> None:
    signed_in(people.deputy).post("/text-size/", {"size": "large"})
    page = signed_in(people.deputy).get("/components/").content.decode()  # another browser, without the cookie
    assert 'data-text="large"' in page


def test_a_made_up_size_is_the_standard(client: Client, rf: RequestFactory) -> None:
    client.post("/text-size/", {"size": "huge"})
    assert sizes.COOKIE not in client.cookies
    assert sizes.size_of(None) == "standard"


@pytest.mark.parametrize("wanted", ["https://example.org/", "//example.org", "javascript:alert(1)", ""])
def test_nobody_is_sent_to_another_host(wanted: str, client: Client, rf: RequestFactory) -> None:
    assert client.post("/text-size/", {"size": "large", "next": wanted})["Location"] == "/"
    assert page_before(rf.get("/", headers={"Referer": wanted})) == "/"


@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_the_pages_for_faults_say_what_to_do(client: Client, rf: RequestFactory, language: str) -> None:
    client.cookies["django_language"] = language
    page = client.get("/no-such-page/")
    assert page.status_code == 404
    assert ("首页" if language == "zh-hans" else "home page") in page.content.decode()
    request = rf.get("/")
    fault = ValueError()
    for answer, status in (
        (views.bad_request(request, fault), 400),
        (views.forbidden(request, fault), 403),
        (views.csrf_failure(request), 403),
        (views.server_error(request), 500),
    ):
        assert answer.status_code == status
        assert answer.content.decode().count("<h1>") == 1


def test_a_form_without_its_proof_is_explained() -> None:
    answer = Client(enforce_csrf_checks=True).post("/language/", {"language": "en"})
    assert answer.status_code == 403
    assert "复制" in answer.content.decode()


def test_the_menu_shows_what_the_role_uses(people: People) -> None:
    of_deputy, of_office = (
        addresses_in_menu(sign_in(who).get("/").wsgi_request) for who in (people.deputy, people.insider)
    )
    assert reverse("list_reports") in of_deputy & of_office
    assert reverse("my_duty") in of_deputy - of_office
    assert reverse("deputies") in of_office - of_deputy


def test_the_pages_of_an_area_stand_below_it_while_the_reader_is_in_it(people: People) -> None:
    clerk, link = sign_in(people.insider), f'href="{reverse("term_change")}"'
    assert (link in clerk.get(reverse("voter_reps")).text, link in clerk.get("/").text) == (True, False)
    assert "会议" in areas_on(sign_in(people.teller).get("/")), "the only page names its area"


def test_an_error_names_the_office_whose_page_it_is_though_there_are_several(
    people: People, rf: RequestFactory
) -> None:
    request = rf.get("/")
    assert people.town.name not in views.server_error(request).content.decode()
    name_office(request, people.town)
    fault = ValueError()
    for answer in (views.not_found(request, fault), views.forbidden(request, fault), views.server_error(request)):
        assert people.town.name in answer.content.decode()
