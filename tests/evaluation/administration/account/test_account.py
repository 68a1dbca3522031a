"""One's own account: open browsers, the password asked again, exports on record, what a shared computer keeps."""

from collections.abc import Callable
from datetime import timedelta
from io import BytesIO
from unittest.mock import patch

import pytest
import time_machine
from axes.models import AccessFailureLog
from django.contrib.auth.hashers import MD5PasswordHasher
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from openpyxl import load_workbook
from pytest_django import Settings

from evaluation.administration.account.limits import OF_AN_ADDRESS
from evaluation.base.core.models import AuditEvent, Notice
from evaluation.base.roster.models import Membership, User
from tests.factories import make_plan
from tests.people import PASSWORD, People

SignedIn = Callable[[Membership], Client]


def test_a_browser_elsewhere_is_signed_out(people: People, signed_in: SignedIn) -> None:
    here, lost, office = (signed_in(people.insider) for _ in range(3))
    assert here.get("/account/").content.decode().count('name="browser"') == 3  # two others, and all of them
    here.post("/account/sessions/end/", {"browser": "others"})
    assert here.get("/account/").status_code == 200
    assert [browser.get("/").headers["Location"] for browser in (lost, office)] == ["/sign-in/?next=%2F"] * 2


def test_the_password_is_asked_again_and_nothing_typed_is_lost(people: People, signed_in: SignedIn) -> None:
    browser, user = signed_in(people.administrator), people.deputy.user
    begun = timezone.now()
    with time_machine.travel(begun + timedelta(minutes=29)):
        browser.get("/account/")  # not idle
    session = browser.session
    session["password_at"] -= 3 * 3600
    session.save()
    address = f"/people/{user.pk}/password/"
    asked = browser.post(address, {"typed": "before"}).content.decode()
    assert 'name="typed" value="before"' in asked
    assert "这不是" in browser.post(address, {"password_again": "guessed"}).content.decode()
    assert User.objects.get(pk=user.pk).check_password(PASSWORD)
    browser.post(address, {"typed": "before", "password_again": PASSWORD})
    assert not User.objects.get(pk=user.pk).check_password(PASSWORD)


def test_a_list_leaves_only_with_a_fresh_password_and_on_record(people: People, signed_in: SignedIn) -> None:
    browser = signed_in(people.insider)
    session = browser.session
    session["password_at"] = 0
    session.save()
    path = "/deputies/?format=xlsx"
    assert "password_again" in browser.get(path).content.decode()
    assert browser.post(path, {"password_again": PASSWORD, "looked": "yes"}).headers["Location"] == path
    assert browser.get(path).headers["Content-Disposition"].startswith("attachment")
    event = AuditEvent.objects.get(action="account.export")
    assert (event.user, event.facts) == (people.insider.user, {"address": "/deputies/"})


def test_a_table_of_any_view_leaves_only_with_a_fresh_password(people: People, signed_in: SignedIn) -> None:
    browser, path = signed_in(people.insider), reverse("export_results", args=[make_plan(people.town).code])
    session = browser.session
    session["password_at"] = 0
    session.save()
    assert "password_again" in browser.get(path).content.decode()
    assert not AuditEvent.objects.filter(action="account.export").exists()
    assert browser.post(path, {"password_again": PASSWORD, "looked": "yes"}).headers["Location"] == path
    assert browser.get(path).content.startswith(b"PK")


def test_failed_sign_ins_stay_on_record_after_a_right_one(people: People, client: Client) -> None:
    for password in ("guessed", "guessed again", PASSWORD):
        client.post("/sign-in/", {"username": "heqing", "password": password})
    assert AccessFailureLog.objects.filter(username="heqing").count() == 2


@pytest.mark.slow
@pytest.mark.django_db
def test_a_flood_of_invented_names_soon_costs_no_hashing(client: Client, settings: Settings) -> None:
    settings.AXES_FAILURE_LIMIT = 1
    with patch.object(MD5PasswordHasher, "encode", return_value="md5$$") as hashing:
        for number in range(OF_AN_ADDRESS + 5):
            client.post("/sign-in/", {"username": f"nobody{number}", "password": "guessed"})
    assert hashing.call_count == OF_AN_ADDRESS


def test_everybody_can_save_what_is_stored_about_them(people: People, signed_in: SignedIn) -> None:
    book = load_workbook(BytesIO(signed_in(people.deputy).post("/account/data/").content))
    text = str([[cell for row in sheet.values for cell in row] for sheet in book])
    assert len(book.sheetnames) == 5
    assert "唐小溪" in text
    assert "温向阳" not in text


def test_pages_of_people_are_not_left_in_the_browser(people: People, signed_in: SignedIn, client: Client) -> None:
    assert "no-store" in signed_in(people.insider).get("/deputies/").headers["Cache-Control"]
    assert "no-store" not in client.get("/help/").headers.get("Cache-Control", "")


def test_security_txt_names_a_contact(client: Client, settings: Settings) -> None:
    settings.SECURITY_CONTACT = "mailto:it@npc.example.org"
    assert b"Contact: mailto:it@npc" in client.get("/.well-known/security.txt").content


def test_a_new_device_is_reported_once(people: People) -> None:
    browser, typed = Client(), {"username": "heqing", "password": PASSWORD}
    for _ in range(2):
        browser.post("/sign-in/", typed)
        browser.post("/sign-out/")
    assert Notice.objects.filter(user=people.insider.user).count() == 1


@pytest.mark.parametrize("known", [True, False])
def test_a_colleagues_failures_lock_no_known_device(people: People, client: Client, known: bool) -> None:  # noqa: FBT001
    right = {"username": "heqing", "password": PASSWORD}
    if known:
        client.post("/sign-in/", right)
        client.post("/sign-out/")
    colleague = Client()
    for _ in range(6):
        colleague.post("/sign-in/", right | {"password": "guessed"})
    assert client.post("/sign-in/", right).status_code == (302 if known else 429)


@pytest.mark.slow
def test_guesses_from_many_addresses_lock_strangers_out(people: People, client: Client) -> None:
    wrong = {"username": "heqing", "password": "guessed"}
    answers = [client.post("/sign-in/", wrong, REMOTE_ADDR=f"10.0.0.{one}").status_code for one in range(22)]
    assert (answers[0], answers[-1]) == (200, 429)


def test_nobody_guesses_on_where_somebody_is_signed_in(people: People, signed_in: SignedIn) -> None:
    browser = signed_in(people.insider)
    answers = [browser.post("/password/", {"old": f"guess {n}"}).status_code for n in range(6)]
    assert (answers[0], answers[-1]) == (422, 429)
