"""Codes on paper lead to this computer, also when the office opened the site as 127.0.0.1."""

import pytest
from django.conf import LazySettings
from django.template import Context, Template
from django.test import RequestFactory

from evaluation.base.roster import requests
from evaluation.base.roster.requests import phones_reach, printed_address


def test_a_printed_address_is_that_of_the_network(monkeypatch: pytest.MonkeyPatch, settings: LazySettings) -> None:
    monkeypatch.setattr(requests, "own_addresses", lambda: ["192.168.1.5"])
    here, network = (RequestFactory(headers={"host": host}).get("/") for host in ("127.0.0.1:8000", "10.0.0.7:8000"))
    settings.ALLOWED_HOSTS, settings.LISTENS_ON = ["*"], "127.0.0.1"
    assert not phones_reach(here)
    settings.LISTENS_ON = "0.0.0.0"  # noqa: S104 - open to phones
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
