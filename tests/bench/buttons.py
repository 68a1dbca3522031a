"""How long the clerk of a meeting waits for each button, while thirty others follow the meeting.

    python -m tests.bench.buttons

A meeting of a standing committee on one computer, as `manage.py serve` starts it with SQLite: thirty clients ask for
the wall every second. A time is that of the press and of the page that comes after it, as the clerk waits for both.
"""

import os
import sys
import tempfile
import time
from contextlib import contextmanager
from http.client import HTTPConnection
from pathlib import Path
from threading import Event, Thread
from typing import TYPE_CHECKING
from urllib.parse import urlencode

import django

from tests.throwaway import free_port

if TYPE_CHECKING:
    from collections.abc import Iterator

    from tests.evaluation.cycle.meeting.hall import Hall

CLIENTS, VOTERS, LIMIT = 30, 30, 0.5


@contextmanager
def followed(port: int, path: str) -> Iterator[None]:
    """Thirty clients look at the page every second, not all at the same moment."""
    over = Event()

    def follow(number: int) -> None:
        over.wait(number / CLIENTS)
        while not over.is_set():
            asked = time.monotonic()
            HTTP(port).get(path)
            over.wait(max(0, 1 - (time.monotonic() - asked)))

    clients = [Thread(target=follow, args=[number]) for number in range(CLIENTS)]
    for client in clients:
        client.start()
    yield
    over.set()
    for client in clients:
        client.join()


class HTTP:
    def __init__(self, port: int, cookies: str = "") -> None:
        self.port, self.headers = port, {"Cookie": cookies} if cookies else {}

    def ask(self, method: str, path: str, **data: object) -> tuple[int, str]:
        connection = HTTPConnection("127.0.0.1", self.port, timeout=60)
        token = "t" * 32
        headers = {"Content-Type": "application/x-www-form-urlencoded", "X-CSRFToken": token}
        headers["Cookie"] = f"{self.headers.get('Cookie', '')}; csrftoken={token}"
        connection.request(method, path, urlencode(data) if data else None, headers)
        answer = connection.getresponse()
        page = answer.read().decode()
        connection.close()
        return answer.status, page

    def get(self, path: str) -> str:
        return self.ask("GET", path)[1]


def buttons(here: Hall, clerk: HTTP) -> Iterator[tuple[str, float]]:
    """Each button of the run sheet in its order, with the seconds until the next page is there."""
    from django.urls import reverse  # noqa: PLC0415 - after django.setup()

    from evaluation.cycle.meeting.queries import agenda_of  # noqa: PLC0415
    from tests.evaluation.cycle.meeting.hall import PIN  # noqa: PLC0415
    from voting.states import Role  # noqa: PLC0415

    code = here.meeting.code
    sheet = reverse("run_sheet", args=[code])

    def press(words: str, name: str, *more: object, **data: object) -> tuple[str, float]:
        begun = time.monotonic()
        status, page = clerk.ask("POST", reverse(name, args=[code, *more]), **data)
        assert status == 302, f"{words}: {status} {page}"
        clerk.get(sheet)
        return words, time.monotonic() - begun

    def step(key: str) -> tuple[str, float]:
        return press(key, "do_step", step=key)

    here.arrive()
    yield step("sign_in")
    yield step("quorum")
    people = [person for person in here.voters if not person.reports][-2:]
    rows = zip(people, (Role.CHIEF, Role.SCRUTINEER), strict=True)
    enrolled = {
        f"s{row}-{field}": value
        for row, (person, office) in enumerate(rows)
        for field, value in (("attendee", person.pk), ("office", office), ("pin", PIN), ("no_relative", "on"))
    }
    yield press("enrol scrutineers", "agree_scrutineers", **enrolled)
    yield step("scrutineers")
    yield step("box")
    for place in agenda_of(here.meeting):
        yield press("start the clock", "start_clock", place.order)
        yield press("stop the clock", "stop_clock", place.order)
        yield step(f"report:{place.order}")
    yield step("questions")
    yield press("everybody has drawn", "hand_out_slips")
    yield step("slips")
    first, second = here.poll.officers.order_by("pk")[:2]
    one = {"officer1": first.pk, "pin1": PIN}
    two = one | {"officer2": second.pk, "pin2": PIN}
    yield press("open the vote", "officers_action", **two)
    here.cast(*["00"] * VOTERS)
    yield press("end the vote", "officers_action", **one)
    here.destroy_the_rest()
    yield press("open the box and count", "officers_action", **two)
    yield press("certify", "officers_action", **two)
    yield press("announce the results", "announce_results", back="run_sheet")


def main() -> int:
    with tempfile.TemporaryDirectory(prefix="duty-bench-") as folder:
        os.environ |= {"DATA_DIR": folder, "DJANGO_SETTINGS_MODULE": "config.settings"}
        django.setup()
        from django.core.management import call_command  # noqa: PLC0415 - after django.setup()
        from django.urls import reverse  # noqa: PLC0415

        from tests.config.serving.test_serve import Site  # noqa: PLC0415
        from tests.evaluation.cycle.meeting.hall import Hall  # noqa: PLC0415
        from tests.people import make_people, sign_in  # noqa: PLC0415

        call_command("migrate", verbosity=0)
        here = Hall.make(make_people(), "county", VOTERS).prepare().call(VOTERS + 3)
        session = sign_in(here.by).cookies["sessionid"].value
        site = Site(Path(folder), free_port())
        try:
            site.wait_until_it_serves()
            with followed(site.port, reverse("wall_now", args=[here.meeting.code])):
                slow = 0
                for words, seconds in buttons(here, HTTP(site.port, f"sessionid={session}")):
                    slow += seconds > LIMIT
                    print(f"{seconds * 1000:6.0f} ms  {words}")  # noqa: T201 - the result
        finally:
            site.process.terminate()
            site.rest()
    print(f"{slow} buttons take longer than {LIMIT} s")  # noqa: T201
    return slow > 0


if __name__ == "__main__":
    sys.exit(main())
