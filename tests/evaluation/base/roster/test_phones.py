"""Codes on paper lead to this computer, also when the office opened the site as 127.0.0.1."""

from datetime import date, timedelta

import pytest
from django.conf import LazySettings
from django.template import Context, Template
from django.test import RequestFactory
from django.urls import reverse
from django.utils import timezone

from evaluation.base.core.installation import firewall, phone_access
from evaluation.base.roster import requests
from evaluation.base.roster.requests import phones_reach, printed_address
from tests.factories import make_plan
from tests.people import sign_in
from tests.phone_access import LAPTOP, a_phone, as_a_laptop, open_phone_access, with_card


def test_a_printed_address_is_that_of_the_network(monkeypatch: pytest.MonkeyPatch, settings: LazySettings) -> None:
    monkeypatch.setattr(requests, "own_addresses", lambda: ["192.168.1.5"])
    here, network = (RequestFactory(headers={"host": host}).get("/") for host in ("127.0.0.1:8000", "10.0.0.7:8000"))
    settings.ALLOWED_HOSTS, settings.LISTENS_ON = ["*"], "127.0.0.1"
    assert not phones_reach(here)
    settings.LISTENS_ON = "0.0.0.0"  # noqa: S104 - started for the network
    assert printed_address(here, "/enter/") == "http://192.168.1.5:8000/enter/"
    assert printed_address(network, "/enter/") == "http://10.0.0.7:8000/enter/"


@pytest.mark.parametrize(
    ("host", "is_local"),
    [
        *((host, True) for host in ("192.168.1.5:8000", "10.0.0.7", "100.64.0.9", "[fd00::5]", "renda.local")),
        *((host, False) for host in ("127.0.0.1:8000", "localhost", "rd.example.org", "1.2.3.4")),
    ],
)
def test_a_card_with_a_local_address_says_that_phones_must_be_on_its_network(host, is_local, settings):
    settings.ALLOWED_HOSTS, settings.LISTENS_ON = ["*"], "127.0.0.1"
    context = Context({"request": RequestFactory(headers={"host": host}).get("/")})
    assert ("须连本单位无线网络" in Template("{% load phones %}{% same_network %}").render(context)) is is_local


@pytest.fixture
def presses(people, settings, monkeypatch, tmp_path, django_capture_on_commit_callbacks):
    as_a_laptop(settings, monkeypatch, tmp_path)
    clerk = sign_in(people.insider)

    def post(name, **data):
        with django_capture_on_commit_callbacks(execute=True):
            return clerk.post(reverse(name), data)

    return post


@pytest.mark.slow
def test_the_home_page_says_why_and_until_when_phones_are_let_in(people, presses, monkeypatch):
    clerk, day = sign_in(people.insider), timezone.localdate() + timedelta(days=9)
    assert "手机访问未开放" in clerk.get("/").text
    presses("open_to_phones", purpose="stations", address=LAPTOP, last_day=day)
    home = clerk.get("/").text
    assert f"用于联络站：开放至{day.year}年{day.month}月{day.day}日" in home
    assert "尚无手机连通" in home
    a_phone().get("/help/")
    assert "已有设备连通" in clerk.get("/").text
    assert "手机访问" not in with_card(people.colleague, people.insider).get("/").text
    phone_access.marker(phone_access.REFUSED).write_text(f"{LAPTOP}:8000")
    assert "未能开放：8000端口" in clerk.get("/").text

    monkeypatch.setattr(phone_access, "_is_on", lambda *_network: False)
    assert "当前网络未开放手机访问" in clerk.get("/").text
    presses("open_to_phones", opened="no")
    assert phone_access.openings() == []


@pytest.mark.slow
@pytest.mark.parametrize(
    "wrong", [{"last_day": "2020-01-01"}, {"last_day": "2099-01-01"}, {"address": "127.0.0.9"}, {"purpose": "meeting"}]
)
def test_an_opening_needs_an_own_address_and_a_day_within_two_years(presses, wrong):
    sent = {"purpose": "cards", "address": LAPTOP, "last_day": timezone.localdate()} | wrong
    assert (presses("open_to_phones", **sent).status_code, phone_access.openings()) == (422, [])


@pytest.mark.slow
def test_the_end_of_the_stage_is_proposed(people, presses):
    plan, today = make_plan(people.town), timezone.localdate()
    plan.schedule.all().delete()
    for stage, days in (("prepare", -1), ("opinions", 12), ("meeting", 40)):
        plan.schedule.create(stage=stage, starts_on=today - timedelta(days=5), due_on=today + timedelta(days=days))
    form = sign_in(people.insider).get(reverse("open_to_phones")).context["form"]
    assert form["last_day"].value() == today + timedelta(days=12)


@pytest.mark.slow
def test_access_for_cards_is_proposed_for_as_long_as_they_are_valid(people, presses):
    clerk, today = sign_in(people.insider), timezone.localdate()

    def proposed(**query):
        return clerk.get(reverse("open_to_phones"), query).context["form"]["last_day"].value()

    usual = clerk.get(reverse("make_personal_links")).context["form"]["until"].initial
    assert [proposed(purpose="cards"), proposed(purpose="stations")] == [usual, usual]
    open_phone_access()
    with_card(people.deputy, people.insider)
    assert proposed(purpose="cards") == today + timedelta(days=1)
    longest = date(today.year + 1, 12, 31)
    assert presses("open_to_phones", purpose="cards", address=LAPTOP, last_day=longest).status_code == 302
    assert proposed(purpose="cards", last_day=today) == longest, "an earlier opening is not cut short"
    assert proposed(purpose="posters", last_day="2027-02-31") == today + timedelta(days=30)


@pytest.mark.slow
def test_a_page_with_codes_says_that_access_ends_before_they_do(people, presses):
    clerk, page, warning = sign_in(people.insider), reverse("make_personal_links"), "手机访问将提前关闭"
    open_phone_access()
    shown = clerk.get(page, headers={"host": "localhost"})
    needed_until = shown.context["form"]["until"].initial
    assert warning in shown.text
    assert f"last_day={needed_until}" in shown.text
    presses("open_to_phones", purpose="cards", address=LAPTOP, last_day=needed_until)
    assert warning not in clerk.get(page, headers={"host": "localhost"}).text


def test_a_card_says_how_to_pass_the_warning_only_where_there_is_one(settings, monkeypatch, tmp_path):
    advice = Template("{% load phones %}{% card_advice %}")
    assert not advice.render(Context()).strip()
    as_a_laptop(settings, monkeypatch, tmp_path)
    assert all(words in advice.render(Context()) for words in ("微信", "“高级”"))


def test_what_is_printed_from_a_phone_with_a_card_leads_voters_to_http(settings, monkeypatch, tmp_path):
    as_a_laptop(settings, monkeypatch, tmp_path)
    settings.ALLOWED_HOSTS, settings.TLS, settings.VOTERS_PORT = ["*"], True, 8000
    request = RequestFactory(headers={"host": f"{LAPTOP}:8443"}).get("/", secure=True)
    assert printed_address(request, "/look-up/") == f"http://{LAPTOP}:8000/look-up/"


def test_printed_codes_follow_phone_access_and_its_certificate(presses, settings):
    settings.ALLOWED_HOSTS = ["*"]
    here = RequestFactory(headers={"host": "127.0.0.1:8200"}).get("/")
    open_phone_access()
    for active, scheme in (("yes", "https"), ("no", "http")):
        presses("set_hall_certificate", active=active)
        assert printed_address(here, "/enter/") == f"{scheme}://{LAPTOP}:8200/enter/"


@pytest.mark.slow
def test_the_firewall_is_offered_on_windows_alone(people, presses, monkeypatch):
    clerk, page = sign_in(people.insider), reverse("open_to_phones")
    assert "设置防火墙放行" not in clerk.get(page).text
    monkeypatch.setattr(firewall, "can_set_rule", lambda: True)
    monkeypatch.setattr(firewall, "set_rule", lambda _port: False)
    assert "设置防火墙放行" in clerk.get(page).text
    assert "防火墙未作改动" in clerk.post(reverse("allow_in_firewall"), follow=True).text
