"""Who may open which address: every URL × person × congress against tables written by hand.

Each stage has a module `tests/architecture/permissions/<stage>.py` with

- `TABLE`: a line for each URL name and method, with the status that each person gets, in the order of `COLUMNS`:

      # name    method insider leader o_lead deputy o_dep collect teller presid admin | strang s_dep superi | nobody
      deputies  GET    200     200    200    404    404   200     404    200    200   | 200    404   200    | in

  `in` means: sent to the sign-in. `set` means: sent elsewhere (302). A single word instead of thirteen stands for
  everybody. A method without a line of its own must be closed to all: 404 or 405, and `in` for nobody.
- `arguments(people)`: URL name → the keyword arguments of the address, for names that need some. It may make rows;
  the objects are to be those of the town of Qinghe, so that the strangers' columns prove something. A posted form
  comes from `posted(people)`, name → data, where an empty form would prove nothing.

A handling unit, a liaison officer and an auditor have their columns in `permissions/narrow_roles.txt`. An address
without a line there must be closed to them, or answer them as it answers a deputy of another office.

Every probe is rolled back, so lines do not disturb each other. A URL without a line fails this test.
"""

import importlib
import pickle
import time
from collections.abc import Iterator
from copy import deepcopy
from functools import cache
from pathlib import Path
from types import ModuleType
from typing import Any

import pytest
from django.conf import settings
from django.contrib.sessions.backends.db import SessionStore
from django.db import transaction
from django.test import Client
from django.urls import URLPattern, URLResolver, get_resolver, reverse
from django.utils.http import urlencode

from evaluation.base.roster.backend import BACKEND, Accounts
from evaluation.base.roster.middleware import SEEN
from evaluation.base.roster.models import Department, Membership
from evaluation.base.roster.states import Role
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.meeting.transitions import AtMeeting, accounts_for
from tests.people import People, join, make_user

pytestmark = [pytest.mark.sweep, pytest.mark.gate]
HERE = Path(__file__).parent / "permissions"
COLUMNS = (
    "insider",
    "colleague",
    "other_leader",
    "deputy",
    "other_deputy",
    "collector",
    "teller",
    "presidium",
    "administrator",
    "stranger",
    "strange_deputy",
    "superior",
    "nobody",
)
NARROW = ("unit", "liaison_officer", "auditor")
REFUSED = ("403", "404", "405")
CLOSED = ("404", "405")
MIGHTY = ("insider", "administrator", "nobody")  # what is closed to these is closed to all
STAGES = sorted(path.stem for path in HERE.glob("*.py"))
SESSIONS: dict[str | None, dict[str, Any]] = {}  # as they were saved, by key


def table_of(module: ModuleType) -> dict[tuple[str, str], dict[str, str]]:
    """(URL name, method) → person → expected word."""
    rows = {}
    for line in module.TABLE.splitlines():
        name, method, *words = line.replace("|", " ").split() or ["#", ""]
        if name.startswith("#"):
            continue
        words = words * len(COLUMNS) if len(words) == 1 else words
        assert len(words) == len(COLUMNS), f"{name} {method}: {len(words)} words for {len(COLUMNS)} people"
        assert (name, method) not in rows, f"{name} {method} stands there twice"
        rows[name, method] = dict(zip(COLUMNS, words, strict=True))
    return rows


@cache
def narrow_table() -> dict[tuple[str, str], dict[str, str]]:
    lines = [line.split() for line in (HERE / "narrow_roles.txt").read_text().splitlines() if line[:1].isalpha()]
    return {(name, method): dict(zip(NARROW, words, strict=True)) for name, method, *words in lines}


def allowed_answers(name: str, method: str, row: dict[str, str] | None) -> dict[str, tuple[str, ...]]:
    """Person → the statuses that they may get."""
    if row is None:
        return {who: (*CLOSED, "in") if who == "nobody" else CLOSED for who in MIGHTY}
    written = narrow_table().get((name, method), {})
    usual = (*REFUSED, row["strange_deputy"])
    narrow = {who: usual if written.get(who, "-") == "-" else (written[who],) for who in NARROW}
    return {who: (word,) for who, word in row.items()} | narrow


def sessions_of(people: People) -> dict[str, str]:
    """One for each column. The unit handles nothing, and the liaison officer has no station."""
    unit = Department.objects.create(congress=people.town, name="档案局")
    narrow = (
        join(make_user("danwei", "单威"), people.town, Role.DEPARTMENT, department=unit),
        join(make_user("lianluo", "连珞"), people.town, Role.KEEPER),
        join(make_user("shenji", "沈纪"), people.town, Role.AUDITOR),
    )
    return {who: _poll(people, who) for who in COLUMNS} | dict(zip(NARROW, map(_signed_in, narrow), strict=True))


def names_of(resolver: URLResolver, prefix: str = "") -> Iterator[tuple[str, str]]:
    """(address, name with its namespace) of every URL that the product answers."""
    for pattern in resolver.url_patterns:
        address = prefix + str(pattern.pattern)
        if isinstance(pattern, URLPattern):
            yield address, pattern.name or ""
        else:
            inner = f"{pattern.namespace}:" if pattern.namespace else ""
            yield from ((a, inner + name if name else "") for a, name in names_of(pattern, address))


def tables() -> dict[str, dict[tuple[str, str], dict[str, str]]]:
    return {stage: table_of(importlib.import_module(f"tests.architecture.permissions.{stage}")) for stage in STAGES}


def test_every_address_has_a_name_and_a_line() -> None:
    walked = list(names_of(get_resolver()))
    assert [address for address, name in walked if not name] == [], "addresses without a name"
    written = {name for table in tables().values() for name, _method in table}
    names = {name for _address, name in walked}
    assert names - written == set(), "addresses without a line in a permission table"
    assert written - names == set(), "lines for addresses that do not exist"
    assert {name for name, _method in narrow_table()} <= names, "lines in narrow_roles.txt without an address"


@pytest.fixture
def accounts_read_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """Every probe begins on the same rows, so it gets a copy of the session, account and roles as they stand there."""
    load = SessionStore.load
    monkeypatch.setattr(SessionStore, "load", lambda self: deepcopy(SESSIONS.get(self.session_key)) or load(self))
    read = Accounts().get_user
    kept = cache(lambda user_id: pickle.dumps(read(user_id)))
    monkeypatch.setattr(Accounts, "get_user", lambda _self, user_id: pickle.loads(kept(user_id)))  # noqa: S301 - our own


@pytest.mark.usefixtures("unrendered", "accounts_read_once")
@pytest.mark.parametrize("stage", STAGES)
def test_everybody_gets_what_the_table_says(people: People, stage: str) -> None:
    module = importlib.import_module(f"tests.architecture.permissions.{stage}")
    arguments: dict[str, dict[str, Any]] = module.arguments(people) if hasattr(module, "arguments") else {}
    posted: dict[str, dict[str, Any]] = module.posted(people) if hasattr(module, "posted") else {}
    table = table_of(module)
    sessions = sessions_of(people)
    wrong = []
    for name in dict.fromkeys(name for name, _method in table):
        address = reverse(name, kwargs=arguments.get(name))
        for method in ("GET", "POST"):
            for who, wanted in allowed_answers(name, method, table.get((name, method))).items():
                got = _probe(address, method, sessions[who], posted.get(name, {}))
                if got not in wanted:
                    wrong.append(f"{method} {name} as {who}: {got}, the table says {' or '.join(wanted)}")
    assert not wrong, "\n".join(wrong)


@pytest.fixture
def substitutes_found_once(monkeypatch: pytest.MonkeyPatch) -> None:
    """A refusal names who can do it instead: slow to find out, and the same for everybody who is refused."""
    found: dict[object, list[Membership]] = {}

    def find(transition: AtMeeting, meeting: Meeting) -> list[Membership]:
        key = transition.name, meeting.pk
        return found.get(key) or found.setdefault(key, accounts_for(transition, meeting))

    monkeypatch.setattr("evaluation.cycle.meeting.transitions.accounts_for", find)


@pytest.mark.usefixtures("unrendered", "accounts_read_once", "substitutes_found_once")
@pytest.mark.parametrize("stage", ["meeting", "voting", "result", "archive"])
def test_whoever_is_evaluated_gets_no_staff_page_of_the_meeting_or_its_vote(people: People, stage: str) -> None:
    """In whatever role, or with a second account: nothing opens that is not open to every deputy on the agenda."""
    module = importlib.import_module(f"tests.architecture.permissions.{stage}")
    arguments: dict[str, dict[str, Any]] = module.arguments(people)
    posted: dict[str, dict[str, Any]] = module.posted(people)
    agendas = Meeting.objects.filter(deputies__assessment__mandate=people.deputy_mandate)
    codes = {code for pair in agendas.values_list("code", "poll_code") for code in pair}
    of_the_meeting = [name for name, given in arguments.items() if given.get("code") in codes]
    assert of_the_meeting
    deputy = _signed_in(people.deputy)
    others = {str(who): _signed_in(who) for who in _other_roles_of(people)}
    opened = []
    for name in of_the_meeting:
        address = reverse(name, kwargs=arguments[name])
        for method in ("GET", "POST"):
            data = posted.get(name, {})
            allowed = {"403", *CLOSED, _probe(address, method, deputy, data)}
            opened += [
                f"{method} {name} as {who}: {got}"
                for who, session in others.items()
                if (got := _probe(address, method, session, data)) not in allowed
            ]
    assert not opened, "\n".join(opened)


def _other_roles_of(people: People) -> Iterator[Membership]:
    """The deputy in every other role, and a second account of the same name in the one that leads meetings."""
    second = make_user("tangxiaoxi2", people.deputy.user.name)
    roles = [(people.deputy.user, role) for role in set(Role) - {Role.DEPUTY, Role.SYSTEM}]
    for user, role in [*roles, (second, Role.ORGANISER)]:
        yield join(user, people.town, role, group=people.first_group)


def _poll(people: People, who: str) -> str:
    return "" if who == "nobody" else _signed_in(getattr(people, who))


def _signed_in(who: Membership) -> str:
    client = Client()
    client.force_login(who.user, backend=BACKEND)
    session = client.session
    session["membership"] = who.pk
    session[SEEN] = int(time.time())  # or every probe would write it
    session.save()
    SESSIONS[session.session_key] = dict(session.items())
    return str(session.session_key)


CLIENT = Client()  # its chain of middleware is built once


def browser_of(session: str) -> Client:
    """Somebody at a fresh browser; "" is nobody."""
    CLIENT.cookies.clear()
    if session:
        CLIENT.cookies[settings.SESSION_COOKIE_NAME] = session
    return CLIENT


def _probe(address: str, method: str, session: str, data: dict[str, Any]) -> str:
    """The status as the tables write it; whatever the visit changed is rolled back."""
    client = browser_of(session)
    with transaction.atomic():
        answer = client.get(address) if method == "GET" else _post(client, address, data)
        transaction.set_rollback(True)
    for close in getattr(answer, "_resource_closers", ()):  # answer.close() would close the test's database too
        close()
    if answer.status_code == 302:
        return "in" if answer.headers["Location"].startswith(reverse("sign_in")) else "set"
    return str(answer.status_code)


def _post(client: Client, address: str, data: dict[str, Any]) -> Any:
    """As a browser would: the encoding for files only where there is one."""
    if any(hasattr(value, "read") for value in data.values()):
        return client.post(address, data)
    return client.post(address, urlencode(data, doseq=True), content_type="application/x-www-form-urlencoded")
