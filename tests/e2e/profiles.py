"""Tabs of the browser are emptied and used again: a new one costs as much as three pages, a new profile far more.

Each visitor still has a profile to themselves.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from django.templatetags.static import static
from playwright.sync_api import Browser, BrowserContext, Page, Response

from tests.e2e.browser import AXE


class Profiles:
    def __init__(self, browser: Browser, home: str) -> None:
        self.browser, self.home = browser, home
        self.free: dict[str, list[Page]] = defaultdict(list)
        self.with_cached_pages: set[BrowserContext] = set()

    @contextmanager
    def lend(self, **options: Any) -> Iterator[Page]:
        """The only tab of a profile."""
        free = self.free[repr(options)]
        page = free.pop() if free else self._new(options)
        size = page.viewport_size
        yield page
        if page.context in self.with_cached_pages or page.context.pages != [page] or page.viewport_size != size:
            page.context.close()
        else:
            self._empty(page)
            free.append(page)

    @contextmanager
    def use_once(self, **options: Any) -> Iterator[Page]:
        """A tab of a profile that has seen nothing yet."""
        with self.browser.new_context(**options) as context:
            yield context.new_page()

    def _new(self, options: dict[str, Any]) -> Page:
        def answered(response: Response) -> None:
            kept = "last-modified" in response.headers or re.search("max-age=[1-9]", str(response.headers))
            if kept and not response.url.startswith(self.home + "/static/"):
                self.with_cached_pages.add(context)

        context = self.browser.new_context(**options)
        context.add_init_script(AXE)
        context.on("response", answered)
        return context.new_page()

    def _empty(self, page: Page) -> None:
        page.unroute_all(behavior="ignoreErrors")
        page.emulate_media(media="null")
        page.context.set_offline(False)
        page.context.clear_cookies()  # first: what a page saves as it is left belongs to nobody
        page.goto(self.home + static("config/icon.svg"))  # of the site, so that its process stays, but without scripts
        page.evaluate("localStorage.clear(), sessionStorage.clear()")
