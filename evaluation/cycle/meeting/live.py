"""The pages of a meeting ask every second whether something has happened. Mostly nothing has: all halls together are
answered from one look at the database, before sessions and everything else.
"""

import re
from collections.abc import Callable, Sequence
from threading import Lock
from time import monotonic

from django.conf import settings
from django.db import connection
from django.http import HttpRequest, HttpResponse
from django.utils import timezone

from documents.disk import is_short_of_room
from evaluation.cycle.meeting.models import Meeting
from voting.queries.figures import versions_of_polls

_VERSIONS = f"SELECT code, lock_version, wall_page, poll_code FROM {Meeting._meta.db_table} WHERE code IN "  # noqa: S608, SLF001 - our own table
ASKS = re.compile(r"/(?:wall|meetings)/(?P<code>\w+)/(?:run/)?now/")


def version_of(code: str) -> str:
    """Changes with every action, every ballot and every page that the clerk turns; "" for no meeting."""
    return _versions_of([code]).get(code, "")


def version_shown(meeting: Meeting) -> str:
    """That of a page made from this row. With a newer one the page would never learn what happened in between."""
    return _with_polls([(meeting.code, meeting.lock_version, meeting.wall_page, meeting.poll_code)])[meeting.code]


def _versions_of(codes: Sequence[str]) -> dict[str, str]:
    with connection.cursor() as cursor:  # a third of the time of the ORM
        cursor.execute(f"{_VERSIONS} ({', '.join(['%s'] * len(codes))})", codes)
        return _with_polls(cursor.fetchall())


def _with_polls(rows: Sequence[tuple[str, int, object, str]]) -> dict[str, str]:
    polls = versions_of_polls([poll for _code, _version, _page, poll in rows if poll])
    disk = ".full" if is_short_of_room() else ""  # on a full disk no ballot arrives that would change the version
    return {code: f"{version}.{page}.{polls.get(poll, '')}{disk}" for code, version, page, poll in rows}


class Versions:
    """Those of all meetings whose pages ask. One thread reads them anew, the others go on with what is known."""

    LEFT = 60.0  # seconds after which a page that asked no more is closed

    def __init__(self) -> None:
        self._known: dict[str, str] = {}
        self._asked: dict[str, float] = {}
        self._read_at = 0.0
        self._reading = Lock()

    def latest(self, code: str) -> str:
        now = monotonic()
        if code not in self._known:
            if not (version := version_of(code)):
                return ""  # anybody may ask for anything: nothing of it is remembered
            self._known[code], self._asked[code] = version, now
            return version
        self._asked[code] = now
        if now - self._read_at >= settings.LIVE_PAGES_SECONDS and self._reading.acquire(blocking=False):
            try:
                asked = [one for one, at in self._asked.copy().items() if now - at < self.LEFT]
                self._known, self._read_at = _versions_of(asked), now
                self._asked = {one: at for one, at in self._asked.copy().items() if one in self._known}
            finally:
                self._reading.release()
        return self._known.get(code, "")


def timed(response: HttpResponse) -> HttpResponse:
    """Adds the server's time in milliseconds: a clock on a page goes by it, not by its own device."""
    response["X-Server-Time"] = str(int(timezone.now().timestamp() * 1000))
    return response


class NothingNew:
    """Answers a page that shows the present version (204). Who may see more is asked as soon as there is more."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response, self.versions = get_response, Versions()

    def __call__(self, request: HttpRequest) -> HttpResponse:
        asks = ASKS.fullmatch(request.path_info)
        if asks and (shown := request.GET.get("version")) and shown == self.versions.latest(asks["code"]):
            answer = timed(HttpResponse(status=204))
            answer["Cache-Control"] = "no-store"
            return answer
        return self.get_response(request)
