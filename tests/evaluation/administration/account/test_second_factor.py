"""Whoever asked for a code at sign-in gets in by password and code only."""

import re
from collections.abc import Callable
from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone
from django_otp.oath import totp
from django_otp.plugins.otp_totp.models import TOTPDevice
from pytest_django import Settings

from evaluation.administration.account.second_factor import stop
from evaluation.base.roster.actions.accounts import reset_password
from evaluation.base.roster.models import Membership, PersonalLink, User
from tests.people import PASSWORD, People

SignedIn = Callable[[Membership], Client]


def code_of(key: str, steps: int = 0) -> str:
    """What the app shows now, or some steps of thirty seconds later."""
    return f"{totp(bytes.fromhex(key), t0=-30 * steps):06}"


@pytest.fixture
def recovery(people: People, signed_in: SignedIn) -> list[str]:
    """The organiser has taken an app on; the codes on paper."""
    browser = signed_in(people.insider)
    browser.get("/account/second-factor/")
    key = browser.session["new_key"]
    assert code_of(key) == "000000" or browser.post("/account/second-factor/", {"code": "000000"}).status_code == 422
    shown = browser.post("/account/second-factor/", {"code": code_of(key)}).content.decode()
    assert browser.get("/account/").status_code == 200  # this browser has given a code
    return re.findall(r"<code>([\w ]+)</code>", shown)


def entered(people: People) -> Client:
    browser = Client()
    browser.post("/sign-in/", {"username": people.insider.user.username, "password": PASSWORD})
    return browser


def test_the_password_alone_opens_nothing(people: People, recovery: list[str]) -> None:
    browser = entered(people)
    for path in ("/", "/plans/", "/account/", "/account/second-factor/", "/password/"):
        assert browser.get(path).headers["Location"] == "/sign-in/code/"
    key = TOTPDevice.objects.get().key
    assert browser.post("/sign-in/code/", {"code": code_of(key, steps=1)}).headers["Location"] == "/"
    assert browser.get("/account/").status_code == 200


@pytest.mark.parametrize("steps", [1, 2])
def test_the_clock_of_a_telephone_may_be_a_minute_fast(people: People, recovery: list[str], steps: int) -> None:
    browser, code = entered(people), code_of(TOTPDevice.objects.get().key, steps)
    assert browser.post("/sign-in/code/", {"code": code}).headers["Location"] == "/"
    again = entered(people).post("/sign-in/code/", {"code": code}).content.decode()
    assert again.count('role="alert"') == 1, "it is used, and the page says so once"


def test_a_browser_in_which_the_password_was_enough_gets_no_key_of_its_own(
    people: People, signed_in: SignedIn, request: pytest.FixtureRequest
) -> None:
    thief = signed_in(people.insider)
    request.getfixturevalue("recovery")
    assert thief.get("/account/second-factor/").headers["Location"].startswith("/sign-in/?")


def test_whoever_finds_a_card_cannot_lock_its_owner_out(people: People, signed_in: SignedIn) -> None:
    browser = signed_in(people.deputy)
    session = browser.session
    session["by_link"] = PersonalLink.objects.create(
        user=people.deputy.user,
        congress=people.town,
        digest="",
        made_by=people.administrator.user,
        expires_at=timezone.now() + timedelta(days=1),
    ).pk
    session.save()
    assert browser.get("/account/").status_code == 200
    assert browser.get("/account/second-factor/").status_code == 404


def test_an_old_password_is_changed_after_the_code(people: People, recovery: list[str]) -> None:
    User.objects.update(must_change_password=True)
    browser = entered(people)
    assert browser.get("/", follow=True).redirect_chain == [("/password/", 302), ("/sign-in/code/", 302)]
    assert browser.post("/sign-in/code/", {"code": recovery[0]}, follow=True).redirect_chain[-1] == ("/password/", 302)


def test_a_recovery_code_counts_once(people: People, recovery: list[str]) -> None:
    assert len(recovery) == 8
    first, second = entered(people), entered(people)
    assert first.post("/sign-in/code/", {"code": recovery[0]}).status_code == 302
    assert second.post("/sign-in/code/", {"code": recovery[0]}).status_code == 422
    assert second.get("/").headers["Location"] == "/sign-in/code/"


def test_a_new_initial_password_asks_for_no_lost_telephone(people: People, recovery: list[str]) -> None:
    reset_password(user=people.insider.user, password=PASSWORD, by=people.administrator)
    assert entered(people).get("/").headers["Location"] == "/password/"


def test_an_office_can_demand_it(people: People, signed_in: SignedIn, settings: Settings, recovery: list[str]) -> None:
    settings.SECOND_FACTOR = True
    browser = entered(people)
    browser.post("/sign-in/code/", {"code": recovery[0]})
    assert browser.post("/account/second-factor/stop/").status_code == 404
    stop(people.insider.user)
    assert signed_in(people.insider).get("/").headers["Location"] == "/account/second-factor/"
    assert signed_in(people.deputy).get("/").status_code == 200


def test_a_refused_code_comes_with_the_time_on_this_computer(people: People, recovery: list[str]) -> None:
    refused = entered(people).post("/sign-in/code/", {"code": code_of(TOTPDevice.objects.get().key, steps=6)})
    assert re.search(r"系统当前时间为\d{4}-\d\d-\d\d \d\d:\d\d:\d\d", refused.text)
