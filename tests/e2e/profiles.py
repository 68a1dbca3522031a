"""Profiles of the browser are emptied and used again: a new one starts a process, reads fonts and compiles axe-core.

Each visitor still has a profile to themselves, and a new tab in it.
"""

import re
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from django.templatetags.static import static
from playwright.sync_api import Browser, BrowserContext, Response

from tests.e2e.browser import AXE


class Profiles:
    def __init__(self, browser: Browser, home: str) -> None:
        self.browser, self.home = browser, home
        self.free: dict[str, list[BrowserContext]] = defaultdict(list)
        self.with_cached_pages: set[BrowserContext] = set()

    @contextmanager
    def lend(self, **options: Any) -> Iterator[BrowserContext]:
        free = self.free[repr(options)]
        context = free.pop() if free else self._new(options)
        yield context
        self._empty(context)
        if context in self.with_cached_pages:
            context.close()
        else:
            free.append(context)

    def _new(self, options: dict[str, Any]) -> BrowserContext:
        def answered(response: Response) -> None:
            kept = "last-modified" in response.headers or re.search("max-age=[1-9]", str(response.headers))
            if kept and not response.url.startswith(self.home + "/static/"):
                self.with_cached_pages.add(context)

        context = self.browser.new_context(**options)
        context.new_page().goto(self.home + static("config/icon.svg"))  # this tab keeps the site's process alive
        context.add_init_script(AXE)
        context.on("response", answered)
        return context

    def _empty(self, context: BrowserContext) -> None:
        keeper, *used = context.pages
        for page in used:
            page.close()
        context.set_offline(False)
        context.clear_cookies()
        keeper.evaluate("localStorage.clear()")
