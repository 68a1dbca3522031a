"""A ballot cast in WebKit, the engine of every browser on an iPhone: `make webkit`.

Needs Debian's webkit2gtk-driver, xvfb and xauth. Playwright drives only its own builds, so this speaks WebDriver.
"""

import json
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from http.client import HTTPConnection

import pytest

from tests.throwaway import free_port
from tests.voting.hall import Hall, make_poll
from voting.models.ballot import Envelope
from voting.queries.results import book_bytes

PATIENCE = 60  # seconds


class WebKit:
    def __init__(self, port: int) -> None:
        self.port, self.session = port, "/session"

    def ask(self, path: str, body: dict | None = None, method: str = "POST"):
        connection = HTTPConnection("127.0.0.1", self.port, timeout=PATIENCE)
        try:
            connection.request(method, self.session + path, json.dumps(body or {}) if method == "POST" else None)
            answer = connection.getresponse()
            value = json.load(answer)["value"]
        finally:
            connection.close()
        if answer.status != 200:
            raise ConnectionError(value)
        return value

    def evaluate(self, expression: str):
        return self.ask("/execute/sync", {"script": f"return {expression}", "args": []})

    def tap(self, selector: str) -> None:
        time.sleep(0.7)  # the page is still moving to the next name
        [element] = self.ask("/element", {"using": "css selector", "value": selector}).values()
        self.ask(f"/element/{element}/click")


def eventually(attempt: Callable[[], object]):
    deadline = time.monotonic() + PATIENCE
    while time.monotonic() < deadline:
        with suppress(ConnectionRefusedError):
            if result := attempt():
                return result
        time.sleep(0.2)
    raise TimeoutError


@pytest.fixture
def webkit() -> Iterator[WebKit]:
    browser = WebKit(free_port())
    with subprocess.Popen(["WebKitWebDriver", "--host=127.0.0.1", f"--port={browser.port}"]) as driver:
        try:
            browser.session += "/" + eventually(lambda: browser.ask("", {"capabilities": {}}))["sessionId"]
            yield browser
            browser.ask("", method="DELETE")
        finally:
            driver.terminate()


@pytest.mark.django_db(transaction=True)
def test_a_ballot_is_sealed_in_webkit_and_counted(webkit: WebKit, live_server, settings, tmp_path) -> None:
    settings.DATA_DIR = tmp_path
    room = Hall(make_poll(questions=3)).enrol().print().hand_out(30).open()
    webkit.ask("/url", {"url": f"{live_server.url}/v/{room.poll.code}/?lang=zh-hans#{room.slips[0]}"})
    assert "版本过低" not in webkit.evaluate("document.body.innerText")
    for question, grade in ((1, 1), (2, 3), (3, 2)):
        webkit.tap(f"#q{question} label:nth-of-type({grade}) input")
    webkit.tap("#send")
    eventually(lambda: "测评票已投入票箱" in webkit.evaluate("document.body.innerText"))
    trackers = webkit.evaluate("[...document.querySelectorAll('#trackers code')].map((code) => code.textContent)")
    assert (len(trackers), Envelope.objects.count()) == (3, 1)

    for slip in room.slips[1:10]:
        room.cast(slip, "000")
    room.close().count().certify().announce()
    assert all(tracker in book_bytes(room.poll).decode() for tracker in trackers)
    webkit.ask("/url", {"url": f"{live_server.url}/v/{room.poll.code}/book/?lang=zh-hans"})
    [field] = webkit.ask("/element", {"using": "css selector", "value": "main input, main textarea"}).values()
    webkit.ask(f"/element/{field}/value", {"text": " ".join(trackers)})
    counted = "[...document.querySelectorAll('#found strong')].map((mark) => mark.textContent)"
    eventually(lambda: len(webkit.evaluate(counted)) == 3)
    assert webkit.evaluate(counted) == ["代表1 满意", "代表2 不满意", "代表3 基本满意"]
