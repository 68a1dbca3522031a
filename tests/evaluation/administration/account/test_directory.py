"""Sign-in through a directory that answers as OpenID Connect says."""

import json
import time
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from urllib.parse import parse_qs, urlsplit

import jwt
import pytest
from cryptography.hazmat.primitives.asymmetric import rsa
from django.test import Client
from pytest_django import Settings

from evaluation.base.roster.models import User
from tests.people import People

SECRET = "a secret that the directory and the site share"
KEY = rsa.generate_private_key(public_exponent=65537, key_size=2048)


class Provider(BaseHTTPRequestHandler):
    """Knows one person; the test says who it is, and which nonce the site sent."""

    username = nonce = ""
    claims: dict[str, object] = {}  # what the token says differently; times are seconds from now
    status = 200

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        usual = {"iss": f"http://{self.headers['Host']}/city", "aud": "duty", "sub": "7", "iat": 0, "exp": 300}
        claims = {"nonce": self.nonce, **usual, **self.claims}
        claims |= {name: int(time.time()) + claims[name] for name in ("iat", "exp")}
        token = jwt.encode(claims, jwt.Key.load(KEY, "RS256"), algorithm="RS256")
        self.answer({"id_token": token, "access_token": "open"})

    def do_GET(self) -> None:
        key = jwt.algorithms.RSAAlgorithm.to_jwk(KEY.public_key(), as_dict=True)  # a single one, without a name
        self.answer({"keys": [key]} if self.path == "/keys" else {"preferred_username": self.username, "sub": "7"})

    def answer(self, facts: dict[str, str]) -> None:
        self.send_response(self.status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(facts).encode())

    def log_message(self, *_args: object) -> None: ...


@pytest.fixture
def directory(settings: Settings) -> Iterator[type[Provider]]:
    with HTTPServer(("127.0.0.1", 0), Provider) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        site = f"http://127.0.0.1:{server.server_port}/"
        settings.OIDC_RP_CLIENT_ID, settings.OIDC_RP_CLIENT_SECRET = "duty", SECRET
        settings.OIDC_OP_JWKS_ENDPOINT = f"{site}keys"
        Provider.claims, Provider.status = {}, 200
        settings.OIDC_OP_AUTHORIZATION_ENDPOINT = settings.OIDC_OP_TOKEN_ENDPOINT = settings.OIDC_OP_USER_ENDPOINT = (
            site
        )
        settings.AUTHENTICATION_BACKENDS = [
            *settings.AUTHENTICATION_BACKENDS,
            "evaluation.administration.account.directory.Directory",
        ]
        yield Provider
        server.shutdown()


def come_back(browser: Client, directory: type[Provider], address: str = "/sign-in/directory/") -> str:
    """Go to the directory and return from it; where the site leads then."""
    sent = parse_qs(urlsplit(browser.get(address).headers["Location"]).query)
    directory.nonce = sent["nonce"][0]
    return browser.get("/sign-in/directory/back/", {"code": "c", "state": sent["state"][0]}).headers["Location"]


def test_whom_the_directory_knows_has_the_account_of_that_name(people: People, directory: type[Provider]) -> None:
    browser, directory.username = Client(), "heqing"
    assert come_back(browser, directory) == "/"
    assert browser.get("/account/").wsgi_request.user == people.insider.user


def test_the_directory_asks_for_the_password_again(people: People, directory: type[Provider]) -> None:
    browser, directory.username = Client(), "heqing"
    come_back(browser, directory)
    session = browser.session
    session["password_at"] = 0
    session.save()
    path = "/deputies/?format=xlsx"
    address = browser.get(path).headers["Location"]
    assert "prompt=login" in browser.get(address).headers["Location"]
    assert come_back(browser, directory, address) == path
    assert browser.get(path).headers["Content-Disposition"].startswith("attachment")


@pytest.mark.parametrize("username", ["nobody-here", "closed", "by-card"])
def test_the_directory_makes_and_opens_no_account(people: People, directory: type[Provider], username: str) -> None:
    people.deputy.user.username, people.deputy.user.is_active = "closed", False
    people.deputy.user.save()
    User.objects.create_user(username="by-card", name="卡片")
    browser, directory.username = Client(), username
    assert come_back(browser, directory) == "/sign-in/?directory=no"
    assert "统一身份认证" in browser.get("/sign-in/?directory=no").content.decode()


@pytest.mark.parametrize(
    ("claims", "accepted"),
    [
        ({"iat": 50}, True),
        ({"iat": 120}, False),
        ({"iat": -400, "exp": -30}, True),
        ({"iat": -400, "exp": -70}, False),
        ({"aud": ["duty", "other"]}, True),
        ({"aud": "other"}, False),
        ({"aud": ["duty", "other"], "azp": "other"}, False),
        ({"iss": "https://elsewhere.example"}, False),
        ({"sub": "8"}, False),
        ({"nonce": "another"}, False),
    ],
)
def test_only_a_token_for_this_site_person_and_minute_signs_in(people, directory, claims, accepted):
    browser, directory.username, directory.claims = Client(), "heqing", claims
    address = come_back(browser, directory)
    page = browser.get(address)
    assert (page.wsgi_request.user.is_authenticated, "未通过校验" in page.text) == (accepted, not accepted)


def test_a_named_issuer_must_match_exactly(people, directory, settings):
    directory.username, settings.OIDC_ISSUER = "heqing", "https://id.example/city"
    assert come_back(Client(), directory) == "/sign-in/?directory=refused"
    directory.claims = {"iss": "https://id.example/city"}
    assert come_back(Client(), directory) == "/"


def test_a_directory_that_is_down_is_said_to_be(people, directory):
    browser, directory.username, directory.status = Client(), "heqing", 503
    assert "没有响应" in browser.get(come_back(browser, directory)).text
