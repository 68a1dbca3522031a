"""`make screenshots`: the pictures of the documentation, from a rehearsed year, in both languages.

Run by name, not collected with the tests. Every page passes the checks of the end-to-end tests on its way.
"""

import os
import subprocess
from collections.abc import Callable
from dataclasses import dataclass, replace
from io import BytesIO
from itertools import groupby
from operator import attrgetter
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
from evaluation.base.roster.models import Membership
from evaluation.cycle.archive.style.house_style import usual_masthead
from evaluation.cycle.meeting.actions.run_sheet import start_clock, stop_clock
from evaluation.cycle.meeting.actions.vote_steps import open_vote
from evaluation.cycle.meeting.models import Meeting
from evaluation.cycle.result.actions import announce_results
from evaluation.outcomes.figures.returns.contents import LevelFigures
from tests.demonstration import made_up_town
from tests.e2e.browser import Visitor
from tests.e2e.conftest import Opens
from tests.evaluation.cycle.meeting.hall import Hall
from tests.evaluation.cycle.single.typed import hold
from tests.evaluation.outcomes.figures.county.office import County
from tests.factories import make_plan
from tests.people import People, sign_in
from tests.voting.hall import PIN, make_poll
from tests.voting.hall import Hall as Vote
from tests.year import Year
from voting.actions.cast_ballot import _cached_polls
from voting.actions.end_casting import end_casting

FOLDER = Path(os.environ.get("GALLERY", Path(__file__).parents[2] / "docs" / "pictures"))
COLOURS = 48  # calm pages need few; a picture stays under 60 KB
LANGUAGES = ("zh-hans", "en")


@dataclass(frozen=True)
class Shot:
    """One picture of a page of the plan, as the organiser sees it when the step `until` is next."""

    name: str
    until: str
    url_name: str


SHOTS = (  # in the order of the year, which is rehearsed only once
    Shot("reports", "report.draft", "report_sheet"),
    Shot("opinions", "cycle.opinions", "opinion_sheet"),
    Shot("feedback", "outcome.feed_back", "telling_sheet"),
    Shot("year", "rectification.carry_out", "year_of"),
    Shot("matters", "rectification.carry_out", "matters_sheet"),
    Shot("papers", "", "list_papers"),
    Shot("archive", "", "archive"),
    Shot("copy-plan", "", "copy_plan"),
)


def _take(desk: Opens, who: Membership | None, path: str, name: str) -> None:
    """Save a picture of the page at `path` in each language."""
    for language in LANGUAGES:
        visitor = desk(who, language=language).opens(path)
        expect(visitor.page.locator("[hx-trigger=load]")).to_have_count(0)
        _keep(visitor, f"{name}-desk-{language[:2]}.png")


def test_pictures_of_the_year(rehearsed: Callable[[str], Year], desk: Opens) -> None:
    for until, shots in groupby(SHOTS, key=attrgetter("until")):
        world = rehearsed(until).world
        for shot in shots:
            _take(desk, world.organiser, reverse(shot.url_name, args=[world.plan.code]), shot.name)
    _take(desk, world.organiser, reverse("deputies"), "deputies")


def test_pictures_of_an_empty_site(transactional_db: None, desk: Opens) -> None:
    _take(desk, None, reverse("set_up"), "set-up")


def test_picture_of_the_demonstration(
    settings: LazySettings, tmp_path: Path, transactional_db: None, desk: Opens
) -> None:
    """Only the English tutorial uses the demonstration."""
    made_up_town(settings, tmp_path)
    _keep(desk(language="en").opens("/"), "demonstration-desk-en.png")


def test_pictures_of_a_single_meeting(people: People, transactional_db: None, desk: Opens) -> None:
    _take(desk, people.insider, reverse("hold_meeting"), "hold")
    meeting = hold(sign_in(people.insider))
    _take(desk, people.insider, reverse("record_tally", args=[meeting.code]), "tally")


def test_pictures_of_a_countys_sum(people: People, transactional_db: None, desk: Opens) -> None:
    county = County(people)
    county.gets(people.town, LevelFigures("district", 4, 2), LevelFigures("town", 40, 8), names=(0, 3))
    county.gets(people.neighbour, LevelFigures("district", 4, 1), LevelFigures("town", 30, 5), names=(4,))
    _take(desk, people.superior, reverse("subordinates"), "sum")


BALLOTS = ("00", "00", "00", "00", "01", "01", "02", "10", "11", "1-")
VOTERS = 12


@pytest.mark.parametrize("language", LANGUAGES)
def test_pictures_of_the_hall(
    language: str,
    settings: LazySettings,
    tmp_path: Path,
    people: People,
    live_server: LiveServer,
    desk: Opens,
) -> None:
    """The clerk's run sheet during the first speech, and the hall screen with the result."""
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
    _keep(clerk, f"run-sheet-desk-{short}.png")
    clerk.page.close()
    stop_clock(agenda_item=here.place(), by=here.by)
    here.speak_on().hand_out().do("slips")
    open_vote(meeting=here.meeting, first=here.keys[0], second=here.keys[1], by=here.by)
    here.cast(*BALLOTS).count().certify()
    announce_results(meeting=here.meeting, by=here.by)
    expect(wall.page.locator("#scene tbody tr")).to_have_count(2)
    _keep(wall, f"wall-result-desk-{short}.png")
    _cached_polls.clear()


@pytest.mark.parametrize("language", LANGUAGES)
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
    _keep(teller.looks(), f"tellers-desk-{language[:2]}.png")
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


def _keep(visitor: Visitor, name: str) -> None:
    FOLDER.mkdir(exist_ok=True)
    picture: Image.Image = Image.open(BytesIO(visitor.page.screenshot()))
    few = picture.convert("RGB").quantize(COLOURS, dither=Image.Dither.NONE)
    few.save(FOLDER / name, optimize=True)
    few.close()
    picture.close()
