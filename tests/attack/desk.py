"""Two tellers type paper ballots into the real web server."""

from collections.abc import Callable
from http.client import HTTPConnection
from urllib.parse import urlencode

from django.http import HttpRequest, HttpResponse

from tests.voting.hall import PIN
from tests.voting.installation import Vote, Web
from voting.access import StaffAccess
from voting.hooks import STAFF_ACCESS, VOCABULARY

HEADERS = {"Content-Type": "application/x-www-form-urlencoded"}


def staffed(get_response: Callable[[HttpRequest], HttpResponse]) -> Callable[[HttpRequest], HttpResponse]:
    """Middleware: whoever asks is on the staff."""
    VOCABULARY.clear()  # this database has no meetings
    STAFF_ACCESS.clear()
    STAFF_ACCESS.default = lambda _request, _poll: StaffAccess(may_operate=True)
    return get_response


def enter_paper(web: Web, vote: Vote, teller: int, ballots: int) -> list[str]:
    """Returns what was sent for each ballot."""
    cookie, sent = post(web, vote, urlencode({"officer": teller, "pin": PIN})), []
    for number in range(1, ballots + 1):
        sent.append(urlencode({"number": number, "q1": 1, "q2": 2, "q3": 3}))
        post(web, vote, sent[-1], cookie)
    return sent


def post(web: Web, vote: Vote, body: str, cookie: str = "") -> str:
    line = HTTPConnection("127.0.0.1", web.port, timeout=60)
    line.request("POST", f"/votes/{vote.code}/paper/", body, {**HEADERS, "Cookie": cookie})
    answer = line.getresponse()
    assert answer.status == 302, answer.read().decode()
    line.close()
    return answer.getheader("Set-Cookie", "").partition(";")[0]
