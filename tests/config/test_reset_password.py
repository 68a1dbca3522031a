"""The only administrator gets back in at the computer that holds the data."""

import io
import re

import pytest
from django.core.management import CommandError, call_command
from django.test import Client
from django.urls import reverse
from django_otp.plugins.otp_totp.models import TOTPDevice

from evaluation.base.core.models import AuditEvent
from evaluation.base.roster.actions.accounts import reset_password
from evaluation.base.roster.models import User
from tests.people import PASSWORD, join, sign_in


def reset(*arguments):
    told = io.StringIO()
    call_command("reset_password", *arguments, stdout=told)
    return told.getvalue()


def attempt(user, password):
    return Client().post(reverse("sign_in"), {"username": user.username, "password": password})


@pytest.fixture
def locked(administrator, settings):
    settings.AXES_ENABLED = True
    for _ in range(settings.AXES_FAILURE_LIMIT):
        attempt(administrator.user, "wrong")
    assert attempt(administrator.user, PASSWORD).status_code == 429
    return administrator.user


def test_a_lock_says_how_long_it_lasts_and_what_the_only_administrator_does(locked):
    page = attempt(locked, PASSWORD).text
    assert "30分钟" in page
    assert "duty-evaluation reset_password" in page


def test_the_account_is_unlocked_signed_out_and_logged_in_each_of_its_congresses(people, locked):
    join(locked, people.neighbour, "organiser")
    sign_in(people.administrator), sign_in(people.insider)
    told = reset(locked.username)
    assert "已解除锁定" in told
    assert [user.sessions.count() for user in (locked, people.insider.user)] == [0, 1]
    assert attempt(locked, PASSWORD).status_code == 200
    assert attempt(locked, re.search(r"^    (\S+)$", told, re.MULTILINE)[1]).status_code == 302
    assert User.objects.get(pk=locked.pk).must_change_password
    logged = AuditEvent.objects.filter(action="account.recover", target_id=locked.pk)
    assert {event.congress for event in logged} == {people.town, people.neighbour}


def test_a_reset_on_the_page_unlocks_too(people, locked):
    reset_password(user=locked, password="Chushi-mima-77", by=people.administrator)
    assert attempt(locked, "Chushi-mima-77").status_code == 302


def test_the_second_factor_goes_only_on_request(administrator):
    TOTPDevice.objects.create(user=administrator.user)
    assert "仍需输入动态码" in reset(administrator.user.username)
    assert TOTPDevice.objects.exists()
    reset(administrator.user.username, "--second-factor")
    assert not TOTPDevice.objects.exists()


@pytest.mark.parametrize(("answer", "devices"), [("y", 0), ("", 1)])
def test_a_double_click_lists_the_administrators_and_asks(administrator, monkeypatch, answer, devices):
    TOTPDevice.objects.create(user=administrator.user)
    monkeypatch.setattr("sys.stdin", io.StringIO(f"{administrator.user.username}\n{answer}\n"))
    assert f"  {administrator.user.username}  {administrator.user.name}" in reset()
    assert TOTPDevice.objects.count() == devices


def test_an_unknown_or_closed_account_is_refused(administrator):
    User.objects.filter(pk=administrator.user_id).update(is_active=False)
    for typed in ("nobody", administrator.user.username):
        with pytest.raises(CommandError, match="未作任何改动"):
            reset(typed)
    assert User.objects.get(pk=administrator.user_id).check_password(PASSWORD)
