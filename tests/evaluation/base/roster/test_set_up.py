"""The first page of a new installation."""

from pathlib import Path
from typing import Any

import pytest
from django.test import Client

from evaluation.base.roster.actions import setting_up
from evaluation.base.roster.models import Congress, User

OFFICE = {
    "name": "青禾镇人民代表大会",
    "level": "town",
    "term": "15",
    "since": "2026-01-10",
    "user_name": "何清",
    "username": "heqing",
    "password": "Rain-over-paddy-7",
}


@pytest.fixture(autouse=True)
def code(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> str:
    monkeypatch.setattr(setting_up, "CODE_FILE", tmp_path / "set-up.code")
    return setting_up.set_up_path().partition("code=")[2]


@pytest.fixture
def here() -> Client:
    return Client(headers={"host": "127.0.0.1:8000"})


@pytest.mark.slow
def test_a_new_office_is_set_up_on_the_page_and_goes_on_signed_in(db: None, here: Client) -> None:
    assert here.get("/sign-in/").headers["Location"] == "/set-up/"
    assert here.get("/set-up/").status_code == 200
    assert here.post("/set-up/", OFFICE).headers["Location"] == "/start/year/"
    assert here.get("/").status_code == 200  # no question for another password
    assert Congress.objects.get().code == "qhzrmdbdh"
    assert User.objects.get(username="heqing").check_password(OFFICE["password"])
    assert here.get("/set-up/").headers["Location"] == "/sign-in/"


def test_a_weak_password_comes_back_with_all_that_was_typed(db: None, here: Client) -> None:
    page = here.post("/set-up/", OFFICE | {"password": "heqing"})
    assert page.status_code == 422
    assert "青禾镇人民代表大会" in page.content.decode()
    assert not Congress.objects.exists()


@pytest.mark.parametrize(
    "way",
    [{"REMOTE_ADDR": "192.168.1.20"}, {"HTTP_HOST": "npc.example.org"}, {"HTTP_X_FORWARDED_FOR": "203.0.113.5"}],
)
def test_from_elsewhere_only_the_code_opens_it(db: None, here: Client, code: str, way: Any) -> None:
    assert here.post("/set-up/", OFFICE, **way).status_code == 403
    assert here.get("/set-up/?code=WRONG", **way).status_code == 403
    assert not Congress.objects.exists()
    assert here.get(f"/set-up/?code={code.lower()}", **way).status_code == 200
    assert here.post(f"/set-up/?code={code}", OFFICE, **way).status_code == 302


@pytest.mark.parametrize(
    ("name", "level"),
    [
        ("青禾镇人民代表大会", "town"),
        ("云岚县白石乡人大", "town"),
        ("镇安县人大常委会", "county"),
        ("临江市人大", None),
    ],
)
def test_a_meeting_needs_no_term_and_the_name_tells_the_level(db: None, here: Client, name: str, level: str) -> None:
    page = here.post(
        "/set-up/", OFFICE | {"name": name, "level": "", "term": "", "since": "", "meeting": ""}, follow=True
    )
    assert list(Congress.objects.values_list("level", flat=True)) == ([level] if level else [])
    assert page.request["PATH_INFO"] == ("/hold/" if level else "/set-up/")
    assert not level or "/terms/" in here.get("/start/year/").content.decode()


def test_half_a_term_is_refused(db: None, here: Client) -> None:
    assert list(here.post("/set-up/", OFFICE | {"since": ""}).context["form"].errors) == ["since"]
