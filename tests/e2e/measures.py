"""What the pages of a running site are like: `python -m tests.e2e.measures [address] [user …]`.

Every page that a person reaches by links is opened once for each kind of page, at a desk and on a phone. Printed are
its height, whether the next action stands in the first screen, whether it is wider than the screen, and what axe-core
finds. Without arguments: the demonstration accounts of `make run` at port 8000.
"""

import os
import sys
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.parse import urlsplit

import django
from playwright.sync_api import Browser, Error, Page, sync_playwright

from tests.e2e.browser import ARGUMENTS, CHROMIUM, barriers

SCREENS = {"desk": (1366, 657), "phone": (390, 780)}
USERS = ("qinghe-organiser", "qinghe-0001", "baishi-organiser", "yunlan-organiser", "yunlan-0001")
MOST_PAGES = 200  # of one person
FACTS = """() => {
  const button = [...document.querySelectorAll("main .primary")].find((one) => one.checkVisibility());
  const root = document.documentElement;
  return {
    height: root.scrollHeight,
    below: Boolean(button) && button.getBoundingClientRect().bottom > innerHeight,
    wider: root.scrollWidth > root.clientWidth + 1,
    links: [...document.querySelectorAll("a[href]:not([download])")].map((one) => one.href),
  };
}"""


@dataclass(frozen=True)
class Measured:
    who: str
    screen: str
    path: str
    height: int
    below: bool
    wider: bool
    found: list[str]


def kind_of(path: str) -> str:
    """The name of the view behind an address; empty for what is no page."""
    from django.urls import Resolver404, resolve  # noqa: PLC0415 - after django.setup()

    try:
        name = resolve(path).url_name or ""
    except Resolver404:
        return ""
    return "" if name.startswith(("export", "download")) else name


def pages_of(page: Page, home: str, who: str, screen: str) -> Iterator[Measured]:
    """Breadth first, one address of each kind."""
    known, waiting = {kind_of("/")}, ["/"]
    while waiting and len(known) <= MOST_PAGES:
        path = waiting.pop(0)
        try:
            answer = page.goto(home + path)
        except Error:  # a download
            continue
        if answer is None or "html" not in answer.headers.get("content-type", ""):
            continue
        facts = page.evaluate(FACTS)
        yield Measured(who, screen, path, facts["height"], facts["below"], facts["wider"], barriers(page))
        for link in facts["links"]:
            parts = urlsplit(link)
            kind = kind_of(parts.path) if link.startswith(home) else ""
            if kind and kind not in known:
                known.add(kind)
                waiting.append(parts.path)


def measure(browser: Browser, home: str, who: str, password: str) -> Iterator[Measured]:
    for screen, (width, height) in SCREENS.items():
        context = browser.new_context(
            viewport={"width": width, "height": height}, locale="zh-CN", reduced_motion="reduce", accept_downloads=False
        )
        page = context.new_page()
        page.goto(f"{home}/sign-in/")
        page.fill("[name=username]", who)
        page.fill("[name=password]", password)
        page.press("[name=password]", "Enter")
        page.wait_for_load_state("load")
        yield from pages_of(page, home, who, screen)
        context.close()


def main(home: str = "http://127.0.0.1:8000", *users: str) -> None:
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
    django.setup()
    from workflows.management.commands.demo import PASSWORD  # noqa: PLC0415 - after django.setup()

    seen: list[Measured] = []
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=ARGUMENTS)
        for who in users or USERS:
            for one in measure(browser, home, who, PASSWORD):
                marks = [word for word, is_so in (("action below", one.below), ("wider", one.wider)) if is_so]
                print(f"{one.height:6} px  {one.screen:5}  {who:17} {one.path}", *marks, *one.found, sep="  ")  # noqa: T201
                seen.append(one)
        browser.close()
    for screen in SCREENS:
        own = [one for one in seen if one.screen == screen]
        longest = max(own, key=lambda one: one.height)
        print(  # noqa: T201
            f"{screen}: {len(own)} pages, the longest {longest.height} px ({longest.path}); next action below the first"
            f" screen on {sum(one.below for one in own)}, wider than the screen {sum(one.wider for one in own)},"
            f" axe findings {sum(len(one.found) for one in own)}"
        )


if __name__ == "__main__":
    main(*sys.argv[1:])
