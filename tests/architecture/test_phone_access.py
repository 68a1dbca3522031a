"""Every address is asked from a phone, and only the allowed ones answer."""

import importlib
from datetime import timedelta

import pytest
from django.conf import settings as site_settings
from django.db import transaction
from django.test import Client
from django.urls import get_resolver, resolve, reverse
from django.utils import timezone

from config.web.phone_access import AT_THE_COMPUTER, CARD_ROLES, WITHOUT_SIGN_IN
from evaluation.base.roster.actions.accounts import make_personal_link
from evaluation.base.roster.queries.people import NEVER_BY_LINK
from evaluation.base.roster.states import Role
from tests.architecture.test_permissions import STAGES, names_of, table_of
from tests.people import PASSWORD, sign_in
from tests.phone_access import LAPTOP, a_phone, a_voters_phone, as_a_laptop, open_phone_access, with_card

pytestmark = pytest.mark.sweep
REFUSAL = "请在本单位的电脑上办理"
# without sign-in, and still not for other devices
KEPT_INSIDE = {"ask_directory", "oidc_authentication_callback", "restore_backup", "set_up", "sign_in"}


@pytest.fixture(autouse=True)
def _open(settings, monkeypatch, tmp_path):
    as_a_laptop(settings, monkeypatch, tmp_path)
    open_phone_access()


def ask(browser, method, address, session="", **data):
    browser.cookies.clear()
    browser.cookies[site_settings.SESSION_COOKIE_NAME] = session
    with transaction.atomic():
        answer = getattr(browser, method)(address, data)
        transaction.set_rollback(True)
    for close in answer._resource_closers:
        close()
    return answer


def text_of(answer):
    return answer.text if answer.get("Content-Type", "").startswith("text/html") else ""


def is_turned_away(answer):
    return answer.get("Location", "").startswith(("/sign-in/", "/enter/")) or REFUSAL in text_of(answer)


def test_the_lists_name_real_addresses_and_every_role_that_has_a_card():
    assert {name for _address, name in names_of(get_resolver())} >= WITHOUT_SIGN_IN | AT_THE_COMPUTER
    assert set(Role) - NEVER_BY_LINK == CARD_ROLES


@pytest.mark.parametrize("stage", STAGES)
def test_only_pages_without_sign_in_and_the_work_of_cards_pass(people, stage):
    module = importlib.import_module(f"tests.architecture.permissions.{stage}")
    arguments = module.arguments(people) if hasattr(module, "arguments") else {}
    phone, computer = a_phone(), Client()
    office = [sign_in(who).session.session_key for who in (people.insider, people.administrator)]
    leader = with_card(people.colleague, people.insider).session.session_key
    wrong = []
    for name, method in table_of(module):
        address, verb = reverse(name, kwargs=arguments.get(name)), method.lower()
        is_ballot = address.startswith("/v/")
        is_public = is_ballot or not getattr(resolve(address).func, "login_required", True)
        if is_turned_away(ask(phone, verb, address)) == (is_public and name not in KEPT_INSIDE):
            wrong.append(f"{method} {name} without sign-in")
        if is_ballot:  # they read no session
            continue
        if any(ask(phone, verb, address, session).get("Location") != "/enter/" for session in office):
            wrong.append(f"{method} {name} with a session of the office")
        by_card = ask(phone, verb, address, leader)
        if name in AT_THE_COMPUTER | KEPT_INSIDE:
            is_right = is_turned_away(by_card)
        else:
            is_right = by_card.status_code == ask(computer, verb, address, leader).status_code
        if not is_right or "current-password" in text_of(by_card) or "new-password" in text_of(by_card):
            wrong.append(f"{method} {name} by card")
        if verb == "post" and not is_turned_away(ask(phone, verb, address, leader, password=PASSWORD)):
            wrong.append(f"{name} takes a password")
    assert not wrong, "\n".join(wrong)


@pytest.mark.parametrize("stage", STAGES)
def test_over_http_no_card_or_pin_is_taken_and_nobody_is_signed_in(people, stage):
    module = importlib.import_module(f"tests.architecture.permissions.{stage}")
    arguments = module.arguments(people) if hasattr(module, "arguments") else {}
    phone, computer = a_voters_phone(), Client()
    sessions = [with_card(people.colleague, people.insider), sign_in(people.insider)]
    until = timezone.now() + timedelta(days=1)
    _link, card = make_personal_link(congress=people.town, user=people.deputy.user, expires_at=until, by=people.insider)
    wrong = []
    for name, method in table_of(module):
        address, verb = reverse(name, kwargs=arguments.get(name)), method.lower()
        needs_sign_in = getattr(resolve(address).func, "login_required", True)
        is_for_voters = address.startswith("/v/") or not (needs_sign_in or name in {"enter", *KEPT_INSIDE})
        typed = {"code": card, "pin": "123456"} if verb == "post" and not is_for_voters else {}
        for session in ("", *(browser.session.session_key for browser in sessions)):
            answer = ask(phone, verb, address, session, **typed)
            user = getattr(answer.wsgi_request, "user", None)
            if (user and user.is_authenticated) or site_settings.SESSION_COOKIE_NAME in answer.cookies:
                wrong.append(f"{method} {name} signs somebody in")
            if is_for_voters:
                is_right = answer.status_code == ask(computer, verb, address).status_code and not leads_to_https(answer)
            elif name in AT_THE_COMPUTER | KEPT_INSIDE:
                is_right = is_turned_away(answer)
            else:
                is_right = leads_to_https(answer) and "<form" not in answer.text
            if not is_right:
                wrong.append(f"{method} {name}: {answer.status_code}")
    assert not wrong, "\n".join(wrong)


def leads_to_https(answer):
    return f'href="https://{LAPTOP}:523/' in text_of(answer)  # the test client's port is 80
