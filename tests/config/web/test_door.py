"""What passes the door, and when it is open."""

from datetime import timedelta

import pytest
from django.contrib.auth.decorators import login_not_required
from django.http import HttpResponse
from django.test import Client
from django.urls import include, path, reverse
from django.utils import timezone

from evaluation.administration.account.signing_in import PASSWORD_AT
from evaluation.base.core.installation import door
from tests.door import DOOR, a_phone, as_a_laptop, open_door, with_card
from tests.people import PASSWORD

urlpatterns = [
    path("new/", login_not_required(lambda _request: HttpResponse("new")), name="nobody_thought_of_it"),
    path("", include("config.urls")),
]


@pytest.fixture(autouse=True)
def _laptop(settings, monkeypatch, tmp_path, db):
    as_a_laptop(settings, monkeypatch, tmp_path)


def test_it_is_open_until_the_end_of_its_last_day(time_machine):
    assert a_phone().get("/help/").status_code == 403
    open_door(days=2)
    time_machine.move_to(timezone.localtime().replace(hour=23, minute=58) + timedelta(days=2))
    assert a_phone().get("/help/").status_code == 200
    time_machine.move_to(timezone.now() + timedelta(minutes=2))
    for address in ("/help/", "/v/ABCDEFGHJK/", "/static/config/ui.js"):
        assert "手机访问已关闭" in a_phone().get(address).text


@pytest.mark.parametrize(
    ("has_address", "router", "is_open"),
    [(True, "hall", True), (True, "", True), (True, "home", False), (False, "hall", False)],
)
def test_it_is_closed_on_any_other_network(monkeypatch, has_address, router, is_open):
    monkeypatch.setattr(door, "router_of", lambda _address: "hall")
    open_door()
    monkeypatch.setattr(door, "router_of", lambda _address: router)
    monkeypatch.setattr(door, "is_own", lambda _address: has_address)
    assert a_phone().get("/help/").status_code == (200 if is_open else 403)


def test_of_two_networks_the_newer_opening_chooses_one():
    open_door(door.Purpose.CARDS)
    open_door(door.Purpose.POSTERS, address="127.0.0.4")
    assert [opening.purpose for opening in door.open_now()] == [door.Purpose.POSTERS]
    assert a_phone().get("/help/").status_code == 403


@pytest.mark.parametrize("content", [b"", b"[", b"7", b'[{"address": "127.0.0.2"}]', b"\xff"])
def test_a_marker_that_names_no_purpose_and_day_opens_nothing(content):
    door.marker(door.OPENINGS).write_bytes(content)
    assert door.open_now() == []


def test_a_new_page_without_sign_in_is_closed_until_it_is_listed(settings):
    settings.ROOT_URLCONF = __name__
    open_door()
    assert (a_phone().get("/new/").status_code, Client().get("/new/").status_code) == (403, 200)


def test_a_password_signs_in_only_at_the_computer(people):
    open_door()
    typed = {"username": people.administrator.user.username, "password": PASSWORD}
    phone = a_phone()
    page = phone.post(reverse("sign_in"), typed, follow=True)
    assert (page.request["PATH_INFO"], 'type="password"' in page.text) == ("/enter/", False)
    assert "_auth_user_id" not in phone.session
    for own_address in ("127.0.0.1", DOOR):
        assert Client(REMOTE_ADDR=own_address).post(reverse("sign_in"), typed).url == "/"


def test_a_header_cannot_make_a_phone_the_computer(people):
    open_door()
    headers = {"X-Forwarded-For": "127.0.0.1", "Host": "testserver"}
    assert a_phone().get(reverse("sign_in"), headers=headers).url == "/enter/"


def test_whoever_has_a_card_and_a_password_is_never_asked_for_it(people):
    open_door()
    phone = with_card(people.deputy, people.insider)
    session = phone.session
    session[PASSWORD_AT] = 0
    session.save()
    assert phone.post(reverse("my_data"))["Content-Disposition"].startswith("attachment")


def test_links_in_messages_lead_to_the_open_door(settings):
    settings.PUBLIC_URL = "http://127.0.0.1:8200"
    assert door.public_url() == "http://127.0.0.1:8200"
    open_door()
    assert door.public_url() == f"http://{DOOR}:8200"
    settings.PUBLIC_URL = "https://rd.example.org"
    assert door.public_url() == "https://rd.example.org"
