"""No button and no export link does nothing, on the pages of a lived year, a single meeting and a review."""

from datetime import date
from random import Random

import pytest
import time_machine
from django.urls import reverse

from evaluation.base.roster.models import Congress, User
from tests.e2e.pressing import Control, controls_within_reach, database_kept, fault_of
from tests.evaluation.cycle.ballots.counted import record
from tests.evaluation.cycle.single.typed import day, hold
from tests.people import PASSWORD, sign_in
from workflows.rehearsal.clock import made_up_time
from workflows.rehearsal.play import play
from workflows.rehearsal.world import OFFICES
from workflows.rehearsal.year import BEGINS, begin

pytestmark = [
    pytest.mark.sweep,
    pytest.mark.first,
    pytest.mark.timeout(1200),
    # the page of the hall looks up this computer's own address by a UDP socket that sends nothing
    pytest.mark.allow_hosts(["127.0.0.1", "::1", "localhost", "192.0.2.1", "10.255.255.255"]),
]


@pytest.fixture(autouse=True)
def _no_libreoffice(monkeypatch):
    """It needs seconds to start, and `test_every_page.py` lets it convert."""
    for module in ("evaluation.base.core.papers", "documents.pictures.pdf"):
        monkeypatch.setattr(f"{module}.to_pdf", lambda files, **_how: [b"%PDF-1.7"] * len(files))


@pytest.fixture
def press_all(desk):
    """`press_all(who)` presses what they can reach and nobody has pressed. Returns the words of those controls."""
    faults, seen = [], set()

    def press(who, start="/"):
        controls, visitor, pressed = (
            list(controls_within_reach(sign_in(who), seen, start)),
            desk(who, first_visit=True),
            [],
        )
        cookies = visitor.page.context.cookies()
        with database_kept() as put_back:
            for control in controls:
                fault = fault_of(visitor.page, visitor.home, control)
                pressed += [] if fault is None else [control.words]
                faults.extend([f"{control.path}: “{control.words}” {fault}"] if fault else [])
                put_back()
                visitor.page.context.clear_cookies()
                visitor.page.context.add_cookies(cookies)
        return pressed

    yield press
    assert not faults, "\n".join(faults)


def test_in_a_lived_year(rehearsed, press_all):
    pressed = []
    for until in ("report.draft", "report.review", "cycle.meeting", "rectification.sign_off", ""):
        year = rehearsed(until)
        Congress.objects.update(areas=None)  # the menu leads to every area, also to those without data
        for role in ("organiser", "deputy"):
            pressed += press_all(year.people[role])
    assert len(pressed) > 150
    assert {"帮我起个头", "填入履职记录", "导出为Excel表格"} <= set(pressed)


def test_in_a_single_meeting(people, transactional_db, press_all):
    clerk = sign_in(people.insider)
    meeting = hold(clerk, day=day(0), reporting="柳承安、石晚晴", rule="majority")
    start = reverse("single_meeting", args=[meeting.code])
    pressed = press_all(people.insider, start)
    record(clerk, meeting, 28, (20, 5, 3), (4, 7, 17))
    assert "导出为Excel表格" in press_all(people.insider, start)
    assert len(pressed) > 8


def test_in_a_review(transactional_db, press_all, tmp_path):
    chance = Random(1)  # noqa: S311 - people, choices and the clock; never a secret
    with made_up_time(date(2026, *BEGINS["departments"]), chance) as clock:
        world = begin(OFFICES["departments"], clock, chance, tmp_path, PASSWORD)
        play(world, until="review.rate_again")
        User.objects.update(must_change_password=False, password_changed_at=clock.now)
        now = clock.now
    with time_machine.travel(now, tick=True):
        assert len(press_all(world.organiser, reverse("review", args=[world.plan.code]))) > 20


@pytest.mark.parametrize(
    "dead", ['<a href="?format=xlsx">导出</a>', '<button type="button">按</button>', "<form><button>按</button></form>"]
)
def test_a_dead_control_is_noticed(desk, transactional_db, dead, monkeypatch):
    monkeypatch.setattr("tests.e2e.pressing.PATIENCE", 500)
    visitor = desk()
    visitor.page.route("**/dead/**", lambda route: route.fulfill(body=dead, content_type="text/html; charset=utf-8"))
    assert fault_of(visitor.page, visitor.home, Control("/dead/", 0, "")) == "does nothing"
