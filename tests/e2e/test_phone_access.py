"""The clerk lets phones in for the cards and for a meeting, and a helper signs in on one."""

from datetime import timedelta

import pytest
from django.http import HttpRequest
from django.utils import timezone

from evaluation.base.core.installation import phone_access
from evaluation.cycle.meeting.models import Meeting
from tests.factories import make_plan
from tests.phone_access import LAPTOP, as_a_laptop

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def _laptop(settings, monkeypatch, tmp_path):
    as_a_laptop(settings, monkeypatch, tmp_path)


def test_a_page_with_codes_links_to_the_opening(people, signed_in):
    page = signed_in(people.insider).get("/cards/make/", HTTP_HOST="localhost")
    assert "/settings/phones/?purpose=cards" in page.text


@pytest.mark.e2e
@pytest.mark.parametrize("screen", ["desk", "phone"])
def test_the_page_of_the_cards_leads_to_the_opening_and_back(request, people, screen):
    clerk = request.getfixturevalue(screen)(people.insider).opens("/cards/make/").sees("手机")
    clerk.page.get_by_role("main").locator("a[href^='/settings/phones/']").click()
    clerk.looks()
    clerk.page.locator("button.primary").click()
    clerk.sees("用于卡片和日历：开放至").looks()
    assert clerk.page.url.endswith("/cards/make/")
    clerk.opens("/").sees("手机访问已开放").presses("关闭手机访问").sees("手机访问已关闭")
    assert phone_access.openings() == []


def test_a_helper_signs_in_through_the_phone_access_of_a_meeting(
    desk, phone, people, monkeypatch, settings, live_server
):
    starts_at = timezone.now() + timedelta(minutes=1)
    meeting = Meeting.objects.create(plan=make_plan(people.town), title="述职评议会", starts_at=starts_at)
    clerk = desk(people.insider).opens(f"/meetings/{meeting.code}/hall/")
    clerk.presses("开放给会场手机").sees("尚无手机连通").sees(LAPTOP)
    phone_access.marker(phone_access.REACHED).touch()
    clerk.page.get_by_text("已有设备连通").wait_for()
    clerk.presses("其他设备的登录卡片").writes("姓名", "钱小满").presses("生成卡片").sees("钱小满")
    secret = clerk.page.locator(".cut-out code").inner_text()

    monkeypatch.setattr(
        phone_access, "came_by_phone_access", lambda _request: True
    )  # a browser cannot choose its address
    second_port = f"{live_server.url}/help/?instead-of="  # the live server has none
    monkeypatch.setattr(phone_access, "https_origin", lambda _request: second_port)
    scanned = phone().opens(f"/enter/#{secret}").sees("微信").page
    scanned.get_by_text("继续登录").click()
    scanned.wait_for_url(lambda url: url == f"{second_port}/enter/#{secret}")

    monkeypatch.setattr(HttpRequest, "is_secure", lambda _request: True)
    settings.CSRF_TRUSTED_ORIGINS = [live_server.url]
    helper = phone().opens("/").sees("补发卡片")
    helper.opens(f"/enter/?next=/meetings/{meeting.code}/run/#{secret}").presses("登录").sees("签到")
    helper.opens(f"/meetings/{meeting.code}/desk/").sees("签到")
