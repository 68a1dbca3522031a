"""Who finds which private fact, by any road, against the table in docs/reference/roles.md.

`private_facts/planting.py` puts a marker into each fact. Every reader then fetches every route with its exports and
files, searches, and reads their notices, mails and calendar. A failure names the fact, the reader and the roads.
"""

import re
import sys
from collections import defaultdict
from datetime import date
from inspect import isfunction, signature
from pathlib import Path
from random import Random
from urllib.parse import unquote

import pytest
from django.urls import Resolver404, resolve, reverse
from django.utils import timezone

from config.ui.plan_menu import PlanMenu
from evaluation.base.core.models import Notice
from evaluation.base.roster.models import Membership, User
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.plan.models import Assessment, Plan
from evaluation.work.duty.actions.activities import renew_calendar_address
from evaluation.work.suggestion.models import Suggestion
from tests.architecture.private_facts.crawling import ROUTES, Addresses, codes_of_marked_rows, facts_in, read
from tests.architecture.private_facts.planting import EMPLOYER, MARKERS, MarkedYear, three_deputies
from tests.architecture.test_permissions import _signed_in, accounts_read_once, browser_of  # noqa: F401 - a fixture
from tests.people import make_user
from workflows.notices import mail
from workflows.rehearsal.clock import made_up_time

pytestmark = [pytest.mark.sweep, pytest.mark.first, pytest.mark.gate]
REFERENCE = Path(__file__).resolve().parents[2] / "docs" / "reference"
NAMESAKE = "The employer of a namesake"
ALL, OWN, NONE = "●", "○", "–"
# these have nothing of their own, so they ask only where their colleague has found something
STAND_INS = {"other unit": "unit", "other liaison officer": "liaison officer"}
RULES = ("visible_to", "seen_by", "opened_by")  # how the functions are called that say who reads which rows
FOR_EVERY_ROLE = {
    "congresses_visible_to",
    "groups_visible_to",
    "texts_visible_to",
    "todos_seen_by",
}  # own, or the library


def table(page="roles.md"):
    """Fact → column → mark."""
    written = re.search(r"<!-- facts -->\n(.*?)\n\n", (REFERENCE / page).read_text(), re.DOTALL)[1]
    heading, _line, *rows = ([cell.strip() for cell in line.strip("|").split("|")] for line in written.splitlines())
    return {fact: dict(zip(heading[1:], marks, strict=True)) for fact, *marks in rows}


def test_every_row_of_the_table_has_a_marker_and_both_languages_say_the_same():
    assert list(table()) == list(MARKERS)
    english, chinese = ([list(row.values()) for row in table(page).values()] for page in ("roles.md", "roles.zh-CN.md"))
    assert english == chinese
    assert {mark for row in english for mark in row} == {ALL, OWN, NONE}


@pytest.fixture
def year(transactional_db, tmp_path, monkeypatch):
    monkeypatch.setattr("workflows.rehearsal.ballots.RARE", 0.5)
    monkeypatch.setattr("workflows.rehearsal.world._chosen", three_deputies)
    monkeypatch.setattr("django.test.client.store_rendered_templates", lambda *_args, **_more: None)
    for module in ("evaluation.base.core.papers", "documents.pictures.pdf"):  # what would be converted is read instead
        monkeypatch.setattr(f"{module}.to_pdf", lambda files, **_how: files)
    monkeypatch.setattr(
        "evaluation.outcomes.appraisal.working_out._is_behind", lambda *_facts: False
    )  # the planted scores stay
    chance = Random(2026)  # noqa: S311 - people, choices and the clock; never a secret
    with made_up_time(date(2026, 11, 2), chance) as clock:
        lived = MarkedYear(clock, chance, tmp_path).live()
        User.objects.update(must_change_password=False, password_changed_at=timezone.now())
        yield lived


@pytest.fixture
def menus_read_once(monkeypatch):
    """The crawl moves no stage, so a reader's menu asks the database once for each row. Every page still shows it."""
    kept = {}

    def plan_menu(request, who, path, off):
        menu = PlanMenu(request, who, path, off)
        return kept.setdefault((who.pk, menu.code, *off), menu)

    monkeypatch.setattr("config.ui.navigation.PlanMenu", plan_menu)


def addresses_of(year):
    deputies = [year.subject, year.untold, year.peer, year.on_paper]
    rows = [*deputies, *Meeting.objects.filter(deputies__assessment__in=deputies), *Plan.objects.all()]
    marked = {row.code for row in [*rows, *Suggestion.objects.all(), year.congress]} | codes_of_marked_rows()
    marked |= {*Meeting.objects.exclude(poll_code="").values_list("poll_code", flat=True)}
    marked |= {year.subject.mandate_id, year.deputy.deputy_id, year.deputy.user_id}
    others = {row.code for model in (Assessment, Meeting) for row in model.objects.all()} - {row.code for row in rows}
    return Addresses(marked - others, others)


def by_address(year):
    """(reader, road, facts). Everybody asks each route and its export once, and every address that holds a marker.

    The further addresses of a route are first read by the organiser, who may read every fact.
    """
    addresses, asked = addresses_of(year), set()
    sessions = {name: _signed_in(reader.member) if reader.member else "" for name, reader in year.readers.items()}
    for address in addresses:
        try:
            route = resolve(address.partition("?")[0]).view_name, "format=xlsx" in address
        except Resolver404:  # a code where a number belongs
            continue
        finders = set()
        for name, session in sessions.items():
            if name in STAND_INS and STAND_INS[name] not in finders:
                continue
            response = browser_of(session).get(address)
            assert response.status_code < 500, address
            body, facts = read(response)
            facts -= facts_in(unquote(address).encode())  # a page repeats what it was asked for
            yield name, address, facts | ({NAMESAKE} if EMPLOYER.encode() in body else set())
            finders |= {name} if facts else set()
            if response.status_code == 302:
                addresses.follow(address, f'href="{response["Location"]}"')
            elif response["Content-Type"].startswith("text/html"):
                addresses.follow(address, body.decode())
            if name == "organiser" and not facts:
                is_open = response.status_code == 200
                if response.status_code == 405 or {(route, is_open), (route, True)} & asked:
                    break
                asked.add((route, is_open))
    assert addresses.names == set(ROUTES)


def by_post_and_feed(year):
    """The same for each notice as it is mailed, and for calendars."""
    for name, reader in year.readers.items():
        if reader.member is None:
            continue
        for notice in Notice.objects.filter(user=reader.member.user):
            letter = mail.message(notice, "reader@example.org")
            yield (
                name,
                f"mail {notice.about}",
                facts_in(f"{letter.subject} {letter.body} {letter.alternatives}".encode()),
            )
        feed = reverse("calendar_file", args=[renew_calendar_address(by=reader.member).secret])
        yield name, "calendar", read(browser_of("").get(feed))[1]


def open_to_a_new_role(year):
    """The rules that give any row to a role which nobody has thought of, though it belongs to a group and a unit."""
    links = {"group": year.subject.group, "department": year.member("unit").department}
    member = Membership(pk=10**6, user=make_user("xinren", "辛仁"), congress=year.congress, role="new", **links)
    rules = {
        rule
        for name, module in list(sys.modules.items())
        if name.startswith(("evaluation.", "workflows."))
        for rule in vars(module).values()
        if isfunction(rule) and rule.__name__.endswith(RULES) and rule.__name__ not in FOR_EVERY_ROLE
    }
    assert len(rules) > 20
    for rule in rules:
        arguments = {"year": year.plan.year} if "year" in signature(rule).parameters else {}
        if rule(member, **arguments).exists():
            yield f"{rule.__module__}.{rule.__name__}"


@pytest.mark.timeout(1200)  # some thousand pages, beside the other parts of `make test`
@pytest.mark.usefixtures("accounts_read_once", "menus_read_once", "bare_not_found", "no_own_address")
def test_everybody_finds_what_the_table_says_and_nothing_else(year):
    roads = defaultdict(list)
    for name, road, facts in [*by_address(year), *by_post_and_feed(year)]:
        for fact in facts:
            roads[fact, name].append(road)
    wrong = []
    for fact, marks in table().items():
        for name, reader in year.readers.items():
            may = marks[reader.column] == ALL or (marks[reader.column] == OWN and reader.is_concerned)
            if roads[fact, name] and not may:
                wrong.append(f"LEAK  {fact}: {name} reads it at {' '.join(roads[fact, name][:6])}")
            elif may and not roads[fact, name]:
                wrong.append(f"UNTRUE  {fact}: {name} finds it nowhere")
    assert roads[NAMESAKE, "organiser"]
    wrong += [f"LEAK  {NAMESAKE}: the public reads it at {road}" for road in roads[NAMESAKE, "nobody"]]
    wrong += [f"LEAK  a role that no rule names reads {rule}" for rule in open_to_a_new_role(year)]
    assert not wrong, "\n".join(wrong)
