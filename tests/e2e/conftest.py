"""Debian's Chromium against a live server, on a laptop (1366 × 657) and on a phone (360 px)."""

import os
from collections.abc import Callable, Iterator
from contextlib import ExitStack
from functools import partial
from typing import Any, Protocol

import pytest
from django.test import Client
from playwright.sync_api import Browser, expect, sync_playwright
from pytest_django.live_server_helper import LiveServer

from evaluation.base.roster.models import Membership
from tests.e2e.browser import ARGUMENTS, CHROMIUM, COUNTS, Visitor, WithoutBarriers
from tests.e2e.profiles import Profiles
from tests.once import once

DESK: dict[str, Any] = {"viewport": {"width": 1366, "height": 657}}
PHONE: dict[str, Any] = {
    "viewport": {"width": 360, "height": 740},
    "is_mobile": True,
    "has_touch": True,
}
# the most that a page is waited for, not how fast it must be: two end-to-end tests share two cores with their servers
expect.set_options(timeout=30_000)


class Opens(Protocol):
    """Opens a window for somebody (or for nobody), perhaps in English or without JavaScript.

    What a `first_visit` weighs and leaves behind is seen in a browser that was never here.
    """

    def __call__(
        self,
        who: Membership | None = None,
        *,
        language: str = "zh-hans",
        scripted: bool = True,
        first_visit: bool = False,
    ) -> Visitor: ...


@pytest.fixture(scope="session")
def chromium() -> Iterator[Browser]:
    # Playwright's loop runs in the thread of the test, which prepares its data with the ORM in the same thread
    os.environ.setdefault("DJANGO_ALLOW_ASYNC_UNSAFE", "true")
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=ARGUMENTS)
        yield browser
        browser.close()


@pytest.fixture(scope="session")
def without_barriers(tmp_path_factory: pytest.TempPathFactory) -> WithoutBarriers:
    return WithoutBarriers(once(tmp_path_factory, "without-barriers", lambda _folder: None) / "kinds")


@pytest.fixture(scope="session")
def profiles(chromium: Browser, live_server: LiveServer) -> Profiles:
    return Profiles(chromium, live_server.url)


@pytest.fixture
def window(
    profiles: Profiles,
    live_server: LiveServer,
    signed_in: Callable[[Membership], Client],
    without_barriers: WithoutBarriers,
    request: pytest.FixtureRequest,
) -> Iterator[Callable[..., Visitor]]:
    assert request.node.get_closest_marker("e2e"), "mark a test that asks for its window by getfixturevalue `e2e`"
    opened: list[Visitor] = []
    closing = ExitStack()

    def opens(
        shape: dict[str, Any],
        who: Membership | None = None,
        *,
        language: str = "zh-hans",
        scripted: bool = True,
        first_visit: bool = False,
    ) -> Visitor:
        # contrast is that of the colours at rest, not of one on its way into another
        still: dict[str, Any] = {"reduced_motion": "reduce", "service_workers": "block"}
        profile = profiles.use_once if first_visit or COUNTS else profiles.lend
        page = closing.enter_context(profile(**shape, **still, java_script_enabled=scripted))
        cookies = {"django_language": language}
        if who is not None:
            cookies["sessionid"] = signed_in(who).cookies["sessionid"].value
        page.context.add_cookies([{"name": name, "value": cookies[name], "url": live_server.url} for name in cookies])
        opened.append(Visitor(page, live_server.url, without_barriers, scripted=scripted))
        return opened[-1]

    yield opens
    for visitor in opened:
        visitor.stops_listening()
    closing.close()
    for visitor in opened:
        visitor.leaves()


@pytest.fixture
def desk(window: Callable[..., Visitor]) -> Opens:
    """`desk(who)` opens a laptop's window of 1366 × 657."""
    return partial(window, DESK)


@pytest.fixture
def phone(window: Callable[..., Visitor]) -> Opens:
    """`phone(who)` opens a telephone of 360 px."""
    return partial(window, PHONE)
