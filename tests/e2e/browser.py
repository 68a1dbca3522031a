"""A person at a browser: what they open and press, and what must be true of every page that they pass.

Every page is checked as it is passed: axe-core finds nothing (WCAG 2.2 AA; in and around each kind of element that no
page before had, since it takes longer than all else), nothing is wider than the screen, text and controls have the
sizes of their screen (`sizes.js`), the HTML is under 100 KB, no request leaves the installation, and the console is
silent.
"""

import json
import os
import re
from collections.abc import Iterable
from pathlib import Path
from typing import Any
from urllib.parse import urlsplit

from axe_playwright_python.sync_playwright import Axe
from playwright.sync_api import ConsoleMessage, Error, Frame, Locator, Page, Request, Response

from tests import tools

CHROMIUM = tools.CHROMIUM  # without windows, and so without what Chromium draws around a page
# our list of features replaces Playwright's; it relies on these
OFF_IN_PLAYWRIGHT = (
    "AvoidCorsURLLoaderRestartOnRedirect,AvoidUnnecessaryBeforeUnloadCheckSync,DestroyProfileOnBrowserClose,"
    "HttpsUpgrades,PaintHolding,ThirdPartyStoragePartitioning"
)
ARGUMENTS = [
    "--no-sandbox",
    "--disable-gpu",
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-sync",
    "--no-first-run",
    "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
    # fewer processes that talk to each other, and no new frame for each page
    "--in-process-gpu",
    "--process-per-site",
    "--enable-features=NetworkServiceInProcess2,CDPScreenshotNewSurface",
    f"--disable-features=RenderDocument,SpareRendererForSitePerProcess,{OFF_IN_PLAYWRIGHT}",
    # a page lives for a second: optimising its scripts and collecting their garbage does not pay
    "--js-flags=--no-opt --no-maglev --no-flush-bytecode --min-semi-space-size=32 --single-threaded-gc",
]
# As a script of the window it is sent and compiled once, not for each page.
AXE = f"window.loadAxe = function () {{ {Axe().axe_script}\n}}; null"
WCAG = {
    "runOnly": {"type": "tag", "values": ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa"]},
    "resultTypes": ["violations"],
    "preload": False,  # our pages have no media, and their style sheets are read anyway
    "iframes": False,
}
SIZES, SHAPE, VIOLATIONS = (
    (Path(__file__).parent / name).read_text(encoding="utf-8") for name in ("sizes.js", "shape.js", "violations.js")
)
WEIGHT = "new TextEncoder().encode('<!DOCTYPE html>' + document.documentElement.outerHTML).length"
# a script may lead on at any moment, and a page without its styles has wrong sizes: `looks` then tries again
LOADED = "if (document.readyState !== 'complete') throw new Error('navigating');"
# One question, and one text as its answer: Playwright packs and unpacks each element of a list, twice.
MEASURES = f"{LOADED} JSON.stringify([{WEIGHT}, [...new Set(({SHAPE})().values())], ({SIZES})()])"
LARGEST_PAGE = 100 * 1024  # bytes of HTML
REFUSALS = (400, 403, 404, 409, 410, 422, 429)  # answers that are pages too
HERE = ("127.0.0.1", "localhost")
# a folder: keep a picture of every page that is passed
PICTURES = os.environ.get("E2E_PICTURES") or os.environ.get("JOURNEY_PICTURES", "")
COUNTS = os.environ.get("E2E_COUNTS", "")  # a file: a line for each click and each typed field
COUNTING = """
const note = (what) => count(`${location.pathname.split("/")[1] || "first-page"} ${what}`), typed = new WeakSet();
addEventListener("pointerdown", () => note("clicks"), true);
addEventListener("input", ({ target }) => {
  if (!target.matches("[type=radio], [type=checkbox]") && !typed.has(target)) typed.add(target) && note("fields");
}, true);
"""


def _count(line: str) -> None:
    with Path(COUNTS).open("a", encoding="utf-8") as file:
        file.write(f"{line}\n")


def barriers(page: Page, known: Iterable[str] = ()) -> list[str]:
    """What axe-core finds on the page that is open, but for the parts in which all kinds of elements are `known`."""
    if not page.evaluate("'loadAxe' in window"):
        page.add_init_script(AXE)
        page.evaluate(AXE)
    violations = page.evaluate(
        f"(asked) => ({VIOLATIONS})(({SHAPE})(), ...JSON.parse(asked))", json.dumps([[*known], WCAG])
    )
    return [
        f"{violation['id']}: {violation['help']}: {node['html'][:200]} ({node.get('failureSummary', '')})"
        for violation in violations
        for node in violation["nodes"]
    ]


class WithoutBarriers:
    """The kinds of elements in which axe-core found nothing so far, known to all workers of a run."""

    def __init__(self, file: Path) -> None:
        self.file = file
        self.known: set[str] = set()
        file.touch()

    def among(self, kinds: set[str]) -> set[str]:
        if not kinds <= self.known:
            self.known = set(self.file.read_text(encoding="utf-8").split("\0"))
        return kinds & self.known

    def add(self, kinds: set[str]) -> None:
        with self.file.open("a", encoding="utf-8") as file:
            file.write("".join(f"{kind}\0" for kind in kinds - self.known))


class Visitor:
    """Somebody at one browser window. `faults` gathers what no page may do; `leaves` fails if there are any."""

    def __init__(self, page: Page, home: str, clean: WithoutBarriers, *, scripted: bool = True) -> None:
        self.home = home
        self.clean = clean
        self.scripted = scripted
        self.page, context = page, page.context
        if COUNTS:
            context.expose_function("count", _count)
            context.add_init_script(f"{{{COUNTING}}}")
        self.faults: list[str] = []
        self.bytes = 0  # of all answers so far, not compressed
        self.passed: list[str] = []
        self.under_way: set[Request] = set()
        self.listeners: dict[Any, Any] = {
            "request": self._asked,
            "requestfinished": self._ended,
            "requestfailed": self._ended,
            "response": self._answered,
            "console": self._said,
            "weberror": lambda fault: self.faults.append(f"script: {fault.error}"),
        }
        for event, listener in self.listeners.items():
            context.on(event, listener)

    def stops_listening(self) -> None:
        self.page.context.cookies()  # any question: events that are under way arrive before its answer
        for event, listener in self.listeners.items():
            self.page.context.remove_listener(event, listener)

    # -- what a person does -------------------------------------------------------------------

    def opens(self, path: str) -> Visitor:
        address = self.home + path if path.startswith("/") else path
        for pause in (500, 2000, None):
            try:
                self.page.goto(address)
                break
            except Error as aborted:  # the page went on by itself, or by the last press, at this very moment
                if not pause or not re.search("ERR_ABORTED|interrupted by another navigation", str(aborted)):
                    raise
                self.page.wait_for_timeout(pause)  # the request that was given up may still arrive, and cut the next
                self.page.wait_for_load_state("load")
        return self.looks()

    def presses(self, words: str, *, within: Locator | None = None) -> Visitor:
        """A button or link by its words (a part of them is enough); waits for what comes."""
        self.control(words, within=within).click()
        self.page.wait_for_load_state("load")
        return self.looks()

    def writes(self, label: str, words: str) -> Visitor:
        self.page.get_by_label(label).first.fill(words)
        return self

    def chooses(self, label: str, words: str | None = None) -> Visitor:
        """Tick a box or a circle by its words, or pick `words` from the list named `label`."""
        field = self.page.get_by_label(label).first
        if words is None:
            field.check(force=True)  # the circle lies under the words of a big choice
        else:
            field.select_option(label=words)
        return self

    def ticks_all(self) -> Visitor:
        """Tick the one column of a sheet that has a tick in its heading."""
        self.page.locator("[data-ticks-all]").check()
        return self

    def control(self, words: str, *, within: Locator | None = None) -> Locator:
        """The first button or link with these words. If only a dropdown has one, a click opens that."""
        place = within or self.page.locator("body")
        named = re.compile(re.escape(words))
        control = place.get_by_role("button", name=named).or_(place.get_by_role("link", name=named)).first
        holding = place.locator(".dropdown:not([open])", has=self.page.locator("a, button").filter(has_text=named))
        if not control.count() and holding.locator("summary:visible").count():
            holding.locator("summary:visible").first.click()
        return control

    def goes_to(self, *entries: str) -> Visitor:
        """Select these entries of the menu, one after the other. In a narrow window its button comes first."""
        for entry in entries:
            if not self.page.locator(".menu").is_visible():
                self.page.locator(".menu-button summary").click()
            self.presses(entry, within=self.page.locator(".menu"))
        return self

    # -- what a person sees -------------------------------------------------------------------

    def sees(self, words: str) -> Visitor:
        assert words in self.text, f"{words!r} is not on {self.page.url}:\n{self.text[:2000]}"
        return self

    def sees_not(self, words: str) -> Visitor:
        assert words not in self.text, f"{words!r} is on {self.page.url}"
        return self

    @property
    def answer(self) -> tuple[int, str]:
        """The status and language of the open page. An error page passes the checks of every page, too."""
        status = self.page.evaluate("performance.getEntriesByType('navigation')[0].responseStatus")
        return status, str(self.page.locator("html").get_attribute("lang")).lower()

    @property
    def text(self) -> str:
        """With that of a paper which the page draws."""
        return "\n".join(place.locator("body").inner_text() for place in (self.page, *self.drawn_frames))

    @property
    def drawn_frames(self) -> list[Frame]:
        frames = self.page.frames[1:]
        for frame in frames:
            frame.wait_for_load_state("load")
            frame.locator("#status", has_text=re.compile("正在打开|Opening")).wait_for(state="detached")
        return frames

    # -- what must be true of every page ------------------------------------------------------

    def looks(self) -> Visitor:
        """Check the page that is open now, and what happened on the way to it."""
        self._comes_to_rest()
        for _ in range(3):
            try:
                return self._checks()
            except Error as error:
                if "navigati" not in str(error):
                    raise
                self.page.wait_for_load_state("load")  # a page that follows the meeting went on by itself
        raise AssertionError(f"{self.page.url} does not come to rest")

    def _comes_to_rest(self) -> None:
        """What was pressed a moment ago may lead on; a page that follows a meeting asks again and again."""
        quiet = 0
        for _ in range(10):
            self.page.wait_for_timeout(30)
            quiet = 0 if self.under_way else quiet + 1
            if quiet == 2:
                break
        self.page.wait_for_load_state("load")

    def _checks(self) -> Visitor:
        self.leaves()
        self.passed.append(urlsplit(self.page.url).path)
        weight, kinds, ill_sized = json.loads(self.page.evaluate(MEASURES))
        assert weight < LARGEST_PAGE, f"{self.page.url} has {weight} bytes of HTML"
        if PICTURES:
            self._keep_picture()
        if not self.scripted:
            return self  # axe-core is a script itself; the same pages pass the checks below with JavaScript
        parts = set(kinds)
        known = self.clean.among(parts)
        found = [*(() if known == parts else barriers(self.page, known)), *ill_sized]
        if found:
            self.page.evaluate(LOADED)
        assert not found, f"{self.page.url}:\n" + "\n".join(found)
        if known != parts:
            self.clean.add(parts)
        return self

    def _keep_picture(self) -> None:
        _drawn = self.drawn_frames
        width = (self.page.viewport_size or {"width": 0})["width"]
        test = os.environ["PYTEST_CURRENT_TEST"].split("::")[-1].split(" ")[0]
        place = self.passed[-1].strip("/").replace("/", "-") or "first"
        path = Path(PICTURES) / f"{test}-{width}-{len(self.passed):02}-{place}.png"
        self.page.screenshot(path=path, full_page=True)

    def leaves(self) -> None:
        faults, self.faults = self.faults, []
        assert not faults, "\n".join(faults)

    def _asked(self, request: Request) -> None:
        self.under_way.add(request)
        place = urlsplit(request.url)
        if place.scheme in ("http", "https", "ws", "wss") and place.hostname not in HERE:
            self.faults.append(f"asked another host: {request.url}")

    def _ended(self, request: Request) -> None:
        self.under_way.discard(request)

    def _answered(self, response: Response) -> None:
        document = response.request.resource_type in ("document", "xhr", "fetch")
        if response.status >= 400 and not (document and response.status in REFUSALS):
            self.faults.append(f"{response.status} for {response.url}")
        self.bytes += int(response.headers.get("content-length", 0))

    def _said(self, message: ConsoleMessage) -> None:
        # a refused page is answered above; everything else that the console complains about is a fault
        if message.type == "error" and "Failed to load resource" not in message.text:
            self.faults.append(f"console: {message.text} ({message.location})")
