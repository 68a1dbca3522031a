"""The computer in the hall: its addresses, its certificate, and the page that prepares it."""

import ipaddress
import os
import time
from collections.abc import Callable
from contextlib import AbstractContextManager
from io import StringIO
from pathlib import Path
from unittest.mock import Mock

import pytest
from cryptography import x509
from django.conf import LazySettings
from django.core.management import call_command
from django.test import Client
from django.urls import reverse

from config.command import main
from evaluation.base.core.installation import addresses
from evaluation.base.core.installation.addresses import own_addresses
from tests.evaluation.cycle.meeting.hall import Hall
from tests.people import People
from voting.presenters.slips import address_errors, slip_wording

Make = Callable[..., Hall]


def test_own_addresses_are_never_the_loopback(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(addresses, "by_name", lambda: ["127.0.1.1", "203.0.113.9", "192.168.1.5"])
    monkeypatch.setattr(addresses, "by_interface", list)
    assert own_addresses() == ["192.168.1.5", "203.0.113.9"]


def test_without_a_network_there_are_none(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(addresses, "by_name", list)
    monkeypatch.setattr(addresses, "by_interface", list)
    assert own_addresses() == []


def test_a_system_that_lists_no_interfaces_still_has_the_addresses_of_its_name(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(addresses, "by_name", lambda: ["192.168.1.5"])
    monkeypatch.setattr("socket.if_nameindex", Mock(side_effect=OSError))
    assert own_addresses() == ["192.168.1.5"]


@pytest.mark.parametrize(
    ("scheme", "proxy", "warns"), [("https", False, True), ("https", True, False), ("http", False, False)]
)
def test_a_slip_says_how_to_pass_the_warning_about_a_hall_s_certificate(settings, scheme, proxy, warns):
    settings.BEHIND_PROXY = proxy
    poll = Mock(hall_address=f"{scheme}://192.168.1.5:8000", code="AV2ANPQCG5", **{"vote_rules.ballot.kind": "grade"})
    assert ("高级" in slip_wording(poll).steps[0]) == warns


def test_the_system_knows_its_loopback_at_least() -> None:
    assert "127.0.0.1" in {*addresses.by_interface()}


def test_the_certificate_is_for_the_addresses_of_the_hall(settings: LazySettings, tmp_path: Path) -> None:
    settings.DATA_DIR = tmp_path
    said = StringIO()
    call_command("hall_certificate", "192.168.1.5", "huichang.local", stdout=said)
    made = x509.load_pem_x509_certificate((tmp_path / "hall.pem").read_bytes())
    names = made.extensions.get_extension_for_class(x509.SubjectAlternativeName).value
    assert names.get_values_for_type(x509.IPAddress) == [ipaddress.ip_address("192.168.1.5")]
    assert names.get_values_for_type(x509.DNSName) == ["huichang.local"]
    usage = made.extensions.get_extension_for_class(x509.ExtendedKeyUsage).value
    assert list(usage) == [x509.ExtendedKeyUsageOID.SERVER_AUTH], "iOS 13 and later ask for it"
    assert (tmp_path / "hall.key").stat().st_mode & 0o077 == 0
    assert "CERTIFICATE=" in said.getvalue()


def test_the_hall_s_page_shows_a_code_that_a_phone_can_try(
    hall: Make, people: People, signed_in: Callable[..., Client]
) -> None:
    here = hall().prepare()
    browser, page = signed_in(people.insider), reverse("set_hall_address", args=[here.meeting.code])
    assert browser.post(page, {"address": "http://192.168.1.5:8000"}).status_code == 302
    said = browser.get(page).content.decode()
    assert f"http://192.168.1.5:8000/hall/{here.meeting.code}/" in said
    assert "<svg" in said
    refused = browser.post(page, {"address": "192.168.1.5"})
    assert refused.status_code == 409


def test_a_phone_learns_that_it_has_reached_the_meeting(hall: Make) -> None:
    here = hall()
    assert here.meeting.title in Client().get(reverse("hall_reached", args=[here.meeting.code])).content.decode()
    assert Client().get(reverse("hall_reached", args=["WRONGCODE1"])).status_code == 404


@pytest.mark.slow
def test_the_site_opens_to_phones_by_a_button(
    hall: Make,
    people: People,
    signed_in: Callable[..., Client],
    settings: LazySettings,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    django_capture_on_commit_callbacks: Callable[..., AbstractContextManager[object]],
) -> None:
    monkeypatch.setattr(addresses, "OPEN_TO_PHONES", tmp_path / "open-to-phones")
    code = hall().prepare().meeting.code
    browser, page, button = signed_in(people.insider), reverse("set_hall_address", args=[code]), "开放给会场手机"
    assert button not in browser.get(page).content.decode(), "a server is reached anyway"

    settings.LISTENS_ON = "127.0.0.1"
    assert button in browser.get(page).content.decode()
    monkeypatch.setattr(addresses, "PHONES_REFUSED", tmp_path / "phones-refused")
    assert "未能开放" not in browser.get(page).content.decode()
    addresses.PHONES_REFUSED.write_text("192.168.1.5:8000")
    assert "未能开放：8000端口" in browser.get(page).content.decode()
    with django_capture_on_commit_callbacks(execute=True):
        assert page in browser.post(reverse("open_to_phones"), {"opened": "yes", "next": page}).content.decode()
    assert addresses.OPEN_TO_PHONES.exists()

    settings.LISTENS_ON = "192.168.1.5"  # as `manage.py serve` says after it
    assert "关闭手机访问" in browser.get(page).content.decode()
    with django_capture_on_commit_callbacks(execute=True):
        browser.post(reverse("open_to_phones"), {"opened": "no"})
    assert not addresses.OPEN_TO_PHONES.exists()


@pytest.mark.slow
def test_after_a_change_of_port_the_home_page_says_what_to_print_again(hall, people, signed_in, tmp_path):
    page = reverse("set_hall_address", args=[hall().prepare().meeting.code])
    clerk = signed_in(people.insider)
    clerk.post(page, {"address": "http://192.168.1.5:8000"})
    (tmp_path / "port").write_text("8001")
    (tmp_path / "former-port").write_text("8000")

    def home(browser, days_ago=0):
        os.utime(tmp_path / "former-port", (0, time.time() - days_ago * 86400))
        return browser.get("/").content.decode()

    assert all(words in home(clerk) for words in ("改用8001端口", "海报", "登录卡片", "投票码", f'href="{page}"'))
    assert "8001端口" not in home(signed_in(people.deputy))
    assert "8001端口" not in home(clerk, days_ago=15)
    clerk.post(page, {"address": "http://192.168.1.5:8001"})
    assert f'href="{page}"' not in home(clerk)


@pytest.mark.parametrize("has_own_port", [False, True])
def test_an_installed_program_names_itself_and_keeps_its_port(settings, tmp_path, monkeypatch, capsys, has_own_port):
    settings.DATA_DIR = settings.BASE_DIR = tmp_path
    monkeypatch.setattr("sys.argv", ["/opt/app/config/__main__.py", "hall_certificate", "192.168.1.5", "--skip-checks"])
    if has_own_port:
        (tmp_path / "port").write_text("8421")
    monkeypatch.setattr("config.command.run", lambda arguments: call_command(*arguments[1:]))
    main()
    words = capsys.readouterr().out.splitlines()[-1].split()
    assert (words[:2], "--free-port" in words) == (["duty-evaluation", "serve"], has_own_port)


@pytest.mark.parametrize("is_demo", [False, True])
@pytest.mark.parametrize(("file", "flag"), [("Makefile", "DEMO=no"), ("other", "--without-demo")])
def test_the_printed_line_adds_no_demo_and_leaves_the_opening_to_the_button(settings, tmp_path, is_demo, file, flag):
    settings.DATA_DIR = settings.BASE_DIR = tmp_path
    for name in [file, *["demonstration"] * is_demo]:
        (tmp_path / name).touch()
    call_command("hall_certificate", "192.168.1.5", stdout=(said := StringIO()))
    line = said.getvalue().splitlines()[-1]
    assert (flag in line, "host" in line.lower()) == (not is_demo, False)


@pytest.mark.slow
@pytest.mark.parametrize("scheme", ["http", "https"])
def test_an_address_that_was_saved_for_the_other_kind_of_start_is_named(hall, people, signed_in, settings, scheme):
    meeting, clerk = hall().prepare().meeting, signed_in(people.insider)
    pages = [reverse(name, args=[meeting.code]) for name in ("set_hall_address", "meeting", "run_sheet")]
    clerk.post(pages[0], {"address": f"{scheme}://192.168.1.5:8000"})
    settings.LISTENS_ON = "192.168.1.5"
    for settings.TLS in (False, True):
        is_other = (scheme == "https") != settings.TLS
        assert ["证书启动" in clerk.get(page).text for page in pages] == [is_other] * 3
        assert bool(address_errors(f"{scheme}://192.168.1.5:8000")) == is_other


@pytest.mark.slow
@pytest.mark.parametrize(("host", "waits"), [("127.0.0.1", True), ("192.168.1.5", False)])
def test_whoever_closes_the_address_that_they_use_gets_the_other(people, signed_in, settings, host, waits):
    settings.ALLOWED_HOSTS = [host]
    sent = {"opened": "no", "next": "/meetings/"}
    page = signed_in(people.insider).post(reverse("open_to_phones"), sent, HTTP_HOST=f"{host}:8441", SERVER_PORT=8441)
    assert ("自动继续" in page.text, 'href="http://127.0.0.1:8441/meetings/"' in page.text) == (waits, not waits)
