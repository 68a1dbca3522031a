"""The computer in the hall: its addresses, its certificate, and the page that prepares it."""

import ipaddress
import os
import time
from collections.abc import Callable
from io import StringIO
from pathlib import Path
from unittest.mock import Mock

import pytest
from cryptography import x509
from django.conf import LazySettings
from django.core.management import call_command
from django.test import Client
from django.urls import reverse
from django.utils import timezone
from ifaddr import IP, Adapter

from evaluation.base.core.installation import addresses, phone_access, wake_lock
from evaluation.base.core.installation.addresses import own_addresses
from evaluation.cycle.meeting.actions.prepare import cancel_meeting
from evaluation.cycle.meeting.models import Meeting
from tests.evaluation.cycle.meeting.hall import Hall
from tests.people import People
from tests.phone_access import LAPTOP, a_phone, as_a_laptop, open_phone_access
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
    monkeypatch.setattr("ifaddr.get_adapters", Mock(side_effect=OSError))
    assert own_addresses() == ["192.168.1.5"]


def test_an_interface_counts_with_each_ipv4_address_that_is_in_use(monkeypatch: pytest.MonkeyPatch) -> None:
    wireless = [IP("192.168.1.5", 24, "wlan0"), IP(("fe80::1", 0, 3), 64, "wlan0"), IP("10.0.0.7", 8, "wlan0")]
    adapters = [Adapter("wlan0", "wlan0", wireless), Adapter("unplugged", "", [IP("169.254.3.4", 16, "")])]
    monkeypatch.setattr("ifaddr.get_adapters", lambda: adapters)
    monkeypatch.setattr(addresses, "is_own", lambda address: address != "169.254.3.4")
    assert list(addresses.interfaces()) == [("wlan0", "192.168.1.5"), ("wlan0", "10.0.0.7")]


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
def test_phone_access_opens_for_today_and_closes_with_its_meeting(
    hall, people, signed_in, settings, tmp_path, monkeypatch, django_capture_on_commit_callbacks
):
    meeting = hall().prepare().meeting
    Meeting.objects.update(hall_address="")
    clerk, button = signed_in(people.insider), "开放给会场手机"
    page, run_sheet = (reverse(name, args=[meeting.code]) for name in ("set_hall_address", "run_sheet"))
    assert button not in clerk.get(page).text, "a server is reached anyway"

    as_a_laptop(settings, monkeypatch, tmp_path)
    open_phone_access(phone_access.Purpose.POSTERS, days=9, address="127.0.0.4")
    assert button in clerk.get(page).text
    with django_capture_on_commit_callbacks(execute=True):
        clerk.post(reverse("open_hall", args=[meeting.code]))
    meeting.refresh_from_db()
    assert meeting.hall_address == f"http://{LAPTOP}:80"
    assert phone_access.open_now() == [
        phone_access.Opening(LAPTOP, "", phone_access.Purpose.MEETING, timezone.localdate(), meeting.code)
    ]
    assert button not in clerk.get(page).text + clerk.get(run_sheet).text

    with django_capture_on_commit_callbacks(execute=True):
        cancel_meeting(meeting=meeting, reason="改期", by=people.insider)
    assert [opening.purpose for opening in phone_access.openings()] == [phone_access.Purpose.POSTERS]


@pytest.mark.slow
def test_the_run_sheet_offers_to_open_phone_access_that_has_closed(
    hall, people, signed_in, settings, tmp_path, monkeypatch
):
    meeting = hall().prepare().meeting
    Meeting.objects.update(hall_address=f"http://{LAPTOP}:8000")
    as_a_laptop(settings, monkeypatch, tmp_path)
    open_phone_access(days=-1)
    assert "开放给会场手机" in signed_in(people.insider).get(reverse("run_sheet", args=[meeting.code])).text


@pytest.mark.slow
def test_a_helper_gets_a_card_for_the_desk_and_the_paper_ballots(
    hall, people, signed_in, settings, tmp_path, monkeypatch
):
    meeting = hall().prepare().call().fresh()
    as_a_laptop(settings, monkeypatch, tmp_path)
    open_phone_access()
    clerk, page = signed_in(people.insider), reverse("helper_card", args=[meeting.code])
    lost, sheet = (clerk.post(page, {"name": "钱小满"}).context for _ in range(2))
    assert sheet["until"].date() == max(timezone.localdate(), timezone.localdate(meeting.starts_at))
    phone = a_phone()
    assert "_auth_user_id" not in phone.post(reverse("enter"), {"code": lost["cards"][0].secret}).client.session
    phone.post(reverse("enter"), {"code": sheet["cards"][0].secret})
    assert phone.get(reverse("desk", args=[meeting.code])).status_code == 200
    assert phone.get(reverse("enter_paper", args=[meeting.poll_code])).status_code == 200
    assert phone.get(page).status_code == 404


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


@pytest.mark.slow
@pytest.mark.parametrize("scheme", ["http", "https"])
def test_an_address_that_was_saved_for_the_other_kind_of_start_is_named(hall, people, signed_in, settings, scheme):
    meeting, clerk = hall().prepare().meeting, signed_in(people.insider)
    pages = [reverse(name, args=[meeting.code]) for name in ("set_hall_address", "meeting", "run_sheet")]
    clerk.post(pages[0], {"address": f"{scheme}://192.168.1.5:8000"})
    settings.LISTENS_ON = "192.168.1.5"
    for settings.TLS in (False, True):
        is_other = (scheme == "https") != settings.TLS
        assert ["会场地址以http" in clerk.get(page).text for page in pages] == [is_other] * 3
        assert bool(address_errors(f"{scheme}://192.168.1.5:8000")) == is_other


@pytest.mark.slow
def test_the_run_sheet_says_that_the_screen_cannot_be_kept_on(hall, people, signed_in, settings, tmp_path, monkeypatch):
    page, clerk = reverse("run_sheet", args=[hall().prepare().meeting.code]), signed_in(people.insider)
    as_a_laptop(settings, monkeypatch, tmp_path)
    for is_refused in (True, False):
        wake_lock.note(is_refused=is_refused)
        assert ("保持亮屏" in clerk.get(page).text) is is_refused
