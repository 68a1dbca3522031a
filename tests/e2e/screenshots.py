"""`make screenshots`: the pictures of the documentation, from a rehearsed year, for desk and phone, in both languages.

Run by name, not collected with the tests. Every page passes the checks of the end-to-end tests on its way.
"""

import os
import subprocess
from collections.abc import Callable
from dataclasses import dataclass, replace
from io import BytesIO
from pathlib import Path
from typing import Any

import pytest
from django.conf import LazySettings
from django.urls import reverse
from django.utils import timezone
from PIL import Image
from playwright.sync_api import expect
from pytest_django.live_server_helper import LiveServer

from documents.conversion.libreoffice import to_pdf
from documents.facts import KINDS, Letter
from documents.papers import render
from documents.samples import sample
from documents.statements.mandates import Departure
from evaluation.cycle.archive.style.house_style import usual_masthead
from evaluation.cycle.meeting.actions.run_sheet import start_clock, stop_clock
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.result.actions import announce_results
from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.e2e.givens import REPORT
from tests.evaluation.cycle.meeting.hall import Hall
from tests.factories import make_plan
from tests.people import People
from tests.voting.hall import PIN, make_poll
from tests.voting.hall import Hall as Vote
from tests.year import Year
from voting.actions.cast_ballot import _cached_polls
from voting.actions.end_casting import end_casting

FOLDER = Path(os.environ.get("GALLERY", Path(__file__).parents[2] / "docs" / "pictures"))
COLOURS = 48  # calm pages need few; a picture stays under 60 KB
TALLEST = {"desk": 1600, "phone": 1600}


@dataclass(frozen=True)
class Shot:
    """One picture: where the year stands, who looks at what, on which screens."""

    name: str
    until: str
    role: str
    path: Callable[[Year], str]
    screens: tuple[str, ...] = ("desk", "phone")
    typed: str = ""  # into the first field, before the picture is taken


def _one(year: Year) -> str:
    first = year.world.plan.assessments.order_by("pk").first()
    assert first is not None
    return first.code


def _other(year: Year) -> str:
    """Not the leader's own."""
    return year.world.plan.assessments.order_by("pk")[1].code


def _meeting(year: Year) -> str:
    first = year.world.plan.meetings.order_by("pk").first()
    assert first is not None
    return first.code


def _page(name: str, *arguments: Callable[[Year], str]) -> Callable[[Year], str]:
    return lambda year: reverse(name, args=[argument(year) for argument in arguments])


def _of_plan(name: str) -> Callable[[Year], str]:
    return lambda year: reverse(name, args=[year.world.plan.code])


SHOTS = (
    Shot("my-todos", "report.review", "group_leader", _page("my_todos")),
    Shot("year", "rectification.carry_out", "organiser", _of_plan("year_of")),
    Shot("year-in-pictures", "rectification.carry_out", "organiser", _of_plan("year_charts"), ("desk",)),
    Shot("results", "rectification.carry_out", "organiser", _page("results", _meeting), ("desk",)),
    Shot("result", "rectification.carry_out", "deputy", _page("result", _one), ("phone",)),
    Shot("components", "report.review", "organiser", _page("components"), ("desk",)),
    Shot("reports", "report.review", "group_leader", _page("list_reports")),
    Shot("write-report", "report.draft", "deputy", _page("write_report", _one), typed=REPORT),
    Shot("review-report", "report.review", "group_leader", _page("review_report", _other), ("desk",)),
    Shot("deputies", "report.review", "organiser", _page("deputies")),
    Shot("opinions", "cycle.ready", "organiser", _page("list_opinions")),
    Shot("rectification", "rectification.carry_out", "deputy", _page("list_items")),
    Shot("papers", "", "organiser", _of_plan("list_papers"), ("desk",)),
    Shot("archive", "", "organiser", _of_plan("archive"), ("desk",)),
)


@pytest.mark.parametrize("until", sorted({shot.until for shot in SHOTS}))
def test_pictures(until: str, rehearsed: Callable[[str], Year], desk: Opens, phone: Opens) -> None:
    year = rehearsed(until)
    screens = {"desk": desk, "phone": phone}
    for shot in (shot for shot in SHOTS if shot.until == until):
        for screen in shot.screens:
            for language in ("zh-hans", "en"):
                visitor = screens[screen](year.people[shot.role], language=language).opens(shot.path(year))
                if shot.typed:
                    visitor.page.locator("textarea").first.fill(shot.typed)
                    expect(visitor.page.locator(".counter strong")).not_to_have_text("0")
                _keep(visitor, f"{shot.name}-{screen}-{language[:2]}.png", TALLEST[screen])


BALLOTS = ("00", "00", "00", "00", "01", "01", "02", "10", "11", "1-")
VOTERS = 12


@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_pictures_of_the_hall(
    language: str,
    settings: LazySettings,
    tmp_path: Path,
    people: People,
    live_server: LiveServer,
    desk: Opens,
    phone: Opens,
) -> None:
    """The clerk's run sheet, the wall and a voter's telephone, from the first speech to the result."""
    settings.DATA_DIR = tmp_path
    _cached_polls.clear()
    here = Hall.make(people, "county", VOTERS)
    here.meeting.hall_address = live_server.url
    here.meeting.save()
    here.prepare().call(VOTERS).arrive().do("sign_in", "quorum").enrol().do("scrutineers", "box")
    start_clock(agenda_item=here.place(), by=here.by)
    short = language[:2]
    wall = desk(language=language).opens(f"/wall/{here.meeting.code}/")
    clerk = desk(people.insider, language=language).opens(f"/meetings/{here.meeting.code}/run/")
    _keep(clerk, f"run-sheet-desk-{short}.png", TALLEST["desk"])
    clerk.page.close()
    _keep(wall, f"wall-speech-desk-{short}.png", TALLEST["desk"])
    stop_clock(agenda_item=here.place(), by=here.by)
    here.speak_on().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.cast(*BALLOTS[:7])
    voter = phone(language=language).opens(f"/v/{here.poll.code}/?lang={language}#{here.slips[-1]}")
    _keep(voter, f"ballot-phone-{short}.png", TALLEST["phone"])
    expect(wall.page.locator("#scene")).to_contain_text("7")
    _keep(wall, f"wall-vote-desk-{short}.png", TALLEST["desk"])
    here.cast(*BALLOTS[7:], after=7).count().certify()
    announce_results(meeting=here.meeting, by=here.by)
    expect(wall.page.locator("#scene tbody tr")).to_have_count(2)
    _keep(wall, f"wall-result-desk-{short}.png", TALLEST["desk"])
    _cached_polls.clear()


@pytest.mark.parametrize("language", ["zh-hans", "en"])
def test_pictures_of_a_teller(
    language: str, settings: LazySettings, tmp_path: Path, people: People, transactional_db: None, desk: Opens
) -> None:
    """A teller types the paper ballots, one key a row."""
    settings.DATA_DIR = tmp_path
    _cached_polls.clear()
    poll = make_poll()
    Meeting.objects.create(plan=make_plan(people.town), title=poll.title, starts_at=timezone.now(), poll_code=poll.code)
    room = Vote(poll).enrol().print(paper=10).hand_out(20, 8).open()
    for slip in room.slips[:20]:
        room.cast(slip, "000")
    end_casting(poll=poll, by=room.host, paper_issued=8, paper_returned=8)
    teller = desk(people.insider, language=language).opens(f"/votes/{poll.code}/paper/")
    teller.page.locator("#id_officer").select_option(value=str(poll.officers.get(name="计一").pk))
    teller.page.locator("#id_pin").fill(PIN)
    teller.page.locator("main .primary").first.click()
    teller.page.wait_for_load_state("load")
    for key in "12":
        teller.page.keyboard.press(key)
    _keep(teller.looks(), f"tellers-desk-{language[:2]}.png", TALLEST["desk"])
    _cached_polls.clear()


UPWARD = {"reporter": "云岭镇人大主席团", "addressee": "江湾区人大常委会", "deferred": (), "withdrawn": ()}
MOVED = {"departures": (Departure("莫远山", "第7选区", "调离本行政区域"),), "arrivals": ()}


@pytest.mark.parametrize(
    ("name", "kind", "scheme", "facts", "letter"),
    [
        (
            "report",
            "presidium_report",
            "town",
            UPWARD,
            Letter(number="云人发〔2026〕6号", signer="夏知秋", upward=True),
        ),
        ("mandate", "termination_notice", "county", MOVED, Letter(number="2026年第2号")),
        ("projects", "decision_notice", "county", {}, Letter(number="2026年第1号")),
    ],
)
def test_pictures_of_papers(name: str, kind: str, scheme: str, facts: dict[str, Any], letter: Letter) -> None:
    """The first page of a sample as it is issued; needs LibreOffice and `pdftoppm`."""
    paper, form = replace(sample(kind, scheme), **facts), KINDS[kind].form
    issued = replace(letter, form=form, masthead=usual_masthead(form, paper.letterhead.removesuffix("文件")))
    (pdf,) = to_pdf([render(replace(paper, letter=issued))])
    drawn = subprocess.run(["pdftoppm", "-png", "-singlefile", "-r", "70"], input=pdf, capture_output=True, check=True)
    with Image.open(BytesIO(drawn.stdout)) as page:
        page.quantize(COLOURS, dither=Image.Dither.NONE).save(FOLDER / f"paper-{name}.png", optimize=True)


def _keep(visitor: Visitor, name: str, tallest: int) -> None:
    FOLDER.mkdir(exist_ok=True)
    picture: Image.Image = Image.open(BytesIO(visitor.page.screenshot(full_page=True)))
    scale = picture.width // (visitor.page.viewport_size or {"width": picture.width})["width"]
    picture = picture.crop((0, 0, picture.width, min(picture.height, tallest * scale)))
    few = picture.convert("RGB").quantize(COLOURS, dither=Image.Dither.NONE)
    few.save(FOLDER / name, optimize=True)
    few.close()
    picture.close()
