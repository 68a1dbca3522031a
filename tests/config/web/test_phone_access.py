"""What phones may open, and when phone access is open."""

from datetime import timedelta

import pytest
from django.contrib.auth.decorators import login_not_required
from django.http import HttpResponse
from django.test import Client
from django.urls import include, path, reverse
from django.utils import timezone

from evaluation.administration.account.signing_in import PASSWORD_AT
from evaluation.base.core.installation import phone_access
from evaluation.cycle.meeting.models import Meeting
from tests.factories import make_plan
from tests.people import PASSWORD
from tests.phone_access import LAPTOP, a_phone, a_voters_phone, as_a_laptop, open_phone_access, with_card

urlpatterns = [
    path("new/", login_not_required(lambda _request: HttpResponse("new")), name="nobody_thought_of_it"),
    path("", include("config.urls")),
]


@pytest.fixture(autouse=True)
def _laptop(settings, monkeypatch, tmp_path, db):
    as_a_laptop(settings, monkeypatch, tmp_path)


def test_it_is_open_until_the_end_of_its_last_day(time_machine):
    assert a_phone().get("/help/").status_code == 403
    open_phone_access(days=2)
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
    monkeypatch.setattr(phone_access, "router_of", lambda _address: "hall")
    open_phone_access()
    monkeypatch.setattr(phone_access, "router_of", lambda _address: router)
    monkeypatch.setattr(phone_access, "is_own", lambda _address: has_address)
    assert a_phone().get("/help/").status_code == (200 if is_open else 403)


def test_of_two_networks_the_newer_opening_chooses_one():
    open_phone_access(phone_access.Purpose.CARDS)
    open_phone_access(phone_access.Purpose.POSTERS, address="127.0.0.4")
    assert [opening.purpose for opening in phone_access.open_now()] == [phone_access.Purpose.POSTERS]
    assert a_phone().get("/help/").status_code == 403


@pytest.mark.parametrize("content", [b"", b"[", b"7", b'[{"address": "127.0.0.2"}]', b"\xff"])
def test_a_marker_that_names_no_purpose_and_day_opens_nothing(content):
    phone_access.marker(phone_access.OPENINGS).write_bytes(content)
    assert phone_access.open_now() == []


def test_a_new_page_without_sign_in_is_closed_until_it_is_listed(settings):
    settings.ROOT_URLCONF = __name__
    open_phone_access()
    assert (a_phone().get("/new/").status_code, Client().get("/new/").status_code) == (403, 200)


def test_a_password_signs_in_only_at_the_computer(people):
    open_phone_access()
    typed = {"username": people.administrator.user.username, "password": PASSWORD}
    phone = a_phone()
    page = phone.post(reverse("sign_in"), typed, follow=True)
    assert (page.request["PATH_INFO"], 'type="password"' in page.text) == ("/enter/", False)
    assert "_auth_user_id" not in phone.session
    for own_address in ("127.0.0.1", LAPTOP):
        assert Client(REMOTE_ADDR=own_address).post(reverse("sign_in"), typed).url == "/"


def test_a_header_cannot_make_a_phone_the_computer(people):
    open_phone_access()
    headers = {"X-Forwarded-For": "127.0.0.1", "Host": "testserver"}
    assert a_phone().get(reverse("sign_in"), headers=headers).url == "/enter/"


def test_whoever_has_a_card_and_a_password_is_never_asked_for_it(people):
    open_phone_access()
    phone = with_card(people.deputy, people.insider)
    session = phone.session
    session[PASSWORD_AT] = 0
    session.save()
    assert phone.post(reverse("my_data"))["Content-Disposition"].startswith("attachment")


def test_links_in_messages_lead_to_open_phone_access(settings):
    settings.PUBLIC_URL = "http://127.0.0.1:8200"
    assert phone_access.public_url() == "http://127.0.0.1:8200"
    open_phone_access()
    assert phone_access.public_url() == f"http://{LAPTOP}:8200"
    settings.PUBLIC_URL = "https://rd.example.org"
    assert phone_access.public_url() == "https://rd.example.org"


def test_a_page_for_cards_leads_to_its_https_address_and_says_how_to_get_there():
    open_phone_access()
    page = a_voters_phone().get("/enter/?next=/todos/", SERVER_PORT="8000", headers={"host": "testserver"})
    assert f'href="https://{LAPTOP}:8443/enter/?next=/todos/"' in page.text
    assert all(words in page.text for words in ("微信", "“高级”", "to_https"))


def test_a_missing_page_shows_nobody_as_signed_in_over_http(people):
    open_phone_access()
    phone = a_voters_phone()
    phone.cookies = with_card(people.deputy, people.insider).cookies
    assert not phone.get("/no-such-page/").wsgi_request.user.is_authenticated


def test_a_phone_that_has_signed_in_goes_straight_to_https_also_from_an_invitation(people, settings):
    open_phone_access()
    meeting = Meeting.objects.create(plan=make_plan(people.town), title="述职评议会", starts_at=timezone.now())
    invitation = reverse("arrive", args=[meeting.attendees.create(name="钱小满").code])
    settings.VOTERS_PORT = 80
    cookies = with_card(people.colleague, people.insider).cookies
    settings.VOTERS_PORT = 0
    phone = a_voters_phone()
    assert "钱小满" in phone.get(invitation).text
    phone.cookies = cookies
    assert [phone.get(page).url for page in ("/", invitation)] == [
        f"https://{LAPTOP}:523{page}" for page in ("/", invitation)
    ]
    assert phone.get("/help/").status_code == 200
